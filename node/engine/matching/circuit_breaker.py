"""The circuit breaker: halts a market before a fill that would move the price too far.

The market opens again by a timer.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.records import WATCH_SLICES
from quorumbook.node.domain.units import MAX_PRICE, MAX_SPAN
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.price_window import PriceWindow, distance, towards
from quorumbook.node.engine.records.timer import AUCTION_START, CIRCUIT_BREAKER_END
from quorumbook.node.engine.risk import trading_pauses
from quorumbook.node.engine.risk.waiting_cancels import (
    cancel_waiting_in,
)
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def set_circuit_breaker(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set a market's price band and circuit breaker together.

    The window of recent prices starts empty.
    """
    first = read_i64_le(frame, offset + layout.GUARDS_SET_MARKET)
    second = read_i64_le(frame, offset + layout.GUARDS_SET_BAND)
    window_ns = read_i64_le(frame, offset + layout.GUARDS_SET_WINDOW)
    pause_ns = read_i64_le(frame, offset + layout.GUARDS_SET_PAUSE)
    reference = (first >> 32) & 0xFFFFFFFF
    band = second & 0xFFFFFFFF
    move = (second >> 32) & 0xFFFFFFFF
    number = first & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    if reference > MAX_PRICE:
        return Code.REFERENCE_OUT_OF_RANGE
    if band > MAX_PRICE:
        return Code.BAND_OUT_OF_RANGE
    if not is_pause(move, window_ns, pause_ns):
        return Code.PAUSE_INVALID
    rules = market.rules
    state.touch(market.page)
    state.touch(rules.page)
    rules.band = band
    rules.move = move
    rules.window_ns = window_ns
    rules.pause_ns = pause_ns
    update_price_window(state, market, reference)
    state.writer.guards_changed(market)
    result.value = market.number
    return Code.OK


def is_pause(move: i64, window_ns: i64, pause_ns: i64) -> bool:
    """Return whether the values are a valid circuit breaker, or turn it off.

    The window must be divisible into eight slices.
    """
    if move == 0:
        return window_ns == 0 and pause_ns == 0
    if move > MAX_PRICE or pause_ns < 1 or pause_ns > MAX_SPAN:
        return False
    return WATCH_SLICES <= window_ns <= MAX_SPAN


def update_price_window(state: State, market: Market, reference: i64) -> None:
    """Start to track the market's prices, or stop if it has no price limits."""
    watched = market.price_window
    if not market.rules.has_guards():
        if watched is not None:
            state.registers.watch_pages.drop(market.number)
            market.price_window = None
        return
    if watched is None:
        watched = PriceWindow(market.rules)
        watched.reference = market.last_price
        state.add_price_window(market, watched)
    state.touch(watched.page)
    watched.empty()
    if reference != 0:
        watched.reference = reference
    if market.state == terms.OPEN and watched.reference != 0:
        # Otherwise the next fill could be at any price, just when an operator limits prices.
        watched.note(watched.reference, state.stamp_ns)


def is_outside_band(market: Market, price: i64) -> bool:
    """Return whether a YES price is too far from the market's reference."""
    watched = market.price_window
    if watched is None or watched.reference == 0 or market.rules.band == 0:
        return False
    return distance(price, watched.reference) > market.rules.band


def trigger_circuit_breaker(state: State, market: Market, price: i64) -> None:
    """Halt a market before a fill at `price` that moves too far, for its set time."""
    until_ns = state.stamp_ns + market.rules.pause_ns
    state.timers.set(CIRCUIT_BREAKER_END, market.number, until_ns)
    if state.rules_version >= since.GRADUAL_REFERENCE_PRICE:
        shift_reference(state, market, price)
    state.touch(market.page)
    market.state = terms.HALTED
    cancel_waiting_in(state, market, terms.CLOSE_BY_HALT)
    trading_pauses.cancel_on_pause(state, terms.PAUSE_MARKET, market.number)
    state.writer.market_paused(market, price, until_ns)
    state.writer.market_state(market)


def shift_reference(state: State, market: Market, price: i64) -> None:
    """Move the reference towards the price that halts the market, by the allowed move at most.

    Traders have had the time of the halt to react. Otherwise the band would hold the market back.
    """
    watched = market.price_window
    assert watched is not None
    watched.end_order()
    state.touch(watched.page)
    watched.reference = towards(watched.reference, price, market.rules.move)


def is_halted_by_circuit_breaker(state: State, market: Market) -> bool:
    """Return whether the circuit breaker has halted the market.

    The market then reopens automatically.
    """
    return state.timers.get(CIRCUIT_BREAKER_END, market.number) is not None


def begin_anew(state: State, market: Market) -> None:
    """Clear the price window of a market that changes its state.

    Its timers to reopen and to start an auction are removed too.
    """
    state.timers.set(CIRCUIT_BREAKER_END, market.number, 0)
    state.timers.set(AUCTION_START, market.number, 0)
    watched = market.price_window
    if watched is not None:
        state.touch(watched.page)
        watched.empty()
