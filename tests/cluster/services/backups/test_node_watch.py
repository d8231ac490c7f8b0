"""A backup of a running node first waits until the journal records the node's commit index."""

import os
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import node_watch
from quorumbook.node.audit.log_tail import LogTail
from quorumbook.node.audit.past_state import JournalEntry
from tests.support.backups import GrowingNode

COMMITTED = 100


def await_on_a_slow_machine(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch, after_read: Callable[[], None]
) -> int:
    """Return the index that the wait has reached. By its clock, each read takes a minute."""
    reached: list[int] = []

    class SlowTail(LogTail):
        def read(self) -> list[JournalEntry]:
            entries = super().read()
            reached.append(self.reached_index)
            after_read()
            return entries

    monkeypatch.setattr(node_watch, "LogTail", SlowTail)
    monkeypatch.setattr(node_watch, "time", Mock(monotonic=lambda: 60 * len(reached)))
    monkeypatch.setattr(node_watch, "_status", lambda *_: Mock(commit_index=COMMITTED))
    node_watch.await_commit_record(Mock(folder=lambda _: node.folder), 1)
    return reached[-1]


def test_long_journal_is_read_to_its_end_with_a_low_priority(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    node.grow(COMMITTED)
    priorities: list[int] = []

    reached = await_on_a_slow_machine(node, monkeypatch, lambda: priorities.append(os.nice(0)))

    assert reached == COMMITTED
    assert len(priorities) > 2
    assert set(priorities) == {19}


def test_record_that_is_written_during_a_slow_read_is_found(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    node.grow(2)

    assert await_on_a_slow_machine(node, monkeypatch, lambda: node.grow(COMMITTED)) == COMMITTED


def test_segment_that_is_deleted_before_it_is_opened_does_not_fail_the_backup(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    node.grow(COMMITTED)
    oldest, open_file = min(node.folder.glob("journal/segment-*")), Path.open

    def delete_and_open(path: Path, mode: str) -> object:
        oldest.unlink(missing_ok=True)
        return open_file(path, mode)

    with monkeypatch.context() as patch:
        patch.setattr(Path, "open", delete_and_open)
        assert await_on_a_slow_machine(node, patch, lambda: None) == COMMITTED
    assert not oldest.exists()


def test_node_that_never_writes_the_record_fails_the_backup(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    node.grow(COMMITTED, commit=COMMITTED - 1)

    with pytest.raises(DeploymentError, match="node 1 has not written entry 100"):
        await_on_a_slow_machine(node, monkeypatch, lambda: None)
