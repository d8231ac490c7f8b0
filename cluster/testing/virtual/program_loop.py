"""A virtual loop with what ordinary programs and their libraries expect of asyncio."""

import asyncio
import ipaddress
import socket
import sys
from collections.abc import AsyncGenerator, Callable
from contextlib import suppress
from contextvars import Context, copy_context
from math import ceil
from typing import Any, Final
from weakref import WeakKeyDictionary

from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import Ports, VirtualHandle, VirtualLoop

_LONGEST_SECONDS: Final = 1e10
"""A program may sleep for ever, but time is an integer."""


class _Timer(VirtualHandle):
    __slots__ = ("_time_ns",)

    _time_ns: int

    def when(self) -> float:
        return self._time_ns / 1e9

    def cancel(self) -> None:
        # It stays in the queue until it is due, and must not hold a whole request meanwhile.
        self.alive, self.callback, self.arguments, self.context = False, int, (), None


class ProgramLoop(VirtualLoop):
    """It has context variables, task factories and asynchronous generators, and forgets tasks."""

    def __init__(
        self,
        scheduler: Scheduler,
        network: Ports,
        host: str,
        on_error: Callable[[dict[str, Any]], None],
    ) -> None:
        """Run on `host`. What nobody catches goes to `on_error`."""
        super().__init__(scheduler, network, host, int, on_error)
        self.tasks: Final[dict[asyncio.Task[Any], None]] = {}
        """Those that are not done, in the order of their creation."""
        self._generators = WeakKeyDictionary[AsyncGenerator[Any], None]()
        self._task_factory: Callable[..., asyncio.Task[Any]] | None = None
        self._handler: Callable[..., object] | None = None

    def call_soon(
        self, callback: Callable[..., object], *args: Any, context: Context | None = None
    ) -> VirtualHandle:
        """Run `callback` after the calls that are due already."""
        handle = VirtualHandle(callback, args, copy_context() if context is None else context)
        self._scheduler.at(0, self._run, (handle,))
        return handle

    call_soon_threadsafe = call_soon

    def call_later(
        self,
        delay: float,
        callback: Callable[..., object],
        *args: Any,
        context: Context | None = None,
    ) -> VirtualHandle:
        """Run `callback` in `delay` seconds, and never a nanosecond early."""
        timer = _Timer(callback, args, copy_context() if context is None else context)
        # Code that waits for "the rest" until a deadline would otherwise never get there.
        time_ns = self._scheduler.now_ns + max(1, ceil(min(delay, _LONGEST_SECONDS) * 1e9))
        timer._time_ns = time_ns
        self._scheduler.at(time_ns, self._run, (timer,))
        return timer

    def call_at(
        self,
        when: float,
        callback: Callable[..., object],
        *args: Any,
        context: Context | None = None,
    ) -> VirtualHandle:
        """Run `callback` at `when`."""
        return self.call_later(max(0.0, when - self.time()), callback, *args, context=context)

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        """Start a coroutine."""
        if self._task_factory is None:
            task = asyncio.Task(coro, loop=self, **options)
        else:
            task = self._task_factory(self, coro, **options)
        self.tasks[task] = None
        task.add_done_callback(self.tasks.pop)
        return task

    def set_task_factory(self, factory: Any) -> None:
        """Make tasks with `factory`."""
        self._task_factory = factory

    def get_task_factory(self) -> Any:
        """Return what makes tasks, if anything does."""
        return self._task_factory

    def run_in_executor(
        self, executor: object, func: Callable[..., Any], *args: Any
    ) -> asyncio.Future[Any]:
        """Run `func` in this thread, after the calls that are due already."""
        del executor
        future = self.create_future()

        def work() -> None:
            if not future.cancelled():
                try:
                    future.set_result(func(*args))
                except Exception as error:  # noqa: BLE001 - as an executor does
                    future.set_exception(error)

        self.call_soon(work)
        return future

    def set_default_executor(self, executor: Any) -> None:
        """Do nothing: all work runs in this thread."""

    async def getaddrinfo(self, host: Any, port: Any, **_options: Any) -> Any:
        """Return a numeric address. Raises OSError for a name: there is no name server."""
        name = host.decode() if isinstance(host, bytes) else host
        try:
            ipaddress.IPv4Address(name)
        except ValueError:
            message = f"only the test exchange can be reached here, and not {name}"
            raise socket.gaierror(socket.EAI_NONAME, message) from None
        return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (name, port))]

    def add_signal_handler(self, sig: int, callback: Callable[..., object], *args: Any) -> None:
        """Do nothing: signals belong to the process that runs the test."""

    def remove_signal_handler(self, sig: int) -> bool:
        """Return that there was no handler."""
        del sig
        return False

    def set_debug(self, enabled: bool) -> None:  # noqa: FBT001 - as asyncio calls it
        """Do nothing: there is no slow callback in virtual time."""

    def set_exception_handler(self, handler: Any) -> None:
        """Let a program see what nobody has caught, in place of `on_error`."""
        self._handler = handler

    def get_exception_handler(self) -> Any:
        """Return the program's handler, if it has one."""
        return self._handler

    def default_exception_handler(self, context: dict[str, Any]) -> None:
        """Report an exception that was not caught."""
        super().call_exception_handler(context)

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """Pass an exception that was not caught to the handler."""
        if self._handler is None:
            self.default_exception_handler(context)
        elif self.alive:  # The garbage collector may find a task much later.
            self._handler(self, context)

    def adopt_generators(self) -> None:
        """Have the asynchronous generators that begin from now on closed in this loop."""
        sys.set_asyncgen_hooks(self._generators.setdefault, self._close_generator)

    def _close_generator(self, generator: AsyncGenerator[Any]) -> None:
        if self.alive:
            self.call_soon(self.create_task, generator.aclose())

    async def shutdown_asyncgens(self) -> None:
        """Close the generators that are still open."""
        for generator in list(self._generators):
            with suppress(RuntimeError):  # One that another generator is closing already.
                await generator.aclose()
