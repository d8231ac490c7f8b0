"""The idempotency key with which each signed order came first, for all web processes.

The key determines the client order id, and the signature does not cover it. So a copy with another
key would be a new order to a process that has not seen the original. No order waits for a write
here, and none fails because the database does.
"""

import asyncio
import time
from collections import deque
from contextlib import suppress
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.web.http.idempotency import WINDOW_SECONDS
from quorumbook.cluster.web.store import Store

READ_SECONDS: Final = 1.0
"""After this, an order goes on with its own key."""
_WAITING_MAX: Final = 100_000
_PAUSE_SECONDS: Final = 0.02
"""Between two writes, so that a busy process writes many rows at once."""
_FAILURE_PAUSE_SECONDS: Final = 5.0
_Row = tuple[str, str, int]
_log = structlog.get_logger()


class SharedSignatures:
    """The table of signatures."""

    def __init__(self, store: Store) -> None:
        """Use the web processes' database."""
        self._store = store
        self._waiting: deque[_Row] = deque(maxlen=_WAITING_MAX)
        self._has_rows = asyncio.Event()
        self._failed_at = float("-inf")

    def add(self, signature: str, key: str) -> None:
        """Store a signature's key soon, unless it has one."""
        self._waiting.append((signature, key, int(time.time() + WINDOW_SECONDS)))
        self._has_rows.set()

    async def key_of(self, signature: str) -> str | None:
        """Return the key with which a signature came first; None if none is known."""
        if time.monotonic() - self._failed_at < _FAILURE_PAUSE_SECONDS:
            return None
        query = "SELECT idempotency_key FROM web_signatures WHERE signature = ?"
        with suppress(DatabaseError, TimeoutError):
            async with asyncio.timeout(READ_SECONDS):
                row = await self._store.read(lambda one: one.row(query, (signature,)))
            return row[0] if row else None
        self._failed_at = time.monotonic()
        return None

    async def run(self) -> None:
        """Write what is added, until cancelled."""
        while True:
            await self._has_rows.wait()
            self._has_rows.clear()
            rows = sorted(self._waiting)  # One order of locks in all processes.
            self._waiting.clear()
            try:
                await self._store.write(partial(_write, rows))
            except DatabaseError as error:
                _log.warning("signatures_not_stored", count=len(rows), reason=str(error))
                await asyncio.sleep(_FAILURE_PAUSE_SECONDS)
            await asyncio.sleep(_PAUSE_SECONDS)


def _write(rows: list[_Row], transaction: Transaction) -> None:
    transaction.execute("DELETE FROM web_signatures WHERE expires_at < ?", (int(time.time()),))
    transaction.execute_many(
        "INSERT INTO web_signatures VALUES (?, ?, ?) ON CONFLICT DO NOTHING", rows
    )
