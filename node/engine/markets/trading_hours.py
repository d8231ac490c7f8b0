"""Trading hours: timers that open and close a market, and cancel its resting orders."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.background_job import CANCEL_AT_GAME_START
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.market_rules import MarketTimes
from quorumbook.node.engine.records.timer import CLOSING, GAME, OPENING
from quorumbook.node.engine.risk.waiting_cancels import (
    cancel_waiting_in,
)
from quorumbook.node.engine.settlement.position_changes import note_new_date
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.terms_and_keys import terms_of


def set_market_times(state: State, frame: bytes, offset: i64) -> Code:
    """Set or clear (0) when a market opens and closes automatically, and when its game starts."""
    number = read_i64_le(frame, offset + layout.TIMES_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    opens_at = read_i64_le(frame, offset + layout.TIMES_OPENS_AT)
    closes_at = read_i64_le(frame, offset + layout.TIMES_CLOSES_AT)
    starts_at = read_i64_le(frame, offset + layout.TIMES_STARTS_AT)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    code = check_new_times(state, market, opens_at, closes_at, starts_at)
    if code is Code.OK:
        change_times(state, market, opens_at, closes_at, starts_at)
    return code


def check_new_times(
    state: State, market: Market, opens_at: i64, closes_at: i64, starts_at: i64
) -> Code:
    """Check that a market can still get these times, and that they are in order."""
    if not market.is_alive or (opens_at != 0 and market.state == terms.OPEN):
        return Code.MARKET_STATE_INVALID
    if market.times is not None and market.times.are_over(state.stamp_ns):
        return Code.MARKET_STATE_INVALID  # It closes in a moment.
    # An opening that waits for the end of a pause keeps its time.
    waits = market.times is not None and market.times.opens_at == opens_at
    for time in (0 if waits else opens_at, closes_at, starts_at):
        if time != 0 and time <= state.stamp_ns:
            return Code.TIMES_INVALID
    if closes_at != 0 and (closes_at <= opens_at or closes_at <= starts_at):
        return Code.TIMES_INVALID
    return Code.OK


def change_times(
    state: State, market: Market, opens_at: i64, closes_at: i64, starts_at: i64
) -> None:
    """Give a market the times that `check_new_times` has accepted, and tell the vault."""
    if market.times is not None and 0 < market.times.starts_at <= state.stamp_ns:
        # The game has started and its timer is late: run it first.
        start_on_time(state, market.number)
    closed_at: i64 = 0 if market.times is None else market.times.closes_at
    set_times(state, market, opens_at, closes_at, starts_at)
    if closes_at != closed_at:
        note_new_date(state, market)


def set_times(state: State, market: Market, opens_at: i64, closes_at: i64, starts_at: i64) -> None:
    """Replace a market's times."""
    times = market.times
    if times is None:
        if opens_at == 0 and closes_at == 0 and starts_at == 0:
            return
        times = MarketTimes(market.number)
        times.page = state.life_pages.times.put(market.number, times)
        market.times = times
    if times.has(opens_at, closes_at, starts_at):
        return
    state.touch(times.page)
    # An unchanged time keeps its timer: the auction may wait for a pause to end.
    if times.opens_at != opens_at:
        state.timers.set(OPENING, market.number, opens_at)
    times.opens_at = opens_at
    times.closes_at = closes_at
    times.starts_at = starts_at
    state.timers.set(CLOSING, market.number, closes_at)
    state.timers.set(GAME, market.number, starts_at)
    if times.watermark == 0 and times.has(0, 0, 0):
        delete_times(state, market)
    state.touch(market.page)
    state.writer.market_times_set(market, opens_at, closes_at, starts_at)


def delete_times(state: State, market: Market) -> None:
    """Drop the record of a market's times."""
    state.life_pages.times.drop(market.number)
    market.times = None


def opened(state: State, market: Market) -> None:
    """Delete the opening time of a market that has opened, automatically or by command."""
    # An auction that had to wait has a timer even without set times.
    state.timers.set(OPENING, market.number, 0)
    times = market.times
    if times is not None:
        set_times(state, market, 0, times.closes_at, times.starts_at)


def closed(state: State, market: Market) -> None:
    """Delete the times of a market that has closed, automatically or by command."""
    if state.rules_version >= since.CLOSING_TIME_IS_KEPT and market.is_alive:
        closed_at = state.stamp_ns
        if market.times is not None and market.times.are_over(closed_at):
            closed_at = market.times.closes_at  # It has accepted no order since then.
        terms_of(state, market).closed_at = closed_at
    set_times(state, market, 0, 0, 0)
    if market.times is not None:
        delete_times(state, market)


def start_on_time(state: State, number: i64) -> None:
    """Cancel the open orders of a market when its game starts, because they were priced before.

    Trading continues.

    Orders that arrive from now on are kept, even while the job is still running.
    """
    market = state.market(number)
    assert market is not None
    times = market.times
    assert times is not None
    state.touch(times.page)
    times.watermark = state.next_watermark()
    cancel_waiting_in(state, market, terms.CLOSE_BY_GAME)
    state.jobs.add(CANCEL_AT_GAME_START, 0, number)
    set_times(state, market, times.opens_at, times.closes_at, 0)
