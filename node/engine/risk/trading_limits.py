"""Trading limits that an operator sets for one account, or for every account in one market.

Limits of an owner's account also cover its subaccounts, so a second account is no way out.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.records.account import Account, subaccounts_of
from quorumbook.node.engine.records.fields import i32_at, number_in, scope_of, subject_of
from quorumbook.node.engine.records.restrictions import TradingLimits
from quorumbook.node.engine.risk.order_purge import purge_account
from quorumbook.node.engine.risk.pre_trade_checks import is_reduce_only
from quorumbook.node.engine.risk.waiting_cancels import (
    cancel_waiting,
)
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def set_trading_limits(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set all trading limits of an account or a market at once; 0 removes one."""
    wanted = read_limits(frame, offset)
    scope = scope_of(wanted.number)
    subject = subject_of(wanted.number)
    if not is_sound(wanted, scope):
        return Code.BOUNDS_INVALID
    if scope == terms.SCOPE_ACCOUNT:
        account = state.account(subject)
        if account is None:
            return Code.UNKNOWN_ACCOUNT
        limit_account(state, account, wanted)
    else:
        if state.market(subject) is None:
            return state.no_market(subject, Code.MARKET_STATE_INVALID)
        state.add_trading_limits(wanted)
    state.writer.bounds_changed(wanted)
    result.value = subject
    return Code.OK


def limit_account(state: State, account: Account, wanted: TradingLimits) -> None:
    """Limit an account and its subaccounts, so that a reduce-only owner has no other way in."""
    free = [
        limited for limited in [account, *subaccounts_of(account)] if not is_reduce_only(limited)
    ]
    state.add_trading_limits(wanted)
    for limited in free:
        if is_reduce_only(limited) and limited.has_orders:
            # Which orders reduce the position depends on which ones fill. So all are cancelled, and
            # the owner can enter valid ones again.
            purge_account(state, limited, terms.CLOSE_BY_REDUCE_ONLY)
            for waiting in state.delays.of_account(limited):
                cancel_waiting(state, waiting, terms.CLOSE_BY_REDUCE_ONLY)


def read_limits(frame: bytes, offset: i64) -> TradingLimits:
    """Return the trading limits in a frame."""
    word = read_i64_le(frame, offset + layout.BOUNDS_SET_SCOPE)
    bounds = TradingLimits(number_in(word & 0x7FFFFFFF, (word >> 32) & 0xFFFFFFFF))
    bounds.reduce_only = i32_at(frame, offset + layout.BOUNDS_SET_REDUCE_ONLY)
    bounds.open_orders = i32_at(frame, offset + layout.BOUNDS_SET_OPEN_ORDERS)
    bounds.positions = i32_at(frame, offset + layout.BOUNDS_SET_POSITIONS)
    bounds.order_lots = read_i64_le(frame, offset + layout.BOUNDS_SET_ORDER_LOTS)
    bounds.order_value = read_i64_le(frame, offset + layout.BOUNDS_SET_ORDER_VALUE)
    bounds.position_lots = read_i64_le(frame, offset + layout.BOUNDS_SET_POSITION_LOTS)
    return bounds


def is_sound(bounds: TradingLimits, scope: i64) -> bool:
    """Return whether the limits are ones that an account, or a market, can have."""
    if bounds.reduce_only < 0 or bounds.reduce_only > 1:
        return False
    if min(bounds.open_orders, bounds.positions) < 0:
        return False
    if min(bounds.order_lots, bounds.order_value, bounds.position_lots) < 0:
        return False
    if max(bounds.order_lots, bounds.order_value, bounds.position_lots) > MAX_SUPPLY:
        return False
    if scope == terms.SCOPE_MARKET:
        return bounds.reduce_only == 0 and bounds.open_orders == 0 and bounds.positions == 0
    return scope == terms.SCOPE_ACCOUNT
