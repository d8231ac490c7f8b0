"""Damage to a snapshot file is found by the probe before a node opens the file."""

import random
import shutil
from collections.abc import Iterator
from pathlib import Path
from subprocess import PIPE, Popen
from sys import executable

import pytest

from quorumbook.node.storage import durable
from quorumbook.node.storage.errors import SnapshotDamagedError
from quorumbook.node.storage.probe import copy_live, probe_file
from quorumbook.node.storage.snapshot_checksum import break_seal, seal_path
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.data_directories import build_log, write_snapshot

pytestmark = pytest.mark.integration

ROOTS = [
    (page * 4096 + offset, bit) for page in (0, 1) for offset in range(160) for bit in range(8)
]
"""Every bit of LMDB's two root pages."""

_WORKER = """
import sys
from pathlib import Path
from quorumbook.node.engine.snapshot.encoder import digests
from quorumbook.node.storage.probe import inspect
path = Path(sys.argv[1])
sound = path.read_bytes()
for line in sys.stdin:
    offset, bit, length = map(int, line.split())
    content = bytearray(sound[: len(sound) - length])
    if bit >= 0:
        content[offset] ^= 1 << bit
    path.write_bytes(content)
    try:
        report = inspect(path, digests)
        print(f"sound {report.index} {report.state_digest}", flush=True)
    except Exception as error:
        print(f"found {type(error).__name__}", flush=True)
    path.write_bytes(sound)
"""


@pytest.fixture(scope="module")
def snapshot(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, SnapshotMeta]:
    """Return the directory of a store with a snapshot of a busy venue, and its meta."""
    directory = tmp_path_factory.mktemp("snapshot")
    return directory, write_snapshot(directory, build_log(120).entries)


class Prober:
    """Probes many damaged versions of one file in a child process.

    A crash of the child counts as detection.
    """

    def __init__(self, path: Path) -> None:
        """Start the child. It restores `path` after each probe."""
        self._path = path
        self._sound = path.read_bytes()
        self._child = self._start()
        self.crashes = 0

    def _start(self) -> Popen[str]:
        command = [executable, "-c", _WORKER, str(self._path)]
        return Popen(command, stdin=PIPE, stdout=PIPE, text=True)

    def verdict(self, offset: int, bit: int, cut: int = 0) -> str:
        """Return the probe's result with one bit flipped, or with `cut` bytes removed."""
        assert self._child.stdin is not None
        assert self._child.stdout is not None
        self._child.stdin.write(f"{offset} {bit} {cut}\n")
        self._child.stdin.flush()
        answer = self._child.stdout.readline()
        if not answer:
            self.crashes += 1
            self.stop()
            self._path.write_bytes(self._sound)
            self._child = self._start()
            return "found crash"
        return answer.strip()

    def stop(self) -> None:
        """End the child."""
        for pipe in (self._child.stdin, self._child.stdout):
            assert pipe is not None
            pipe.close()
        self._child.wait()


@pytest.fixture
def copied(snapshot: tuple[Path, SnapshotMeta], tmp_path: Path) -> Path:
    """Return a copy of the snapshot file with its seal."""
    for path in snapshot[0].glob("state.lmdb*"):
        shutil.copy(path, tmp_path)
    return tmp_path / "state.lmdb"


def _bits(size: int, count: int) -> Iterator[tuple[int, int]]:
    rng = random.Random(11)
    for _ in range(count):
        yield rng.randrange(size), rng.randrange(8)


def test_check_report_of_a_valid_snapshot_matches_its_metadata(
    snapshot: tuple[Path, SnapshotMeta],
) -> None:
    directory, meta = snapshot

    report = probe_file(directory / "state.lmdb")

    assert (report.index, report.page_count, report.sealed) == (meta.index, meta.page_count, True)
    assert report.state_digest == meta.state_digest.hex()
    assert report.ledger_digest == meta.ledger_digest.hex()


