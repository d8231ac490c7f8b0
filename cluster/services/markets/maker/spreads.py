"""The orders around a fair value: a near and a far bid for each outcome.

The near bids expire when the next value could make them wrong. So a trader who sees that value
first finds them gone, however slow the maker is. The far bids last longer, and are priced for that.
With a taker delay, that trader must wait, so a bid lasts until the next pass has replaced it.

The bound on the loss does not rely on the model. New bids for an outcome cost at most the
liquidity, less what is lost already if that outcome loses, less all such bids that can still fill.
"""

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from quorumbook.client.commands.batch import NewOrder
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.markets.maker.changes import Changes, Placement
from quorumbook.cluster.services.markets.maker.ladder import (
    Grid,
    before_fee,
    is_large_enough,
    with_fee,
)
from quorumbook.cluster.services.markets.maker.ledger import Holding
from quorumbook.cluster.services.markets.maker.prices import Outlook, chance
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.node.domain.terms import Intent, TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS
from quorumbook.node.domain.units import PRICE_SCALE

_PARTS: Final = 10
"""A bid costs one such part of the liquidity."""
_SIZING_PRICE_MIN: Final = 100
_DEVIATIONS: Final = 2
"""A bid allows for so many standard deviations of the movement that the maker has not seen."""
_SLOPE: Final = 0.4
"""Of the chance by the score, where it is steepest."""
_SKEW: Final = 0.3
"""How far the score moves against an outcome on which the whole liquidity is at risk."""
_STEEP_SKEW: Final = 3.0
"""The same, for what is at risk beyond one bid. So a single fill keeps the spread narrow."""
_LIFE_MAX_NS: Final = 30 * SECOND_NS
_OVERLAP_NS: Final = 3 * SECOND_NS // 4
"""A pass begins at most half a second after a value is due."""
_FAR_POLLS: Final = 3
"""So much longer than a near bid a far one lasts."""


class Situation(NamedTuple):
    """All that the orders in a market depend on."""

    market: int
    liquidity: int
    grid: Grid
    schedule: int
    outlook: Outlook
    holding: Holding
    """With all fills until after the resting orders were read."""
    now_ns: int
    leaves_ns: int
    delay_ns: int = 0
    """The market's taker delay."""


class Stake(NamedTuple):
    """All that the bound on the loss in a market depends on."""

    market: int
    liquidity: int
    grid: Grid
    schedule: int
    holding: Holding
    """With all fills until after the resting orders were read."""


class Bid(NamedTuple):
    """A bid that the maker wants to have."""

    worth: int
    """The most that a lot may cost, with its fee."""
    expiry_ns: int


def spread_changes(
    now: Situation, settings: MakerSettings, resting: Sequence[OrderRecord]
) -> Changes:
    """Return what turns the resting orders into the wanted ones. All may be sent together."""
    stake = Stake(now.market, now.liquidity, now.grid, now.schedule, now.holding)
    bids = partial(_bids, now, settings)
    return bounded_changes(stake, bids, _next_poll(now, settings) + 1, resting)


def bounded_changes(
    now: Stake, bids: Callable[..., Iterable[Bid]], lasts_ns: int, resting: Sequence[OrderRecord]
) -> Changes:
    """Return the changes towards `bids(is_yes=...)`, as far as the bound on the loss allows.

    An order with the right price and size stays if it does not expire before `lasts_ns`.
    """
    found = Changes([one.order_id for one in resting], [])
    if all(one.schedule == now.schedule for one in resting):  # Else their cost is not known.
        for intent in (Intent.BUY_YES, Intent.BUY_NO):
            own = [one for one in resting if one.intent == intent]
            _change_side(found, now, bids(is_yes=intent == Intent.BUY_YES), lasts_ns, intent, own)
    return found


