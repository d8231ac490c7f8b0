"""Reads the processor time and the memory of other processes from /proc."""

import ctypes
import os
import select
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

_SAMPLE_SECONDS: Final = 0.25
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
        children = _started_by(process)
        ended = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[13:15]
        with suppress(OSError):
            running = sum(map(seconds_of, (process, *children)))
            if children == _started_by(process):  # Otherwise one could count twice, or not at all.
                return running + sum(map(int, ended)) / os.sysconf("SC_CLK_TCK")


def _started_by(process: int) -> list[int]:
    return [*map(int, Path(f"/proc/{process}/task/{process}/children").read_text().split())]


def memory_mib(process: int, field: str) -> int:
    """Return a field of the process's status, such as `VmRSS`. It is 0 once the process exits."""
    value = Path(f"/proc/{process}/status").read_text().partition(f"{field}:")[2]
    return int(value.split()[0]) >> 10 if value else 0


def own_memory_mib(process: int) -> int:
    """Return the anonymous memory of a process and its children, and its files in memory.

    Mapped files are left out, because the kernel can drop those pages at any time.
    """
    total = memory_mib(process, "RssAnon")
    command = Path(f"/proc/{process}/cmdline").read_bytes()
    for child in _children(process):
        # Until it runs its own program, a child shows the memory of its parent.
        if Path(f"/proc/{child}/cmdline").read_bytes() != command:
            total += memory_mib(child, "RssAnon")
    for file in Path(f"/proc/{process}/fd").iterdir():
        if file.readlink().name.startswith("memfd:"):
            total += file.stat().st_size >> 20
    return total


def _children(process: int) -> Iterator[int]:
    """Yield the other processes of its session. Every node starts a session of its own."""
    for other in map(int, filter(str.isdigit, os.listdir("/proc"))):  # noqa: PTH208 - names only
        with suppress(ProcessLookupError):
            if other != process and os.getsid(other) == process:
                yield other


@contextmanager
def watching_memory(process: int) -> Iterator[list[int]]:
    """Yield a list that afterwards has four samples of `own_memory_mib` for each second.

    Another process takes them. A thread would make the load generator wait for Python's lock.
    """
    samples: list[int] = []
    command = [sys.executable, "-P", __file__, str(process)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as watcher:
        yield samples
        samples.extend(map(int, watcher.communicate()[0].split()))


def _print_samples(process: int) -> None:
    """Take samples until the standard input ends, and print them."""
    samples = []
    while not select.select([sys.stdin], [], [], _SAMPLE_SECONDS)[0]:
        with suppress(FileNotFoundError, ProcessLookupError):  # A thread or file has gone.
            samples.append(own_memory_mib(process))
    print(*samples)


if __name__ == "__main__":
    _print_samples(int(sys.argv[1]))
