"""Loopback proxies that put servers 50 ms away, and count the round trips in a row."""

import asyncio
import time
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, Final
from unittest.mock import patch

from quorumbook.client.transport.connection import Address, Connection
from quorumbook.node.protocol import messages

HOST: Final = "127.0.0.1"
ROUND_TRIP_SECONDS: Final = 0.05
_HEARTBEAT: Final = messages.HEARTBEAT.to_bytes(2, "little")


def _has_only_heartbeats(chunk: bytes) -> bool:
    while chunk[4:6] == _HEARTBEAT and (length := int.from_bytes(chunk[:4], "little")):
        chunk = chunk[length:]
    return not chunk


@dataclass(slots=True)
class _Link:
    """The numbers of round trips on one connection."""

    opened: int
    asked: int


class Distance:
    """Numbers the round trips like a logical clock, so a busy machine hardly changes their count.

    A request gets a number one above that of any answer that its client has had, and its answer
    keeps that number. So requests that are sent together count once.
    """

    def __init__(self) -> None:
        """Start without proxies."""
        self.round_trips = 0
        self.ports: dict[int, int] = {}
        """The port of each server's proxy."""
        self._carrying: set[asyncio.Task[Any]] = set()

    @asynccontextmanager
    async def before(self, ports: Iterable[int]) -> AsyncIterator[None]:
        """Run a proxy for each of these servers."""
        async with AsyncExitStack() as stack:
            for port in ports:
                proxy = await asyncio.start_server(partial(self._carry, port), HOST, 0)
                stack.callback(proxy.close)
                self.ports[port] = proxy.sockets[0].getsockname()[1]
            yield
        for task in self._carrying:
            task.cancel()
        await asyncio.gather(*self._carrying, return_exceptions=True)

    @contextmanager
    def to_nodes(self) -> Iterator[None]:
        """Lead this program's new connections to nodes through the proxies.

        A list of the proxies' addresses would not do, because a follower names the leader's own.
        """
        dial = Connection.dial

        async def dial_proxy(address: Address, *arguments: Any) -> Connection:
            return await dial(address._replace(port=self.ports[address.port]), *arguments)

        with patch.object(Connection, "dial", dial_proxy):
            yield

    async def _carry(
        self, port: int, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self._carrying.add(asyncio.current_task())  # type: ignore[arg-type]
        # TCP's handshake takes a round trip, and the server learns of its end half a one later.
        link = _Link(self.round_trips + 1, self.round_trips + 2)
        with suppress(OSError, asyncio.CancelledError):
            await asyncio.sleep(ROUND_TRIP_SECONDS)
            from_server, to_server = await asyncio.open_connection(HOST, port)
            await asyncio.gather(
                self._pass(link, reader, to_server, is_request=True),
                self._pass(link, from_server, writer, is_request=False),
            )

    async def _pass(
        self,
        link: _Link,
        source: asyncio.StreamReader,
        target: asyncio.StreamWriter,
        *,
        is_request: bool,
    ) -> None:
        held: asyncio.Queue[tuple[float, int, bytes]] = asyncio.Queue()

        async def deliver() -> None:
            while True:
                due, number, chunk = await held.get()
                await asyncio.sleep(due - time.monotonic())
                if not chunk:
                    return
                target.write(chunk)
                if is_request:
                    link.asked = max(link.asked, number)
                else:
                    self.round_trips = max(self.round_trips, number)

        delivering = asyncio.create_task(deliver())
        try:
            while True:
                chunk = await source.read(1 << 20)
                number = max(link.opened, self.round_trips) + 1 if is_request else link.asked
                if _has_only_heartbeats(chunk):
                    number = 0  # Nobody waits for it.
                held.put_nowait((time.monotonic() + ROUND_TRIP_SECONDS / 2, number, chunk))
                if not chunk:
                    return await delivering
        finally:
            delivering.cancel()
            target.close()
