"""How long a disk takes to sync a small write, which is what every order waits for."""

import os
import tempfile
import time
from pathlib import Path
from typing import Final, NamedTuple

_WRITES: Final = 200
_SECONDS_MAX: Final = 3.0
_WRITE_BYTES: Final = 4_096


class SyncLatency(NamedTuple):
    """The median and the 99th percentile, in nanoseconds."""

    p50_ns: int
    p99_ns: int


def measure_syncs(folder: Path) -> SyncLatency:
    """Write to a temporary file in `folder` and sync it, for three seconds at most.

    The file is allocated first, as a node does with its journal. Raises OSError.
    """
    took = []
    with tempfile.TemporaryFile(dir=folder) as file:
        descriptor = file.fileno()
        if hasattr(os, "posix_fallocate"):
            os.posix_fallocate(descriptor, 0, _WRITES * _WRITE_BYTES)
        os.fsync(descriptor)
        deadline = time.monotonic() + _SECONDS_MAX
        for number in range(_WRITES):
            began = time.perf_counter_ns()
            os.pwrite(descriptor, bytes([number]) * _WRITE_BYTES, number * _WRITE_BYTES)
            os.fdatasync(descriptor)
            took.append(time.perf_counter_ns() - began)
            if time.monotonic() > deadline:
                break
    took.sort()
    return SyncLatency(took[len(took) // 2], took[(len(took) - 1) * 99 // 100])
