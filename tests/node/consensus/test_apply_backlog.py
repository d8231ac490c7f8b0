"""A node with many entries to apply lets another one lead."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.seed_run import _bury
from quorumbook.node.consensus.apply_backlog import ApplyBacklog
from quorumbook.node.consensus.raft.raft_core import NO_OP
from quorumbook.node.consensus.replica import Replica


@pytest.mark.parametrize(
    ("slices", "left", "is_long"), [(20, 1_200, True), (20, 50, False), (2, 1_200, False)]
)
def test_backlog_is_long_if_it_takes_over_a_second(slices: int, left: int, is_long: bool) -> None:
    backlog = ApplyBacklog(0.0, 0)
    for index in range(1, slices + 1):
        backlog.update(index / 100, index, index + left)
    assert backlog.is_long is is_long


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    """Return three simulated nodes with a leader."""
    quiet_logs.silence()
    made = Cluster(0, 3, (), record=False)
    try:
        while not (made.leading and replica_of(made.leading[0]).ready):
            made.run(0.05)
        yield made
    finally:
        _bury(made)
        structlog.reset_defaults()


def replica_of(host: Host) -> Replica:
    assert host.node is not None
    return host.node.replica


def slow_down(host: Host) -> None:
    """Let a node apply one entry in 10 ms."""
    replica = replica_of(host)
    apply = replica._apply_committed

    def apply_one() -> None:
        apply()
        host.loop.call_later(0.01, apply_one)

    replica._slice_over = lambda: True  # type: ignore[method-assign]
    replica._apply_committed = lambda: None  # type: ignore[method-assign]
    host.loop.run_inside(apply_one)


def lose_leader_after(cluster: Cluster, entries: int) -> None:
    leader = cluster.leading[0]
    for _ in range(entries):
        replica_of(leader)._core.propose(NO_OP)
    cluster.run(0.4)
    leader.kill()


@pytest.mark.integration
def test_follower_with_a_backlog_waits_and_then_hands_over(cluster: Cluster) -> None:
    slow, fast = (one for one in cluster.hosts.values() if one not in cluster.leading)
    slow_down(slow)
    election = replica_of(fast).guard.election
    election._ask_for_pre_votes = lambda: None  # type: ignore[method-assign]  # As if its log were shorter.
    lose_leader_after(cluster, 1_200)

    cluster.run(2)
    assert not cluster.leading
    cluster.run(1.5)
    assert cluster.leading == [fast]
    assert replica_of(fast).ready


@pytest.mark.integration
def test_nodes_that_all_have_a_backlog_elect_one_before_it_ends(cluster: Cluster) -> None:
    followers = [one for one in cluster.hosts.values() if one not in cluster.leading]
    for host in followers:
        slow_down(host)
    lose_leader_after(cluster, 200)

    while not cluster.leading:
        assert all(one.applied_index < one.commit_index for one in map(replica_of, followers))
        cluster.run(0.05)
