"""Moves past months of a history to other PostgreSQL servers, and reads them there as before.

New events are always written to the first server, so a recorder has one transaction and one place.
A month that is over never changes: it is copied, and foreign tables of `postgres_fdw` take the
place of its partitions. Over several servers, its rows are divided by market or account.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Final

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.records import OrderState
from quorumbook.client.history.schema import INDEXES, PARTITIONED, TABLES, check_recorded
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.partitions import (
    Month,
    partitions_before,
    require_beginning,
)
from quorumbook.cluster.services.history.saved_books import save_books_once
from quorumbook.node.protocol.messages import MARKET_DATA

DIVIDED_BY: Final = {
    "history_log": "log_index",
    "history_trades": "market",
    "history_entries": "account",
}
ORDERS: Final = "history_orders"
BATCH_ROWS: Final = 1_000
"""Sent to a server at once; PostgreSQL takes up to 65,535 values in a statement."""
MONTHS_LOCK: Final = "history_months"
"""Held by whoever replaces or drops partitions."""


def move_before(
    database: Database, before_ns: int, servers: Sequence[str], on_wait: Callable[[], object] = bool
) -> Iterator[str]:
    """Move the months before a time to `servers`, and yield each one when it is there.

    `servers` are foreign servers that the database knows. It may run beside a recorder, and be
    killed: then it continues with the month in which it was. While a long reader is in the way, it
    calls `on_wait` every few seconds. Raises DeploymentError.
    """
    if database.kind != "postgresql":
        raise DeploymentError(f"only a history in PostgreSQL can use servers: {database.name}")
    require_beginning(before_ns)
    check_recorded(database)
    with database.transaction(read_only=True) as transaction:
        names = [_identifier(transaction, server) for server in servers]
        _check_over(transaction, before_ns)
        months = {
            Month.of(name).name
            for table in PARTITIONED
            for name in partitions_before(transaction, table, before_ns)
            if _is_local(transaction, name) or not _has_moved_orders(transaction, name)
        }
    for month in sorted(months):
        # Each step has a transaction of its own. One that has used another server ends only when
        # that server answers, so it must not hold a lock that the recorder or a reader needs.
        with changing_months(database) as transaction:
            drop_copies(transaction, Month.of(month).ends_ns)
            _save_first_books(transaction, Month.of(month).ends_ns)
        with changing_months(database) as transaction:
            copied = _copy_month(transaction, month, servers, names)
        with changing_months(database) as transaction:
            transaction.between_readers("history", partial(_replace, transaction, copied), on_wait)
        with changing_months(database) as transaction:
            if not transaction.has_table(f"{ORDERS}_{month}"):
                _move_orders(transaction, month, servers, names)
        yield month


@contextmanager
def changing_months(database: Database) -> Iterator[Transaction]:
    """Yield a transaction for long work, while no other command moves or removes months."""
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock(MONTHS_LOCK)
        yield transaction


def _has_moved_orders(transaction: Transaction, partition: str) -> bool:
    return transaction.has_table(f"{ORDERS}_{Month.of(partition).name}")


def drop_copies(transaction: Transaction, before_ns: int) -> list[tuple[str, str]]:
    """Forget the copies of months before a time that a move has not put in place.

    Return their tables on the other servers. If that move still runs, it ends with an error.
    """
    gone = []
    for table in PARTITIONED:
        for partition in partitions_before(transaction, table, before_ns):
            if transaction.has_table(f"{partition}_new"):
                found = remote_tables(transaction, f"{partition}_new")
                gone += [(server, partition) for server, _ in found]
                transaction.execute(f"DROP TABLE {partition}_new")
    return gone


def _save_first_books(transaction: Transaction, since_ns: int) -> None:
    """Save the books early in the months that stay, so that the recorder needs no moved event."""
    first = transaction.row(
        "SELECT log_index FROM history_log WHERE feed = ? AND stamp_ns >= ? AND log_index <= "
        "(SELECT complete_index FROM history_streams WHERE feed = ?) ORDER BY stamp_ns LIMIT 1",
        (MARKET_DATA, since_ns, MARKET_DATA),
    )
    if first is not None:
        save_books_once(transaction, first[0])


def _identifier(transaction: Transaction, server: str) -> str:
    """Return the name of a foreign server as SQL has it."""
    found = transaction.row(
        "SELECT quote_ident(srvname) FROM pg_foreign_server s JOIN pg_foreign_data_wrapper w "
        "ON w.oid = s.srvfdw WHERE srvname = ? AND fdwname = 'postgres_fdw'",
        (server,),
    )
    if found is None:
        raise DeploymentError(
            f"the database has no server {server!r}: create it with CREATE SERVER, as "
            "docs/operate/history.md shows"
        )
    if transaction.row("SELECT 1 FROM pg_extension WHERE extname = 'dblink'") is None:
        raise DeploymentError("the database lacks an extension: CREATE EXTENSION dblink")
    return str(found[0])


def _check_over(transaction: Transaction, before_ns: int) -> None:
    """Raise DeploymentError if events before a time could still come."""
    complete = transaction.row("SELECT MIN(complete_index) FROM history_streams")
    newer = (
        transaction.row(
            f"SELECT 1 FROM {table} WHERE stamp_ns >= ? AND log_index <= ? LIMIT 1",  # noqa: S608
            (before_ns, *(complete or (0,))),
        )
        for table in PARTITIONED
    )
    if not any(newer):
        raise DeploymentError("nothing is recorded after that time yet: choose an earlier month")


def _is_local(transaction: Transaction, name: str) -> bool:
    return transaction.row(
        "SELECT relkind = 'r' FROM pg_class WHERE oid = to_regclass(?)", (name,)
    ) == (True,)


def _copy_month(
    transaction: Transaction, month: str, servers: Sequence[str], names: Sequence[str]
) -> list[tuple[str, str]]:
    """Copy a month into foreign tables. Return each table with its partition that was copied."""
    moved = []
    for table in PARTITIONED:
        partition = f"{table}_{month}"
        if not _is_local(transaction, partition):
            continue
        transaction.execute(
            f"CREATE TABLE {partition}_new (LIKE {table}) PARTITION BY HASH ({DIVIDED_BY[table]})"
        )
        for place, (server, name) in enumerate(zip(servers, names, strict=True)):
            _create_remote(transaction, server, table, partition)
            transaction.execute(
                f"CREATE FOREIGN TABLE {partition}_{place} PARTITION OF {partition}_new "
                f"FOR VALUES WITH (MODULUS {len(servers)}, REMAINDER {place}) "
                f"SERVER {name} OPTIONS ({_options(table, partition)})"
            )
        transaction.execute(f"INSERT INTO {partition}_new SELECT * FROM {partition}")  # noqa: S608
        moved.append((table, partition))
    return moved


def _replace(transaction: Transaction, copied: Sequence[tuple[str, str]]) -> None:
    """Let the copies take the place of the partitions. The recorder waits meanwhile."""
    for table, partition in copied:
        if not transaction.has_table(f"{partition}_new"):
            raise DeploymentError("another command has changed the months meanwhile: try again")
        _drop_common_key(transaction, table)
        transaction.execute(f"ALTER TABLE {table} DETACH PARTITION {partition}")
        transaction.execute(f"DROP TABLE {partition}")
        transaction.execute(f"ALTER TABLE {partition}_new RENAME TO {partition}")
        transaction.execute(
            f"ALTER TABLE {table} ATTACH PARTITION {partition} {Month.of(partition).bounds}"
        )


def _move_orders(
    transaction: Transaction, month: str, servers: Sequence[str], names: Sequence[str]
) -> None:
    """Move the orders that were placed in a month and have ended.

    Their table cannot have partitions elsewhere, as open orders change. It has heirs: queries read
    them with it, and the recorder does not touch them.
    """
    partition, period = f"{ORDERS}_{month}", Month.of(month)
    chosen = int(period.name[-2:]) % len(servers)
    condition = (
        f"state <> {int(OrderState.OPEN)} "
        f"AND opened_ns >= {period.begins_ns} AND opened_ns < {period.ends_ns}"
    )
    _create_remote(transaction, servers[chosen], ORDERS, partition)
    transaction.execute(
        f"CREATE FOREIGN TABLE {partition} (CHECK ({condition})) INHERITS ({ORDERS}) "
        f"SERVER {names[chosen]} OPTIONS ({_options(ORDERS, partition)})"
    )
    transaction.execute(
        f"WITH ended AS (DELETE FROM ONLY {ORDERS} WHERE {condition} RETURNING *) "  # noqa: S608
        f"INSERT INTO {partition} SELECT * FROM ended"
    )


def _options(table: str, partition: str) -> str:
    fetched = 10 if table == "history_log" else BATCH_ROWS  # A row of the log can have megabytes.
    return f"table_name '{partition}', batch_size '{BATCH_ROWS}', fetch_size '{fetched}'"


def _create_remote(transaction: Transaction, server: str, table: str, partition: str) -> None:
    """Create an empty table at a server; what a killed attempt has left there is dropped."""
    key = f", PRIMARY KEY ({', '.join(PARTITIONED[table])})" if table in PARTITIONED else ""
    statements = [
        f"DROP TABLE IF EXISTS {partition}",
        f"CREATE TABLE {partition} ({TABLES[table]}{key})",
        *(
            f"CREATE INDEX ON {partition} {columns}"
            for owner, columns in INDEXES.values()
            if owner == table and table in PARTITIONED  # Open orders stay here.
        ),
    ]
    _execute_at(transaction, server, "; ".join(statements))


def _execute_at(transaction: Transaction, server: str, statements: str) -> None:
    """Run statements at a server at once, whatever becomes of the transaction."""
    transaction.rows("SELECT dblink_exec(?, ?)", (server, statements))


def _drop_common_key(transaction: Transaction, table: str) -> None:
    """Drop the key that older databases have for a whole table; each partition keeps its own."""
    key = transaction.row(
        "SELECT conname FROM pg_constraint WHERE conrelid = CAST(? AS regclass) AND contype = 'p'",
        (table,),
    )
    if key is None:
        return
    partitions = partitions_before(transaction, table, (1 << 63) - 1)
    for name in partitions:
        transaction.execute(f"ALTER TABLE {table} DETACH PARTITION {name}")
    transaction.execute(f"ALTER TABLE {table} DROP CONSTRAINT {key[0]}")
    for name in partitions:
        transaction.execute(f"ALTER TABLE {table} ATTACH PARTITION {name} {Month.of(name).bounds}")


def remote_tables(transaction: Transaction, partition: str) -> list[tuple[str, str]]:
    """Return the servers that have a part of a partition, with the name of their table."""
    return [
        (server, partition)
        for (server,) in transaction.rows(
            "SELECT s.srvname FROM pg_foreign_table f JOIN pg_foreign_server s "
            "ON s.oid = f.ftserver WHERE f.ftrelid = CAST(? AS regclass) OR f.ftrelid IN "
            "(SELECT relid FROM pg_partition_tree(CAST(? AS regclass)))",
            (partition, partition),
        )
    ]


def drop_remote(database: Database, tables: Sequence[tuple[str, str]]) -> None:
    """Drop tables at other servers that nothing here refers to any more."""
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        for server, table in tables:
            _execute_at(transaction, server, f"DROP TABLE IF EXISTS {table}")
