"""Data of a newer version is refused as newer, and never as damaged."""

from dataclasses import replace
from pathlib import Path

import google_crc32c
import pytest

from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.config import ConfigError, load_node
from quorumbook.node.audit.archive import back_up, restore_backup
from quorumbook.node.audit.verify import verify
from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.errors import NewerVersionError as NewerJournalError
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_recovery import recover
from quorumbook.node.consensus.journal.journal_segment import SEGMENT_HEADER_SIZE, segment_name
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.records import VENUE, VENUE_RULES_VERSION
from quorumbook.node.storage import snapshot_meta
from quorumbook.node.storage.backup import MANIFEST_NAME, create_backup
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.durable import hash_file
from quorumbook.node.storage.errors import NewerVersionError, SnapshotMismatchError
from quorumbook.node.storage.probe import probe_file
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.data_directories import build_log, write_node

pytestmark = pytest.mark.integration


@pytest.fixture
def node(tmp_path: Path) -> Path:
    """Return a node's data directory with a snapshot and later journal entries."""
    return write_node(tmp_path / "node", build_log(20), snapshot_at=10)


def rewrite_snapshot(node: Path, rules: int, mark: bytes = b"QBSNAP01") -> None:
    """Write the node's next snapshot, with this rules version and these magic bytes."""
    store = SnapshotStore(node)
    latest = store.latest()
    assert latest is not None
    key, value = next(store.pages())
    assert int.from_bytes(key[:2], "big") == VENUE
    at = VENUE_RULES_VERSION
    changed = value[:at] + rules.to_bytes(4, "little") + value[at + 4 :]
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(snapshot_meta, "_MAGIC", mark)
        store.commit([(key, changed)], replace(latest, index=latest.index + 1))
    store.close()


def test_journal_of_a_later_format_is_refused_as_newer(node: Path) -> None:
    """A later format may change everything after the magic bytes.

    If only they differ, the file is damaged.
    """
    segment = node / "journal" / segment_name(1)
    content = segment.read_bytes()

    segment.write_bytes(b"QBJRNL02" + content[8:])
    with pytest.raises(JournalDamageError):
        recover(FileSystem(), node / "journal")

    fields = b"QBJRNL02" + content[8 : SEGMENT_HEADER_SIZE - 4]
    checksum = google_crc32c.value(fields).to_bytes(4, "little")
    for newer in (fields + checksum + b"new records", fields[:40], b"QBJRNL17 something else"):
        segment.write_bytes(newer)
        with pytest.raises(NewerJournalError, match="newer version"):
            recover(FileSystem(), node / "journal")


@pytest.mark.parametrize("mark", [b"QBSNAP01", b"QBSNAP03"])
def test_snapshot_with_later_rules_or_format_is_refused_as_newer(
    mark: bytes, node: Path, tmp_path: Path
) -> None:
    """This holds for the probe, backups, the audit, and a snapshot sent by a peer."""
    rewrite_snapshot(node, NEWEST_RULES + (mark == b"QBSNAP01"), mark)
    snapshot = node / "state.lmdb"

    with pytest.raises(NewerVersionError, match="newer version"):
        probe_file(snapshot)
    with pytest.raises(NewerVersionError):
        back_up(node, tmp_path / "backup")
    report = verify([node, node])
    assert not report.ok
    assert report.agreement is None
    assert all("newer version" in finding for finding in report.all_findings())
    own = SnapshotStore(tmp_path)
    size = snapshot.stat().st_size
    with pytest.raises(SnapshotMismatchError, match="newer version"):
        own.install(snapshot, hash_file(snapshot), size)
    own.close()


def test_backup_of_a_newer_version_is_not_restored(node: Path, tmp_path: Path) -> None:
    back_up(node, tmp_path / "format")
    manifest = tmp_path / "format" / MANIFEST_NAME
    text = manifest.read_bytes().removesuffix(b"\n").rpartition(b"\n")[0]
    later = text.replace(b"quorumbook backup 1", b"quorumbook backup 2")
    manifest.write_bytes(later + f"\n{google_crc32c.value(later):08x}\n".encode())
    rewrite_snapshot(node, NEWEST_RULES + 1)
    store = SnapshotStore(node)
    create_backup(store, DataDirectory(node), tmp_path / "rules")
    store.close()

    for name in ("format", "rules"):
        with pytest.raises(NewerVersionError, match="newer version"):
            restore_backup(tmp_path / name, tmp_path / "restored")
    assert not (tmp_path / "restored").exists()


def test_unknown_setting_is_named_as_possibly_from_a_newer_version(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, 20_000, "dev"))
    file = deployment.config_file(1)
    file.write_text(file.read_text() + "[gateway]\nwarp = 9\n")

    with pytest.raises(ConfigError, match=r"`warp`.*newer version"):
        load_node(file)
