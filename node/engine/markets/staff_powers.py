"""What market staff may do, alone or with a second person.

Staff act only in the events that staff have listed. Those have their own creation keys, no
resolver has a say in them, and they are no legs of parlays. So staff can neither decide nor hold up
what a feed decides.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_steps import PARTS_SIZE, parts_of
from quorumbook.node.domain.identifiers import MOVABLE_PREFIX, NAME_SIZE
from quorumbook.node.engine.authority import limited_commands, result_votes, staff_limits
from quorumbook.node.engine.authority.result_votes import frame_of, markets_among
from quorumbook.node.engine.markets import (
    event_commands,
    maker_terms,
    opening,
    partial_results,
    withdrawn_results,
)
from quorumbook.node.engine.markets.archived_records import unpack_event
from quorumbook.node.engine.markets.creation import STAFF_SHARE_DIVISOR
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.state import State

SET_UP: Final = (
    layout.MARKET_TERMS,
    layout.GRID_SET,
    layout.TAKER_DELAY_SET,
    layout.MARKET_TIMES,
    layout.MARKET_OPEN,
)
"""One person may send these for a market that has never opened."""
_ABOUT_A_MARKET: Final = (
    layout.MARKET_HALT,
    layout.MARKET_CLOSE,
    layout.DISPUTE,
    layout.MAKER_FUND,
    layout.OUTCOME_ADD,
)


def market_of(state: State, kind: i64, frame: bytes, offset: i64) -> Market | None:
    """Return the market of a command that staff may send, if it begins with one."""
    if kind in SET_UP or kind in _ABOUT_A_MARKET:
        return state.market(i32_at(frame, offset + layout.COMMAND_BODY))
    return None


def event_of(state: State, kind: i64, frame: bytes, offset: i64) -> Event | None:
    """Return the event that a command of staff is about, unless it is unknown or archived.

    An EVENT_STEP is about that of its first part.
    """
    if kind == layout.EVENT_STEP:
        start = offset + layout.EVENT_STEP_PARTS
        parts = parts_of(kind, frame[start : start + PARTS_SIZE])
        return None if len(parts) == 0 else state.event(i32_at(parts[0][1], 0))
    if kind in SET_UP or kind in _ABOUT_A_MARKET:
        market = market_of(state, kind, frame, offset)
        return None if market is None else market.event
    return state.event(i32_at(frame, offset + layout.COMMAND_BODY))


def may_take_two(kind: i64) -> bool:
    """Return whether two members of staff can agree on a command of this type."""
    return kind in event_commands.KINDS or kind == layout.MARKET_CLOSE or kind == layout.MARKET_OPEN


def needs_two(state: State, kind: i64, frame: bytes, offset: i64) -> bool:
    """Return whether a command of staff needs a second person."""
    market = market_of(state, kind, frame, offset)
    is_first_opening = kind == layout.MARKET_OPEN and (
        market is None or market.state == terms.CREATED
    )
    return may_take_two(kind) and not is_first_opening


def check_alone(state: State, key: Key, kind: i64, frame: bytes, offset: i64) -> Code:
    """Check a command that one member of staff may send. Its handler checks the rest."""
    if kind == layout.EVENT_CREATE_ONCE:
        return check_room_for_event(state)
    if kind == layout.MARKET_CREATE_ONCE:
        return check_new_market(state, frame, offset)
    event = event_of(state, kind, frame, offset)
    if event is None or not event.is_of_staff:
        return Code.LEFT_TO_OPERATORS
    if kind not in SET_UP:
        return Code.OK
    market = market_of(state, kind, frame, offset)
    assert market is not None
    if market.state != terms.CREATED:
        return Code.NOT_PERMITTED
    if staff_limits.is_with_operators(state, market):
        return Code.LEFT_TO_OPERATORS
    # A rival may be halted because somebody knows its result, which tells about this one too.
    is_opening = kind == layout.MARKET_OPEN or kind == layout.MARKET_TIMES
    waits = is_opening and state.rules_version >= since.LATE_OUTCOMES_WAIT_FOR_RIVALS
    if waits and has_halted_rival(market):
        return Code.NOT_PERMITTED
    return limited_commands.check_limited(state, key, kind, frame, offset)


def has_halted_rival(market: Market) -> bool:
    """Return whether another outcome of a market's exclusive event is halted."""
    return any(rival.state == terms.HALTED for rival in market.pool())


def check_room_for_event(state: State) -> Code:
    """Check that staff have not used up their share of events."""
    most: i64 = state.limits[limits.EVENTS]
    return (
        Code.OK if len(state.staff.events) < most // STAFF_SHARE_DIVISOR else Code.TOO_MANY_EVENTS
    )