def _change_side(
    found: Changes,
    now: Stake,
    bids: Iterable[Bid],
    lasts_ns: int,
    intent: Intent,
    resting: list[OrderRecord],
) -> None:
    grid, is_yes = now.grid, intent == Intent.BUY_YES
    room = now.liquidity + now.holding.profit(0 if is_yes else PRICE_SCALE)
    room -= sum(one.leaves * with_fee(one.price, _larger_fee(grid)) for one in resting)
    for worth, expiry_ns in bids:
        price = before_fee(worth, grid.maker_fee_bps, grid.tick)
        lots = math.ceil(now.liquidity / _PARTS / max(price, _SIZING_PRICE_MIN))
        same = (
            one.order_id
            for one in resting
            if (one.price, one.leaves) == (price, lots)
            and min(lasts_ns, expiry_ns) <= one.expiry_ns <= expiry_ns
            and one.order_id in found.cancels
        )
        if kept := next(same, 0):
            found.cancels.remove(kept)
            continue
        lots = min(lots, room // worth)
        if price and is_large_enough(lots, price, grid):
            room -= lots * worth
            found.placements.append(_placement(now, intent, Bid(worth, expiry_ns), lots))


def _bids(now: Situation, settings: MakerSettings, *, is_yes: bool) -> Iterator[Bid]:
    outlook, margin = now.outlook, settings.spread / 2 / PRICE_SCALE
    # So long the price can move unseen before the margin is too small for it.
    safe_ns = int(outlook.left_ns * (margin / _SLOPE / _DEVIATIONS) ** 2)
    near_ns = min(max(now.now_ns + safe_ns, outlook.known_ns), now.now_ns + _LIFE_MAX_NS)
    near_ns = max(near_ns // settings.poll_ns * settings.poll_ns, _next_poll(now, settings))
    if_yes, if_no = (_skew(now, price) for price in (PRICE_SCALE, 0))
    skew, fair = if_yes - if_no if is_yes else if_no - if_yes, outlook.score_of(is_yes=is_yes)
    score = fair + skew
    for place, lasts_ns in enumerate((near_ns, near_ns + _FAR_POLLS * settings.poll_ns), 1):
        expiry_ns = min(lasts_ns, now.leaves_ns)
        unseen = max(0, expiry_ns - outlook.known_ns) / outlook.left_ns
        share = min(
            chance(score) - place * min(margin, chance(score) / 3),
            chance(outlook.score_of(is_yes=is_yes, reach=_DEVIATIONS * math.sqrt(unseen)) + skew),
            chance(fair),
        )
        worth = int(share * PRICE_SCALE) // now.grid.tick * now.grid.tick
        if worth > 0 and unseen < 1 and expiry_ns > now.now_ns:
            yield Bid(worth, min(expiry_ns + min(now.delay_ns, _OVERLAP_NS), now.leaves_ns))


def _skew(now: Situation, payout: int) -> float:
    """Return how far the score moves towards a payout, by what the maker would lose with it."""
    at_risk = max(0, -now.holding.profit(payout)) / now.liquidity
    return _SKEW * at_risk + _STEEP_SKEW * max(0, at_risk - 1 / _PARTS)


def _next_poll(now: Situation, settings: MakerSettings) -> int:
    return (now.now_ns // settings.poll_ns + 1) * settings.poll_ns


def _larger_fee(grid: Grid) -> int:
    return max(grid.maker_fee_bps, grid.taker_fee_bps)


def _placement(now: Stake, intent: Intent, bid: Bid, lots: int) -> Placement:
    """Return a post-only order, and one that may take and then rest."""

    def order(fee_bps: int, time_in_force: TimeInForce) -> NewOrder:
        return NewOrder(
            market=now.market,
            intent=intent,
            price=before_fee(bid.worth, fee_bps, now.grid.tick),
            lots=lots,
            time_in_force=time_in_force,
            expiry_ns=bid.expiry_ns,
        )

    taking = order(_larger_fee(now.grid), TimeInForce.GTD)
    return Placement(
        order(now.grid.maker_fee_bps, TimeInForce.POST_ONLY), taking if taking.price else None
    )
