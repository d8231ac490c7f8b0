"""Recognises a copy of a signed order that has come to another process before.

The idempotency key determines the client order id, and the signature does not cover that key. So a
copy with another key would be a new order to a process that has not seen the original.
"""

import asyncio
from collections.abc import Sequence
from typing import Final

from quorumbook.cluster.web.http.operations import Call
from quorumbook.cluster.web.http.problems import refused
from quorumbook.cluster.web.venue.account_feed import AccountFeed
from quorumbook.cluster.web.venue.placing import CHECK_SECONDS, client_order_id_of
from quorumbook.cluster.web.views.order_views import OrderRequest

_WRITE_SECONDS: Final = 0.05
"""For another process to store a signature."""
_NANOSECONDS_PER_MS: Final = 1_000_000


def order_id_for_key(account: int, key: str, number: int) -> int:
    """Return the client order id of an order in a request with this idempotency key."""
    return client_order_id_of(f"{account}\0{key}\0{number}".encode())


async def use_first_key(call: Call, orders: Sequence[OrderRequest]) -> None:
    """Give a copy of a signed request the idempotency key of the original. Raises Problem."""
    if not call.signature or all(one.client_order_id for one in orders):
        return  # The signature covers ids in the body.
    feed = await call.services.account_feeds.of(call.account)
    # Otherwise each recent order came through this process, which knows its signature.
    if not feed.recent_orders.are_all_own:
        call.idempotency_key = await _first_key(call, feed, orders)
    call.services.shared_requests.add(call.signature, call.idempotency_key)


async def _first_key(call: Call, feed: AccountFeed, orders: Sequence[OrderRequest]) -> str:
    shared, recent = call.services.shared_requests, feed.recent_orders
    stored = await shared.find([call.signature])
    if stored:
        return stored
    if not shared.is_available:
        await _read_recent_orders(feed)
    unnamed = {number: one for number, one in enumerate(orders) if not one.client_order_id}
    # A request without an idempotency key has its signature as one.
    for key in (call.signature, call.idempotency_key):
        if any(recent.get(order_id_for_key(call.account, key, one)) for one in unnamed):
            return key
    signed_ns = int(call.headers[b"x-timestamp"]) * _NANOSECONDS_PER_MS
    if not recent.may_have_come_elsewhere([one.terms() for one in unnamed.values()], signed_ns):
        return call.idempotency_key
    await asyncio.sleep(_WRITE_SECONDS)
    stored = await shared.find([call.signature])
    if not stored and not shared.is_available:
        message = "this may be a copy of an order that was placed: sign it again if it is not"
        raise refused("database_unavailable", message)
    return stored or call.idempotency_key


async def _read_recent_orders(feed: AccountFeed) -> None:
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            await feed.recent_orders.load()
            await feed.catch_up()
    except TimeoutError as error:
        message = "the exchange has not shown in time whether this order was placed before"
        raise refused("exchange_unavailable", message) from error
