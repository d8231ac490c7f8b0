"""The row that keeps all readers, the recorder and the payer from a history that is being loaded.

It also says how far the load is. It is in the database, so it is never ahead of the loaded rows.
"""

import re
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final, NamedTuple

from quorumbook.client.history.database import Database, DatabaseError, Transaction
from quorumbook.client.history.source import LOADING

_COLUMNS: Final = "has_tables BOOLEAN NOT NULL, has_dump BOOLEAN NOT NULL, step TEXT NOT NULL"
_NOTE_SECONDS: Final = 1.0


class Loading(NamedTuple):
    """How far a load is."""

    has_tables: bool
    """The dump's tables exist, but may lack their rows and indexes."""
    has_dump: bool


class Steps:
    """Shows the current step here, and to everybody whom the history refuses."""

    def __init__(self, database: Database, show: Callable[[str], None]) -> None:
        self._database, self._show, self._next = database, show, 0.0

    def __call__(self, step: str) -> None:
        """Show a step. The database gets at most one in a second."""
        self._show(step)
        if time.monotonic() >= self._next:
            self._next = time.monotonic() + _NOTE_SECONDS
            self._note(step)

    def fail(self, reason: str) -> None:
        """Note why the load has stopped."""
        self._note(f"the last attempt has failed: {reason}")

    def _note(self, step: str) -> None:
        # A busy database must not end hours of work. The load itself notices one that is gone.
        with suppress(DatabaseError), self._database.transaction() as transaction:
            note(transaction, step=step)


def read_loading(database: Database) -> Loading | None:
    """Return how far the load is; None if there is none. Raises DatabaseError, as all here do."""
    with database.transaction(read_only=True) as transaction:
        return _read(transaction)


def begin_loading(database: Database) -> bool:
    """Mark the history as being loaded, unless it has events. Return whether it is marked."""
    with database.transaction() as transaction:
        transaction.lock("history")
        if _read(transaction):
            return True
        for table in ("history_streams", "history_log"):
            query = f"SELECT 1 FROM {table} WHERE events > 0 LIMIT 1"  # noqa: S608
            if transaction.has_table(table) and transaction.row(query):
                return False
        transaction.execute(f"CREATE TABLE IF NOT EXISTS {LOADING} ({_COLUMNS})")
        transaction.execute(f"GRANT SELECT ON {LOADING} TO PUBLIC")
        transaction.execute(f"INSERT INTO {LOADING} VALUES (false, false, 'not begun')")  # noqa: S608
        drop_history(transaction)  # A recorder on another machine may have made empty tables.
        return True


def drop_history(transaction: Transaction) -> None:
    """Drop all that a load has created so far."""
    found = transaction.rows(
        "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND relname <> ? "
        "AND relnamespace = to_regnamespace(current_schema())",
        (LOADING,),
    )
    if names := [name for (name,) in found if re.fullmatch("history_[a-z0-9_]+", name)]:
        transaction.execute(f"DROP TABLE {', '.join(names)} CASCADE")
    if transaction.has_table("schema_versions"):
        transaction.execute(
            "DELETE FROM schema_versions WHERE split_part(name, '_', 1) = 'history'"
        )
    note(transaction, has_tables=False)


def note(transaction: Transaction, **values: object) -> None:
    """Change fields of `Loading`, or the `step` that refused readers are told."""
    assignments = ", ".join(f"{name} = ?" for name in values)
    transaction.execute(f"UPDATE {LOADING} SET {assignments}", [*values.values()])  # noqa: S608


def end_loading(database: Database) -> None:
    """Let everybody use the history. The table stays, because a reader may just have found it."""
    with database.transaction() as transaction:
        transaction.execute(f"DELETE FROM {LOADING}")  # noqa: S608


def _read(transaction: Transaction) -> Loading | None:
    if not transaction.has_table(LOADING):
        return None
    row = transaction.row(f"SELECT has_tables, has_dump FROM {LOADING}")  # noqa: S608
    return Loading(*row) if row else None
