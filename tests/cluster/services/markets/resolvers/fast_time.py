"""An event loop that skips the time in which nothing happens, so programs keep their real pauses.

Bytes on the loopback interface arrive at once, so a loop without ready sockets is idle.
"""

import asyncio
import selectors
import time
from collections.abc import Callable, Coroutine
from typing import Any

import pytest

BEGINS = 1_798_812_000
"""2027-01-01T14:00:00Z."""


class _Selector(selectors.DefaultSelector):
    passed = 0.0
    threads = 0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        ready: list[Any] = super().select(0.01 if self.threads and timeout != 0 else 0)
        self.passed += 1e-6 if ready or self.threads else timeout or 1e-6
        return ready


class _Loop(asyncio.SelectorEventLoop):
    def __init__(self, selector: _Selector) -> None:
        super().__init__(selector)
        self._skipping = selector

    def run_in_executor[T](self, executor: Any, func: Callable[..., T], *args: Any) -> Any:  # type: ignore[override]
        def ended(_: object) -> None:
            self._skipping.threads -= 1

        self._skipping.threads += 1
        future = super().run_in_executor(executor, func, *args)
        future.add_done_callback(ended)
        return future

    async def shutdown_default_executor(self, *timeout: float | None) -> None:
        """Skip no time meanwhile, because this wait for threads has a time-out."""
        self._skipping.threads += 1
        await super().shutdown_default_executor(*timeout)


def run_fast[T](work: Coroutine[Any, Any, T]) -> T:
    """Run `work` with clocks that begin at BEGINS."""
    selector = _Selector()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(time, "monotonic", lambda: 1_000 + selector.passed)
        patch.setattr(time, "time", lambda: BEGINS + selector.passed)
        patch.setattr(time, "time_ns", lambda: BEGINS * 10**9 + round(selector.passed * 1e9))
        with asyncio.Runner(loop_factory=lambda: _Loop(selector)) as runner:
            return runner.run(work)
