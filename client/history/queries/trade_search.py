"""Finds a trade by its fill ID. No index has that ID, but it rises with time."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import Final

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.moved_months import enter_moved_months, local_since_ns
from quorumbook.client.history.records import TradeRecord
from quorumbook.client.history.revenue import ALL, ALL_PARLAYS, DAY_NS, is_summed

_TRADES: Final = f"SELECT {', '.join(TradeRecord._fields)} FROM history_trades WHERE stamp_ns >= ?"  # noqa: S608
_DAY: Final = f"SELECT day_ns FROM history_market_days WHERE market = {ALL} AND fills > 0"  # noqa: S608


def search_trades(transaction: Transaction, fill_id: int, market: int) -> TradeRecord | None:
    """Return the trade with a fill ID in one market, or (0) in any, on this server first."""
    local_ns = local_since_ns(transaction)
    found = _search_since(transaction, fill_id, market, local_ns)
    if found is None and local_ns:
        enter_moved_months(transaction)
        return _search_since(transaction, fill_id, market, 0)
    return found


def _search_since(
    transaction: Transaction, fill_id: int, market: int, since_ns: int
) -> TradeRecord | None:
    if market:
        row = _in_market(transaction, fill_id, market, since_ns)
    elif is_summed(transaction):
        row = _by_days(transaction, fill_id, since_ns)
    else:  # A recorder of an older version keeps no sums.
        row = transaction.row(f"{_TRADES} AND fill_id = ? LIMIT 1", (since_ns, fill_id))
    return TradeRecord(*row) if row else None


def _in_market(transaction: Transaction, fill_id: int, market: int, since_ns: int) -> Row | None:
    transaction.use_indexes()
    trades = f"{_TRADES} AND stamp_ns <= ? AND market = ?"
    ((until_ns,),) = transaction.rows("SELECT COALESCE(MAX(stamp_ns), 0) FROM history_streams")
    while since_ns <= until_ns:  # A binary search.
        middle = (since_ns + until_ns + 1) // 2
        row = transaction.row(f"{trades} ORDER BY stamp_ns LIMIT 1", (middle, until_ns, market))
        if row is None:
            until_ns = middle - 1
            continue
        met = TradeRecord(*row)
        at_once = (met.stamp_ns, met.stamp_ns, market, fill_id)
        if row := transaction.row(f"{trades} AND fill_id = ?", at_once):
            return row
        if met.fill_id < fill_id:
            since_ns = met.stamp_ns + 1
        else:
            until_ns = middle - 1
    return None


def _by_days(transaction: Transaction, fill_id: int, since_ns: int) -> Row | None:
    """Find two days by a binary search, with any one trade of a day, and read their trades."""
    transaction.use_indexes()
    (removed_ns,) = transaction.row("SELECT before_ns FROM history_removed") or (0,)
    ((first_ns, last_ns),) = transaction.rows(
        f"SELECT ({_DAY} AND day_ns >= ? ORDER BY day_ns LIMIT 1), "
        f"({_DAY} ORDER BY day_ns DESC LIMIT 1)",
        (max(since_ns, removed_ns),),
    )
    if first_ns is None:
        return None

    def day_from(at_ns: int) -> int:
        query = f"{_DAY} AND day_ns >= ? ORDER BY day_ns LIMIT 1"
        return int(transaction.rows(query, (at_ns,))[0][0])

    def is_after(at_ns: int) -> bool:
        row = next(_of_each_market(transaction, day_from(at_ns), "", ()), None)
        return row is None or TradeRecord(*row).fill_id > fill_id  # Trades may be recorded later.

    days = range(first_ns, last_ns + 1, DAY_NS)
    place = bisect_left(days, True, key=is_after)  # noqa: FBT003
    for day_ns in map(day_from, days[max(0, place - 1) : place + 1]):
        if row := next(_of_each_market(transaction, day_ns, "AND fill_id = ?", (fill_id,)), None):
            return row
    return None


def _of_each_market(
    transaction: Transaction, day_ns: int, condition: str, values: Sequence[int]
) -> Iterator[Row]:
    """Yield at most one trade of a day for each market. All parlays count as one."""
    for (market,) in transaction.rows(
        "SELECT market FROM history_market_days WHERE day_ns = ? AND market + 0 > 0 AND fills > 0",
        (day_ns,),
    ):
        sign = ">=" if market == ALL_PARLAYS else "="
        query = f"{_TRADES} AND stamp_ns < ? AND market {sign} ? {condition} LIMIT 1"
        yield from transaction.rows(query, (day_ns, day_ns + DAY_NS, market, *values))
