"""Backups, verification and the log's readers meet member lists in journal and snapshot."""

from dataclasses import replace
from pathlib import Path

import pytest

from quorumbook.node.audit.log import entry_findings, log_dump
from quorumbook.node.audit.verify import verify
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.consensus.raft.raft_core import MEMBERS
from quorumbook.node.membership.member_list import Address, Membership
from quorumbook.node.membership.requests import Change, MemberRequest, requested_list
from quorumbook.node.storage.backup import create_backup, restore_backup
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.snapshot_file import read_meta
from quorumbook.node.storage.snapshot_meta import SnapshotMeta, decode_meta
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.data_directories import NO_OP, Log, build_log, write_node

LISTED = requested_list(
    Membership.founding({one: Address(f"node-{one}", 1, 2, 3) for one in (1, 2, 3)}),
    MemberRequest(Change.REPLACE, 0, (3,), Address("node-4", 1, 2, 3), key=5),
)


@pytest.mark.integration
def test_node_with_member_lists_is_sound_and_its_backup_keeps_them(tmp_path: Path) -> None:
    entries = [
        (MEMBERS + LISTED.encode() if payload == NO_OP and index > 1 else payload, index, term)
        for payload, index, term in build_log(60).entries
    ]
    node = write_node(tmp_path / "node", Log(entries), snapshot_at=30)
    store = SnapshotStore(node)
    latest = store.latest()
    assert latest is not None
    pages = list(store.pages())
    store.close()
    (node / "state.lmdb").unlink()
    store = SnapshotStore(node)
    store.commit(pages, replace(latest, membership=LISTED.encode()))
    create_backup(store, DataDirectory(node), tmp_path / "backup")
    store.close()

    restore_backup(tmp_path / "backup", tmp_path / "restored")

    assert verify([node, tmp_path / "restored"]).ok
    meta = read_meta(tmp_path / "restored" / "state.lmdb")
    assert meta is not None
    assert meta.membership == LISTED.encode()
    shown = next(one["member_list"] for one in log_dump(node) if "member_list" in one)
    assert (shown["version"], shown["key"]) == (1, 5)
    assert [(one["host"], one["votes"], one["wanted"]) for one in shown["members"][2:]] == [
        ("node-3", True, "leave"),
        ("node-4", False, "vote"),
    ]


def test_malformed_member_list_in_the_log_is_a_finding() -> None:
    entry = JournalEntry(7, 1, MEMBERS[0], LISTED.encode()[:9])
    assert entry_findings([entry]) == ["entry 7: a member list ends early, after 9 bytes"]


def test_snapshot_has_the_new_format_only_with_a_member_list() -> None:
    plain = SnapshotMeta(9, 3, 2, *(bytes(32),) * 3, 4, 99, bytes(32), ((1, "a:1"),))
    listed = replace(plain, membership=LISTED.encode())
    assert (plain.encode()[:8], listed.encode()[:8]) == (b"QBSNAP01", b"QBSNAP02")
    assert decode_meta(listed.encode()) == listed
    with pytest.raises(ValueError, match="member list"):
        decode_meta(replace(plain, membership=b"x").encode())
