"""The web process follows markets into the archive, and pages through it."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from typing import Any, cast

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.operations.deploy.web import prepare_web, start_web
from quorumbook.cluster.services.web.exchange.venue.market_lists import UNUSED_SECONDS
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.protocol import messages
from tests.support.node.gateway_node import with_single_node
from tests.support.node.past_markets import add_past_markets
from tests.support.node.single_node import OPERATOR, SingleNode
from tests.support.waiting import eventually
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration

PAST = 7


class NoHistory:
    """Stands for the history, which markets of rules 3 do not need."""

    def forget_changes(self, markets: list[int]) -> None:
        """Have nothing to forget."""


class Followed:
    """An operator, and the view of a web process with a clock that the test sets."""

    def __init__(self, node: SingleNode, client: Client) -> None:
        """Follow nothing yet."""
        self.node, self.client, self.now = node, client, 0.0
        self.markets = Markets(client, lambda: self.now, cast("Past", NoHistory()))

    async def create(self, count: int) -> None:
        """Create an event with markets."""
        event = (await self.client.admin.create_event("event", exclusive=False)).result
        for _ in range(count):
            await self.client.admin.create_market(event, "market")

    async def archive(self, market: int) -> None:
        """Resolve a market, and let the log's time pass until it is archived."""
        await self.client.admin.close_market(market)
        await self.client.admin.resolve_market(market, "1")
        self.node.begins_ns = self.node.venue.stamp_ns + 61 * 10**9
        self.node.commit([], 0)

    async def catch_up(self, market: int, seconds: float = 0) -> None:
        """Wait for a market's newest ticker, let time pass, and refresh the view."""
        record: Any = self.node.venue.market(market)

        def has_arrived() -> bool:
            ticker = self.markets.tickers.get(market)
            return ticker is not None and ticker.sequence == record.stream_sequence

        await eventually(has_arrived)
        await asyncio.sleep(0)
        self.now += seconds
        await self.markets.fresh()


@asynccontextmanager
async def following(node: SingleNode) -> AsyncIterator[Followed]:
    """Follow the markets of a node."""
    async with Client([("127.0.0.1", node.port)], OPERATOR) as client:
        followed = Followed(node, client)
        task = asyncio.create_task(followed.markets.run())
        try:
            yield followed
        finally:
            task.cancel()
            await asyncio.wait([task])


@with_single_node()
async def test_change_of_one_market_reads_no_list_again(node: SingleNode) -> None:
    async with following(node) as web:
        await web.create(200)
        await web.catch_up(200)
        sent = node.gateway.counters.bytes_out

        await web.client.admin.open_market(7)
        await web.catch_up(7, seconds=60)

        assert web.markets.markets[7].state == MarketState.OPEN
        assert node.gateway.counters.bytes_out - sent < 2_000


@with_single_node()
async def test_archived_event_is_dropped_when_unused_and_loaded_when_asked_for(
    node: SingleNode,
) -> None:
    async with following(node) as web:
        markets = web.markets
        await web.create(2)
        await web.archive(1)
        await web.catch_up(1, seconds=60)
        web.now += 2 * UNUSED_SECONDS
        await markets.fresh()
        assert (markets.of_event, list(markets.tickers)) == ({1: [1, 2]}, [2])

        await web.archive(2)
        await web.catch_up(2, seconds=60)
        web.now += 2 * UNUSED_SECONDS
        await markets.fresh()
        assert (markets.events, markets.markets, markets.tickers) == ({}, {}, {})
        assert markets.lists.numbers == []

        await markets.load_markets([2, 3])
        assert (markets.of_event, markets.lists.archived_events) == ({1: [1, 2]}, {1})

        await web.client.admin.create_market(1, "another")
        await web.catch_up(3)
        assert markets.of_event == {1: [1, 2, 3]}
        assert (markets.lists.numbers, markets.lists.archived_events) == ([1, 2, 3], set())


@with_single_node()
async def test_tickers_leave_out_archived_markets_without_a_gap(node: SingleNode) -> None:
    """Clients compare the sum over their tickers with the node's heartbeat."""
    async with following(node) as web:
        await web.create(2)
        await web.archive(1)
        await web.catch_up(1)
        async with Client([("127.0.0.1", node.port)], OPERATOR) as late:
            feed = await late.market_data.tickers()
            announced: list[int] = []
            feed.take_newest = announced.append  # type: ignore[assignment,method-assign]
            await eventually(lambda: bool(announced))

            assert (feed.feed, list(feed.latest)) == (messages.TICKERS, [2])
            assert announced[0] == feed.sequence


@pytest.fixture(scope="module")
def visitor() -> Iterator[Browser]:
    """Run an exchange with PAST archived markets and one that is open, each in its own event."""
    with temporary_cluster() as deployment:
        add_past_markets(deployment, PAST)
        with SyncClient(lambda: Client.local(deployment.root)) as operator:
            event = operator.admin.create_event("Weather", exclusive=False).result
            operator.admin.open_market(operator.admin.create_market(event, "Rain").result)
        prepare_web(deployment)
        yield Browser(start_web(deployment))


def pages(visitor: Browser, path: str) -> list[list[int]]:
    """Return the IDs on each page of a list."""
    found, cursor = [], ""
    while True:
        page = visitor("GET", path + cursor).json
        found.append([one["id"] for one in page["data"]])
        if page["next_cursor"] is None:
            return found
        cursor = f"&cursor={page['next_cursor']}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/v1/events?limit=3", [[8]]),
        ("/v1/events?state=over&limit=3", [[7, 6, 5], [4, 3, 2], [1]]),
        ("/v1/events?state=all&limit=4", [[8, 7, 6, 5], [4, 3, 2, 1]]),
        ("/v1/events?state=all&limit=1&search=a", [[one] for one in range(8, 0, -1)]),
        ("/v1/events?state=over&search=past+2", [[2]]),
        ("/v1/markets?limit=3", [[8, 7, 6], [5, 4, 3], [2, 1]]),
        ("/v1/markets?state=resolved&limit=5", [[7, 6, 5, 4, 3], [2, 1]]),
        ("/v1/markets?state=open", [[8]]),
        ("/v1/markets?ids=2,8,9", [[8, 2]]),
        ("/v1/markets?event=3", [[3]]),
    ],
)
def test_lists_page_through_the_archive(
    visitor: Browser, path: str, expected: list[list[int]]
) -> None:
    assert pages(visitor, path) == expected


@pytest.mark.slow
def test_archived_market_is_found_by_number_and_slug_in_every_api(visitor: Browser) -> None:
    market = visitor("GET", "/v1/markets/past-2-2").json
    assert (market["state"], market["result"], market["resolver_quorum"]) == ("resolved", "1", 1)
    assert market["closes_at"]
    assert len(market["rules_hash"]) == 64
    assert [one["id"] for one in visitor("GET", "/v1/events/3").json["markets"]] == [3]
    assert visitor("GET", "/v1/markets/4/book").json["bids"] == []
    assert visitor("GET", "/v1/markets/9").status == 404
    assert visitor("GET", "/polymarket/gamma/markets/5").json["closed"]
    assert len(visitor("GET", "/polymarket/gamma/events?closed=true").json) == PAST
    assert len(visitor("GET", "/polymarket/markets").json["data"]) == PAST + 1
    assert visitor("GET", "/forkast/v1/markets/get-by-slug/6").status == 200
