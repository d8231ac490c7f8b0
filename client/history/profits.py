"""Realized profit: its course for one account, and its sum for several."""

from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import Final

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.moments import opened_ns
from quorumbook.client.history.moved_months import enter_if_moved, local_since_ns
from quorumbook.client.history.paging import array_text, in_lists
from quorumbook.client.history.positions import PROFIT_BEFORE_FIRST
from quorumbook.client.history.record_lists import checked_limit
from quorumbook.client.history.records import EntryType, Standing
from quorumbook.client.history.revenue import ALL, DAY_NS, require_sums
from quorumbook.client.history.totals import results_table
from quorumbook.node.domain.terms import SELL_NO, SELL_YES

POINTS: Final = 200
ENTRIES_MOST: Final = 4_000
EARLIER_MOST: Final = 150
"""Of the entries in a period, and of those from before it that their gains depend on. With more,
the course comes from the sums of days."""
Course = list[tuple[int, int]]
_DISPOSALS: Final = frozenset(
    {EntryType.MERGE, EntryType.CONVERT, EntryType.MERGE_OUTCOMES, EntryType.REDEEM}
)
_ENTRIES: Final = f"""
    SELECT stamp_ns, market, profit, {PROFIT_BEFORE_FIRST}, kind, intent FROM history_entries
    WHERE account = ? AND stamp_ns >= ? ORDER BY stamp_ns, log_index, ordinal, part LIMIT ?"""  # noqa: S608
_EARLIER: Final = """
    SELECT profit FROM history_entries WHERE account = ? AND market = ? AND stamp_ns >= ?
    AND stamp_ns < ? ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1"""
_OF_MARKET: Final = (
    "FROM history_entries WHERE account = ? AND market = m.market AND stamp_ns >= ? "
    "AND stamp_ns < ? ORDER BY stamp_ns {0}, log_index {0}, ordinal {0}, part {0} LIMIT 1"
)
_IS_DISPOSAL: Final = (
    f"kind IN ({', '.join(f'{kind:d}' for kind in sorted(_DISPOSALS))}) "
    f"OR kind = {EntryType.FILL:d} AND intent IN ({SELL_YES:d}, {SELL_NO:d})"
)
_PROFITS_AT_ENDS: Final = f"""
    SELECT (SELECT profit {_OF_MARKET.format("DESC")}), COALESCE(
        (SELECT CASE WHEN NOT ({_IS_DISPOSAL}) THEN {PROFIT_BEFORE_FIRST} END
            {_OF_MARKET.format("ASC")}),
        (SELECT profit {_OF_MARKET.format("DESC")}))
    FROM (SELECT DISTINCT market FROM history_entries
        WHERE account = ? AND stamp_ns >= ? AND stamp_ns < ?) AS m"""  # noqa: S608
"""The profit after and before a period, in each market in which an account has entries in it."""


def read_profits(transaction: Transaction, account: int, since_ns: int) -> list[tuple[int, int]]:
    """Return the answer of `History.profits`, also from moved months."""
    enter_if_moved(transaction, 0)
    return _by_entry(transaction, account, since_ns, 0) or []


def read_local_profits(transaction: Transaction, account: int, since_ns: int) -> Course | None:
    """Return the same, or None if that needs moved months."""
    return _by_entry(transaction, account, since_ns, local_since_ns(transaction))


