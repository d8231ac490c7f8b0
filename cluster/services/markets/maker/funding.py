"""How much cash the maker needs for a markets file."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import HOUR_NS, EventPlan, MarketPlan
from quorumbook.cluster.services.markets.series import Series
from quorumbook.cluster.services.markets.sports.table import Matches

NO_ACCOUNT: Final = "there is no account yet"
"""How the health of a maker begins until its first deposit."""
SINGLE_FACTOR: Final = 2
"""Each side of a ladder locks up to the liquidity, in orders or in shares."""
EXCLUSIVE_FACTOR: Final = 4
"""NO of several outcomes locks more than it can lose, until it is converted."""
_WITH_ODDS_PERCENT: Final = 140
"""Around outside odds, one side's shares and bids cost at most the liquidity. The other side has
two bids of a tenth each, and for a moment the two that they replace."""
Rows = Sequence[tuple[EventPlan, MarketPlan]]


class Cash(NamedTuple):
    """What the maker's account has, in micro-USDC."""

    free: int = 0
    locked: int = 0


def cash_needed(file: MarketsFile) -> int:
    """Return the collateral for all markets, and the most that series can lose in a day."""
    return _needed(file, [(event, market) for event in file.events for market in event.markets])


def cash_for_rows(rows: Rows) -> int:
    """Return the collateral for some markets."""
    return sum(
        market.terms.liquidity * (EXCLUSIVE_FACTOR if event.exclusive else SINGLE_FACTOR)
        for event, market in rows
        if market not in event.spares  # A late team is funded when it is added.
    )


def shortage(file: MarketsFile, new: Rows, cash: Cash | None, currency: str = "USDC") -> list[str]:
    """Return a note if the maker cannot pay for the `new` rows and the series.

    `cash` is None if it is not known.
    """
    needed = _needed(file, new)
    # What is locked now may be in the periods of the series, which `needed` counts too.
    held = cash.free + (cash.locked if _needed(file, ()) else 0) if cash else 0
    if needed <= held:
        return []
    has = f"it has {usdc(held)}" if cash else "its cash cannot be read here"
    note = (
        f"the market maker needs {usdc(needed)} {currency} of cash for this `liquidity`, "
        f"and {has}. With less, books stay thin or empty"
    )
    return [note]


def _needed(file: MarketsFile, rows: Rows) -> int:
    matches = sum(one.most * _for_match(one) for one in file.matches)
    return matches + sum(map(_for_series, file.series)) + cash_for_rows(rows)


def _for_match(table: Matches) -> int:
    liquidity, lines = table.terms.liquidity, table.lines.most
    if table.odds is not None:
        markets = (3 if table.has_draw_market else 1) + lines
        return markets * liquidity * _WITH_ODDS_PERCENT // 100
    for_winner = 3 * EXCLUSIVE_FACTOR if table.has_draw_market else SINGLE_FACTOR
    return liquidity * (for_winner + lines * SINGLE_FACTOR)


def _for_series(series: Series) -> int:
    def periods(span_ns: int) -> int:
        count = -(-span_ns // series.period_ns)  # Rounds up.
        if series.first_ns and series.last_ns:
            return min(count, (series.last_ns - series.first_ns) // series.period_ns + 1)
        return count

    trading = periods(series.lead_ns + series.period_ns)
    closed = periods(series.terms.challenge_ns + 24 * HOUR_NS)
    markets = max(1, len(series.ranges or series.above))
    return series.terms.liquidity * markets * (SINGLE_FACTOR * trading + closed)
