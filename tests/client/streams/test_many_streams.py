"""A client follows more streams than a node allows on one connection."""

import asyncio

import pytest

from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.client.streams import reader
from quorumbook.node.domain.terms import Intent
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import TRADERS, SingleNode
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration


@pytest.fixture(autouse=True)
def one_stream_per_connection(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the limit."""
    monkeypatch.setattr(reader, "STREAMS_PER_CONNECTION", 1)


@with_nodes
async def test_subscriptions_above_the_limit_open_another_connection(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes[:1], TRADERS[0]) as client:
        before = nodes[0].gateway.counters.logins_accepted
        await client.queries.market(1)
        book, own = await asyncio.gather(
            client.market_data.book(1), client.market_data.executions()
        )
        assert nodes[0].gateway.counters.logins_accepted == before + 2
        await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
        assert isinstance(await anext(aiter(own)), OrderRested)
        assert (await book.until(book.book.sequence + 1)).bids == {4_000: 5}
    assert await own.batch() == b""


@with_nodes
async def test_heartbeat_names_an_accounts_newest_event_after_a_quiet_time(
    nodes: list[SingleNode],
) -> None:
    """A node keeps what it has last said of a quiet account."""
    feeds = nodes[0].gateway._services.feeds

    def named() -> int:
        (connection,) = feeds.connections()
        return int.from_bytes(feeds.newest(connection, 1, {})[8:], "little")

    async with client_of(nodes[:1], TRADERS[0]) as client:
        own = await client.market_data.executions()
        first = own.last_sequence
        assert (named(), named()) == (first, first)
        await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
        assert named() == first + 1
        own.close()
        await eventually(lambda: not any(map(feeds.count, feeds.connections())))
        await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
        await client.market_data.executions()
        assert named() == first + 2
