"""The client detects lost events from heartbeats, even if no later event arrives."""

import asyncio
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager
from typing import Any

import pytest

from quorumbook.client import Client, ClientError, StreamGap, StreamGapError
from quorumbook.client.streams.market_data import BookFeed
from quorumbook.client.streams.state_feed import StateFeed
from quorumbook.client.streams.subscription import Subscription
from quorumbook.node.domain.events import FIRST_PRIVATE_EVENT, FIRST_PUBLIC_EVENT, FIRST_VENUE_EVENT
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from tests.support.node.gateway_node import least_lots, set_up_market, with_single_node
from tests.support.node.lossy_relay import LossyRelay, lossy_relay
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration

FAST_LIMITS = GatewayLimits(heartbeat_ms=40, ticker_ms=5)

Follow = Callable[[Client], Coroutine[Any, Any, Any]]
FEEDS: dict[str, tuple[int, int, Follow]] = {
    "an account": (messages.EXECUTIONS, 1, lambda client: client.market_data.executions(1)),
    "all accounts": (messages.EXECUTIONS, 0, lambda client: client.market_data.executions()),
    "a market": (messages.MARKET_DATA, 1, lambda client: client.market_data.market(1)),
    "all markets": (messages.MARKET_DATA, 0, lambda client: client.market_data.market()),
    "a book": (messages.MARKET_DATA, 1, lambda client: client.market_data.book(1)),
    "the venue": (messages.VENUE, 0, lambda client: client.market_data.venue()),
    "a ticker": (messages.TICKERS, 1, lambda client: client.market_data.tickers(1)),
    "all tickers": (messages.TICKERS, 0, lambda client: client.market_data.tickers()),
    "orders": (messages.ORDERS, 1, lambda client: client.market_data.orders(1)),
}


def feed_of(frame: bytes) -> int:
    """Return the feed that a frame belongs to, or 0."""
    kind = int.from_bytes(frame[4:6], "little")
    if FIRST_PRIVATE_EVENT <= kind < messages.FIRST_MESSAGE:
        if kind < FIRST_PUBLIC_EVENT:
            return messages.EXECUTIONS
        return messages.MARKET_DATA if kind < FIRST_VENUE_EVENT else messages.VENUE
    return {messages.TICKER: messages.TICKERS, messages.BOOK_ORDERS: messages.ORDERS}.get(kind, 0)


@asynccontextmanager
async def relayed(node: SingleNode) -> AsyncIterator[tuple[LossyRelay, Client, list[StreamGap]]]:
    """Yield a relay, a client connected through it, and the gaps that the client reports."""
    gaps: list[StreamGap] = []
    async with lossy_relay(node.port) as relay:
        client = Client([("127.0.0.1", relay.port)], OPERATOR, on_gap=gaps.append)
        async with client:
            yield relay, client, gaps


async def trade_once(node: SingleNode) -> None:
    """Place a resting order in market 1, which also causes an event in the venue feed."""
    async with Client([("127.0.0.1", node.port)], TRADERS[0]) as trader:  # Opens a session.
        await trader.orders.place(1, Intent.BUY_YES, 4_000, 10)


@pytest.mark.parametrize("name", list(FEEDS))
def test_lost_last_events_are_detected_by_heartbeat_and_recovered(name: str) -> None:
    feed, stream, follow = FEEDS[name]

    @with_single_node(limits=FAST_LIMITS)
    async def body(node: SingleNode) -> None:
        await set_up_market(node)
        async with relayed(node) as (relay, client, gaps):
            following = await follow(client)
            before = await settled(node, following)
            # What is sent again must arrive. Losing it too would be a gap that cannot be filled.
            relay.loses = lambda frame: feed_of(frame) == feed and not gaps
            await trade_once(node)
            while not gaps:
                await asyncio.sleep(0.001)
            newest = newest_of(node, feed, stream)
            assert relay.lost > 0
            assert before < newest
            assert gaps[0][:3] == (feed, stream, before)
            while sequence_of(following) < newest:
                await asyncio.sleep(0.001)

    body()


async def drained(following: Subscription) -> None:
    """Take all that comes, until the end."""
    while await following.batch():
        pass


async def settled(node: SingleNode, following: Any) -> int:
    """Wait for some heartbeats, check that the feed is up to date, and return its sequence."""
    await asyncio.sleep(0.1)
    subject = subject_of(following)
    newest = newest_of(node, subject.feed, subject.stream)
    assert sequence_of(following) == newest
    return newest


def newest_of(node: SingleNode, feed: int, stream: int) -> int:
    """Return how far a stream is in the node's state."""
    newest = node.gateway._view.stream_sequence(feed, stream)
    assert newest is not None
    return newest


def subject_of(following: Any) -> Subscription | StateFeed:
    """Return what follows the stream."""
    return following._subscription if isinstance(following, BookFeed) else following


