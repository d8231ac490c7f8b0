"""Recognises a request that has come before, so that it runs once. `Retries` is the only entry.

A retry is found in the first of these places that knows it:

1. this process's memory, with the first answer (`answers`),
2. the database, if it came to another process and is not an order (`shared_requests`),
3. the account's recent events, if it is an order (`earlier_orders`, `recent_orders`),
4. the exchange, which rejects a client order id that is in use.

A copy of a signed request first gets the idempotency key of its original (`order_copies`). If
it names another key, it is not answered as a retry: see `signature_reused`.
"""

from quorumbook.cluster.services.web.users.retries.answers import (
    StillRunningError,
    key_reused,
    request_of,
    signature_reused,
)
from quorumbook.cluster.services.web.users.retries.earlier_orders import EarlierOrders, order_since
from quorumbook.cluster.services.web.users.retries.entry import Retries
from quorumbook.cluster.services.web.users.retries.order_feed import OrderFeed, follow_orders
from quorumbook.cluster.services.web.users.retries.order_ids import (
    client_order_id_of,
    order_id_for_key,
)
from quorumbook.cluster.services.web.users.retries.past_orders import PastOrder

__all__ = [
    "EarlierOrders",
    "OrderFeed",
    "PastOrder",
    "Retries",
    "StillRunningError",
    "client_order_id_of",
    "follow_orders",
    "key_reused",
    "order_id_for_key",
    "order_since",
    "request_of",
    "signature_reused",
]
