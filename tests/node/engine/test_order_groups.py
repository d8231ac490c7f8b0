"""Order groups: work per log entry, snapshots and audits."""

import pytest

from quorumbook.node.audit.canonical import CanonicalState, read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import AccountMode, CloseReason, TimeInForce
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.engine.comparison import VenuePair, check_conserved
from tests.support.engine.venue_driver import Applied, VenueDriver, genesis

BUDGET = 16
ORDERS = 40


def grouped(price: int, name: int, lots: int = 1) -> c.PlaceWithTerms:
    """Return a bid of account 1 in its group 1."""
    return c.PlaceWithTerms(1, 1, 1, price, lots, name, TimeInForce.GTC, group=1)


@pytest.fixture
def driver() -> VenueDriver:
    """Return a venue in which account 1 has 40 bids in a group of 100 lots."""
    pair = VenuePair(genesis(sweep_items_per_group=BUDGET))
    pair.open_account(AccountMode.NET, 10**12)
    pair.open_account(AccountMode.NET, 10**12)
    pair.execute(c.EventCreate())
    pair.open_market(1)
    pair.execute(o.OrderGroupSet(1, 1, 100))
    for number in range(1, ORDERS + 1):
        pair.execute(grouped(4_000 + number, number))
    pair.check()
    return pair.engine


def closed(applied: Applied) -> int:
    """Return how many orders a log entry closed because of their order group."""
    reason = CloseReason.ORDER_GROUP
    return sum(fact.kind == "closed" and fact.detail == reason for fact in applied.facts)


def swept(driver: VenueDriver, applied: Applied) -> list[int]:
    """Finish all background jobs. Return the orders closed in `applied` and each later entry."""
    counts = [closed(applied)]
    while driver.venue.work_pending:
        counts.append(closed(driver.apply_records([])))
        check_conserved(driver)
    return counts


def test_triggered_order_group_cancels_a_limited_number_of_orders_per_log_entry(
    driver: VenueDriver,
) -> None:
    _, applied = driver.try_execute(o.OrderGroupTrigger(1, 1))
    assert swept(driver, applied) == [16, 16, 8]
    assert driver.cash(1) == (10**12, 0)


def test_order_placed_after_an_order_group_reset_is_not_cancelled(driver: VenueDriver) -> None:
    """Older orders that the job has not reached yet do not trade."""
    driver.execute(o.OrderGroupTrigger(1, 1))
    driver.execute(o.OrderGroupReset(1, 1))
    driver.execute(grouped(4_000, 99))
    ask = c.Place(2, 1, 3, 6_000, 5, 1)
    reply, applied = driver.try_execute(ask)
    assert (reply.code, reply.filled) == (Code.OK, 1)
    assert sum(swept(driver, applied)) <= ORDERS
    assert driver.cash(1) == (10**12 - 4_000, 0)


def test_repeated_order_group_triggers_queue_one_job(driver: VenueDriver) -> None:
    again = [o.OrderGroupTrigger(1, 1), o.OrderGroupReset(1, 1)] * 9
    applied = driver.apply_commands(again)
    assert len(driver.venue.state.jobs.all()) == 1
    assert swept(driver, applied) == [16, 16, 8]


def test_jobs_with_nothing_to_do_count_against_the_work_budget(driver: VenueDriver) -> None:
    driver.execute(c.CancelAll(1))
    commands: list[c.Command] = []
    for name in range(100, 140):
        commands += [grouped(4_000, name), o.OrderGroupTrigger(1, 1), o.OrderGroupReset(1, 1)]
        commands.append(c.Cancel(1, 1, 0, name))
    driver.apply_commands(commands)
    counts = [len(driver.venue.state.jobs.all())]
    while driver.venue.work_pending:
        driver.apply_records([])
        counts.append(len(driver.venue.state.jobs.all()))
    assert counts == [24, 8, 0]


def test_deleted_order_group_is_kept_until_its_orders_are_cancelled(driver: VenueDriver) -> None:
    """The group's number can be reused at once. The older orders are still cancelled."""
    groups = driver.venue.state.registers.order_groups
    _, applied = driver.try_execute(o.OrderGroupSet(1, 1, 0))
    assert groups.get(1, 1) is not None
    driver.execute(o.OrderGroupSet(1, 1, 7))
    driver.execute(grouped(3_999, 98))
    swept(driver, applied)
    assert [leaves for _, leaves in driver.queue(1)] == [1]
    _, applied = driver.try_execute(o.OrderGroupSet(1, 1, 0))
    assert swept(driver, applied) == [1]
    assert groups.get(1, 1) is None


def test_order_group_job_ends_if_the_group_was_deleted(driver: VenueDriver) -> None:
    cancels = [c.Cancel(1, 1, 0, number) for number in range(1, ORDERS + 1)]
    commands = [o.OrderGroupTrigger(1, 1), *cancels, o.OrderGroupSet(1, 1, 0)]
    driver.apply_records([driver.record(command) for command in commands])
    assert driver.venue.state.registers.order_groups.get(1, 1) is None
    assert not driver.venue.work_pending


def test_snapshot_restores_an_order_group_that_is_being_cancelled(driver: VenueDriver) -> None:
    driver.execute(c.Place(2, 1, 3, 6_000, 5, 1))
    driver.execute(o.OrderGroupTrigger(1, 1))
    twin = driver.restored()
    for command in (
        o.OrderGroupReset(1, 1),
        grouped(4_500, 77, 200),
        c.Place(2, 1, 3, 5_500, 150, 2),
    ):
        assert driver.try_execute(command)[1].events == twin.try_execute(command)[1].events
    while driver.venue.work_pending:
        assert driver.apply_records([]).events == twin.apply_records([]).events
    assert driver.checkpoint() == twin.checkpoint()


def test_snapshot_with_a_missing_order_group_or_group_account_is_refused(
    driver: VenueDriver,
) -> None:
    pages = driver.checkpoint().values
    without = {key: value for key, value in pages.items() if key[:2] != b"\x00\x0d"}
    with pytest.raises(SnapshotError, match="an order's group"):
        restore(driver.genesis, without.items())
    altered = {
        key: value[:4] + bytes(4) + value[8:] if key[:2] == b"\x00\x0d" else value
        for key, value in pages.items()
    }
    with pytest.raises(SnapshotError, match="a group's account"):
        restore(driver.genesis, altered.items())


def audited(driver: VenueDriver) -> CanonicalState:
    """Return the venue's records as an audit reads them."""
    return read_state(driver.checkpoint().values.items())


def test_audit_reports_overfilled_and_missing_order_groups(driver: VenueDriver) -> None:
    driver.execute(c.Place(2, 1, 3, 6_000, 5, 1))
    state = audited(driver)
    assert check_conservation(state).findings == []
    (group,) = state.groups
    assert (group.number, group.account, group.limit) == (1, 1, 100)
    assert group.filled(driver.venue.stamp_ns) == 5
    assert group.filled(driver.venue.stamp_ns + 16 * 10**9) == 0
    (finding,) = check_conservation(state._replace(groups=[group._replace(limit=5)])).findings
    assert "is active with 5 of 5" in finding
    findings = check_conservation(state._replace(groups=[])).findings
    assert len(findings) == ORDERS - 5
