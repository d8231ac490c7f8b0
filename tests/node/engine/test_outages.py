"""An outage extends every challenge window with bounded work, and clients learn the new ends."""

import struct

from quorumbook.client.record_types.life_records import parse_resolution
from quorumbook.node.domain import terms
from quorumbook.node.domain.events import EventType
from quorumbook.node.protocol.messages import Subject
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Dispute, Propose
from tests.support.engine.venue_driver import SECOND_NS, Applied, VenueDriver, genesis
from tests.support.node.parts import reads_of

HOUR_NS = 3_600 * SECOND_NS


def with_proposals(count: int, **limits: int) -> VenueDriver:
    driver = VenueDriver(genesis(challenge_seconds=600, markets_per_event=1_024, **limits))
    markets = range(1, count + 1)
    driver.apply_commands([c.EventCreate(exclusive=0), *(c.MarketCreate(1) for _ in markets)])
    driver.apply_commands(map(c.MarketClose, markets))
    while driver.venue.work_pending:
        driver.apply_records([])
    driver.apply_commands(Propose(market, 10_000) for market in markets)
    return driver


def after_outage(driver: VenueDriver, span_ns: int) -> Applied:
    return driver.apply_group(c.group([], driver.venue.stamp_ns + span_ns))


def answered_end_ns(driver: VenueDriver, market: int) -> int:
    answer = reads_of(driver.venue).find(Subject.RESOLUTION, market, 0, 0, 1_000)
    assert answer is not None
    return parse_resolution(answer.records).final_at_ns


def published_ends(applied: Applied) -> dict[int, int]:
    return {
        event.stream: struct.unpack_from("<q", event.body, 8)[0]
        for event in applied.events
        if event.kind == EventType.RESOLUTION_PROPOSED
    }


def test_all_windows_move_at_once_and_are_published_a_few_in_each_entry() -> None:
    driver = with_proposals(300, sweep_items_per_group=16)
    new_end_ns = answered_end_ns(driver, 300) + HOUR_NS + 60 * SECOND_NS

    published = published_ends(after_outage(driver, HOUR_NS))

    assert 0 < len(published) <= 16
    assert answered_end_ns(driver, 300) == new_end_ns
    reply, applied = driver.try_execute(Dispute(300))
    assert reply.code == 0
    published |= published_ends(applied)
    published |= published_ends(driver.run_until(new_end_ns - 1))
    assert published.items() >= dict.fromkeys(range(1, 300), new_end_ns).items()
    assert {driver.state_of(market) for market in range(1, 301)} == {terms.CLOSED}
    driver.run_until(new_end_ns + 300 * SECOND_NS)
    assert {driver.state_of(market) for market in range(1, 300)} == {terms.RESOLVED}


def test_new_ends_are_published_long_before_the_old_ones() -> None:
    driver = with_proposals(150)
    new_end_ns = answered_end_ns(driver, 1) + 20 * SECOND_NS

    published = published_ends(after_outage(driver, 10 * SECOND_NS))

    assert published == dict.fromkeys(range(1, 151), new_end_ns)


def test_idle_leader_that_follows_the_timers_pays_on_time_and_then_rests() -> None:
    driver = with_proposals(1)
    end_ns = answered_end_ns(driver, 1)

    while driver.state_of(1) == terms.CLOSED:
        driver.apply_group(c.group([], driver.venue.next_due_ns))

    assert driver.venue.stamp_ns == end_ns
    assert not 0 < driver.venue.next_due_ns <= end_ns + SECOND_NS


def test_snapshot_keeps_the_outage_and_the_rest_of_its_recovery() -> None:
    driver = with_proposals(2)
    after_outage(driver, HOUR_NS)
    restored = driver.restored()

    for venue in (driver, restored):
        venue.venue.apply(
            venue.venue.log_index + 1, c.group([], venue.venue.stamp_ns + 100 * SECOND_NS)
        )

    assert restored.venue.digest == driver.venue.digest
    assert answered_end_ns(restored, 2) == answered_end_ns(driver, 2)
