"""A node may start with an empty journal only if it is new or recovering."""

from pathlib import Path

import pytest

from quorumbook.node.consensus.errors import MembersChangedError
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.member_record import MemberRecord
from quorumbook.node.consensus.recovery_marker import RECOVERING_MARKER
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import JournalLostError
from quorumbook.node.storage.first_start import (
    declare_fresh,
    note_started,
    require_votes,
    set_damaged_aside,
)


@pytest.fixture
def directory(tmp_path: Path) -> DataDirectory:
    """Return a data directory that is marked neither fresh nor recovering."""
    made = DataDirectory(tmp_path / "node-1")
    made.create()
    return made


def write_journal(directory: DataDirectory) -> None:
    """Give the node a segment; its content does not matter here."""
    (directory.journal / "segment-00000001.journal").write_bytes(b"votes")


def test_empty_journal_is_accepted_only_in_a_fresh_directory(directory: DataDirectory) -> None:
    with pytest.raises(JournalLostError, match="--recover"):
        require_votes(directory)
    declare_fresh(directory)
    require_votes(directory)


def test_journal_lost_after_the_first_start_is_detected(directory: DataDirectory) -> None:
    declare_fresh(directory)
    write_journal(directory)
    note_started(directory)
    require_votes(directory)
    for segment in directory.journal.iterdir():
        segment.unlink()
    with pytest.raises(JournalLostError):
        require_votes(directory)


def test_setting_damaged_files_aside_marks_the_node_as_recovering(directory: DataDirectory) -> None:
    write_journal(directory)
    (directory.root / "state.lmdb").write_bytes(b"damaged")
    aside = set_damaged_aside(directory)
    assert aside is not None
    assert sorted(path.name for path in aside.iterdir()) == ["journal", "state.lmdb"]
    assert directory.recovering.exists()
    require_votes(directory)


def test_member_list_may_change_after_the_data_is_set_aside(directory: DataDirectory) -> None:
    files, wrong, right = FileSystem(), (3, 4, 5), (1, 2, 3)
    write_journal(directory)
    record = MemberRecord(files, directory.root, wrong)
    record.update(1)
    record.update(2)
    with pytest.raises(MembersChangedError):
        MemberRecord(files, directory.root, right)
    set_damaged_aside(directory)
    MemberRecord(files, directory.root, right)


def test_storage_and_consensus_use_the_same_recovering_marker(directory: DataDirectory) -> None:
    """The two layers may not import each other, so each defines the file name."""
    assert directory.recovering.name == RECOVERING_MARKER
