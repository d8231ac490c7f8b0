"""Since rules 4, an agent changes only the orders that it has placed itself.

The approval in slot 0 is no such agent: with it, the owner trades on a broker's page.

Otherwise an order for 0.01 shares could cancel all of the owner's, through self-trade prevention.
"""

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.terms import CANCEL_TAKER
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_group import OrderGroup
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.state import State


def is_limited_to_own(state: State, key: Key | None) -> bool:
    """Return whether a key must leave the orders of all other keys alone."""
    if key is None or key.agent is None or state.rules_version < since.AGENTS_KEEP_TO_OWN_ORDERS:
        return False
    return key.approval is None or key.approval.slot != 0


def may_change(state: State, key: Key | None, order: Order) -> bool:
    """Return whether a key may cancel or change an order of its account or owner."""
    return order.entered_by is key or not is_limited_to_own(state, key)


def may_use_group(state: State, key: Key | None, group: OrderGroup) -> bool:
    """Return whether a key may trigger a group, lower its limit, or add an order to it.

    Each of these can cancel all orders of the group.
    """
    first = group.oldest()
    if first is None or not is_limited_to_own(state, key):
        return True
    return first.entered_by is key and group.key_changes == 0


def self_trade_mode(state: State, key: Key | None, wanted: i64, resting: Order) -> i64:
    """Return the mode of self-trade prevention for a key's order that meets `resting`."""
    return wanted if may_change(state, key, resting) else CANCEL_TAKER
