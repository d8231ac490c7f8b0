"""What web processes tell each other about recent requests, through the database.

Of a signed order, that is the idempotency key with which it came first. Of an amendment or a cancel
of many orders, it is the answer. Only a split, merge or conversion waits for a write here: it
claims its key before it is sent.
"""

import asyncio
import secrets
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.users.retries.answers import WINDOW_SECONDS
from quorumbook.config import clocks

READ_SECONDS: Final = 0.5
"""After this, a request goes on without the database."""
PATIENT_SECONDS: Final = 5.0
"""The same for a request that cannot be sent without the database."""
_WAITING_MAX: Final = 100_000
_PAUSE_SECONDS: Final = 0.02
"""Between two writes, so that a busy process writes many rows at once."""
_FAILURE_PAUSE_SECONDS: Final = 2.0
_Row = tuple[str, str, int]
_log = structlog.get_logger()


class SharedRequests:
    """The table of recent requests. Each is named by its signature or its idempotency key."""

    def __init__(self, store: Store) -> None:
        """Use the web processes' database."""
        self._store = store
        self._waiting: deque[_Row] = deque(maxlen=_WAITING_MAX)
        self._has_rows = asyncio.Event()
        self._failed_at = float("-inf")

    @property
    def is_available(self) -> bool:
        """Whether the last reads have succeeded."""
        return clocks.monotonic() - self._failed_at > _FAILURE_PAUSE_SECONDS

    def add(self, name: str, content: str) -> None:
        """Store a text under a name soon, unless the name has one."""
        self._waiting.append((name, content, int(clocks.time() + WINDOW_SECONDS)))
        self._has_rows.set()

    async def find(self, names: Sequence[str], *, is_patient: bool = False) -> str | None:
        """Return the text of one of the names; None if none is known or the database fails.

        With `is_patient`, it waits longer, and also asks a database that has just failed.
        """
        if not (is_patient or self.is_available):
            return None
        places = ", ".join("?" * len(names))
        query = f"SELECT content FROM web_requests WHERE name IN ({places}) AND expires_at >= ?"  # noqa: S608 - only placeholders
        values = (*names, int(clocks.time()))
        with suppress(DatabaseError, TimeoutError):
            async with asyncio.timeout(PATIENT_SECONDS if is_patient else READ_SECONDS):
                row = await self._store.read(lambda one: one.row(query, values))
            return row[0] if row else None
        self._failed_at = clocks.monotonic()
        return None

    async def claim(self, names: Sequence[str]) -> bool:
        """Store names now; return False if one was there. Raises DatabaseError."""
        return await self._store.write(partial(_claim, sorted(names)))

    async def release(self, names: Sequence[str]) -> None:
        """Remove claimed names. If the database fails, they stay until they expire."""
        query = "DELETE FROM web_requests WHERE name = ?"
        with suppress(DatabaseError):
            await self._store.write(
                lambda one: one.execute_many(query, [(name,) for name in sorted(names)])
            )

    async def run(self) -> None:
        """Write what is added, until cancelled. Rows that fail are tried until they expire."""
        has_failed = False
        while True:
            await self._has_rows.wait()
            self._has_rows.clear()
            now = clocks.time()
            rows = [one for one in self._waiting if one[2] > now]
            self._waiting.clear()
            try:
                await self._store.write(partial(_write, rows))
            except DatabaseError as error:
                if not has_failed:
                    _log.warning("requests_not_stored", reason=str(error))
                has_failed = True
                self._waiting.extendleft(reversed(rows))
                if rows:
                    self._has_rows.set()
            else:
                has_failed = False
            await asyncio.sleep(_FAILURE_PAUSE_SECONDS if has_failed else _PAUSE_SECONDS)


def _write(rows: list[_Row], transaction: Transaction) -> None:
    transaction.execute("DELETE FROM web_requests WHERE expires_at < ?", (int(clocks.time()),))
    transaction.execute_many(
        "INSERT INTO web_requests VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
        sorted(rows),  # One order of locks in all processes.
    )


def _claim(names: list[str], transaction: Transaction) -> bool:
    mark = secrets.token_hex(8)
    _write([(name, mark, int(clocks.time() + WINDOW_SECONDS)) for name in names], transaction)
    query = "SELECT content FROM web_requests WHERE name = ?"
    own = [(name,) for name in names if transaction.row(query, (name,)) == (mark,)]
    if len(own) < len(names):  # Nothing is sent, so a retry with a new signature must still work.
        transaction.execute_many("DELETE FROM web_requests WHERE name = ?", own)
    return len(own) == len(names)
