"""Events reach a real NATS server once and in order, whatever is interrupted."""

import asyncio
import json
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.history.database import open_database
from quorumbook.client.history.event_log import frames_after
from quorumbook.cluster.services.history.progress import PublisherProgress
from quorumbook.cluster.services.history.publisher import FEEDS, publish_all
from quorumbook.node.domain.terms import Intent
from tests.support.history.exchange import Exchange
from tests.support.history.nats_server import nats_server

pytestmark = pytest.mark.integration


@pytest.fixture
def server(tmp_path: Path) -> Iterator[str]:
    """Run a server; return its address."""
    with nats_server(tmp_path) as running:
        yield running.address


def test_each_event_is_published_once_across_publisher_restarts(
    server: str, tmp_path: Path
) -> None:
    from quorumbook.cluster.services.history.nats_broker import NatsBroker  # noqa: PLC0415

    exchange = Exchange(tmp_path)
    for _ in range(150):
        exchange.trade(Intent.BUY_YES, 1, 0.40)
    exchange.history().close()
    database = open_database(tmp_path / "history.db")
    with database.transaction(read_only=True) as transaction:
        expected = {
            name: [
                f"{event.header.log_index}-{event.header.ordinal}"
                for frames in frames_after(transaction, feed, 0)
                for event in iterate_events(frames)
            ]
            for feed, name in FEEDS.items()
        }

    progress = PublisherProgress()

    async def work() -> dict[str, list[Any]]:
        attempts = 0
        while True:
            attempts += 1
            broker = await NatsBroker.connect(server)
            with suppress(TimeoutError, ConnectionError):
                await asyncio.wait_for(publish_all(database, broker, progress), 0.02 * attempts)
            last = [await broker.last(name) for name in FEEDS.values()]
            if all(
                one is not None and one.position.message_id == ids[-1]
                for one, ids in zip(last, expected.values(), strict=True)
            ):
                break
            await broker.close()
        found = {}
        for name in FEEDS.values():
            stream = f"quorumbook-{name}"
            info = await broker._stream.stream_info(stream)
            numbers = range(1, info.state.last_seq + 1)
            found[name] = [await broker._stream.get_msg(stream, number) for number in numbers]
        await broker.close()
        return found

    messages = asyncio.run(work())
    assert progress.events <= sum(map(len, expected.values()))
    for name, own in messages.items():
        assert [one.headers["Nats-Msg-Id"] for one in own] == expected[name]
    fill = next(one for one in messages["markets"] if one.subject == "quorumbook.markets.1.fill")
    body = json.loads(fill.data)
    assert (body["type"], body["price"], body["lots"]) == ("fill", 4_000, 100)
    assert body["stamp_ns_text"] == str(body["stamp_ns"])
    orders = [json.loads(one.data) for one in messages["executions"] if b"client_order" in one.data]
    assert orders
    assert all(one["client_order_id_text"] == str(one["client_order_id"]) for one in orders)
    database.close()
