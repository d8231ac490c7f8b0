"""How long this machine stands still when it is busy.

The host of a virtual machine may limit its processor time, and stop all of it when that is used up.
No program can answer meanwhile, so such pauses are a lower limit for p99. Nothing of Quorumbook
runs here: some processes compute and sync a file, and another sleeps for a millisecond at a time.

A virtual machine with free page reporting (virtio-balloon) also returns freed memory to its host,
two seconds later, and its disk may wait meanwhile. So this compares the slowest sync of the idle
machine with the slowest one after freeing a gibibyte.
"""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from statistics import median
from typing import Final

from tests.benchmarks.quiet_disk import await_quiet_disk

SECONDS: Final = 5
PAUSE_NS: Final = 4_000_000
_COMPUTE: Final = "while True: pass"
_SYNC: Final = """
import os, tempfile
with tempfile.TemporaryFile() as file:
    while True:
        os.pwrite(file.fileno(), bytes(300), 0)
        os.fdatasync(file.fileno())
"""
_WATCH: Final = f"""
import json, os, select, sys, time
try:
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
except PermissionError:  # Waiting for a core would count as a pause.
    print([])
    sys.exit("skipped: the machine's own pauses, which only root can measure")
pauses, last = [], time.monotonic_ns()
while not select.select([sys.stdin], [], [], 0.001)[0]:
    now = time.monotonic_ns()
    if now - last > {PAUSE_NS}:
        pauses.append((last, now))
    last = now
print(json.dumps(pauses))
"""
_WATCH_DISK: Final = f"""
import contextlib, json, os, select, sys, tempfile, time
with contextlib.suppress(PermissionError):
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
syncs, file = [], tempfile.TemporaryFile()
while not select.select([sys.stdin], [], [], 0.02)[0]:
    began = time.monotonic_ns()
    os.pwrite(file.fileno(), b"x", 0)
    os.fdatasync(file.fileno())
    if (now := time.monotonic_ns()) - began > {PAUSE_NS}:
        syncs.append((began, now))
print(json.dumps(syncs))
"""


@contextmanager
def watching_pauses(*, of_disk: bool = False) -> Iterator[list[tuple[int, int]]]:
    """Yield a list that afterwards has the start and end of each pause, by the monotonic clock.

    A pause of the disk is a slow sync of one byte. The measured programs may have caused it.
    """
    pauses: list[tuple[int, int]] = []
    command = [sys.executable, "-c", _WATCH_DISK if of_disk else _WATCH]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as watcher:
        yield pauses
        pauses.extend(map(tuple, json.loads(watcher.communicate()[0])))


def longest_ms(pauses: list[tuple[int, int]]) -> float:
    """Return the length of the longest pause, or 0 without any."""
    return round(max((ended - began for began, ended in pauses), default=0) / 1e6, 1)


def slowest_sync_ms(freed_bytes: int) -> float:
    """Return the slowest sync in the seconds after this process has freed that much memory."""
    memory = b"x" * freed_bytes
    await_quiet_disk()
    del memory
    with watching_pauses(of_disk=True) as syncs:
        time.sleep(SECONDS)
    return longest_ms(syncs)


def measure() -> dict[str, float]:
    """Return how often the sleeping process woke up late, by how much, and the slowest syncs."""
    with ExitStack() as ending:
        for program in (_COMPUTE, _SYNC) * (os.cpu_count() or 1):
            process = ending.enter_context(subprocess.Popen([sys.executable, "-c", program]))
            ending.callback(process.kill)
        with watching_pauses() as spans:
            time.sleep(SECONDS)
    pauses = [(to - since) / 1e6 for since, to in spans]
    return {
        "pauses_per_second": len(pauses) / SECONDS,
        "median_ms": round(median(pauses or [0]), 1),
        "slowest_idle_sync_ms": slowest_sync_ms(0),
        "slowest_sync_after_freeing_ms": slowest_sync_ms(1 << 30),
    }


def main() -> None:
    """Measure and print."""
    print(json.dumps(measure()))
