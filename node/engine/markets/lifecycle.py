"""Moves a market from one phase to the next.

CREATED, then OPEN and HALTED as often as needed, CLOSED, then RESOLVED or VOIDED. An AUCTION may
come before OPEN.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.authority.staff_limits import is_for_operators
from quorumbook.node.engine.authority.votes import forget_reopening
from quorumbook.node.engine.markets import market_terms, resolution_record, trading_hours
from quorumbook.node.engine.matching.circuit_breaker import begin_anew, is_halted_by_circuit_breaker
from quorumbook.node.engine.records.background_job import CLOSE_MARKET, REDEEM_MARKET, BackgroundJob
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.timer import AUCTION_START
from quorumbook.node.engine.risk import trading_pauses
from quorumbook.node.engine.risk.waiting_cancels import (
    cancel_waiting_in,
)
from quorumbook.node.engine.settlement.position_changes import record_final_price
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def halt_market(state: State, by: i64, frame: bytes, offset: i64) -> Code:
    """Reject new orders. Open orders stay and can be cancelled or reduced.

    It blocks the same commands as a market's pause at CANCEL_ONLY, and cancels the same orders.
    """
    number = read_i64_le(frame, offset + layout.LIFECYCLE_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if market.state == terms.HALTED and takes_halt_over(state, market, by):
        name_halter(state, market, by)
        return Code.OK
    # A market that its circuit breaker has halted stays halted after this command.
    if market.state != terms.OPEN and not is_halted_by_circuit_breaker(state, market):
        return Code.MARKET_STATE_INVALID
    trading_pauses.cancel_on_pause(state, terms.PAUSE_MARKET, market.number)
    set_market_state(state, market, terms.HALTED)
    name_halter(state, market, by)
    return Code.OK


def takes_halt_over(state: State, market: Market, by: i64) -> bool:
    """Return whether an operator or a stopper halts a market that staff have halted."""
    own = state.staff.markets.get(market.number)
    if own is None or own.halted_by == 0:
        return False
    return is_for_operators(state, by) and not is_for_operators(state, own.halted_by)


def name_halter(state: State, market: Market, by: i64) -> None:
    """Store who has halted a market. Older votes to open it end, or a thief could complete them."""
    forget_reopening(state, market, by)
    own = state.staff.markets.get(market.number)
    if own is not None and not is_for_operators(state, own.halted_by):
        state.touch(own.page)
        own.halted_by = by


def suspend(state: State, market: Market, by: i64) -> None:
    """Halt a market until it is opened by command, and cancel all its orders."""
    trading_hours.opened(state, market)
    start_job(state, market, CLOSE_MARKET)
    set_market_state(state, market, terms.HALTED)
    name_halter(state, market, by)


def keep_halted(state: State, market: Market, by: i64) -> None:
    """Halt a market in any phase before its close, so that only a command opens it again.

    A placeholder cannot open anyway. A market with a proposal is halted already, and stays with
    whoever has given it.
    """
    if not market.is_alive or not market.is_named:
        return
    if resolution_record.proposal_of(market) is not None:
        return
    if market.state == terms.AUCTION or market.state == terms.UNCROSSING:
        suspend(state, market, by)  # Its book may be crossed.
        return
    if market.state == terms.OPEN:
        trading_pauses.cancel_on_pause(state, terms.PAUSE_MARKET, market.number)
    trading_hours.opened(state, market)
    has_timer = state.timers.get(AUCTION_START, market.number) is not None
    if market.state != terms.HALTED or has_timer or is_halted_by_circuit_breaker(state, market):
        set_market_state(state, market, terms.HALTED)
    name_halter(state, market, by)


def stop_for_result(state: State, market: Market, by: i64) -> None:
    """End trading in a market that gets a result. Since rules 10, it closes when that is final."""
    if not market.is_alive:
        return
    if state.rules_version < since.RESULTS_CAN_BE_WITHDRAWN:
        close_now(state, market)
    elif market.is_named:
        suspend(state, market, by)


def close_for_payout(state: State, market: Market) -> None:
    """Close a market whose result has waited. It has lost its orders, so that needs no job."""
    if market.is_alive and market.order_count > 0:
        close_now(state, market)
    elif market.is_alive:
        trading_hours.closed(state, market)
        set_market_state(state, market, terms.CLOSED)


def close_market(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """End trading permanently and queue a job that cancels the open orders."""
    number = read_i64_le(frame, offset + layout.LIFECYCLE_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    result.filled = market.order_count
    close_now(state, market)
    return Code.OK


def reopen(state: State, number: i64) -> None:
    """Open a market after its circuit breaker's halt, unless it was changed by a command since."""
    market = state.market(number)
    assert market is not None
    set_market_state(state, market, terms.OPEN)


