"""On a slow link, the leader stays, few bytes wait, and nothing is sent twice."""

from random import Random

import pytest

from quorumbook.node.consensus.peers.peer_handshake import SessionKeys
from quorumbook.node.consensus.peers.peer_messages import (
    NO_PROBE,
    Append,
    Appended,
    PreVote,
    PreVoteRequest,
    RecoveryRequest,
    RecoveryResponse,
    SnapshotChunk,
)
from quorumbook.node.consensus.peers.peer_wire import PeerWire
from quorumbook.node.consensus.raft.send_window import LEAST_BYTES, SendWindow
from quorumbook.node.consensus.raft.timing import Timing
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted, append, entries

TIMING = Timing()
LARGE = GROUP + bytes(20_000)


def leader() -> GuardHarness:
    """Return a leader whose log both followers have."""
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    for peer in harness.peers:
        harness.guard.receive(peer, accepted(harness, peer, harness.journal.last_index))
    harness.sync()
    harness.sent.clear()
    return harness


def follower_on_a_slow_link() -> GuardHarness:
    """Return a follower of node 2 that has been receiving one message for five seconds."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.sync()
    harness.sent.clear()
    for _ in range(50):
        harness.advance_time(0.1)
        harness.guard.receive_part(2)
        harness.sync()
    return harness


def still_receiving(harness: GuardHarness) -> Appended:
    return Appended(harness.core.term, NO_PROBE, 1, accepted=True, recovering=False)


def sent_to(harness: GuardHarness, wanted: int) -> list[int]:
    """Return the indexes of the entries that a peer was sent since the last call."""
    harness.sync()
    messages = [message for peer, message in harness.take_sent(Append) if peer == wanted]
    return [index for message in messages for _payload, index, _term in message.entries]


def campaigns(harness: GuardHarness, after: float) -> bool:
    harness.advance_time(after)
    harness.sync()
    return bool(harness.take_sent(PreVoteRequest))


def test_entry_is_sent_again_only_after_a_refusal() -> None:
    harness = leader()
    index = harness.core.propose(GROUP)
    assert sent_to(harness, 2) == [index]

    harness.now += 60
    harness.sync()
    heartbeat = dict(harness.take_sent(Append))[2]
    assert (heartbeat.previous_index, heartbeat.entries) == (index, [])

    harness.guard.receive(2, accepted(harness, 2, index - 1)._replace(accepted=False))
    assert sent_to(harness, 2) == [index]


def test_large_entry_waits_until_the_follower_has_accepted_a_heartbeat() -> None:
    harness = leader()
    index = harness.core.propose(LARGE)
    harness.guard.connect(2)
    assert sent_to(harness, 2) == []

    harness.guard.receive(2, accepted(harness, 2, index - 1))
    assert sent_to(harness, 2) == [index]


def test_leader_sends_one_window_and_goes_on_after_an_answer() -> None:
    harness = leader()
    indexes = [harness.core.propose(LARGE) for _ in range(20)]
    first = sent_to(harness, 2)
    assert first == indexes[: LEAST_BYTES // len(LARGE) + 1]

    harness.guard.receive(2, accepted(harness, 2, first[-1]))
    assert sent_to(harness, 2)[0] == first[-1] + 1


def test_window_grows_on_a_fast_link_and_shrinks_on_a_slow_one() -> None:
    window, now = SendWindow(), 1.0
    for _round_trip in range(9):
        now += 0.001
        window.acknowledge(window.size, now)
    assert window.size == TIMING.window_bytes

    for _message in range(20):
        now += window.message_size / 100_000
        window.acknowledge(window.message_size, now)
    assert window.size < 2 * 100_000


def test_wire_reports_each_growth_of_an_incomplete_frame_once() -> None:
    keys = b"a" * 32, b"b" * 32
    sender, receiver = PeerWire(SessionKeys(*keys)), PeerWire(SessionKeys(*reversed(keys)))
    frame = b"".join(sender.encode_frame(append(1, 1, 0, entries(2, 1))))

    receiver.receive(frame[:20])
    assert [receiver.take_growth(), receiver.take_growth()] == [True, False]
    receiver.receive(frame[20:30])
    assert receiver.receive(frame[30:])
    assert not receiver.take_growth()


def test_follower_answers_parts_of_a_message_and_supports_no_election() -> None:
    harness = follower_on_a_slow_link()
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert set(harness.take_sent(Appended)) == {(2, still_receiving(harness))}
    assert harness.take_sent(PreVote) == [(3, PreVote(2, granted=False))]
    assert not harness.take_sent(PreVoteRequest)


def test_parts_from_another_node_than_the_leader_delay_no_election() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.now += 0.1
    deadline = harness.guard.election.deadline
    harness.guard.receive_part(3)

    assert harness.guard.election.deadline == deadline


def test_follower_on_a_slow_link_waits_longer_but_lets_others_elect() -> None:
    harness = follower_on_a_slow_link()
    assert not campaigns(harness, TIMING.election_most)
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert harness.take_sent(PreVote) == [(3, PreVote(2, granted=True))]
    assert campaigns(harness, TIMING.slow_link_grace)


def test_closed_connection_starts_an_election_as_soon_on_a_slow_link() -> None:
    harness = follower_on_a_slow_link()
    harness.guard.election.record_lost_connection(2)

    assert campaigns(harness, TIMING.election_most - TIMING.election_least)


def test_short_wait_for_a_part_does_not_make_a_link_slow() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.now += TIMING.heartbeat
    harness.guard.receive_part(2)

    assert campaigns(harness, TIMING.election_most)


def test_leader_stays_while_a_follower_receives_and_commits_nothing_for_it() -> None:
    harness = leader()
    index = harness.core.propose(LARGE)
    for _ in range(10):
        harness.guard.receive(2, still_receiving(harness))
        harness.advance_time(1.0)
        harness.sync()
    assert harness.core.is_leader
    assert harness.core.commit_index < index

    harness.advance_time(TIMING.slow_link_grace)
    assert not harness.core.is_leader


class Copy:
    """A snapshot of one megabyte."""

    index, size, blake3 = 9, 1 << 20, bytes(32)

    def read(self, offset: int, size: int) -> bytes:
        return Random(offset).randbytes(size)

    def close(self) -> None:
        """Nothing to delete."""


@pytest.mark.parametrize("is_receiving", [True, False])
def test_snapshot_is_cancelled_only_if_nothing_arrives(
    monkeypatch: pytest.MonkeyPatch, *, is_receiving: bool
) -> None:
    harness = leader()
    progress = harness.guard.peers[3]
    monkeypatch.setattr(harness.guard.sender._port, "copy", lambda done: done(Copy()))
    harness.guard.sender.start(progress)
    for _ in range(100):
        for peer in harness.peers:
            harness.guard.receive(peer, accepted(harness, peer, 0))
        if is_receiving:
            harness.guard.receive(3, still_receiving(harness))
        harness.advance_time(0.1)

    assert sum(len(chunk.data) for _peer, chunk in harness.take_sent(SnapshotChunk)) == LEAST_BYTES
    assert (progress.transfer is not None) == is_receiving


def test_recovery_accepts_a_late_answer_but_none_for_an_earlier_process() -> None:
    harness = GuardHarness(recovering=True)
    for _ in range(3):
        harness.now += 0.7
        harness.guard.receive(2, append(5, 1, 0, entries(2, 5), commit=2))
        harness.sync()
        harness.guard.heartbeat()
    first, *later = (request.nonce for _peer, request in harness.take_sent(RecoveryRequest))
    assert later

    for nonce, stays in ((first - 1, True), (first, False)):
        harness.guard.receive(2, RecoveryResponse(5, nonce, 2))
        harness.guard.heartbeat()
        assert harness.guard.recovery.active == stays
