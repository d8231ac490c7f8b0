"""API keys and logins: written to the database, and read from this machine's copy."""

import asyncio
import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Final

import structlog

from quorumbook.client.history.database import (
    DatabaseError,
    DatabaseUnavailableError,
    Row,
    Transaction,
)
from quorumbook.cluster.runtime.catalogue.change_log import read_changes, remove_old_changes
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.users.login.local_copy import FILE, LocalCopy
from quorumbook.cluster.services.web.users.login.tables import (
    KEYS,
    LOGINS,
    ApiKey,
    Login,
    Table,
    remove_old_logins,
)
from quorumbook.config import clocks
from quorumbook.config.executors import new_executor

COMPARE_SECONDS: Final = 1.0
_COMPARE_ALL_MS: Final = 600_000
"""Between two comparisons of all rows. They find what was written with the triggers turned off."""
_LATE_END_MS: Final = 60_000
"""How long after its time an end may appear in the copy."""
_REMOVE_SECONDS: Final = 60.0
_REMOVE_PAUSE_SECONDS: Final = 0.2
_REMOVED_AT_ONCE: Final = 1_000
_SAVE_MS: Final = 30_000
"""Between two writes of the time of the last comparison."""
_BUCKETS_MAX: Final = 32
"""In one transaction, so that the first copy of a large table stays within the time limits."""
_FIRST_COPY_SECONDS: Final = 60.0
"""For reading all logins at the start. Later, such a wait would delay revocations."""
_COPY_SECONDS: Final = 5.0
_PAST_KEYS: Final = 200
"""So many keys of an account are read when revoked ones count."""
_RECENT_SECONDS: Final = 0.2
_log = structlog.get_logger()


class _CopyError(Exception):
    """The copy has failed, not the database."""


