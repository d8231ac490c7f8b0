"""Reporting the node's status adds almost no work to its event loop."""

from types import SimpleNamespace
from typing import Any

from quorumbook.node.node_status import NodeStatus
from quorumbook.node.telemetry.readings import Build
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import VenueDriver, address_of, key_of


def test_open_order_count_is_cached_for_one_second() -> None:
    now = [100.0]
    driver = VenueDriver()
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    for command in (c.Deposit(1, 10**9, 1), c.EventCreate(), c.MarketCreate(1), c.MarketOpen(1)):
        driver.execute(command)
    driver.execute(c.buy_yes(1, 1, 100, 1, 1))
    machine: Any = SimpleNamespace(venue=driver.venue)
    nothing: Any = None
    unread = (nothing, nothing, nothing, nothing, nothing, nothing)
    status = NodeStatus(Build("0", "pure"), 1, nothing, machine, *unread, lambda: now[0])
    first = status._venue().open_orders
    driver.execute(c.buy_yes(1, 1, 100, 1, 2))
    soon = status._venue().open_orders
    now[0] += 1.0

    assert (first, soon, status._venue().open_orders) == (1, 1, 2)
