"""Lets an order wait before it takes, and rejects the commands that would avoid the wait.

Released clients know no newer codes. So a rejection that they can meet has a released code, and
minus the nanoseconds of the delay in `filled`.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.matching.matching import stops_at, would_cross
from quorumbook.node.engine.records.account import Account, others_of_owner
from quorumbook.node.engine.records.arrival import Arrival
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.waiting_order import (
    IS_CUT,
    IS_SIZED,
    WaitingOrder,
)
from quorumbook.node.engine.risk.own_orders import is_limited_to_own
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

WAITING_PER_OWNER: Final = 256
WAITING_WHEN_BUSY: Final = 16_384
"""With so many waiting orders in the venue, each owner may have only one."""


def delay_of(state: State, request: OrderRequest, market: Market) -> i64:
    """Return how long an order has to wait; 0 if it would not take."""
    delay = market.taker_delay
    if delay is None or delay.delay_ns == 0:
        return 0
    takes = would_cross(state, market.makers_for(request.is_bid), request.book_price)
    return delay.delay_ns if takes else 0


def check_not_taking(
    state: State, request: OrderRequest, market: Market, result: CommandResult
) -> Code:
    """Check that an amended or replaced order would not have to wait."""
    result.filled = -delay_of(state, request, market)
    return Code.OK if result.filled == 0 else Code.WOULD_CROSS


def check_wait(state: State, request: OrderRequest, account: Account, until_ns: i64) -> Code:
    """Check that an order may wait.

    It may not if its size depends on what the owner can change meanwhile: the limit of a group,
    or the shares that a reduce-only buy pairs off.
    """
    if 0 < request.expiry_ns <= until_ns:
        return Code.EXPIRY_INVALID
    if request.group != 0 or (request.is_buy and request.only_reduces):
        return Code.ORDER_CANNOT_WAIT
    if may_meet_protected_order(state, request, account):
        return Code.ORDER_CANNOT_WAIT
    most = WAITING_PER_OWNER if state.delays.count < WAITING_WHEN_BUSY else 1
    return Code.OK if len(state.delays.of_owner(account)) < most else Code.TOO_MANY_WAITING_ORDERS


def may_meet_protected_order(state: State, request: OrderRequest, account: Account) -> bool:
    """Return whether the owner has an order within the request's limit that it must not cancel.

    Such an order would stop the waiting one, for as long as the owner leaves it in the book.
    """
    key = request.entered_by
    if request.self_trade == terms.CANCEL_RESTING and not is_limited_to_own(state, key):
        return False
    visits: i64 = state.limits[limits.FILLS_PER_ORDER]
    for sibling in [account, *others_of_owner(account)]:
        position = sibling.positions.get(request.market)
        if position is None:
            continue
        is_spared = sibling is not account and request.self_trade & terms.SAME_ACCOUNT != 0
        own = position.first_ask if request.is_bid else position.first_bid
        while own is not None:
            if visits == 0:
                return True
            if can_meet(state, request, own) and (is_spared or stops_at(state, request, own)):
                return True
            visits -= 1
            state.work_done += 1
            own = own.newer
    return False


def can_meet(state: State, request: OrderRequest, opposite: Order) -> bool:
    """Return whether an order on the other side is active and within the request's limit."""
    gap = request.book_price - opposite.book_price
    return (gap >= 0 if request.is_bid else gap <= 0) and not opposite.is_inactive(state.stamp_ns)


def start_wait(
    state: State, request: OrderRequest, order: Order, until_ns: i64, arrival: Arrival | None = None
) -> None:
    """Lock the funds of a new order, and let it wait."""
    state.touch_owner(order.position)
    ledger.lock(order)
    order.self_trade = terms.CANCEL_RESTING
    sizing = (IS_SIZED if request.is_sized else 0) | (IS_CUT if request.is_cut else 0)
    waiting = WaitingOrder(order, until_ns, sizing)
    if arrival is not None:
        # It must not overtake orders whose delay began again after an outage.
        waiting.due_ns = max(until_ns, state.delays.last_due_ns(order.position.market))
        arrival.due_ns = until_ns
        state.delays.set_arrival(waiting, arrival)
    state.delays.add(waiting)
    state.writer.order_delayed(order, waiting.due_ns)


def not_in_book(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Return the rejection of a command that names no resting order."""
    account = state.account(i32_at(frame, offset + layout.ACCOUNT))
    if account is None or account.waiting_count == 0:
        return Code.UNKNOWN_ORDER
    order_id = read_i64_le(frame, offset + layout.TARGET_ORDER_ID)
    name = read_i64_le(frame, offset + layout.TARGET_CLIENT_ORDER_ID)
    return waiting_or_unknown(state, account, order_id, name, result)


def waiting_or_unknown(
    state: State, account: Account, order_id: i64, client_order_id: i64, result: CommandResult
) -> Code:
    """Return the rejection for an order that does not rest. Its id counts, unless that is 0."""
    for waiting in state.delays.of_account(account):
        order = waiting.order
        if order.id == order_id or (order_id == 0 and order.client_order_id == client_order_id):
            result.filled = min(-1, state.stamp_ns - waiting.due_ns)
            return Code.MARKET_UNCROSSING  # Newer clients report ORDER_WAITING.
    return Code.UNKNOWN_ORDER
