"""The total of unread output is limited. Clients that read are never disconnected for it."""

import asyncio
from types import SimpleNamespace
from typing import Any, cast

import pytest

from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.unread_output import UnreadOutput


class Client:
    """A fake connection with `waiting_bytes` of unread output."""

    def __init__(self) -> None:
        """Start with no unread output."""
        self.waiting_bytes = 0
        self.is_cut = False

    def abort(self) -> None:
        """Record the disconnection."""
        self.is_cut = True


def test_client_with_the_most_unread_output_is_disconnected_first() -> None:
    async def run() -> list[bool]:
        output = UnreadOutput(asyncio.get_running_loop(), 1_000)
        clients = [Client() for _ in range(5)]
        for size, client in zip((300, 100, 250, 50, 900), clients, strict=True):
            output.sent(cast("Connection", client), size, client.waiting_bytes)
            client.waiting_bytes = size
        clients[4].waiting_bytes = 0
        await asyncio.sleep(0)
        assert output.size == 700
        output.sent(cast("Connection", clients[1]), 400, 100)
        clients[1].waiting_bytes += 400
        await asyncio.sleep(0)
        assert output.size == 600
        for client in clients:
            output.remove(cast("Connection", client))
        assert output.size == 0
        return [client.is_cut for client in clients]

    assert asyncio.run(run()) == [False, True, False, False, False]


class Transport:
    """A fake transport that buffers everything and sends nothing."""

    def __init__(self) -> None:
        """Hold nothing yet."""
        self.size = 0

    def write(self, data: bytes) -> None:
        """Count the bytes as buffered."""
        self.size += len(data)

    def get_write_buffer_size(self) -> int:
        """Return the number of buffered bytes."""
        return self.size


@pytest.mark.parametrize("is_encrypted", [False, True])
def test_shared_market_data_counts_as_unread_output_only_with_tls(*, is_encrypted: bool) -> None:
    """Plaintext subscribers share one buffer; with TLS each has its own encrypted copy."""

    async def run() -> int:
        loop = asyncio.get_running_loop()
        unread = UnreadOutput(loop, 1_000_000)
        limits, counters = GatewayLimits(), GatewayCounters()
        services: Any = SimpleNamespace(loop=loop, limits=limits, counters=counters, unread=unread)
        plain: Any = SimpleNamespace(get_write_buffer_size=lambda: 0) if is_encrypted else None
        connection = Connection(services, plain)
        connection._transport = cast("asyncio.Transport", Transport())
        connection.send(bytes(5_000), shared=True)
        connection.send(bytes(100), shared=True)
        return unread.size

    assert asyncio.run(run()) == (5_100 if is_encrypted else 0)
