"""What an order would do, for people who have no account yet: from the book and the fee alone."""

from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from quorumbook.client import NewOrder
from quorumbook.client.record_types.records import ScheduleRecord
from quorumbook.cluster.services.web.transport.http.problems import code_name, explain
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.order_views import (
    Money,
    Previewed,
    PreviewedFill,
    average_text,
    total_of,
)
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import FeeShape, Intent, TimeInForce
from quorumbook.node.domain.units import BPS_SCALE, MAX_LOTS, PRICE_SCALE

_BUYS: Final = frozenset({Intent.BUY_YES, Intent.BUY_NO})
_RESTS: Final = frozenset({TimeInForce.GTC, TimeInForce.GTD, TimeInForce.POST_ONLY})


class Level(NamedTuple):
    """Lots that somebody offers, at a price of the order's outcome."""

    price: int
    lots: int


def estimate(
    order: NewOrder, bids: Mapping[int, int], asks: Mapping[int, int], fee: ScheduleRecord | None
) -> Previewed:
    """Return a preview from the YES book."""
    buys = order.intent in _BUYS
    left, budget = order.lots or MAX_LOTS, order.spend or None
    fills: list[Level] = []
    for level in _levels(order, bids, asks):
        lots = min(left, level.lots)
        if budget is not None:
            lots = min(lots, _affordable(budget, fills, level.price, fee))
        if lots <= 0:
            break
        fills.append(Level(level.price, lots))
        left -= lots
    filled = sum(one.lots for one in fills)
    money = Money(filled, sum(one.price * one.lots for one in fills), fee_of(fills, fee))
    rests = order.lots - filled if order.time_in_force in _RESTS else 0
    return Previewed(
        "ok",
        "",
        shares_text(filled),
        shares_text(max(0, rests)),
        average_text(money.value, filled),
        money_text(money.value),
        money_text(money.fee),
        money_text(total_of(Intent.BUY_YES if buys else Intent.SELL_YES, money)),
        None,
        [PreviewedFill(price_text(one.price), shares_text(one.lots)) for one in fills],
    )


def rejected_estimate(code: Code) -> Previewed:
    """Return the preview of an order that would be rejected."""
    return Previewed(code_name(code), explain(code), "0", "0", None, "0", "0", "0", None, [])


def fee_of(fills: Iterable[Level], fee: ScheduleRecord | None) -> int:
    """Return a taker's fee in micro-USDC: rounded up, once for the whole order."""
    if fee is None:
        return 0
    parts = sum(one.lots * _rate(one.price, fee) for one in fills)
    amount = -(-parts // (BPS_SCALE * PRICE_SCALE))
    return min(amount, fee.cap) if fee.cap else amount


def _rate(price: int, fee: ScheduleRecord) -> int:
    """Return the fee of a lot, in micro-USDC / (BPS_SCALE x PRICE_SCALE)."""
    of_price = PRICE_SCALE if fee.shape == FeeShape.FLAT else PRICE_SCALE - price
    return fee.taker_bps * price * of_price


def _affordable(budget: int, fills: list[Level], price: int, fee: ScheduleRecord | None) -> int:
    """Return how many lots more a budget pays for, with the fee for all."""
    scale = BPS_SCALE * PRICE_SCALE
    rate = _rate(price, fee) if fee else 0
    spent = sum(one.price * one.lots for one in fills) * scale
    spent += sum(one.lots * _rate(one.price, fee) for one in fills) if fee else 0
    return (budget * scale - spent) // (price * scale + rate)


def _levels(order: NewOrder, bids: Mapping[int, int], asks: Mapping[int, int]) -> list[Level]:
    """Return what the order can meet, the best price first."""
    if order.time_in_force == TimeInForce.POST_ONLY:
        return []
    mirrored = order.intent in {Intent.BUY_NO, Intent.SELL_NO}
    buys = order.intent in _BUYS
    side = asks if buys != mirrored else bids
    levels = [
        Level(PRICE_SCALE - price if mirrored else price, lots) for price, lots in side.items()
    ]
    if buys:
        return sorted(one for one in levels if one.price <= order.price)
    return sorted((one for one in levels if one.price >= order.price), reverse=True)
