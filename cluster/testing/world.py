"""Virtual time with two event loops: one for the exchange's programs, and one for the test.

While it runs, everything that tells one run from another is replaced: clocks, threads and chance.
"""

import asyncio
import errno
import logging
import socket
import sys
import time
from collections.abc import Callable, Coroutine, Iterator, Sequence
from concurrent.futures import Executor, Future
from contextlib import ExitStack, contextmanager
from contextvars import Context, ContextVar
from random import Random
from threading import get_ident
from typing import Any, Final
from unittest.mock import patch

import structlog
import time_machine
from structlog.types import EventDict

from quorumbook.cluster.testing.client_network import SERVERS, ClientNetwork
from quorumbook.cluster.testing.virtual.program_loop import ProgramLoop
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualHandle
from quorumbook.config import chance, clocks, executors

_BOOTED_NS: Final = 1_000_000 * 10**9
"""Where the monotonic clock begins. Code that starts a deadline at 0 takes that for long ago."""
_STEPS_AT_ONE_TIME: Final = 2_000_000
_ENDING_SECONDS: Final = 60
_ROUTINE_SECONDS: Final = 0.05
"""A shorter pause collects work, for which a request may wait."""
IS_ROUTINE: Final = ContextVar("is_routine", default=False)
"""Whether code runs on behalf of a program's own background task, and not of a message."""
_real_monotonic_ns: Final = time.monotonic_ns
_real_sleep: Final = time.sleep
_log = logging.getLogger("quorumbook.testing")


class StuckError(AssertionError):
    """A test does not end."""


class _AtOnce(Executor):
    def submit[Result](
        self, fn: Callable[..., Result], /, *args: object, **kwargs: object
    ) -> Future[Result]:
        future = Future[Result]()
        try:
            future.set_result(fn(*args, **kwargs))
        except Exception as error:  # noqa: BLE001 - as every executor does
            future.set_exception(error)
        return future


class _Scheduler(Scheduler):
    def enter(self, loop: asyncio.AbstractEventLoop | None) -> None:
        if self.running is not loop:
            super().enter(loop)
            if isinstance(loop, ProgramLoop):
                loop.adopt_generators()


class _ServerLoop(ProgramLoop):
    """It can slow down the timers of routine work."""

    slowness = 1

    def call_later(
        self,
        delay: float,
        callback: Callable[..., object],
        *args: Any,  # noqa: ANN401 - asyncio's
        context: Context | None = None,
    ) -> VirtualHandle:
        is_routine = IS_ROUTINE.get() if context is None else context.get(IS_ROUTINE)
        if is_routine and delay >= _ROUTINE_SECONDS:
            delay *= self.slowness
        return super().call_later(delay, callback, *args, context=context)


