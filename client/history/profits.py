"""Realized profit: its course for one account, and its sum for several."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import array_text, in_lists
from quorumbook.client.history.record_lists import checked_limit
from quorumbook.client.history.records import Standing
from quorumbook.client.history.totals import results_table

POINTS: Final = 200
_GAINS: Final = """
    SELECT MAX(stamp_ns), SUM(gain) FROM (
        SELECT stamp_ns, (stamp_ns - ?) / ? AS step, profit - COALESCE(
            LAG(profit) OVER (PARTITION BY market ORDER BY stamp_ns, log_index, ordinal, part),
            (SELECT profit FROM history_entries b WHERE b.account = ?
             AND b.market = e.market AND b.stamp_ns < ?
             ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1),
            0) AS gain
        FROM history_entries e WHERE account = ? AND stamp_ns >= ?) gains
    WHERE gain <> 0 GROUP BY step ORDER BY step"""
"""An entry has the profit of its market so far. Its gain is the change from the entry before.

The account is named twice, so that Citus sends the whole query to one worker.
"""


def read_profits(transaction: Transaction, account: int, since_ns: int) -> list[tuple[int, int]]:
    """Return the answer of `History.profits`."""
    first, last = (
        transaction.row(
            "SELECT stamp_ns FROM history_entries WHERE account = ? "  # noqa: S608 - our own words
            f"ORDER BY stamp_ns {order} LIMIT 1",
            (account,),
        )
        for order in ("ASC", "DESC")
    )
    if first is None or last is None:
        return []
    since_ns = max(since_ns, first[0])
    step_ns = 1 + max(0, last[0] - since_ns) // POINTS
    gains = transaction.rows(_GAINS, (since_ns, step_ns, account, since_ns, account, since_ns))
    total = sum(one.profit for one in read_standings(transaction, [account]))
    course = [(since_ns, total - sum(int(gain) for _, gain in gains))]
    for at_ns, gain in gains:
        course.append((at_ns, course[-1][1] + int(gain)))
    return course


def read_standings(transaction: Transaction, accounts: Sequence[int]) -> list[Standing]:
    """Return the answer of `History.standings`."""
    if not accounts:
        return []
    chosen: list[tuple[str, Sequence[object]]]
    if transaction.kind == "postgresql":  # For each list, it could read the whole table.
        chosen = [("= ANY(CAST(? AS BIGINT[]))", [array_text(accounts)])]
    else:
        chosen = [(f"IN ({places})", tuple(some)) for places, some in in_lists(accounts)]
    table = results_table(transaction)
    return [
        Standing(*row)
        for condition, values in chosen
        for row in transaction.rows(
            f"SELECT account, SUM(profit), SUM(volume), SUM(fees) FROM {table} "  # noqa: S608 - only placeholders
            f"WHERE account {condition} GROUP BY account",
            values,
        )
    ]


def read_leaders(transaction: Transaction, by: str, market: int, limit: int) -> list[Standing]:
    """Return the answer of `History.leaders`, which has checked that `by` is a column."""
    chosen = "history_positions WHERE market = ?" if market else results_table(transaction)
    rows = transaction.rows(
        "SELECT account, SUM(profit) AS profit, SUM(volume) AS volume, SUM(fees) AS fees "  # noqa: S608
        f"FROM {chosen} GROUP BY account "
        f"ORDER BY {by} DESC, account LIMIT ?",
        (*([market] if market else []), checked_limit(limit)),
    )
    return [Standing(*row) for row in rows]
