"""The benchmark of the state tree still runs."""

from tests.benchmarks.crowds import PING_PONG
from tests.benchmarks.state_tree import measure


def test_fills_that_cancel_each_other_cost_few_bytes() -> None:
    assert 0 < measure(PING_PONG, 2_000).bytes_per_fill < 2
