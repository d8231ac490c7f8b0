"""SQLite: one file, with a write-ahead log so that readers and a writer work at once."""

import os
import sqlite3
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Final

from quorumbook.client.history.driver import (
    CLAIM_SECONDS,
    USUAL_LIMITS,
    Claim,
    ConstraintError,
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Kind,
    Row,
    Transaction,
    UnsuitableDatabaseError,
    WaitLimits,
    on_conflict,
)

BUSY_SECONDS: Final = USUAL_LIMITS.lock
"""How long a transaction usually waits for the writer before it."""
LOG_BYTES_KEPT: Final = 32 << 20
"""The write-ahead log grows while somebody keeps a read open. Afterwards it is cut to this size."""
SCRATCH_FOLDERS: Final[set[Path]] = set()
"""Those of running test exchanges, which delete their databases: no commit waits for the disk."""
_STEPS_A_CHECK: Final = 200_000
"""Of SQLite's virtual machine, between two looks at the clock: a few milliseconds."""
_CANNOT_WRITE: Final = (sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_NOTADB)


class _Connection(sqlite3.Connection):
    """A connection that interrupts a statement which takes too long."""

    statement_seconds = USUAL_LIMITS.statement
    file = (0, 0)
    """Device and inode of the file that is open."""

    def timed(self) -> sqlite3.Connection:
        """Start the time for the next statement."""
        deadline = time.monotonic() + self.statement_seconds
        self.set_progress_handler(lambda: time.monotonic() > deadline, _STEPS_A_CHECK)
        return self

    def commit(self) -> None:
        self.timed()
        super().commit()

    def rollback(self) -> None:
        self.timed()
        super().rollback()


class _FileReplacedError(DatabaseUnavailableError):
    """Another file has taken the name of the one that is open."""


class _FileClaim(Claim):
    def __init__(self, descriptor: int) -> None:
        self._descriptor = descriptor

    def __call__(self) -> None:
        os.close(self._descriptor)


class SqliteTransaction(Transaction):
    """Statements on one connection."""

    kind: Kind = "sqlite"

    def __init__(self, connection: _Connection) -> None:
        self._connection = connection

    def execute(self, statement: str, parameters: Sequence[object] = ()) -> int:
        """Run one statement; return how many rows it inserted, changed or deleted."""
        return max(self._connection.timed().execute(statement, parameters).rowcount, 0)

    def execute_many(self, statement: str, rows: Sequence[Sequence[object]]) -> None:
        """Run one statement for each row of parameters."""
        self._connection.timed().executemany(statement, rows)

    def insert(self, table: str, columns: Sequence[str], rows: Sequence[Sequence[object]]) -> None:
        """Insert many rows with one prepared statement."""
        places = ", ".join("?" * len(columns))
        self._connection.timed().executemany(
            f"INSERT INTO {table} ({', '.join(columns)}) VALUES ({places})",  # noqa: S608 - names from the program
            rows,
        )

    def upsert(
        self,
        table: str,
        columns: Sequence[str],
        rows: Sequence[Sequence[object]],
        *,
        key: Sequence[str],
        changes: Mapping[str, str] | None = None,
    ) -> None:
        """Insert rows, or change those whose `key` exists."""
        places = ", ".join("?" * len(columns))
        self._connection.timed().executemany(
            f"INSERT INTO {table} ({', '.join(columns)}) VALUES ({places}) "  # noqa: S608
            + on_conflict(columns, key, changes),
            rows,
        )

    def rows(self, statement: str, parameters: Sequence[object] = ()) -> list[Row]:
        """Return all rows of a query."""
        return self._connection.timed().execute(statement, parameters).fetchall()

    def iterate(
        self, statement: str, parameters: Sequence[object] = (), *, size: int = 10_000
    ) -> Iterator[list[Row]]:
        """Yield the rows of a query in lists of up to `size`."""
        cursor = self._connection.timed().execute(statement, parameters)
        while found := cursor.fetchmany(size):
            yield found
            self._connection.timed()

    def lock(self, name: str) -> None:
        """Do nothing: there is one writer at a time."""

    def has_table(self, name: str) -> bool:
        """Return whether a table exists."""
        return bool(self.row("SELECT 1 FROM sqlite_master WHERE name = ?", (name,)))


