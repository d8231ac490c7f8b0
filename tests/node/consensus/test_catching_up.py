"""Follower catch-up: lost disks, snapshot transfer, log retention and digest comparison."""

from quorumbook.node.consensus.peers.peer_messages import (
    TAKING,
    UNWANTED,
    Append,
    Appended,
    Gossip,
    RecoveryRequest,
    RecoveryResponse,
    SnapshotAck,
    SnapshotChunk,
    SnapshotOffer,
    Vote,
    VoteRequest,
)
from quorumbook.node.consensus.raft.outgoing_transfer import OutgoingTransfer
from quorumbook.node.consensus.raft.timing import Timing
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted, append, entries


def test_node_that_lost_its_disk_does_not_vote_until_caught_up() -> None:
    harness = GuardHarness(recovering=True)
    harness.guard.receive(3, VoteRequest(5, 9, 4))
    harness.sync()
    assert harness.core.term == 5
    assert not harness.take_sent(Vote)

    harness.guard.receive(2, append(5, 1, 0, entries(2, 5)))
    harness.sync()
    assert harness.take_sent(Appended)[-1][1].recovering
    harness.advance_time(0.7)
    nonce = harness.take_sent(RecoveryRequest)[0][1].nonce
    harness.guard.receive(2, RecoveryResponse(5, nonce, 2))
    harness.advance_time(0.1)
    assert harness.guard.recovery.active, "entry 2 is not committed here yet"

    harness.guard.receive(2, append(5, 2, 5, [], commit=2))
    harness.sync()
    harness.advance_time(0.1)
    assert not harness.guard.recovery.active
    harness.guard.receive(3, VoteRequest(6, 9, 5))
    harness.sync()
    assert harness.take_sent(Vote) == [(3, Vote(6))]


def test_recovering_follower_does_not_count_for_a_quorum() -> None:
    """The follower may have acknowledged other entries before it lost its disk."""
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    index = harness.core.propose(GROUP)
    harness.sync()

    harness.guard.receive(2, accepted(harness, 2, index)._replace(recovering=True))
    harness.sync()

    assert harness.core.commit_index < index


def test_gap_between_snapshot_chunks_aborts_the_transfer() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1)))
    harness.sync()
    harness.guard.receive(2, SnapshotOffer(1, 7, 50, 20, bytes(32)))
    harness.guard.receive(2, SnapshotChunk(1, 7, 0, b"x" * 8))
    harness.guard.receive(2, SnapshotChunk(1, 7, 9, b"x" * 8))

    states = [(answer.offset, answer.state) for _peer, answer in harness.take_sent(SnapshotAck)]
    assert states == [(8, TAKING), (2, UNWANTED)]
    assert harness.core.commit_index == 1


def test_different_digests_at_the_same_index_are_reported() -> None:
    harness = GuardHarness()
    harness.guard.digest_at = lambda index: bytes([index]) * 32
    found: list[tuple[int, int]] = []
    harness.guard.on_divergence = lambda peer, index, _ours, _theirs: found.append((peer, index))

    harness.guard.receive(2, Gossip(0, 0, 0, 1, b"\x01" * 32))
    harness.guard.receive(3, Gossip(0, 0, 0, 2, b"\x09" * 32))
    assert not found
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1), commit=2))
    harness.sync()
    harness.advance_time(0.2)

    assert found == [(3, 2)]


def test_compaction_keeps_a_margin_and_the_entries_that_a_lagging_peer_needs() -> None:
    harness = GuardHarness(timing=Timing(margin_bytes=3 * len(GROUP), hold_bytes=200))
    harness.guard.receive(2, append(1, 1, 0, entries(2, *[1] * 20), commit=21))
    harness.sync()
    harness.guard.drop_before(15)
    assert harness.journal.base_index == 12

    harness.guard.peers[3].hold_index = 14
    harness.guard.drop_before(20)
    assert harness.journal.base_index == 12
    harness.guard.receive(2, append(1, 21, 1, entries(22, *[1] * 30), commit=51))
    harness.guard.drop_before(20)
    assert harness.journal.base_index == 17, "too much is held: the peer starts over"


def leader_with_a_snapshot_under_way(timing: Timing) -> GuardHarness:
    """Return a leader that keeps its log from entry 1 on for node 3, which takes a snapshot."""
    harness = GuardHarness(timing=timing)
    harness.win_election()
    harness.sync()
    harness.guard.sender.start(harness.guard.peers[3])
    harness.guard.peers[
        3
    ].hold_index = harness.journal.base_index  # There is no snapshot to copy here.
    return harness


def commit_and_compact(harness: GuardHarness, count: int) -> None:
    """Commit `count` entries on nodes 1 and 2, then compact the log."""
    for _ in range(count):
        harness.core.propose(GROUP)
    harness.sync()
    harness.guard.receive(2, accepted(harness, 2, harness.journal.last_index))
    harness.sync()
    harness.guard.drop_before(harness.core.commit_index)


def test_log_is_kept_for_a_peer_that_disconnects_while_loading_a_snapshot() -> None:
    harness = leader_with_a_snapshot_under_way(
        Timing(margin_bytes=0, frame_bytes=5 * (len(GROUP) + 16), window_bytes=1)
    )
    commit_and_compact(harness, 5)
    harness.guard.disconnect(3)
    loaded = harness.journal.last_index
    commit_and_compact(harness, 20)
    assert harness.journal.base_index == 1

    harness.guard.connect(3)
    harness.take_sent(Append)
    harness.guard.advance()
    ((_peer, asked),) = [one for one in harness.take_sent(Append) if one[0] == 3]
    assert (asked.previous_index, asked.entries) == (harness.journal.last_index, [])
    progress = harness.guard.peers[3]
    rejected = Appended(
        harness.core.term, progress.probe, loaded + 1, accepted=False, recovering=True
    )
    harness.guard.receive(3, rejected)
    harness.guard.advance()
    ((_peer, sent),) = [one for one in harness.take_sent(Append) if one[0] == 3]
    assert (sent.previous_index, len(sent.entries)) == (loaded, 5)
    assert progress.transfer is None

    harness.guard.receive(3, accepted(harness, 3, loaded + 5)._replace(recovering=True))
    commit_and_compact(harness, 1)
    assert harness.journal.base_index == loaded + 5, "what it has need not stay"


def test_log_is_not_kept_for_a_peer_that_refuses_the_snapshot() -> None:
    """The peer's disk is full. The leader's may be nearly full too, so it must compact."""
    harness = leader_with_a_snapshot_under_way(Timing(margin_bytes=0))
    progress = harness.guard.peers[3]
    transfer = progress.transfer = OutgoingTransfer(7, harness.now)
    commit_and_compact(harness, 5)
    assert harness.journal.base_index == 1, "it may still take the snapshot"

    refusal = SnapshotAck(harness.core.term, transfer.number, 1, UNWANTED)
    harness.guard.receive(3, refusal)
    commit_and_compact(harness, 5)

    assert harness.journal.base_index == harness.core.commit_index


def test_log_retention_for_a_disconnected_peer_is_limited_by_time_and_size() -> None:
    for timing in (Timing(margin_bytes=0), Timing(margin_bytes=0, hold_bytes=10 * len(GROUP))):
        harness = leader_with_a_snapshot_under_way(timing)
        harness.guard.disconnect(3)
        commit_and_compact(harness, 5)
        assert harness.journal.base_index == 1
        if timing.hold_bytes == Timing().hold_bytes:
            harness.now += timing.hold_seconds + 1
        commit_and_compact(harness, 10)
        assert harness.journal.base_index == harness.core.commit_index
