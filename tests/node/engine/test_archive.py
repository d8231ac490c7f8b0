"""The archive: what queries answer about it, and its work beside other jobs."""

from typing import Any

import pytest

from quorumbook.client.record_types.records import parse_events, parse_markets
from quorumbook.node.domain import records
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import EventKind, Intent, OrderFlag, PauseLevel, PauseScope
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.snapshot.encoder import page_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.number_index import BUCKETS, NumberIndex
from quorumbook.node.engine.venue import restore
from quorumbook.node.protocol.messages import NOT_ARCHIVED, Subject
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import rules as r
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, genesis, key_of
from tests.support.node.parts import reads_of

OPEN = (3, 4, 5, 64, 70)
"""The markets of `seventy_markets` that are not resolved."""


def wait(driver: VenueDriver, seconds: int) -> None:
    """Apply one log entry, some time later."""
    driver.apply_group(c.group([], driver.venue.stamp_ns + seconds * SECOND_NS))


def finish(driver: VenueDriver) -> None:
    """Apply log entries until no job and no timer is left."""
    while driver.venue.work_pending or driver.venue.next_due_ns:
        wait(driver, 61)


def resolve(driver: VenueDriver, *markets: int) -> None:
    """Close markets and resolve them."""
    driver.apply_commands(c.MarketClose(one) for one in markets)
    while driver.venue.work_pending:
        wait(driver, 0)
    driver.apply_commands(c.MarketResolve(one, 10_000) for one in markets)


