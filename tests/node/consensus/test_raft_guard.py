"""The guard's promises, each against one scripted conversation."""

from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.errors import LogContradictionError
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


def test_entries_of_old_terms_commit_only_behind_one_of_the_current_term() -> None:
    """Figure 8: a quorum holds an entry of an older term, and it is not committed for that."""
    harness = GuardHarness()

    old = figure_eight(harness)

    assert harness.core.commit_index < old
    harness.guard.receive(2, accepted(harness, 2, harness.journal.last_index))
    harness.sync()
    assert harness.core.commit_index == harness.journal.last_index > old


def test_the_script_of_figure_eight_sees_the_mistake_it_is_for() -> None:
    """With the planted mistake the same script commits the old entry."""
    harness = GuardHarness()
    old_terms_commit_by_counting(harness, 2)

    old = figure_eight(harness)

    assert harness.core.commit_index == old


def test_an_answer_to_an_older_term_counts_for_nothing() -> None:
    """A follower's old promise was about a log that has since been replaced."""
    harness = GuardHarness()
    harness.win_election()
    index = harness.core.propose(GROUP)
    harness.sync()

    harness.guard.receive(2, accepted(harness, 2, index)._replace(term=0))
    harness.sync()

    assert harness.core.commit_index < index


def test_the_script_of_old_answers_sees_the_mistake_it_is_for() -> None:
    """With the planted mistake the old answer commits."""
    harness = GuardHarness()
    stale_answers_count(harness)
    harness.win_election()
    index = harness.core.propose(GROUP)
    harness.sync()

    harness.guard.receive(2, accepted(harness, 2, index)._replace(term=0))
    harness.sync()

    assert harness.core.commit_index == index


def test_nothing_is_promised_before_the_journal_is_durable() -> None:
    """Vote requests, votes and acknowledgements wait for the sync that makes them true."""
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


def test_no_answer_names_a_term_that_a_power_loss_could_take_back() -> None:
    """The first heartbeat of a newer term, a chunk of its leader: both wait for that term."""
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


def test_a_slow_disk_does_not_silence_a_follower() -> None:
    """A heartbeat is answered before the sync, and only for what is durable already."""
    harness = GuardHarness()
    harness.guard.receive(2, append(5, 1, 0, []))
    harness.sync()
    harness.take_sent(Appended)
    harness.guard.receive(2, append(5, 1, 0, entries(2, 5)))
    harness.guard.receive(2, append(5, 2, 5, []))
    assert [answer.next_index for _peer, answer in harness.take_sent(Appended)] == [2]
    harness.sync()
    assert [answer.next_index for _peer, answer in harness.take_sent(Appended)] == [3]


def test_a_candidate_asks_for_votes_only_when_its_own_is_durable() -> None:
    """A power loss after the request must not let this node vote again in the term."""
    harness = GuardHarness()
    harness.advance_time(1.0)
    harness.sync()
    harness.guard.receive(2, PreVote(1, granted=True))
    harness.guard.advance()

    assert not harness.take_sent(VoteRequest)
    harness.sync()
    assert [peer for peer, _message in harness.take_sent(VoteRequest)] == [2, 3]


def test_a_vote_survives_a_power_loss() -> None:
    """Whoever voted in a term votes for nobody else in it, ever."""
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


def test_a_leader_counts_itself_only_when_its_own_disk_has_it() -> None:
    """One follower and an unsynced leader are no quorum of three."""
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


def test_two_followers_commit_without_the_leaders_disk() -> None:
    """A leader with a slow disk does not slow the quorum that has it already."""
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


def test_matching_entries_are_never_cut() -> None:
    """A late, shorter message leaves what came behind it."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1)))
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1)))

    assert harness.journal.last_index == 4


def test_conflicting_entries_are_replaced() -> None:
    """What a newer leader has in a place wins over what an older one left there."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1)))
    harness.guard.receive(3, append(2, 2, 1, entries(3, 2)))

    assert [entry[1:] for entry in harness.journal.entries] == [(1, 0), (2, 1), (3, 2)]


def test_a_mismatch_backs_up_by_a_whole_term() -> None:
    """The follower names the start of the run of its term, so that a long tail costs one round."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1, 1, 1, 1)))
    harness.sync()
    harness.take_sent(Appended)

    harness.guard.receive(3, append(3, 6, 2, []))
    harness.sync()

    answer = harness.take_sent(Appended)[-1][1]
    assert (answer.accepted, answer.next_index) == (False, 2)


def test_a_heartbeat_commits_only_what_the_leader_confirmed() -> None:
    """Entries behind the previous one of a message may be another leader's."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1)))

    harness.guard.receive(3, append(2, 2, 1, [], commit=3))

    assert harness.core.commit_index == 2


