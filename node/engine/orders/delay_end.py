"""Lets waiting orders trade when their time has come, and closes those that were cancelled.

This runs after the commands of a log entry, so a maker's cancel in the same entry is in time.
"""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import limits, since, terms
from quorumbook.node.engine.accounts.ended_approvals import return_cash_of
from quorumbook.node.engine.matching.matching import (
    best_crossing,
    can_fill,
    can_spend,
    is_own,
    next_crossing,
)
from quorumbook.node.engine.orders.delay_matching import trade_allocations
from quorumbook.node.engine.orders.place import check_uncrossed, trade
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.waiting_order import (
    CANCELLED,
    IS_CUT,
    IS_SIZED,
    DelayResult,
    WaitingOrder,
)
from quorumbook.node.engine.risk.tiny_orders import is_one_too_many
from quorumbook.node.engine.risk.waiting_cancels import cancel_waiting
from quorumbook.node.engine.settlement.exits import withdraw_if_exiting
from quorumbook.node.engine.settlement.silence import are_settlers_silent
from quorumbook.node.engine.state.order_removal import (
    close,
    free_and_report,
    reserve_client_order_id,
)
from quorumbook.node.engine.state.state import State

OVERDUE_NS: Final = 30_000_000_000
"""An order expires if an outage keeps it waiting for this much longer than its delay."""
RECONNECT_NS: Final = 2_000_000_000
"""The time that makers get after an outage to reach the leader, besides the delay. The SDK needs
1.7 seconds to give up on a frozen one."""
VISITS_PER_ITEM: Final = 8
"""Resting orders that may be visited for one item of the budget of background work."""


def end_due_waits(state: State) -> None:
    """End the waits that are over, earliest first, as far as one entry's budget allows."""
    items: i64 = state.limits[limits.SWEEP_ITEMS_PER_GROUP]
    most = state.work_done + items * VISITS_PER_ITEM
    while state.work_done < most:
        waiting = state.next_waiting()
        if waiting is None or waiting.due_ns > state.stamp_ns:
            return
        state.work_done += VISITS_PER_ITEM
        reason = why_not_trade(state, waiting)
        if reason != 0 or cancel_own_makers(state, waiting.order):
            end_wait(state, waiting, reason)


def restart_waits(state: State) -> None:
    """Begin the delays of rules 6 again after an outage, in which no maker could cancel.

    An order expires if that would make it overdue, so a leader cannot keep it waiting for ever. The
    heap's layout differs between nodes, but the result does not depend on it.
    """
    queue = state.delays.queue
    for waiting in list(queue.heap):
        assert isinstance(waiting, WaitingOrder)
        if waiting.arrival is None or waiting.due_ns == CANCELLED:
            continue
        delay_ns = state.delays.of_market(waiting.order.position.market).delay_ns
        due_ns = max(waiting.due_ns, state.stamp_ns + RECONNECT_NS + delay_ns)
        if is_overdue(waiting, due_ns):
            cancel_waiting(state, waiting, terms.CLOSE_BY_EXPIRY)
        else:
            state.touch(waiting.page)
            queue.remove(waiting)
            waiting.due_ns = due_ns
            queue.add(waiting)


def is_overdue(waiting: WaitingOrder, at_ns: i64) -> bool:
    """Return whether a time is too long after the end of an order's first delay."""
    first_ns = waiting.due_ns if waiting.arrival is None else waiting.arrival.due_ns
    return first_ns < at_ns - OVERDUE_NS


def close_waiting_in(state: State, market: Market, budget: i64) -> i64:
    """Close the cancelled waiting orders of a closed market; return the rest of the budget."""
    delay = market.taker_delay
    if delay is not None:
        for order in delay.waiting.oldest(state.next_watermark(), budget):
            waiting = state.delays.get(order.id)
            end_wait(state, waiting, waiting.reason)
            budget -= 1
    return budget


def why_not_trade(state: State, waiting: WaitingOrder) -> i64:
    """Return why a due order is closed without a fill, or 0. A market's timers may be late."""
    order = waiting.order
    now_ns = state.stamp_ns
    if waiting.due_ns == CANCELLED:
        return waiting.reason
    if is_overdue(waiting, now_ns):  # Its own expiry would be a way to withdraw it.
        return terms.CLOSE_BY_EXPIRY
    times = order.position.market.times
    if times is not None and (times.are_over(now_ns) or 0 < times.starts_at <= now_ns):
        return terms.CLOSE_BY_MARKET if times.are_over(now_ns) else terms.CLOSE_BY_GAME
    vault = state.vault
    is_blocked = vault is not None and (vault.is_behind or are_settlers_silent(state))
    return terms.CLOSE_BY_PAUSE if is_blocked else 0


