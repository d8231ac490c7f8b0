"""Recognises a copy of a signed order that has come to another process before.

The idempotency key determines the client order id, and a signature need not cover that key. So a
copy with another key would be a new order to a process that has not seen the original.
"""

import asyncio
from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.services.web.transport.http.problems import refused
from quorumbook.cluster.services.web.users.retries.order_feed import OrderFeed
from quorumbook.cluster.services.web.users.retries.order_ids import order_id_for_key
from quorumbook.cluster.services.web.users.retries.shared_requests import SharedRequests
from quorumbook.cluster.services.web.views.order_views import OrderRequest

_WRITE_SECONDS: Final = 0.05
"""For another process to store a signature."""
_NANOSECONDS_PER_MS: Final = 1_000_000


class Signed(NamedTuple):
    """A signed request, and the idempotency key with which it has come now."""

    signature: str
    key: str
    time_ms: int


async def original_key(
    shared: SharedRequests, feed: OrderFeed, signed: Signed, orders: Sequence[OrderRequest]
) -> str:
    """Return the idempotency key with which a request came first. Raises Problem."""
    recent = feed.recent_orders
    stored = await shared.find([signed.signature])
    if stored:
        return stored
    if not shared.is_available:
        await feed.learn_all()
    unnamed = {number: one for number, one in enumerate(orders) if not one.client_order_id}
    # A request without an idempotency key has its signature as one.
    for key in (signed.signature, signed.key):
        if any(recent.get(order_id_for_key(feed.account, key, one)) for one in unnamed):
            return key
    terms = [one.terms() for one in unnamed.values()]
    if not recent.may_have_come_elsewhere(terms, signed.time_ms * _NANOSECONDS_PER_MS):
        return signed.key
    await asyncio.sleep(_WRITE_SECONDS)
    stored = await shared.find([signed.signature])
    if not stored and not shared.is_available:
        message = "this may be a copy of an order that was placed: sign it again if it is not"
        raise refused("database_unavailable", message)
    return stored or signed.key
