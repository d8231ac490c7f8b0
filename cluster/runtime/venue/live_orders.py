"""An account's orders that can still trade: those in the book, and those in a taker delay."""

from collections.abc import Callable
from typing import Final, NamedTuple

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import OrderRecord, WaitingOrderRecord

_PAGE: Final = 501
_ID_MAX: Final = (1 << 63) - 1


class LiveOrders(NamedTuple):
    """Orders, and by ID the end of the delay of those that wait."""

    orders: list[OrderRecord]
    waiting: dict[int, int]


def as_order(waiting: WaitingOrderRecord) -> OrderRecord:
    """Return the fields that an order in the book has too."""
    return OrderRecord._make(getattr(waiting, name) for name in OrderRecord._fields)


async def live_orders(
    queries: Queries, account: int = 0, market: int = 0, *, linearizable: bool = True
) -> LiveOrders:
    """Return them all, or those of a market. Raises ClientError."""
    # In this order, one whose delay ends in between is found twice, and never missed.
    waiting = await queries.waiting_orders(account, market=market, linearizable=linearizable)
    resting = await queries.open_orders(account, market=market, linearizable=linearizable)
    rested = {one.order_id for one in resting} if waiting else set()
    waiting = [one for one in waiting if one.order_id not in rested]
    ends = {one.order_id: one.until_ns for one in waiting}
    return LiveOrders([*resting, *map(as_order, waiting)], ends)


async def newest_live_orders(
    queries: Queries,
    account: int,
    market: int,
    count: int,
    *,
    before: int = 0,
    is_wanted: Callable[[OrderRecord], bool] = lambda _: True,
) -> LiveOrders:
    """Return the newest `count` wanted orders, with IDs below `before` unless that is 0.

    It reads only as far as it has to. Raises ClientError.
    """
    before = cursor = min(before or _ID_MAX, _ID_MAX)
    waiting = await queries.waiting_orders(account, market=market)  # First, as in `live_orders`.
    found: dict[int, OrderRecord] = {}
    limit = min(count, _PAGE)
    while len(found) < count:
        page = await queries.newest_orders(account, market=market, cursor=cursor, limit=limit)
        found.update((one.order_id, one) for one in page if is_wanted(one))
        if len(page) < limit:
            break
        cursor, limit = page[-1].order_id, _PAGE
    waiting = [one for one in waiting if one.order_id < before and one.order_id not in found]
    orders = [*found.values(), *filter(is_wanted, map(as_order, waiting))]
    orders.sort(key=lambda one: -one.order_id)
    return LiveOrders(orders[:count], {one.order_id: one.until_ns for one in waiting})


async def live_order(
    queries: Queries, account: int, order_id: int = 0, client_order_id: int = 0
) -> tuple[OrderRecord | None, int]:
    """Return an order by one of its IDs, and the end of its delay or 0. Raises ClientError."""
    for one in await queries.waiting_orders(account):
        if one.order_id == order_id or one.client_order_id == client_order_id != 0:
            return as_order(one), one.until_ns
    if client_order_id:
        return await queries.order_by_client_id(client_order_id, account), 0
    return await queries.order(order_id, account), 0
