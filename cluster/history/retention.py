"""Removes old events, and keeps what later questions need of them.

Balances, positions, orders and candles stay. For each position an entry brings its state forward,
and the order books at that moment are saved.
"""

from __future__ import annotations

from struct import Struct
from typing import Final

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.event_log import WHOLE_ENTRY, pack_frames, unpack_frames
from quorumbook.client.history.records import EntryType, OrderState
from quorumbook.client.history.schema import ENTRY_COLUMNS, PARTITIONED
from quorumbook.cluster.history.binding import create_tables
from quorumbook.cluster.history.other_servers import (
    MONTHS_LOCK,
    ORDERS,
    drop_remote,
    remote_tables,
)
from quorumbook.cluster.history.partitions import (
    Partitions,
    partitions_before,
    require_beginning,
)
from quorumbook.cluster.history.saved_books import save_books
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.node.protocol.event_routes import event_count
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

_HEADER: Final = Struct("<i4xqiiqq")


def remove_before(
    database: Database, before_ns: int, *, with_orders: bool = False, detach: bool = False
) -> int:
    """Remove the events before a month; return the log index of the last one that is gone.

    `with_orders` also removes the orders that were placed before and have ended. `detach` leaves
    the partitions in a PostgreSQL database, as tables that the history does not read any more.

    It may run beside a recorder. Raises DeploymentError if there is nothing to remove, or the time
    is not the beginning of a month in UTC.
    """
    require_beginning(before_ns)
    if detach and database.kind == "sqlite":
        raise DeploymentError("SQLite has no partitions to detach: export what you want to keep")
    create_tables(database)
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock(MONTHS_LOCK)
        transaction.lock("history")
        feeds = (VENUE, MARKET_DATA, EXECUTIONS)
        ends = [(feed, _cut_log(transaction, feed, before_ns)) for feed in feeds]
        index = max(end for _, end in ends)
        if not index:
            raise DeploymentError("there are no events before that time")
        newest = transaction.row("SELECT MAX(stamp_ns) FROM history_streams")
        if newest is None or newest[0] < before_ns:
            raise DeploymentError("the newest event would be gone: choose an earlier month")
        save_books(transaction, index, WHOLE_ENTRY, _events_until(transaction, index))
        _bring_forward(transaction, before_ns)
        gone = _remove_rows(transaction, before_ns, with_orders=with_orders, detach=detach)
        transaction.execute("DELETE FROM history_removed")
        transaction.execute("INSERT INTO history_removed VALUES (?, ?)", (before_ns, index))
        ends = [(feed, end) for feed, end in ends if end]
        transaction.upsert("history_removed_feeds", ("feed", "log_index"), ends, key=("feed",))
    if gone:
        drop_remote(database, gone)
    return index


def _remove_rows(
    transaction: Transaction, before_ns: int, *, with_orders: bool, detach: bool
) -> list[tuple[str, str]]:
    """Remove rows, in PostgreSQL with their partitions; return which tables to drop elsewhere."""
    ended = f"state <> {int(OrderState.OPEN)} AND opened_ns < ?"
    if transaction.kind == "sqlite":
        for table in PARTITIONED:
            transaction.execute(f"DELETE FROM {table} WHERE stamp_ns < ?", (before_ns,))  # noqa: S608
        if with_orders:
            transaction.execute(f"DELETE FROM {ORDERS} WHERE {ended}", (before_ns,))  # noqa: S608
        return []
    if with_orders:
        transaction.execute(f"DELETE FROM ONLY {ORDERS} WHERE {ended}", (before_ns,))  # noqa: S608
    gone = []
    for table in (*PARTITIONED, *([ORDERS] if with_orders else [])):
        for name in partitions_before(transaction, table, before_ns):
            if detach:
                statement = f"ALTER TABLE {table} DETACH PARTITION {name}"
                if table == ORDERS:
                    statement = f"ALTER TABLE {name} NO INHERIT {table}"
                transaction.execute(statement)
                continue
            gone += remote_tables(transaction, name)
            transaction.execute(f"DROP {'FOREIGN ' if table == ORDERS else ''}TABLE {name}")
    return gone


def _cut_log(transaction: Transaction, feed: int, before_ns: int) -> int:
    """Cut the row of the log in which the month ends; return the last log index before that."""
    row = transaction.row(
        "SELECT frames FROM history_log WHERE feed = ? AND stamp_ns < ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1",
        (feed, before_ns),
    )
    if row is None:
        return 0
    frames, offset, last = unpack_frames(row[0]), 0, 0
    while offset < len(frames):
        length, index, ordinal, _, _, stamp_ns = _HEADER.unpack_from(frames, offset)
        if stamp_ns >= before_ns:
            rest = frames[offset:]
            Partitions().ensure(transaction, stamp_ns)
            transaction.execute(
                "INSERT INTO history_log (feed, stamp_ns, log_index, ordinal, events, frames) "
                "VALUES (?, ?, ?, ?, ?, ?)",
                (feed, stamp_ns, index, ordinal, event_count(rest), pack_frames(rest)),
            )
            break
        last = index
        offset += length
    return int(last)


def _events_until(transaction: Transaction, index: int) -> int:
    """Return a number of public events that keeps the order of the saved books."""
    row = transaction.row(
        "SELECT MAX(events) FROM history_books WHERE market = 0 AND log_index <= ?", (index,)
    )
    return int(row[0] or 0) if row else 0


def _bring_forward(transaction: Transaction, before_ns: int) -> None:
    """Add an entry at the beginning of the month for each position that had one before."""
    Partitions().ensure(transaction, before_ns)
    same = ("account", "log_index", "ordinal", "part", "market")
    after = ("cash", "yes", "no", "yes_cost", "no_cost", "profit")
    values = {name: name for name in (*same, *after)}
    values |= {"stamp_ns": str(before_ns), "kind": str(int(EntryType.BROUGHT_FORWARD))}
    chosen = ", ".join(values.get(name, "0") for name in ENTRY_COLUMNS)
    transaction.execute(
        f"INSERT INTO history_entries ({', '.join(ENTRY_COLUMNS)}) SELECT {chosen} FROM ("  # noqa: S608
        f"SELECT {', '.join((*same, *after))}, ROW_NUMBER() OVER (PARTITION BY account, market "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC) AS place "
        "FROM history_entries WHERE stamp_ns < ?) AS last WHERE place = 1",
        (before_ns,),
    )
