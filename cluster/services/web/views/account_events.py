"""What happens to an account, as the API tells it."""

from collections.abc import Iterable, Mapping
from typing import Any, Final, NamedTuple

from quorumbook.client.event_types import private_events
from quorumbook.client.event_types.events import Event
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import MS
from quorumbook.cluster.services.web.views.order_views import SIDES, liquidity_name, open_order
from quorumbook.node.domain.terms import CloseReason, ParlayState, WithdrawalState

_REASONS: Final = {int(one): one.name.lower() for one in CloseReason}
_WITHDRAWALS: Final = {int(one): one.name.lower() for one in WithdrawalState}


class OrderState(NamedTuple):
    """An order after one of its events. None stands for what is unknown, because it has closed."""

    filled: int | None
    price: int | None
    is_new: bool
    """Whether it has entered the book for the first time."""
    record: OrderRecord | None
    """As of a later moment: for the terms that no event has."""


_UNKNOWN: Final = OrderState(None, None, is_new=True, record=None)


def describe(
    found: Iterable[Event], states: Mapping[int, OrderState] | None = None
) -> list[dict[str, Any]]:
    """Return events for a message. `states` has their orders, by the events' sequences."""
    described = []
    for event in found:
        state = (states or {}).get(event.header.stream_sequence, _UNKNOWN)
        said = _describe_parlay(event) or _describe(event, state)
        header = {"time": event.header.stamp_ns // MS, "log_index": event.header.log_index}
        described.append({**said, **header})
    return described


def fill_view(event: private_events.OrderFilled) -> dict[str, Any]:
    """Return an own fill, with the price of the order's outcome."""
    return {
        "id": str(event.fill_id),
        **_order(event),
        **_side(event.intent),
        "price": price_text(event.price),
        "shares": shares_text(event.lots),
        "fee": money_text(event.fee),
        "liquidity": liquidity_name(event.liquidity),
        "remaining": shares_text(event.leaves),
    }


def reason_name(reason: int) -> str:
    """Return why an order has closed."""
    return _REASONS.get(reason, "other")


def _describe(event: Event, state: OrderState) -> dict[str, Any]:
    if isinstance(event, private_events.OrderRested):
        kind = "order_opened" if state.is_new else "order_changed"
        terms = _terms(event.leaves, state.filled or 0, event.price, state.record)
        return {"kind": kind, **_order(event), **_side(event.intent), **terms}
    if isinstance(event, private_events.OrderFilled):
        return {"kind": "order_filled", **fill_view(event)}
    if isinstance(event, private_events.OrderReduced):
        terms = _terms(event.leaves, state.filled, state.price, state.record)
        return {"kind": "order_changed", **_order(event), **terms}
    if isinstance(event, private_events.OrderAmended):
        terms = _terms(event.leaves, event.lots - event.leaves, event.price, state.record)
        return {"kind": "order_changed", **_order(event), **terms}
    if isinstance(event, private_events.OrderClosed):
        return {
            "kind": "order_closed",
            **_order(event),
            "reason": reason_name(event.reason),
            "remaining": shares_text(event.leaves),
        }
    return _describe_delay(event) or _describe_money(event)


def _describe_parlay(event: Event) -> dict[str, Any]:
    """Return `other`, so that a program that knows no parlays does not take one for a market."""
    if isinstance(event, private_events.ParlayChanged):
        state = ParlayState(event.state).name.lower()
        return {"kind": "other", "parlay": event.parlay, "parlay_state": state}
    if not is_parlay(number := getattr(event, "market", 0)):
        return {}
    if isinstance(event, private_events.Redeemed):
        return {"kind": "other", "parlay": number, "paid": money_text(event.amount)}
    return {"kind": "other", "parlay": number}


def _describe_delay(event: Event) -> dict[str, Any]:
    if isinstance(event, private_events.OrderDelayed):
        terms = _terms(event.lots, None, event.price, None) | {"waits_until": event.until_ns // MS}
        return {"kind": "order_waiting", **_order(event), **_side(event.intent), **terms}
    if isinstance(event, private_events.DelayEnded):
        sizes = {"filled": shares_text(event.filled), "remaining": shares_text(event.rested)}
        return {"kind": "delay_ended", **_order(event), **sizes}
    return {}


def _terms(
    leaves: int, filled: int | None, price: int | None, record: OrderRecord | None
) -> dict[str, Any]:
    """Return the fields of an open order in REST, as far as they are known."""
    terms: dict[str, Any] = {"remaining": shares_text(leaves)}
    if price is not None:
        terms["price"] = price_text(price)
    if filled is not None:
        terms |= {"shares": shares_text(leaves + filled), "filled": shares_text(filled)}
    if record is not None:
        shown = open_order(record)
        terms |= _side(record.intent) | {
            "time_in_force": shown.time_in_force.value,
            "expires_at": shown.expires_at,
            "reduce_only": shown.reduce_only,
            "group": shown.group,
        }
    return terms


def _describe_money(event: Event) -> dict[str, Any]:
    if isinstance(event, private_events.Deposited):
        return {"kind": "deposited", "amount": money_text(event.amount)}
    if isinstance(event, private_events.WithdrawalChanged):
        return {
            "kind": "withdrawal",
            "withdrawal": str(event.id),
            "amount": money_text(event.amount),
            "fee": money_text(event.fee),
            "state": _WITHDRAWALS.get(event.state, "other"),
        }
    if isinstance(event, private_events.Redeemed):
        return {
            "kind": "payout",
            "market": event.market,
            "result": price_text(event.price),
            "amount": money_text(event.amount),
        }
    if isinstance(event, private_events.Transferred):
        return {"kind": "transfer", "account": event.peer, "amount": money_text(event.amount)}
    return {"kind": "other"}


_OrderEvent = (
    private_events.OrderRested
    | private_events.OrderFilled
    | private_events.OrderReduced
    | private_events.OrderAmended
    | private_events.OrderClosed
    | private_events.OrderDelayed
    | private_events.DelayEnded
)


def _order(event: _OrderEvent) -> dict[str, Any]:
    return {
        "order_id": str(event.order_id),
        "client_order_id": str(event.client_order_id),
        "market": event.market,
    }


def _side(intent: int) -> dict[str, str]:
    side, outcome = SIDES[intent]
    return {"side": side.value, "outcome": outcome.value}
