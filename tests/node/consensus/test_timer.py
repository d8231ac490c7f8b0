"""A replica's timer runs seldom while it is idle, and a late timer causes no election."""

import pytest

from quorumbook.node.consensus.peers.peer_messages import Append, Appended, PreVoteRequest
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.tick_schedule import TickSchedule
from tests.support.consensus.guard_harness import GuardHarness

TIMING = Timing()


def stall(harness: GuardHarness) -> None:
    harness.now += 0.5
    harness.guard.election.record_own_stall()
    harness.advance_time(0)
    harness.sync()


def hear_leader(harness: GuardHarness) -> None:
    journal, stamp_ns = harness.journal, int(harness.now * 1e9)
    harness.guard.receive(2, Append(1, 1, journal.last_index, journal.last_term, 1, stamp_ns, []))
    harness.sync()


def hear_followers(harness: GuardHarness) -> None:
    for peer, progress in harness.guard.peers.items():
        wanted = harness.journal.last_index + 1
        harness.guard.receive(
            peer, Appended(harness.core.term, progress.probe, wanted, True, False)
        )
    harness.advance_time(0)
    harness.sync()


@pytest.fixture
def leader() -> GuardHarness:
    harness = GuardHarness()
    harness.win_election()
    harness.sync()
    hear_followers(harness)
    return harness


def test_stalled_leader_stays_if_its_followers_answer_afterwards(leader: GuardHarness) -> None:
    for _ in range(3):
        stall(leader)
        hear_followers(leader)
        assert leader.core.is_leader


def test_leader_that_is_cut_off_steps_down_although_it_stalls_again(leader: GuardHarness) -> None:
    stall(leader)
    stall(leader)
    assert not leader.core.is_leader


def test_stalled_follower_campaigns_only_if_the_leader_stays_silent() -> None:
    follower = GuardHarness()
    hear_leader(follower)
    stall(follower)
    assert not follower.take_sent(PreVoteRequest)
    stall(follower)
    assert follower.take_sent(PreVoteRequest)


def test_stall_does_not_delay_the_election_after_the_leaders_crash() -> None:
    follower = GuardHarness()
    hear_leader(follower)
    follower.guard.election.record_lost_connection(2)
    stall(follower)
    assert follower.take_sent(PreVoteRequest)


def test_idle_leader_wakes_once_for_each_heartbeat(leader: GuardHarness) -> None:
    schedule, heartbeats = TickSchedule(leader.guard, TIMING), []
    for _ in range(100):
        interval = schedule.next_interval(leader.now)
        hear_followers(leader)
        heartbeats.append(len(leader.take_sent(Append)))
        leader.now += interval

    assert heartbeats[-20:] == [2] * 20
    assert schedule.next_interval(leader.now) == pytest.approx(TIMING.heartbeat, abs=0.002)


def test_idle_follower_sleeps_until_gossip_or_an_election_is_due() -> None:
    follower = GuardHarness()
    schedule = TickSchedule(follower.guard, TIMING)
    assert schedule.next_interval(follower.now) == TIMING.heartbeat / 2
    follower.now += 2
    hear_leader(follower)

    assert schedule.next_interval(follower.now) == pytest.approx(TIMING.gossip, abs=0.002)
    soon_before = follower.guard.election.deadline - 0.04
    assert schedule.next_interval(soon_before) == pytest.approx(0.04, abs=0.002)
    follower.guard.disconnect(3)
    assert schedule.next_interval(soon_before) == TIMING.heartbeat / 2
