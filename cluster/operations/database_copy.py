"""Copies all of an exchange's tables, the history and the web's, between two databases."""

from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client.history.database import (
    MAINTENANCE_LIMITS,
    Database,
    Transaction,
    open_database,
)
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.schema import PARTITIONED
from quorumbook.client.history.sqlite import SqliteDatabase
from quorumbook.cluster.runtime.catalogue import migrations, name_changes
from quorumbook.cluster.services.backups.web_tables import PICTURES
from quorumbook.cluster.services.history import binding, retention
from quorumbook.cluster.services.history.partitions import Partitions

_CHANGE_LOG: Final = "web_changes"
"""Each database writes its own, with triggers."""
_ROWS: Final = 2_000
_LARGE_ROWS: Final = 50
"""So many rows, or so many of the tables with files, are in memory at a time."""
_WITH_FILES: Final = (PICTURES, "history_days", "history_day_chunks")
_COLUMNS: Final = {
    "sqlite": "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c "
    "WHERE t.type = 'table' ORDER BY t.name, c.cid",
    # A query of a table also returns the rows of its partitions and of its moved months.
    "postgresql": "SELECT relname::text, attname::text FROM pg_class t "
    "JOIN pg_attribute ON attrelid = t.oid WHERE relkind IN ('r', 'p') AND attnum > 0 "
    "AND NOT attisdropped AND pg_table_is_visible(t.oid) "
    "AND NOT EXISTS (SELECT FROM pg_inherits WHERE inhrelid = t.oid) ORDER BY relname, attnum",
}


def save_database(source: Database, file: Path) -> list[str]:
    """Write a database to a new SQLite file that has this version's tables. Raises DatabaseError.

    Return the tables with rows that this version does not know. `load_database` leaves them out.
    """
    if isinstance(source, SqliteDatabase):
        source.copy_to(file)  # So only the copy is migrated.
        with closing(_open(file)) as copy:
            return unknown_tables(copy)
    with closing(_open(file)) as copy:
        _copy(source, copy)
    return unknown_tables(source)


def load_database(file: Path, target: Database) -> None:
    """Replace all rows of a database with those of a file, in one transaction."""
    with closing(open_database(file, create=False, limits=MAINTENANCE_LIMITS)) as source:
        _copy(source, target)


def _open(file: Path) -> Database:
    database = open_database(file, limits=MAINTENANCE_LIMITS)
    _create_tables(database)
    return database


def _create_tables(database: Database) -> None:
    migrations.migrate(database)
    binding.create_tables(database)
    with database.transaction() as transaction:  # No migration has these: their first use does.
        name_changes.create_table(transaction)
        retention.create_purchases_table(transaction)


def _tables_in(transaction: Transaction) -> dict[str, list[str]]:
    """Return the columns of the exchange's tables."""
    tables: dict[str, list[str]] = {}
    for table, column in transaction.rows(_COLUMNS[transaction.kind]):
        if table.startswith(("history_", "web_")) and table != _CHANGE_LOG:
            tables.setdefault(table, []).append(column)
    return tables


def _known_tables() -> dict[str, list[str]]:
    """Return those of a new database. So no name from stored data gets into a statement."""
    with (
        TemporaryDirectory() as folder,
        closing(_open(Path(folder, "empty.db"))) as empty,
        empty.transaction(read_only=True) as transaction,
    ):
        return _tables_in(transaction)


def unknown_tables(database: Database) -> list[str]:
    """Return the tables with rows that a copy leaves out. It only reads the database."""
    known = _known_tables()
    with database.transaction(read_only=True) as transaction:
        names = sorted(_tables_in(transaction).keys() - known.keys())
        quoted = {name: name.replace('"', '""') for name in names}
        return [
            name
            for name in names
            if transaction.row(f'SELECT 1 FROM "{quoted[name]}" LIMIT 1')  # noqa: S608 - quoted
        ]


def _copy(source: Database, target: Database) -> None:
    _create_tables(source)
    _create_tables(target)
    tables, partitions = _known_tables(), Partitions()
    # Each side is idle while the other one works on a large table.
    limits = MAINTENANCE_LIMITS._replace(idle=MAINTENANCE_LIMITS.statement)
    with (
        source.transaction(read_only=True, limits=limits) as reading,
        target.transaction(limits=limits) as writing,
    ):
        for table, columns in tables.items():
            writing.execute(f"DELETE FROM {table}")  # noqa: S608 - names from the program
            query = f"SELECT {', '.join(columns)} FROM {table}"  # noqa: S608
            for rows in reading.iterate(query, size=_LARGE_ROWS if table in _WITH_FILES else _ROWS):
                if table in PARTITIONED:
                    stamp = columns.index("stamp_ns")
                    for day in sorted({row[stamp] // DAY_NS for row in rows}):
                        partitions.ensure(writing, day * DAY_NS)
                writing.insert(table, columns, rows)
