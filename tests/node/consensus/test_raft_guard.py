"""The safety and election rules of `RaftGuard`, each tested with scripted messages."""

from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.errors import LogContradictionError
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    Appended,
    Gossip,
    Message,
    NewerTerm,
    PreVote,
    PreVoteRequest,
    SnapshotAck,
    SnapshotChunk,
    SnapshotOffer,
    TimeoutNow,
    Vote,
    VoteRequest,
)
from quorumbook.node.consensus.raft.raft_core import CANDIDATE, FOLLOWER
from tests.support.consensus.guard_harness import GROUP, GuardHarness, accepted, append, entries
from tests.support.consensus.guard_mutants import old_terms_commit_by_counting, stale_answers_count


def figure_eight(harness: GuardHarness) -> int:
    """Lead, lose, lead again; a quorum holds only the old term's entry; return its index."""
    harness.win_election()
    old = harness.core.propose(GROUP)
    harness.sync()
    harness.guard.receive(3, NewerTerm(harness.core.term + 1))
    assert not harness.core.is_leader
    harness.win_election()
    harness.sync()
    harness.guard.receive(2, accepted(harness, 2, old))
    harness.sync()
    return old


def test_old_term_entry_commits_only_with_an_entry_of_the_current_term() -> None:
    """Figure 8 of the Raft paper."""
    harness = GuardHarness()

    old = figure_eight(harness)

    assert harness.core.commit_index < old
    harness.guard.receive(2, accepted(harness, 2, harness.journal.last_index))
    harness.sync()
    assert harness.core.commit_index == harness.journal.last_index > old


def test_figure_eight_script_detects_its_planted_bug() -> None:
    harness = GuardHarness()
    old_terms_commit_by_counting(harness, 2)

    old = figure_eight(harness)

    assert harness.core.commit_index == old


def test_acknowledgement_from_an_older_term_is_ignored() -> None:
    harness = GuardHarness()
    harness.win_election()
    index = harness.core.propose(GROUP)
    harness.sync()

    harness.guard.receive(2, accepted(harness, 2, index)._replace(term=0))
    harness.sync()

    assert harness.core.commit_index < index


def test_stale_acknowledgement_script_detects_its_planted_bug() -> None:
    harness = GuardHarness()
    stale_answers_count(harness)
    harness.win_election()
    index = harness.core.propose(GROUP)
    harness.sync()

    harness.guard.receive(2, accepted(harness, 2, index)._replace(term=0))
    harness.sync()

    assert harness.core.commit_index == index


def test_votes_and_acknowledgements_wait_for_the_journal_sync() -> None:
    harness = GuardHarness()

    harness.guard.receive(2, VoteRequest(5, 9, 4))
    harness.guard.advance()
    assert not harness.take_sent(Vote)
    harness.sync()
    assert harness.take_sent(Vote) == [(2, Vote(5))]

    harness.guard.receive(2, append(5, 1, 0, entries(2, 5)))
    harness.guard.advance()
    assert not harness.take_sent(Appended)
    harness.sync()
    assert [answer.next_index for _peer, answer in harness.take_sent(Appended)] == [3]


def test_replies_in_a_new_term_wait_until_the_term_is_durable() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(7, 1, 0, []))
    harness.guard.receive(2, SnapshotOffer(7, 1, 9, 9, bytes(32)))
    harness.guard.receive(2, SnapshotChunk(7, 1, 0, b"1234"))
    harness.guard.advance()
    assert harness.sent == []

    harness.sync()

    assert [message.term for _peer, message in harness.take_sent(Appended)] == [7]
    assert [message.term for _peer, message in harness.take_sent(SnapshotAck)] == [7]
    harness.guard.receive(2, append(7, 1, 0, []))
    assert len(harness.take_sent(Appended)) == 1, "the next one is answered at once"


def test_follower_answers_heartbeats_while_its_sync_is_pending() -> None:
    """The answer acknowledges only the entries that are already durable."""
    harness = GuardHarness()
    harness.guard.receive(2, append(5, 1, 0, []))
    harness.sync()
    harness.take_sent(Appended)
    harness.guard.receive(2, append(5, 1, 0, entries(2, 5)))
    harness.guard.receive(2, append(5, 2, 5, []))
    assert [answer.next_index for _peer, answer in harness.take_sent(Appended)] == [2]
    harness.sync()
    assert [answer.next_index for _peer, answer in harness.take_sent(Appended)] == [3]


