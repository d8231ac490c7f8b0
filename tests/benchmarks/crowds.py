"""Three crowds of traders whose fills cost very different amounts to settle."""

from collections.abc import Callable, Iterator
from itertools import accumulate, count
from random import Random
from typing import Final, NamedTuple


class Fill(NamedTuple):
    """Two accounts trade. Account 1 only takes the fees."""

    market: int
    buys_yes: int
    buys_no: int
    lots: int


class Crowd(NamedTuple):
    """An endless flow of fills, and how many accounts and markets it needs."""

    name: str
    accounts: int
    markets: int
    fills: Callable[[Random], Iterator[Fill]]


def _hot(random: Random) -> Iterator[Fill]:
    """Any two of 1,000 accounts trade in any of 8 markets."""
    while True:
        market = random.randint(1, 8)
        yes, no = random.sample(range(2, 1_002), 2)
        yield Fill(market, yes, no, random.randint(1, 9_999))


def _retail(random: Random) -> Iterator[Fill]:
    """One of 20 makers trades with one of 100,000 accounts in one of 5,000 markets."""
    markets, takers = _zipf(random, range(1, 5_001)), _zipf(random, range(22, 100_022))
    while True:
        yes, no = random.sample((random.randint(2, 21), next(takers)), 2)
        yield Fill(next(markets), yes, no, random.randint(1, 9_999))


def _ping_pong(_random: Random) -> Iterator[Fill]:
    """Eight owners who share no storage slot go round 70 markets with fills of one lot.

    They sell again half a round later, so each batch finds empty slots, which cost most.
    """
    for step in count():
        for one, other in ((4, 8), (12, 16), (20, 24), (28, 32)):
            yield Fill(1 + step % 70, one, other, 1)
            if step >= 35:
                yield Fill(1 + (step - 35) % 70, other, one, 1)


def _zipf(random: Random, numbers: range) -> Iterator[int]:
    """Draw the nth most popular number 1/n as often as the first. The ranking is random."""
    ranked = random.sample(numbers, len(numbers))
    weights = list(accumulate(1 / rank for rank in range(1, len(ranked) + 1)))
    while True:
        yield from random.choices(ranked, cum_weights=weights, k=1_000)


HOT: Final = Crowd("hot", 1_001, 8, _hot)
RETAIL: Final = Crowd("retail", 100_021, 5_000, _retail)
PING_PONG: Final = Crowd("ping-pong", 32, 70, _ping_pong)
CROWDS: Final = (HOT, RETAIL, PING_PONG)
