"""Checks the legs of a parlay, so that it bypasses none of their restrictions and limits.

If a leg is the cause of a rejection, `result` is its position, from 1.
"""

from mypy_extensions import i64

from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE
from quorumbook.node.engine.records.account import (
    Account,
)
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.parlay import Parlay
from quorumbook.node.engine.risk.pre_trade_checks import exceeds_position, is_too_large, net_of
from quorumbook.node.engine.risk.trading_pauses import check_pause
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def check_new_legs(state: State, parlay: Parlay, result: CommandResult) -> Code:
    """Check that there are at least two legs, in different markets, and with valid prices."""
    if parlay.leg_count < 2:
        return Code.LEGS_INVALID
    for leg in range(parlay.leg_count):
        code = check_new_leg(state, parlay, leg)
        if code is not Code.OK:
            result.value = leg + 1
            return code
    return Code.OK


def check_new_leg(state: State, parlay: Parlay, leg: i64) -> Code:
    """Check one leg. An exclusive event may give only one, as its outcomes depend on each other."""
    market = state.market(parlay.leg_market(leg))
    if market is None:
        return state.no_market(parlay.leg_market(leg), Code.MARKET_NOT_OPEN)
    if parlay.leg_price(leg) < MIN_PRICE or parlay.leg_price(leg) > MAX_PRICE:
        return Code.PRICE_OUT_OF_RANGE
    if market.event.is_of_staff:  # A parlay's collateral would escape the limit of staff.
        return Code.LEGS_INVALID
    for earlier in range(leg):
        if market_of(state, parlay, earlier).first_of_pool() is market.first_of_pool():
            return Code.LEGS_INVALID
    return Code.OK if parlay.result(leg) == terms.LEG_OPEN else Code.LEGS_INVALID


def market_of(state: State, parlay: Parlay, leg: i64) -> Market:
    """Return the market of an open leg. It is not archived before its parlays have its result."""
    market = state.market(parlay.leg_market(leg))
    assert market is not None
    return market


def check_open_legs(
    state: State, parlay: Parlay, request: OrderRequest, account: Account, result: CommandResult
) -> Code:
    """Check that the account could trade each open leg now, and add a buy's lots to it."""
    for leg in parlay.open_legs():
        market = market_of(state, parlay, leg)
        code = check_before_play(state, account, market)
        if code is Code.OK and request.is_buy:
            is_yes = (parlay.outcome(leg) > 0) == request.is_bid
            code = check_leg_limits(request, account, market, is_yes)
        if code is not Code.OK:
            result.value = leg + 1
            return code
    return Code.OK


def check_before_play(state: State, account: Account, market: Market) -> Code:
    """Check that a market accepts takers, and that its game has not started. Timers may be late."""
    if market.state != terms.OPEN:
        return Code.MARKET_NOT_OPEN
    times = market.times
    if times is not None:
        has_started = times.watermark != 0 or 0 < times.starts_at <= state.stamp_ns
        if has_started or times.are_over(state.stamp_ns):
            return Code.MARKET_NOT_OPEN
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    return check_pause(state, account, market, terms.PAUSE_POST_ONLY)


def check_leg_limits(request: OrderRequest, account: Account, market: Market, is_yes: bool) -> Code:
    """Count all lots in a leg: once the other legs have won, they are a position in this one."""
    if is_too_large(market.trading_limits, request):
        return Code.ORDER_TOO_LARGE
    reached = net_of(account.positions.get(market.number), is_yes) + request.lots
    if exceeds_position(account, market, is_yes, reached):
        return Code.POSITION_LIMIT_EXCEEDED
    return Code.OK
