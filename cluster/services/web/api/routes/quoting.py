"""What a market maker needs besides orders: atomic quotes, heartbeats and its rate limits."""

from typing import Final

import msgspec

from quorumbook.cluster.services.web.api.routes.orders import default_client_order_id, use_first_key
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Kind,
    Operations,
    Quota,
    Weight,
)
from quorumbook.cluster.services.web.api.trading.heartbeat_orders import (
    take_heartbeat,
    under_heartbeats,
)
from quorumbook.cluster.services.web.api.trading.quotes import place_quote
from quorumbook.cluster.services.web.users.heartbeats import PROMISED_MS
from quorumbook.cluster.services.web.views.quote_views import Quoted, QuoteRequest

operations: Final = Operations("Orders", takes_budget_keys=True)


class HeartbeatTaken(msgspec.Struct, frozen=True):
    """The next heartbeat must arrive within `timeout_ms`.

    `first` says that no timeout was running. If you have sent heartbeats before,
    this one came too late, and their orders are gone.
    """

    timeout_ms: int
    status: str = "accepted"
    first: bool = False


class RateLimits(msgspec.Struct, frozen=True):
    """The rates of the caller's owner, which all its accounts and keys share.

    `factor` is 1 unless the operators have raised them. The other figures include it.
    """

    factor: int
    orders_a_second: float
    orders_at_once: float
    reads_a_second: float
    writes_a_second: float


@operations.get("/v1/rate-limits", Access.READ, for_play_money=True)
async def get_rate_limits(call: Call) -> RateLimits:
    """Get how many orders and requests the caller may send.

    Amendments and cancels use a part of the rate of orders. `GET /v1/limits` has their costs.
    """
    await call.services.rates.read()
    share = call.services.shares.of_account(call.account)
    reads, writes = (share.rate_of(one).a_second for one in (Quota.READS, Quota.WRITES))
    return RateLimits(share.factor, *call.services.rates.orders_of(share), reads, writes)


@operations.post("/v1/quotes", kind=Kind.ORDER, for_play_money=True)
async def create_quote(call: Call, body: QuoteRequest) -> Quoted:
    """Place or replace up to 8 post-only orders in one step: all of them, or none.

    If the quote is rejected, the old orders stay, and `field` names the order that is the cause.
    `unknown_order` means that an order to replace is no longer open.
    """
    call.use(Quota.WRITES, len(body.orders) - 1)
    asked = body.requests()
    await use_first_key(call, asked)
    orders = [one.read(default_client_order_id(call, place)) for place, one in enumerate(asked)]
    if body.heartbeat:
        orders = [under_heartbeats(call, one) for one in orders]
    are_own_ids = [bool(one.client_order_id) for one in asked]
    return body.answer(await place_quote(call, orders, body.replaced(), are_own_ids))


@operations.post("/v1/heartbeats", weight=Weight.CANCEL, for_play_money=True)
async def send_heartbeat(call: Call) -> HeartbeatTaken:
    """Keep this API key's orders with `heartbeat` open for 10 more seconds.

    Without another heartbeat they are then cancelled, also if every web process has failed.
    """
    return HeartbeatTaken(PROMISED_MS, first=await take_heartbeat(call))
