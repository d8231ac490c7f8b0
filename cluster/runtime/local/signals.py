"""What Ctrl-C, SIGTERM and a closed terminal do to a command that starts or stops processes."""

import asyncio
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Final

_ENDING: Final = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@contextmanager
def undisturbed() -> Iterator[None]:
    """Keep Ctrl-C, SIGTERM and a closed terminal from interrupting the block."""
    with _handling(signal.SIG_IGN):
        yield


@contextmanager
def postponed() -> Iterator[None]:
    """Delay signals that end this process until after the block."""
    struck: list[int] = []
    with _handling(lambda number, _frame: struck.append(number)):
        yield
    if struck:
        signal.raise_signal(struck[0])


@contextmanager
def _handling(handler: Callable[[int, FrameType | None], None] | signal.Handlers) -> Iterator[None]:
    if threading.current_thread() is not threading.main_thread():
        yield  # Only the main thread receives signals.
        return
    before = {kind: signal.getsignal(kind) for kind in _ENDING}
    # Ignored signals stay ignored, also in the processes that are started here.
    changed = {kind: was for kind, was in before.items() if was is not signal.SIG_IGN}
    for kind in changed:
        signal.signal(kind, handler)
    try:
        yield
    finally:
        for kind, was in changed.items():
            signal.signal(kind, was)


def end_on_sigterm() -> None:
    """Make SIGTERM and a closed terminal end this process like an exception.

    So a process that has started nodes also stops them.
    """
    if threading.current_thread() is not threading.main_thread():
        return  # Only the main thread receives signals.

    def end(_number: int, _frame: FrameType | None) -> None:
        unwind(SystemExit(1))

    signal.signal(signal.SIGTERM, end)
    if signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:  # As `nohup` has it.
        signal.signal(signal.SIGHUP, end)


def unwind(reason: BaseException) -> None:
    """Raise SystemExit or KeyboardInterrupt from a signal handler so that it is not lost.

    A signal may arrive while a transport's callback runs, and uvloop treats an exception there as
    the end of that connection only. A running loop is therefore ended in a step of its own.
    """
    try:
        loop = asyncio.get_running_loop()
    except RuntimeError:
        raise reason from None
    loop.call_soon_threadsafe(_throw, reason)


def _throw(reason: BaseException) -> None:
    raise reason
