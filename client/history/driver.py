"""What a database driver implements: databases, transactions, claims and their errors."""

import weakref
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from typing import Any, Final, Literal, NamedTuple

from quorumbook.client.errors import ClientError

POSTGRESQL: Final = ("postgresql://", "postgres://")
IDLE_CONNECTIONS_MAX: Final = 16
_VALUES_MOST: Final = 400
CLAIM_SECONDS: Final = 15.0
"""After so long without a sign of life, another process can have a claim."""
_VERSIONS: Final = (
    "CREATE TABLE IF NOT EXISTS schema_versions (name TEXT PRIMARY KEY, version BIGINT NOT NULL)"
)

Row = tuple[Any, ...]
Kind = Literal["sqlite", "postgresql"]


class DatabaseError(ClientError):
    """The database refused a statement, or cannot be used."""


class DatabaseUnavailableError(DatabaseError):
    """The database does not answer, or is locked or full. Trying again later can help."""


class LoginError(DatabaseUnavailableError):
    """The server refused the user or the password, or has no database of that name."""


class UnprovenServerError(DatabaseUnavailableError):
    """A server has not proved its identity, and got no password. The right one may answer later."""


class UnsuitableDatabaseError(DatabaseError):
    """The database cannot be used until somebody changes its setup."""


class ConstraintError(DatabaseError):
    """A row breaks a constraint, for example because its key exists already."""


class WaitLimits(NamedTuple):
    """The longest waits in seconds. A longer one ends with DatabaseUnavailableError."""

    connect: float = 10.0
    """For a connection, also for one of a pooler."""
    lock: float = 10.0
    statement: float = 60.0
    idle: float = 60.0
    """Between two statements of a transaction. Then PostgreSQL ends it, and frees its locks."""

    @property
    def grace(self) -> float:
        """After `statement`, the server may report its own timeout, which keeps the connection."""
        return 2.0


USUAL_LIMITS: Final = WaitLimits()
MAINTENANCE_LIMITS: Final = WaitLimits(statement=12 * 3_600.0, idle=600.0)
"""For work on whole tables. It waits no longer for a lock, because all others queue up after it."""


class Claim(ABC):
    """Work that belongs to this process. Call it to give the work up."""

    @abstractmethod
    def __call__(self) -> None:
        """Give the claim up."""

    @property
    def lost(self) -> str:
        """Why the claim has ended by itself; "" while it holds."""
        return ""


class Transaction(ABC):
    """Statements that take effect together or not at all."""

    kind: Kind

    @abstractmethod
    def execute(self, statement: str, parameters: Sequence[object] = ()) -> int:
        """Run one statement; return how many rows it inserted, changed or deleted."""

    @abstractmethod
    def execute_many(self, statement: str, rows: Sequence[Sequence[object]]) -> None:
        """Run one statement for each row of parameters."""

    @abstractmethod
    def insert(self, table: str, columns: Sequence[str], rows: Sequence[Sequence[object]]) -> None:
        """Insert many rows in the fastest way that the database has, in any order.

        Every column that gets integers must be a BIGINT.
        """

    @abstractmethod
    def upsert(
        self,
        table: str,
        columns: Sequence[str],
        rows: Sequence[Sequence[object]],
        *,
        key: Sequence[str],
        changes: Mapping[str, str] | None = None,
    ) -> None:
        """Insert rows, or change those whose `key` exists; `rows` has each key once.

        A row that exists gets the new values, or for a column in `changes` what that SQL says. The
        new value is called `excluded.column` there, and the old one `table.column`.
        """

    @abstractmethod
    def rows(self, statement: str, parameters: Sequence[object] = ()) -> list[Row]:
        """Return all rows of a query."""

    @abstractmethod
    def iterate(
        self, statement: str, parameters: Sequence[object] = (), *, size: int = 10_000
    ) -> Iterator[list[Row]]:
        """Yield the rows of a query in lists of up to `size`, for results larger than memory."""

    @abstractmethod
    def lock(self, name: str) -> None:
        """Wait until no other transaction holds the lock `name`; hold it until the end.

        SQLite has one writer at a time, so there it does nothing.
        """

    def try_lock(self, name: str) -> bool:
        """Take the same lock if it is free; return whether this transaction has it."""
        self.lock(name)
        return True

    def between_readers[Done](
        self,
        name: str,
        work: Callable[[], Done],
        on_wait: Callable[[], object],  # noqa: ARG002 - SQLite's readers block nobody
    ) -> Done:
        """Take the lock `name` and do `work`, which needs tables to itself, such as DROP TABLE.

        In PostgreSQL, everybody queues up behind a statement that waits for a long reader, such as
        a dump. So `work` is undone if it has to wait, and is tried again after `on_wait`.
        """
        self.lock(name)
        return work()

    def use_indexes(self) -> None:  # noqa: B027 - SQLite does so anyway
        """Make the later queries walk an index in its order, whatever the statistics say.

        A plan that suits most accounts, such as sorting all their rows, reads a market maker's
        whole past. PostgreSQL chooses it for a prepared statement, and for a new month.
        """

    def scattered_rows(self, statement: str) -> list[Row]:
        """Return a query's rows in any order, and read each page of its table only once.

        Later queries run as after `use_indexes`.
        """
        return self.rows(statement)

    @abstractmethod
    def has_table(self, name: str) -> bool:
        """Return whether a table exists."""

    def may_read(self, name: str) -> bool:
        """Return whether a table exists, and this user may read it."""
        return self.has_table(name)

    def storable(self, text: str) -> str:
        """Return a text with escapes in place of the characters that the database cannot store."""
        return text

    def rows_for_each(self, selected: str, values: Sequence[Sequence[int]]) -> list[Row]:
        """Return `selected` for each of some rows of integers, in any order.

        `selected` calls the values of a row `v.column1`, `v.column2` and so on.
        """
        found: list[Row] = []
        for begin in range(0, len(values), _VALUES_MOST):
            some = values[begin : begin + _VALUES_MOST]
            places = ", ".join([f"({', '.join('?' * len(some[0]))})"] * len(some))
            statement = f"SELECT {selected} FROM (VALUES {places}) AS v"  # noqa: S608 - only placeholders
            found += self.rows(statement, [value for row in some for value in row])
        return found

    def row(self, statement: str, parameters: Sequence[object] = ()) -> Row | None:
        """Return the first row of a query, or None."""
        return next(iter(self.rows(statement, parameters)), None)