class Permissions:
    """Keeps the copy up to date, and tells the database of ends that it lacks.

    The database says which keys and logins exist. One has ended if either of the two says so.
    """

    def __init__(self, store: Store, copy: LocalCopy, outage_seconds: float) -> None:
        """Trust the copy for `outage_seconds` without the database. Raises DatabaseError."""
        self._outage_ms = outage_seconds * 1_000
        self._store = store
        self._copy = copy
        self._position: Row | None = None
        """In the database's log of changes."""
        self._all_compared_at = self._pushed_at = 0
        self._comparing = new_executor(1, "comparing")
        self._copying = new_executor(2, "copying")  # Never busy with a database that hangs.
        self._saved_at = 0
        self._recent: dict[tuple[str, str], list[Any]] = {}
        self._recent_since = 0.0
        self.changes = 0
        """Grows whenever this process may have learnt of an end."""
        self.is_durable: Final = copy.is_durable
        self.compared_at = copy.compared_at()
        """When the copy last agreed with the database, in ms; 0 for never."""
        self.copy_failure = ""
        """Why the copy cannot be kept up to date. Meanwhile the database is asked each time."""

    @property
    def is_outdated(self) -> bool:
        """Return whether the database has been gone for too long to trust the copy."""
        return bool(self._store.failure) and now_ms() - self.compared_at > self._outage_ms

    def close(self) -> None:
        """Stop the threads, and close the copy."""
        for threads in (self._comparing, self._copying):
            threads.shutdown(wait=False, cancel_futures=True)
        self._copy.close()

    async def find[Permission: (ApiKey, Login)](
        self, table: Table[Permission], name: str
    ) -> Permission | None:
        """Return a key or a login. Raises DatabaseError if only the database could know it."""
        kept = self._find_in_copy(table, name)
        if kept and not self.copy_failure:
            return kept[0]
        try:
            found = await self._read(table, lambda one: table.find(one, [name]))
        except DatabaseError:
            if not kept:
                raise
            return kept[0]
        if found and not kept:
            await self._in_copy(lambda: self._copy.add(table, found))
        return found[0] if found else None

    def _find_in_copy[Permission: (ApiKey, Login)](
        self, table: Table[Permission], name: str
    ) -> list[Permission]:
        """Read the copy in this thread: it takes some 50 µs, and busy keys are remembered."""
        now = clocks.monotonic()
        if now - self._recent_since > _RECENT_SECONDS:
            self._recent, self._recent_since = {}, now
        rows: list[Permission] = self._recent.get((table.name, name), [])
        if not rows:
            with suppress(DatabaseError):
                rows = self._recent[table.name, name] = self._copy.find(table, [name])
        return rows

    async def find_all[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: Sequence[str]
    ) -> list[Permission]:
        """Return those of many keys or logins that exist. Raises DatabaseError."""
        kept = None
        if not self.copy_failure or self._store.failure:
            kept = await self._in_copy(lambda: self._copy.find(table, names))
        rows: list[Permission] = kept or []
        missing = list(set(names) - {row[0] for row in rows})
        if missing and (kept is None or not self._store.failure):
            rows += await self._read(table, lambda one: table.find(one, missing))
        return rows

    async def keys_of(self, account: int, *, with_revoked: bool = False) -> list[ApiKey]:
        """Return the keys for an account number. Raises DatabaseError."""
        condition = "account = ? AND revoked_at = 0"
        if with_revoked:
            condition = f"account = ? ORDER BY revoked_at > 0, created_at DESC LIMIT {_PAST_KEYS}"
        try:
            keys = await self._read(KEYS, lambda one: KEYS.select(one, condition, (account,)))
        except DatabaseError:
            keys = self._copy.select(KEYS, condition, (account,))
        return [one for one in keys if with_revoked or not one.revoked_at]

    async def add[Permission: (ApiKey, Login)](
        self,
        table: Table[Permission],
        row: Permission,
        check: Callable[[Transaction], None] = lambda _: None,
    ) -> None:
        """Save a new key or login, unless `check` raises in the same transaction.

        Raises DatabaseError, or ConstraintError if its name is taken.
        """

        def insert(transaction: Transaction) -> None:
            check(transaction)
            table.insert(transaction, row)

        await self._store.write(insert)
        await self._in_copy(lambda: self._copy.add(table, [row]))

    async def end[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: Sequence[str]
    ) -> None:
        """End keys or logins.

        Raises DatabaseError if other machines cannot be told now. This one then tells them later.
        """
        await self._in_copy(lambda: self._copy.end(table, names))
        self._forget_recent()
        await self._store.write(lambda one: table.end(one, names, now_ms()))

    async def run(self) -> None:
        """Compare the copy with the database every second."""
        while True:
            await asyncio.sleep(COMPARE_SECONDS)
            await self.refresh()

    async def keep_removing_old_rows(self) -> None:
        """Do that every minute."""
        while True:
            await asyncio.sleep(_REMOVE_SECONDS)
            with suppress(DatabaseError):  # `compare` reports a database that fails.
                await self.remove_old_rows()

    async def remove_old_rows(self) -> None:
        """Delete expired logins and old changes, in short transactions. Raises DatabaseError."""
        while await self._store.write(_remove_old) >= _REMOVED_AT_ONCE:  # noqa: ASYNC110 - leaves other writers their turn
            await asyncio.sleep(_REMOVE_PAUSE_SECONDS)

    async def refresh(self) -> None:
        """Compare now. A failure is noted, not raised."""
        with suppress(DatabaseError):
            await asyncio.wrap_future(self._comparing.submit(self.compare))
        self._forget_recent()

    def _forget_recent(self) -> None:
        self._recent.clear()
        self.changes += 1

    def compare(self) -> None:
        """Copy what has changed, and report ends. It blocks. Raises DatabaseError."""
        store, before = self._store, (self._store.failure, self.copy_failure)
        try:
            self._compare()
            store.failure = self.copy_failure = ""
        except _CopyError as error:
            store.failure, self.copy_failure = "", str(error)
        except DatabaseError as error:
            store.failure = str(error)
            raise
        finally:
            for part, old, new in zip(
                ("database", "copy"), before, (store.failure, self.copy_failure), strict=True
            ):
                if new and not old:
                    _log.warning(f"{part}_failed", reason=new)
                elif old and not new:
                    _log.info(f"{part}_recovered")

    def _compare(self) -> None:
        began = now_ms()
        self._store.migrate()  # A restored dump may be that of an older version.
        tables: tuple[Table[Any], ...] = (KEYS, LOGINS)
        with self._store.database.transaction(read_only=True) as transaction:
            position, names = read_changes(transaction, self._position)
            changed = [list(names[one.name]) if names else [] for one in tables]
            # Also without names: a table that cannot be read is a failure of the database.
            found = [
                table.find(transaction, some or [""])
                for table, some in zip(tables, changed, strict=True)
            ]
        is_full = names is None or abs(began - self._all_compared_at) > _COMPARE_ALL_MS
        revived: dict[str, list[str]] = {}
        for table, some, rows in zip(tables, changed, found, strict=True):
            revived[table.name] = self._keep(table, some, rows)
            if is_full:
                self._pull_buckets(table)
        self.compared_at = began
        if abs(began - self._saved_at) > _SAVE_MS:
            with _copy_errors():
                self._copy.note_compared(began)
            self._saved_at = began
        since = 0 if is_full else min(began, self._pushed_at) - _LATE_END_MS
        for table in tables:
            self._push(table, revived[table.name], since)
        # Only now, so that all of it is done again after a failure.
        self._position, self._pushed_at = position, began
        if is_full:
            self._all_compared_at = began

    def _keep[Permission: (ApiKey, Login)](
        self, table: Table[Permission], names: list[str], rows: list[Permission]
    ) -> list[str]:
        """Copy the rows with some names; return those that have ended only here."""
        if not names:
            return []
        with _copy_errors():
            self._copy.update(table, names, rows)
            valid = [row for row in rows if not row[-1]]
            return [row[0] for row in self._copy.with_ends(table, valid) if row[-1]]

    def _pull_buckets[Permission: (ApiKey, Login)](self, table: Table[Permission]) -> None:
        """Copy the buckets whose checksums differ; at the start, all."""
        database = self._store.database
        is_first = not self._all_compared_at
        limits = database.limits._replace(statement=_FIRST_COPY_SECONDS) if is_first else None
        with _copy_errors():
            known: dict[str, Row] = self._copy.checksums(table)
        with database.transaction(read_only=True, limits=limits) as transaction:
            checksums: dict[str, Row] = table.checksums(transaction)
        changed = sorted(
            one for one in {*known, *checksums} if is_first or known.get(one) != checksums.get(one)
        )
        for begin in range(0, len(changed), _BUCKETS_MAX):
            buckets = changed[begin : begin + _BUCKETS_MAX]
            with database.transaction(read_only=True, limits=limits) as transaction:
                rows = table.select(transaction, table.in_buckets(buckets), buckets)
            with _copy_errors():
                self._copy.replace(table, buckets, rows)

    def _push[Permission: (ApiKey, Login)](
        self, table: Table[Permission], revived: list[str], since: int
    ) -> None:
        with _copy_errors():
            names = sorted({*revived, *self._copy.unreported_ends(table, since)})
        if not names:
            return
        with self._store.database.transaction() as transaction:
            count = table.end(transaction, names, now_ms())
            rows: list[Permission] = table.find(transaction, names)
        self._keep(table, names, rows)
        if count:
            _log.info("ends_reported", table=table.name, count=count)

    async def _read[Permission: (ApiKey, Login)](
        self, table: Table[Permission], work: Callable[[Transaction], list[Permission]]
    ) -> list[Permission]:
        rows: list[Permission] = await self._store.read(work)
        with suppress(DatabaseError):  # A copy that cannot be read is reported by `compare`.
            return self._copy.with_ends(table, rows)
        return rows

    async def _in_copy[Found](self, work: Callable[[], Found]) -> Found | None:
        """Return what `work` returns; None if the copy fails, because the database may do."""
        try:
            async with asyncio.timeout(_COPY_SECONDS):
                return await asyncio.wrap_future(self._copying.submit(work))
        except (DatabaseError, TimeoutError) as error:
            self.copy_failure = str(error) or "the copy of keys and logins is too slow"
            _log.warning("copy_failed", reason=self.copy_failure)
            return None


