"""Since rules 6, the orders and positions of an owner are limited for all its accounts together.

Each account has its own limits, but subaccounts cost nothing. With 64 of them, one owner could
store 65 times as much in the memory of every node.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import OPEN_ORDERS_PER_ACCOUNT, POSITIONS_PER_ACCOUNT
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.state.state import State

ORDERS_FACTOR: Final = 4
"""An owner may rest this many times the open orders of one account."""
POSITIONS_FACTOR: Final = 10
"""The same for positions. Empty ones count, because they are stored until their market is paid."""


def limit_orders_by_owner(state: State, account: Account, most: i64) -> i64:
    """Return `most`, or the smaller number of orders that the owner's other accounts leave."""
    link = account.subaccount_link
    if link is None or state.rules_version < since.LIMITS_BY_OWNER:
        return most
    of_others = link.of_owner().owner_orders - account.order_count
    return min(most, ORDERS_FACTOR * state.limits[OPEN_ORDERS_PER_ACCOUNT] - of_others)


def exceeds_owner_positions(state: State, account: Account, market: i64) -> bool:
    """Return whether the account needs a new position in a market, and its owner has too many.

    One quote or conversion can exceed the limit by the number of its markets.
    """
    link = account.subaccount_link
    if link is None or state.rules_version < since.LIMITS_BY_OWNER:
        return False
    most: i64 = POSITIONS_FACTOR * state.limits[POSITIONS_PER_ACCOUNT]
    return link.of_owner().owner_positions >= most and market not in account.positions
