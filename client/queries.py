"""Queries of the exchange's current state."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final, NamedTuple

from quorumbook.client.arguments import checked
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.previews import Preview, parse_preview
from quorumbook.client.query_parts.markets import MarketQueries
from quorumbook.client.query_parts.permissions import PermissionQueries
from quorumbook.client.record_types import owner_records, records
from quorumbook.client.record_types.parlay_records import (
    HouseRecord,
    ParlayRecord,
    parse_house,
    parse_parlays,
)
from quorumbook.client.streams.book_view import BookView
from quorumbook.client.units import (
    MarketId,
    Money,
    Price,
    Shares,
    lots_of,
    money_units,
    price_units,
)
from quorumbook.node.domain.terms import Intent, SelfTrade, TimeInForce
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_preview

_LIMIT_SHIFT: Final = 32
_PAGE_MAX: Final = 1 << 20


class Depth(NamedTuple):
    """A market's depth: bids from the highest price down, asks from the lowest up."""

    log_index: int
    bids: list[records.LevelRecord]
    asks: list[records.LevelRecord]

    @property
    def yes(self) -> BookView:
        """The depth in YES prices: lots by price."""
        return BookView(
            {level.price: level.lots for level in self.bids},
            {level.price: level.lots for level in self.asks},
        )

    @property
    def no(self) -> BookView:
        """The depth in NO prices."""
        return self.yes.other()


@contextmanager
def _unless_node_is_older() -> Iterator[None]:
    """Ignore that a node does not know a subject: its rules have nothing of that kind."""
    try:
        yield
    except QueryRefusedError as error:
        if error.reason != refusals.SUBJECT_UNKNOWN:
            raise


