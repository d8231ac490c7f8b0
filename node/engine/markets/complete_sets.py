"""Complete sets: splits cash into YES and NO, and merges them again."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.pre_trade_checks import (
    allows_market,
    is_reduce_only,
    is_size,
    lacks_place,
)
from quorumbook.node.engine.risk.trading_pauses import check_pause
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.state import State


def split(state: State, frame: bytes, offset: i64) -> Code:
    """Split free cash into complete sets."""
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    lots = read_i64_le(frame, offset + layout.SETS_LOTS)
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if account.is_net:
        return Code.SPLIT_IN_NET_MODE
    if kill_switch_of(state, account) is not None:
        return Code.ACCOUNT_STOPPED
    number = (ids >> 32) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_NOT_OPEN)
    if market.state != terms.OPEN and market.state != terms.AUCTION:
        return Code.MARKET_NOT_OPEN
    code = check_pause(state, account, market, terms.PAUSE_CANCEL_ONLY)
    if code is Code.OK:
        code = check_split(state, account, market, lots)
    if code is not Code.OK:
        return code
    if account.cash_free < PRICE_SCALE * lots:
        return Code.INSUFFICIENT_FUNDS
    position = state.position(account, market)
    state.touch_all(position)
    ledger.split(position, lots, state.treasury)
    state.writer.sets_changed(account, market, lots)
    return Code.OK


def check_split(state: State, account: Account, market: Market, lots: i64) -> Code:
    """Check the size of a split, and that the account may hold shares of the market."""
    if not is_size(state, lots):
        return Code.SIZE_OUT_OF_RANGE
    if lacks_place(state, account, market):
        return Code.TOO_MANY_POSITIONS
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    if is_reduce_only(account):
        return Code.REDUCE_ONLY
    return Code.OK


def merge(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Merge free complete sets into cash, as long as the market is not resolved."""
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    lots = read_i64_le(frame, offset + layout.SETS_LOTS)
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    number = (ids >> 32) & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if key.agent is not None and not allows_market(key.agent, market):
        return Code.AGENT_MARKET_NOT_ALLOWED
    if market.is_settled:
        return Code.MARKET_STATE_INVALID
    code = check_pause(state, account, market, terms.PAUSE_HALTED)
    if code is not Code.OK:
        return code
    if not is_size(state, lots):
        return Code.SIZE_OUT_OF_RANGE
    position = account.positions.get(market.number)
    if position is None or min(position.yes_free, position.no_free) < lots:
        return Code.INSUFFICIENT_SHARES
    state.touch_all(position)
    ledger.merge(position, lots, state.treasury)
    state.writer.sets_changed(account, market, -lots)
    return Code.OK