def sequence_of(following: Any) -> int:
    """Return how far a feed has got."""
    subject = subject_of(following)
    return subject.sequence if isinstance(subject, StateFeed) else subject.last_sequence


@pytest.mark.parametrize("name", list(FEEDS))
def test_feed_freshness_reflects_missing_heartbeats_and_disconnection(name: str) -> None:
    follow = FEEDS[name][2]

    @with_single_node(limits=FAST_LIMITS)
    async def body(node: SingleNode) -> None:
        await set_up_market(node)
        async with relayed(node) as (relay, client, _):
            freshness = (await follow(client)).freshness
            relay.loses = lambda frame: int.from_bytes(frame[4:6], "little") == messages.HEARTBEAT
            while freshness.age_seconds < 0.2:
                await asyncio.sleep(0.01)
            assert freshness.is_connected
            relay.loses = lambda _: False
            while freshness.age_seconds > 0.1:
                await asyncio.sleep(0.001)
        assert not freshness.is_connected

    body()


@with_single_node(limits=FAST_LIMITS)
async def test_unrecoverable_gap_in_an_all_markets_subscription_raises(node: SingleNode) -> None:
    """The subscription resumes after its last event, so it cannot replay an earlier lost one."""
    await set_up_market(node)
    async with relayed(node) as (relay, client, gaps):
        following = await client.market_data.market()
        relay.loses = lambda frame: feed_of(frame) == messages.MARKET_DATA and relay.lost == 0
        await trade_once(node)
        await trade_once(node)
        with pytest.raises(StreamGapError, match="1 events of feed 2, stream 0 were lost"):
            await drained(following)
        assert [one.newest_sequence - one.last_sequence for one in gaps] == [1]


@with_single_node(limits=GatewayLimits(heartbeat_ms=20, public_writes=400, ticker_ms=5))
async def test_rate_limited_market_data_causes_no_false_gap(node: SingleNode) -> None:
    """Heartbeats overtake queued market data, but report only what was written."""
    await set_up_market(node)
    gaps: list[StreamGap] = []
    address = ("127.0.0.1", node.port)
    clients = [Client([address], OPERATOR, on_gap=gaps.append) for _ in range(2 * len(FEEDS))]
    followed = [
        await follow(client)
        for client, (_, _, follow) in zip(clients, 2 * list(FEEDS.values()), strict=True)
    ]
    async with Client([address], TRADERS[0]) as trader:
        for price in range(1, 300):
            await trader.orders.place(1, Intent.BUY_YES, price, least_lots(price))
    for feed in followed:
        subject = subject_of(feed)
        newest = newest_of(node, subject.feed, subject.stream)
        while sequence_of(feed) < newest:
            await asyncio.sleep(0.01)
    assert gaps == []
    for client in clients:
        await client.close()


@with_single_node()
async def test_overlapping_single_and_all_stream_subscriptions_are_refused(
    node: SingleNode,
) -> None:
    """Events would arrive twice, which makes gap detection impossible."""
    await set_up_market(node)
    async with Client([("127.0.0.1", node.port)], OPERATOR) as client:
        await client.market_data.executions(1)
        await client.market_data.executions(2)
        with pytest.raises(ClientError, match="stream 0 of feed 1"):
            await client.market_data.executions()
        await client.market_data.market()
        with pytest.raises(ClientError, match="cannot be followed beside stream 0"):
            await client.market_data.book(1)
        await client.market_data.tickers()
        await client.market_data.tickers(1)


@with_single_node()
async def test_resubscribing_with_events_in_flight_reports_no_gap(node: SingleNode) -> None:
    await set_up_market(node)
    gaps: list[StreamGap] = []
    at = [("127.0.0.1", node.port)]
    async with Client(at, OPERATOR, on_gap=gaps.append) as client, Client(at, TRADERS[0]) as trader:
        for follow in (client.market_data.executions, client.market_data.orders):
            following = await follow(1)
            node.pause_commits()
            placing = asyncio.ensure_future(trader.orders.place(1, Intent.BUY_YES, 4_000, 10))
            while not node.gateway.command_queue.count:
                await asyncio.sleep(0)
            node.held = False
            node.drive()
            following.close()
            following = await follow(1)
            await placing
            following.close()
        assert client._reader.reconnections == 0
    assert not gaps


@with_single_node()
async def test_cancelled_subscribe_call_can_be_repeated(node: SingleNode) -> None:
    await set_up_market(node)
    async with Client([("127.0.0.1", node.port)], OPERATOR) as client:
        await client._reader.connected()
        asking = asyncio.ensure_future(client.market_data.market(1))
        await asyncio.sleep(0)
        asking.cancel()
        with pytest.raises(asyncio.CancelledError):
            await asking
        following = await client.market_data.market(1)
        await trade_once(node)
        assert await following.batch()