def cancel_own_makers(state: State, taker: Order) -> bool:
    """Cancel the owner's orders that `taker` could meet; return false if there may be more.

    Otherwise the owner could place orders that stop it, absorb it, or use up its fill limit.
    Anybody's pending cancels are removed too, for the last reason.
    """
    visits: i64 = state.limits[limits.FILLS_PER_ORDER]
    cancels = visits
    needed = taker.leaves
    makers = taker.position.market.makers_for(taker.is_bid)
    level = best_crossing(makers, taker.book_price)
    while level is not None:
        price = level.price
        maker = level.head
        while maker is not None:
            if visits == 0 or needed <= 0 or cancels == 0:
                return cancels > 0
            state.work_done += 1
            behind = maker.behind
            is_active = not maker.is_inactive(state.stamp_ns)
            if not is_active or is_own(maker.account, taker.account, True):
                ended = maker.close_reason(state.stamp_ns)
                close(state, maker, terms.CLOSE_BY_SELF_TRADE if is_active else ended)
                cancels -= 1
            else:
                visits -= 1
                # An order of a group may fill less than its size.
                needed -= maker.leaves if maker.membership is None else 0
            maker = behind
        level = next_crossing(makers, taker.book_price, price)
    return True


def end_wait(state: State, waiting: WaitingOrder, reason: i64) -> None:
    """Match an order unless there is a reason against it, and rest or close its remainder."""
    order = waiting.order
    state.delays.remove(waiting)
    state.touch_all(order.position)
    if reason == 0 and waiting.arrival is not None:
        reason = trade_allocations(state, request_of(waiting), order, waiting.arrival)
    elif reason == 0:
        is_killed = order.time_in_force == terms.FOK and not fills_completely(state, waiting)
        reason = terms.CLOSE_BY_IMMEDIATE if is_killed else trade(state, order)
    if reason == 0:
        reason = why_not_rest(state, waiting)
    elif (
        reason in (terms.CLOSE_BY_IMMEDIATE, terms.CLOSE_BY_SPENDING)
        and state.rules_version >= since.DELAYED_ORDERS_REPORT_CANCELS
    ):
        # A client that sends remainders again must learn that its owner has cancelled.
        reason = why_cancelled(state, waiting) or reason
    filled = order.lots - order.leaves
    if order.leaves == 0:
        reason = 0
        reserve_client_order_id(state, order)
    elif reason != 0:
        reserve_client_order_id(state, order)
        free_and_report(state, order, order.leaves, reason)
    else:
        order.priority = state.next_order_id()
        state.rest(order)
        state.work_done += order.position.sort_in(order)
        check_uncrossed(order)
    report_result(state, order, reason, filled)
    # An approval may have ended meanwhile, or an exit begun. Both collect only free funds.
    return_cash_of(state, order.entered_by)
    withdraw_if_exiting(state, order.account)


def request_of(waiting: WaitingOrder) -> OrderRequest:
    """Return the terms with which a waiting order was placed."""
    request = OrderRequest()
    request.follow(waiting.order)
    request.spend = waiting.spend
    request.is_sized = waiting.sizing & IS_SIZED != 0
    request.is_cut = waiting.sizing & IS_CUT != 0
    return request


def fills_completely(state: State, waiting: WaitingOrder) -> bool:
    """Return whether a fill-or-kill order that arrived under rules 5 can still fill."""
    order = waiting.order
    market = order.position.market
    request = request_of(waiting)
    if waiting.spend == 0:
        return can_fill(state, market, order.account, request)
    # `can_spend` computes with the market's fees, and the order pays those of its arrival.
    has_same_fees = order.schedule is market.rules.schedule
    return has_same_fees and can_spend(state, request, order.account, market)


def why_cancelled(state: State, waiting: WaitingOrder) -> i64:
    """Return why an order's remainder was cancelled during its wait, or 0."""
    if waiting.reason != 0:
        return waiting.reason
    order = waiting.order
    return order.close_reason(state.stamp_ns) if order.is_inactive(state.stamp_ns) else 0


def why_not_rest(state: State, waiting: WaitingOrder) -> i64:
    """Return why the remainder cannot rest, such as a cancel during its wait; 0 if it can."""
    order = waiting.order
    reason = why_cancelled(state, waiting)
    if reason != 0:
        return reason
    if is_one_too_many(state, order, order.price, order.leaves):
        return terms.CLOSE_BY_GRID
    return 0 if order.position.market.is_on_grid(order.price) else terms.CLOSE_BY_GRID


def report_result(state: State, order: Order, reason: i64, filled: i64) -> None:
    """Publish what an order did, and keep that for clients that follow no stream."""
    state.writer.delay_ended(order, reason, filled)
    out = BytesWriter()
    write_i64_le(out, order.id)
    write_i64_le(out, order.client_order_id)
    write_pair(out, order.account.number, order.position.market.number)
    write_i64_le(out, reason)
    write_i64_le(out, filled)
    write_i64_le(out, order.leaves)
    write_i64_le(out, state.log_index)
    write_i64_le(out, state.stamp_ns)
    state.delays.add_result(DelayResult(out.getvalue()))
    state.delays.forget_results(state.stamp_ns)
