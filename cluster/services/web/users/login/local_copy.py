"""A machine's copy of all API keys and logins, in a SQLite file.

Requests are checked against it, so trading does not wait for the database. It also lists every key
and login that has ended, so a restored database cannot bring one back. The web processes and the
command line of one machine share the file.
"""

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client.history.database import Row, Transaction, WaitLimits, open_database
from quorumbook.cluster.runtime.catalogue.migrations import FIRST, migrate
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.users.login.tables import (
    LOGIN_SECONDS,
    LOGINS,
    ApiKey,
    Login,
    Table,
    batches,
)

FILE: Final = "permissions.db"
_LIMITS: Final = WaitLimits(lock=3.0, statement=30.0)


def _create(transaction: Transaction) -> None:
    transaction.execute(
        "CREATE TABLE ended (kind TEXT NOT NULL, name TEXT NOT NULL, at BIGINT NOT NULL, "
        "PRIMARY KEY (kind, name))"
    )
    transaction.execute("CREATE TABLE compared (at BIGINT NOT NULL)")
    transaction.execute("INSERT INTO compared VALUES (0)")


def _index_ends(transaction: Transaction) -> None:
    transaction.execute("CREATE INDEX ended_by_time ON ended (kind, at)")


class LocalCopy:
    """The file. All methods block and raise DatabaseError; those that read wait for no lock."""

    def __init__(self, folder: Path | None) -> None:
        """Open the file in a folder, or create it. Without a folder it ends with the process."""
        self.is_durable: Final = folder is not None
        if folder is None:
            self._temporary = TemporaryDirectory(prefix="quorumbook-web-")
            folder = Path(self._temporary.name)
        self._database = open_database(folder / FILE, limits=_LIMITS)
        migrate(self._database, until=FIRST)
        self._database.migrate("copy", [_create])
        # Under another name, so that older processes on this machine still open the file.
        self._database.migrate("copy_indexes", [_index_ends])

    def close(self) -> None:
        """Close the file."""
        self._database.close()
        if not self.is_durable:
            self._temporary.cleanup()

    def find[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: Sequence[str]
    ) -> list[Permission]:
        """Return the rows with these names; those on the list of ends have their end."""
        with self._database.transaction(read_only=True) as transaction:
            return _with_ends(transaction, table, table.find(transaction, names))

    def select[Permission: (ApiKey, Login)](
        self, table: Table[Permission], condition: str, values: Sequence[object]
    ) -> list[Permission]:
        """Do the same for the rows for which a condition holds."""
        with self._database.transaction(read_only=True) as transaction:
            return _with_ends(transaction, table, table.select(transaction, condition, values))

    def with_ends[Permission: (ApiKey, Login)](
        self, table: Table[Permission], rows: list[Permission]
    ) -> list[Permission]:
        """Return rows of the database, with the ends that it does not know."""
        with self._database.transaction(read_only=True) as transaction:
            return _with_ends(transaction, table, rows)

    def add[Permission: (ApiKey, Login)](
        self, table: Table[Permission], rows: Sequence[Permission]
    ) -> None:
        """Keep rows that the copy does not have yet."""
        with self._database.transaction() as transaction:
            _add(transaction, table, rows)

    def replace[Permission: (ApiKey, Login)](
        self, table: Table[Permission], buckets: Sequence[str], rows: Sequence[Permission]
    ) -> None:
        """Replace all rows of some buckets."""
        with self._database.transaction() as transaction:
            condition = table.in_buckets(buckets)
            transaction.execute(f"DELETE FROM {table.name} WHERE {condition}", buckets)  # noqa: S608 - names from the program
            _add(transaction, table, rows)

    def update[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: Sequence[str], rows: Sequence[Permission]
    ) -> None:
        """Replace the rows with some names. A name without a row is deleted."""
        with self._database.transaction() as transaction:
            statement = f"DELETE FROM {table.name} WHERE {table.columns[0]} = ?"  # noqa: S608
            transaction.execute_many(statement, [(name,) for name in names])
            _add(transaction, table, rows)

    def checksums[Permission: (ApiKey, Login)](self, table: Table[Permission]) -> dict[str, Row]:
        """Return the checksums of the buckets."""
        with self._database.transaction(read_only=True) as transaction:
            return table.checksums(transaction)

    def end[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: Sequence[str]
    ) -> None:
        """Put names on the list of ends."""
        with self._database.transaction() as transaction:
            _note_ends(transaction, table, names)

    def unreported_ends[Permission: (ApiKey, Login)](
        self, table: Table[Permission], since: int
    ) -> list[str]:
        """Return the ends noted since a time, in ms, that the database does not have."""
        with self._database.transaction(read_only=True) as transaction:
            rows = transaction.rows(
                f"SELECT ended.name FROM ended CROSS JOIN {table.name} AS copied "  # noqa: S608
                f"ON copied.{table.columns[0]} = ended.name "
                f"WHERE ended.kind = ? AND ended.at >= ? AND copied.{table.columns[-1]} = 0",
                (table.name, since),
            )
        return [row[0] for row in rows]

    def compared_at(self) -> int:
        """Return when the copy was last known to agree with the database, in ms; 0 for never."""
        with self._database.transaction(read_only=True) as transaction:
            return int(transaction.rows("SELECT at FROM compared")[0][0])

    def note_compared(self, at: int) -> None:
        """Save that time, and forget the ends of logins that have expired anyway."""
        with self._database.transaction() as transaction:
            transaction.execute("UPDATE compared SET at = ?", (at,))
            transaction.execute(
                "DELETE FROM ended WHERE kind = ? AND at < ?",
                (LOGINS.name, at - LOGIN_SECONDS * 1_000),
            )


def _add[Permission: (ApiKey, Login)](
    transaction: Transaction, table: Table[Permission], rows: Sequence[Permission]
) -> None:
    transaction.execute_many(f"{table.insertion} ON CONFLICT DO NOTHING", rows)
    _note_ends(transaction, table, [row[0] for row in rows if row[-1]])


def _note_ends[Permission: (ApiKey, Login)](
    transaction: Transaction, table: Table[Permission], names: Sequence[str]
) -> None:
    at = now_ms()
    transaction.execute_many(
        "INSERT INTO ended VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
        [(table.name, name, at) for name in names],
    )


def _with_ends[Permission: (ApiKey, Login)](
    transaction: Transaction, table: Table[Permission], rows: list[Permission]
) -> list[Permission]:
    ends = _ends(transaction, table.name, [one[0] for one in rows])
    found: list[Permission] = []
    row: Permission
    for row in rows:
        is_news = row[0] in ends and not row[-1]
        found.append(table.make((*row[:-1], ends[row[0]])) if is_news else row)
    return found


def _ends(transaction: Transaction, kind: str, names: Sequence[str]) -> dict[str, int]:
    ends: dict[str, int] = {}
    for places, some in batches(names):
        statement = f"SELECT name, at FROM ended WHERE kind = ? AND name IN ({places})"  # noqa: S608
        ends.update(transaction.rows(statement, (kind, *some)))
    return ends