def check_new_market(state: State, frame: bytes, offset: i64) -> Code:
    """Check that a new market is in an event of staff, and within their share of the exchange."""
    number = i32_at(frame, offset + layout.MARKET_CREATE_EVENT)
    event = state.event(number)
    is_archived = event is None
    if event is None:
        event = unpack_event(state, number)
    if event is None or not event.is_of_staff:
        return Code.LEFT_TO_OPERATORS
    if is_archived and check_room_for_event(state) is not Code.OK:
        return Code.TOO_MANY_EVENTS
    most: i64 = state.limits[limits.MARKETS]
    if len(state.staff.markets) >= most // STAFF_SHARE_DIVISOR:
        return Code.TOO_MANY_MARKETS
    return check_name(frame, offset + layout.MARKET_CREATE_NAME)


def check_name(frame: bytes, start: i64) -> Code:
    """Check that a name is none of a match that a feed decides, which one key may close."""
    is_movable = frame[start : start + NAME_SIZE].startswith(MOVABLE_PREFIX)
    return Code.NAME_INVALID if is_movable else Code.OK


def check_together(state: State, kind: i64, body: bytes) -> Code:
    """Check completely whether two people may execute a command now, within the limit of staff."""
    code = check_own(state, kind, body)
    if code is not Code.OK:
        return code
    spares_votes = state.rules_version >= since.SIGNATURES_END_BY_MARKET
    if spares_votes and result_votes.has_operators_signature(state, kind, body):
        return Code.LEFT_TO_OPERATORS
    code = check_command(state, kind, body)
    if code is not Code.OK:
        return code
    firsts: list[Market] = []
    for its_kind, its_body in parts_of(kind, body):
        if gives_result(its_kind, its_body):
            markets = markets_changed(state, its_kind, its_body)
            firsts += [markets[0].first_of_pool()] if markets[0].event.is_exclusive else markets
    fits = staff_limits.fits_limit(state, firsts, is_new=True)
    return Code.OK if fits else Code.STAFF_LIMIT_EXCEEDED


def is_in_own_events(state: State, kind: i64, body: bytes) -> bool:
    """Return whether staff have listed every event that a command is about."""
    for its_kind, its_body in parts_of(kind, body):
        event = event_of(state, its_kind, frame_of(its_body), 0)
        if event is None or not event.is_of_staff:
            return False
    return True


def check_own(state: State, kind: i64, body: bytes) -> Code:
    """Check that a command for two people changes only markets that are left to staff."""
    if not is_in_own_events(state, kind, body):
        return Code.LEFT_TO_OPERATORS
    for its_kind, its_body in parts_of(kind, body):
        for market in markets_changed(state, its_kind, its_body):
            if staff_limits.is_with_operators(state, market):
                return Code.LEFT_TO_OPERATORS
    return Code.OK


def gives_result(kind: i64, body: bytes) -> bool:
    """Return whether a command can move collateral. One that only withdraws results cannot."""
    if kind == layout.MARKETS_PROPOSE:
        return len(partial_results.proposed_numbers(frame_of(body), 0)) > 0
    return kind == layout.EVENT_PROPOSE


def markets_changed(state: State, kind: i64, body: bytes) -> list[Market]:
    """Return the unsettled markets of every pool that a command for two people changes."""
    frame = frame_of(body)
    event, market = event_of(state, kind, frame, 0), market_of(state, kind, frame, 0)
    assert event is not None
    if kind == layout.EVENT_HALT:
        return []  # One person may halt whatever operators deal with.
    if kind == layout.MARKETS_PROPOSE and not event.is_exclusive:
        return markets_among(state, event, partial_results.proposed_numbers(frame, 0))
    if kind == layout.RESULTS_WITHDRAW and not event.is_exclusive:
        return withdrawn_results.withdrawn_markets(state, event, frame, 0)
    number: i64 = 0 if market is None else market.number
    if kind == layout.EVENT_CLARIFY:
        number = i32_at(frame, layout.EVENT_CLARIFY_MARKET)
    return maker_terms.markets_meant(state, event, number)


def check_command(state: State, kind: i64, body: bytes) -> Code:
    """Check a command for two people as its handler will."""
    frame = frame_of(body)
    market = market_of(state, kind, frame, 0)
    if kind == layout.MARKET_OPEN:
        assert market is not None
        return Code.OK if opening.can_reopen(state, market) else Code.MARKET_STATE_INVALID
    if kind == layout.MARKET_CLOSE:
        assert market is not None
        return Code.OK if market.is_alive else Code.MARKET_STATE_INVALID
    code = event_commands.check(state, kind, body)
    if code is Code.OK and kind == layout.OUTCOME_ADD:
        return check_name(frame, layout.OUTCOME_NAME_NAME)
    return code
