"""Tickers and both views of a book through the typed client, against three nodes."""

import asyncio

import pytest

from quorumbook.client import SubscriptionRefusedError
from quorumbook.client.streams.book_view import BookView
from quorumbook.client.streams.tickers import Ticker, TickerFeed
from quorumbook.node.domain.terms import Intent, MarketState, Side
from quorumbook.node.protocol.refusals import Refusal
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration


async def until(feed: TickerFeed, volume: int) -> Ticker:
    """Return the first ticker with the given volume."""
    async for ticker in feed:
        if ticker.volume == volume:
            return ticker
    raise AssertionError


@with_nodes
async def test_ticker_feed_yields_the_latest_state_in_yes_and_no_terms(
    nodes: list[SingleNode],
) -> None:
    async with (
        client_of(nodes, TRADERS[0]) as maker,
        client_of(nodes, TRADERS[1]) as taker,
        client_of(nodes, OPERATOR) as operator,
    ):
        feed = await operator.market_data.tickers(1)
        every = await taker.market_data.tickers()
        await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
        await maker.orders.place(1, Intent.BUY_NO, 5_000, 30)
        await taker.orders.place(1, Intent.BUY_YES, 5_000, 4)
        await taker.orders.place(1, Intent.BUY_NO, 6_000, 3)
        seen = await until(feed, 7)
        assert (seen.market, seen.state) == (1, MarketState.OPEN)
        assert seen[5:12] == (4_000, 5_000, 7, 26, 4_000, Side.ASK, 3)
        assert seen[13:] == (7, 4_000, 5_000, 1)
        no = seen.no
        assert no[5:12] == (5_000, 6_000, 26, 7, 6_000, Side.BID, 3)
        assert no[13:] == (7, 5_000, 6_000, 1)
        assert no.no == seen
        assert (await until(every, 7))[5:] == seen[5:]

        for price in range(4_001, 4_050):
            await maker.orders.place(1, Intent.BUY_YES, price, 1)
        while feed.latest[1].bid != 4_049:
            await asyncio.sleep(0.01)
        async for ticker in feed:
            assert ticker.bid == 4_049  # One step, however many there were.
            break

        market = await operator.queries.market(1)
        assert market is not None
        assert (market.last_price, market.low, market.high) == (4_000, 4_000, 5_000)
        assert market.last_fill_id == seen.last_fill_id
        feed.close()
        assert [one async for one in feed] == []


@with_nodes
async def test_ticker_feed_resumes_after_a_reconnect(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, OPERATOR) as operator, client_of(nodes, TRADERS[0]) as maker:
        feed = await operator.market_data.tickers(1)
        await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
        while not feed.latest or feed.latest[1].bid != 4_000:
            await asyncio.sleep(0.01)
        operator._reader.restart()
        await maker.orders.place(1, Intent.BUY_YES, 4_100, 10)
        while feed.latest[1].bid != 4_100:
            await asyncio.sleep(0.01)
        with pytest.raises(SubscriptionRefusedError) as caught:
            await operator.market_data.tickers(99)
        assert caught.value.reason == Refusal.STREAM_UNKNOWN


@with_nodes
async def test_depth_and_book_have_mirrored_yes_and_no_views(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, TRADERS[0]) as maker:
        feed = await maker.market_data.book(1)
        await maker.orders.place(1, Intent.BUY_YES, 4_000, 10)
        reply = await maker.orders.place(1, Intent.BUY_NO, 5_500, 30)
        depth = await maker.queries.depth(1)
        assert depth.log_index >= reply.log_index
        assert depth.yes == BookView({4_000: 10}, {4_500: 30})
        assert depth.no == BookView({5_500: 30}, {6_000: 10})
        assert (depth.no.best_bid, depth.no.best_ask) == (5_500, 6_000)
        book = await feed.until(feed.book.sequence + 2)
        assert (book.yes, book.no) == (depth.yes, depth.no)
        assert BookView({}, {}).other().best_bid is None
