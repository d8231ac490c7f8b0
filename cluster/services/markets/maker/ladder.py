"""Turns the price curve of LMSR (the logarithmic market scoring rule) into limit orders.

With depth b, the price of an outcome falls from p to q when the maker buys b (logit p - logit q)
lots. A ladder bids for these lots at q, less the fee. So it never pays more than the curve does.
An ask for YES is a bid for NO, so there are only bids here.
"""

import math
from bisect import bisect_left
from functools import cache
from typing import Final, NamedTuple

from quorumbook.node.domain.units import BPS_SCALE, PRICE_SCALE

_STEP: Final = 100
"""Steps are 0.01 apart, also where the tick is finer: ten of them would hold almost nothing."""
_EDGE_STEP: Final = 10
"""Below 0.01 and above 0.99, if the tick allows it."""


class Grid(NamedTuple):
    """What a market demands of an order."""

    tick: int
    maker_fee_bps: int = 0
    taker_fee_bps: int = 0
    min_lots: int = 0
    min_value: int = 0


class Curve(NamedTuple):
    """Where the price of an outcome stands, and how slowly it moves."""

    logit: float
    depth: float
    """In lots."""

    @property
    def other(self) -> Curve:
        """The curve of the opposite outcome."""
        return Curve(-self.logit, self.depth)


class Step(NamedTuple):
    """Lots to bid for at one price."""

    price: int
    lots: int
    taking_price: int
    """The most to pay as a taker, whose fee is another; 0 if no price is low enough."""


def logit(share: float) -> float:
    """Return the logarithm of the odds."""
    return math.log(share / (1 - share))


def bids(curve: Curve, grid: Grid, most: int, cash: float = math.inf) -> list[Step]:
    """Return up to `most` steps that cost at most `cash`, the highest price first."""
    points, logits = _points(grid.tick)
    # Sizes are differences of rounded marks, so a step keeps its size while the curve moves.
    mark = math.floor(round(curve.depth * curve.logit, 6))
    steps: list[Step] = []
    for place in reversed(range(bisect_left(logits, curve.logit))):
        worth = points[place]
        price = before_fee(worth, grid.maker_fee_bps, grid.tick)
        if price <= 0 or len(steps) == most:
            break
        lots = mark - math.ceil(round(curve.depth * logits[place], 6))
        lots = int(min(lots, cash / worth))
        if not is_large_enough(lots, price, grid):
            continue  # They join the next step, whose price is lower.
        mark, cash = mark - lots, cash - lots * worth
        if steps and steps[-1].price == price:
            lots += steps.pop().lots
        steps.append(Step(price, lots, before_fee(worth, grid.taker_fee_bps, grid.tick)))
    return steps


def is_large_enough(lots: int, price: int, grid: Grid) -> bool:
    """Return whether the market accepts this size, as a buy and as a sale of the other outcome."""
    value = lots * min(price, PRICE_SCALE - price)
    return lots >= max(1, grid.min_lots) and value >= grid.min_value


def with_fee(price: int, fee_bps: int) -> int:
    """Return the most that a lot costs at a price.

    The fee is the largest of any schedule with this rate, for a buy or for a sale of the other
    outcome, and rounded up for each lot.
    """
    return price - (-fee_bps * max(price, PRICE_SCALE - price) // BPS_SCALE)


def before_fee(worth: int, fee_bps: int, tick: int) -> int:
    """Return the highest price that costs at most `worth` with its fee; 0 if there is none."""
    price = worth
    while price and with_fee(price, fee_bps) > worth:
        price -= tick
    return price


@cache
def _points(tick: int) -> tuple[list[int], list[float]]:
    """Return the prices at which steps end, and their logits. A tick divides PRICE_SCALE."""
    step = math.lcm(tick, _STEP)
    points = set(range(step, PRICE_SCALE, step))
    for edge in range(0, _STEP, math.lcm(tick, _EDGE_STEP))[1:]:
        points |= {edge, PRICE_SCALE - edge}
    ordered = sorted(points)
    return ordered, [logit(point / PRICE_SCALE) for point in ordered]
