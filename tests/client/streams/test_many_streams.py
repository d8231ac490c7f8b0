"""A client follows more streams than a node allows on one connection."""

import asyncio

import pytest

from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.client.streams import reader
from quorumbook.node.domain.terms import Intent
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import TRADERS, SingleNode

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
