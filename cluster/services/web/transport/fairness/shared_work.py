"""Work that concurrent requests share, although each needs it to begin after its own arrival.

A request costs only a future here. A timer, `asyncio.wait` or `asyncio.shield` for each would take
several times as long.
"""

import asyncio
from collections.abc import Awaitable, Callable

from quorumbook.cluster.services.web.transport.fairness.metering import shared_task

_Waiters = list[asyncio.Future[None]]


class SharedRuns:
    """Runs work once for all callers of the same moment. Runs may overlap."""

    def __init__(self, work: Callable[[], Awaitable[None]]) -> None:
        """Run nothing yet."""
        self._work = work
        self._next: _Waiters = []
        self._tasks: set[asyncio.Task[None]] = set()

    def join(self) -> asyncio.Future[None]:
        """Return a future for a run that begins after this call. Callers go on in their order."""
        if not self._next:
            task = shared_task(self._run())
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        return _added_to(self._next)

    async def _run(self) -> None:
        waiters, self._next = self._next, []
        try:
            await self._work()
        except Exception as error:  # noqa: BLE001 - it belongs to the callers
            _release(waiters, error)
        else:
            _release(waiters)
        finally:
            for one in waiters:
                one.cancel()  # This affects only those of a run that was cancelled itself.


class Readings:
    """Runs one reading at a time. Nobody waits for a reading that has taken too long."""

    def __init__(self, read: Callable[[], Awaitable[None]], wait_seconds: float) -> None:
        """Count a reading as late `wait_seconds` after its start."""
        self._read = read
        self._wait_seconds = wait_seconds
        self._task: asyncio.Task[None] | None = None
        self._current: _Waiters = []
        self._next: _Waiters = []
        self._is_late = False
        """Whether a reading runs that nobody waits for any more."""

    @property
    def is_running(self) -> bool:
        """Whether a reading has begun, or is about to begin."""
        return self._task is not None

    async def join_next(self) -> None:
        """Return after a reading that begins after this call, or as soon as any reading is late."""
        if not self._is_late:
            if self._task is None:
                self._task = shared_task(self._run())
            await _added_to(self._next)

    async def join_running(self) -> None:
        """Do the same for the reading that runs, if there is one."""
        if self._task is not None and not self._is_late:
            await _added_to(self._current or self._next)

    async def _run(self) -> None:
        loop = asyncio.get_running_loop()
        try:
            while self._next:
                self._current, self._next = self._next, []
                timer = loop.call_later(self._wait_seconds, self._give_up)
                try:
                    await self._read()
                finally:
                    timer.cancel()
                _release(self._current)
        finally:
            self._give_up()
            self._task, self._is_late = None, False

    def _give_up(self) -> None:
        self._is_late = True
        _release(self._current)
        _release(self._next)


def _added_to(waiters: _Waiters) -> asyncio.Future[None]:
    future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
    waiters.append(future)
    return future


def _release(waiters: _Waiters, error: Exception | None = None) -> None:
    for one in waiters:
        if one.done():
            continue
        if error is None:
            one.set_result(None)
        else:
            one.set_exception(error)
    waiters.clear()
