"""The processor time of other processes."""

import ctypes
import os
import time
from contextlib import suppress
from pathlib import Path
from typing import Final

_LIBC: Final = ctypes.CDLL(None)


def seconds_of(process: int) -> float:
    """Return the processor time of a process with all its threads. Raises OSError."""
    clock = ctypes.c_int()
    if error := _LIBC.clock_getcpuclockid(process, ctypes.byref(clock)):
        raise OSError(error, os.strerror(error))
    return time.clock_gettime(clock.value)


def seconds_with_children(process: int) -> float:
    """Return the same with that of the processes that it has started, also those that ended."""
    while True:
        children = _children(process)
        ended = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[13:15]
        with suppress(OSError):
            running = sum(map(seconds_of, (process, *children)))
            if children == _children(process):  # Otherwise one could count twice, or not at all.
                return running + sum(map(int, ended)) / os.sysconf("SC_CLK_TCK")


def _children(process: int) -> list[int]:
    return [*map(int, Path(f"/proc/{process}/task/{process}/children").read_text().split())]
