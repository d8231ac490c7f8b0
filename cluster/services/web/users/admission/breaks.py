"""The wallets whose owners take a break from buying and depositing.

A row is never changed, and the latest end counts. So nothing shortens a break, not even a restore.
Each machine also keeps the breaks in a file, for a start while the database is down.
"""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.client.history.database import DatabaseError, Row, Transaction
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.runtime.local.secret_files import replace

FILE: Final = "breaks.json"
READ_SECONDS: Final = 1.0
_WHOLE_EVERY: Final = 300
"""Readings. A restored backup adds rows with old times."""
_OVERLAP_MS: Final = 60_000
"""Another machine's clock may be behind, and its transaction may commit late."""
_log = structlog.get_logger()


class Breaks:
    """Keeps all breaks in memory, so orders do not wait for the database."""

    def __init__(self, store: Store, folder: Path, clock: Callable[[], int] = now_ms) -> None:
        """Begin with the file in `folder`. Times are in ms."""
        self._store = store
        self._file = folder / FILE
        self._clock = clock
        self._ends: dict[bytes, int] = {}
        self._since = 0
        self._has_tried = False
        with suppress(OSError, msgspec.DecodeError):
            self._ends = msgspec.json.decode(self._file.read_bytes(), type=dict[bytes, int])

    @property
    def may_exist(self) -> bool:
        """Whether anybody may be on a break."""
        return bool(self._ends) or not self._has_tried

    async def end_of(self, wallet: bytes) -> int:
        """Return when a wallet's break ends; 0 if it has none."""
        if not self._has_tried:
            await self.read()
        end = self._ends.get(wallet, 0)
        return end if end > self._clock() else 0

    async def take(self, wallet: bytes, ends_at: int) -> int:
        """Begin or extend a break, and return its end, which may be later. Raises DatabaseError."""

        def add(transaction: Transaction) -> list[Row]:
            row = (wallet, ends_at, self._clock())
            transaction.execute(
                "INSERT INTO web_breaks VALUES (?, ?, ?) ON CONFLICT DO NOTHING", row
            )
            query = "SELECT address, ends_at FROM web_breaks WHERE address = ?"
            return transaction.rows(query, (wallet,))

        self._keep(await self._store.write(add))
        return await self.end_of(wallet)

    async def run(self) -> None:
        """Learn of the breaks that other processes begin."""
        for reading in count():
            if not reading % _WHOLE_EVERY:
                self._since = 0
            await self.read()
            await asyncio.sleep(READ_SECONDS)

    async def read(self) -> None:
        """Read new breaks, if the database answers."""
        now = self._clock()
        with suppress(DatabaseError):
            self._keep(await self._store.read(partial(_asked_since, self._since, now)))
            self._since = now - _OVERLAP_MS
        self._has_tried = True

    def _keep(self, rows: Iterable[Row]) -> None:
        found = sorted((bytes(wallet), end) for wallet, end in rows)
        later = {wallet: end for wallet, end in found if end > self._ends.get(wallet, 0)}
        if later:
            now = self._clock()
            self._ends = {one: end for one, end in (self._ends | later).items() if end > now}
            try:
                replace(self._file, msgspec.json.encode(self._ends))
            except OSError as error:
                _log.warning("breaks_not_copied", reason=str(error))


def _asked_since(since: int, now: int, transaction: Transaction) -> list[Row]:
    query = "SELECT address, ends_at FROM web_breaks WHERE asked_at >= ? AND ends_at > ?"
    return transaction.rows(query, (since, now))
