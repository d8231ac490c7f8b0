"""How long this machine stands still when it is busy: `python -m tests.benchmarks.machine_pauses`.

The host of a virtual machine may limit its processor time, and stop all of it when that is used up.
No program can answer meanwhile, so such pauses are a lower limit for p99. Nothing of Quorumbook
runs here: other processes compute and sync a file, and this one sleeps for a millisecond at a time.
"""

import json
import os
import subprocess
import sys
import time
from contextlib import ExitStack, suppress
from statistics import median
from typing import Final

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


def measure() -> dict[str, float]:
    """Return how often a second the sleeping process woke up late, and by how much."""
    with ExitStack() as ending:
        for program in (_COMPUTE, _SYNC) * (os.cpu_count() or 1):
            process = ending.enter_context(subprocess.Popen([sys.executable, "-c", program]))
            ending.callback(process.kill)
        with suppress(PermissionError):  # Without root, waiting for a core counts as a pause, too.
            os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
        pauses = []
        began = last = time.monotonic_ns()
        while last - began < SECONDS * 10**9:
            time.sleep(0.001)
            now = time.monotonic_ns()
            if now - last > PAUSE_NS:
                pauses.append((now - last) / 1e6)
            last = now
    return {
        "pauses_per_second": len(pauses) / SECONDS,
        "median_ms": round(median(pauses or [0]), 1),
    }


if __name__ == "__main__":
    print(json.dumps(measure()))
