"""Sessions execute each command exactly once, whether its sequence is new, old or repeated."""

import gc

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import FIRST_VENUE_EVENT, EventType
from quorumbook.node.engine.records.session import Session
from quorumbook.node.engine.venue import Venue
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import (
    OPERATOR_KEY,
    Reply,
    VenueDriver,
    genesis,
    key_of,
    read_events,
)


@given(
    window=st.integers(16, 40),
    sequences=st.lists(st.one_of(st.integers(-2, 60), st.just(None)), max_size=120),
)
def test_reply_depends_on_the_age_of_the_sequence_number(
    window: int, sequences: list[int | None]
) -> None:
    """The next number is executed and a later one is a gap.

    An earlier one gets its first reply if it is within the window, and REPLY_FORGOTTEN if not.
    """
    driver = VenueDriver(window=window)
    first: dict[int, Reply] = {}
    made = 0
    for wanted in sequences:
        following = len(first) + 1
        sequence = following if wanted is None else wanted
        record = c.record(driver.operator, c.EventCreate().frame(sequence))
        (reply,) = driver.apply_records([record]).replies
        assert reply.sequence == sequence
        if sequence == following:
            made += 1
            assert (reply.code, reply.result) == (Code.OK, made)
            first[sequence] = reply
        elif sequence > following:
            assert reply.code == Code.SEQUENCE_GAP
        elif sequence < 1 or sequence < following - window:
            assert reply.code == Code.REPLY_FORGOTTEN
        else:
            assert reply == first[sequence]
    assert driver.venue.state.treasury.events == made


def test_resent_command_gets_its_original_rejection() -> None:
    driver = VenueDriver()
    record = driver.record(c.MarketCreate(event=1))
    (rejected,) = driver.apply_records([record]).replies
    assert rejected.code == Code.UNKNOWN_EVENT
    driver.execute(c.EventCreate())
    assert driver.apply_records([record]).replies == [rejected]
    driver.execute(c.MarketCreate(event=1))


def test_sequence_gap_blocks_only_its_own_session() -> None:
    driver = VenueDriver()
    other = driver.open_session(OPERATOR_KEY)
    event = c.EventCreate()
    records = [
        c.record(driver.operator, event.frame(1)),
        c.record(driver.operator, event.frame(3)),
        c.record(other, event.frame(1)),
        c.record(driver.operator, event.frame(2)),
        c.record(driver.operator, event.frame(3)),
    ]
    replies = driver.apply_records(records).replies
    codes = [reply.code for reply in replies]
    assert codes == [Code.OK, Code.SEQUENCE_GAP, Code.OK, Code.OK, Code.OK]
    assert [reply.result for reply in replies] == [1, 0, 2, 3, 4]


def test_record_with_a_wrong_length_ends_its_log_entry() -> None:
    driver = VenueDriver()
    whole = [driver.record(c.EventCreate()) for _ in range(3)]
    torn = whole[1][:8] + (10_000).to_bytes(4, "little") + whole[1][12:]
    replies = driver.apply_records([whole[0], torn, whole[2]]).replies
    assert [reply.code for reply in replies] == [Code.OK]
    assert driver.apply_records(whole[1:]).replies[-1].result == 3


def test_session_zero_rejects_client_commands_and_unknown_keys() -> None:
    driver = VenueDriver()
    (reply,) = driver.apply_records([c.record(0, c.EventCreate().frame(0))]).replies
    assert (reply.session, reply.code) == (0, Code.UNKNOWN_COMMAND)
    assert driver.try_session(key_of(1)) == (Code.UNKNOWN_KEY, 0)


def test_session_eviction_emits_an_event() -> None:
    """The gateway needs the event to close the session's connection."""
    driver = VenueDriver()
    driver.execute(c.Configure(14, 1))  # SESSIONS_PER_KEY
    frame = c.SessionOpen(OPERATOR_KEY).frame(0)
    applied = driver.apply_records([c.record(0, frame)])
    kinds = [event.kind for event in applied.events]
    assert kinds == [EventType.SESSION_EVICTED, EventType.SESSION_OPENED]
    assert int.from_bytes(applied.events[0].body[:4], "little") == driver.operator
    assert driver.venue.session(driver.operator) is None


def test_stream_sequences_start_at_one() -> None:
    driver = VenueDriver()
    frames = [
        c.EventCreate(),
        c.MarketCreate(1),
        c.AccountOpen(bytes(20), key_of(1)),
        c.Deposit(1, 10**6, 1),
    ]
    events = driver.apply_commands(frames).events
    first = {event.stream_sequence for event in events if event.kind < FIRST_VENUE_EVENT}
    assert first == {1}
    venue = Venue(genesis())
    venue.apply(1, driver.log[0][1])
    (opened,) = read_events(venue.events)
    assert (opened.kind, opened.stream_sequence) == (EventType.SESSION_OPENED, 1)


def test_evicted_sessions_are_freed_without_garbage_collection() -> None:
    driver = VenueDriver(genesis(sessions_per_key=4))
    gc.collect()
    gc.disable()  # As in a running node: nothing may wait for a full collection.
    try:
        for _ in range(60):
            number = driver.open_session(OPERATOR_KEY, 8_192)
            driver.apply_records([c.record(number, c.EventCreate().frame(1))])
            driver.checkpoint()
        key = driver.venue.key_by_public(OPERATOR_KEY)
        sessions = [one for one in gc.get_objects() if isinstance(one, Session) and one.key is key]
    finally:
        gc.enable()
    assert len(driver.venue.state.sessions) == 4
    assert len(sessions) == 4, "evicted sessions stay in memory"
    assert len(driver.venue.tree.shelves) < 20, "the hash tree remembers pages that are gone"


def test_reply_window_is_allocated_on_first_use() -> None:
    driver = VenueDriver()
    number = driver.open_session(OPERATOR_KEY, 8_192)
    session = driver.venue.session(number)
    assert session is not None
    assert [page for page in session.reply_pages if page is not None] == []
    driver.apply_records([c.record(number, c.EventCreate().frame(1))])
    assert len([page for page in session.reply_pages if page is not None]) == 1
    assert driver.restored().checkpoint() == driver.checkpoint()
