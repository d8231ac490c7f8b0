"""What clients have not read is bounded over all of them, and whoever reads has nothing to fear."""

import asyncio
from types import SimpleNamespace
from typing import Any, cast

import pytest

from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.unread_output import UnreadOutput


class Client:
    """A connection for which `waiting_bytes` wait."""

    def __init__(self) -> None:
        """Have read everything."""
        self.waiting_bytes = 0
        self.is_cut = False

    def abort(self) -> None:
        """Note that it was cut."""
        self.is_cut = True


def test_those_for_whom_most_waits_are_cut() -> None:
    """One that has read since counts for nothing, and no more are cut than it takes."""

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
    """Takes nothing."""

    def __init__(self) -> None:
        """Hold nothing yet."""
        self.size = 0

    def write(self, data: bytes) -> None:
        """Hold it."""
        self.size += len(data)

    def get_write_buffer_size(self) -> int:
        """Tell how much is held."""
        return self.size


@pytest.mark.parametrize("is_encrypted", [False, True])
def test_market_data_counts_where_each_reader_has_a_copy(*, is_encrypted: bool) -> None:
    """A follower's share of it is one piece of memory for all, unless it is encrypted for each."""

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
