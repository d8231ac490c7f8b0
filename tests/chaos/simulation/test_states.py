"""The states of all simulated nodes are compared at the end of a run."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.invariants.venue import SnapshotsRestore
from quorumbook.chaos.simulation.world import ViolationError

pytestmark = pytest.mark.integration


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    """Three nodes that have served clients and are idle."""
    quiet_logs.silence()
    made = Cluster(4, 3, INVARIANTS, record=False)
    made.run(1.0)
    made.stop_clients()
    made.run_until_idle(12.0)
    assert made.converged
    yield made
    for loop in made.network.loops:
        loop.release_pending()
    structlog.reset_defaults()


def test_state_divergence_without_an_event_is_detected(cluster: Cluster) -> None:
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