@checked
class Queries(MarketQueries, PermissionQueries):
    """Queries of the exchange's state.

    By default, answers are linearizable: they include every command that was acknowledged before
    the query, by whomever it was sent. With `linearizable=False`, any node answers at once with
    what it has executed so far. That includes every command that was acknowledged over five
    seconds ago: a node that is further behind refuses, and the client asks another.
    """

    async def account(
        self, number: int = 0, *, linearizable: bool = True
    ) -> records.AccountRecord | None:
        """Return an account, by default the key's own, or None if there is none."""
        found = await self._one(messages.ACCOUNT, await self._own(number), 0, linearizable)
        return records.parse_accounts(found)[0] if found else None

    async def accounts(self, *, linearizable: bool = True) -> list[records.AccountRecord]:
        """Return all accounts."""
        answer = await self._reader.ask_all(messages.ACCOUNTS, linearizable=linearizable)
        return records.parse_accounts(answer.records)

    async def account_at(
        self, address: bytes, *, linearizable: bool = True
    ) -> records.AccountRecord | None:
        """Return the account of a wallet, or None. For brokers, operators and readers."""
        ending = int.from_bytes(address[-8:], "little", signed=True)
        answer = await self._reader.ask_all(messages.ACCOUNTS, 0, ending, linearizable=linearizable)
        # Nodes of version 0.3.0 and older answer with all accounts.
        found = records.parse_accounts(answer.records)
        return next((one for one in found if one.address == address), None)

    async def positions(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.PositionRecord]:
        """Return an account's positions, in one market or in all."""
        market = await self._reader.names.market(market)
        answer = await self._listed(messages.POSITIONS, account, market, linearizable)
        # Nodes of version 0.5.0 and older answer with all positions.
        found = [
            one for one in records.parse_positions(answer.records) if market in {0, one.market}
        ]
        # What moved between two answers came twice.
        return sorted({one.market: one for one in found}.values(), key=lambda one: one.market)

    async def open_orders(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.OrderRecord]:
        """Return an account's open orders, in one market or in all."""
        market = await self._reader.names.market(market)
        answer = await self._listed(messages.OPEN_ORDERS, account, market, linearizable)
        found = records.parse_orders(answer.records)
        return sorted({one.order_id: one for one in found}.values(), key=lambda one: one.market)

    async def newest_orders(
        self,
        account: int = 0,
        *,
        market: MarketId = 0,
        cursor: int = 0,
        limit: int = 100,
        linearizable: bool = True,
    ) -> list[records.OrderRecord]:
        """Return up to `limit` open orders, the newest first; with `cursor`, those with lower IDs.

        Use this instead of `open_orders` to page through an account with very many.
        """
        market, owner = await self._reader.names.market(market), await self._own(account)
        found, before = list[records.OrderRecord](), cursor
        with _unless_node_is_older():
            while len(found) < limit:
                wanted = min(limit - len(found), _PAGE_MAX) << _LIMIT_SHIFT | market
                answer = await self._reader.ask(
                    messages.NEWEST_ORDERS, owner, wanted, cursor=cursor, linearizable=linearizable
                )
                found += records.parse_orders(answer.records)
                if not (cursor := answer.cursor):
                    break
            return found
        found = await self.open_orders(account, market=market, linearizable=linearizable)
        found.sort(key=lambda one: -one.order_id)
        return [one for one in found if not before or one.order_id < before][:limit]

    async def taker_delay(self, market: MarketId, *, linearizable: bool = True) -> int:
        """Return for how many nanoseconds an order waits before it takes; 0 without a delay."""
        market = await self._reader.names.market(market)
        found = b""
        with _unless_node_is_older():
            found = await self._one(messages.TAKER_DELAY, market, 0, linearizable)
        return records.parse_taker_delay(found).delay_ns if found else 0

    async def waiting_orders(
        self, account: int = 0, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[records.WaitingOrderRecord]:
        """Return an account's orders that wait for a taker delay. `open_orders` lacks them."""
        market = await self._reader.names.market(market)
        found = b""
        with _unless_node_is_older():
            answer = await self._listed(messages.WAITING_ORDERS, account, market, linearizable)
            found = answer.records
        return records.parse_waiting_orders(found)

    async def delay_result(
        self, order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.DelayResultRecord | None:
        """Return what an order did after its taker delay; None before, and once it is forgotten."""
        owner = await self._own(account)
        found = b""
        with _unless_node_is_older():
            found = await self._one(messages.DELAY_RESULT, owner, order_id, linearizable)
        return records.parse_delay_result(found) if found else None

    async def parlays(self, account: int = 0, *, linearizable: bool = True) -> list[ParlayRecord]:
        """Return the bids and open parlays of a bettor, or the open parlays of a house."""
        found = b""
        with _unless_node_is_older():
            found = (await self._listed(messages.PARLAYS, account, 0, linearizable)).records
        # What moved between two answers came twice.
        return sorted({one.parlay: one for one in parse_parlays(found)}.values())

    async def parlay(
        self, number: int, account: int = 0, *, linearizable: bool = True
    ) -> ParlayRecord | None:
        """Return a parlay of a bettor or a house, or None. It is deleted soon after its end."""
        owner = await self._own(account)
        found = b""
        with _unless_node_is_older():
            found = await self._one(messages.PARLAY, owner, number, linearizable)
        return parse_parlays(found)[0] if found else None

    async def house(self, *, linearizable: bool = True) -> HouseRecord | None:
        """Return the account that sells parlays, or None if the operators have named none."""
        found = b""
        with _unless_node_is_older():
            found = await self._one(messages.HOUSE, 0, 0, linearizable)
        return parse_house(found) if found else None

    async def rate_limit(
        self, account: int = 0, *, linearizable: bool = True
    ) -> owner_records.RateLimitRecord | None:
        """Return the rate limit of an account's owner, or None if the node knows of none."""
        found = b""
        if owner := await self._own(account):
            with _unless_node_is_older():
                found = await self._one(messages.RATE_LIMITS, owner, 0, linearizable)
        return owner_records.parse_rate_limits(found)[0] if found else None

    async def rate_factors(self, *, linearizable: bool = True) -> dict[int, int]:
        """Return the rate factors above 1, by owner. For brokers, operators and readers."""
        found = b""
        with _unless_node_is_older():
            answer = await self._reader.ask_all(messages.RATE_LIMITS, linearizable=linearizable)
            found = answer.records
        return {one.owner: one.factor for one in owner_records.parse_rate_limits(found)}

    async def auction_price(
        self, market: MarketId, *, linearizable: bool = True
    ) -> records.AuctionPriceRecord | None:
        """Return the price at which an auction would trade now, or None if no orders match."""
        market = await self._reader.names.market(market)
        found = await self._one(messages.CLEARING, market, 0, linearizable)
        return records.parse_auction_prices(found)[0] if found else None

    async def order_groups(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[records.OrderGroupRecord]:
        """Return an account's order groups."""
        answer = await self._listed(messages.ORDER_GROUPS, account, 0, linearizable)
        return records.parse_order_groups(answer.records)

    async def order(
        self, order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.OrderRecord | None:
        """Return an open order, or None if it is not in the book."""
        owner = await self._own(account)
        found = await self._one(messages.ORDER, owner, order_id, linearizable)
        return records.parse_orders(found)[0] if found else None

    async def order_by_client_id(
        self, client_order_id: int, account: int = 0, *, linearizable: bool = True
    ) -> records.OrderRecord | None:
        """Return an open order by its client order ID, or None if it is not in the book.

        To find out what happened to a closed order, follow your executions or read the history.
        """
        subject = messages.ORDER_BY_CLIENT_ID
        owner = await self._own(account)
        found = await self._one(subject, owner, client_order_id, linearizable)
        return records.parse_orders(found)[0] if found else None

    async def preview(  # noqa: PLR0913 - an order has as many terms as it has
        self,
        market: MarketId,
        intent: Intent,
        price: Price,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        time_in_force: TimeInForce = TimeInForce.GTC,
        expiry_ns: int = 0,
        accept_by_ns: int = 0,
        self_trade: SelfTrade = SelfTrade.CANCEL_RESTING,
        spend: Money = 0,
        flags: int = 0,
        group: int = 0,
        account: int = 0,
        slot: int = 0,
        linearizable: bool = True,
    ) -> Preview:
        """Return what an order would do if it were executed now. Nothing changes.

        The arguments are those of `orders.place`. A broker names the approval's `slot`.
        """
        market = await self._reader.names.market(market)
        price = price_units(price)
        lots = lots_of(lots, shares)
        spend = money_units(spend, "spend")
        owner = await self._own(account)
        frames = CommandFrames(1)
        frames.slot = slot
        # A client order id that nobody uses: whose own is in use would be told so.
        terms = (owner, market, (1 << 63) - 1, price, intent, time_in_force, lots)
        more = (expiry_ns, accept_by_ns, self_trade, flags, spend, group)
        frames.place_with_terms(*terms, *more)
        order = frames.take()
        options = messages.LINEARIZABLE if linearizable else 0
        answer = await self._reader.ask_with(
            lambda request: encode_preview(request, options, 0, order)
        )
        return parse_preview(answer.log_index, answer.records)

    async def depth(self, market: MarketId, *, linearizable: bool = True) -> Depth:
        """Return a market's best price levels, up to 2,000 on each side."""
        market = await self._reader.names.market(market)
        answer = await self._reader.ask(messages.DEPTH, market, linearizable=linearizable)
        levels = records.parse_levels(answer.records)
        return Depth(
            answer.log_index,
            [level for level in levels if level.side == 1],
            [level for level in levels if level.side == 2],
        )

    async def treasury(self, *, linearizable: bool = True) -> records.TreasuryRecord:
        """Return the exchange's totals."""
        answer = await self._reader.ask(messages.TREASURY, linearizable=linearizable)
        return records.parse_treasury(answer.records)

    # The name in version 0.1.0.
    clearing = auction_price
