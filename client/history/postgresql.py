"""PostgreSQL, by psycopg."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from typing import Any, Final
from zlib import crc32

from quorumbook.client.history.driver import (
    CLAIM_SECONDS,
    USUAL_LIMITS,
    Claim,
    ConstraintError,
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Kind,
    LoginError,
    Row,
    Transaction,
    UnprovenServerError,
    UnsuitableDatabaseError,
    WaitLimits,
    is_migrated_by_owner,
    on_conflict,
)
from quorumbook.client.history.server_identity import ADVICE

try:
    import psycopg
    from psycopg.conninfo import conninfo_to_dict

    from quorumbook.client.history.postgresql_binary import (
        IntegerArray,
        IntegerArrayDumper,
        integer_rows,
    )
    from quorumbook.client.history.postgresql_claim import PostgresqlClaim
    from quorumbook.client.history.postgresql_connection import (
        NoAnswerError,
        connect,
        is_login_refused,
        is_server_unproven,
    )
except ImportError as error:
    raise DatabaseError(
        "PostgreSQL needs its driver: pip install 'quorumbook[postgresql]'"
    ) from error

CONNECT_SECONDS: Final = round(USUAL_LIMITS.connect)
COPIED_LEAST: Final = 500
"""Rows from which on a temporary table costs less than a statement for each."""
_MAY_USE_TEMPORARY: Final = "SELECT has_database_privilege(current_database(), 'TEMPORARY')"
_PREPARED_MOST: Final = 32
"""Parameters of a query whose plan the server may keep. A plan from when a table was small reads
all of it for each value of a list, until the table is next analyzed."""
_TABLE_WAIT_MS: Final = 200
"""How long a statement that needs a table to itself may hold up the others."""
_TABLE_RETRY_SECONDS: Final = 2.0
# A sort that cannot be avoided now looks so expensive that the server would compile the query.
_USE_INDEXES: Final = "; ".join(
    f"SET LOCAL {name} = off"
    for name in ("enable_sort", "enable_seqscan", "enable_bitmapscan", "jit")
)
_USE_BITMAPS: Final = f"{_USE_INDEXES}; SET LOCAL enable_bitmapscan = on"
_LOCKS: Final = 0x51424B  # Keeps our locks apart from those of other programs in the database.
_ANY_TEXT: Final = ("UTF8", "SQL_ASCII")
"""Encodings that store every character. SQL_ASCII keeps the bytes of UTF-8 as they come."""
_OWNER_MIGRATES: Final = (
    "its tables are older than this program, and only the database's owner may change them. "
    "`quorumbook machine sync` does that on the recorder's server, every minute"
)
_TEMPORARY_STATES: Final = ("25006", "25P03", "25P04")
"""The server has become read-only, or has ended a transaction that took too long."""


@cache
def _with_places(statement: str) -> str:
    """Return a statement with psycopg's signs for parameters."""
    return statement.replace("%", "%%").replace("?", "%s")


def _lock_key(name: str) -> tuple[int, int]:
    """Return the numbers under which the server knows a lock."""
    return _LOCKS, crc32(name.encode()) - (1 << 31)