def close_on_time(state: State, number: i64) -> None:
    """Close a market at its time. A market that closed earlier has no time any more."""
    market = state.market(number)
    assert market is not None
    close_now(state, market)


def close_now(state: State, market: Market) -> None:
    """Queue a job that cancels the open orders of a market, which accepts no more."""
    trading_hours.closed(state, market)
    start_job(state, market, CLOSE_MARKET)
    set_market_state(state, market, terms.CLOSED)


def void_market(state: State, frame: bytes, offset: i64) -> Code:
    """Settle a market that has no answer: every outcome of its event is worth the same.

    This also decides a dispute, once the challenge window that the dispute interrupted has passed.
    """
    number = read_i64_le(frame, offset + layout.LIFECYCLE_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if market.state != terms.CLOSED:
        return Code.MARKET_STATE_INVALID
    price = void_price(market)
    code = check_settlement(market, price, terms.VOIDED)
    resolution = market.resolution
    decides = resolution is not None and resolution.may_be_decided(state.window_time_ns())
    if code is Code.OK and not decides:
        code = check_pending(state, [market])
    if code is Code.OK:
        settle_now(state, market, price, terms.VOIDED)
    return code


def void_price(market: Market) -> i64:
    """Return one half; in an exclusive event, an equal share of what settled outcomes have left.

    The last outcome gets all of it, so that an event can always be settled.
    """
    event = market.event
    if not event.is_exclusive:
        return PRICE_SCALE // 2
    return (PRICE_SCALE - event.price_sum) // (len(event.markets) - event.settled)


def check_settlement(market: Market, price: i64, final_state: i64) -> Code:
    """Check that a closed market can be settled at `price`.

    The prices of an exclusive event must still add up to 10,000. When an outcome gets something, or
    only one is left, the value of the others is known, so they must no longer be trading.
    """
    event = market.event
    if event.is_exclusive:
        decides = price > 0 or event.settled + 2 == len(event.markets)
        if decides and has_trading_rival(market):
            return Code.MARKET_STATE_INVALID
        total = event.price_sum + price
        is_last = event.settled + 1 == len(event.markets)
        if total > PRICE_SCALE or (is_last and total != PRICE_SCALE):
            return Code.RESOLUTION_SUM_INVALID
    if market.jobs != 0:
        return Code.MARKET_SWEEPING
    if price > 0 and final_state == terms.RESOLVED and not market.is_named:
        return Code.OUTCOME_UNNAMED
    return Code.OK


def has_trading_rival(market: Market) -> bool:
    """Return whether another outcome of the market's event still trades."""
    return any(other is not market and other.is_under_way for other in market.event.markets)


def check_pending(state: State, markets: list[Market]) -> Code:
    """Check that an operator may settle markets directly: nothing is proposed or has to be.

    They are one market, or all outcomes of an exclusive event.
    """
    if market_terms.challenge_seconds(state, markets[0].pool()) > 0:
        return Code.RESOLUTION_PENDING
    for market in markets:
        resolution = market.resolution
        if resolution is not None and resolution.stage != terms.ATTESTING:
            return Code.RESOLUTION_PENDING
    return Code.OK


def settle_now(state: State, market: Market, price: i64, final_state: i64) -> None:
    """Make `price` final and queue a job that pays the positions."""
    event = market.event
    resolution_record.delete_resolution(state, market)
    state.touch(event.page)
    event.settled += 1
    # An independent event may have any number of markets over time, and the field has 32 bits.
    event.price_sum = min(event.price_sum + price, 0x7FFFFFFF)
    state.touch(market.page)
    market.price = price
    if state.vault is not None:
        record_final_price(state, market)
    # The job takes positions from the end of the list, so the oldest are paid first.
    market.positions.reverse()
    start_job(state, market, REDEEM_MARKET)
    set_market_state(state, market, final_state)


def start_job(state: State, market: Market, kind: i64) -> BackgroundJob:
    """Queue a background job for the market and return it."""
    state.touch(market.page)
    market.jobs += 1
    return state.jobs.add(kind, 0, market.number)


def set_market_state(state: State, market: Market, to: i64) -> None:
    """Change the market's state and publish it."""
    # An event has started once one of its markets has left its first state.
    if market.event.started == 0:
        state.touch(market.event.page)
        market.event.started = 1
    begin_anew(state, market)
    reason = terms.CLOSE_BY_MARKET if to == terms.CLOSED else terms.CLOSE_BY_HALT
    cancel_waiting_in(state, market, reason)
    state.touch(market.page)
    market.state = to
    state.writer.market_state(market)
    if to == terms.OPEN:
        trading_hours.opened(state, market)  # However it has opened: a halt from now on lasts.
        own = state.staff.markets.get(market.number)
        if own is not None:
            state.touch(own.page)
            own.halted_by = 0