def test_candidate_requests_votes_only_after_its_own_vote_is_durable() -> None:
    harness = GuardHarness()
    harness.advance_time(1.0)
    harness.sync()
    harness.guard.receive(2, PreVote(1, granted=True))
    harness.guard.advance()

    assert not harness.take_sent(VoteRequest)
    harness.sync()
    assert [peer for peer, _message in harness.take_sent(VoteRequest)] == [2, 3]


def test_vote_survives_a_power_loss() -> None:
    disk = SimulatedDisk(Random(3))
    harness = GuardHarness(disk=disk)
    harness.guard.receive(2, VoteRequest(7, 9, 4))
    harness.sync()
    assert harness.take_sent(Vote) == [(2, Vote(7))]
    disk.lose_power()

    again = GuardHarness(disk=disk)
    again.guard.receive(3, VoteRequest(7, 99, 6))
    again.sync()

    assert again.core.term == 7
    assert not again.take_sent(Vote)


def test_leader_counts_itself_for_the_quorum_only_after_its_sync() -> None:
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    index = harness.core.propose(GROUP)
    harness.guard.advance()
    assert harness.take_sent(Append), "entries leave before the leader's own sync"

    harness.guard.receive(2, accepted(harness, 2, index))
    harness.guard.advance()
    assert harness.core.commit_index < index
    harness.sync()
    assert harness.core.commit_index == index


def test_two_followers_commit_before_the_leaders_sync() -> None:
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    index = harness.core.propose(GROUP)
    harness.guard.advance()

    harness.guard.receive(2, accepted(harness, 2, index))
    harness.guard.receive(3, accepted(harness, 3, index))
    harness.guard.advance()

    assert harness.core.commit_index == index
    assert harness.journal.synced_index < index


def test_delayed_shorter_append_does_not_truncate_matching_entries() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1)))
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1)))

    assert harness.journal.last_index == 4


def test_conflicting_entries_are_replaced_by_the_newer_leaders() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1)))
    harness.guard.receive(3, append(2, 2, 1, entries(3, 2)))

    assert [entry[1:] for entry in harness.journal.entries] == [(1, 0), (2, 1), (3, 2)]


def test_log_mismatch_backs_up_by_a_whole_term() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1, 1, 1)))
    harness.sync()
    harness.take_sent(Appended)

    harness.guard.receive(3, append(3, 6, 2, []))
    harness.sync()

    answer = harness.take_sent(Appended)[-1][1]
    assert (answer.accepted, answer.next_index) == (False, 2)


def test_heartbeat_commits_only_entries_that_match_the_leaders_log() -> None:
    """Entries after the heartbeat's previous index may be from another leader."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1)))

    harness.guard.receive(3, append(2, 2, 1, [], commit=3))

    assert harness.core.commit_index == 2


def test_append_that_contradicts_a_committed_entry_stops_the_replica() -> None:
    """Overwriting the entry would lose acknowledged commands."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1), commit=3))

    with pytest.raises(LogContradictionError):
        harness.guard.receive(3, append(2, 2, 1, entries(3, 2)))
    with pytest.raises(LogContradictionError):
        harness.guard.receive(3, append(2, 3, 2, []))


@pytest.mark.parametrize(
    "message", [append(1, 1, 0, entries(2, 1)), SnapshotOffer(1, 1, 9, 9, bytes(32)), TimeoutNow(1)]
)
def test_message_from_a_deposed_leader_is_answered_with_the_newer_term(message: Message) -> None:
    harness = GuardHarness()
    harness.guard.receive(3, append(4, 1, 0, []))
    harness.sync()
    harness.take_sent(Appended)

    harness.guard.receive(2, message)
    harness.sync()

    assert harness.take_sent(NewerTerm) == [(2, NewerTerm(4))]
    assert harness.journal.last_index == 1


def test_pre_vote_is_denied_while_the_leader_is_active() -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.now += 0.1
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.now += 0.1
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert [message.granted for _peer, message in harness.take_sent(PreVote)] == [False, True]


