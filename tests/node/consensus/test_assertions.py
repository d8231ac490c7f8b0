"""A bug stops the node with an assertion. Wrong input is refused or reported instead."""

import os
import subprocess
import sys
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.node.consensus.errors import JournalDamageError, LogContradictionError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_record import VOTE, Record
from quorumbook.node.consensus.journal.log_alignment import enter_last_term
from quorumbook.node.consensus.peers.peer_messages import (
    TAKING,
    ReadProbe,
    ReadProbed,
    SnapshotAck,
    SnapshotChunk,
)
from quorumbook.node.consensus.raft.snapshot_transfer import SnapshotSender
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.snapshot_port import FileCopy
from tests.node.consensus.test_read_index import ready_leader
from tests.support.consensus.guard_harness import GuardHarness, append, entries
from tests.support.paths import ROOT

COPY = Path("/copy")
COPY_BYTES = 1 << 20


def follower() -> GuardHarness:
    """Return a follower that has applied entry 2, and knows that entry 4 is committed."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1), commit=2))
    harness.sync()
    harness.guard.receive(2, append(1, 2, 1, entries(3, 1, 1, 1), commit=4))
    return harness


def send_copy(harness: GuardHarness, stored_bytes: int) -> None:
    """Begin to send node 2 a copy of COPY_BYTES, of which the disk has `stored_bytes`."""
    harness.disk.write_whole(COPY, bytes(stored_bytes))

    class Port:
        def copy(self, done):
            done(FileCopy(harness.disk, 2, COPY, bytes(32), COPY_BYTES))

        def receive(self, size, blake3):
            raise NotImplementedError

    guard = harness.guard
    sender = SnapshotSender(harness.core, guard.outbound, Port(), Timing(), lambda: harness.now)
    guard.sender = sender
    sender.start(guard.peers[2])


def test_journal_takes_no_second_vote_in_a_term() -> None:
    journal = Journal(Path("/journal"), files=SimulatedDisk(Random(1)))
    journal.save_vote(3, 0)
    journal.save_vote(3, 2)

    for vote in (0, 1):
        with pytest.raises(AssertionError, match="a second vote in term 3"):
            journal.save_vote(3, vote)


def test_stored_term_that_goes_back_is_damage() -> None:
    disk = SimulatedDisk(Random(1))
    journal = Journal(Path("/journal"), files=disk)
    journal.save_vote(3, 2)
    journal._record(Record(VOTE, 1, 2))
    journal.close()

    with pytest.raises(JournalDamageError, match="term 2 follows term 3"):
        Journal(Path("/journal"), files=disk)


def test_pass_stops_if_the_log_has_lost_a_committed_entry() -> None:
    harness = follower()
    harness.journal.truncate_from(4)

    with pytest.raises(AssertionError, match="committed entries are in the log"):
        harness.guard.advance()


def test_node_enters_the_term_of_a_snapshot_that_it_installs() -> None:
    harness = ready_leader()

    harness.core.install(20, harness.core.term + 1)

    assert (harness.core.is_leader, harness.journal.term) == (False, harness.journal.last_term)


def test_journal_whose_last_entry_has_a_later_term_gets_that_term_at_the_start() -> None:
    journal = Journal(Path("/journal"), files=SimulatedDisk(Random(1)))
    journal.save_vote(5, 2)
    journal.reset(20, 6)

    enter_last_term(journal)

    assert (journal.term, journal.vote) == (6, 0)


def test_second_leader_of_a_term_is_reported() -> None:
    harness = ready_leader()

    with pytest.raises(LogContradictionError, match="node 2 and this node both lead term 1"):
        harness.guard.receive(2, append(harness.core.term, 1, 0, []))


@pytest.mark.parametrize(
    ("index", "term", "report"),
    [(2, 1, "ends at 2, and 2 is applied"), (4, 2, "term 2 at committed entry 4, we have 1")],
)
def test_snapshot_that_contradicts_the_committed_log_is_reported(index, term, report) -> None:
    harness = follower()

    with pytest.raises(LogContradictionError, match=report):
        harness.core.install(index, term)
    assert (harness.journal.base_index, harness.journal.last_index) == (1, 5)


def test_committed_entry_of_an_unknown_kind_is_reported() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, [(b"\x7f", 2, 1)], commit=2))

    with pytest.raises(LogContradictionError, match="entry 2 has the unknown kind"):
        harness.sync()


def test_peer_cannot_confirm_a_round_of_reads_before_it_begins() -> None:
    harness = ready_leader()
    answers: list[int | None] = []
    harness.guard.read_index(answers.append)
    harness.guard.advance()
    number = harness.take_sent(ReadProbe)[0][1].number

    harness.guard.receive(2, ReadProbed(harness.core.term, number + 1))
    assert answers == []
    harness.guard.receive(2, ReadProbed(harness.core.term, number))
    assert answers == [harness.core.commit_index]


def test_peer_cannot_acknowledge_bytes_of_a_snapshot_that_were_not_sent() -> None:
    harness = ready_leader()
    send_copy(harness, COPY_BYTES)
    sent = sum(len(chunk.data) for _peer, chunk in harness.take_sent(SnapshotChunk))
    sender, progress = harness.guard.sender, harness.guard.peers[2]

    sender.receive(progress, SnapshotAck(harness.core.term, 1, sent + 1, TAKING))
    assert harness.take_sent(SnapshotChunk) == []
    sender.receive(progress, SnapshotAck(harness.core.term, 1, sent, TAKING))
    assert harness.take_sent(SnapshotChunk)[0][1].offset == sent


def test_copy_that_was_cut_short_ends_its_transfer() -> None:
    harness = ready_leader()
    send_copy(harness, 100)

    assert [len(chunk.data) for _peer, chunk in harness.take_sent(SnapshotChunk)] == [100]
    assert harness.guard.peers[2].transfer is None
    assert not harness.disk.exists(COPY)


_FAULTY_REPLICA = """
import sys
from pathlib import Path
from quorumbook.node.consensus.journal.journal import Journal
from tests.support.consensus.three_replicas import run

append = Journal.append
if sys.argv[2] == "vote":
    Journal.save_vote = lambda *arguments: None
else:  # pysyncobj calls this when a candidate has won.
    Journal.append = lambda self, payload, index, term: append(self, payload, index + term, term)
run(lambda cluster: cluster.commit(b"group"), Path(sys.argv[1]))
print("went on")
"""


@pytest.mark.integration
@pytest.mark.parametrize(
    ("bug", "assertion"), [("vote", "a candidate votes for itself"), ("index", "entry ")]
)
def test_failed_assertion_ends_the_process(tmp_path: Path, bug: str, assertion: str) -> None:
    words = [sys.executable, "-c", _FAULTY_REPLICA, str(tmp_path), bug]
    done = subprocess.run(words, cwd=ROOT, capture_output=True, text=True, check=False)

    assert (done.returncode, done.stdout.count("went on")) == (70, 0), done.stderr
    assert f"AssertionError: {assertion}" in done.stderr


@pytest.mark.integration
def test_node_refuses_to_run_without_assertions(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    words = [sys.executable, "-m", "quorumbook.node", "--config", str(deployment.config_file(1))]
    variables = {**os.environ, "PYTHONOPTIMIZE": "1", "PYTHONDONTWRITEBYTECODE": "1"}
    done = subprocess.run(words, env=variables, capture_output=True, text=True, check=False)

    assert done.returncode == 2
    assert "a node needs its assertions" in done.stderr
