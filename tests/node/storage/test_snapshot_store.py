"""The snapshot store commits, copies and installs snapshots atomically."""

import errno
import resource
import shutil
import subprocess
import sys
import threading
from collections.abc import Iterable
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace

import google_crc32c
import pytest
from blake3 import blake3

from quorumbook.node.storage import snapshot_file, snapshot_store
from quorumbook.node.storage.errors import (
    SnapshotContradictionError,
    SnapshotDamagedError,
    SnapshotFullError,
    SnapshotMismatchError,
    SnapshotWriteError,
)
from quorumbook.node.storage.probe import ProbeReport, inspect
from quorumbook.node.storage.snapshot_checksum import check_seal, seal_path
from quorumbook.node.storage.snapshot_meta import SnapshotMeta, decode_meta
from quorumbook.node.storage.snapshot_store import SnapshotStore

GENESIS = bytes(range(32))


def page(kind: int, number: int, size: int = 600, fill: int = 1) -> tuple[bytes, bytes]:
    """Return a page of `size` bytes that differ with `fill`."""
    key = kind.to_bytes(2, "big") + number.to_bytes(8, "big")
    return key, (blake3(key + bytes([fill])).digest() * (size // 32 + 1))[:size]


def digests(pages: Iterable[tuple[bytes, bytes]]) -> tuple[bytes, bytes]:
    """Stand in for the engine's digests: any change of any page changes both."""
    state = blake3()
    for key, value in pages:
        state.update(key).update(value)
    return state.digest(), blake3(state.digest()).digest()


def meta_for(index: int, pages: dict[bytes, bytes], genesis: bytes = GENESIS) -> SnapshotMeta:
    """Return the meta of a whole snapshot."""
    state, ledger = digests(sorted(pages.items()))
    return SnapshotMeta(
        index,
        7,
        6,
        bytes([index % 256]) * 32,
        state,
        ledger,
        len(pages),
        index * 10,
        genesis,
        ((1, "127.0.0.1:9001"),),
    )


def probe(path: Path) -> ProbeReport:
    """Probe a byte-for-byte copy in this process, which may have the file itself open."""
    with TemporaryDirectory(dir=path.parent) as directory:
        copied = Path(shutil.copy(path, directory))
        if seal_path(path).exists():
            shutil.copy(seal_path(path), directory)
        return inspect(copied, digests)


def open_store(directory: Path, **options: int) -> SnapshotStore:
    """Open a store whose copies are probed in this process."""
    directory.mkdir(exist_ok=True)
    return SnapshotStore(directory, genesis_hash=GENESIS, probe=probe, locks=(), **options)


def filled(directory: Path, count: int = 50) -> tuple[SnapshotStore, dict[bytes, bytes]]:
    """Return a store with a snapshot of `count` pages at index 10, and the pages."""
    store = open_store(directory)
    pages = dict(page(1, number, 100 + 97 * number) for number in range(count))
    store.commit(pages.items(), meta_for(10, pages))
    return store, pages


def test_committed_snapshot_survives_a_reopen(tmp_path: Path) -> None:
    store, pages = filled(tmp_path)
    assert list(store.pages()) == sorted(pages.items())
    store.close()

    again = open_store(tmp_path)

    assert again.latest() == meta_for(10, pages)
    assert list(again.pages()) == sorted(pages.items())
    assert probe(again.path).sealed


def resident_bytes(path: Path) -> int:
    """Return how much of a file counts as memory of this process."""
    sizes, of_file = [0], False
    for line in Path("/proc/self/smaps").read_text(encoding="utf-8").splitlines():
        first, *others = line.split()
        if not first.endswith(":"):
            of_file = bool(others) and others[-1] == str(path)
        elif of_file and first == "Rss:":
            sizes.append(int(others[0]) << 10)
    return sum(sizes)


def test_snapshot_file_does_not_stay_resident_after_a_read_or_commit(tmp_path: Path) -> None:
    store = open_store(tmp_path)
    pages = dict(page(1, number, 50_000) for number in range(100))
    store.commit(pages.items(), meta_for(10, pages))

    reading = iter(store.pages())
    read = [next(reading) for _ in pages]
    assert resident_bytes(store.path) > 4_000_000
    assert list(reading) == []

    assert resident_bytes(store.path) < 1_000_000
    assert dict(read) == pages

    changed = dict(page(1, number, 50_000, fill=2) for number in range(100))
    store.commit(changed.items(), meta_for(11, changed))

    assert resident_bytes(store.path) < 1_000_000


def test_new_snapshot_store_is_empty_and_passes_the_integrity_check(tmp_path: Path) -> None:
    store = open_store(tmp_path)

    assert store.latest() is None
    assert list(store.pages()) == []
    assert probe(store.path).index == 0


def test_snapshot_commit_updates_adds_and_deletes_only_the_given_pages(tmp_path: Path) -> None:
    store, pages = filled(tmp_path)
    changed, added, gone = page(1, 3, fill=2), page(2, 1), min(pages)

    pages.update([changed, added])
    del pages[gone]
    store.commit([changed, added, (gone, b"")], meta_for(11, pages))

    assert dict(store.pages()) == pages
    assert probe(store.path).index == 11


def test_snapshot_commit_with_a_wrong_index_genesis_or_page_count_changes_nothing(
    tmp_path: Path,
) -> None:
    store, pages = filled(tmp_path)
    extra = page(9, 9)

    with pytest.raises(SnapshotContradictionError, match="cannot follow"):
        store.commit([extra], meta_for(10, pages))
    with pytest.raises(SnapshotContradictionError, match="another genesis"):
        store.commit([extra], meta_for(11, pages, genesis=bytes(32)))
    with pytest.raises(SnapshotContradictionError, match="50 pages and the store would hold 51"):
        store.commit([extra], meta_for(11, pages))

    assert dict(store.pages()) == pages
    assert store.latest() == meta_for(10, pages)


def test_lmdb_map_grows_until_the_snapshot_fits(tmp_path: Path) -> None:
    store = open_store(tmp_path, first_map_size=1 << 16)
    pages = dict(page(1, number, 5_000) for number in range(400))

    store.commit(pages.items(), meta_for(1, pages))

    assert dict(store.pages()) == pages


def test_snapshot_commit_to_a_full_lmdb_map_fails_and_its_changes_go_into_the_next_commit(
    tmp_path: Path,
) -> None:
    store = open_store(tmp_path, first_map_size=1 << 18, most_map_size=1 << 18)
    first = dict([page(1, 1)])
    store.commit(first.items(), meta_for(1, first))
    large = dict(page(2, number, 5_000) for number in range(100))

    with pytest.raises(SnapshotFullError, match="no room"):
        store.commit(large.items(), meta_for(2, first | large))
    assert dict(store.pages()) == first
    assert store.latest() == meta_for(1, first)

    kept = dict(list(large.items())[:5])
    removals = [(key, b"") for key in large if key not in kept]
    store.commit(removals, meta_for(3, first | kept))
    assert dict(store.pages()) == first | kept
    assert probe(store.path).index == 3


def test_commit_to_a_full_disk_fails_and_keeps_the_previous_snapshot(tmp_path: Path) -> None:
    """A file size limit simulates the full disk."""
    store, pages = filled(tmp_path)
    large = dict(page(2, number, 50_000) for number in range(200))
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 20, limits[1]))
    try:
        with pytest.raises(SnapshotFullError):
            store.commit(large.items(), meta_for(11, pages | large))
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)

    assert dict(store.pages()) == pages
    assert store.latest() == meta_for(10, pages)
    assert probe(store.path).index == 10

    store.commit([], meta_for(12, pages | large))
    assert dict(store.pages()) == pages | large


