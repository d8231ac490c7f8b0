"""Stores candles for each past day of a market and its quarters, so that long charts read few rows.

A market's first trade on a day adds its earlier days that are missing. So this needs no
migration, and an older recorder may write meanwhile: readers take the hours after the last day.
"""

from collections.abc import Iterable
from typing import Final

from quorumbook.client.history.candles import HOUR_NS, PAST_WIDTHS, joined, stored
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import DAY_NS

CANDLE_COLUMNS: Final = (
    *("market", "width_ns", "start_ns", "open", "high", "low", "close", "lots", "value", "trades"),
)
HOURS_AT_ONCE: Final = 240
"""After an upgrade, a market may lack years. Its later trades add the rest, so no fill waits."""


class DayCandles:
    """Remembers which markets have all their days before the current one."""

    def __init__(self) -> None:
        """Know of none."""
        self._day_ns = 0
        self._complete: set[int] = set()

    def complete(self, transaction: Transaction, traded: Iterable[tuple[int, int]]) -> None:
        """Take markets with the times of their new trades, once the hours of these are written."""
        for day_ns, market in sorted({(at - at % DAY_NS, market) for market, at in traded}):
            if day_ns != self._day_ns:
                self._day_ns, self._complete = day_ns, set()
            if market not in self._complete:
                are_all = [_add(transaction, market, width, day_ns) for width in PAST_WIDTHS]
                if all(are_all):
                    self._complete.add(market)


def _add(transaction: Transaction, market: int, width_ns: int, before_ns: int) -> bool:
    """Add some of the candles that are missing before a time, and return whether that was all."""
    last = transaction.row(
        "SELECT start_ns FROM history_candles WHERE market = ? AND width_ns = ? "
        "ORDER BY start_ns DESC LIMIT 1",
        (market, width_ns),
    )
    since_ns = last[0] + width_ns if last else 0
    hours = stored(transaction, market, HOUR_NS, since_ns, before_ns, HOURS_AT_ONCE)
    wide, is_all = joined(hours, width_ns), len(hours) < HOURS_AT_ONCE
    if rows := [(market, width_ns, *one) for one in (wide if is_all else wide[:-1])]:
        transaction.insert("history_candles", CANDLE_COLUMNS, rows)
    return is_all
