"""The recorded markets: what they have traded, and when they were closed."""

from __future__ import annotations

from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.records import MarketSummary
from quorumbook.node.domain.terms import CLOSED, FIRST_PARLAY

_MARKETS: Final = f"""
    SELECT m.market, m.name, m.event,
    COALESCE((SELECT state FROM history_market_states s WHERE s.market = m.market
              ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1), 1),
    COALESCE(c.lots, 0), COALESCE(c.value, 0), COALESCE(c.trades, 0), COALESCE(p.yes, 0)
    FROM history_markets m
    LEFT JOIN (SELECT market, SUM(lots) AS lots, SUM(value) AS value, SUM(trades) AS trades
               FROM history_candles WHERE width_ns = 3600000000000 AND start_ns >= ?
               AND start_ns < ? GROUP BY market) c ON c.market = m.market
    LEFT JOIN (SELECT market, SUM(yes) AS yes FROM history_positions
               WHERE market < {FIRST_PARLAY} GROUP BY market) p ON p.market = m.market
"""  # noqa: S608 - a constant


def read_markets(
    transaction: Transaction, event: int, since_ns: int, until_ns: int
) -> list[MarketSummary]:
    """Return the answer of `History.markets`."""
    rows = transaction.rows(
        _MARKETS + ("WHERE m.event = ? " if event else "") + "ORDER BY m.market",
        (since_ns, until_ns, *([event] if event else [])),
    )
    return [MarketSummary(*row) for row in rows]


def read_closing_times(transaction: Transaction) -> dict[int, int]:
    """Return the answer of `History.closing_times`."""
    rows = transaction.rows(
        "SELECT market, stamp_ns FROM history_market_states WHERE state = ? AND market < ?",
        (CLOSED, FIRST_PARLAY),
    )
    return {row[0]: row[1] for row in rows}
