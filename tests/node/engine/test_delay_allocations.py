"""Waiting orders since rules 6: their limits, outages, and damaged snapshots."""

from itertools import count
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.node.confirmation.late_effects import assess
from quorumbook.node.domain import records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES, ONLY_DELAYS
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, Intent, OrderFlag, TimeInForce
from quorumbook.node.engine.orders.delay_allocation import OFFERS_PER_OWNER, OWNERS_PER_ORDER
from quorumbook.node.engine.snapshot.encoder import split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from quorumbook.node.gateway.gateway import Gateway
from quorumbook.node.protocol.encoding import encode_resume
from quorumbook.node.stall_notice import StallNotice
from tests.support.commands import basic as c
from tests.support.commands.rules import TakerDelaySet
from tests.support.engine.venue_driver import (
    SECOND_NS,
    Applied,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)
from tests.support.node.parts import reads_of


class Delayed:
    """A market with a delay of one second, in which account 1 takes."""

    def __init__(self, accounts: int = 3, rules: int = NEWEST_RULES) -> None:
        self.driver, self._names = VenueDriver(genesis(rules_version=rules)), count(1)
        for one in range(1, accounts + 1):
            self.driver.execute(c.AccountOpen(address_of(one), key_of(one)))
            self.driver.execute(c.Deposit(one, 10**11, one))
        delay = TakerDelaySet(1, SECOND_NS)
        for command in (c.EventCreate(), c.MarketCreate(1, 100), delay, c.MarketOpen(1)):
            self.driver.execute(command)

    def offer(self, account: int, price: int = 5_000, times: int = 1) -> None:
        terms = (account, 1, Intent.BUY_NO, 10_000 - price, 1_000)
        orders = (c.Place(*terms, next(self._names)) for _ in range(times))
        self.after(0, *map(self.driver.record, orders))

    def take(self, lots: int = 1_000) -> None:
        terms = (1, 1, Intent.BUY_YES, 9_000, lots, next(self._names), TimeInForce.IOC)
        self.driver.execute(c.PlaceWithTerms(*terms, flags=OrderFlag.MAY_WAIT))

    def after(self, seconds: float, *entries: bytes) -> Applied:
        stamp_ns = self.driver.venue.stamp_ns + int(seconds * SECOND_NS)
        return self.driver.apply_group(c.group(entries, stamp_ns))


def waiting(rules: int = NEWEST_RULES) -> Delayed:
    market = Delayed(rules=rules)
    market.offer(2)
    market.take()
    return market


def reasons(applied: Applied) -> list[int]:
    return [one.detail for one in applied.facts if one.kind == "closed"]


def test_more_new_offers_than_the_fill_limit_do_not_hide_the_maker() -> None:
    market = waiting()
    market.offer(3, 4_900, times=1_001)
    assert [(one.price, one.lots) for one in market.after(2).fills] == [(5_000, 1_000)]


def test_owners_cannot_hide_their_best_offers_among_many_newer_ones() -> None:
    market = Delayed()
    for account in (2, 3):
        market.offer(account)
        market.offer(account, 8_000, times=OFFERS_PER_OWNER + 1)
    market.take(2_000)
    assert [one.price for one in market.after(2).fills] == [5_000, 5_000]


def test_order_meets_a_limited_number_of_owners() -> None:
    market = Delayed(OWNERS_PER_ORDER + 2)
    for account in range(2, OWNERS_PER_ORDER + 3):
        market.offer(account)
    market.take(100_000)
    ended = market.after(2)
    assert (len(ended.fills), reasons(ended)) == (OWNERS_PER_ORDER, [CloseReason.FILL_LIMIT])


def test_maker_has_the_whole_delay_after_an_outage() -> None:
    market = waiting()
    assert market.after(4, encode_resume()).fills == market.after(2.9).fills == []
    assert len(market.after(0.1).fills) == 1


def test_order_expires_after_a_long_outage() -> None:
    assert reasons(waiting().after(32, encode_resume())) == [CloseReason.EXPIRED]


@pytest.mark.parametrize("cause", ["failover", "stall"])
@pytest.mark.parametrize("rules", [6, 7])
def test_short_outage_restarts_delays_and_since_rules_7_pauses_nothing(
    rules: int, cause: str
) -> None:
    market, added = waiting(rules), list[bytes]()
    market.after(0, market.driver.record(c.Configure(Limit.RESUME_SECONDS, 60)))
    machine: Any = market.driver
    gateway: Any = SimpleNamespace(
        command_queue=SimpleNamespace(add_internal=added.append),
        take=lambda _most: None,
        _view=reads_of(machine.venue),
    )
    if cause == "failover":
        Gateway.leadership_gained(gateway, after_long_pause=False)
    else:
        StallNotice(
            machine, gateway, lambda: machine.venue.stamp_ns + 2 * SECOND_NS, int, bool
        ).take(99)

    assert market.after(2, *added).fills == []
    assert assess(machine.venue, machine.log[-1][1], {}).value == 1_000 * 10_000
    assert bool(machine.venue.state.venue_pause.level) == (rules == 6)
    assert market.after(2.9).fills == []
    assert bool(market.after(0.2).fills) == (rules == 7)


@pytest.mark.parametrize(("rules", "flags"), [(6, ONLY_DELAYS), (7, 2), (7, 3)])
def test_resume_with_unknown_flags_is_refused(rules: int, flags: int) -> None:
    assert waiting(rules).after(0, encode_resume(flags)).replies[0].code == Code.UNKNOWN_COMMAND


def test_leader_cannot_keep_an_order_waiting_for_ever() -> None:
    market = waiting()
    assert reasons(market.after(20, encode_resume(), encode_resume())) == []
    assert assess(market.driver.venue, market.driver.log[-1][1], {}).value == 1_000 * 10_000
    assert reasons(market.after(9, encode_resume())) == [CloseReason.EXPIRED]


@pytest.mark.parametrize(
    ("rules", "seconds", "in_flight", "notices"),
    [(6, 1.1, 0, 0), (6, 1.1, 1, 1), (6, 2, 0, 1), (5, 2, 0, 0)],
)
def test_leader_that_has_stalled_says_so_once(
    rules: int, seconds: float, in_flight: int, notices: int
) -> None:
    machine: Any = waiting(rules).driver
    added: list[bytes] = []
    queue = SimpleNamespace(add_internal=added.append)
    gateway: Any = SimpleNamespace(command_queue=queue, take=lambda _most: None)
    notice = StallNotice(
        machine,
        gateway,
        lambda: machine.venue.stamp_ns + int(seconds * 1e9),
        lambda: in_flight,
        bool,
    )
    for _ in range(2):
        notice.take(1_000)
    assert added == [encode_resume()] * notices


@pytest.mark.parametrize("kind", [records.WAITING_ORDER, records.ARRIVAL])
def test_snapshot_with_a_dangling_allocation_is_refused(kind: int) -> None:
    driver = waiting().driver
    kept = [page for page in driver.checkpoint().values.items() if split_key(page[0])[0] != kind]
    with pytest.raises(SnapshotError, match="waiting order"):
        restore(driver.genesis, kept)


def test_order_that_waits_in_a_snapshot_keeps_its_allocation() -> None:
    market = waiting()
    market.offer(3, 4_000)  # This better offer came too late to get a part.
    original, loaded = market.driver, market.driver.restored()
    group = c.group([], original.venue.stamp_ns + 2 * SECOND_NS)

    for driver in (original, loaded):
        driver.apply_group(group)
        assert driver.venue.state.treasury.fills == 1
    assert loaded.venue.digest == original.venue.digest
