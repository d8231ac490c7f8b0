"""The published data of a batch has only what its fills have changed."""

from tests.benchmarks.crowds import PING_PONG
from tests.cluster.services.settlement.state_tree.batch_costs import bytes_a_fill


def test_fills_that_cancel_each_other_cost_few_bytes() -> None:
    assert 0 < bytes_a_fill(PING_PONG, 2_000) < 2
