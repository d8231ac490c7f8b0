"""Keeps the tables that `client.history.activity` describes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.activity import (
    EVERYBODY,
    ORDERS_A_BLOCK,
    TABLES,
    has_activity,
    read_pairs,
)
from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import ALL_PARLAYS, DAY_NS
from quorumbook.client.history.source import read_source
from quorumbook.cluster.services.history.accounting import Entry
from quorumbook.cluster.services.history.batch import Batch
from quorumbook.node.protocol.messages import EXECUTIONS

_FILL: Final = int(EntryType.FILL)
_DEPOSIT: Final = int(EntryType.DEPOSIT)
_WITHDRAWAL: Final = int(EntryType.WITHDRAWAL)
_PAIR: Final = ("owner", "peer")
_LATER: Final = "FROM history_entries WHERE stamp_ns >= ? AND log_index > ?"
_LATER_TRADES: Final = f"""
    SELECT account, other, market, SUM(lots), COUNT(*), MAX(stamp_ns) FROM (
        SELECT MIN(account) AS account, MAX(account) AS other, market, MAX(lots) AS lots, stamp_ns
        {_LATER} AND kind = {_FILL} GROUP BY fill_id, market, stamp_ns
    ) AS trades GROUP BY account, other, market"""  # noqa: S608
_LATER_CASH: Final = f"""
    SELECT MIN(stamp_ns), kind, SUM(amount) {_LATER} AND kind IN ({_DEPOSIT}, {_WITHDRAWAL})
    GROUP BY stamp_ns / {DAY_NS}, kind"""
_log = structlog.get_logger()
_Trades = Sequence[int]
"""One or more trades: two accounts, the market, lots, their number, and the time of the last."""


def add_activity(batch: Batch, entries: Sequence[Entry], owners: Mapping[int, int]) -> None:
    """Add the entries that are being written. `owners` has the owner of each subaccount."""
    moves = [
        (entry[1], entry[5], entry[15]) for entry in entries if entry[5] in {_DEPOSIT, _WITHDRAWAL}
    ]
    _add_cash(batch, moves)
    _add_trades(batch, _trades_in(entries), owners)


def add_orders(batch: Batch, orders: Iterable[Sequence[int]], highest_block: int) -> int:
    """Note whose some orders are. Each begins with its account and its ID.

    Rows above the table's `highest_block` need no search for a conflict. Returns the new highest.
    """
    rows = {(order[1] // ORDERS_A_BLOCK, order[0]) for order in orders}
    table, key = "history_order_blocks", ("block", "account")
    batch.upsert(table, key, [row for row in rows if row[0] <= highest_block], key=key)
    batch.insert(table, key, new := [row for row in rows if row[0] > highest_block])
    return max(new)[0] if new else highest_block


def read_highest_block(transaction: Transaction) -> int:
    """Return the highest block of order IDs that has a row; -1 for none."""
    ((block,),) = transaction.rows("SELECT COALESCE(MAX(block), -1) FROM history_order_blocks")
    return int(block)


def _trades_in(entries: Iterable[Entry]) -> Iterator[_Trades]:
    """Yield a trade for each two entries with one fill's ID. Both are in the same log entry."""
    first_sides: dict[int, int] = {}
    for entry in entries:
        if entry[5] == _FILL:
            account, fill_id = entry[0], entry[9]
            if other := first_sides.pop(fill_id, 0):
                yield account, other, entry[6], entry[13], 1, entry[1]
            else:
                first_sides[fill_id] = account


def _add_cash(target: Batch | Transaction, moves: Iterable[Sequence[int]]) -> None:
    """Add changes of cash, each with its time, kind and amount."""
    days: dict[int, list[int]] = {}
    for stamp_ns, kind, amount in moves:
        sums = days.setdefault(stamp_ns - stamp_ns % DAY_NS, [0, 0])
        if kind == _DEPOSIT:
            sums[0] += amount
        else:
            sums[1] -= amount
    rows = [(day_ns, *sums) for day_ns, sums in days.items()]
    _add(target, "history_cash_days", ("day_ns",), ("deposits", "withdrawals"), rows)