class PostgresqlTransaction(Transaction):
    """Statements on one connection."""

    kind: Kind = "postgresql"

    def __init__(self, connection: Any) -> None:  # noqa: ANN401 - psycopg is not always installed
        self._connection = connection

    def execute(self, statement: str, parameters: Sequence[object] = ()) -> int:
        """Run one statement; return how many rows it inserted, changed or deleted."""
        cursor = self._connection.execute(_with_places(statement), parameters)
        return max(int(cursor.rowcount), 0)

    def execute_many(self, statement: str, rows: Sequence[Sequence[object]]) -> None:
        """Run one statement for each row of parameters."""
        with self._connection.cursor() as cursor:
            cursor.executemany(_with_places(statement), rows)

    def insert(self, table: str, columns: Sequence[str], rows: Sequence[Sequence[object]]) -> None:
        """Insert many rows with COPY."""
        packed = integer_rows(rows)
        form = "" if packed is None else " (FORMAT BINARY)"
        statement = f"COPY {table} ({', '.join(columns)}) FROM STDIN{form}"
        with self._connection.cursor() as cursor, cursor.copy(statement) as copy:
            if packed is not None:
                copy.write(packed.for_copy())
                return
            for row in rows:
                copy.write_row(row)

    def upsert(
        self,
        table: str,
        columns: Sequence[str],
        rows: Sequence[Sequence[object]],
        *,
        key: Sequence[str],
        changes: Mapping[str, str] | None = None,
    ) -> None:
        """Insert rows, or change those whose `key` exists, with as few statements as possible."""
        names = ", ".join(columns)
        insert, conflict = f"INSERT INTO {table} ({names})", on_conflict(columns, key, changes)
        of_one_row = f"{insert} VALUES ({', '.join('?' * len(columns))}) {conflict}"
        if len(rows) == 1:
            self.execute(of_one_row, rows[0])
        elif packed := integer_rows(rows):
            # The text is the same for any number of rows, so the server plans it only once.
            # After FROM, `unnest` would first store each column in a table of its own.
            places = ", ".join(["unnest(?)"] * len(columns))
            self.execute(f"{insert} SELECT {places} {conflict}", packed.arrays())
        elif len(rows) >= COPIED_LEAST and self.row(_MAY_USE_TEMPORARY) == (True,):
            new = f"new_{table}"
            self._connection.execute(
                f"CREATE TEMPORARY TABLE IF NOT EXISTS {new} (LIKE {table}) ON COMMIT DELETE ROWS"
            )
            self.insert(new, columns, rows)
            self._connection.execute(f"{insert} SELECT {names} FROM {new} {conflict}")  # noqa: S608
            self._connection.execute(f"TRUNCATE {new}")
        elif rows:
            self.execute_many(of_one_row, rows)

    def rows_for_each(self, selected: str, values: Sequence[Sequence[int]]) -> list[Row]:
        """Return `selected` for each of some rows of integers, with one statement."""
        if (packed := integer_rows(values)) is None:
            return super().rows_for_each(selected, values)
        arrays = packed.arrays()
        columns = ", ".join(f"unnest(?) AS column{at}" for at in range(1, len(arrays) + 1))
        statement = _with_places(f"SELECT {selected} FROM (SELECT {columns}) AS v")  # noqa: S608 - from the program
        # Not prepared, for the reason at _PREPARED_MOST.
        found: list[Row] = self._connection.execute(statement, arrays, prepare=False).fetchall()
        return found

    def rows(self, statement: str, parameters: Sequence[object] = ()) -> list[Row]:
        """Return all rows of a query."""
        prepare = None if len(parameters) <= _PREPARED_MOST else False
        cursor = self._connection.execute(_with_places(statement), parameters, prepare=prepare)
        found: list[Row] = cursor.fetchall()
        return found

    def iterate(
        self, statement: str, parameters: Sequence[object] = (), *, size: int = 10_000
    ) -> Iterator[list[Row]]:
        """Yield the rows of a query in lists of up to `size`, with a cursor in the server."""
        with self._connection.cursor(name="rows") as cursor:
            cursor.execute(_with_places(statement), parameters)
            while found := cursor.fetchmany(size):
                yield found

    def lock(self, name: str) -> None:
        """Wait until no other transaction holds the lock `name`; hold it until the end."""
        self._connection.execute("SELECT pg_advisory_xact_lock(%s::int, %s::int)", _lock_key(name))

    def try_lock(self, name: str) -> bool:
        """Take the same lock if it is free; return whether this transaction has it."""
        statement = "SELECT pg_try_advisory_xact_lock(?::int, ?::int)"
        return self.row(statement, _lock_key(name)) == (True,)

    def between_readers[Done](
        self, name: str, work: Callable[[], Done], on_wait: Callable[[], object]
    ) -> Done:
        """Take the lock `name` and do `work`, as soon as no other transaction is in its way."""
        self.execute("SAVEPOINT between_readers")
        while True:
            try:
                self.lock(name)
                self.execute(f"SET LOCAL lock_timeout = {_TABLE_WAIT_MS}")
                return work()
            except psycopg.errors.LockNotAvailable, psycopg.errors.DeadlockDetected:
                self.execute("ROLLBACK TO between_readers")  # This also releases the locks.
            on_wait()
            time.sleep(_TABLE_RETRY_SECONDS)

    def use_indexes(self) -> None:
        """Make the later queries walk an index in its order, whatever the statistics say."""
        self._connection.execute(_USE_INDEXES, prepare=False)

    def scattered_rows(self, statement: str) -> list[Row]:
        """Return a query's rows by a bitmap scan. Later queries run as after `use_indexes`."""
        self._connection.execute(f"{_USE_BITMAPS}; SET LOCAL enable_indexscan = off", prepare=False)
        found: list[Row] = self._connection.execute(statement, prepare=False).fetchall()
        self._connection.execute(f"{_USE_INDEXES}; SET LOCAL enable_indexscan = on", prepare=False)
        return found

    def has_table(self, name: str) -> bool:
        """Return whether a table exists."""
        return self.row("SELECT to_regclass(?) IS NOT NULL", (name,)) == (True,)

    def may_read(self, name: str) -> bool:
        """Return whether a table exists, and this user may read it."""
        return self.row("SELECT has_table_privilege(to_regclass(?), 'SELECT')", (name,)) == (True,)

    def storable(self, text: str) -> str:
        """Escape a text that the encoding of the database cannot store."""
        if text.isascii() or self._connection.info.parameter_status("server_encoding") in _ANY_TEXT:
            return text
        self.execute("SAVEPOINT storable")
        try:
            self.execute("SELECT CAST(? AS TEXT)", (text,))
        except psycopg.DataError:
            self.execute("ROLLBACK TO storable")
            text = text.encode("ascii", "backslashreplace").decode()
        self.execute("RELEASE storable")
        return text


