"""A call from any thread to an event loop in another one."""

import asyncio
import threading
from collections.abc import Coroutine
from concurrent.futures import CancelledError
from contextlib import suppress
from typing import Any


class ThreadedCall[Result]:
    """Work that a loop does while the thread that asked for it waits.

    Unlike asyncio's own way, a signal handler may make another call while its thread waits: that
    thread holds no lock which the loop needs to go on.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, work: Coroutine[Any, Any, Result]) -> None:
        """Have `loop` begin with `work`."""
        if not asyncio.iscoroutine(work):
            raise TypeError(f"a coroutine is needed, not {work!r}")
        self._loop = loop
        self._work = work
        self._task: asyncio.Task[Result] | None = None
        self._is_running = threading.Lock()
        self._is_running.acquire()  # Released by the loop, once the work is done.
        # A signal handler in this thread can close the loop at any point, also within this call.
        with suppress(RuntimeError):
            loop.call_soon_threadsafe(self._begin)
        if loop.is_closed() and self._task is None:
            work.close()
            self._is_running.release()

    def _begin(self) -> None:
        self._task = self._loop.create_task(self._work)
        self._task.add_done_callback(lambda _: self._is_running.release())

    def result(self) -> Result:
        """Wait, and return what came of it or raise what went wrong; CancelledError if it ended."""
        with self._is_running:
            task = self._task
        if task is None or task.cancelled():
            raise CancelledError
        return task.result()

    def cancel(self) -> None:
        """Have the loop end the work, if it is not done."""
        with suppress(RuntimeError):  # The loop has ended, and the work with it.
            self._loop.call_soon_threadsafe(self._end)

    def _end(self) -> None:
        if self._task is not None:
            self._task.cancel()
