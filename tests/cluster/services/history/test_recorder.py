"""The recorder against a real node: each event is recorded once, despite failures."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import pytest

from quorumbook.client import Client
from quorumbook.client.history.database import DatabaseUnavailableError, open_database
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import addresses_of
from quorumbook.cluster.services.history import event_stream, following
from quorumbook.cluster.services.history.recorder import Recorder
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.event_routes import event_count
from tests.cluster.services.history.test_writer import recorded_holdings, with_money
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.history.venue_log import feeds_of, holdings_of
from tests.support.node.gateway_node import (
    least_lots,
    place,
    replies,
    set_up_market,
    with_single_node,
)
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration

BRISK = GatewayLimits(heartbeat_ms=40)


def recorder_of(port: int, address: str | Path) -> Recorder:
    """Return a recorder of the node at a port."""
    places = addresses_of([("127.0.0.1", port)])
    return Recorder(
        str(address), lambda: Reader(places, OPERATOR, timing=ClientTiming(), random=Random(1))
    )


@asynccontextmanager
async def recording(recorder: Recorder) -> AsyncIterator[Recorder]:
    """Run a recorder."""
    task = asyncio.create_task(recorder.run())
    try:
        yield recorder
    finally:
        task.cancel()
        with suppress(asyncio.CancelledError):
            await task


async def trade(node: SingleNode, count: int, taken: int = 7) -> None:
    """Have two accounts trade. Of each bid for 10 lots, what is not `taken` stays in the book."""
    async with (
        Client([("127.0.0.1", node.port)], TRADERS[0]) as one,
        Client([("127.0.0.1", node.port)], TRADERS[1]) as other,
    ):
        for _ in range(count):
            await one.orders.place(1, Intent.BUY_YES, 4_000, 10)
            await other.orders.place(1, Intent.BUY_NO, 6_000, taken)


async def recorded(node: SingleNode, recorder: Recorder) -> None:
    """Wait until everything is in the database."""
    while recorder.progress.recorded_index < node.venue.log_index:
        await asyncio.sleep(0.01)


def check(node: SingleNode, address: str | Path) -> None:
    """Compare the database with the engine: balances, shares, and the number of events."""
    database = open_database(address)
    assert recorded_holdings(database) == with_money(holdings_of(node.venue))
    with database.transaction(read_only=True) as transaction:
        counts: dict[int, int] = dict(transaction.rows("SELECT feed, events FROM history_streams"))
        logged = transaction.rows("SELECT feed, SUM(events) FROM history_log GROUP BY feed")
        trades = transaction.row("SELECT COUNT(*), COUNT(DISTINCT fill_id) FROM history_trades")
    events = b"".join(frames for _, frames in node.history.groups)
    assert counts == {feed: event_count(own) for feed, own in feeds_of(events).items()}
    assert dict(logged) == counts
    fills = node.venue.state.treasury.fills
    assert trades == (fills, fills)
    database.close()


@with_single_node(limits=BRISK)
async def test_recorder_records_past_and_live_events(node: SingleNode) -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder) / "history.db"
        await set_up_market(node)
        await trade(node, 5)
        async with recording(recorder_of(node.port, file)) as recorder:
            await recorded(node, recorder)
            await trade(node, 5)
            await recorded(node, recorder)
        check(node, file)


@with_single_node(limits=BRISK)
async def test_restarted_and_concurrent_recorders_record_each_event_once(node: SingleNode) -> None:
    random = Random(1)
    with TemporaryDirectory() as folder:
        file = Path(folder) / "history.db"
        await set_up_market(node)
        trading = asyncio.create_task(trade(node, 300))
        while not trading.done():
            async with (
                recording(recorder_of(node.port, file)),
                recording(recorder_of(node.port, file)),
            ):
                await asyncio.sleep(random.random() / 5)
        await trading
        async with recording(recorder_of(node.port, file)) as recorder:
            await recorded(node, recorder)
        check(node, file)


@with_single_node(limits=BRISK)
async def test_recorder_can_start_while_others_trade(node: SingleNode) -> None:
    """The recorder does not wait for a pause before it records private events."""
    with TemporaryDirectory() as folder:
        file = Path(folder) / "history.db"
        await set_up_market(node)
        # Remainders would soon reach the limit on tiny orders.
        trading = asyncio.create_task(trade(node, 1_000_000, taken=10))
        async with recording(recorder_of(node.port, file)) as recorder:
            while recorder.progress.transactions == 0:
                await asyncio.sleep(0.01)
            database = open_database(file)
            fills = (0,)
            while fills == (0,):
                assert not trading.done()
                await asyncio.sleep(0.01)
                with database.transaction(read_only=True) as transaction:
                    fills = transaction.row("SELECT COUNT(*) FROM history_entries") or (0,)
            database.close()
            trading.cancel()
            with suppress(asyncio.CancelledError):
                await trading
            await recorded(node, recorder)
        check(node, file)


@with_single_node(limits=BRISK)
async def test_recorder_catches_up_on_a_large_backlog_without_reconnecting(
    node: SingleNode,
) -> None:
    """The recorder reads no faster than it can write."""
    with TemporaryDirectory() as folder, pytest.MonkeyPatch.context() as patch:
        patch.setattr(event_stream, "WAITING_MOST", 20_000)
        patch.setattr(following, "WRITE_BYTES", 20_000)
        patch.setattr(following, "PAUSE_SECONDS", 0.0)
        patch.setattr(following, "BUSY_PAUSE_SECONDS", 0.0)
        await set_up_market(node)
        trader = await RawClient.connect_trader(node.port, TRADERS[0])
        frames = CommandFrames(1)
        for _ in range(5):
            for _ in range(1_000):
                place(frames, 1, Intent.BUY_YES, 100, least_lots(100))
            trader.send(frames.take())
            await replies(trader, 1_000)
        file = Path(folder) / "history.db"
        async with recording(recorder_of(node.port, file)) as recorder:
            await recorded(node, recorder)
            assert recorder.progress.failures == {"database": 0, "exchange": 0}
        check(node, file)


def test_recorder_behind_a_pooler_survives_a_crash_of_the_database_during_a_backlog(
    postgresql: PostgresqlServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The crash comes while one transaction waits for a lock, and later events are decoded."""
    monkeypatch.setattr(following, "WRITE_BYTES", 5_000)
    direct = postgresql.create_database("backlog")

    def crash_once_a_write_waits() -> None:
        waiting = "SELECT 1 FROM pg_locks WHERE NOT granted"
        with (
            closing(open_database(direct)) as database,
            suppress(DatabaseUnavailableError),
            database.transaction() as transaction,
        ):
            transaction.lock("history")
            while not transaction.row(waiting):
                transaction.execute("SELECT pg_sleep(0.02)")
            postgresql.kill()
        postgresql.start()

    @with_single_node(limits=BRISK)
    async def record(node: SingleNode) -> None:
        await set_up_market(node)
        await trade(node, 200, taken=10)
        with postgresql.pooled("backlog") as address:
            async with recording(recorder_of(node.port, address)) as recorder:
                while recorder.progress.transactions == 0:
                    await asyncio.sleep(0.01)
                await asyncio.gather(
                    asyncio.to_thread(crash_once_a_write_waits), trade(node, 100, taken=10)
                )
                await recorded(node, recorder)
                assert recorder.progress.failures["database"] > 0
        check(node, direct)

    record()