def seventy_markets(rules: int = NEWEST_RULES, **limits: int) -> VenueDriver:
    """Return a venue with ten events of seven markets, all resolved except OPEN."""
    driver = VenueDriver(genesis(0, rules, **limits), step_ns=1)
    driver.apply_commands([c.EventCreate()] * 10)
    driver.apply_commands(c.MarketCreate(1 + number // 7) for number in range(70))
    resolve(driver, *(one for one in range(70, 0, -1) if one not in OPEN))
    return driver


def listed(driver: VenueDriver, subject: int, number: int = 0, identifier: int = 0) -> list[Any]:
    """Return all records of a query, in answers of a few."""
    parse = parse_events if subject in {Subject.EVENTS, Subject.ARCHIVED_EVENTS} else parse_markets
    found: list[Any] = []
    cursor = 0
    while True:
        answer = reads_of(driver.venue).find(subject, number, identifier, cursor, 600)
        assert answer is not None
        found += parse(answer.records)
        if not (cursor := answer.cursor):
            return found


def numbers(found: list[Any]) -> list[int]:
    """Return the numbers of records."""
    return [one.number for one in found]


@pytest.mark.parametrize("is_restored", [False, True])
def test_queries_list_archived_markets_and_events_as_before(*, is_restored: bool) -> None:
    driver = seventy_markets()
    markets, events = listed(driver, Subject.MARKETS), listed(driver, Subject.EVENTS)
    finish(driver)
    driver = driver.restored() if is_restored else driver

    last_event = [one.stream_sequence + (one.number not in OPEN) for one in markets]
    assert listed(driver, Subject.MARKETS) == [
        one._replace(stream_sequence=last) for one, last in zip(markets, last_event, strict=True)
    ]
    assert listed(driver, Subject.EVENTS) == events
    assert numbers(listed(driver, Subject.MARKETS, 1)) == [1, 2, 3, 4, 5, 6, 7]
    assert numbers(listed(driver, Subject.MARKETS, 2)) == list(range(8, 15))
    assert numbers(listed(driver, Subject.MARKETS, 1, NOT_ARCHIVED)) == [3, 4, 5]
    assert numbers(listed(driver, Subject.MARKETS, 0, NOT_ARCHIVED)) == list(OPEN)
    assert numbers(listed(driver, Subject.EVENTS, 0, NOT_ARCHIVED)) == [1, 10]
    archived = [one for one in range(70, 0, -1) if one not in OPEN]
    assert numbers(listed(driver, Subject.ARCHIVED_MARKETS)) == archived
    assert numbers(listed(driver, Subject.ARCHIVED_EVENTS, 0, 2)) == list(range(9, 1, -1))
    assert driver.venue.market(71) is None
    assert driver.venue.state.writer.public_count == sum(last_event)


def test_switch_to_rules_3_archives_old_markets_within_the_budget_of_each_entry() -> None:
    driver = seventy_markets(2, sweep_items_per_group=16)
    finish(driver)
    driver.execute(r.RulesSet(3))
    archive = driver.venue.state.archive
    while driver.venue.next_due_ns:
        before = archive.markets.count
        wait(driver, 61)
        assert archive.markets.count - before <= 4
    assert archive.current_markets == list(OPEN)


@pytest.mark.parametrize("version", [1, 2, 3])
def test_restored_venue_with_a_vault_goes_on_like_the_one_that_archived(version: int) -> None:
    """The size of batches depends on the widest event, even if that is archived."""
    driver = BoundVenue(genesis(), step_ns=1)
    driver.bind(version=version)
    for owner in (2, 3):
        driver.deposit(address_of(owner), 10**8)
    driver.apply_commands([c.EventCreate(exclusive=EventKind.EXCLUSIVE), *[c.MarketCreate(1)] * 3])
    driver.execute(c.MarketOpen(2))
    driver.execute(c.Place(2, 2, Intent.BUY_YES, 4_000, 10, 1))
    driver.execute(c.Place(3, 2, Intent.BUY_NO, 6_000, 10, 1))
    traded: Any = driver.venue.market(2)
    driver.execute(c.MarketClose(2))
    driver.execute(life.EventResolve(1, 2))
    wait(driver, 61)
    wait(driver, 61)
    assert driver.venue.state.archive.current_markets == [1, 2, 3]

    driver.flush()
    restored = driver.restored()

    assert restored.venue.state.archive.current_markets == []
    assert restored.venue.state.registers.widest_event == 3
    archived: Any = restored.venue.market(2)
    assert record_bytes(archived) == record_bytes(traded)
    assert restored.checkpoint() == driver.checkpoint()


def test_market_is_not_archived_while_the_pause_of_its_event_cancels_orders() -> None:
    driver = VenueDriver(genesis(sweep_items_per_group=16), step_ns=1)
    driver.apply_commands([c.AccountOpen(address_of(1), key_of(1)), c.Deposit(1, 10**9, 1)])
    driver.apply_commands([c.EventCreate(), *[c.MarketCreate(1)] * 2, c.MarketOpen(2)])
    flags = OrderFlag.CANCEL_ON_PAUSE
    driver.apply_commands(
        c.PlaceWithTerms(1, 2, Intent.BUY_YES, 100, 1, 1 + one, flags=flags) for one in range(60)
    )
    resolve(driver, 1)
    driver.execute(life.Pause(PauseScope.EVENT, 1, PauseLevel.POST_ONLY))

    finish(driver)

    assert driver.depth(2) == {}
    assert driver.venue.state.archive.current_markets == [2]


def test_jobs_pass_over_a_market_that_was_archived_while_they_waited() -> None:
    driver = VenueDriver(genesis(sweep_items_per_group=16), step_ns=1)
    driver.apply_commands([c.EventCreate(exclusive=1), c.EventCreate(), c.MarketCreate(1)])
    driver.apply_commands([c.MarketCreate(2)] * 60)
    resolve(driver, 1)
    waiting = [life.Pause(scope, 1, PauseLevel.HALTED) for scope in (2, 3)]
    driver.apply_commands([life.Pause(PauseScope.VENUE, 0, 1), *waiting, a.Stop(0, 3, 1)])
    assert driver.venue.work_pending
    assert driver.venue.state.registers.stops

    finish(driver)

    assert driver.venue.state.market(1) is None
    assert driver.venue.state.paused == 1
    assert not driver.venue.state.registers.stops


@pytest.mark.parametrize(
    ("kind", "offset", "number", "problem"),
    [
        (records.ARCHIVED_MARKET, 0, 0, "not in its place"),
        (records.ARCHIVED_MARKET, 0, 3, "no number of its own"),
        (records.ARCHIVED_MARKET, records.ARCHIVED_MARKET_SCHEDULE, 9, "schedule is missing"),
        (records.ARCHIVED_EVENT, 0, 1, "no number of its own"),
        (records.MARKET, 0, 71, "pages are missing"),
        (records.EVENT, 0, 12, "pages are missing"),
        (records.TREASURY, records.TREASURY_MARKETS, 10**9, "pages are missing"),
        (records.EVENT_KEY, 0, 2, "event is missing"),
    ],
)
def test_snapshot_that_contradicts_its_archive_is_refused(
    kind: int, offset: int, number: int, problem: str
) -> None:
    driver = seventy_markets()
    driver.execute(life.EventCreateOnce())
    finish(driver)
    driver.checkpoint()
    pages = dict(driver.saved)
    page = pages[page_key(kind, 0)]
    pages[page_key(kind, 0)] = page[:offset] + number.to_bytes(4, "little") + page[offset + 4 :]

    with pytest.raises(SnapshotError, match=problem):
        restore(driver.genesis, sorted(pages.items()))


def test_index_ignores_a_key_that_appears_across_two_entries() -> None:
    index = NumberIndex()
    across = 7 << 32
    key = across % BUCKETS
    index.add(key, 7)
    assert (index.numbers(across), index.numbers(key)) == ([], [7])
