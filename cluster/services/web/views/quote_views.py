"""The request of a quote, and its answer."""

from typing import Annotated

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.views.amounts import Amount, Price
from quorumbook.cluster.services.web.views.order_views import (
    ClientOrderId,
    Force,
    Number,
    OrderRequest,
    Outcome,
    Placed,
    Side,
    Time,
    read_client_id,
    with_uuid,
)
from quorumbook.node.domain.commands import QUOTE_LEGS


class QuoteOrder(msgspec.Struct, forbid_unknown_fields=True):
    """One post-only order of a quote.

    `replaces` is the `client_order_id` of an open order that is cancelled in the same step. The new
    order keeps that one's group and expiry, unless the request gives others.
    """

    market: Number
    side: Side
    outcome: Outcome
    price: Price
    shares: Amount
    client_order_id: ClientOrderId | None = None
    replaces: ClientOrderId | None = None
    group: Number | None = None


class QuoteRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Orders that are placed together. `expires_at` or `heartbeat` applies to all of them."""

    orders: Annotated[list[QuoteOrder], Meta(min_length=1, max_length=QUOTE_LEGS)]
    expires_at: Time | None = None
    heartbeat: bool = False

    def requests(self) -> list[OrderRequest]:
        """Return each order as the request that would place it alone."""
        return [
            OrderRequest(
                *(one.market, one.side, one.outcome, one.price, one.shares),
                time_in_force=Force.POST_ONLY,
                expires_at=self.expires_at,
                client_order_id=one.client_order_id,
                group=one.group,
                heartbeat=self.heartbeat,
            )
            for one in self.orders
        ]

    def replaced(self) -> list[int]:
        """Return the client order ID of the order that each one replaces, or 0. Raises Problem."""
        return [read_client_id(one.replaces) if one.replaces else 0 for one in self.orders]

    def answer(self, placed: list[Placed]) -> Quoted:
        """Return the answer, with the IDs as the request has written them."""
        pairs = zip(placed, self.orders, strict=True)
        shown = [with_uuid(one, asked.client_order_id) for one, asked in pairs]
        return Quoted(placed[0].log_index, shown, placed[0].repeated)


class Quoted(msgspec.Struct, frozen=True):
    """A quote whose orders are all in the book. They are listed in the order of the request."""

    log_index: int
    orders: list[Placed]
    repeated: bool
    status: str = "accepted"
