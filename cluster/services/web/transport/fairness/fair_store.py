"""Shares the threads of the web processes' tables among clients."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Final
from weakref import WeakValueDictionary

from quorumbook.client.history.database import Database, Transaction
from quorumbook.cluster.runtime.catalogue.store import WAIT_SECONDS, Store, too_slow
from quorumbook.cluster.services.web.transport.fairness.metering import (
    ANONYMOUS_WRITE_SECONDS,
    charged,
    current_step,
)
from quorumbook.cluster.services.web.transport.fairness.shares import Share
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, note_wait
from quorumbook.config.clocks import monotonic_ns

THREADS_OF_OWNER: Final = 2
THREADS_OF_ADDRESS: Final = 1


def _charged[Found](work: Callable[[Transaction], Found]) -> Callable[[Transaction], Found]:
    meter = current_step.meter
    return work if meter is None else charged(work, meter.processor)


class FairStore(Store):
    """No client gets all threads. Some orders need one, and must not wait behind many logins."""

    def __init__(self, database: Database) -> None:
        """Use a database; `migrate` it first."""
        super().__init__(database)
        self._turns: WeakValueDictionary[Share, asyncio.Semaphore] = WeakValueDictionary()

    async def read[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` reads. Raises DatabaseError."""
        async with self._turn(0.0):
            return await super().read(_charged(work))

    async def write[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` returns once its changes are durable. Raises DatabaseError."""
        async with self._turn(ANONYMOUS_WRITE_SECONDS):
            return await super().write(_charged(work))

    @asynccontextmanager
    async def _turn(self, anonymous_price: float) -> AsyncIterator[None]:
        meter = current_step.meter
        if meter is None:  # The process's own work.
            yield
            return
        share = meter.share
        threads = THREADS_OF_ADDRESS if share.is_address else THREADS_OF_OWNER
        turns = self._turns.setdefault(share, asyncio.Semaphore(threads))
        began_ns = monotonic_ns()
        try:
            async with asyncio.timeout(WAIT_SECONDS), turns:
                if share.is_address:
                    meter.processor.charge(anonymous_price)
                yield
        except TimeoutError as error:
            raise too_slow(self.database, WAIT_SECONDS) from error
        finally:
            note_wait(Stage.DATABASE, began_ns)