class SqliteDatabase(Database):
    """A file, readable for its owner only."""

    kind: Kind = "sqlite"

    def __init__(
        self, path: Path, *, create: bool = True, limits: WaitLimits = USUAL_LIMITS
    ) -> None:
        """Create the file if it is missing, or raise DatabaseError if `create` is False."""
        super().__init__(str(path), limits)
        self._path = path
        with self._file_errors_named():
            if create:
                path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                # Closing a file that exists would drop the locks of this process's connections.
                with suppress(FileExistsError):
                    os.close(os.open(path.resolve(), os.O_CREAT | os.O_EXCL, 0o600))
            elif not path.exists():
                raise DatabaseError(
                    f"there is no database {path}; `quorumbook up --history` makes one. For one "
                    "on another machine, set QUORUMBOOK_HISTORY to its address"
                )

    def claim(self, name: str, seconds: float = CLAIM_SECONDS) -> Claim | None:  # noqa: ARG002 - it ends with the machine
        """Lock a file beside the database, which the system unlocks when the process ends."""
        import fcntl  # noqa: PLC0415 - Windows lacks it, and programs that only read take no lock

        with self._file_errors_named():
            path = self._path.with_name(f"{self._path.name}.{name}")
            lock = self._open_lock(path)
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                os.close(lock)
                return None
            return _FileClaim(lock)

    def _open_lock(self, path: Path) -> int:
        """Open a lock file. One that root creates goes to the owner of the database."""
        owner = self._path.stat()
        try:
            lock = os.open(path, os.O_CREAT | os.O_EXCL | os.O_RDWR | os.O_CLOEXEC, 0o600)
        except FileExistsError:  # It keeps its owner: it may be a link to another file.
            return os.open(path, os.O_RDWR | os.O_CLOEXEC)
        if os.geteuid() == 0:
            with suppress(PermissionError):
                os.fchown(lock, owner.st_uid, owner.st_gid)
        return lock

    def check_writable(self, prefix: str = "") -> None:  # noqa: ARG002 - tables have no owners
        """Raise UnsuitableDatabaseError for a file that is read-only, or is no database."""
        if not os.access(self._path, os.W_OK) or not os.access(self._path.parent, os.W_OK):
            raise UnsuitableDatabaseError(
                f"{self.name}: permission denied: the file and its folder must be writable"
            )
        try:
            self.version("")
        except DatabaseError as error:
            if _code_of(error.__cause__) in _CANNOT_WRITE:
                raise UnsuitableDatabaseError(str(error)) from error
            raise

    def copy_to(self, path: Path) -> None:
        """Write a consistent copy to a new file, readable for its owner only."""
        with (
            self._file_errors_named(),
            self._errors_named(),
            closing(self._connect()) as connection,
        ):
            os.close(os.open(path, os.O_CREAT | os.O_EXCL, 0o600))
            connection.execute("VACUUM INTO ?", (str(path),))

    def _connect(self) -> _Connection:
        file = self._file()  # First, because SQLite would create a missing file.
        connection = sqlite3.connect(
            self._path,
            timeout=self.limits.lock,
            isolation_level=None,
            check_same_thread=False,
            factory=_Connection,
        )
        connection.file = file
        try:
            _use_write_ahead_log(connection, self.limits.connect)
            connection.execute(f"PRAGMA journal_size_limit = {LOG_BYTES_KEPT}")
            connection.execute("PRAGMA synchronous = FULL")  # A commit survives a loss of power.
            if SCRATCH_FOLDERS and self._path.parent in SCRATCH_FOLDERS:
                connection.execute("PRAGMA synchronous = OFF")
            connection.execute("PRAGMA foreign_keys = ON")
            connection.execute("PRAGMA cache_size = -65536")  # In KiB.
        except BaseException:
            connection.close()
            raise
        return connection

    def _file(self) -> tuple[int, int]:
        with self._file_errors_named():
            status = self._path.stat()
        return status.st_dev, status.st_ino

    def _begin(self, connection: _Connection, limits: WaitLimits, *, read_only: bool) -> None:
        if connection.file != self._file():  # Nobody else would see what is written to the old one.
            raise _FileReplacedError(f"{self.name}: the file was replaced")
        connection.statement_seconds = limits.statement
        connection.timed().execute(f"PRAGMA busy_timeout = {round(limits.lock * 1_000)}")
        # A writer takes the lock at once: a reader that wants to write later can be refused.
        connection.execute("BEGIN" if read_only else "BEGIN IMMEDIATE")

    def _transaction(self, connection: _Connection) -> Transaction:
        return SqliteTransaction(connection)

    def _is_disconnection(self, error: BaseException) -> bool:
        return isinstance(error, _FileReplacedError)

    @contextmanager
    def _file_errors_named(self) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            raise DatabaseUnavailableError(f"{self.name}: {error}") from error

    @contextmanager
    def _errors_named(self) -> Iterator[None]:
        """Raise the errors of the interface in place of SQLite's."""
        try:
            yield
        except sqlite3.IntegrityError as error:
            raise ConstraintError(f"{self.name}: {error}") from error
        except sqlite3.OperationalError as error:
            is_late = _code_of(error) == sqlite3.SQLITE_INTERRUPT
            reason = "statement timeout" if is_late else error
            raise DatabaseUnavailableError(f"{self.name}: {reason}") from error
        except sqlite3.Error as error:
            raise DatabaseError(f"{self.name}: {error}") from error


def _code_of(error: BaseException | None) -> int:
    """Return SQLite's primary result code; 0 for another error."""
    return int(getattr(error, "sqlite_errorcode", 0)) & 0xFF


def _use_write_ahead_log(connection: sqlite3.Connection, seconds: float) -> None:
    """Set the mode, which the file keeps. SQLite does not wait here if another process does it."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            connection.execute("PRAGMA journal_mode = WAL")
        except sqlite3.OperationalError as error:
            if _code_of(error) != sqlite3.SQLITE_BUSY or time.monotonic() > deadline:
                raise
            time.sleep(0.01)
        else:
            return
