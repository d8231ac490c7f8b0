"""Opens a market, by command or by timer: at once, or by ending its auction."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.authority.result_votes import signatures_in
from quorumbook.node.engine.markets import trading_hours
from quorumbook.node.engine.markets.auction import can_be_called, end_auction, wait_to_open
from quorumbook.node.engine.markets.known_results import is_known
from quorumbook.node.engine.markets.lifecycle import set_market_state
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market, has_proposed_winner
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def open_market(state: State, frame: bytes, offset: i64) -> Code:
    """Open a new or halted market, or end its auction."""
    number = read_i64_le(frame, offset + layout.LIFECYCLE_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if market.times is not None and market.times.are_over(state.stamp_ns):
        return Code.MARKET_STATE_INVALID
    return open_now(state, market)


def open_on_time(state: State, number: i64) -> None:
    """Open a market at its time, if its state still allows that.

    If a pause or a kill switch keeps its auction from ending, the market opens when that ends.
    """
    market = state.market(number)
    assert market is not None
    is_over = market.times is not None and market.times.are_over(state.stamp_ns)
    if is_over and market.state == terms.AUCTION:
        trading_hours.opened(state, market)  # It closes in a moment: nothing is uncrossed any more.
    elif open_now(state, market) is not Code.OK and market.state == terms.AUCTION:
        wait_to_open(state, market)
    else:
        trading_hours.opened(state, market)


def open_now(state: State, market: Market) -> Code:
    """Open a market that can open; it has no time for that any more."""
    if market.state == terms.AUCTION:
        code = end_auction(state, market)
        if code is Code.OK:
            trading_hours.opened(state, market)
        return code
    if not can_be_called(market) or is_known(state, market):
        return Code.MARKET_STATE_INVALID
    if not market.is_named:
        return Code.OUTCOME_UNNAMED
    if is_losing_orders(state, market):
        return Code.MARKET_SWEEPING
    set_market_state(state, market, terms.OPEN)
    return Code.OK


def is_losing_orders(state: State, market: Market) -> bool:
    """Return whether a job may still cancel all orders of a market that got a note or a result."""
    has_notes = market.event.number in state.staff.notes_by_event
    may_be_swept = has_notes or state.rules_version >= since.RESULTS_CAN_BE_WITHDRAWN
    return may_be_swept and market.state == terms.HALTED and market.jobs != 0


def can_reopen(state: State, market: Market) -> bool:
    """Return whether a market is halted, and may trade again."""
    return is_halted_in_time(state, market) and not is_known(state, market)


def reopened_markets(state: State, event: Event) -> list[Market]:
    """Return the markets that an EVENT_REOPEN opens, if no signature waits in their event."""
    if state.rules_version >= since.SIGNED_RESULTS_HALT and has_proposed_winner(event):
        return []
    return [market for market in event.markets if is_halted_in_time(state, market)]


def is_halted_in_time(state: State, market: Market) -> bool:
    """Return whether a market is halted before its close, and has no result of its own."""
    is_over = market.times is not None and market.times.are_over(state.stamp_ns)
    return market.state == terms.HALTED and can_be_called(market) and not is_over


def check_reopening(state: State, frame: bytes, offset: i64) -> Code:
    """Check that the event of an EVENT_REOPEN has halted markets, and that all can open now."""
    number = i32_at(frame, offset + layout.EVENT_REOPEN_EVENT)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    # Such a vote would reach further than its review if the signature ended before it.
    if state.rules_version >= since.SIGNED_RESULTS_HALT and len(signatures_in(state, event)) > 0:
        return Code.RESOLUTION_PENDING
    halted = reopened_markets(state, event)
    if len(halted) == 0:
        return Code.MARKET_STATE_INVALID
    is_sweeping = any(is_losing_orders(state, market) for market in halted)
    return Code.MARKET_SWEEPING if is_sweeping else Code.OK


def reopen_event(state: State, frame: bytes, offset: i64, result: CommandResult) -> None:
    """Open the halted markets of an event; `result` is how many they are."""
    event = state.event(i32_at(frame, offset + layout.EVENT_REOPEN_EVENT))
    assert event is not None
    for market in reopened_markets(state, event):
        set_market_state(state, market, terms.OPEN)
        result.value += 1