def on_conflict(
    columns: Sequence[str], key: Sequence[str], changes: Mapping[str, str] | None
) -> str:
    """Return the end of an INSERT that changes rows which exist."""
    given = changes or {}
    assignments = [
        f"{name} = {given.get(name, f'excluded.{name}')}" for name in columns if name not in key
    ]
    action = f"UPDATE SET {', '.join(assignments)}" if assignments else "NOTHING"
    return f"ON CONFLICT ({', '.join(key)}) DO {action}"


Migration = Callable[[Transaction], None]
"""Creates or changes tables."""
Migrations = Mapping[str, Sequence[Migration]]
"""Groups of migrations in their order, by the name under which `schema_versions` counts each.

A release overlooks a name that it does not know, and refuses a count that is higher than its own.
So a new group keeps `upgrade --back` possible, and a longer group ends that.
"""


def _close_all(connections: deque[Any]) -> None:
    with suppress(IndexError):  # Other threads take connections, too.
        while True:
            connections.pop().close()


class Database(ABC):
    """A database that several threads and processes can use at once."""

    kind: Kind

    def __init__(self, name: str, limits: WaitLimits = USUAL_LIMITS) -> None:
        """`name` is the address without its password, for messages."""
        self.name = name
        self.limits = limits
        self._idle: deque[Any] = deque()
        # The thread of a cancelled task may give its connection back after `close`.
        weakref.finalize(self, _close_all, self._idle).atexit = False

    @contextmanager
    def transaction(
        self, *, read_only: bool = False, limits: WaitLimits | None = None
    ) -> Iterator[Transaction]:
        """Commit at the end of the block; undo everything if it raises.

        A `read_only` transaction sees one state of the database, and never waits for writers.
        `limits` replace those of the database.
        """
        with self._errors_named():
            connection = self._begun(limits or self.limits, read_only=read_only)
            try:
                yield self._transaction(connection)
                connection.commit()
            except BaseException:
                self._undo(connection)
                raise
            self._keep(connection)

    def prepare_rows(self, rows: Sequence[Sequence[object]]) -> Sequence[Sequence[object]]:
        """Do that work for an `insert` or `upsert` of these rows which needs no transaction."""
        return rows

    def _begun(self, limits: WaitLimits, *, read_only: bool) -> Any:  # noqa: ANN401
        """Return a connection in a new transaction. Replace one that was closed while idle."""
        try:
            connection, was_idle = self._idle.pop(), True
        except IndexError:
            connection, was_idle = self._connect(), False
        try:
            self._begin(connection, limits, read_only=read_only)
        except BaseException as error:
            connection.close()  # After a failover, a new one may lead to another server.
            if not was_idle or not self._is_disconnection(error):
                raise
            self.close()
            return self._begun(limits, read_only=read_only)
        return connection

    def migrate(self, schema: str, migrations: Sequence[Migration]) -> None:
        """Run the migrations of `schema` that this database has not had yet, each one once.

        Only ever add to the end of `migrations`. Processes that start together wait for each other.
        Raises DatabaseError if a newer version of the program has migrated this database,
        and UnsuitableDatabaseError if tables cannot be created in it.
        """
        if self.version(schema) == len(migrations):
            return  # Without waiting for a writer.
        self.check_writable()
        limits = self.limits._replace(statement=MAINTENANCE_LIMITS.statement)
        with self.transaction(limits=limits) as transaction:
            transaction.lock("schema_versions")
            transaction.execute(_VERSIONS)
            (done,) = read_versions(transaction, schema)
            if done > len(migrations):
                raise DatabaseError(
                    f"{self.name} was written by a newer version: its {schema} tables have version "
                    f"{done}, and this program knows {len(migrations)}"
                )
            for migration in migrations[done:]:
                migration(transaction)
            transaction.execute(
                "INSERT INTO schema_versions VALUES (?, ?) "
                "ON CONFLICT (name) DO UPDATE SET version = excluded.version",
                (schema, len(migrations)),
            )

    def migrate_all(self, migrations: Migrations) -> None:
        """Run what is missing of all groups, each in a transaction of its own. See `migrate`."""
        with self.transaction(read_only=True) as transaction:
            versions = read_versions(transaction, *migrations)
        for (schema, group), version in zip(migrations.items(), versions, strict=True):
            if version != len(group):
                self.migrate(schema, group)

    def version(self, schema: str) -> int:
        """Return how many migrations of `schema` this database has had."""
        with self.transaction(read_only=True) as transaction:
            return read_versions(transaction, schema)[0]

    @abstractmethod
    def check_writable(self, prefix: str = "") -> None:
        """Raise UnsuitableDatabaseError unless tables can be created and written here.

        With a `prefix`, this user must also be allowed to change the tables whose names have it.
        """

    @abstractmethod
    def claim(self, name: str, seconds: float = CLAIM_SECONDS) -> Claim | None:
        """Claim `name` for this process until it ends; None if another process has it.

        It expires `seconds` after this machine has died. It is for work that one process should do
        at a time; only a transaction can be sure that no other one does.
        """

    def close(self) -> None:
        """Close the connections that are not in use."""
        _close_all(self._idle)

    def _keep(self, connection: Any) -> None:  # noqa: ANN401 - each driver has its own
        if len(self._idle) < IDLE_CONNECTIONS_MAX:
            self._idle.append(connection)
        else:
            connection.close()

    def _undo(self, connection: Any) -> None:  # noqa: ANN401
        try:
            connection.rollback()
        except Exception:  # noqa: BLE001 - whatever it is, the transaction ends with the connection
            connection.close()
            self.close()  # The server may have restarted: then the others are dead, too.
        else:
            self._keep(connection)

    @abstractmethod
    def _connect(self) -> Any: ...  # noqa: ANN401

    @abstractmethod
    def _begin(self, connection: Any, limits: WaitLimits, *, read_only: bool) -> None: ...  # noqa: ANN401

    @abstractmethod
    def _transaction(self, connection: Any) -> Transaction: ...  # noqa: ANN401

    @abstractmethod
    def _is_disconnection(self, error: BaseException) -> bool: ...

    @abstractmethod
    def _errors_named(self) -> AbstractContextManager[None]: ...


def read_versions(transaction: Transaction, *schemas: str) -> list[int]:
    """Return how many migrations of each schema the database has had."""
    has_versions = transaction.has_table("schema_versions")
    rows = transaction.rows("SELECT name, version FROM schema_versions") if has_versions else []
    versions = {name: int(version) for name, version in rows}
    return [versions.get(one, 0) for one in schemas]


def is_migrated_by_owner(transaction: Transaction) -> bool:
    """Return whether PostgreSQL's owner has left this role a function in place of all DDL."""
    return bool(
        transaction.row(
            "SELECT 1 FROM pg_proc JOIN pg_namespace n ON n.oid = pronamespace "
            "WHERE nspname = 'quorumbook_roles' AND proname = 'add_partition' "
            "AND NOT has_schema_privilege('public', 'CREATE')"
        )
    )