class PostgresqlDatabase(Database):
    """A database of a server. Passwords can be in `~/.pgpass` instead of the address."""

    kind: Kind = "postgresql"

    def __init__(self, address: str, limits: WaitLimits = USUAL_LIMITS) -> None:
        """Check the address and connect later. Raises DatabaseError."""
        try:
            parts = conninfo_to_dict(address)
        except psycopg.Error as error:
            # The message of the driver can quote the password.
            raise UnsuitableDatabaseError(
                "the address of the database is not postgresql://USER@HOST/NAME"
            ) from error
        host = parts.get("host") or "localhost"
        name = f"PostgreSQL database {parts.get('dbname') or 'of the user'} at {host}"
        super().__init__(name, limits)
        self._address = address

    def prepare_rows(self, rows: Sequence[Sequence[object]]) -> Sequence[Sequence[object]]:
        """Pack rows of integers."""
        return integer_rows(rows) or rows

    def claim(self, name: str, seconds: float = CLAIM_SECONDS) -> Claim | None:
        """Take a lock of the server on a connection of its own, with which it ends."""
        with self._errors_named():
            claim = PostgresqlClaim(self._connect(), _lock_key(f"claim {name}"), seconds)
            return claim if claim.take() else None

    def check_writable(self, prefix: str = "") -> None:
        """Raise UnsuitableDatabaseError for a replica, a wrong encoding or missing rights."""
        with self.transaction(read_only=True) as transaction:
            _require_suitable_server(transaction, self.name)
            _require_rights(transaction, self.name, prefix)

    def _connect(self) -> Any:  # noqa: ANN401
        connection = connect(self._address, self.limits)
        connection.adapters.register_dumper(IntegerArray, IntegerArrayDumper)
        return connection

    def _begin(self, connection: Any, limits: WaitLimits, *, read_only: bool) -> None:  # noqa: ANN401
        connection.begin(limits, read_only=read_only)

    def _transaction(self, connection: Any) -> Transaction:  # noqa: ANN401
        return PostgresqlTransaction(connection)

    def _is_disconnection(self, error: BaseException) -> bool:
        return isinstance(error, psycopg.Error) and not isinstance(error, NoAnswerError)

    @contextmanager
    def _errors_named(self) -> Iterator[None]:
        """Raise the errors of the interface in place of the driver's."""
        try:
            yield
        except psycopg.Error as error:
            text = " ".join(str(error).split())  # The driver's has several lines.
            if is_server_unproven(error):
                raise UnprovenServerError(f"{self.name}: {text}. {ADVICE}") from error
            raise _kind_of(error)(f"{self.name}: {text}") from error