def _add_trades(batch: Batch, trades: Iterable[_Trades], owners: Mapping[int, int]) -> None:
    by_market: Counter[tuple[int, int, int]] = Counter()
    by_pair: dict[tuple[int, int], list[int]] = {}
    for account, other, market, lots, count, stamp_ns in trades:
        low, high = owners.get(account, account), owners.get(other, other)
        if low > high:
            low, high = high, low
        by_market[low, high, min(market, ALL_PARLAYS)] += lots
        _sum_up(by_pair, (low, high), lots, count, stamp_ns)
    by_peer: dict[tuple[int, int], list[int]] = {}
    for (low, high), sums in by_pair.items():
        # A set, so that a trade between two accounts of one owner counts once.
        for key in {(low, high), (high, low), (low, EVERYBODY), (high, EVERYBODY)}:
            _sum_up(by_peer, key, *sums)
    rows = [(*place, lots) for place, lots in by_market.items()]
    _add(batch, "history_pair_markets", (*_PAIR, "market"), ("lots",), rows)
    totals = [(*pair, *sums) for pair, sums in by_peer.items()]
    _add(batch, "history_counterparties", _PAIR, ("lots", "trades", "stamp_ns"), totals)
    # Two owners can become flagged only by a trade with each other.
    batch.add(partial(_flag, [*by_pair]))


def _sum_up(
    totals: dict[tuple[int, int], list[int]],
    key: tuple[int, int],
    lots: int,
    trades: int,
    stamp_ns: int,
) -> None:
    sums = totals.get(key)
    if sums is None:
        totals[key] = [lots, trades, stamp_ns]
    else:
        sums[0] += lots
        sums[1] += trades
        sums[2] = max(sums[2], stamp_ns)


def _flag(pairs: Sequence[tuple[int, int]], transaction: Transaction) -> None:
    """Note which of some pairs are flagged, by the sums that include their new trades."""
    found = read_pairs(transaction, pairs)
    flagged = [(pair.owner, pair.peer, pair.stamp_ns) for pair in found if pair.is_flagged]
    _add(transaction, "history_flagged", _PAIR, ("stamp_ns",), flagged)


def _add(
    target: Batch | Transaction,
    table: str,
    key: tuple[str, ...],
    names: tuple[str, ...],
    rows: Sequence[Sequence[int]],
) -> None:
    """Add rows to the stored sums. Of two times, the later one stays."""
    changes = {name: f"{table}.{name} + excluded.{name}" for name in names}
    old, new = f"{table}.stamp_ns", "excluded.stamp_ns"
    changes["stamp_ns"] = f"CASE WHEN {new} > {old} THEN {new} ELSE {old} END"
    if rows:
        target.upsert(table, (*key, *names), rows, key=key, changes=changes)


def mark_activity(transaction: Transaction) -> None:
    """Note that the tables include all private events that are recorded."""
    transaction.execute(
        "INSERT INTO history_activity SELECT 1, events, stamp_ns, log_index, "
        "(SELECT rewinds FROM history_source) FROM history_streams WHERE feed = ? "
        "ON CONFLICT (id) DO UPDATE SET events = excluded.events, stamp_ns = excluded.stamp_ns, "
        "log_index = excluded.log_index, rewinds = excluded.rewinds",
        (EXECUTIONS,),
    )


def catch_up_activity(database: Database) -> None:
    """Add what a recorder of an older version has written."""
    with database.transaction(read_only=True) as transaction:
        if has_activity(transaction):
            return
    _log.info("history_adding_activity")
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock("history")
        mark = transaction.row(
            "SELECT stamp_ns, log_index FROM history_activity WHERE rewinds = ?",
            (read_source(transaction).rewinds,),
        )
        if mark is None:  # The tables are new, or an older version has rewound the others.
            mark = 0, -1
            for table in TABLES:
                transaction.execute(f"DELETE FROM {table}")  # noqa: S608 - names from the program
            transaction.execute(
                "INSERT INTO history_cash_start SELECT before_ns FROM history_removed"
            )
        owners: dict[int, int] = dict(
            transaction.rows("SELECT account, owner FROM history_accounts WHERE owner > 0")
        )
        _add_cash(transaction, transaction.rows(_LATER_CASH, mark))
        for rows in transaction.iterate(_LATER_TRADES, mark):
            batch = Batch(database)
            _add_trades(batch, rows, owners)
            batch.run(transaction)
        transaction.execute(
            f"INSERT INTO history_order_blocks SELECT DISTINCT order_id / {ORDERS_A_BLOCK}, "  # noqa: S608
            "account FROM history_orders WHERE opened_ns >= ? ON CONFLICT DO NOTHING",
            mark[:1],
        )
        mark_activity(transaction)
