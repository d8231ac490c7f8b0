"""Replaces a resting order by one with a new client order id, in one step or not at all.

A size is the whole size of both: what the old order has filled counts against the new one. If the
old order is gone, nothing is entered. So however late the command arrives, the two together never
fill more than it says. They also never pay more than the cap on their fee: what the old order has
paid counts, unless the new one is larger.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.orders.amend import check_entry, find_active_order
from quorumbook.node.engine.orders.delay_start import check_not_taking, not_in_book
from quorumbook.node.engine.orders.place import check_fit, check_form, enter, make_order
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.risk.own_orders import may_change
from quorumbook.node.engine.risk.pre_trade_checks import check_change
from quorumbook.node.engine.risk.tiny_orders import is_one_too_many
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.fees import carried, largest_cost
from quorumbook.node.engine.state.order_removal import close, publish_depth, remove_from_book
from quorumbook.node.engine.state.state import State


def replace(
    state: State, request: OrderRequest, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Close an order and enter the rest of the given size as a new one.

    The new order has the intent, time in force, flags and group of the old one, and its expiry
    unless the command gives another. If the old order has already filled the new size, nothing is
    entered and the result is 0.
    """
    old = find_active_order(state, frame, offset)
    if old is None:
        return not_in_book(state, frame, offset, result)
    if not may_change(state, request.entered_by, old):
        return Code.AGENT_NOT_ITS_ORDER
    if old.position.market.is_parlay:
        return Code.MARKET_NOT_OPEN
    price = read_i64_le(frame, offset + layout.REPLACE_PRICE) & 0xFFFFFFFF
    request.follow(old)
    request.change(price, read_i64_le(frame, offset + layout.REPLACE_LOTS))
    request.accept_by_ns = read_i64_le(frame, offset + layout.REPLACE_ACCEPT_BY)
    request.client_order_id = read_i64_le(frame, offset + layout.REPLACE_NEW_CLIENT_ORDER_ID)
    expiry_ns = read_i64_le(frame, offset + layout.REPLACE_EXPIRY)
    if expiry_ns != 0:
        request.expiry_ns = expiry_ns
    leaves = request.lots - (old.lots - old.leaves)
    code = check_replacement(state, request, old, leaves)
    if code is Code.OK and leaves > 0:
        code = check_not_taking(state, request, old.position.market, result)
    if code is not Code.OK:
        return code
    if leaves <= 0:
        close(state, old, terms.CLOSE_BY_REPLACE)
        return Code.OK
    take_out(state, old)
    order = make_order(state, request, old.account, old.position.market)
    order.leaves = leaves
    order.fee_whole = carried(old, request.lots)
    state.touch_backing(order)
    ledger.lock(order)
    ledger.merge_pairs(order.position, state.treasury)
    result.value = order.id
    result.filled = enter(state, order)
    return Code.OK


def check_replacement(state: State, request: OrderRequest, old: Order, leaves: i64) -> Code:
    """Check the new order's terms, id, room in the book and funds.

    What the old order releases is available to the new one.
    """
    market = old.position.market
    code = check_form(state, request, old.account, market)
    if code is Code.OK and leaves > 0:
        code = check_fit(request, market)
    if code is not Code.OK:
        return code
    if request.client_order_id < 1:
        return Code.CLIENT_ORDER_ID_INVALID
    if old.account.orders_by_client.has(request.client_order_id):
        return Code.CLIENT_ORDER_ID_IN_USE
    if leaves <= 0:
        return Code.OK
    if is_one_too_many(state, old, request.price, leaves):
        return Code.TOO_MANY_OPEN_ORDERS
    code = check_change(state, request, old, leaves)
    if code is not Code.OK:
        return code
    paid = carried(old, request.lots)
    cost = largest_cost(market.rules.schedule, request.price, leaves, paid, 0)
    return check_entry(state, request, old, leaves, cost)


def take_out(state: State, old: Order) -> None:
    """Close an order that is being replaced.

    Its shares are not merged before the new order is in.
    """
    state.touch_backing(old)
    state.touch(old.position.market.page)
    state.touch_collateral(old.position.market)
    level = remove_from_book(state, old)
    leaves = old.leaves
    ledger.release(old, leaves)
    state.writer.order_closed(old, leaves, terms.CLOSE_BY_REPLACE)
    publish_depth(state, old, level)
