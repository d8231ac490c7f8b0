"""The price curves of LMSR, from the maker's positions alone.

With starting prices w, depth b and q lots of YES sold in each outcome, the maker has taken in at
least b ln(sum of w exp(q / b)). That is at least q + b ln w for whichever outcome wins. So it loses
at most b ln(1 / smallest w), and b is chosen to make that the liquidity.
"""

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.maker.ladder import Curve, logit
from quorumbook.cluster.services.markets.model import Terms
from quorumbook.node.domain.units import PRICE_SCALE

_SHARE_MIN: Final = 0.001
"""For an outcome without a price, if the others leave nothing."""


class Basis(NamedTuple):
    """What a file's terms fix of a curve."""

    start: float
    """The price before the first trade, from 0 to 1."""
    depth: float


def single_basis(terms: Terms) -> Basis:
    """Return that of a market that does not depend on others."""
    start = (terms.price or PRICE_SCALE // 2) / PRICE_SCALE
    return Basis(start, _depth(terms.liquidity, min(start, 1 - start)))


def exclusive_bases(outcomes: Sequence[Terms]) -> list[Basis]:
    """Return those of an exclusive event. The bound is the sum of all outcomes' liquidity."""
    shares = _starting_shares(outcomes)
    depth = _depth(sum(one.liquidity for one in outcomes), min(shares))
    return [Basis(share, depth) for share in shares]


def single_curve(terms: Terms, sold: int) -> Curve:
    """Return the curve of YES in a market that does not depend on others."""
    start, depth = single_basis(terms)
    return Curve(logit(start) + sold / depth, depth)


def exclusive_curves(outcomes: Sequence[Terms], sold: Mapping[int, int]) -> dict[int, Curve]:
    """Return curves whose prices add up to 1.

    `sold` has the outcomes that can still win, by their place in `outcomes`.
    """
    bases = exclusive_bases(outcomes)
    depth = bases[0].depth
    scores = {place: math.log(bases[place].start) + lots / depth for place, lots in sold.items()}
    return curves_of_scores(scores, depth)


def curves_of_scores(scores: Mapping[int, float], depth: float) -> dict[int, Curve]:
    """Return curves whose prices are proportional to exp(score). One outcome alone has none."""
    curves = {}
    for place, score in scores.items() if len(scores) > 1 else ():
        rest = log_sum(one for other, one in scores.items() if other != place)
        # Buying one outcome and selling another is the same bet, and both can fill before the
        # ladders move. By convexity, half the depth in each ladder keeps the bound even then.
        curves[place] = Curve(score - rest, depth / 2)
    return curves


def log_sum(scores: Iterable[float]) -> float:
    """Return ln(sum of exp(score)), also where a term would overflow."""
    scores = list(scores)
    top = max(scores)
    return top + math.log(math.fsum(math.exp(one - top) for one in scores))


def _starting_shares(outcomes: Sequence[Terms]) -> list[float]:
    """Return prices that add up to 1. Outcomes without a price share what the others leave."""
    given = [one.price / PRICE_SCALE for one in outcomes if one.price]
    left = max(_SHARE_MIN, (1 - sum(given)) / max(1, len(outcomes) - len(given)))
    shares = [one.price / PRICE_SCALE if one.price else left for one in outcomes]
    total = sum(shares)
    return [share / total for share in shares]


def _depth(liquidity: int, smallest_share: float) -> float:
    return liquidity / PRICE_SCALE / -math.log(smallest_share)
