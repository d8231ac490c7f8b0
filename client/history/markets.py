"""The recorded markets: what they have traded, and when they were created and closed."""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.records import MarketSummary
from quorumbook.node.domain.terms import CLOSED, FIRST_PARLAY, RESOLVED, VOIDED

_NAMES: Final = """
    SELECT m.market, m.name, m.event,
    COALESCE((SELECT state FROM history_market_states s WHERE s.market = m.market
              ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1), 1),
    {totals} WHERE m.market {chosen} ORDER BY m.market"""
_TOTALS: Final = """
    COALESCE(c.lots, 0), COALESCE(c.value, 0), COALESCE(c.trades, 0), COALESCE(p.yes, 0)
    FROM history_markets m
    LEFT JOIN (SELECT market, SUM(lots) AS lots, SUM(value) AS value, SUM(trades) AS trades
               FROM history_candles WHERE market {chosen} AND width_ns = 3600000000000
               AND start_ns >= ? AND start_ns < ? GROUP BY market) c ON c.market = m.market
    LEFT JOIN (SELECT market, SUM(yes) AS yes FROM history_positions
               WHERE market {chosen} GROUP BY market) p ON p.market = m.market"""


def read_markets(
    transaction: Transaction, event: int, since_ns: int, until_ns: int, *, totals: bool = True
) -> list[MarketSummary]:
    """Return the answer of `History.markets`."""
    chosen = f"< {FIRST_PARLAY}"
    if event:
        own = transaction.rows("SELECT market FROM history_markets WHERE event = ?", (event,))
        chosen = f"IN ({', '.join(str(int(market)) for (market,) in own) or 0})"
    sums = _TOTALS.format(chosen=chosen) if totals else "0, 0, 0, 0 FROM history_markets m"
    query = _NAMES.format(totals=sums, chosen=chosen)
    rows = transaction.rows(query, (since_ns, until_ns) if totals else ())
    return [MarketSummary(*row) for row in rows]


def read_closing_times(transaction: Transaction, market: int = 0) -> dict[int, int]:
    """Return the answer of `History.closing_times`."""
    rows = transaction.rows(
        "SELECT market, stamp_ns FROM history_market_states "  # noqa: S608 - a sign
        f"WHERE state = ? AND market {'=' if market else '<'} ?",
        (CLOSED, market or FIRST_PARLAY),
    )
    return {row[0]: row[1] for row in rows}


def closing_times_of(transaction: Transaction, markets: Sequence[int]) -> dict[int, int]:
    """Return when those of some markets were closed that were."""
    query = "SELECT market, stamp_ns FROM history_market_states WHERE market IN ({}) AND state = ?"
    return {
        market: closed_ns
        for places, some in in_lists(markets)
        for market, closed_ns in transaction.rows(query.format(places), (*some, CLOSED))
    }


def trading_periods(transaction: Transaction, markets: Sequence[int]) -> dict[int, tuple[int, int]]:
    """Return from when and until before when each market can have orders and trades."""
    created: dict[int, int] = {}
    settled: dict[int, int] = {}
    for places, some in in_lists(markets):
        query = f"SELECT market, stamp_ns FROM history_markets WHERE market IN ({places})"  # noqa: S608 - only placeholders
        created.update(transaction.rows(query, some))
        query = (
            "SELECT market, MAX(stamp_ns) + 1 FROM history_market_states "  # noqa: S608 - only placeholders
            f"WHERE market IN ({places}) AND state IN (?, ?) GROUP BY market"
        )
        settled.update(transaction.rows(query, (*some, RESOLVED, VOIDED)))
    return {one: (created.get(one, 0), settled.get(one, FOREVER_NS)) for one in markets}
