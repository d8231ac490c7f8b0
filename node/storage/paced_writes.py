"""Makes LMDB wait for the disk after each write of a large commit.

LMDB writes all changed pages, and then syncs once. With a million orders that sync keeps the disk
busy for up to a second, and every order waits for the journal's. LMDB has no option against this,
so its descriptor is exchanged for one with O_DSYNC. Its own syncs and their order stay.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

PACED_BYTES: Final = 8 << 20
"""One sync of a smaller commit is short enough."""


@contextmanager
def paced_writes(path: Path) -> Iterator[None]:
    """Pace the writes to `path` in the block, where the system allows it.

    LMDB must keep the file open meanwhile, and be alone in having it open to read and write.
    """
    with ExitStack() as stack:
        with suppress(OSError):
            paced = os.open(path, os.O_RDWR | os.O_DSYNC | os.O_CLOEXEC)
            stack.callback(os.close, paced)
            for number in map(int, os.listdir("/proc/self/fd")):  # noqa: PTH208 - names only
                if _is_unpaced(number, paced):
                    original = os.dup(number)
                    stack.callback(os.close, original)
                    # Another thread may have reused the number between the two questions.
                    if _is_unpaced(original, paced):
                        os.dup2(paced, number, inheritable=False)
                        stack.callback(os.dup2, original, number, inheritable=False)
                        break
        yield


def _is_unpaced(descriptor: int, paced: int) -> bool:
    try:
        if not os.path.sameopenfile(descriptor, paced):
            return False
        return fcntl.fcntl(descriptor, fcntl.F_GETFL) & (os.O_ACCMODE | os.O_DSYNC) == os.O_RDWR
    except OSError:  # It was closed meanwhile.
        return False