def test_snapshot_check_detects_any_flipped_bit_in_a_checksummed_file(copied: Path) -> None:
    """The test flips 1,000 random bits, free space included, and some bits of both root pages."""
    prober = Prober(copied)
    size = copied.stat().st_size
    try:
        missed = [
            place
            for place in [*ROOTS[::10], *_bits(size, 1_000)]
            if not prober.verdict(*place).startswith("found")
        ]
    finally:
        prober.stop()

    assert missed == []
    assert prober.crashes == 0


def test_snapshot_check_detects_a_truncated_file(copied: Path) -> None:
    size = copied.stat().st_size
    cuts = [1, 100, 4_095, 4_096, 4_097, size // 2, size - 8_192, size - 4_096, size - 10, size]
    for sealed in (True, False):
        if not sealed:
            seal_path(copied).unlink()
        prober = Prober(copied)
        try:
            verdicts = [prober.verdict(0, -1, cut) for cut in cuts]
        finally:
            prober.stop()
        # Without a seal, a truncation is harmless if it removes no data.
        harmless = f"sound {probe_file(copied).index} {probe_file(copied).state_digest}"
        assert all(
            verdict.startswith("found") or (not sealed and verdict == harmless)
            for verdict in verdicts
        ), verdicts
        assert prober.crashes == 0


def test_flipped_bit_in_a_snapshot_without_a_checksum_is_detected_or_harmless(
    snapshot: tuple[Path, SnapshotMeta], copied: Path
) -> None:
    """An interrupted commit leaves the file without a checksum."""
    break_seal(copied, snapshot[1].index, snapshot[1].index + 100)
    sound = probe_file(copied)
    prober = Prober(copied)
    harmless = f"sound {sound.index} {sound.state_digest}"
    try:
        verdicts = [
            prober.verdict(*place) for place in [*ROOTS, *_bits(copied.stat().st_size, 400)]
        ]
    finally:
        prober.stop()

    assert {verdict for verdict in verdicts if verdict.startswith("sound")} <= {harmless}
    assert sum(verdict.startswith("found") for verdict in verdicts) > 120


def test_damaged_snapshot_error_names_the_file_the_fault_and_the_remedy(copied: Path) -> None:
    content = bytearray(copied.read_bytes())
    content[len(content) // 2] ^= 1
    copied.write_bytes(content)

    with pytest.raises(
        SnapshotDamagedError, match=r"state.lmdb is damaged: its bytes differ.*--recover"
    ):
        probe_file(copied)


def test_snapshot_can_be_copied_and_probed_while_the_store_is_open(
    snapshot: tuple[Path, SnapshotMeta], copied: Path, tmp_path: Path
) -> None:
    store = SnapshotStore(copied.parent)

    report = copy_live(copied, tmp_path / "copy.lmdb")

    assert report.index == snapshot[1].index
    assert store.latest() == snapshot[1]
    assert report.state_digest == snapshot[1].state_digest.hex()
    assert probe_file(tmp_path / "copy.lmdb").state_digest == report.state_digest
    store.close()


def test_snapshot_install_refuses_a_copy_that_was_damaged_before_it_was_hashed(
    snapshot: tuple[Path, SnapshotMeta], copied: Path, tmp_path: Path
) -> None:
    """The snapshot copy's size and hash match, so only the probe can detect the damage."""
    donor = SnapshotStore(copied.parent)
    path, digest, size = donor.copy()
    donor.close()
    content = bytearray(path.read_bytes())
    content[content.index(b"\x05" * 20) + 3] ^= 2  # Inside the address of account 5.
    (tmp_path / "own").mkdir()
    store = SnapshotStore(tmp_path / "own")
    damaged = tmp_path / "damaged"
    damaged.write_bytes(content)

    with pytest.raises(SnapshotDamagedError, match="checksum of page"):
        store.install(damaged, durable.hash_file(damaged), size)
    assert store.latest() is None

    assert store.install(path, digest, size) == snapshot[1] == store.latest()
    store.close()
    assert probe_file(tmp_path / "own" / "state.lmdb").sealed
