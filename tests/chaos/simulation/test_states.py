"""States of simulated nodes: at the end all are one, whatever their events have shown of them."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.invariants.venue import SnapshotsRestore
from quorumbook.chaos.simulation.world import ViolationError


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    """Three nodes that have served clients and come to rest."""
    quiet_logs.silence()
    made = Cluster(4, 3, INVARIANTS, record=False)
    made.run(1.0)
    made.stop_clients()
    made.come_to_rest(12.0)
    assert made.converged
    yield made
    for loop in made.network.loops:
        loop.bury()
    structlog.reset_defaults()


def test_a_difference_that_no_event_has_shown_is_seen(cluster: Cluster) -> None:
    """One number of one account, on one node, at the end of a run."""
    SnapshotsRestore(cluster).ended()
    node = cluster.hosts[2].node
    assert node is not None
    state = node.machine.venue.state
    account = state.account(1)
    assert account is not None
    state.touch(account.page)
    account.stream_sequence += 1

    with pytest.raises(ViolationError, match="node 2 comes to"):
        SnapshotsRestore(cluster).ended()
