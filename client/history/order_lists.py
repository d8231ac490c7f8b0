"""Finds an account's orders, without reading all the others that it has placed.

A market maker has millions. Only the primary key has all of them, because a second such index
would slow the recording of every order. Order IDs rise with time, so a period is a range of that
key.
"""

from typing import Final

from quorumbook.client.history.activity import ORDERS_A_BLOCK, require_activity
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.markets import trading_periods
from quorumbook.client.history.moments import FOREVER_NS, opened_ns
from quorumbook.client.history.moved_months import (
    enter_moved_months,
    local_orders,
    local_since_ns,
)
from quorumbook.client.history.paging import Order
from quorumbook.client.history.record_lists import Part, Where, market_is, period
from quorumbook.client.history.records import OrderState, PastOrder

_TABLE: Final = "history_orders"
_FEW: Final = 500
"""So many orders of an account are read sooner than the open orders of all accounts."""
_OF_ANY_ACCOUNT: Final = f"""
    SELECT o.* FROM ({{}}) a, LATERAL (SELECT {", ".join(PastOrder._fields)}
    FROM ONLY history_orders WHERE account = a.account AND order_id = ? LIMIT 1) o LIMIT 1"""  # noqa: S608
"""With IN, PostgreSQL 18 skips through the whole index, and reads more of a longer one."""


def order_parts(
    transaction: Transaction,
    account: int,
    order: Order,
    sought: Where,
    *,
    market: int = 0,
    state: int = 0,
    since_ns: int = 0,
    until_ns: int = FOREVER_NS,
) -> list[Part]:
    """Return the parts of a list of orders. From the newest on, moved months come second."""
    if market:
        created_ns, settled_ns = trading_periods(transaction, [market])[market]
        since_ns, until_ns = max(since_ns, created_ns), min(until_ns, settled_ns)
    sought, placed = [*sought, *market_is(market)], [*period("opened_ns", since_ns, until_ns)]
    if state == OrderState.OPEN:  # These are never moved.
        where = [*_open_orders(transaction, account), *placed, *sought]
        return [Part(local_orders(transaction), where, [])]
    sought += [("state = ?", [state])] if state else []
    where = [("account = ?", [account]), *placed]
    if since_ns > 0:
        where.append(("order_id > ?", [_around(transaction, account, since_ns)[0]]))
    if until_ns < FOREVER_NS:
        where.append(("order_id < ?", [_around(transaction, account, until_ns)[1]]))
    local_ns = local_since_ns(transaction, _TABLE)
    if not local_ns:
        return [Part(_TABLE, where, sought)]
    if max(since_ns, opened_ns(transaction, account)) >= local_ns:
        return [Part(local_orders(transaction), where, sought)]
    first = _around(transaction, account, local_ns)[1]
    local = Part(local_orders(transaction), [*where, ("order_id >= ?", [first])], sought)
    if not order.oldest_first:
        older = [*where, ("order_id < ?", [first])]
        return [local, Part(_TABLE, older, sought, has_moved_months=True)]
    if order.cursor and order.position()[-1] >= first:
        return [local]
    return [Part(_TABLE, where, sought, has_moved_months=True)]


def read_resting(transaction: Transaction, account: int) -> list[Row]:
    """Return market, intent, price and remaining lots of each open order of an account."""
    ((condition, values),) = _open_orders(transaction, account)
    source = local_orders(transaction)
    query = f"SELECT market, intent, price, leaves FROM {source} WHERE {condition}"  # noqa: S608 - names of this program
    return transaction.rows(query, values)


def _open_orders(transaction: Transaction, account: int) -> Where:
    """Return conditions that leave the database only the better index for an account."""
    query = f"SELECT 1 FROM {local_orders(transaction)} WHERE account = ? LIMIT 1 OFFSET ?"  # noqa: S608
    if transaction.row(query, (account, _FEW)) is None:
        return [(f"account = ? AND state + 0 = {OrderState.OPEN:d}", [account])]
    # The index of open orders is by intent, and serves only a state that is no parameter.
    return [(f"account + 0 = ? AND state = {OrderState.OPEN:d} AND intent >= 0", [account])]


def read_order(transaction: Transaction, account: int | None, order_id: int) -> PastOrder | None:
    """Return an order of an account, or (None) of any. It looks at this server first."""
    transaction.use_indexes()
    if order_id >= 1 << 63:
        return None
    whose, values, accounts = "account = ?", [account, order_id], ""
    if account is None:
        accounts, block = _accounts_that_may_own(transaction, order_id)
        whose, values = f"account IN ({accounts})", [*block, order_id]
    query = f"SELECT {', '.join(PastOrder._fields)} FROM {{}} WHERE {whose} AND order_id = ?"  # noqa: S608
    local = query.format(local_orders(transaction))
    may_join = account is None and transaction.kind == "postgresql"
    if may_join and not transaction.has_table("pg_dist_partition"):  # Citus cannot plan it.
        local = _OF_ANY_ACCOUNT.format(accounts)
    row = transaction.row(local, values)
    if row is None and _may_be_moved(transaction, account, order_id):
        enter_moved_months(transaction)
        row = transaction.row(query.format(_TABLE), values)
    return PastOrder(*row) if row else None


def _accounts_that_may_own(transaction: Transaction, order_id: int) -> tuple[str, list[int]]:
    """Return a query for them, with its parameters."""
    require_activity(transaction)
    return "SELECT account FROM history_order_blocks WHERE block = ?", [order_id // ORDERS_A_BLOCK]


def _may_be_moved(transaction: Transaction, account: int | None, order_id: int) -> bool:
    local_ns = local_since_ns(transaction, _TABLE)
    if not local_ns or account is None:
        return bool(local_ns)
    is_old = opened_ns(transaction, account) < local_ns
    return is_old and order_id < _around(transaction, account, local_ns)[1]


def _around(transaction: Transaction, account: int, stamp_ns: int) -> tuple[int, int]:
    """Return the IDs of the last order before a time and of the next one, by a binary search."""
    own = f"SELECT order_id, opened_ns FROM {local_orders(transaction)} WHERE account = ?"  # noqa: S608
    newest = transaction.row(f"{own} ORDER BY order_id DESC LIMIT 1", (account,))
    if newest is None or newest[1] < stamp_ns:
        return newest[0] if newest else 0, FOREVER_NS
    before, after = 0, int(newest[0])
    unknown_to = after - 1  # No order is between this ID and `after`.
    while before < unknown_to:
        middle = (before + unknown_to + 1) // 2
        query = f"{own} AND order_id >= ? ORDER BY order_id LIMIT 1"
        order_id, opened_ns = transaction.row(query, (account, middle)) or newest
        if opened_ns < stamp_ns:
            before = order_id
        else:
            after, unknown_to = order_id, middle - 1
    return before, after