def _kind_of(error: psycopg.Error) -> type[DatabaseError]:
    if isinstance(error, psycopg.IntegrityError):
        return ConstraintError
    if is_login_refused(error):
        return LoginError
    if isinstance(error, psycopg.errors.InsufficientPrivilege) or "statement pooling" in str(error):
        return UnsuitableDatabaseError
    is_lost = isinstance(error, psycopg.OperationalError | psycopg.InterfaceError)
    if is_lost or error.sqlstate in _TEMPORARY_STATES or "during recovery" in str(error):
        return DatabaseUnavailableError
    return DatabaseError


def _require_suitable_server(transaction: Transaction, name: str) -> None:
    """Raise UnsuitableDatabaseError for a replica or a wrong encoding."""
    ((is_replica, encoding),) = transaction.rows(
        "SELECT pg_is_in_recovery(), current_setting('server_encoding')"
    )
    if is_replica:
        raise UnsuitableDatabaseError(
            f"{name}: the server is a read-only replica. Name the primary, or all servers with "
            "?target_session_attrs=read-write"
        )
    # A database that is in use keeps working, with `storable`.
    if encoding not in _ANY_TEXT and not transaction.has_table("schema_versions"):
        raise UnsuitableDatabaseError(
            f"{name}: its encoding {encoding} cannot store all names. Create it with "
            "CREATE DATABASE ... ENCODING 'UTF8' TEMPLATE template0"
        )


def _require_rights(transaction: Transaction, name: str, prefix: str) -> None:
    """Raise UnsuitableDatabaseError with a missing right, and the statement that grants it."""
    ((user, database, schema, may_create, may_use_temporary),) = transaction.rows(
        "SELECT quote_ident(current_user), quote_ident(current_database()), "
        "quote_ident(current_schema()), has_schema_privilege(current_schema(), 'CREATE'), "
        "has_database_privilege(current_database(), 'TEMPORARY')"
    )
    if schema is None:
        raise UnsuitableDatabaseError(
            f"{name}: search_path has no schema that exists and that {user} may use"
        )
    if not may_create and is_migrated_by_owner(transaction):
        if prefix:
            return
        # This ends by itself, so programs wait as in an outage.
        raise DatabaseUnavailableError(f"{name}: {_OWNER_MIGRATES}")
    if not may_create:
        raise UnsuitableDatabaseError(
            f"{name}: permission denied for schema {schema}. "
            f"Run GRANT CREATE ON SCHEMA {schema} TO {user}"
        )
    if not prefix:
        return
    if not may_use_temporary:
        raise UnsuitableDatabaseError(
            f"{name}: permission denied for temporary tables. "
            f"Run GRANT TEMPORARY ON DATABASE {database} TO {user}"
        )
    foreign = transaction.row(
        "SELECT relname, pg_get_userbyid(relowner) FROM pg_class WHERE relkind = 'p' "
        "AND starts_with(relname, ?) AND pg_table_is_visible(oid) "
        "AND NOT pg_has_role(relowner, 'USAGE')",
        (prefix,),
    )
    if foreign is not None:
        raise UnsuitableDatabaseError(
            f"{name}: permission denied for new partitions: {foreign[0]} belongs to "
            f"{foreign[1]}. Make {user} the owner of the tables; for a dump, use "
            f"pg_restore --no-owner --role {user}"
        )
