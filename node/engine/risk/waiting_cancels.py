"""Cancels waiting orders when an operator or their market stops trading.

They are marked here, and closed at the end of the log entry. Nothing that an owner can do counts.
"""

from mypy_extensions import i64

from quorumbook.node.domain import terms
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import FAILOVER_PAUSE_END
from quorumbook.node.engine.records.waiting_order import (
    CANCELLED,
    WaitingOrder,
)
from quorumbook.node.engine.risk.kill_switch import kill_switch_of, was_operators
from quorumbook.node.engine.risk.trading_pauses import VENUE, is_venues, pause_level
from quorumbook.node.engine.state.state import State


def cancel_waiting(state: State, waiting: WaitingOrder, reason: i64) -> None:
    """Mark a waiting order so that it never trades. The first reason stays."""
    if waiting.due_ns == CANCELLED:
        return
    state.touch(waiting.page)
    state.delays.queue.remove(waiting)
    waiting.due_ns = CANCELLED
    waiting.reason = reason
    state.delays.queue.add(waiting)


def cancel_waiting_in(state: State, market: Market, reason: i64) -> None:
    """Cancel all waiting orders of a market."""
    delay = market.taker_delay
    if delay is not None:
        for order in delay.waiting.oldest(state.next_watermark(), state.delays.count):
            cancel_waiting(state, state.delays.get(order.id), reason)


def cancel_restricted(state: State) -> None:
    """Cancel the waiting orders that an operator's kill switch or pause covers now.

    The heap's layout differs between nodes, but the result does not depend on it.
    """
    for waiting in list(state.delays.queue.heap):
        assert isinstance(waiting, WaitingOrder)
        reason = restriction_of(state, waiting.order)
        if reason != 0:
            cancel_waiting(state, waiting, reason)


def restriction_of(state: State, order: Order) -> i64:
    """Return why an operator lets an order not trade, or 0."""
    account = order.account
    market = order.position.market
    if state.venue_stop is not None or market.kill_switch is not None:
        return terms.CLOSE_BY_MARKET_STOP
    stop = kill_switch_of(state, account)
    if stop is not None and was_operators(state, stop):
        return terms.CLOSE_BY_ACCOUNT_STOP
    key = order.entered_by
    assert key is not None
    granter = None if key.agent is None else key.agent.granter
    broker = None if key.approval is None else key.approval.broker
    if is_stopped(state, key) or is_stopped(state, granter) or is_stopped(state, broker):
        return terms.CLOSE_BY_KEY_STOP
    if state.timers.get(FAILOVER_PAUSE_END, VENUE) is not None and is_venues(account, market):
        return 0
    is_paused = pause_level(state, account, market.event, market) != terms.NO_PAUSE
    return terms.CLOSE_BY_PAUSE if is_paused else 0


def is_stopped(state: State, key: Key | None) -> bool:
    """Return whether an operator has activated a key's kill switch."""
    stop = None if key is None else key.kill_switch
    return stop is not None and was_operators(state, stop)
