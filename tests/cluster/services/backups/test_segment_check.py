"""The running program checks each file of the log once, however the store lists them."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.files import FolderFiles, StoredFile, StoreError
from quorumbook.cluster.services.backups.segment_check import SegmentCheck
from quorumbook.cluster.services.backups.store import Segment, Store, gaps_in, ranges_of
from tests.support.backups import ENTRIES, flip_bit


class _WatchedFiles(FolderFiles):
    """Lists backwards, and records which files are read."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.downloads: list[str] = []
        self.breaks_off = False

    def scan(self, folder: str) -> Iterator[StoredFile]:
        for file in sorted(super().scan(folder), reverse=True):
            yield file
            if self.breaks_off:
                raise StoreError("the listing breaks off")

    def parts(self, name: str) -> Iterator[bytes]:
        self.downloads.append(name)
        return super().parts(name)


@pytest.fixture
def files(tmp_path: Path) -> _WatchedFiles:
    return _WatchedFiles(tmp_path)


@pytest.fixture
def store(files: _WatchedFiles) -> Store:
    signed = Store(files, BackupKey.of_secret(bytes(32), encrypts=False))
    signed.create(b"genesis")
    for first in (0, 10, 20):
        signed.add_segment(ENTRIES[first : first + 10])
    return signed


def test_only_files_of_other_programs_are_read_and_only_once(
    store: Store, files: _WatchedFiles
) -> None:
    check, others = SegmentCheck(store), store.segments()
    check.note_written(store.add_segment(ENTRIES[30:40]))
    for _ in range(3):
        assert ranges_of(check.scan()) == [(1, 40)]
    assert sorted(files.downloads) == [one.name for one in others]
    assert check.file_count == 4


def test_changed_file_is_a_fault_until_it_is_deleted(
    store: Store, files: _WatchedFiles, tmp_path: Path
) -> None:
    check = SegmentCheck(store)
    first, changed, last = check.good_segments()
    flip_bit(tmp_path / changed.name)
    os.utime(tmp_path / changed.name, (1, 1))  # The file system's clock may not have moved yet.
    assert check.good_segments() == check.good_segments() == [first, last]
    assert files.downloads.count(changed.name) == 2

    files.breaks_off = True
    with pytest.raises(StoreError, match="breaks off"):
        check.good_segments()
    assert f"{changed.name} is forged" in check.fault

    files.breaks_off = False
    files.delete([changed.name])
    assert (check.good_segments(), check.fault) == ([first, last], "")


@given(st.lists(st.tuples(st.integers(1, 40), st.integers(0, 9))))
def test_gaps_are_found_in_any_order(spans: list[tuple[int, int]]) -> None:
    segments = [Segment(first, first + more, "") for first, more in spans]
    stored = {index for one in segments for index in range(one.first, one.last + 1)}
    gaps = gaps_in(ranges_of(segments), 1, 50)
    missing = [index for first, last in gaps for index in range(first, last + 1)]
    assert missing == sorted(set(range(1, 51)) - stored)
    assert ranges_of(segments) == ranges_of(sorted(segments))
