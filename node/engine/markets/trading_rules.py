"""Sets a market's fees, tick sizes, minimum order sizes and delay, by an operator's command."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import (
    BPS_SCALE,
    MAX_LOTS,
    MAX_SUPPLY,
    MAX_TAKER_DELAY_NS,
    PRICE_SCALE,
)
from quorumbook.node.engine.markets.lifecycle import start_job
from quorumbook.node.engine.records.background_job import REGRID_MARKET
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def create_schedule(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Create a fee schedule, or find the one with the same values."""
    first = read_i64_le(frame, offset + layout.SCHEDULE_CREATE_SHAPE)
    second = read_i64_le(frame, offset + layout.SCHEDULE_CREATE_TAKER_BPS)
    cap = read_i64_le(frame, offset + layout.SCHEDULE_CREATE_CAP)
    shape = first & 0xFFFFFFFF
    rebate_bps = (first >> 32) & 0xFFFFFFFF
    taker_bps = second & 0xFFFFFFFF
    maker_bps = (second >> 32) & 0xFFFFFFFF
    most_fee: i64 = state.limits[limits.FEE_BPS]
    if taker_bps > most_fee or maker_bps > most_fee:
        return Code.FEE_OUT_OF_RANGE
    if shape != terms.SHAPED and shape != terms.FLAT:
        return Code.FEE_SHAPE_INVALID
    if rebate_bps > BPS_SCALE:
        return Code.REBATE_OUT_OF_RANGE
    if cap < 0 or cap > MAX_SUPPLY:
        return Code.FEE_CAP_OUT_OF_RANGE
    schedule = FeeSchedule(shape, taker_bps, maker_bps, rebate_bps, cap)
    return enter_schedule(state, schedule, result)


def enter_schedule(state: State, schedule: FeeSchedule, result: CommandResult) -> Code:
    """Assign a number to a fee schedule, or find the one with the same values.

    `result` is the number.
    """
    known = state.schedules_by_terms.get(schedule.terms())
    if known is not None:
        result.value = known.number
        return Code.OK
    most: i64 = state.limits[limits.SCHEDULES]
    if state.treasury.schedules >= most:
        return Code.TOO_MANY_SCHEDULES
    state.touch(state.treasury_page)
    state.treasury.schedules += 1
    schedule.number = state.treasury.schedules
    state.add_schedule(schedule)
    result.value = schedule.number
    return Code.OK


def assign_schedule(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Assign another fee schedule to a market, for orders that arrive from now on."""
    word = read_i64_le(frame, offset + layout.SCHEDULE_ASSIGN_MARKET)
    number = word & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    schedule = state.schedule((word >> 32) & 0xFFFFFFFF)
    if schedule is None:
        return Code.UNKNOWN_SCHEDULE
    state.touch(market.page)
    state.touch(market.rules.page)
    market.rules.schedule = schedule
    state.writer.schedule_changed(market)
    result.value = schedule.number
    return Code.OK


def set_grid(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set a market's valid prices and minimum sizes.

    A job cancels the open orders with invalid prices. Until then they may trade, because they were
    accepted under the old rules.
    """
    first = read_i64_le(frame, offset + layout.GRID_SET_MARKET)
    second = read_i64_le(frame, offset + layout.GRID_SET_EDGE)
    min_lots = read_i64_le(frame, offset + layout.GRID_SET_MIN_LOTS)
    min_value = read_i64_le(frame, offset + layout.GRID_SET_MIN_VALUE)
    tick = (first >> 32) & 0xFFFFFFFF
    edge = second & 0xFFFFFFFF
    edge_tick = (second >> 32) & 0xFFFFFFFF
    number = first & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not is_tick(tick):
        return Code.TICK_INVALID
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    if not is_edge(tick, edge, edge_tick):
        return Code.EDGE_INVALID
    if min_lots < 0 or min_lots > MAX_LOTS or min_value < 0 or min_value > MAX_SUPPLY:
        return Code.MINIMUM_OUT_OF_RANGE
    state.touch(market.page)
    state.touch(market.rules.page)
    market.tick = tick
    rules = market.rules
    rules.edge = edge
    rules.edge_tick = edge_tick
    rules.min_lots = min_lots
    rules.min_value = min_value
    start_job(state, market, REGRID_MARKET)
    state.writer.grid_changed(market)
    result.value = tick
    return Code.OK


def set_taker_delay(state: State, frame: bytes, offset: i64) -> Code:
    """Set how long orders that arrive from now on wait before they take."""
    number = read_i64_le(frame, offset + layout.TAKER_DELAY_SET_MARKET) & 0xFFFFFFFF
    delay_ns = read_i64_le(frame, offset + layout.TAKER_DELAY_SET_DELAY)
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    if delay_ns < 0 or delay_ns > MAX_TAKER_DELAY_NS:
        return Code.DELAY_OUT_OF_RANGE
    delay = state.delays.of_market(market)
    state.touch(market.page)
    state.touch(delay.page)
    delay.delay_ns = delay_ns
    state.writer.taker_delay_changed(market, delay_ns)
    return Code.OK


def is_tick(tick: i64) -> bool:
    """Return whether a tick divides one half: then the grid is the same seen from YES and NO."""
    return 1 <= tick <= PRICE_SCALE // 2 and PRICE_SCALE // 2 % tick == 0


def is_edge(tick: i64, edge: i64, edge_tick: i64) -> bool:
    """Return whether the edges are none, or under one half with a finer tick that divides ours."""
    if edge == 0:
        return edge_tick == 0
    if edge >= PRICE_SCALE // 2 or edge % tick != 0:
        return False
    return 1 <= edge_tick < tick and tick % edge_tick == 0
