"""Cancels one order, or reduces it.

Each handler makes every check before the first change and returns a `Code`.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.orders.delay_start import not_in_book
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.waiting_order import WaitingOrder
from quorumbook.node.engine.risk.own_orders import may_change
from quorumbook.node.engine.risk.tiny_orders import is_one_too_many
from quorumbook.node.engine.risk.trading_pauses import check_pause
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.order_removal import (
    close,
    is_uncrossing,
    publish_depth,
    remove_lots,
)
from quorumbook.node.engine.state.state import State


def find_order(state: State, frame: bytes, offset: i64) -> Order | None:
    """Return the account's resting order that a frame names, by order id or client order id.

    It may name the order's market, too, or 0 for any.
    """
    word = read_i64_le(frame, offset + layout.ACCOUNT)
    account = state.account(word & 0xFFFFFFFF)
    if account is None:
        return None
    order_id = read_i64_le(frame, offset + layout.TARGET_ORDER_ID)
    if order_id == 0:
        order = account.orders_by_client.get(
            read_i64_le(frame, offset + layout.TARGET_CLIENT_ORDER_ID)
        )
    else:
        order = state.orders.get(order_id)
    if order is None or order.account is not account:
        return None
    market = (word >> 32) & 0xFFFFFFFF
    return order if market == 0 or market == order.position.market.number else None


def check_removal(state: State, key: Key | None, order: Order) -> Code:
    """Check that a key may now take an order from its book, completely or in part."""
    if not may_change(state, key, order):
        return Code.AGENT_NOT_ITS_ORDER
    market = order.position.market
    if is_uncrossing(state, market):
        return Code.MARKET_UNCROSSING
    return check_pause(state, order.account, market, terms.PAUSE_HALTED)


def cancel(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Close one resting order."""
    order = find_order(state, frame, offset)
    if order is None:
        code = not_in_book(state, frame, offset, result)
        name = read_i64_le(frame, offset + layout.TARGET_CLIENT_ORDER_ID)
        is_asked = code is not Code.UNKNOWN_ORDER and name == layout.EVEN_IF_WAITING
        if is_asked and state.rules_version >= since.CANCELS_REACH_WAITING_ORDERS:
            order_id = read_i64_le(frame, offset + layout.TARGET_ORDER_ID)
            return cancel_remainder(state, key, state.delays.get(order_id), result)
        return code
    code = check_removal(state, key, order)
    if code is not Code.OK:
        return code
    result.value = order.id
    close(state, order, terms.CLOSE_BY_USER)
    return Code.OK


def cancel_remainder(state: State, key: Key, waiting: WaitingOrder, result: CommandResult) -> Code:
    """Keep a waiting order from resting. It still takes what it can, as after CANCEL_ALL."""
    code = check_removal(state, key, waiting.order)
    if code is not Code.OK:
        result.filled = 0
        return code
    if waiting.reason == 0:
        state.touch(waiting.page)
        waiting.reason = terms.CLOSE_BY_USER
    result.value = waiting.id
    return Code.OK


def reduce(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Reduce an open order, which keeps its time priority; close it when nothing is left.

    Only fills may leave an order below its market's minimum size.
    """
    lots = read_i64_le(frame, offset + layout.REDUCE_LOTS)
    order = find_order(state, frame, offset)
    if order is None:
        return not_in_book(state, frame, offset, result)
    code = check_removal(state, key, order)
    if code is not Code.OK:
        return code
    if lots < 1:
        return Code.SIZE_OUT_OF_RANGE
    if lots >= order.leaves:
        result.value = order.id
        close(state, order, terms.CLOSE_BY_REDUCE)
        return Code.OK
    market = order.position.market
    if order.lots - lots < market.rules.min_lots or market.is_parlay:
        return Code.SIZE_BELOW_MINIMUM
    if is_one_too_many(state, order, order.price, order.leaves - lots):
        return Code.TOO_MANY_OPEN_ORDERS
    result.value = order.id
    level = remove_lots(state, order, lots)
    state.writer.order_reduced(order, lots)
    publish_depth(state, order, level)
    return Code.OK
