"""The operator's page has a latency also when the last second had few answers or none."""

from types import SimpleNamespace
from typing import Any

from quorumbook.cluster.services.web.exchange.node_metrics import Measured, RecentLatency


def look(last_second: int, total: int, node: int = 1) -> Measured:
    """Return a leader that has given so many answers."""
    status: Any = SimpleNamespace(node=node)
    return Measured(status, last_second, 0, {}, {0.01: last_second}, {0.01: total})


def test_shortest_time_with_enough_answers_counts() -> None:
    recent = RecentLatency()

    assert recent.of(look(0, 40), 0) == ({0.01: 40}, None)
    assert recent.of(look(1, 45), 6) == ({0.01: 5}, 6)
    assert recent.of(look(0, 60), 12) == ({0.01: 20}, 12)
    assert recent.of(look(9, 150), 18) == ({0.01: 105}, 12)
    assert recent.of(look(500, 900), 24) == ({0.01: 500}, 1)


def test_counts_of_another_leader_an_earlier_run_or_long_ago_are_not_compared() -> None:
    for later, now in ((look(0, 70, node=2), 6), (look(0, 7), 6), (look(0, 70), 3_600)):
        recent = RecentLatency()
        recent.of(look(0, 40), 0)
        assert recent.of(later, now) == (later.latency_total, None)
