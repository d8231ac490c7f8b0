"""Operations that say how many shares fill before an order."""

from collections.abc import Sequence
from typing import Final

import msgspec

from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.amounts import shares_text
from quorumbook.cluster.services.web.views.order_views import Number

operations: Final = Operations("Orders")


class QueueQuery(msgspec.Struct, frozen=True):
    """The market of the orders."""

    market: Number


class QueuePosition(msgspec.Struct, frozen=True):
    """`ahead` is the shares that fill first at the order's price. Better prices do not count."""

    order_id: str
    client_order_id: str
    market: int
    ahead: str
    remaining: str
    log_index: int


@operations.get("/v1/orders/{order_id:int}/queue-position", Access.READ, for_play_money=True)
async def get_queue_position(call: Call) -> QueuePosition:
    """Get the place of an open order in its queue."""
    queries = call.services.exchange.client.queries
    order = await queries.order(call.path["order_id"], call.account)
    found = await _positions(call, [order]) if order else []
    if not found:
        raise not_found("open order")
    return found[0]


@operations.get("/v1/queue-positions", Access.READ, for_play_money=True)
async def list_queue_positions(call: Call, query: QueueQuery) -> Page[QueuePosition]:
    """List the places of all open orders of the account in one market."""
    queries = call.services.exchange.client.queries
    orders = await queries.open_orders(call.account, market=query.market)
    return Page(await _positions(call, orders) if orders else [])


async def _positions(call: Call, orders: Sequence[OrderRecord]) -> list[QueuePosition]:
    """Return the places of orders of one market, without those that have closed meanwhile."""
    market = await call.services.exchange.client.queries.market(orders[0].market)
    if market is None:
        return []
    feed = await call.services.queue_feeds.of(market.number)
    queues = await feed.at(market.stream_sequence)
    ahead = queues.ahead_of_each(one.order_id for one in orders)
    return [
        QueuePosition(
            str(one.order_id),
            str(one.client_order_id),
            one.market,
            shares_text(ahead[one.order_id]),
            shares_text(queued.leaves),
            queues.log_index,
        )
        for one in orders
        if (queued := queues.order(one.order_id))
    ]
