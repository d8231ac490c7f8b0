"""How followers hear of a commit: with the next entries, or soon after in a message of its own."""

from quorumbook.node.consensus.peers.peer_messages import Append
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted


def leader_with_a_commit() -> GuardHarness:
    """Return a leader whose newest entry is committed, which nobody has been told."""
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


def test_a_commit_alone_wakes_no_follower_before_the_reply() -> None:
    """It waits to be told, and is told once."""
    harness = leader_with_a_commit()
    index = harness.core.commit_index
    assert not harness.take_sent(Append)
    assert harness.guard.unsent_commit_index == index

    harness.guard.send_commit_index(index)

    told = harness.take_sent(Append)
    assert [peer for peer, _message in told] == [2, 3]
    assert all((message.entries, message.commit) == ([], index) for _peer, message in told)
    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(index)
    assert not harness.take_sent(Append)


def test_the_next_entries_carry_the_commit() -> None:
    """Then it needs no message of its own."""
    harness = leader_with_a_commit()
    index = harness.core.commit_index

    harness.core.propose(GROUP)
    harness.guard.advance()

    assert [message.commit for _peer, message in harness.take_sent(Append)] == [index, index]
    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(index)
    assert not harness.take_sent(Append)


def test_nobody_waits_for_news_that_cannot_be_sent() -> None:
    """A peer that is gone, or needs a snapshot first, hears of commits later."""
    harness = leader_with_a_commit()
    harness.guard.disconnect(2)
    harness.guard.peers[3].next_index = harness.journal.base_index

    assert not harness.guard.unsent_commit_index
    harness.guard.send_commit_index(harness.core.commit_index)

    assert not harness.take_sent(Append)


def test_an_acknowledgement_means_work_only_if_it_commits_or_lets_entries_go() -> None:
    """Of two followers the first to answer completes the quorum; the second changes nothing."""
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
