"""Followers get the commit index with the next entries, or in a separate message."""

from quorumbook.node.consensus.peers.peer_messages import Append
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted


def leader_with_a_commit() -> GuardHarness:
    """Return a leader that has committed its newest entry but not sent the commit index."""
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    for peer in harness.peers:
        harness.guard.receive(peer, accepted(harness, peer, harness.journal.last_index))
    index = harness.core.propose(GROUP)
    harness.sync()
    harness.take_sent(Append)
    harness.guard.receive(2, accepted(harness, 2, index))
    harness.guard.advance()
    assert harness.core.commit_index == index
    return harness


def test_commit_index_without_entries_is_deferred_and_sent_once() -> None:
    harness = leader_with_a_commit()
    index = harness.core.commit_index
    assert not harness.take_sent(Append)
    assert harness.guard.unsent_commit_index == index

    harness.guard.send_commit_index(index)

    sent = harness.take_sent(Append)
    assert [peer for peer, _message in sent] == [2, 3]
    assert all((message.entries, message.commit) == ([], index) for _peer, message in sent)
    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(index)
    assert not harness.take_sent(Append)


def test_next_entries_carry_the_commit_index() -> None:
    harness = leader_with_a_commit()
    index = harness.core.commit_index

    harness.core.propose(GROUP)
    harness.guard.advance()

    assert [message.commit for _peer, message in harness.take_sent(Append)] == [index, index]
    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(index)
    assert not harness.take_sent(Append)


def test_commit_index_is_not_pending_for_peers_that_cannot_receive_it() -> None:
    harness = leader_with_a_commit()
    harness.guard.disconnect(2)
    harness.guard.peers[3].next_index = harness.journal.base_index

    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(harness.core.commit_index)

    assert not harness.take_sent(Append)


def test_acknowledgement_after_the_quorum_creates_no_work() -> None:
    harness = leader_with_a_commit()
    index = harness.core.commit_index
    harness.guard.receive(3, accepted(harness, 3, index))
    assert not harness.guard.has_work

    harness.core.propose(GROUP)
    assert harness.guard.has_work, "it is to be sent"
    harness.sync()
    assert not harness.guard.has_work
    harness.guard.receive(3, accepted(harness, 3, index + 1))
    assert harness.guard.has_work, "it is to be committed"
    harness.guard.advance()
    assert harness.core.commit_index == index + 1
    harness.guard.receive(2, accepted(harness, 2, index + 1))
    assert not harness.guard.has_work
