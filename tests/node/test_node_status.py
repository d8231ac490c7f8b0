"""Reporting the node's status adds almost no work to its event loop."""

from types import SimpleNamespace
from typing import Any

from quorumbook.node.node_status import NodeStatus
from quorumbook.node.telemetry.readings import Build


def test_open_order_count_is_cached_for_one_second() -> None:
    now = [100.0]
    market = SimpleNamespace(order_count=3)
    archive = SimpleNamespace(current_markets=[1, 2])
    state = SimpleNamespace(markets=[None, market, market], archive=archive)
    machine: Any = SimpleNamespace(venue=SimpleNamespace(state=state))
    nothing: Any = None
    unread = (nothing, nothing, nothing, nothing, nothing)
    status = NodeStatus(Build("0", "pure"), 1, nothing, machine, *unread, lambda: now[0])
    first = status._open_orders()
    market.order_count = 4
    soon = status._open_orders()
    now[0] += 1.0

    assert (first, soon, status._open_orders()) == (6, 6, 8)
