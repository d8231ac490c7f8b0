"""Where an open client may be used: in the event loop, and so the thread and process, it is in."""

import asyncio
import os
import threading
from collections.abc import Callable
from threading import get_ident
from typing import NoReturn

from quorumbook.client.errors import WrongContextError

_forks = 0
"""How many forks lie between this process and the one that loaded the module."""


def _note_fork() -> None:
    global _forks  # noqa: PLW0603 - one for each process, as the interpreter's own hook is
    _forks += 1


if hasattr(os, "register_at_fork"):  # Windows has no fork.
    os.register_at_fork(after_in_child=_note_fork)


class LoopBinding:
    """The event loop that a client's connections are in.

    In another one nothing would ever come. In the child of a fork, both processes would read from
    the same socket.
    """

    def __init__(self) -> None:
        """Start in no loop."""
        self.loop: asyncio.AbstractEventLoop | None = None
        """None while nothing is connected."""
        self._forks = 0
        self._process = 0
        self._thread = 0
        self._thread_name = ""

    def bind(self) -> None:
        """Belong to the running loop, in which a connection was made."""
        if self.loop is None:
            self.loop = asyncio.get_running_loop()
            self._forks = _forks
            self._process = os.getpid()
            self._thread = get_ident()
            self._thread_name = threading.current_thread().name

    def release(self) -> None:
        """Belong to no loop any more: all connections are closed."""
        self.loop = None

    def check(self) -> None:
        """Raise WrongContextError if the client is open, and not in the running loop."""
        loop = self.loop
        # Asking for the running loop would say the same, with a system call for each order.
        if loop is not None and not (
            loop.is_running() and self._thread == get_ident() and self._forks == _forks
        ):
            raise WrongContextError(self._why(loop))

    def hand_over(self, work: Callable[[], None]) -> bool:
        """Have the client's loop do `work` if it runs in another thread, and tell whether it does.

        Raises WrongContextError where the loop runs no more, or in another process.
        """
        loop = self.loop
        is_elsewhere = self._thread != get_ident() and self._forks == _forks
        if loop is not None and loop.is_running() and is_elsewhere:
            loop.call_soon_threadsafe(work)
            return True
        self.check()
        return False

    @property
    def is_forked(self) -> bool:
        """Whether the client was opened by the parent of this process."""
        return self.loop is not None and self._forks != _forks

    def _why(self, loop: asyncio.AbstractEventLoop) -> str:
        if self.is_forked:
            return forked(self._process)
        if loop.is_closed():
            return (
                "this client was opened in an event loop that has ended: do everything with it "
                "inside one `asyncio.run`, or make a new one in each"
            )
        return (
            "this client belongs to another event loop, in the thread "
            f"{self._thread_name!r}: await it there, or make a SyncClient, which any thread may use"
        )


def forked(process: int) -> str:
    """Return what to say in a process that was forked from `process`, which has the client."""
    return (
        f"this client belongs to process {process}, and this is process {os.getpid()}, a fork of "
        "it: make a new client after the fork"
    )


class StaysHere:
    """What has connections, or reads from them: it cannot be copied or sent to another process."""

    def __reduce__(self) -> NoReturn:
        """Say so, to `pickle`, `multiprocessing` and `copy`."""
        raise WrongContextError(
            f"a {type(self).__name__} cannot be copied or sent to another process: make a new "
            "client there"
        )
