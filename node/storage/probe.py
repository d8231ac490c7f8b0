"""Check a snapshot file in a process of its own.

LMDB on damaged bytes may be silent, or take the process with it.

`probe_file` is what a node calls before it opens its snapshot and before it installs a copy;
`python -m quorumbook.node.storage.probe FILE` is the child that it starts. The child looks at the
file from the outside in: size, checksum of the file (every byte, when the last commit was
complete), tree structure without LMDB, meta record, checksum of each page, page count, and the
state and ledger digests recomputed from the pages.
"""

import gc
import json
import resource
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Final

from quorumbook.node.domain import records
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import newer_rules
from quorumbook.node.storage import snapshot_file
from quorumbook.node.storage.errors import (
    NewerVersionError,
    SnapshotDamagedError,
    SnapshotUncheckedError,
)
from quorumbook.node.storage.snapshot_checksum import check_seal
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.telemetry.disk_reserve import require_room_to_copy

Pages = Iterable[tuple[bytes, bytes]]
Digests = Callable[[Pages], tuple[bytes, bytes]]
"""Recompute (state digest, ledger digest) from raw pages in key order."""

EXIT_SOUND: Final = 0
EXIT_DAMAGED: Final = 3
EXIT_UNCHECKED: Final = 4
EXIT_NEWER: Final = 5

_SMALLEST_FILE: Final = 2 * 4096
"""An LMDB file has at least two root pages."""
_TIMEOUT_S: Final = 600
_TIMEOUT_S_PER_GIB: Final = 600
"""Much longer than needed, because a busy machine must not keep a node from starting."""


@dataclass(frozen=True, slots=True)
class ProbeReport:
    """The contents of an undamaged snapshot file.

    `index` is 0 and the digests are empty if no snapshot was ever committed to it. `sealed` means
    that every byte of the file was compared, and not only those with the state.
    """

    index: int
    page_count: int
    size_bytes: int
    sealed: bool
    state_digest: str
    ledger_digest: str
    elapsed_ms: int


def probe_file(path: Path) -> ProbeReport:
    """Return the contents of the snapshot file, checked in a child process. Nobody may write to it.

    Raises SnapshotDamagedError with the first error in its bytes, NewerVersionError if a newer
    version wrote it, SnapshotUncheckedError if the child was killed, took too long, or lacked
    memory, disk space or a permission. It blocks: call it before the loop starts, or in a thread.
    """
    size = path.stat().st_size
    return _run(path, [str(path)], timeout_s=_TIMEOUT_S + _TIMEOUT_S_PER_GIB * (size >> 30))


def copy_live(path: Path, target: Path) -> ProbeReport:
    """Copy a running node's snapshot `path` to the new file `target`, and probe the copy.

    Raises OSError with ENOSPC where the node's journal would lack room then.
    """
    size = path.stat().st_size
    require_room_to_copy(path, target.parent, size)
    arguments = [str(path), "--copy-to", str(target)]
    return _run(path, arguments, timeout_s=_TIMEOUT_S + 2 * _TIMEOUT_S_PER_GIB * (size >> 30))


def inspect(path: Path, digests: Digests) -> ProbeReport:
    """Run the checks in this process, which should be a child process.

    Raises SnapshotDamagedError with the first error.
    """
    begun = time.monotonic_ns()
    size = path.stat().st_size
    if size < _SMALLEST_FILE:
        raise SnapshotDamagedError(
            path, f"it has {size} bytes; a snapshot has at least {_SMALLEST_FILE}"
        )
    try:
        seal = check_seal(path)
    except ValueError as error:
        raise SnapshotDamagedError(path, str(error)) from error
    faults = snapshot_file.structure_faults(path)
    if faults:
        raise SnapshotDamagedError(
            path, f"{len(faults)} faults in its structure, the first: {faults[0]}"
        )
    meta = snapshot_file.read_meta(path)
    state, ledger = b"", b""
    if meta is not None:
        state, ledger = _check_contents(path, meta, digests)
    index, pages = (meta.index, meta.page_count) if meta is not None else (0, 0)
    if seal.indexes and index not in seal.indexes:
        raise SnapshotDamagedError(
            path,
            f"it is at index {index} where it was changing from "
            f"{seal.indexes[0]} to {seal.indexes[1]}",
        )
    elapsed_ms = (time.monotonic_ns() - begun) // 1_000_000  # Rounds down.
    return ProbeReport(index, pages, size, seal.sealed, state.hex(), ledger.hex(), elapsed_ms)


