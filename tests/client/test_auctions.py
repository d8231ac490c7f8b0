"""A call auction through the typed client, against three nodes."""

import struct

import pytest

from quorumbook.client import RejectedError
from quorumbook.client.event_types.events import parse_event
from quorumbook.client.event_types.public_events import AuctionPriced, AuctionScheduled
from quorumbook.client.record_types.records import AuctionPriceRecord
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration


@with_nodes
async def test_auction_collects_crossing_orders_and_clears_at_one_price(
    nodes: list[SingleNode],
) -> None:
    async with (
        client_of(nodes, OPERATOR) as operator,
        client_of(nodes, TRADERS[0]) as buyer,
        client_of(nodes, TRADERS[1]) as seller,
    ):
        await operator.admin.halt_market(1)
        later = (await operator.queries.status(linearizable=True)).stamp_ns + 10**15
        await operator.admin.schedule_auction(1, begins_at_ns=later)
        await operator.admin.schedule_auction(1, begins_at_ns=-1)
        await operator.admin.schedule_auction(1)
        assert await buyer.queries.auction_price(1) is None
        assert (await buyer.orders.place(1, Intent.BUY_YES, 6_000, 10)).filled == 0
        assert (await seller.orders.place(1, Intent.BUY_NO, 6_000, 4)).filled == 0
        with pytest.raises(RejectedError) as caught:
            await buyer.orders.place(1, Intent.BUY_YES, 6_000, 1, time_in_force=TimeInForce.IOC)
        assert caught.value.code == Code.MARKET_IN_AUCTION
        preview = await buyer.queries.preview(1, Intent.BUY_YES, 6_000, 3)
        assert (preview.filled, preview.rested) == (0, 3)
        assert await buyer.queries.auction_price(1) == AuctionPriceRecord(6_000, 4, 6)
        await operator.admin.open_market(1)
        market = await operator.queries.market(1)
        assert market is not None
        assert (market.state, market.volume) == (MarketState.OPEN, 4)
        (order,) = await buyer.queries.open_orders()
        assert order.leaves == 6
        assert await buyer.queries.auction_price(1) is None
        assert await buyer.queries.auction_price(99) is None


def test_auction_events_are_decoded() -> None:
    sizes = (layout.AUCTION_PRICED_SIZE, layout.AUCTION_PRICED, 0)
    priced = parse_event(struct.pack("<ihh32xqqq", *sizes, 6_000, 4, -6))
    assert isinstance(priced, AuctionPriced)
    assert priced[1:] == (6_000, 4, -6)
    sizes = (layout.AUCTION_SCHEDULED_SIZE, layout.AUCTION_SCHEDULED, 0)
    scheduled = parse_event(struct.pack("<ihh32xq", *sizes, 77))
    assert isinstance(scheduled, AuctionScheduled)
    assert scheduled.begins_at_ns == 77