class _TestLoop(ProgramLoop):
    """It notices a task that keeps the time from passing."""

    _seen_ns = _steps = 0

    def call_soon(self, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:  # noqa: ANN401 - asyncio's
        if self._seen_ns != self._scheduler.now_ns:
            self._seen_ns, self._steps = self._scheduler.now_ns, 0
        self._steps += 1
        if self._steps == _STEPS_AT_ONE_TIME:
            message = "time passes only while all tasks wait, but one never does: let it sleep"
            self._on_error({"exception": StuckError(message)})
        return super().call_soon(callback, *args, context=context)


class World:
    """The time, the network and the loops of one test exchange. It is its own `Clocks`."""

    def __init__(self, start_ns: int, latency_ns: int, seed: int) -> None:
        self.scheduler: Final = _Scheduler(_BOOTED_NS)
        self.random: Final = Random(seed)
        self.network: Final = ClientNetwork(self.scheduler, self.random, latency_ns)
        self.servers: Final = _ServerLoop(self.scheduler, self.network, SERVERS, self._uncaught)
        self.test: Final = _TestLoop(self.scheduler, self.network, SERVERS, self._uncaught)
        self._offset_ns = start_ns - _BOOTED_NS
        self._failure: BaseException | None = None
        self._thread = 0
        """That which has replaced the clocks, or 0."""

    def time_ns(self) -> int:
        """Return the nanoseconds since 1970."""
        return self.scheduler.now_ns + self._offset_ns

    def time(self) -> float:
        """Return the seconds since 1970."""
        return self.time_ns() / 1e9

    def monotonic_ns(self) -> int:
        """Return the time of the loops. Other threads wait in real time, and must see it pass."""
        return self.scheduler.now_ns if get_ident() == self._thread else _real_monotonic_ns()

    def monotonic(self) -> float:
        """Return the time of the loops in seconds."""
        return self.monotonic_ns() / 1e9

    perf_counter, perf_counter_ns = monotonic, monotonic_ns

    def sleep(self, seconds: float) -> None:
        """Do what `time.sleep` does, except in a test's task, for which no time would pass."""
        if get_ident() == self._thread and self.scheduler.running is self.test:
            raise RuntimeError("time.sleep stops a test exchange too: await asyncio.sleep instead")
        _real_sleep(seconds)

    def thread_time(self) -> float:
        """Return 0: work takes no time, so that no quota depends on the machine."""
        return 0.0

    process_time = thread_time

    def jump(self, nanoseconds: int) -> None:
        """Move only the wall clock. The loops' timers do not notice."""
        self._offset_ns += nanoseconds

    def idle_until_ns(self, most_ns: int) -> int:
        """Return until when nothing else runs, or `most_ns` if that is earlier."""
        next_ns = self.scheduler.next_ns(_is_cancelled)
        return most_ns if next_ns is None else min(most_ns, next_ns + self._offset_ns)

    def advance_to(self, time_ns: int) -> None:
        """Move all clocks ahead within a callback, no further than `idle_until_ns` allows."""
        self.scheduler.now_ns = max(self.scheduler.now_ns, time_ns - self._offset_ns)

    def at(self, time_ns: int, work: Callable[[], None]) -> None:
        """Call a function in the servers' loop at an exact time since 1970."""
        self.scheduler.at(time_ns - self._offset_ns, self.servers.call_soon, (work,))

    @contextmanager
    def replacing(self) -> Iterator[None]:
        """Give this process the virtual clocks, no threads and seeded chance within the block."""
        if self._thread:
            yield
            return
        with ExitStack() as ending:
            ending.callback(sys.set_asyncgen_hooks, *sys.get_asyncgen_hooks())
            ending.enter_context(clocks.replaced(self))
            ending.enter_context(executors.replaced(lambda *_: _AtOnce()))
            ending.enter_context(chance.replaced(self.random))
            # A bot reads the standard library's clocks, for example for an order's expiry.
            traveller = ending.enter_context(time_machine.travel(0, tick=False))
            traveller.time_ns = self.time_ns
            for name in ("monotonic", "monotonic_ns", "perf_counter", "perf_counter_ns", "sleep"):
                ending.enter_context(patch.object(time, name, getattr(self, name)))
            # A blocking call would read today's prices, or send real orders to another exchange.
            ending.callback(refuse_connections().close)
            processors = structlog.get_config()["processors"]
            structlog.configure(processors=[self._divert_log, *processors])
            ending.callback(structlog.configure, processors=processors)
            self._thread = get_ident()
            ending.callback(setattr, self, "_thread", 0)
            yield

    @contextmanager
    def real_monotonic(self) -> Iterator[None]:
        """Let the monotonic clock be the real one within the block, for a display of progress."""
        thread, self._thread = self._thread, 0
        try:
            yield
        finally:
            self._thread = thread

    def _divert_log(self, _: object, level: str, line: EventDict) -> EventDict:
        """Keep the exchange's lines out of the test's output. Warnings go to Python's log."""
        if self.scheduler.running is not self.servers:
            return line
        if level not in {"debug", "info"}:
            _log.warning("the test exchange logs %s", line)
        raise structlog.DropEvent

    def _uncaught(self, context: dict[str, Any]) -> None:
        self.fail(context.get("exception") or RuntimeError(context["message"]))

    def fail(self, error: BaseException) -> None:
        """End the current `run` with an error."""
        self._failure = self._failure or error
        self.scheduler.stop()

    def start[Result](
        self, loop: ProgramLoop, work: Coroutine[Any, Any, Result]
    ) -> asyncio.Task[Result]:
        """Run work in the background. If it raises an exception, `run` does."""

        def check(task: asyncio.Task[Result]) -> None:
            if not task.cancelled() and (error := task.exception()) is not None:
                self.fail(error)

        task = loop.create_task(work)
        task.add_done_callback(check)
        return task

    def run[Result](
        self, loop: ProgramLoop, work: Coroutine[Any, Any, Result], seconds: float
    ) -> Result:
        """Let time pass until `work` is done. Raises StuckError after so many seconds."""
        if asyncio._get_running_loop() is not None:  # noqa: SLF001 - the public one raises
            work.close()
            raise RuntimeError(
                "a test exchange has an event loop of its own, but another one is running: call "
                "`run` from code that is not async"
            )
        with self.replacing():
            task: asyncio.Task[Result] = loop.create_task(work)
            try:
                self.run_until_done([task], seconds)
                if not task.done():
                    raise StuckError(
                        f"the test still waits after {seconds:,g} seconds of the exchange's time. "
                        "If it needs longer, raise `max_seconds`, or use `skip`.\n"
                        + asyncio.format_call_graph(task)
                    )
                return task.result()
            finally:
                task.cancel()

    def run_until_done(self, futures: Sequence[asyncio.Future[Any]], seconds: float) -> None:
        """Let at most so many seconds pass, until one future is done. Raises what `fail` got."""
        scheduler, is_awaited = self.scheduler, True

        def stop(_: object) -> None:
            if is_awaited:
                scheduler.stop()

        for future in futures:
            future.add_done_callback(stop)
        scheduler.stopped = self._failure is not None
        try:
            scheduler.run_until(scheduler.now_ns + round(seconds * 1e9))
        finally:
            is_awaited = False
        failure, self._failure = self._failure, None
        if failure is not None:
            raise failure

    def end_tasks(self, loop: ProgramLoop) -> None:
        """Cancel the tasks of a loop, and close its generators, as `asyncio.run` does."""

        async def end() -> None:
            for _ in range(2):
                # Libraries also make tasks without the loop's help.
                others = {*asyncio.all_tasks()} - {asyncio.current_task()}
                tasks = [*(task for task in loop.tasks if task in others), *others - {*loop.tasks}]
                for task in tasks:
                    task.cancel()
                await asyncio.gather(*tasks, return_exceptions=True)
                await loop.shutdown_asyncgens()

        self.run(loop, end(), _ENDING_SECONDS)

    def close(self) -> None:
        """Let nothing run any more."""
        self.test.kill()
        self.servers.kill()
        self.network.close()


def _is_cancelled(arguments: tuple[object, ...]) -> bool:
    return bool(arguments) and isinstance(arguments[0], VirtualHandle) and not arguments[0].alive


def refuse_connections() -> ExitStack:
    """Let no socket of Python connect to a network, until the result is closed."""
    ending = ExitStack()
    for name in ("connect", "connect_ex"):
        guarded = _only_local(getattr(socket.socket, name))
        ending.enter_context(patch.object(socket.socket, name, guarded))
    return ending


def _only_local(connect: Callable[..., object]) -> Callable[..., object]:
    def guarded(own: socket.socket, address: object) -> object:
        if own.family in {socket.AF_INET, socket.AF_INET6}:
            message = f"only the test exchange can be reached here, and not {address}"
            raise ConnectionRefusedError(errno.ECONNREFUSED, message)
        return connect(own, address)

    return guarded