def test_snapshot_copy_matches_its_hash_and_installs_in_another_store(tmp_path: Path) -> None:
    store, pages = filled(tmp_path / "a")
    other = open_store(tmp_path / "b")
    copied = store.copy()
    path, digest, size = copied
    assert blake3(path.read_bytes()).digest() == digest
    assert path.stat().st_size == size <= store.path.stat().st_size
    assert path.stat().st_mode & 0o777 == 0o600

    meta = other.install(path, digest, size)

    assert meta == store.latest() == other.latest()
    assert dict(other.pages()) == pages
    assert not path.exists()
    assert check_seal(other.path).sealed
    more = page(3, 1)
    other.commit([more], meta_for(20, pages | dict([more])))
    assert dict(other.pages()) == pages | dict([more])


def test_snapshot_copy_is_refused_if_it_would_fill_the_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The journal uses the same disk, and a node stops when its journal cannot grow."""
    store, _ = filled(tmp_path)
    there = sorted(tmp_path.iterdir())
    monkeypatch.setattr(
        shutil, "disk_usage", lambda _: SimpleNamespace(total=8 << 30, free=1 << 30)
    )
    with pytest.raises(OSError, match="a copy needs") as raised:
        store.copy()

    assert raised.value.errno == errno.ENOSPC
    assert sorted(tmp_path.iterdir()) == there


def test_snapshot_commit_does_not_use_the_disk_space_reserved_for_the_journal(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store, pages = filled(tmp_path)
    size = store.path.stat().st_size
    large = dict(page(2, number, 50_000) for number in range(200))
    with monkeypatch.context() as patched:
        patched.setattr(
            shutil, "disk_usage", lambda _: SimpleNamespace(total=8 << 30, free=(1 << 30) + 8192)
        )
        with pytest.raises(SnapshotFullError, match="no room to commit"):
            store.commit(large.items(), meta_for(11, pages | large))
    assert store.path.stat().st_size <= size + 8192
    assert store.latest() == meta_for(10, pages)

    store.commit([], meta_for(12, pages | large))
    assert dict(store.pages()) == pages | large


def test_snapshot_copy_with_a_wrong_size_or_hash_is_refused_without_being_opened(
    tmp_path: Path,
) -> None:
    store, pages = filled(tmp_path / "a")

    def must_not_be_called(path: Path) -> None:
        raise AssertionError(path)

    (tmp_path / "b").mkdir()
    other = SnapshotStore(tmp_path / "b", probe=must_not_be_called)
    path, digest, size = store.copy()

    with pytest.raises(SnapshotMismatchError, match="bytes, not"):
        other.install(path, digest, size + 1)
    with pytest.raises(SnapshotMismatchError, match="blake3"):
        other.install(path, bytes(32), size)

    assert other.latest() is None
    assert store.latest() == meta_for(10, pages)


def test_snapshot_copy_of_another_cluster_or_an_older_index_is_refused(tmp_path: Path) -> None:
    store, _ = filled(tmp_path / "a")
    old = store.copy()
    (tmp_path / "b").mkdir()
    foreign = SnapshotStore(tmp_path / "b", probe=probe)
    pages = dict([page(1, 1)])
    foreign.commit(pages.items(), meta_for(99, pages, genesis=bytes(32)))

    with pytest.raises(SnapshotMismatchError, match="another genesis"):
        store.install(*foreign.copy())
    newer = {**dict(store.pages()), **pages}
    store.commit(pages.items(), meta_for(11, newer))
    with pytest.raises(SnapshotMismatchError, match="behind ours"):
        store.install(*old)

    assert dict(store.pages()) == newer


def test_commit_older_than_an_installed_snapshot_is_ignored(tmp_path: Path) -> None:
    store, pages = filled(tmp_path / "a")
    other = open_store(tmp_path / "b")
    first = dict([page(8, 1)])
    other.commit(first.items(), meta_for(1, first))
    other.install(*store.copy())

    late = page(8, 2)
    other.commit([late], meta_for(2, first | dict([late])))

    assert dict(other.pages()) == pages
    assert other.latest() == store.latest()


def test_snapshot_copies_and_reads_are_consistent_during_concurrent_commits(tmp_path: Path) -> None:
    store, pages = filled(tmp_path)
    reached = threading.Event()
    failures: list[BaseException] = []

    def copy_until_done() -> None:
        try:
            while not reached.is_set():
                copied = store.copy()
                assert probe(copied.path).index >= 10
                copied.path.unlink()
                digests(store.pages())
        except BaseException as error:  # noqa: BLE001  # Carried to the test's thread.
            failures.append(error)

    reader = threading.Thread(target=copy_until_done)
    reader.start()
    for index in range(11, 51):
        changes = [page(1, number, 4_000, fill=index) for number in range(index % 7, 50, 7)]
        pages.update(changes)
        store.commit(changes, meta_for(index, pages))
    reached.set()
    reader.join()

    assert failures == []
    assert probe(store.path).index == 50


@pytest.mark.integration
def test_temporary_files_of_a_crash_are_removed_on_open(tmp_path: Path) -> None:
    store, pages = filled(tmp_path)
    store.copy()
    (tmp_path / "state.lmdb.install.new").write_bytes(b"half")
    killed_while_writing = (
        "import os, pathlib, sys; from quorumbook.config.durable_files import write_whole; "
        "os.fsync = os._exit; write_whole(pathlib.Path(sys.argv[1]), b'half')"
    )
    seal = tmp_path / "state.lmdb.seal"
    subprocess.run([sys.executable, "-c", killed_while_writing, seal], check=False)
    assert list(tmp_path.glob("*.seal.new"))
    store.close()

    assert dict(open_store(tmp_path).pages()) == pages
    assert sorted(path.name for path in tmp_path.iterdir()) == [
        "state.lmdb",
        "state.lmdb-lock",
        "state.lmdb.seal",
    ]


def test_snapshot_metadata_round_trips_and_detects_any_flipped_bit() -> None:
    meta = meta_for(5, dict([page(1, 1)]))
    record = meta.encode()
    assert decode_meta(record) == meta

    for bit in range(len(record) * 8):
        damaged = bytearray(record)
        damaged[bit // 8] ^= 1 << bit % 8
        with pytest.raises(ValueError, match=r"its meta record|checksum"):
            decode_meta(bytes(damaged))


@pytest.mark.parametrize("count", [-1, 2, (1 << 31) - 1])
def test_snapshot_metadata_with_a_wrong_count_and_a_valid_checksum_is_refused(count: int) -> None:
    body = bytearray(meta_for(3, {}).encode()[:-4])
    at = body.index((1).to_bytes(4, "little") + (1).to_bytes(4, "little"))
    body[at : at + 4] = count.to_bytes(4, "little", signed=True)
    checksum = google_crc32c.value(bytes(body))

    with pytest.raises(ValueError, match="its meta record"):
        decode_meta(bytes(body) + checksum.to_bytes(4, "little"))


def test_snapshot_page_damaged_after_startup_is_refused_when_read(tmp_path: Path) -> None:
    store, pages = filled(tmp_path)
    store.close()
    value = pages[max(pages)]
    content = bytearray((tmp_path / "state.lmdb").read_bytes())
    content[content.rindex(value) + 5] ^= 1
    (tmp_path / "state.lmdb").write_bytes(content)

    with pytest.raises(SnapshotDamagedError, match="checksum of page"):
        list(snapshot_file.read_pages(tmp_path / "state.lmdb"))
    seal_path(tmp_path / "state.lmdb").unlink()
    with pytest.raises(SnapshotDamagedError, match="--recover"):
        probe(tmp_path / "state.lmdb")


def test_commit_that_the_file_does_not_show_is_reported(tmp_path: Path, monkeypatch) -> None:
    """The journal would drop the entries that only this snapshot has."""
    store = SnapshotStore(tmp_path)
    store.commit([], first := meta_for(1, {}))
    monkeypatch.setattr(snapshot_store, "write_snapshot", lambda *_arguments: None)

    with pytest.raises(SnapshotWriteError, match="does not show the snapshot at index 2"):
        store.commit([], meta_for(2, {}))
    assert store.latest() == first
    store.close()
