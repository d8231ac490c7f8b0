"""Deletes large files without holding up the journal.

A disk can delay every sync by a quarter of a second while it frees a large file. So the name goes
at once, and a thread shortens the file in small steps. If the process ends, the kernel frees the
rest.
"""

import fcntl
import os
import signal
import threading
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Final

from quorumbook.node.telemetry.disk_reserve import reserve_on, room_for_others

STEP_BYTES: Final = 1 << 20
LEAST_BYTES: Final = 4 * STEP_BYTES
"""Smaller files are freed at once."""
PAUSE_SECONDS: Final = 0.03
_STEPS_MAX: Final = 2_048
"""Larger files take larger steps, so that each is free within a few minutes."""
_FILES_MAX: Final = 16
"""If deleting falls this far behind, more files are freed at once."""
_THREAD: Final = "deletion"
_places: Final = threading.BoundedSemaphore(_FILES_MAX)


def delete_gradually(path: Path) -> None:
    """Remove the name now, and free the space soon. Raises OSError, like `Path.unlink`."""
    with ExitStack() as stack:
        with suppress(OSError):
            if path.stat().st_size >= LEAST_BYTES:
                descriptor = os.open(path, os.O_WRONLY | os.O_CLOEXEC | os.O_NOFOLLOW)
                stack.callback(os.close, descriptor)
                stack.callback(free_gradually, descriptor, path.parent)
        path.unlink()


def free_gradually(descriptor: int, folder: Path) -> None:
    """Take over a file in `folder`, if it has no name. The caller only closes `descriptor` then."""
    # RuntimeError means that the system allows no more threads.
    with suppress(OSError, RuntimeError), ExitStack() as undo:
        if os.fstat(descriptor).st_nlink or not _has_room(folder):
            return
        if _places.acquire(blocking=False):
            undo.callback(_places.release)
            own = os.dup(descriptor)
            undo.callback(os.close, own)
            parent = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
            undo.callback(os.close, parent)
            threading.Thread(None, _free, _THREAD, (own, parent), daemon=True).start()
            undo.pop_all()


def await_deletions() -> None:
    """Wait until all space is free. At the end of a process, the kernel frees the rest at once."""
    for thread in threading.enumerate():
        if thread.name == _THREAD:
            thread.join()


def _free(descriptor: int, parent: int) -> None:
    folder = Path(f"/proc/self/fd/{parent}")  # Its own name may be deleted meanwhile.
    try:
        with suppress(OSError):  # Closing frees the file, too.
            os.fsync(parent)  # Or a power loss could bring back the name of a shortened file.
            if _becomes_unused(descriptor, folder):
                _shorten(descriptor, folder)
    finally:
        _places.release()
        os.close(parent)
        os.close(descriptor)


def _becomes_unused(descriptor: int, folder: Path) -> bool:
    """Wait until nobody else has the file open. A backup must not see it shrink."""
    for _ in range(_STEPS_MAX):
        if not _pause(folder):
            break
        # Only a file's sole user gets this lease. Its default signal would end the process.
        fcntl.fcntl(descriptor, fcntl.F_SETSIG, signal.SIGURG)
        with suppress(BlockingIOError):
            fcntl.fcntl(descriptor, fcntl.F_SETLEASE, fcntl.F_WRLCK)
            fcntl.fcntl(descriptor, fcntl.F_SETLEASE, fcntl.F_UNLCK)
            return True
    return False


def _shorten(descriptor: int, folder: Path) -> None:
    size = os.fstat(descriptor).st_size
    step = max(STEP_BYTES, size // _STEPS_MAX)
    while size > step and _pause(folder):
        size -= step
        os.ftruncate(descriptor, size)
        os.fsync(descriptor)  # Or the file system collects many steps for its next commit.


def _pause(folder: Path) -> bool:
    """Leave the disk to others for a moment; return whether its space can wait any longer."""
    threading.Event().wait(PAUSE_SECONDS)
    return _has_room(folder)


def _has_room(folder: Path) -> bool:
    return room_for_others(folder) > 2 * reserve_on(folder)
