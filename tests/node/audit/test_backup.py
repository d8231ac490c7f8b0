"""A backup is complete or refused, and is restored only into an empty directory."""

import random
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest

from quorumbook.node.audit.archive import back_up
from quorumbook.node.audit.verify import verify
from quorumbook.node.storage.backup import (
    MANIFEST_NAME,
    create_backup,
    restore_backup,
    verify_backup,
)
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import BackupDamagedError, BackupError, DirectoryLockedError
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.data_directories import build_log, write_node


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a node's data directory with a snapshot and later journal entries."""
    return write_node(tmp_path_factory.mktemp("node") / "1", build_log(80), snapshot_at=50)


def backup_of(node: Path, destination: Path) -> Path:
    """Back the node up as it does itself, with its store open."""
    store = SnapshotStore(node)
    try:
        create_backup(store, DataDirectory(node), destination)
    finally:
        store.close()
    return destination


@pytest.mark.integration
def test_restored_backup_matches_its_node_and_has_private_file_modes(
    node: Path, tmp_path: Path
) -> None:
    backup = backup_of(node, tmp_path / "backup")
    manifest = verify_backup(backup)

    assert restore_backup(backup, tmp_path / "restored") == manifest

    report = verify([node, tmp_path / "restored"])
    assert report.ok, report.all_findings()
    assert manifest.snapshot_index > 0
    for path in (tmp_path / "restored").rglob("*"):
        assert path.stat().st_mode & 0o777 == (0o700 if path.is_dir() else 0o600)


def test_backup_verification_detects_a_flipped_bit_in_any_file(node: Path, tmp_path: Path) -> None:
    """Bits are flipped at 300 random offsets, and in every byte of the manifest."""
    backup = backup_of(node, tmp_path / "backup")
    files = sorted(path for path in backup.rglob("*") if path.is_file() and path.stat().st_size)
    rng = random.Random(3)
    places = [(path, rng.randrange(path.stat().st_size)) for path in rng.choices(files, k=300)]
    manifest = backup / MANIFEST_NAME
    places += [(manifest, offset) for offset in range(manifest.stat().st_size)]
    for path, offset in places:
        sound = path.read_bytes()
        damaged = bytearray(sound)
        damaged[offset] ^= 1 << rng.randrange(8)
        path.write_bytes(damaged)
        with pytest.raises(BackupDamagedError):
            verify_backup(backup)
        path.write_bytes(sound)
    verify_backup(backup)


def test_backup_verification_lists_missing_extra_and_truncated_files(
    node: Path, tmp_path: Path
) -> None:
    backup = backup_of(node, tmp_path / "backup")
    (backup / "genesis.bin").unlink()
    (backup / "journal" / "extra").write_bytes(b"x")
    state = backup / "state.lmdb"
    state.write_bytes(state.read_bytes()[:-1])

    with pytest.raises(BackupDamagedError) as caught:
        verify_backup(backup)

    text = str(caught.value)
    assert "genesis.bin is missing" in text
    assert "journal/extra is not in the manifest" in text
    assert "state.lmdb has" in text


def test_backup_and_restore_never_overwrite_files(node: Path, tmp_path: Path) -> None:
    """Restoring a damaged backup creates nothing either."""
    backup = backup_of(node, tmp_path / "backup")
    with pytest.raises(BackupError, match="never written over"):
        backup_of(node, backup)

    occupied = tmp_path / "occupied"
    occupied.mkdir()
    (occupied / "precious").write_bytes(b"x")
    with pytest.raises(BackupError, match="not empty"):
        restore_backup(backup, occupied)
    assert [path.name for path in occupied.iterdir()] == ["precious"]

    state = backup / "state.lmdb"
    state.write_bytes(state.read_bytes()[:-1])
    with pytest.raises(BackupDamagedError):
        restore_backup(backup, tmp_path / "target")
    assert not (tmp_path / "target").exists()


def test_backup_without_a_manifest_is_refused(node: Path, tmp_path: Path) -> None:
    """The manifest is written last."""
    backup = backup_of(node, tmp_path / "backup")
    (backup / MANIFEST_NAME).unlink()

    with pytest.raises(BackupError, match="not a finished backup"):
        verify_backup(backup)


@pytest.mark.integration
def test_node_without_a_snapshot_can_be_backed_up(tmp_path: Path) -> None:
    node = write_node(tmp_path / "1", build_log(10))
    store = SnapshotStore(node)
    manifest = create_backup(store, DataDirectory(node), tmp_path / "backup")
    store.close()

    assert manifest.snapshot_index == 0
    assert verify([node, tmp_path / "backup"]).ok


@pytest.mark.integration
def test_offline_backup_is_refused_while_the_node_runs(node: Path, tmp_path: Path) -> None:
    held = DataDirectory(node).locked()
    with pytest.raises(DirectoryLockedError):
        back_up(node, tmp_path / "backup")
    held.unlock()
    manifest = back_up(node, tmp_path / "backup")

    assert manifest == verify_backup(tmp_path / "backup")
    assert not DataDirectory(node).in_use()
    assert verify([node, tmp_path / "backup"]).ok


def test_full_disk_leaves_no_partial_backup_or_restore(
    node: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    backup = backup_of(node, tmp_path / "backup")
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(total=8 << 30, free=10_000))

    with pytest.raises(BackupError, match="make room"):
        restore_backup(backup, tmp_path / "target")
    with pytest.raises(OSError, match="a copy needs"):
        backup_of(node, tmp_path / "second")
    assert [path.name for path in tmp_path.iterdir()] == ["backup"]
