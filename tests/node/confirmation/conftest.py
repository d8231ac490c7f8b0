"""A simulated cluster that requires signatures."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster


@pytest.fixture
def cluster() -> Iterator[SignedCluster]:
    """Return three simulated nodes that have stated some entries."""
    quiet_logs.silence()
    made = SignedCluster(0, 3, (), record=False)
    made.prepare()
    made.run(0.1)
    yield made
    for loop in made.network.loops:
        loop.kill()
    for loop in made.network.loops:
        loop.release_pending()
    structlog.reset_defaults()