def _check_contents(path: Path, meta: SnapshotMeta, digests: Digests) -> tuple[bytes, bytes]:
    counted = _Counted(snapshot_file.read_pages(path))
    try:
        state, ledger = digests(counted)
    except (ValueError, AssertionError) as error:
        raise SnapshotDamagedError(path, f"its pages contradict each other ({error})") from error
    if counted.count != meta.page_count:
        raise SnapshotDamagedError(
            path, f"it holds {counted.count} pages where its meta says {meta.page_count}"
        )
    if state != meta.state_digest:
        raise SnapshotDamagedError(
            path, f"its state digest is {state.hex()}, its meta says {meta.state_digest.hex()}"
        )
    if ledger != meta.ledger_digest:
        raise SnapshotDamagedError(
            path, f"its ledger digest is {ledger.hex()}, its meta says {meta.ledger_digest.hex()}"
        )
    return state, ledger


class _Counted:
    """Pages, counted as they pass."""

    def __init__(self, pages: Pages) -> None:
        self._pages = pages
        self.count = 0

    def __iter__(self) -> Iterator[tuple[bytes, bytes]]:
        for page in self._pages:
            self.count += 1
            yield page


def _run(path: Path, arguments: list[str], timeout_s: int) -> ProbeReport:
    try:
        child = subprocess.run(  # noqa: S603  # Our own module, by our own interpreter.
            [sys.executable, "-m", "quorumbook.node.storage.probe", *arguments],
            capture_output=True,
            timeout=timeout_s,
            check=False,
            env=snapshot_file.child_environment(),
        )
    except subprocess.TimeoutExpired as error:
        reason = f"the check did not finish in {timeout_s} s"
        raise SnapshotUncheckedError(path, reason) from error
    except OSError as error:
        raise SnapshotUncheckedError(path, f"the check could not begin ({error})") from error
    if child.returncode == EXIT_SOUND:
        return ProbeReport(**json.loads(child.stdout))
    if child.returncode == EXIT_NEWER:
        raise NewerVersionError(f"{path}: {json.loads(child.stdout)['finding']}")
    if child.returncode == EXIT_DAMAGED:
        raise SnapshotDamagedError(path, json.loads(child.stdout)["finding"])
    raise SnapshotUncheckedError(path, _what_ended(child))


def _what_ended(child: subprocess.CompletedProcess[bytes]) -> str:
    """Return why a check ended without a verdict."""
    if child.returncode == EXIT_UNCHECKED:
        return str(json.loads(child.stdout)["reason"])
    if child.returncode == -signal.SIGKILL:
        return "the check was killed by signal 9, as the kernel does when memory runs out"
    if child.returncode < 0:
        return f"the check was killed by signal {-child.returncode}"
    last_line = child.stderr.decode(errors="replace").strip().rpartition("\n")[2]
    return f"the check could not run (exit code {child.returncode}): {last_line}"


def _engine_digests(pages: Pages) -> tuple[bytes, bytes]:
    # Only the child loads the engine.
    from quorumbook.node.engine.snapshot.encoder import digests  # noqa: PLC0415
    from quorumbook.node.engine.snapshot.format import SnapshotError  # noqa: PLC0415

    try:
        return digests(_of_known_rules(pages))
    except SnapshotError as error:
        raise ValueError(str(error)) from error


def _of_known_rules(pages: Pages) -> Iterator[tuple[bytes, bytes]]:
    """Yield the pages. Raise NewerVersionError if the first says that newer rules apply.

    What follows it may have other kinds, and other digests.
    """
    at = records.VENUE_RULES_VERSION
    for key, value in pages:
        if int.from_bytes(key[:2], "big") == records.VENUE:
            version = int.from_bytes(value[at : at + 4], "little")
            if version > NEWEST_RULES:
                raise NewerVersionError(newer_rules(version))
        yield key, value


def main(arguments: list[str]) -> int:
    """Probe the file named by `arguments` and print one JSON object: the report, or the finding."""
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    gc.disable()  # It creates no cycles, and ends soon.
    path = Path(arguments[0])
    try:
        if len(arguments) == 3 and arguments[1] == "--copy-to":
            target = Path(arguments[2])
            snapshot_file.copy_from_live(path, target)
            path = target
        report = inspect(path, _engine_digests)
    except NewerVersionError as error:
        return _answer(EXIT_NEWER, finding=str(error))
    except SnapshotDamagedError as error:
        return _answer(EXIT_DAMAGED, finding=error.finding)
    except snapshot_file.FileError as error:
        if snapshot_file.is_damage(error):
            return _answer(EXIT_DAMAGED, finding=f"LMDB: {error}")
        return _answer(EXIT_UNCHECKED, reason=f"LMDB: {error}")
    except MemoryError:
        return _answer(EXIT_UNCHECKED, reason="the check ran out of memory")
    except OSError as error:
        return _answer(EXIT_UNCHECKED, reason=str(error))
    return _answer(EXIT_SOUND, **asdict(report))


def _answer(code: int, **facts: object) -> int:
    print(json.dumps(facts))  # noqa: T201  # To the parent.
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
