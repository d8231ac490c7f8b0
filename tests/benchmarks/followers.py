"""Many subscribers of one market: `python -m tests.benchmarks.followers FEED COUNT PORT...`.

Reads the operator's key from standard input, and prints "ready" when all have subscribed. After
another input line it prints their results as JSON. It is a separate process, so that it does not
slow the measuring one.
"""

import asyncio
import json
import os
import sys
from contextlib import suppress
from time import time_ns
from typing import Final

import uvloop
from nacl.signing import SigningKey

from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address, Connection
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_subscribe
from quorumbook.node.protocol.event_routes import last_frame_offset
from quorumbook.node.protocol.stream import NodeStream

MARKET: Final = 1
TOGETHER: Final = 50
"""Logins at one time."""
READ_SECONDS: Final = 0.2
READ_BYTES: Final = 1 << 20
_PATIENT: Final = ClientTiming(silence=600.0, login=30.0, connect=30.0)


class Watcher(asyncio.Protocol):
    """A subscriber that measures the age of each message on arrival."""

    def __init__(self) -> None:
        """Begin with nothing."""
        self.ages_ns: list[int] = []
        self._stream = NodeStream()

    def data_received(self, data: bytes) -> None:
        """Compare the log's time with the clock."""
        stream = self._stream
        stream.feed(data)
        if stream.events:
            last = parse_header(stream.events, last_frame_offset(stream.events))
            self.ages_ns.append(time_ns() - last.stamp_ns)
        for frame in stream.messages:
            if frame[4:6] == messages.TICKER.to_bytes(2, "little"):
                self.ages_ns.append(time_ns() - int.from_bytes(frame[16:24], "little"))


class Crowd:
    """The other subscribers. They stand in for other machines, so they read rarely to save CPU."""

    def __init__(self) -> None:
        """Begin with nobody."""
        self._sizes: dict[int, int] = {}
        self.cut = 0

    def join(self, connection: Connection) -> None:
        """Take a connection's socket away from the loop."""
        transport = connection.transport
        assert transport is not None
        transport.pause_reading()
        self._sizes[transport.get_extra_info("socket").fileno()] = 0

    async def read(self) -> None:
        """Keep reading all sockets."""
        room = bytearray(READ_BYTES)
        while True:
            await asyncio.sleep(READ_SECONDS)
            for socket in self._sizes:
                with suppress(BlockingIOError):
                    got = os.readv(socket, [room])
                    self.cut += not got
                    self._sizes[socket] += got

    @property
    def sizes(self) -> list[int]:
        """Return how many bytes each has got."""
        return list(self._sizes.values())


class NullReceiver:
    """Ignores what a connection receives before it is handed to its subscriber."""

    def take_replies(self, frames: bytes) -> None:
        """Ignore it."""

    def take_events(self, frames: bytes) -> None:
        """Ignore it."""

    def take_message(self, kind: int, frame: bytes) -> None:
        """Ignore it."""

    def take_loss(self, connection: Connection) -> None:
        """Ignore it."""


async def follow(port: int, key: SigningKey, feed: int) -> Connection:
    """Log in and follow the market."""
    connection, _ = await Connection.connect(
        Address("127.0.0.1", port), key, NullReceiver(), _PATIENT, purpose=messages.READ
    )
    connection.write(encode_subscribe(1, feed, MARKET, 0, 0, 0))
    return connection


async def gather(feed: int, count: int, ports: list[int], key: SigningKey) -> None:
    """Run all subscribers until the next input line."""
    crowd, watchers = Crowd(), [Watcher() for _ in ports]
    for port, watcher in zip(ports, watchers, strict=True):
        connection = await follow(port, key, feed)
        assert connection.transport is not None
        connection.transport.set_protocol(watcher)
    for begin in range(len(ports), count, TOGETHER):
        numbers = range(begin, min(begin + TOGETHER, count))
        joining = (follow(ports[number % len(ports)], key, feed) for number in numbers)
        for connection in await asyncio.gather(*joining):
            crowd.join(connection)
    reading = asyncio.create_task(crowd.read())
    print("ready", flush=True)
    await asyncio.to_thread(sys.stdin.readline)
    reading.cancel()
    ages = sorted(age for one in watchers for age in one.ages_ns)
    found = {
        "cut": crowd.cut,
        "bytes_least": min(crowd.sizes),
        "bytes_most": max(crowd.sizes),
        "age_p50_ns": ages[len(ages) // 2] if ages else 0,
        "age_p99_ns": ages[len(ages) * 99 // 100] if ages else 0,
    }
    print(json.dumps(found), flush=True)


def main(arguments: list[str]) -> None:
    """Follow FEED with COUNT connections, spread over the nodes at the PORTs."""
    feed, count, *ports = map(int, arguments)
    key = SigningKey(bytes.fromhex(sys.stdin.readline()))
    uvloop.run(gather(feed, count, ports, key))


if __name__ == "__main__":
    main(sys.argv[1:])
