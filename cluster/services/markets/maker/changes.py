"""Compares the maker's resting orders in a market with the ladder that should be there."""

import math
from collections import defaultdict
from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.commands.batch import NewOrder
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.markets.maker.ladder import (
    Curve,
    Grid,
    Step,
    bids,
    is_large_enough,
)
from quorumbook.node.domain.terms import Intent, TimeInForce
from quorumbook.node.domain.units import PRICE_SCALE

_ORDERS_PER_STEP: Final = 3
"""More are replaced by one. Otherwise many tiny fills would use up the account's orders."""


class Wanted(NamedTuple):
    """The ladder that a market should have."""

    market: int
    curve: Curve
    grid: Grid
    schedule: int
    expiry_ns: int
    steps: int
    cash: float = math.inf
    """The most that the steps of one side may lock."""
    asking: Curve | None = None
    """A higher curve for the sales of YES, while another outcome may not count."""
    yes_cash: float = math.inf
    """A further limit on the steps for YES, while a team that has no price could win."""
    least_yes: int = 0
    """The lowest bid for YES."""
    least_no: int = 0


class Placement(NamedTuple):
    """A post-only order, and what to send instead if somebody's order is in its way."""

    order: NewOrder
    taking: NewOrder | None


class Changes(NamedTuple):
    """Orders to cancel, by ID, and orders to place."""

    cancels: list[int]
    placements: list[Placement]


def changes(wanted: Wanted, resting: Sequence[OrderRecord], yes_free: int, no_free: int) -> Changes:
    """Return what turns the resting orders into the ladder."""
    found = Changes([], [])
    sides: dict[bool, dict[int, list[OrderRecord]]] = {
        is_yes: defaultdict(list) for is_yes in (True, False)
    }
    for order in resting:
        if (order.schedule, order.expiry_ns) != (wanted.schedule, wanted.expiry_ns):
            found.cancels.append(order.order_id)
        elif order.intent in {Intent.BUY_YES, Intent.BUY_NO}:
            sides[order.intent == Intent.BUY_YES][order.price].append(order)
        else:
            sides[order.intent == Intent.SELL_NO][PRICE_SCALE - order.price].append(order)
    _change_side(found, wanted, sides[True], no_free, is_yes=True)
    _change_side(found, wanted, sides[False], yes_free, is_yes=False)
    return found


def _change_side(
    found: Changes,
    wanted: Wanted,
    resting: dict[int, list[OrderRecord]],
    opposite_free: int,
    *,
    is_yes: bool,
) -> None:
    """Add the changes of the bids for one outcome. Sales of the other outcome count as bids."""
    curve = wanted.curve if is_yes else (wanted.asking or wanted.curve).other
    # Orders may stay beyond the last step, so that not each move of the price cancels one.
    cash = min(wanted.cash, wanted.yes_cash / 2) if is_yes else wanted.cash
    allowed = {
        step.price: step.lots
        for step in bids(curve, wanted.grid, 2 * wanted.steps, 2 * cash)
        if step.price >= (wanted.least_yes if is_yes else wanted.least_no)
    }
    for price, orders in resting.items():
        is_too_much = sum(one.leaves for one in orders) > allowed.get(price, 0)
        if is_too_much or len(orders) > _ORDERS_PER_STEP:
            found.cancels.extend(one.order_id for one in orders)
    for step in bids(curve, wanted.grid, wanted.steps, cash):
        there = sum(one.leaves for one in resting[step.price])
        lots = min(step.lots, allowed.get(step.price, 0)) - there
        if is_large_enough(lots, step.price, wanted.grid):
            sells = lots <= opposite_free  # A sale locks no cash.
            opposite_free -= lots * sells
            missing = step._replace(lots=lots)
            found.placements.append(_placement(wanted, missing, is_yes=is_yes, sells=sells))


def _placement(wanted: Wanted, step: Step, *, is_yes: bool, sells: bool) -> Placement:
    if sells:
        intent = Intent.SELL_NO if is_yes else Intent.SELL_YES
    else:
        intent = Intent.BUY_YES if is_yes else Intent.BUY_NO

    def order(price: int, time_in_force: TimeInForce, expiry_ns: int) -> NewOrder:
        return NewOrder(
            market=wanted.market,
            intent=intent,
            price=PRICE_SCALE - price if sells else price,
            lots=step.lots,
            time_in_force=time_in_force,
            expiry_ns=expiry_ns,
        )

    return Placement(
        order(step.price, TimeInForce.POST_ONLY, wanted.expiry_ns),
        order(step.taking_price, TimeInForce.IOC, 0) if step.taking_price else None,
    )
