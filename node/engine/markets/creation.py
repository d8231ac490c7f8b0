"""Creates events and markets."""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.engine.markets.archived_records import unpack_event
from quorumbook.node.engine.markets.trading_rules import enter_schedule, is_tick
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.staff import StaffMarket
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.terms_and_keys import set_event_key, terms_of

LAST_MARKET: Final[i64] = terms.FIRST_PARLAY - 1
LAST_NUMBER: Final[i64] = layout.EVENT_ENTRY - 1
"""Of a market or an event: an agent's list tells them apart by the next bit."""
STAFF_SHARE_DIVISOR: Final[i64] = 4
"""Staff may use a quarter of the exchange's events, markets and fee schedules."""


def create_event(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Create an event; markets join it later."""
    exclusive = read_i64_le(frame, offset + layout.EVENT_CREATE_EXCLUSIVE) & 0xFFFFFFFF
    start = offset + layout.EVENT_CREATE_NAME
    name = frame[start : start + NAME_SIZE]
    if has_most_events(state):
        return Code.TOO_MANY_EVENTS
    if name[0] == 0:
        return Code.NAME_INVALID
    state.touch(state.treasury_page)
    state.treasury.events += 1
    state.events.append(None)
    if exclusive > terms.AUGMENTED:
        exclusive = terms.EXCLUSIVE
    event = Event(state.treasury.events, exclusive, name)
    state.add_event(event)
    state.writer.event_created(event)
    result.value = event.number
    return Code.OK


def has_most_events(state: State) -> bool:
    """Return whether the limit of events is reached. Archived ones do not count."""
    most: i64 = state.limits[limits.EVENTS]
    return len(state.archive.current_events) >= most or state.treasury.events == LAST_NUMBER


def restore_event(state: State, event: Event) -> None:
    """Take an independent event out of the archive, because it gets another market."""
    state.archive.events.drop(event.number)
    state.add_event(event)
    if event.key != 0:
        set_event_key(state, event, event.key)


def create_market(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Create a market in an event. An exclusive event accepts none once trading has begun.

    In an augmented event, all markets but the first may be created without a name.
    """
    first = read_i64_le(frame, offset + layout.MARKET_CREATE_EVENT)
    second = read_i64_le(frame, offset + layout.MARKET_CREATE_TAKER_FEE_BPS)
    start = offset + layout.MARKET_CREATE_NAME
    name = frame[start : start + NAME_SIZE]
    tick = (first >> 32) & 0xFFFFFFFF
    taker_fee_bps = second & 0xFFFFFFFF
    maker_fee_bps = (second >> 32) & 0xFFFFFFFF
    event = state.event(first & 0xFFFFFFFF)
    if event is None:
        event = unpack_event(state, first & 0xFFFFFFFF)
        if event is None:
            return Code.UNKNOWN_EVENT
        if not event.is_exclusive and has_most_events(state):
            return Code.TOO_MANY_EVENTS
    most: i64 = state.limits[limits.MARKETS]
    if len(state.archive.current_markets) >= most or state.treasury.markets == LAST_MARKET:
        return Code.TOO_MANY_MARKETS
    most_here: i64 = state.limits[limits.MARKETS_PER_EVENT]
    if len(event.markets) >= most_here:
        return Code.EVENT_FULL
    if event.is_exclusive and event.started != 0:
        return Code.EVENT_STARTED
    may_wait = event.kind == terms.AUGMENTED and len(event.markets) > 0
    if name[0] == 0 and not may_wait:
        return Code.NAME_INVALID
    if not is_tick(tick):
        return Code.TICK_INVALID
    most_fee: i64 = state.limits[limits.FEE_BPS]
    if taker_fee_bps > most_fee or maker_fee_bps > most_fee:
        return Code.FEE_OUT_OF_RANGE
    schedule = FeeSchedule(terms.SHAPED, taker_fee_bps, maker_fee_bps, 0, 0)
    if event.is_of_staff and not has_room_for_staff(state, schedule):
        return Code.TOO_MANY_SCHEDULES
    code = enter_schedule(state, schedule, result)
    if code is not Code.OK:
        return code
    if event.page is None:
        restore_event(state, event)
    state.touch(state.treasury_page)
    state.treasury.markets += 1
    state.markets.append(None)
    rules = MarketRules(state.treasury.markets, state.schedules[result.value])
    market = Market(state.treasury.markets, event, tick, rules, name)
    state.add_market(market)
    if event.is_of_staff:
        state.staff.add_market(StaffMarket(market.number))
    state.writer.market_created(market)
    result.value = market.number
    return Code.OK


def has_room_for_staff(state: State, schedule: FeeSchedule) -> bool:
    """Return whether a market of staff may have a schedule. Schedules are never deleted."""
    most: i64 = state.limits[limits.SCHEDULES]
    is_known = schedule.terms() in state.schedules_by_terms
    return is_known or state.treasury.schedules < most // STAFF_SHARE_DIVISOR


def stored_key(sender: Key, key: i64) -> i64:
    """Return a creation key as it is stored. Staff must not take one that a scheduler will need."""
    return -key if sender.role == terms.STAFF else key


def create_event_once(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Create an event, or find the one that was created with this key."""
    key = read_i64_le(frame, offset + layout.EVENT_CREATE_ONCE_KEY)
    if key <= 0:
        return Code.CREATION_KEY_INVALID
    key = stored_key(sender, key)
    result.value = state.life_pages.events_by_key.first(key)
    if result.value != 0:
        result.filled = 1
        return Code.OK
    code = create_event(state, frame, offset, result)
    if code is Code.OK:
        event = state.event(result.value)
        assert event is not None
        set_event_key(state, event, key)
        state.life_pages.events_by_key.add(key, event.number)
    return code


def create_market_once(
    state: State, sender: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Create a market, or find the one that was created with this key."""
    key = read_i64_le(frame, offset + layout.MARKET_CREATE_ONCE_KEY)
    if key <= 0:
        return Code.CREATION_KEY_INVALID
    key = stored_key(sender, key)
    result.value = state.life_pages.markets_by_key.first(key)
    if result.value != 0:
        result.filled = 1
        return Code.OK
    code = create_market(state, frame, offset, result)
    if code is Code.OK:
        market = state.market(result.value)
        assert market is not None
        terms_of(state, market).key = key
        state.life_pages.markets_by_key.add(key, market.number)
    return code