def open_permissions(store: Store, settings: WebSettings) -> Permissions:
    """Return keys and logins, compared with the database. It blocks. Raises DatabaseError.

    A process starts without the database if this machine has a copy from earlier.
    """
    folder = Path(settings.state or Path(settings.server_key).parent)
    is_durable = bool(settings.state) or (folder / FILE).exists() or os.access(folder, os.W_OK)
    if not is_durable:  # Settings from before the copy existed may name a read-only folder.
        _log.error("copy_not_durable", folder=str(folder), advice="set `state` in the settings")
    copy = LocalCopy(folder if is_durable else None)
    permissions = Permissions(store, copy, settings.database_outage_seconds)
    try:
        permissions.compare()
    except DatabaseUnavailableError:
        if not permissions.compared_at:
            raise
    return permissions


def _remove_old(transaction: Transaction) -> int:
    transaction.lock("web_old_rows")  # Two processes would wait for each other's rows.
    logins = remove_old_logins(transaction, now_ms(), _REMOVED_AT_ONCE)
    return max(logins, remove_old_changes(transaction, 4 * _REMOVED_AT_ONCE) // 4)


@contextmanager
def _copy_errors() -> Iterator[None]:
    try:
        yield
    except DatabaseError as error:
        raise _CopyError(str(error)) from error
