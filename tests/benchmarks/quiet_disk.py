"""Waits until the disk has finished the work of earlier runs.

After large files are deleted, a disk can hold up every sync for 0.1 s or more, every few seconds.
One cause is that a virtual machine returns their page cache to its host; see `machine_pauses`.
"""

import os
import sys
import time
from tempfile import TemporaryFile
from typing import Final

SLOW_SYNC_SECONDS: Final = 0.05
QUIET_SECONDS: Final = 3
WAIT_SECONDS_MAX: Final = 120


def await_quiet_disk() -> None:
    """Return when no sync has been slow for a while, or after a warning that this never came."""
    os.sync()
    began = quiet_since = time.monotonic()
    with TemporaryFile() as file:
        while (now := time.monotonic()) - quiet_since < QUIET_SECONDS:
            if now - began > WAIT_SECONDS_MAX:
                print("warning: the disk's syncs stay slow, which raises p99", file=sys.stderr)
                return
            os.pwrite(file.fileno(), bytes(4_096), 0)
            os.fdatasync(file.fileno())
            if time.monotonic() - now > SLOW_SYNC_SECONDS:
                quiet_since = time.monotonic()
            time.sleep(0.01)
