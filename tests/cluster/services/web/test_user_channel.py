"""The private channel for Polymarket's clients when the exchange does not answer."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from quorumbook.client import NotConnectedError
from quorumbook.cluster.services.web.api.adapters.polymarket.account_views import Owner
from quorumbook.cluster.services.web.api.adapters.polymarket.sockets import ClobSocket
from quorumbook.cluster.services.web.api.adapters.polymarket.user_channel import UserChannel
from quorumbook.cluster.services.web.api.stream.outbox import Outbox
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness.connections import Connections, Slot
from quorumbook.cluster.services.web.transport.fairness.shares import Shares
from quorumbook.cluster.services.web.transport.websocket_upgrade import WebSocketProtocol

pytestmark = pytest.mark.integration


async def no_feed(account: int) -> None:
    """Simulate an unreachable cluster."""
    raise NotConnectedError(f"nobody tells of account {account}")


def test_user_channel_closes_when_its_event_feed_ends() -> None:
    """An open connection without events would look like a market without trades."""

    async def follow() -> None:
        shares = Shares(RateSettings(), bytes)
        services: Any = SimpleNamespace(account_feeds=SimpleNamespace(of=no_feed), shares=shares)
        streams: Any = SimpleNamespace(
            hub=SimpleNamespace(
                services=services,
                connections=set(),
                outbox=Outbox(),
                batches=SimpleNamespace(watch=lambda *_: None),
            ),
            topics=None,
            news=SimpleNamespace(remove=lambda _: None),
        )
        sockets: list[ClobSocket] = []

        def accept(*_: object) -> ClobSocket:
            sockets.append(ClobSocket(streams, "127.0.0.1", is_private=True))
            return sockets[0]

        class Upgrading(asyncio.Protocol):
            def connection_made(self, transport: Any) -> None:
                slot = Slot(transport.abort, bool)
                self.socket = WebSocketProtocol(transport, slot, Connections(shares))

            def data_received(self, data: bytes) -> None:
                key = data.partition(b"Sec-WebSocket-Key: ")[2].split()[0]
                self.socket.take_over(key, b"/", {}, accept, "")

        server = await asyncio.get_running_loop().create_server(Upgrading, "127.0.0.1", 0)
        port = server.sockets[0].getsockname()[1]
        async with connect(f"ws://127.0.0.1:{port}", proxy=None) as client:
            await client.send("PING")
            assert await client.recv() == "PONG"
            channel = UserChannel(services, 1, sockets[0], Owner("", bytes(20)))
            task = asyncio.create_task(channel.run(None))
            task.add_done_callback(sockets[0]._account_ended)
            with pytest.raises(ConnectionClosed):
                await asyncio.wait_for(client.recv(), 30)
        server.close()

    asyncio.run(follow())
