"""The curve of a tournament, to which teams are added while it trades.

A spare place is on no curve, because its low price would make every book thin. The maker loses
what it has paid for YES if a late team wins, so it limits its bids instead. When a team joins, the
curve is laid anew from what the maker may still lose.

All that the maker knows of its money is a lower bound: with scores s, it has taken in at least
depth ln(sum of exp(s)). Depths, positions and money are in lots here; one lot pays PRICE_SCALE.
"""

import math
from collections.abc import Collection, Iterable, Mapping
from typing import Final, Self

import msgspec

from quorumbook.cluster.services.markets.maker.curves import (
    Basis,
    curves_of_scores,
    log_sum,
)
from quorumbook.cluster.services.markets.maker.ladder import Curve
from quorumbook.cluster.services.markets.model import Terms
from quorumbook.node.domain.units import PRICE_SCALE

_ROUNDING_LOTS: Final = 1e-3


class Pool(msgspec.Struct, frozen=True):
    """The curve that a tournament's teams share. Its mappings are by market."""

    depth: float
    limit: float
    """The most that the maker may lose, whichever team wins."""
    starts: dict[int, float]
    """The score of each team while the maker holds nothing."""
    held: dict[int, dict[int, int]] = {}
    """For each late team whose YES traders held before it had a price, all positions at its join.

    They have it from NO of the other teams, and have paid nothing for it. So the maker buys back
    only what it has sold since, directly or as NO of the others.
    """

    @classmethod
    def first(cls, bases: Mapping[int, Basis], liquidity: int) -> Self:
        """Return that of the teams with which a tournament was listed."""
        starts = {market: math.log(basis.start) for market, basis in bases.items()}
        return cls(next(iter(bases.values())).depth, liquidity / PRICE_SCALE, starts)

    def curves(self, sold: Mapping[int, int], teams: Iterable[int]) -> dict[int, Curve]:
        """Return curves whose prices add up to 1 over some teams."""
        return curves_of_scores(self._scores(sold, teams), self.depth)

    def floors(self, teams: Collection[int]) -> dict[int, int]:
        """Return the price at which the maker has bought back all that it has sold of a held team.

        That is its price among `teams` with the positions of its join, so an elimination raises it.
        """
        floors = {}
        for team in self.held.keys() & teams:
            scores = self._scores(self.held[team], teams)
            share = math.exp(scores[team] - log_sum(scores.values()))
            floors[team] = math.ceil(round(share * PRICE_SCALE, 6))
        return floors

    def room(self, sold: Mapping[int, int], place: int) -> float:
        """Return how much more the maker may lose if an outcome wins.

        `sold` has all outcomes that can still win.
        """
        # The bound lacks what teams that are out have brought in, but the limit has always held.
        return max(0.0, self.limit + self._taken(sold) - sold[place])

    def joined(self, sold: Mapping[int, int], team: int, terms: Terms) -> Pool:
        """Return the pool with a late team at its price. The others keep their proportions."""
        assert terms.price is not None
        share, taken = terms.price / PRICE_SCALE, self._taken(sold)
        scores = self._scores(sold, sold.keys() & self.starts.keys())
        rest = math.log(1 - share) - taken / self.depth
        prices = {market: score + rest for market, score in scores.items()}
        prices[team] = math.log(share)
        more = terms.liquidity / PRICE_SCALE
        # A purchase of all that the curve offers of a team costs the maker -depth ln(its price).
        # The depth never grows, or holders could sell back for more than they have paid.
        depths = ((self.room(sold, market) + more) / -price for market, price in prices.items())
        depth = min(self.depth, *depths)
        starts = {key: price + (taken - sold[key]) / depth for key, price in prices.items()}
        level = self.depth * log_sum(self.starts[market] for market in scores)
        is_held = sold[team] - taken + level > _ROUNDING_LOTS
        held = self.held | ({team: dict(sold)} if is_held else {})
        return Pool(depth, self.limit + more, starts, held)

    def _scores(self, sold: Mapping[int, int], teams: Iterable[int]) -> dict[int, float]:
        return {market: self.starts[market] + sold[market] / self.depth for market in teams}

    def _taken(self, sold: Mapping[int, int]) -> float:
        return self.depth * log_sum(self._scores(sold, sold.keys() & self.starts.keys()).values())
