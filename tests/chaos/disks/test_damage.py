"""Damage to a stopped node's files, and the product's reaction to it."""

import shutil
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.disks.damage import (
    PAGE_BYTES,
    Damage,
    DamageKind,
    NothingToDamageError,
    Part,
    Reaction,
    damage_node,
)
from quorumbook.chaos.disks.journal_layout import SEGMENT_HEADER_BYTES, read_layout
from quorumbook.node.audit.directory import read_journal
from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_segment import SEGMENT_HEADER_SIZE
from quorumbook.node.storage.errors import SnapshotDamagedError
from quorumbook.node.storage.probe import probe_file
from tests.support.node.data_directories import build_log, write_node

SEEDS = 250


@pytest.fixture(scope="module")
def stopped(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder of a stopped node: a snapshot, and a journal of several segments."""
    log = build_log(120)
    folder = write_node(tmp_path_factory.mktemp("stopped") / "node", log, snapshot_at=60)
    shutil.rmtree(folder / "journal")
    journal = Journal(folder / "journal", segment_bytes=8_000)
    journal.save_vote(1, 1)
    for entry in log.entries:
        journal.append(*entry)
        if entry[1] % 3 == 0:
            journal.sync()
    journal.commit = log.entries[-1][1]
    journal.close()
    return folder


@pytest.fixture
def folder(stopped: Path, tmp_path: Path) -> Path:
    """Return a copy that may be damaged."""
    return shutil.copytree(stopped, tmp_path / "node")


def contents(folder: Path) -> dict[Path, bytes]:
    """Return every file and its bytes."""
    return {path: path.read_bytes() for path in sorted(folder.rglob("*")) if path.is_file()}


def verdict(folder: Path) -> tuple[bool, bool, int]:
    """Return whether the journal is refused, whether its tail is dropped, and how far it goes."""
    try:
        summary, _ = read_journal(folder / "journal")
    except JournalDamageError:
        return True, False, 0
    return False, summary.torn_tail, summary.last_index


def check_reaction(damage: Damage, folder: Path, whole: int) -> None:
    """Assert that the product reacts as `damage` expects."""
    refused, dropped, reached = verdict(folder)
    message = f"{damage.description}: {damage.reaction} since {damage.why}"
    if damage.reaction is Reaction.REFUSE:
        assert refused, message
    elif damage.reaction is Reaction.TELL:
        assert (refused, dropped) == (False, True), message
    elif damage.reaction is Reaction.START:
        assert (refused, reached) == (False, whole), message


def test_journal_layout_matches_the_files_that_the_product_writes(stopped: Path) -> None:
    segments = read_layout(stopped / "journal")

    assert SEGMENT_HEADER_BYTES == SEGMENT_HEADER_SIZE
    assert len(segments) > 2
    for segment in segments:
        assert segment.records[-1].end == segment.path.stat().st_size
    assert [segment.marked for segment in segments] == [False] * (len(segments) - 1) + [True]


def test_journal_reacts_to_each_kind_of_damage_as_expected(folder: Path) -> None:
    whole = verdict(folder)[2]
    seen = set()
    for seed in range(SEEDS):
        damage = damage_node(folder, Random(seed), part=Part.JOURNAL)
        seen.add((damage.kind, damage.reaction))

        check_reaction(damage, folder, whole)
        damage.undo()

    assert {kind for kind, _ in seen} == set(DamageKind)
    assert {reaction for _, reaction in seen} >= {Reaction.REFUSE, Reaction.TELL, Reaction.START}


@pytest.mark.integration
@pytest.mark.parametrize("kind", list(DamageKind))
def test_sealed_snapshot_with_any_damage_is_refused(folder: Path, kind: DamageKind) -> None:
    for seed in range(2):
        damage = damage_node(folder, Random(seed), part=Part.SNAPSHOT, kind=kind)
        if damage.file.name == "state.lmdb":
            # Without any snapshot, the node replays this journal, which begins at the genesis.
            assert damage.reaction is (
                Reaction.START if kind is DamageKind.REMOVED else Reaction.REFUSE
            )
            with pytest.raises((SnapshotDamagedError, FileNotFoundError)):
                probe_file(damage.file)
        else:
            assert damage.reaction is Reaction.START
            assert probe_file(folder / "state.lmdb").sealed is False
        damage.undo()


def test_damage_changes_only_the_named_file_and_can_be_undone(folder: Path) -> None:
    sound = contents(folder)
    for seed in range(40):
        damage = damage_node(folder, Random(seed))
        damaged = contents(folder)

        differing = {path for path in sound if sound[path] != damaged.get(path)}
        assert differing == {damage.file}
        after = damaged.get(damage.file, b"")
        assert after[: damage.offset] == sound[damage.file][: damage.offset]
        if damage.kind in {DamageKind.FLIPPED_BIT, DamageKind.ZEROED_PAGE}:
            assert damage.length <= PAGE_BYTES
            end = damage.offset + damage.length
            assert after[end:] == sound[damage.file][end:]
        damage.undo()
        assert contents(folder) == sound


def test_same_seed_injects_the_same_file_damage(folder: Path) -> None:
    first = damage_node(folder, Random(5))
    first.undo()

    assert damage_node(folder, Random(5)) == first


def test_damaging_a_missing_part_raises_and_changes_nothing(folder: Path) -> None:
    for path in folder.glob("state.lmdb*"):
        path.unlink()
    before = contents(folder)

    with pytest.raises(NothingToDamageError, match="snapshot"):
        damage_node(folder, Random(1), part=Part.SNAPSHOT)

    assert contents(folder) == before
