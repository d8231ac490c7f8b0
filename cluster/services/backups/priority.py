"""Gives a backup the lowest processor priority.

Linux compares priorities only within a scheduling group, such as a systemd unit or a session.
Between units, the higher `CPUWeight` of a node's unit decides.
"""

import os
from collections.abc import Callable
from concurrent.futures import Future
from threading import Thread
from typing import Final

_LOWEST: Final = 19


def lower_priority() -> None:
    """Lower the priority of this thread, and of the threads and processes that it starts."""
    if os.getpriority(os.PRIO_PROCESS, 0) < _LOWEST:  # An older unit has, and forbids the call.
        os.setpriority(os.PRIO_PROCESS, 0, _LOWEST)


def with_low_priority[T](work: Callable[[], T]) -> T:
    """Return what `work` returns in a thread of its own: a priority cannot be raised again."""
    result: Future[T] = Future()

    def run() -> None:
        try:
            lower_priority()
            result.set_result(work())
        except BaseException as error:  # noqa: BLE001 - the caller gets it
            result.set_exception(error)

    Thread(target=run, daemon=True).start()
    return result.result()
