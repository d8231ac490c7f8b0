"""The threads that ask the history, shared fairly among those who ask."""

import asyncio
import math
from collections.abc import Callable, Hashable
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from typing import Final
from weakref import WeakValueDictionary

from quorumbook.cluster.services.web.transport.fairness.metering import charged, current_step
from quorumbook.cluster.services.web.transport.fairness.processor import DEBT_SECONDS_MAX
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.config.executors import new_executor

THREADS: Final = 8
THREADS_PER_ASKER: Final = 2
PUBLIC_THREADS: Final = 3
"""For all addresses together. Each busy thread delays the event loop, and so orders and cancels."""
PUBLIC_WAIT_SECONDS: Final = 0.5
PUBLIC_WAITING_LEAST: Final = 16
"""While no more public questions wait for a thread, none is refused."""
asker: Final[ContextVar[Hashable]] = ContextVar("asker", default=0)
"""The owner, or as a text the address, whose request is being answered."""


class HistoryThreads:
    """No asker gets all threads, and neither does the public."""

    def __init__(self, clock: Callable[[], float], refusal: Callable[[], Problem]) -> None:
        """`refusal` returns the answer to a public question beyond the capacity."""
        self.pool: Final = new_executor(THREADS, "history")
        self._clock = clock
        self._refusal = refusal
        self._turns: WeakValueDictionary[Hashable, asyncio.Semaphore] = WeakValueDictionary()
        self._public = asyncio.Semaphore(PUBLIC_THREADS)
        self._waiting_since: list[float] = []

    async def run[Found](
        self, work: Callable[[], Found], patience: float = math.inf, *, is_small: bool = False
    ) -> Found:
        """Run `work`. Its asker's turn lasts to its end, also if nobody waits. Raises Problem.

        A client whose debt lasts longer than `patience` seconds is told when to come back. Small
        work is only slowed down, because its result may go into a cache that all clients share.
        """
        with ExitStack() as turns:
            own = self._turns.setdefault(asker.get(), asyncio.Semaphore(THREADS_PER_ASKER))
            await own.acquire()
            turns.callback(own.release)
            if current_step.meter is not None:
                client = current_step.meter.share
                work = charged(work, client.history, with_waits=True)
                await _await_turn(client, patience, is_small=is_small)
            if isinstance(asker.get(), str):
                await self._await_public_thread()
                turns.callback(self._public.release)
            running = self.pool.submit(work)
            held = turns.pop_all()
        loop = asyncio.get_running_loop()

        def release(_: object) -> None:
            with suppress(RuntimeError):  # The loop has ended.
                loop.call_soon_threadsafe(held.close)

        running.add_done_callback(release)
        return await asyncio.wrap_future(running)

    async def _await_public_thread(self) -> None:
        now, waiting = self._clock(), self._waiting_since
        if len(waiting) >= PUBLIC_WAITING_LEAST and now - waiting[0] >= PUBLIC_WAIT_SECONDS:
            raise self._refusal()
        waiting.append(now)
        try:
            await self._public.acquire()
        finally:
            waiting.remove(now)


async def _await_turn(client: Share, patience: float, *, is_small: bool) -> None:
    debt = client.history.debt_seconds
    if is_small and debt > DEBT_SECONDS_MAX:
        await asyncio.sleep(DEBT_SECONDS_MAX)
    elif debt > patience:
        message = "your questions have used up your share of the history's time"
        raise client.refusal(Quota.PROCESSOR, message, debt)
    elif client.history.must_wait:
        await client.history.turn(HistoryThreads)
