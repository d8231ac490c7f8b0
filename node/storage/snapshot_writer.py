"""Commits a large snapshot in a child process.

The child shares neither the interpreter's lock nor the heap with the event loop. So it does not
delay orders, and the memory that LMDB needs for the transaction returns to the system with it.
The transaction is the same as in the node itself.
"""

import gc
import os
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from quorumbook.node.storage.changed_pages import ChangedPages
from quorumbook.node.storage.errors import SnapshotContradictionError
from quorumbook.node.storage.paced_writes import paced_writes
from quorumbook.node.storage.snapshot_file import (
    FileError,
    MapFullError,
    child_environment,
    open_file,
    write_snapshot,
)
from quorumbook.node.storage.snapshot_meta import SnapshotMeta, decode_meta

_ERRORS: Final[dict[int, type[Exception]]] = {
    3: MapFullError,
    4: SnapshotContradictionError,
    5: FileError,
}
"""What the transaction can raise, by the child's exit code. Subclasses come first."""
_VERSION: Final = 2
"""Of the arguments, the pages' layout, the exit codes and the snapshot's format.

Raise it with any change of these. After an upgrade in place, a node that still runs starts the new
code as its child, with its own `_PROGRAM`. So raise it too if the names in an earlier one change.
"""
_PROGRAM: Final = """\
import ctypes, os, signal, sys
ctypes.CDLL(None).prctl(1, signal.SIGKILL)
signal.signal(signal.SIGTERM, signal.SIG_IGN)
signal.signal(signal.SIGINT, signal.SIG_IGN)
from quorumbook.node.storage.work_pacer import WorkPacer
rest, node = WorkPacer(os.dup(int(sys.argv[3]))).rest, int(sys.argv[5])
sys.addaudithook(lambda event, _: event == "import" and os.getppid() == node and rest())
from quorumbook.node.storage.snapshot_writer import main
os._exit(main(sys.argv[1], *map(int, sys.argv[2:])))
"""
"""The child is killed when the node ends (PR_SET_PDEATHSIG), and not by the signals that ask the
node to stop. That is set before the slow imports, because the child has the folder's lock.

The child also rests between its imports, as long as the node lives. All nodes start their children
at about the same moment, and orders would wait for those imports where cores are scarce. For the
same reason it ends without the interpreter's clean-up, when the file is closed already."""
_LEAST_SECONDS: Final = 120
_BYTES_A_SECOND: Final = 1 << 20
"""A child that is slower than this counts as hung."""


class WriterFailedError(Exception):
    """The child did not start, hung, or ended without a result. It may have committed or not."""


def commit_in_child(
    path: Path, changes: ChangedPages, meta: SnapshotMeta, map_size: int, locks: Sequence[int]
) -> None:
    """Return when the transaction is durable, or raise what it would raise in this process.

    The child keeps the descriptors in `locks` open. If the node is killed, the next one then cannot
    open the folder before the child has ended too. Also raises WriterFailedError.
    """
    assert changes.descriptor is not None
    numbers = map(str, (_VERSION, changes.descriptor, map_size, os.getpid()))
    try:
        child = subprocess.run(  # noqa: S603  # Our own module, by our own interpreter.
            [sys.executable, "-P", "-c", _PROGRAM, path, *numbers],
            input=meta.encode(),
            capture_output=True,
            check=False,
            timeout=_LEAST_SECONDS + changes.size / _BYTES_A_SECOND,
            pass_fds=(changes.descriptor, *locks),
            # Clearing a huge page can take a core for milliseconds, in which the child cannot rest.
            env={**child_environment(), "GLIBC_TUNABLES": ""},
        )
    except subprocess.TimeoutExpired as error:
        raise WriterFailedError(f"it did not end in {error.timeout:.0f} s") from error
    except OSError as error:
        raise WriterFailedError(str(error)) from error
    if child.returncode != 0:
        reason = child.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        kind = _ERRORS.get(child.returncode, WriterFailedError)
        raise kind(reason or f"exit code {child.returncode}")


def main(file: str, version: int, descriptor: int, map_size: int, node: int) -> int:
    """Commit in the child, and return its exit code."""
    if version != _VERSION or os.getppid() != node:
        print("the node runs another version, or has ended", file=sys.stderr)  # noqa: T201
        return 1
    with suppress(OSError):  # If memory runs out, the kernel should kill this and not the node.
        Path("/proc/self/oom_score_adj").write_text("1000")
    path = Path(file)
    gc.disable()
    meta = decode_meta(sys.stdin.buffer.read())
    try:
        with (
            open_file(path, readonly=False, lock=True, map_size=map_size) as environment,
            paced_writes(path),
            environment.begin(write=True) as transaction,
        ):
            write_snapshot(transaction, ChangedPages(descriptor), meta)
    except (FileError, SnapshotContradictionError) as error:
        print(error, file=sys.stderr)  # noqa: T201  # To the parent.
        return next(code for code, kind in _ERRORS.items() if isinstance(error, kind))
    return 0
