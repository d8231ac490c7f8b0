"""The orders around outside odds: a near and a far bid for each outcome."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.markets.maker.changes import Changes
from quorumbook.cluster.services.markets.maker.spreads import Bid, Stake, bounded_changes
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.node.domain.units import PRICE_SCALE

_SKEW: Final = 0.2
"""The share by which its bids for an outcome fall when the whole liquidity is at risk on it."""


def odds_changes(
    stake: Stake, fair: FairValue, now_ns: int, resting: Sequence[OrderRecord]
) -> Changes:
    """Return what turns the resting orders into the wanted ones. All may be sent together."""
    return bounded_changes(stake, partial(_bids, stake, fair), renewal_ns(fair, now_ns), resting)


def renewal_ns(fair: FairValue, now_ns: int) -> int:
    """Return the time before which an order must not expire, or it is replaced now."""
    return now_ns + (fair.until_ns - now_ns) * 2 // 3


def _bids(stake: Stake, fair: FairValue, *, is_yes: bool) -> Iterator[Bid]:
    price = fair.price if is_yes else PRICE_SCALE - fair.price
    at_risk = max(0, -stake.holding.profit(0 if is_yes else PRICE_SCALE)) / stake.liquidity
    for place in (1, 2):
        worth = int(price * (1 - _SKEW * at_risk) - place * fair.spread / 2)
        if worth >= stake.grid.tick:
            yield Bid(worth // stake.grid.tick * stake.grid.tick, fair.until_ns)
