"""The order-by-order feed, through the client and as raw frames from three nodes."""

import asyncio

import pytest

from quorumbook.client import SubscriptionRefusedError
from quorumbook.client.streams.order_queues import OrderFeed, OrderQueues, QueuedOrder
from quorumbook.node.domain.terms import Intent, Side
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_subscribe
from quorumbook.node.protocol.refusals import Refusal
from tests.client.test_client import client_of, set_up, with_nodes
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node

pytestmark = pytest.mark.integration


async def newest(feed: OrderFeed, nodes: list[SingleNode]) -> OrderQueues:
    """Return the queues once they are as the venue has them now."""
    market = nodes[0].venue.market(1)
    assert market is not None
    return await feed.until(market.stream_sequence)


@with_nodes
async def test_order_feed_tracks_the_queue_position_of_an_order(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, TRADERS[0]) as maker, client_of(nodes, TRADERS[1]) as other:
        first = (await other.orders.place(1, Intent.BUY_YES, 4_000, 10)).result
        feed = await maker.market_data.orders(1)
        second = (await other.orders.place(1, Intent.BUY_YES, 4_000, 5)).result
        own = (await maker.orders.place(1, Intent.BUY_YES, 4_000, 7)).result
        queues = await newest(feed, nodes)
        assert queues.order(first) == QueuedOrder(first, Side.BID, 4_000, 10)
        assert queues.ahead_of(own) == 15

        await other.orders.reduce(1, 4, order_id=first)
        assert (await newest(feed, nodes)).ahead_of(own) == 11
        await maker.orders.place(1, Intent.BUY_NO, 6_000, 3)
        assert (await newest(feed, nodes)).ahead_of(own) == 8
        await other.orders.amend(1, order_id=first, lots=20)
        queues = await newest(feed, nodes)
        assert [one.order_id for one in queues.queue(Side.BID, 4_000)] == [second, own, first]
        await other.orders.cancel(1, order_id=second)
        assert (await newest(feed, nodes)).ahead_of(own) == 0
        async for seen in feed:
            assert len(seen) == 2
            break
        feed.close()
        assert [one async for one in feed] == []


@with_nodes
async def test_order_feed_resumes_after_a_reconnect(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, TRADERS[0]) as maker:
        feed = await maker.market_data.orders(1)
        await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
        assert len(await newest(feed, nodes)) == 1
        maker._reader.restart()
        await maker.orders.place(1, Intent.BUY_NO, 5_000, 10)
        assert len(await newest(feed, nodes)) == 2
        with pytest.raises(SubscriptionRefusedError) as caught:
            await maker.market_data.orders(99)
        assert caught.value.reason == Refusal.STREAM_UNKNOWN


@with_nodes
async def test_order_feed_is_byte_identical_on_all_nodes(nodes: list[SingleNode]) -> None:
    readers = [await RawClient.connect_reader(node.port, OPERATOR) for node in nodes]
    for reader in readers:
        reader.send(encode_subscribe(7, messages.ORDERS, 1, 0, 0, 0))
    async with client_of(nodes, TRADERS[0]) as maker, client_of(nodes, TRADERS[1]) as taker:
        await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
        await taker.orders.place(1, Intent.BUY_NO, 6_000, 4)
        await maker.orders.cancel_all()
    got = [await reader.read_frames(5) for reader in readers]
    assert got[0] == got[1] == got[2]
    kinds = [kind for kind, _ in got[0]]
    assert kinds == [messages.SUBSCRIBED, *([messages.BOOK_ORDERS] * 4)]
    await RawClient.close_all()


def test_order_feed_of_an_oversized_book_refuses_only_new_subscribers() -> None:
    async def play() -> None:
        async with single_node(limits=GatewayLimits(book_orders=2)) as node:
            async with client_of([node], OPERATOR) as operator:
                await set_up(operator)
            async with (
                client_of([node], TRADERS[0]) as maker,
                client_of([node], TRADERS[1]) as late,
            ):
                await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
                feed = await maker.market_data.orders(1)
                for price in (4_100, 4_200):
                    await maker.orders.place(1, Intent.BUY_YES, price, 10)
                assert len(await newest(feed, [node])) == 3
                with pytest.raises(SubscriptionRefusedError) as caught:
                    await late.market_data.orders(1)
                assert caught.value.reason == Refusal.BOOK_TOO_LARGE

    asyncio.run(play())
