"""The outcomes of an exclusive event: splits new ones from "other", and names the winner."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.markets import trading_hours
from quorumbook.node.engine.markets.known_results import is_known
from quorumbook.node.engine.markets.lifecycle import check_pending, set_market_state, settle_now
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.settlement.position_changes import note_new_fallbacks
from quorumbook.node.engine.state.state import State


def check_naming(state: State, frame: bytes, offset: i64) -> Code:
    """Check that a command gives a name to a placeholder that has never traded."""
    number = read_i64_le(frame, offset + layout.OUTCOME_NAME_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if frame[offset + layout.OUTCOME_NAME_NAME] == 0:
        return Code.NAME_INVALID
    if market.state != terms.CREATED:
        return Code.MARKET_STATE_INVALID
    if market.is_named:
        return Code.OUTCOME_NAMED
    has_result = state.rules_version >= since.SIGNED_RESULTS_HALT and market.resolution is not None
    return Code.RESOLUTION_PENDING if has_result or is_known(state, market) else Code.OK


def placeholder_of(state: State, frame: bytes, offset: i64) -> Market:
    """Return the market of a command that `check_naming` has accepted."""
    market = state.market(read_i64_le(frame, offset + layout.OUTCOME_NAME_MARKET) & 0xFFFFFFFF)
    assert market is not None
    return market


def name_outcome(state: State, frame: bytes, offset: i64) -> Code:
    """Name a placeholder, once and before it trades."""
    code = check_naming(state, frame, offset)
    if code is not Code.OK:
        return code
    market = placeholder_of(state, frame, offset)
    start = offset + layout.OUTCOME_NAME_NAME
    state.touch(market.page)
    market.name = frame[start : start + NAME_SIZE]
    state.writer.outcome_named(market)
    note_new_fallbacks(state, market)
    return Code.OK


def check_addition(state: State, frame: bytes, offset: i64) -> Code:
    """Check that the placeholder of an OUTCOME_ADD can get its name, and can then open."""
    code = check_naming(state, frame, offset)
    if code is not Code.OK:
        return code
    market = placeholder_of(state, frame, offset)
    is_over = market.times is not None and market.times.are_over(state.stamp_ns)
    return Code.MARKET_STATE_INVALID if is_over or market.event.is_decided else Code.OK


def add_outcome(state: State, frame: bytes, offset: i64) -> None:
    """Name and open a placeholder that `check_addition` has accepted."""
    name_outcome(state, frame, offset)
    set_market_state(state, placeholder_of(state, frame, offset), terms.OPEN)


def resolve_event(state: State, frame: bytes, offset: i64) -> Code:
    """Settle every market of an exclusive event that is not: one wins, the others lose.

    Each must be closed, or never have opened.
    """
    word = read_i64_le(frame, offset + layout.EVENT_RESOLVE_EVENT)
    number = word & 0xFFFFFFFF
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    winner = state.market((word >> 32) & 0xFFFFFFFF)
    code = check_winner(event, winner)
    if code is not Code.OK:
        return code
    code = check_pending(state, event.markets)
    if code is Code.OK:
        assert winner is not None
        settle_event(state, event, winner)
    return code


def settle_event(state: State, event: Event, winner: Market) -> None:
    """Settle every market of an event that is not: the winner at 10,000, the others at 0."""
    for market in event.markets:
        if not market.is_settled:
            trading_hours.closed(state, market)
            settle_now(state, market, PRICE_SCALE if market is winner else 0, terms.RESOLVED)


def check_winner(event: Event, winner: Market | None) -> Code:
    """Check that the event can be settled with this winner."""
    sweeping = False
    for market in event.markets:
        if market.is_under_way:
            return Code.MARKET_STATE_INVALID
        if market.jobs != 0 and market.state == terms.CLOSED:
            sweeping = True
    if event.is_exclusive and event.price_sum != 0:
        return Code.RESOLUTION_SUM_INVALID
    if sweeping:
        return Code.MARKET_SWEEPING
    if not event.is_exclusive:
        return Code.EVENT_NOT_EXCLUSIVE
    if winner is None or winner.event is not event or winner.is_settled:
        return Code.WINNER_INVALID
    if not winner.is_named:
        return Code.OUTCOME_UNNAMED
    return Code.RESOLUTION_PENDING if is_contested(event, winner) else Code.OK


def is_contested(event: Event, winner: Market) -> bool:
    """Return whether another outcome is disputed, or proposed to get anything but 0."""
    for market in event.markets:
        resolution = market.resolution
        if resolution is None or market is winner or resolution.stage == terms.ATTESTING:
            continue
        if resolution.stage == terms.DISPUTED or resolution.price > 0:
            return True
    return False
