"""Changes the price, size or expiry of a resting order.

The new size includes what has filled already, so an amendment that arrives late cannot buy more
than it says. All checks come before the first change.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.matching.matching import would_cross
from quorumbook.node.engine.orders.cancel import find_order
from quorumbook.node.engine.orders.delay_start import check_not_taking, not_in_book
from quorumbook.node.engine.orders.place import (
    check_fit,
    check_form,
    check_uncrossed,
    is_worthless,
    trade,
)
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.own_orders import may_change
from quorumbook.node.engine.risk.pre_trade_checks import check_change
from quorumbook.node.engine.risk.tiny_orders import is_one_too_many
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.fees import carried, largest_cost
from quorumbook.node.engine.state.order_removal import (
    close,
    free_and_report,
    publish_depth,
    remove_lots,
    unlist,
)
from quorumbook.node.engine.state.state import State


def amend(
    state: State,
    request: OrderRequest,
    frame: bytes,
    offset: i64,
    result: CommandResult,
    expiry_ns: i64 = 0,
) -> Code:
    """Change the price, the total size and the expiry of an open order; 0 keeps any of them.

    It keeps its time priority if its price stays and its size does not grow. Otherwise it enters
    the book as the newest order, and may fill at once. If it has already filled the new size, it
    closes.
    """
    order = find_active_order(state, frame, offset)
    if order is None:
        return not_in_book(state, frame, offset, result)
    if not may_change(state, request.entered_by, order):
        return Code.AGENT_NOT_ITS_ORDER
    if order.position.market.is_parlay:
        return Code.MARKET_NOT_OPEN
    price = read_i64_le(frame, offset + layout.AMEND_PRICE) & 0xFFFFFFFF
    request.follow(order)
    request.change(price, read_i64_le(frame, offset + layout.AMEND_LOTS))
    request.accept_by_ns = read_i64_le(frame, offset + layout.AMEND_ACCEPT_BY)
    if expiry_ns != 0:
        request.expiry_ns = expiry_ns
    leaves = request.lots - (order.lots - order.leaves)
    keeps_place = request.price == order.price and request.lots <= order.lots
    if keeps_place:
        request.group = 0  # It joins none: it is where it is.
    code = check_amendment(state, request, order, leaves, keeps_place)
    if code is Code.OK and leaves > 0:
        code = check_not_taking(state, request, order.position.market, result)
    if code is not Code.OK:
        return code
    result.value = order.id
    if request.expiry_ns != order.due_ns:
        state.orders.change_expiry(order, request.expiry_ns)
    if leaves <= 0:
        close(state, order, terms.CLOSE_BY_AMEND)
    elif keeps_place:
        lots = order.leaves - leaves
        level = remove_lots(state, order, lots)
        state.writer.order_amended(order, True)
        if lots > 0:
            publish_depth(state, order, level)
    else:
        result.filled = enter_again(state, order, request, leaves)
    return Code.OK


def check_amendment(
    state: State, request: OrderRequest, order: Order, leaves: i64, keeps_place: bool
) -> Code:
    """Check the new terms; if `leaves` lots enter the book again, also their limits and funds.

    An order may be reduced to the lots that have filled, however few they are.
    """
    market = order.position.market
    code = check_form(state, request, order.account, market)
    if code is not Code.OK or leaves <= 0:
        return code
    code = check_fit(request, market)
    if code is Code.OK and is_one_too_many(state, order, request.price, leaves):
        return Code.TOO_MANY_OPEN_ORDERS
    if code is not Code.OK or keeps_place:
        return code
    code = check_change(state, request, order, leaves)
    if code is not Code.OK:
        return code
    return check_entry(state, request, order, leaves, cost_to_enter(order, request, leaves))


def find_active_order(state: State, frame: bytes, offset: i64) -> Order | None:
    """Return the open order that a frame names, unless it has expired or is a pending cancel."""
    order = find_order(state, frame, offset)
    if order is None or order.is_inactive(state.stamp_ns):
        return None
    return order


def cost_to_enter(order: Order, request: OrderRequest, leaves: i64) -> i64:
    """Return the most that `leaves` lots can cost a buyer if the order enters the book again."""
    schedule = order.position.market.rules.schedule
    price = request.price
    if schedule is order.schedule and request.lots <= order.lots:
        return largest_cost(schedule, price, leaves, order.fee_whole, order.fee_rest)
    return largest_cost(schedule, price, leaves, carried(order, request.lots), 0)


def hand_over(order: Order, entered_by: Key | None) -> None:
    """Make an order that has nothing locked the newest order of the key that amends it.

    The kill switch of that key then covers it, whoever placed it.
    """
    assert entered_by is not None
    assert order.entered_by is not None
    order.entered_by.unlink(order)
    member = order.membership
    if member is not None:
        member.group.key_changes -= member.key_changes()
    order.entered_by = entered_by
    if member is not None:
        member.group.key_changes += member.key_changes()
    entered_by.append(order)


def apply_current_fees(order: Order, lots: i64) -> None:
    """Apply the market's current fees to an order that has nothing locked and gets another size.

    Otherwise an order placed while trading was free could trade free for ever. Fees that it has
    paid count towards a cap, unless it grows.
    """
    schedule = order.position.market.rules.schedule
    if schedule is not order.schedule or lots > order.lots:
        order.fee_whole = carried(order, lots)
        order.fee_rest = 0
        order.rebate_rest = 0
        order.schedule = schedule


def check_entry(state: State, request: OrderRequest, order: Order, leaves: i64, cost: i64) -> Code:
    """Check that `leaves` lots may enter the book at the new price, in place of the order.

    They can use what the order has locked; `cost` is the cash that they need if they buy.
    """
    makers = order.position.market.makers_for(request.is_bid)
    if request.time_in_force == terms.POST_ONLY and would_cross(state, makers, request.book_price):
        return Code.WOULD_CROSS
    if is_worthless(state, request, order.position.market, leaves):
        return Code.VALUE_BELOW_MINIMUM
    if order.is_buy:
        has = order.account.cash_free + order.cash_locked
        return Code.OK if has >= cost else Code.INSUFFICIENT_FUNDS
    position = order.position
    free = position.yes_free if order.is_yes else position.no_free
    return Code.OK if free + order.leaves >= leaves else Code.INSUFFICIENT_SHARES


def enter_again(state: State, order: Order, request: OrderRequest, leaves: i64) -> i64:
    """Remove an order from its book and enter it as the newest; return the lots that filled."""
    position = order.position
    market = position.market
    state.touch_all(position)
    state.orders.touch(order)
    level = market.book.remove(order)
    order.priority = state.next_order_id()
    ledger.release(order, order.leaves)
    hand_over(order, request.entered_by)
    apply_current_fees(order, request.lots)
    order.reprice(request.price)
    order.lots = request.lots
    order.leaves = leaves
    ledger.lock(order)
    ledger.merge_pairs(position, state.treasury)
    state.writer.order_amended(order, False)
    publish_depth(state, order, level)
    reason = trade(state, order)
    filled = leaves - order.leaves
    if order.leaves == 0:
        unlist(state, order)
    elif reason == 0:
        state.queue_at_price(order)
        check_uncrossed(order)
    else:
        unlist(state, order)
        free_and_report(state, order, order.leaves, reason)
    return filled
