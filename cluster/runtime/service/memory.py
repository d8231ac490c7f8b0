"""Returns unused memory to the system while a program runs.

Python collects reference cycles after a number of new objects, whatever their size. At our
thresholds, a quiet program would wait days for a full collection. The C library also keeps freed
memory: about a kilobyte more for each of the recorder's transactions, in a deployment with TLS.
"""

import asyncio
import ctypes
import gc
import sys
import time
from typing import Final

EVERY_SECONDS: Final = 60.0
_SHARE_OF_TIME: Final = 1 / 2_000
"""A collection stops the program, so one with many objects collects less often."""
NEW_OBJECTS_MAX: Final = 500_000
"""With more, as for thousands of connections, the pause is too long. Python's thresholds apply."""


async def keep_freeing_memory() -> None:
    """Run until cancelled. Not for nodes, which must never scan all their objects."""
    trim = getattr(ctypes.CDLL(None), "malloc_trim", None)  # Only glibc has it.
    spent, at_start = 0.0, sys.getallocatedblocks()
    while True:
        await asyncio.sleep(max(EVERY_SECONDS, spent / _SHARE_OF_TIME))
        if sys.getallocatedblocks() - at_start > NEW_OBJECTS_MAX:
            continue
        began = time.thread_time()
        gc.collect()
        if trim is not None:
            trim(0)
        spent = time.thread_time() - began
