"""Elections among nodes whose disks or links stay slow, and what must not suffer from that."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.node.consensus.peers.peer_messages import (
    Gossip,
    PreVote,
    PreVoteRequest,
    RecoveryRequest,
    RecoveryResponse,
    TimeoutNow,
    Vote,
    VoteRequest,
)
from quorumbook.node.consensus.raft.election_backoff import ElectionBackoff
from quorumbook.node.consensus.raft.gossip import NO_DIGEST
from quorumbook.node.consensus.raft.raft_core import CANDIDATE, FOLLOWER
from quorumbook.node.consensus.raft.timing import Timing
from tests.support.consensus.guard_harness import GuardHarness, accepted, append

TIMING = Timing()
STEP = 0.01


def seconds_until_it_asks(harness: GuardHarness) -> float:
    """Return how long the node waits before its next request for pre-votes."""
    began = harness.now
    harness.sync()
    harness.take_sent(PreVoteRequest)
    while not harness.take_sent(PreVoteRequest):
        harness.advance_time(STEP)
        harness.sync()
    return harness.now - began


def stand(harness: GuardHarness, times: int = 1) -> None:
    """Let the node become a candidate so many times in a row. Its last vote is not synced."""
    for _ in range(times):
        seconds_until_it_asks(harness)
        for peer in harness.peers:
            harness.guard.receive(peer, PreVote(harness.core.term + 1, granted=True))
            if harness.core.state == CANDIDATE:
                break
        assert harness.core.state == CANDIDATE


def test_timeout_of_a_candidate_starts_when_its_vote_is_durable() -> None:
    harness = GuardHarness()
    stand(harness)
    for _ in range(200):
        harness.advance_time(STEP)
    harness.sync()
    harness.advance_time(0.1)

    harness.guard.receive(2, Vote(1))

    assert harness.core.is_leader


@pytest.mark.parametrize(("elections", "factor"), [(1, 1), (2, 2), (4, 8), (10, 20 / 0.3)])
def test_timeout_doubles_with_each_lost_election_up_to_a_limit(
    elections: int, factor: float
) -> None:
    harness = GuardHarness()
    stand(harness, elections)

    seconds = seconds_until_it_asks(harness)

    assert factor * TIMING.election_least <= seconds <= factor * TIMING.election_most + STEP


def test_refused_pre_votes_and_earlier_elections_do_not_slow_a_failover() -> None:
    harness = GuardHarness()
    stand(harness, 5)
    seconds_until_it_asks(harness)
    assert max(seconds_until_it_asks(harness) for _ in range(20)) <= TIMING.election_most + STEP

    harness.guard.receive(2, append(9, 1, 0, []))
    assert seconds_until_it_asks(harness) <= TIMING.election_most + STEP
    stand(harness)
    assert seconds_until_it_asks(harness) <= TIMING.election_most + STEP


@pytest.mark.parametrize(("elections", "is_granted"), [(1, True), (2, False)])
def test_only_the_candidate_of_a_long_election_refuses_pre_votes(
    elections: int, *, is_granted: bool
) -> None:
    harness = GuardHarness()
    stand(harness, elections)

    harness.guard.receive(2, PreVoteRequest(harness.core.term + 1, 9, 9))
    harness.sync()

    assert [one.granted for _peer, one in harness.take_sent(PreVote)] == [is_granted]


def is_granted_to(harness: GuardHarness, peer: int, last_index: int) -> bool:
    """Return whether a peer with a log that ends at `last_index` gets a pre-vote."""
    harness.guard.receive(peer, PreVoteRequest(harness.core.term + 1, last_index, 0))
    harness.sync()
    ((_peer, answer),) = harness.take_sent(PreVote)
    return answer.granted


def test_node_gives_way_once_after_a_long_election() -> None:
    harness = GuardHarness()
    stand(harness, 2)
    seconds_until_it_asks(harness)

    assert is_granted_to(harness, 2, last_index=2)
    harness.guard.receive(3, PreVote(harness.core.term + 1, granted=True))
    assert harness.core.state == FOLLOWER
    assert seconds_until_it_asks(harness) == pytest.approx(4 * TIMING.election_most, abs=2 * STEP)

    assert is_granted_to(harness, 2, last_index=2)
    assert seconds_until_it_asks(harness) <= TIMING.election_most + STEP


def test_node_stops_giving_way_to_a_node_whose_connection_ends() -> None:
    harness = GuardHarness()
    stand(harness, 5)
    seconds_until_it_asks(harness)
    assert is_granted_to(harness, 2, last_index=2)

    harness.guard.disconnect(2)

    assert seconds_until_it_asks(harness) <= TIMING.election_most + STEP


def test_candidate_of_a_long_election_asks_a_voter_that_returns() -> None:
    harness = GuardHarness()
    stand(harness, 5)
    harness.sync()
    harness.take_sent(VoteRequest)

    harness.guard.connect(3)
    harness.sync()

    asked = [(peer, one.term) for peer, one in harness.take_sent(VoteRequest)]
    assert asked == [(3, harness.core.term)]


@pytest.mark.parametrize(
    ("vote_seconds", "has_backlog", "hands_over"),
    [(0.01, False, True), (1.0, False, False), (1.0, True, True)],
)
def test_winner_of_a_slow_election_stays_although_its_clock_seems_wrong(
    vote_seconds: float, *, has_backlog: bool, hands_over: bool
) -> None:
    """Over a slow link, the clocks of all others seem to be behind."""
    harness = GuardHarness()
    stand(harness, 5)
    harness.sync()
    harness.advance_time(vote_seconds)
    harness.guard.receive(2, Vote(harness.core.term))
    harness.guard.election.is_second_choice = lambda: True
    harness.guard.election.has_long_backlog = lambda: has_backlog

    for _ in range(round(2 * TIMING.wrong_clock_delay / STEP)):
        harness.sync()
        harness.guard.receive(2, accepted(harness, 2, harness.core.journal.last_index))
        harness.advance_time(STEP)

    assert bool(harness.take_sent(TimeoutNow)) == hands_over


def test_lowest_number_insists_for_a_limited_time_after_a_long_election() -> None:
    harness = GuardHarness()
    stand(harness, 2)
    seconds_until_it_asks(harness)

    assert not is_granted_to(harness, 2, last_index=1)
    harness.advance_time(4 * TIMING.election_most + STEP)
    assert is_granted_to(harness, 2, last_index=1)


def test_winner_of_a_long_election_waits_as_long_for_its_first_answers() -> None:
    harness = GuardHarness()
    stand(harness, 4)
    harness.sync()
    harness.guard.receive(2, Vote(harness.core.term))

    harness.advance_time(7 * TIMING.election_most)
    assert harness.core.is_leader
    harness.advance_time(2 * TIMING.election_most)
    assert harness.core.state == FOLLOWER


def test_winner_of_a_long_election_steps_down_in_time_once_its_followers_have_answered() -> None:
    harness = GuardHarness()
    stand(harness, 4)
    harness.sync()
    harness.guard.receive(2, Vote(harness.core.term))
    harness.advance_time(0.1)
    harness.guard.receive(2, accepted(harness, 2, 1))

    harness.advance_time(2 * TIMING.election_most)

    assert harness.core.state == FOLLOWER


def test_mark_for_a_recovery_is_void_once_the_log_names_other_voters() -> None:
    harness = GuardHarness(recovering=True)
    while not (asked := harness.take_sent(RecoveryRequest)):
        harness.guard.receive(2, append(5, 1, 0, []))
        harness.sync()
        harness.advance_time(0.05)
    answer = RecoveryResponse(term=5, nonce=asked[0][1].nonce, commit=0)
    harness.guard.receive(2, answer)

    harness.guard.recovery.note_new_voters()
    harness.guard.receive(2, answer)
    harness.advance_time(0.05)

    assert harness.guard.recovery.active


def test_vote_does_not_count_once_the_voter_has_connected_again() -> None:
    """The voter may have lost its disk, and with it the vote."""
    harness = GuardHarness(5)
    stand(harness)
    harness.sync()
    harness.guard.receive(2, Vote(1))

    harness.guard.connect(2)
    harness.guard.receive(3, Vote(1))

    assert harness.core.state == CANDIDATE


@pytest.mark.parametrize(("heard", "seconds"), [((2, 3, 4, 5), 0.6), ((2, 3, 4), 20.6)])
def test_node_without_its_disk_outwaits_a_long_election_of_a_silent_voter(
    heard: tuple[int, ...], seconds: float
) -> None:
    harness = GuardHarness(5, recovering=True)
    began = harness.now
    for peer in heard:
        harness.guard.receive(peer, Gossip(1, 0, int(harness.now * 1e9), 0, NO_DIGEST))

    while not harness.take_sent(RecoveryRequest):
        harness.guard.receive(2, append(5, 1, 0, []))
        harness.sync()
        harness.advance_time(0.05)

    assert harness.now - began == pytest.approx(seconds, abs=0.06)


def test_election_neither_votes_nor_stands_while_its_safety_checks_forbid_it() -> None:
    harness = GuardHarness()
    election = harness.guard.election
    election.may_vote = election.may_campaign = lambda: False

    harness.now += 10
    election.heartbeat()
    election.receive_vote_request(2, VoteRequest(5, 9, 4))
    harness.sync()

    assert (harness.take_sent(PreVoteRequest), harness.take_sent(Vote)) == ([], [])


@pytest.fixture
def quiet() -> Iterator[None]:
    """Let no simulated node log."""
    quiet_logs.silence()
    yield
    structlog.reset_defaults()


@pytest.mark.integration
@pytest.mark.usefixtures("quiet")
def test_majority_with_links_of_two_seconds_elects_a_leader_only_with_the_backoff(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    case = Case(6, script="slow-majority")
    result = run_case(case, record=True)
    assert result.held, result.what
    assert any("links" in one.text and "take 2.0 s" in one.text for one in result.timeline)

    monkeypatch.setattr(ElectionBackoff, "record_vote", lambda _backoff: None)

    assert run_case(case).invariant == "a slow majority elects a leader"