def test_a_leader_that_contradicts_a_commit_stops_the_replica() -> None:
    """Repairing would lose acknowledged commands."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, entries(2, 1, 1), commit=3))

    with pytest.raises(LogContradictionError):
        harness.guard.receive(3, append(2, 2, 1, entries(3, 2)))
    with pytest.raises(LogContradictionError):
        harness.guard.receive(3, append(2, 3, 2, []))


@pytest.mark.parametrize(
    "message", [append(1, 1, 0, entries(2, 1)), SnapshotOffer(1, 1, 9, 9, bytes(32)), TimeoutNow(1)]
)
def test_a_deposed_leader_is_told_so(message: Message) -> None:
    """A message of an old term changes nothing and is answered with the newer term."""
    harness = GuardHarness()
    harness.guard.receive(3, append(4, 1, 0, []))
    harness.sync()
    harness.take_sent(Appended)

    harness.guard.receive(2, message)
    harness.sync()

    assert harness.take_sent(NewerTerm) == [(2, NewerTerm(4))]
    assert harness.journal.last_index == 1


def test_a_node_that_hears_its_leader_gives_no_pre_vote() -> None:
    """A node that was cut off does not disturb the others when it comes back."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    harness.now += 0.1
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.now += 0.1
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert [message.granted for _peer, message in harness.take_sent(PreVote)] == [False, True]


@pytest.mark.parametrize(("lost", "is_leader"), [(2, True), (3, False)])
def test_a_closed_connection_to_the_leader_shortens_the_wait(lost: int, *, is_leader: bool) -> None:
    """The node gives a pre-vote at once, and asks for one within the random part of its wait."""
    harness = GuardHarness()
    harness.guard.receive(2, append(1, 1, 0, []))
    usual = harness.guard.election.deadline
    harness.guard.election.record_lost_connection(lost)
    harness.guard.receive(3, PreVoteRequest(2, 9, 1))
    harness.sync()

    assert [message.granted for _peer, message in harness.take_sent(PreVote)] == [is_leader]
    assert usual - harness.guard.election.deadline == pytest.approx(0.15 if is_leader else 0)


def test_a_leader_without_a_quorum_steps_down_in_its_term() -> None:
    """Check-quorum: it stops answering, and does not raise the term of those it cannot hear."""
    harness = GuardHarness()
    harness.win_election()
    term = harness.core.term

    harness.advance_time(0.2)
    assert harness.core.is_leader
    harness.advance_time(0.2)

    assert (harness.core.state, harness.core.term) == (FOLLOWER, term)


def test_a_node_whose_clock_is_off_leads_when_nobody_else_does() -> None:
    """Perhaps its log alone has everything; once others have that, too, it hands over."""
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


def test_a_candidate_that_waited_too_long_counts_no_more_votes() -> None:
    """A vote that arrives after the candidate gave up elects nobody."""
    harness = GuardHarness()
    harness.advance_time(1.0)
    harness.sync()
    harness.guard.receive(2, PreVote(1, granted=True))
    assert harness.core.state == CANDIDATE
    harness.advance_time(1.0)

    harness.guard.receive(2, Vote(1))

    assert harness.core.state == FOLLOWER


def test_leadership_is_handed_over_to_a_follower_that_has_everything() -> None:
    """The target is told to campaign only once its log is as long as the leader's."""
    harness = GuardHarness()
    harness.win_election()
    harness.sync()

    assert harness.guard.election.transfer(3)
    assert not harness.take_sent(TimeoutNow)
    harness.guard.receive(3, accepted(harness, 3, harness.journal.last_index))
    harness.guard.heartbeat()

    assert harness.take_sent(TimeoutNow) == [(3, TimeoutNow(harness.core.term))]


def test_a_node_that_differs_tells_its_digest_before_it_may_stop() -> None:
    """Otherwise the others would only see a node that is down."""
    harness = GuardHarness()
    ours, told = b"a" * 32, []
    harness.guard.digest_at = lambda _index: ours
    harness.guard.on_divergence = lambda *_: told.append(harness.take_sent(Gossip))
    harness.take_sent(Gossip)
    for _ in range(2):
        harness.guard.receive(2, Gossip(1, 0, 1, harness.core.applied_index, b"b" * 32))

    assert [[(peer, one.digest) for peer, one in sent] for sent in told] == [[(2, ours)], []]
