"""Subscriptions to old events are served from the archive, then from memory, then live."""

import asyncio
import gc
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, closing
from pathlib import Path

import pytest

from quorumbook.client import Client, ClientTiming, StreamGap, SubscriptionRefusedError, load_key
from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.demo.load.flow import write_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.feeds.replay import Replay
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_subscribe
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.storage.event_archive import EventArchive
from quorumbook.node.storage.event_journal import EventJournal
from tests.support.commands.frames import split_frames
from tests.support.node.gateway_node import least_lots, set_up_market
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node
from tests.support.terminal import Terminal
from tests.support.waiting import eventually, wait_until

pytestmark = pytest.mark.integration

MEMORY = 16_384


@asynccontextmanager
async def archiving_node(folder: Path, most_bytes: int = 1 << 30) -> AsyncIterator[SingleNode]:
    """Run a node with an open market. Its memory holds only a few hundred events."""
    archive = EventArchive(folder / "events", most_bytes, 1 << 24, 0)
    journal = EventJournal(0, MEMORY, archive=archive)
    with closing(archive):
        async with asyncio.timeout(60), single_node(history=journal) as node:
            operator = await set_up_market(node)
            operator.writer.close()
            yield node


async def trade(trader: Client, first: int, last: int) -> None:
    """Place one resting order at each price."""
    for price in range(first, last):
        await trader.orders.place(1, Intent.BUY_YES, price, least_lots(price))


async def sequences(following: Subscription, last: int) -> list[int]:
    """Read events up to sequence `last`, and return their sequences."""
    found: list[int] = []
    while not found or found[-1] < last:
        frames = split_frames(await following.batch())
        found += [parse_header(frame).stream_sequence for frame in frames]
    return found


def test_stream_replays_from_the_archive_into_live_events_without_gaps(tmp_path: Path) -> None:
    async def body() -> None:
        gaps: list[StreamGap] = []
        async with archiving_node(tmp_path) as node:
            address = ("127.0.0.1", node.port)
            async with (
                Client([address], TRADERS[0]) as trader,
                Client([address], OPERATOR, on_gap=gaps.append) as reader,
            ):
                await trade(trader, 1, 1_000)
                assert node.history.oldest_index > 500
                going_on = asyncio.create_task(trade(trader, 1_000, 1_300))
                market = await reader.market_data.market(1, after=0)
                account = await reader.market_data.executions(1, after=500)
                venue = await reader._reader.follow(
                    Subscription(reader._reader, messages.VENUE, 0, last_sequence=0)
                )
                await going_on
                for following, after in ((market, 0), (account, 500), (venue, 0)):
                    stream = (following.feed, following.stream)
                    last = node.gateway._view.stream_sequence(*stream)
                    assert last is not None
                    assert await sequences(following, last) == list(range(after + 1, last + 1))
                assert gaps == []

    asyncio.run(body())


def test_all_markets_subscription_resumes_from_the_archive(tmp_path: Path) -> None:
    async def body() -> None:
        async with archiving_node(tmp_path) as node:
            address = ("127.0.0.1", node.port)
            async with (
                Client([address], TRADERS[0]) as trader,
                # Otherwise it would replace its paused connection, and catch up too early.
                Client([address], OPERATOR, timing=ClientTiming(silence=600)) as reader,
            ):
                following = await reader.market_data.market()
                first = following.last_sequence
                connection = reader._reader._connection
                assert connection is not None
                assert connection.transport is not None
                connection.transport.pause_reading()
                await trade(trader, 1, 1_000)
                assert following.last_log_index < node.history.oldest_index
                reader._reader.restart()
                last = node.gateway._view.stream_sequence(messages.MARKET_DATA, 0)
                assert last is not None
                while following.last_sequence < last:
                    await asyncio.sleep(0.001)
                events = split_frames(await following.batch())
                assert [parse_header(one).stream_sequence for one in events] == list(
                    range(first + 1, last + 1)
                )

    asyncio.run(body())


def test_subscription_older_than_the_archive_is_refused_with_the_oldest_index(
    tmp_path: Path,
) -> None:
    async def body() -> None:
        async with archiving_node(tmp_path, most_bytes=65_536) as node:
            address = ("127.0.0.1", node.port)
            async with (
                Client([address], TRADERS[0]) as trader,
                Client([address], OPERATOR) as reader,
            ):
                await trade(trader, 1, 1_500)
                with pytest.raises(SubscriptionRefusedError) as caught:
                    await reader.market_data.market(1, after=0)
                archive = node.history.archive
                assert archive is not None
                assert caught.value.reason == Refusal.TOO_OLD
                assert 1 < caught.value.detail == archive.oldest_index < node.history.oldest_index

    asyncio.run(body())


def test_events_before_the_snapshot_are_served_after_a_kill(
    make_cluster: Callable[..., Terminal], tmp_path: Path
) -> None:
    storage = "\n[storage]\nevent_journal_bytes_max = 65536\nevent_archive_bytes_max = 268435456\n"
    qb = make_cluster("cluster", storage)
    flow = tmp_path / "flow.csv.gz"
    write_flow(flow, generate_flow(6_000, runners=1, seed=4).rows)
    qb("replay", str(flow))
    index = qb("snapshot", "create")["index"]
    wait_until(lambda: all(one["index"] >= index for one in qb("snapshot", "list")))
    qb("node", "kill", "2")
    qb("node", "start", "2")

    async def read_everything() -> list[int]:
        address = next(one for one in qb.deployment.members if one.number == 2).client
        key = load_key(qb.data / "operator.key")
        client = Client([(address.host, address.port)], key)
        try:
            market = await client.queries.market(1, linearizable=False)
            assert market is not None
            following = await client.market_data.market(1, after=0)
            return await sequences(following, market.stream_sequence)
        finally:
            await client.close()

    found = asyncio.run(read_everything())
    assert len(found) > 5_000
    assert found == list(range(1, len(found) + 1))


def test_replay_that_its_client_abandons_is_freed_without_garbage_collection(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def count_replays() -> int:
        return sum(type(one) is Replay for one in gc.get_objects())

    async def body() -> None:
        is_reading = asyncio.Event()

        async def read_for_ever(*_arguments: object) -> None:
            is_reading.set()
            await asyncio.Event().wait()

        async with archiving_node(tmp_path) as node:
            async with Client([("127.0.0.1", node.port)], TRADERS[0]) as trader:
                await trade(trader, 1, 300)
            archive = node.history.archive
            assert archive is not None
            await eventually(lambda: not archive._waiting)  # Its thread writes the events.
            monkeypatch.setattr(EventArchive, "read", read_for_ever)
            gc.collect()
            before = count_replays()
            gc.disable()  # As in a running node: nothing may wait for a full collection.
            try:
                reader = await RawClient.connect_reader(node.port, TRADERS[0])
                reader.send(encode_subscribe(1, messages.MARKET_DATA, 1, 0, 1, 0))
                await is_reading.wait()
                assert count_replays() == before + 1
                await RawClient.close_all()
                await eventually(lambda: count_replays() == before)
            finally:
                gc.enable()

    asyncio.run(body())
