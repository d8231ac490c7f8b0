"""The private stream of an account: its orders and trades, in Polymarket's words."""

import asyncio
from typing import Any, Final, NamedTuple

from msgspec.json import encode
from msgspec.structs import asdict

from quorumbook.client import NotConnectedError
from quorumbook.client.event_types import private_events
from quorumbook.client.event_types.events import Event
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import Owner, trade_view
from quorumbook.cluster.services.web.api.adapters.polymarket.fills import (
    Match,
    live_matches,
    origins_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    condition_text,
    order_text,
    side_of,
    token_of,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    known_market,
    load_outcome_names,
    outcome_name,
    outcome_names,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.account_channel import AccountChannel, Reader
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.order_states import read_states
from quorumbook.cluster.services.web.views.account_events import OrderState
from quorumbook.cluster.services.web.views.amounts import price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import MS
from quorumbook.cluster.services.web.views.order_tags import shown_expiry
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import CloseReason, TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

Json = dict[str, Any]
TRADES_MAX: Final = 1_000
"""An order's message names its newest trades, up to this many."""
_AT_ONCE: Final[dict[int, str]] = {TimeInForce.IOC: "FAK", TimeInForce.FOK: "FOK"}


class _Order(NamedTuple):
    """An open order."""

    market: int
    intent: int
    price: int
    lots: int
    leaves: int
    opened_ns: int
    expiry_ns: int
    trades: tuple[str, ...]
    time_in_force: int = TimeInForce.GTC


class UserChannel(AccountChannel):
    """Tells one connection what happens to the account from now on.

    It ends with a ClientError rather than leave an event out.
    """

    def __init__(self, services: Services, account: int, reader: Reader, owner: Owner) -> None:
        """Prepare; `run` sends."""
        super().__init__(services, account, reader)
        self.owner = owner
        self.markets: set[str] = set()
        """The condition IDs to send events for, in small letters; empty for all."""
        self.started = asyncio.Event()
        """Set once no later event can be missed."""
        self._orders: dict[int, _Order] = {}
        self._entered: dict[int, list[private_events.OrderFilled]] = {}
        """The fills that orders had before the event in which they rest."""
        self._waiting: dict[int, _Order] = {}
        """Orders in a taker delay, as they arrived."""

    async def _send_state(self, feed: AccountFeed, *, has_missed: bool) -> int:
        """Learn which orders are open. Nothing is sent: clients ask for them."""
        assert not has_missed, "this channel never resumes"
        sequence = feed.sequence
        found, waiting = await live_orders(self._services.exchange.client.queries, self._account)
        self.started.set()
        filled = {one.order_id: one.lots - one.leaves for one in found}
        origins = await origins_of(self._services, self._account, filled)
        for one in found:
            opened_ns, trades = origins[one.order_id]
            terms = (one.market, one.intent, one.price, one.lots, one.leaves)
            order = _Order(*terms, opened_ns, one.expiry_ns, tuple(trades), one.time_in_force)
            (self._waiting if one.order_id in waiting else self._orders)[one.order_id] = order
        return sequence

    async def _send_events(self, feed: AccountFeed, sequence: int) -> int:
        await self._reader.writable()
        events = await self._behind(feed, sequence)
        if events is None:
            raise NotConnectedError("events of the account are missing")
        fills = [
            one
            for one in events
            if isinstance(one, private_events.OrderFilled) and self._wants(one.market)
        ]
        queries = self._services.exchange.client.queries
        matches, states = await asyncio.gather(
            live_matches(self._services, fills), read_states(queries, feed, events)
        )
        for event in events:
            if isinstance(event, private_events.OrderFilled) and self._wants(event.market):
                await self._send_trade(event, matches.get(event.fill_id))
            state = states.get(event.header.stream_sequence)
            order = self._follow_delay(event) or self._follow(event, state)
            if order is not None and self._wants(order[1].market):
                await load_outcome_names(self._services, [order[1].market])
                self._reader.send(encode(self._order_message(event, *order)))
        return events[-1].header.stream_sequence

    def _wants(self, market: int) -> bool:
        return not is_parlay(market) and (
            not self.markets or condition_text(market) in self.markets
        )

    def _follow_delay(self, event: Event) -> tuple[int, _Order, str] | None:
        """Return the cancellation of a delayed order, whose sender may not know its result."""
        match event:
            case private_events.OrderDelayed():
                terms = (event.market, event.intent, event.price, event.lots, event.lots)
                order = _Order(*terms, event.header.stamp_ns, 0, (), event.time_in_force)
                self._waiting[event.order_id] = order
            case private_events.DelayEnded():
                self._waiting.pop(event.order_id, None)
            case private_events.OrderClosed() if event.order_id in self._waiting:
                trades = tuple(str(one.fill_id) for one in self._entered.pop(event.order_id, []))
                order = self._waiting[event.order_id]._replace(leaves=event.leaves, trades=trades)
                if not (trades and event.reason == CloseReason.SPENT):  # Then it has filled.
                    return event.order_id, order, "CANCELLATION"
        return None

    def _follow(self, event: Event, state: OrderState | None) -> tuple[int, _Order, str] | None:
        """Return which order changed, what it is now, and how; None if none in the book did."""
        orders, entered = self._orders, self._entered
        match event:
            case private_events.OrderRested() if state and not state.is_new:
                return None  # It has moved, and the message of its amendment has said so.
            case private_events.OrderRested():
                order = orders[event.order_id] = _with_state(self._rested(event), state)
                return event.order_id, order, "PLACEMENT"
            case private_events.OrderFilled() if event.order_id not in orders:
                if event.leaves:
                    entered.setdefault(event.order_id, []).append(event)
                else:
                    entered.pop(event.order_id, None)
                return None
            case private_events.OrderClosed():
                entered.pop(event.order_id, None)
                gone = orders.pop(event.order_id, None)
                return None if gone is None else (event.order_id, gone, "CANCELLATION")
            case private_events.OrderFilled():
                order = orders[event.order_id]
                trades = tuple(dict.fromkeys((*order.trades, str(event.fill_id))))
                order = order._replace(leaves=event.leaves, trades=trades[-TRADES_MAX:])
            case private_events.OrderReduced() if event.order_id in orders:
                order = orders[event.order_id]
                order = order._replace(lots=order.lots - event.by, leaves=event.leaves)
            case private_events.OrderAmended() if event.order_id in orders:
                order = orders[event.order_id]
                order = order._replace(price=event.price, lots=event.lots, leaves=event.leaves)
            case _:
                return None
        order = _with_state(order, state)
        if order.leaves:
            orders[event.order_id] = order
        else:
            del orders[event.order_id]
        return event.order_id, order, "UPDATE"

    def _rested(self, event: private_events.OrderRested) -> _Order:
        fills = self._entered.pop(event.order_id, [])
        return _Order(
            event.market,
            event.intent,
            event.price,
            event.leaves + sum(one.lots for one in fills),
            event.leaves,
            event.header.stamp_ns,
            0,
            tuple(str(one.fill_id) for one in fills),
        )

    def _order_message(self, event: Event, order_id: int, order: _Order, what: str) -> Json:
        token = token_of(order.intent, order.market)
        expiry_ns = shown_expiry(order.expiry_ns)
        status = "CANCELED" if what == "CANCELLATION" else "LIVE" if order.leaves else "MATCHED"
        return {
            "event_type": "order",
            "type": what,
            "id": order_text(order_id),
            "status": status,
            "owner": self.owner.api_key,
            "order_owner": self.owner.api_key,
            "maker_address": checksummed(self.owner.address),
            "market": condition_text(order.market),
            "asset_id": token_text(self._services.key, token),
            "outcome": outcome_name(self._services, token),
            "side": side_of(order.intent),
            "price": price_text(order.price),
            "original_size": shares_text(order.lots),
            "size_matched": shares_text(order.lots - order.leaves),
            "associate_trades": order.trades,
            "order_type": _AT_ONCE.get(order.time_in_force, "GTD" if expiry_ns else "GTC"),
            "expiration": str(expiry_ns // NANOSECONDS_PER_SECOND),
            **_times(event),
            "created_at": str(order.opened_ns // NANOSECONDS_PER_SECOND),
        }

    async def _send_trade(self, fill: private_events.OrderFilled, match: Match | None) -> None:
        """Send a trade as matched and as confirmed: clients wait for one or the other."""
        known = await known_market(self._services, fill.market)
        await load_outcome_names(self._services, [fill.market])
        names = outcome_names(self._services, fill.market)
        view = trade_view(self._services.key, self.owner, known, fill, match, names)
        fields = {"event_type": "trade", "type": "TRADE", **asdict(view), **_times(fill)}
        for status in ("MATCHED", "CONFIRMED"):
            self._reader.send(encode({**fields, "status": status, "trade_owner": view.owner}))


def _with_state(order: _Order, state: OrderState | None) -> _Order:
    """Return an order with what the exchange knows beyond its events."""
    if state is not None and state.filled is not None:
        order = order._replace(lots=order.leaves + state.filled)
    if state is not None and state.record is not None:
        order = order._replace(expiry_ns=state.record.expiry_ns)
    return order


def _times(event: Event) -> Json:
    stamp_ns = event.header.stamp_ns
    return {
        "timestamp": str(stamp_ns // MS),
        "created_at": str(stamp_ns // NANOSECONDS_PER_SECOND),
        "seq": event.header.stream_sequence,
        "log_index": event.header.log_index,
    }
