"""Tells a supervisor that this process is not hung, so that it can restart one that is.

A program is hung if its event loop does not run: it is frozen, deadlocked or in an endless loop. A
thread reports every two seconds, but only if the loop has run since the last report. While the
program starts, or does long work such as loading a snapshot, the thread reports regardless.

The reports go to systemd's watchdog (`WatchdogSec=`), and to the file that `ALIVE_VARIABLE` names,
which `quorumbook autostart` reads.
"""

import faulthandler
import os
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop, Handle

ALIVE_VARIABLE: Final = "QUORUMBOOK_ALIVE_FILE"
ALIVE_FILE: Final = "alive"
"""Its name in a program's folder. It holds the process id and the time of the last report."""
REPORT_SECONDS: Final = 2.0
_TICK_SECONDS: Final = 1.0
_TRACEBACK_SECONDS: Final = 30.0
"""After so long, the stacks of all threads go to standard error, to show where it hangs."""

_ticked_at: float | None = None
"""When the watched loop last ran; None while no loop is expected to run."""


def stalled_seconds() -> float:
    """Return for how long the event loop has not run. May be called in any thread."""
    ticked_at = _ticked_at
    return 0.0 if ticked_at is None else time.monotonic() - ticked_at


@contextmanager
def watching_loop(loop: AbstractEventLoop) -> Iterator[None]:
    """Count the process as hung if `loop` stops running during the block."""
    timer: Handle

    def tick() -> None:
        nonlocal timer
        _set_tick(time.monotonic())
        timer = loop.call_later(_TICK_SECONDS, tick)

    timer = loop.call_soon(tick)
    try:
        yield
    finally:
        timer.cancel()
        _set_tick(None)


def allow_long_work() -> None:
    """Let the caller block the event loop for any time. Watching resumes when the loop does."""
    _set_tick(None)


def _set_tick(at: float | None) -> None:
    global _ticked_at  # noqa: PLW0603 - a process has one watchdog
    _ticked_at = at


def start_watchdog() -> None:
    """Start the thread that reports, if a supervisor listens. Call it when the process starts."""
    file = os.environ.pop(ALIVE_VARIABLE, "")  # Child processes must not report in our place.
    is_for_us = os.environ.get("WATCHDOG_PID", str(os.getpid())) == str(os.getpid())
    is_watched = is_for_us and "WATCHDOG_USEC" in os.environ
    address = os.environ.get("NOTIFY_SOCKET", "") if is_watched else ""
    if file or address:
        threading.Thread(target=_report, args=(address, file), name="watchdog", daemon=True).start()


def _report(address: str, file: str) -> None:
    reported_tick, has_shown_stacks = None, False
    while True:
        tick = _ticked_at
        if tick is None or tick != reported_tick:
            reported_tick, has_shown_stacks = tick, False
            if address:
                _notify_systemd(address)
            if file:
                _write_report(Path(file))
        elif stalled_seconds() > _TRACEBACK_SECONDS and not has_shown_stacks:
            has_shown_stacks = True
            with suppress(OSError, ValueError):
                faulthandler.dump_traceback()
        time.sleep(REPORT_SECONDS)


def _notify_systemd(address: str) -> None:
    """Send the message of sd_notify(3). A leading @ stands for an abstract socket."""
    target = "\0" + address[1:] if address.startswith("@") else address
    with suppress(OSError), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender:
        sender.sendto(b"WATCHDOG=1", socket.MSG_DONTWAIT, target)


def _write_report(file: Path) -> None:
    # The monotonic clock is the same in all processes, and does not jump. The file is overwritten
    # in place, which also works on a full disk.
    text = f"{os.getpid():>10} {time.monotonic():>16.1f}\n"
    try:
        descriptor = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_CLOEXEC | os.O_NOFOLLOW, 0o600)
        try:
            os.write(descriptor, text.encode())
        finally:
            os.close(descriptor)
    except OSError:
        with suppress(OSError):
            file.unlink()  # An old report would get a healthy process killed.


def silent_seconds(file: Path, process: int) -> float:
    """Return for how long a process has not reported to `file`; 0 if it never has."""
    try:
        reporter, reported_at = file.read_text().split()
        return time.monotonic() - float(reported_at) if int(reporter) == process else 0.0
    except OSError, ValueError:
        return 0.0