def _by_entry(
    transaction: Transaction, account: int, since_ns: int, local_ns: int
) -> Course | None:
    """Return the course, or None if it needs entries from before `local_ns`."""
    transaction.use_indexes()
    has_older = bool(local_ns) and opened_ns(transaction, account) < local_ns
    if has_older and since_ns < local_ns:
        return None
    is_whole_life = False
    if not has_older:
        first = transaction.row(_ENTRIES, (account, local_ns, 1))
        if first is None:
            return []
        is_whole_life, since_ns = since_ns <= first[0], max(since_ns, first[0])
    rows = transaction.rows(_ENTRIES, (account, since_ns, ENTRIES_MOST + 1))
    firsts = {row[1]: row for row in reversed(rows)}
    sold = [market for market, row in firsts.items() if _is_disposal(row)]
    if len(rows) > ENTRIES_MOST or len(sold) > EARLIER_MOST:
        require_sums(transaction)
        if is_whole_life or since_ns % DAY_NS == 0:
            return read_daily_profits(transaction, account, since_ns)
        return _from_within_a_day(transaction, account, since_ns, local_ns if has_older else 0)
    # An entry has the profit of its market so far. Its gain is the change from the entry before.
    before = {market: row[3] for market, row in firsts.items()}
    for market in sold:
        if earlier := transaction.row(_EARLIER, (account, market, local_ns, since_ns)):
            before[market] = earlier[0]
        elif has_older:
            return None
    gains = []
    for stamp_ns, market, profit, *_ in rows:
        gains.append((stamp_ns, profit - before[market]))
        before[market] = profit
    return _course(transaction, account, since_ns, gains)


def _is_disposal(row: Row) -> bool:
    *_, kind, intent = row
    return kind in _DISPOSALS or (kind == EntryType.FILL and intent in {SELL_YES, SELL_NO})


def _from_within_a_day(
    transaction: Transaction, account: int, since_ns: int, local_ns: int
) -> Course | None:
    """Return the course by days from exactly `since_ns` on; None if it needs moved entries.

    The database passes over the account's entries of less than one day, however long the period is.
    """
    midnight_ns = since_ns + -since_ns % DAY_NS
    rest = account, since_ns, midnight_ns
    ends = transaction.rows(_PROFITS_AT_ENDS, (*rest, *rest, account, local_ns, since_ns, *rest))
    if local_ns and any(before is None for _, before in ends):
        return None
    gain = sum(after - before for after, before in ends if before is not None)
    (_, total), *later = read_daily_profits(transaction, account, midnight_ns)
    ((newest_ns,),) = transaction.rows("SELECT MAX(stamp_ns) FROM history_streams")
    first_day = [(min(midnight_ns - 1, newest_ns), total)] if gain else []
    return [(since_ns, total - gain), *first_day, *later]


def read_daily_profits(transaction: Transaction, account: int, since_ns: int) -> Course:
    """Return the course at the ends of days in UTC, from the midnight before `since_ns` on."""
    ((first_ns, newest_ns),) = transaction.rows(
        "SELECT (SELECT MIN(day_ns) FROM history_market_days WHERE market = ?), "
        "(SELECT MAX(stamp_ns) FROM history_streams)",
        (ALL,),
    )
    since_ns = max(since_ns - since_ns % DAY_NS, first_ns or 0, opened_ns(transaction, account))
    days = range(since_ns - since_ns % DAY_NS, (newest_ns or 0) + 1, DAY_NS)
    gains = [
        (min(day_ns + DAY_NS - 1, newest_ns), gain or 0)
        for places, some in in_lists(days, "(CAST(? AS BIGINT))")
        for day_ns, gain in transaction.rows(
            # With a range of days, the database would read the rows of all accounts.
            "SELECT v.column1, (SELECT profit FROM history_account_days WHERE market = ? "  # noqa: S608 - only placeholders
            f"AND day_ns = v.column1 AND account = ?) FROM (VALUES {places}) AS v",
            (ALL, account, *some),
        )
    ]
    return _course(transaction, account, since_ns, sorted(gains))


def _course(
    transaction: Transaction, account: int, since_ns: int, gains: Sequence[tuple[int, int]]
) -> Course:
    """Return the sums that lead from `since_ns` to the account's profit now."""
    total = sum(one.profit for one in read_standings(transaction, [account]))
    course = [(since_ns, total - sum(gain for _, gain in gains))]
    step_ns = 1 + (gains[-1][0] - since_ns) // POINTS if gains else 1
    changes: Iterable[tuple[int, int]] = (one for one in gains if one[1])
    for _, step in groupby(changes, lambda one: (one[0] - since_ns) // step_ns):
        times, amounts = zip(*step, strict=True)
        course.append((times[-1], course[-1][1] + sum(amounts)))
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
