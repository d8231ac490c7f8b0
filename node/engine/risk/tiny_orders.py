"""Since rules 6, an owner may rest only a few tiny orders (dust) on each side of a market.

An arriving order meets at most `fills_per_order` resting orders. Without this rule, a thousand
orders that lock a few cents would end every order before it reaches the real offers behind them.
One owner's tiny orders can use up a tenth of that limit. `is_tiny` says which orders count.

Tiny orders must count towards that limit, or one command could cause unbounded work.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import FILLS_PER_ORDER
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.order import Order, is_tiny
from quorumbook.node.engine.records.position import find_tiny_orders
from quorumbook.node.engine.state.state import State

FILLS_PER_TINY_ORDER: Final = 10


def tiny_orders_left(state: State, account: Account, market: i64, is_bid: bool) -> i64:
    """Return how many more tiny orders the account's owner may rest on one side of a market.

    The result is below 0 if it has more than the limit, for example from before the rule.
    """
    fills: i64 = state.limits[FILLS_PER_ORDER]
    if state.rules_version < since.TINY_ORDER_LIMIT:
        return fills + FILLS_PER_TINY_ORDER  # More than one command can add.
    most = max(1, fills // FILLS_PER_TINY_ORDER)  # Rounds down.
    tiny = find_tiny_orders(account, market)
    if tiny is None:
        return most
    return most - (tiny.bids if is_bid else tiny.asks)


def is_one_too_many(state: State, order: Order, price: i64, leaves: i64) -> bool:
    """Return whether resting with this price and size would add a tiny order above the limit.

    An order that already counts as tiny adds none, so its owner can always change it.
    """
    if order.counts_as_tiny or not is_tiny(price, leaves, order.membership is not None):
        return False
    return tiny_orders_left(state, order.account, order.position.market.number, order.is_bid) <= 0
