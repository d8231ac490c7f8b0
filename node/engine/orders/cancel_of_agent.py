"""Executes an agent's CANCEL_ALL in an account that also has orders of other keys.

The watermarks of an account or a position would cover those too. Only the key's watermark spares
them, and it has no scope. So if the orders in the scope cannot all be closed at once, the agent
loses its other orders as well.
"""

from __future__ import annotations

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.order_purge import purge_key
from quorumbook.node.engine.risk.work_quotas import has_used_work_quota
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.order_removal import close, is_uncrossing
from quorumbook.node.engine.state.state import State

PASSED_PER_ORDER: Final = 4
"""Positions or orders that may be skipped for the work of closing one order."""


def cancel_own_orders(
    state: State,
    key: Key,
    account: Account,
    market: i64,
    event: i64,
    side: i64,
    result: CommandResult,
) -> Code:
    """Close the key's orders in a scope that was checked, oldest first; 0 stands for all."""
    if has_used_work_quota(state, account):
        if market != 0 or event != 0 or side != 0:
            result.value = 1  # It may succeed in the next group.
            return Code.RATE_EXCEEDED
        cancel_later(state, key)
        return Code.OK
    state.work_done += key.order_count // PASSED_PER_ORDER
    budget: i64 = state.limits[limits.CANCELS_PER_COMMAND]
    order = key.first_order
    while order is not None:
        following = order.newer_of_key
        if is_in_scope(order, market, event, side):
            if result.filled < budget and not is_uncrossing(state, order.position.market):
                close(state, order, terms.CLOSE_BY_CANCEL_ALL)
                result.filled += 1
                state.work_done += 1
            elif not order.is_inactive(state.stamp_ns):
                cancel_later(state, key)
                break
        order = following
    return Code.OK


def is_in_scope(order: Order, market: i64, event: i64, side: i64) -> bool:
    """Return whether a CANCEL_ALL with these fields means an order."""
    place = order.position.market
    if (market != 0 and market != place.number) or (event != 0 and event != place.event.number):
        return False
    return side == 0 or order.is_bid == (side == terms.BID)


def cancel_later(state: State, key: Key) -> None:
    """Mark all orders of the key as pending cancels. A repeated command queues no second job."""
    last = key.last_order
    if last is not None and last.priority >= state.restrictions_of_key(key).watermark:
        purge_key(state, key, terms.CLOSE_BY_CANCEL_ALL)