@pytest.mark.parametrize(("lost", "is_leader"), [(2, True), (3, False)])
def test_closed_connection_to_the_leader_shortens_the_election_timeout(
    lost: int, *, is_leader: bool
) -> None:
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    usual = harness.guard.election.deadline
    harness.guard.election.record_lost_connection(lost)
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert [message.granted for _peer, message in harness.take_sent(PreVote)] == [is_leader]
    assert usual - harness.guard.election.deadline == pytest.approx(0.15 if is_leader else 0)


def test_leader_without_a_quorum_steps_down_and_keeps_its_term() -> None:
    harness = GuardHarness()
    harness.win_election()
    term = harness.core.term

    harness.advance_time(0.2)
    assert harness.core.is_leader
    harness.advance_time(0.2)

    assert (harness.core.state, harness.core.term) == (FOLLOWER, term)


def test_node_with_a_skewed_clock_campaigns_last_and_transfers_leadership() -> None:
    """The node must be able to win, because it may be the only node with the complete log."""
    harness = GuardHarness()
    harness.guard.election.is_second_choice = lambda: True
    harness.advance_time(1.0)
    harness.advance_time(1.0)
    harness.sync()
    assert not harness.take_sent(PreVoteRequest)

    harness.advance_time(1.0)
    harness.win_election()
    harness.guard.receive(3, accepted(harness, 3, harness.journal.last_index))
    harness.advance_time(0.1)

    assert [peer for peer, _message in harness.take_sent(TimeoutNow)] == [3]


def test_vote_after_the_election_timeout_is_ignored() -> None:
    harness = GuardHarness()
    harness.advance_time(1.0)
    harness.sync()
    harness.guard.receive(2, PreVote(1, granted=True))
    assert harness.core.state == CANDIDATE
    harness.sync()
    harness.advance_time(1.0)

    harness.guard.receive(2, Vote(1))

    assert harness.core.state == FOLLOWER


def test_leadership_transfer_waits_until_the_target_has_caught_up() -> None:
    harness = GuardHarness()
    harness.win_election()
    harness.sync()

    assert harness.guard.election.transfer(3)
    assert not harness.take_sent(TimeoutNow)
    harness.guard.receive(3, accepted(harness, 3, harness.journal.last_index))
    harness.guard.heartbeat()

    assert harness.take_sent(TimeoutNow) == [(3, TimeoutNow(harness.core.term))]


def test_diverged_node_sends_its_digest_before_stopping() -> None:
    """Otherwise the others would only see a node that is down."""
    harness = GuardHarness()
    ours, gossip_sent = b"a" * 32, []
    harness.guard.digest_at = lambda _index: ours
    harness.guard.on_divergence = lambda *_: gossip_sent.append(harness.take_sent(Gossip))
    harness.take_sent(Gossip)
    for _ in range(2):
        harness.guard.receive(2, Gossip(1, 0, 1, harness.core.applied_index, b"b" * 32))

    assert [[(peer, one.digest) for peer, one in sent] for sent in gossip_sent] == [[(2, ours)], []]


@pytest.mark.parametrize("where", ["heartbeat", "entry"])
@pytest.mark.parametrize(
    ("limit_s", "ahead_s", "is_taken"), [(0, 3_600, True), (5, 4, True), (5, 6, False)]
)
def test_append_with_a_time_too_far_ahead_is_ignored(
    where: str, limit_s: int, ahead_s: int, *, is_taken: bool
) -> None:
    harness = GuardHarness()
    harness.guard.ahead_limit_ns = limit_s * 10**9
    stamp_ns = int((harness.now + ahead_s) * 10**9)
    group = b"\x00" + build_entry([], 0, stamp_ns if where == "entry" else 0)
    last = harness.journal.last_index
    message = append(1, last, harness.journal.last_term, [(group, last + 1, 1)])

    harness.guard.receive(2, message._replace(stamp_ns=stamp_ns if where == "heartbeat" else 0))

    assert (harness.journal.last_index - last, harness.core.leader == 2) == (is_taken, is_taken)
    assert harness.guard.early_messages == (not is_taken)
