"""The tables of the web processes, in the database that the history is in, too."""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.client.history.database import (
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Transaction,
    WaitLimits,
)
from quorumbook.cluster.runtime.catalogue import migrations
from quorumbook.config import clocks
from quorumbook.config.executors import new_executor

LIMITS: Final = WaitLimits(connect=3.0, lock=5.0, statement=5.0, idle=10.0)
WAIT_SECONDS: Final = 8.0
"""The longest wait of a request for these tables, with its wait for a thread."""
_THREADS: Final = 4


def now_ms() -> int:
    """Return the time in the unit of keys and logins."""
    return clocks.time_ns() // 1_000_000


class Store:
    """Runs transactions in threads of its own, each with a time limit."""

    def __init__(self, database: Database) -> None:
        """Use a database; `migrate` it first."""
        self.database: Final = database
        self.failure = ""
        """Why the last regular check of the database failed. Until one succeeds, nobody waits."""
        self._had_tables = False
        self._threads = new_executor(_THREADS, "store")

    def migrate(self) -> None:
        """Make the tables, or bring them up to date. Raises DatabaseError."""
        if self._had_tables and not self.database.version(migrations.FIRST):
            # A dump is being restored, which would fail on tables that we create meanwhile.
            raise DatabaseUnavailableError(
                f"{self.database.name} has lost its tables: restore it, or restart this process"
            )
        migrations.migrate(self.database)
        self._had_tables = True

    async def read[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` reads. Raises DatabaseError."""
        return await self._in_thread(work, read_only=True)

    async def write[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` returns once its changes are durable. Raises DatabaseError."""
        return await self._in_thread(work, read_only=False)

    def check(self) -> None:
        """Raise DatabaseError if the database is known to fail."""
        if self.failure:
            raise DatabaseUnavailableError(self.failure)

    def close(self) -> None:
        """Drop the work that waits, and close the connections."""
        self._threads.shutdown(wait=False, cancel_futures=True)
        self.database.close()

    async def _in_thread[Found](
        self, work: Callable[[Transaction], Found], *, read_only: bool
    ) -> Found:
        def run() -> Found:
            with self.database.transaction(read_only=read_only) as transaction:
                return work(transaction)

        self.check()
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                return await asyncio.wrap_future(self._threads.submit(run))
        except TimeoutError as error:
            raise too_slow(self.database, WAIT_SECONDS) from error


def too_slow(database: Database, seconds: float) -> DatabaseError:
    """Return the error for a wait that has reached its limit."""
    return DatabaseUnavailableError(f"{database.name} did not answer within {seconds:g} s")
