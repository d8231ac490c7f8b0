"""How much cash the maker needs for a markets file."""

from typing import Final

from quorumbook.cluster.markets.file import MarketsFile
from quorumbook.cluster.markets.model import HOUR_NS
from quorumbook.cluster.markets.series import Series

NO_ACCOUNT: Final = "there is no account yet"
"""How the health of a maker begins until its first deposit."""
SINGLE_FACTOR: Final = 2
"""Each side of a ladder locks up to the liquidity, in orders or in shares."""
EXCLUSIVE_FACTOR: Final = 4
"""NO of several outcomes locks more than it can lose, until it is converted."""


def cash_needed(file: MarketsFile) -> int:
    """Return the collateral for all markets, and the most that series can lose in a day."""
    rows = sum(
        market.terms.liquidity * (EXCLUSIVE_FACTOR if event.exclusive else SINGLE_FACTOR)
        for event in file.events
        for market in event.markets
    )
    return rows + sum(map(_for_series, file.series))


def _for_series(series: Series) -> int:
    def periods(span_ns: int) -> int:
        count = -(-span_ns // series.period_ns)  # Rounds up.
        if series.first_ns and series.last_ns:
            return min(count, (series.last_ns - series.first_ns) // series.period_ns + 1)
        return count

    trading = periods(series.lead_ns + series.period_ns)
    closed = periods(series.terms.challenge_ns + 24 * HOUR_NS)
    return series.terms.liquidity * max(1, len(series.above)) * (SINGLE_FACTOR * trading + closed)
