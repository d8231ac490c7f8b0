"""Opens a market, by command or by timer: at once, or by ending its auction."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.markets import trading_hours
from quorumbook.node.engine.markets.auction import can_be_called, end_auction, wait_to_open
from quorumbook.node.engine.markets.lifecycle import set_market_state
from quorumbook.node.engine.records.market import Market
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
    if not can_be_called(market):
        return Code.MARKET_STATE_INVALID
    if not market.is_named:
        return Code.OUTCOME_UNNAMED
    set_market_state(state, market, terms.OPEN)
    return Code.OK
