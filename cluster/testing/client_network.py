"""The network of a test exchange: a fixed latency, and faults for single users."""

import asyncio
import errno
import os
import socket
from collections.abc import Callable
from contextvars import Context
from dataclasses import dataclass
from itertools import count
from random import Random
from typing import Any, Final

from quorumbook.cluster.testing.virtual.link import Link
from quorumbook.cluster.testing.virtual.network import Network, VirtualServer
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.stream import END, VirtualStream
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop

SERVERS: Final = "127.0.0.1"
WEB_PORT: Final = 9
"""Nothing serves there, so a real client that is given such an address reaches no exchange."""
NODE_PORT: Final = 7
_FIRST_FREE_PORT: Final = 40_000
_NEAR_NS: Final = 10_000
"""Between the exchange's own programs."""
_ANSWER: Final = b'{"type":"answer","id":'
_ANSWER_TO_BEGIN: Final = _ANSWER + b"0,"
_NO_WRITES: Final = (b"GET ", b"POST /v1/heartbeats ")


@dataclass(slots=True)
class _Faults:
    offline_until_ns: int = 0
    after_lost_answer_seconds: float | None = None
    """If the next answer is to be lost: for how long the user is offline then."""


class _FixedLink(Link):
    def __init__(self, scheduler: Scheduler, random: Random, delay_ns: int) -> None:
        super().__init__(scheduler, random)
        self._delay_ns = delay_ns

    def arrival_ns(self) -> int:
        return self._scheduler.now_ns + self._delay_ns


class _Socket:
    """What HTTP and WebSocket libraries ask of a transport's socket."""

    family = socket.AF_INET

    def __init__(self, own: str, remote: str, descriptor: Callable[[], int]) -> None:
        self._own, self._remote, self.fileno = own, remote, descriptor

    def getsockname(self) -> tuple[str, int]:
        return self._own, WEB_PORT

    def getpeername(self) -> tuple[str, int]:
        return self._remote, WEB_PORT

    def setsockopt(self, *_: object) -> None:
        pass

    def getsockopt(self, *_: object) -> int:
        return 0


class _WebStream(VirtualStream):
    """One end of a connection between a user and the web process."""

    def __init__(self, network: ClientNetwork, loop: VirtualLoop, own: str, remote: str) -> None:
        super().__init__(network, loop, remote)
        self._link = network.link(own, remote)
        self._owner, self._own = network, own
        self._request = b""
        """The beginning of the latest HTTP request."""
        self._is_answered = True

    def get_extra_info(self, name: str, default: Any = None) -> Any:  # noqa: ANN401 - asyncio's
        if name == "socket":
            return _Socket(self._own, self._remote, self._descriptor)
        return super().get_extra_info(name, default)

    def _descriptor(self) -> int:
        # httpx polls it to learn whether an idle connection has ended, and takes -1 for that.
        # picows tries to send to it, fails because it is no socket, and then uses the transport.
        return -1 if self._closing or self._arrived else self._owner.silent_descriptor

    def get_write_buffer_size(self) -> int:
        return 0 if not self._writing_paused else super().get_write_buffer_size()

    def set_write_buffer_limits(self, high: int | None = None, low: int | None = None) -> None:
        # Bytes on their way count here, as they do not where the kernel has a buffer.
        super().set_write_buffer_limits(max(high or 0, 1 << 20), low)

    def set_protocol(self, protocol: asyncio.BaseProtocol) -> None:
        assert isinstance(protocol, asyncio.Protocol)
        self._protocol = protocol

    def get_protocol(self) -> asyncio.BaseProtocol:
        assert self._protocol is not None
        return self._protocol

    def can_write_eof(self) -> bool:
        return True

    def write_eof(self) -> None:
        self.close()

    def write(self, data: bytes | bytearray | memoryview[Any]) -> None:
        if not self._request and self._own != SERVERS:
            self._owner.on_request(bytes(data))
        if self._is_answered and b"ordered=true" not in self._request:
            self._request, self._is_answered = bytes(data[:200]), False
        super().write(bytes(data))

    def arrive(self, segment: bytes) -> None:
        self._is_answered = True
        faults = self._owner.faults.get(self._own)
        if faults and faults.after_lost_answer_seconds is not None and self._answers_write(segment):
            seconds, faults.after_lost_answer_seconds = faults.after_lost_answer_seconds, None
            self._owner.disconnect(self._own, seconds)
        else:
            super().arrive(segment)

    def _answers_write(self, segment: bytes) -> bool:
        if segment is END or self._closing:
            return False
        if b"ordered=true" in self._request:
            return segment.count(_ANSWER) > segment.count(_ANSWER_TO_BEGIN)
        return segment.startswith(b"HTTP/1.1 ") and not self._request.startswith(_NO_WRITES)


class ClientNetwork(Network):
    """Each user reaches the web process under an address of its own, and comes from that address.

    So a fault also hits a client that a bot has made by itself.
    """

    def __init__(self, scheduler: Scheduler, random: Random, latency_ns: int) -> None:
        """Let a message between a user and the web process take `latency_ns`."""
        super().__init__(scheduler, random, lambda *_: None)
        self.chunks = False
        self.faults: Final[dict[str, _Faults]] = {}
        """By a user's address."""
        self.silent_descriptor, self._other_end = os.pipe()
        self._near = _FixedLink(scheduler, random, _NEAR_NS)
        self.latency_ns: Final = max(latency_ns, _NEAR_NS)
        self._far = _FixedLink(scheduler, random, self.latency_ns)
        self.connecting_ns = 2 * self.latency_ns
        """How long a user waits for a new connection."""
        self.on_request: Callable[[bytes], None] = lambda _: None
        """Gets the first bytes that a user writes to each connection."""

    def close(self) -> None:
        """Give back what the operating system has lent."""
        os.close(self.silent_descriptor)
        os.close(self._other_end)

    def link(self, sender: str, receiver: str) -> Link:
        """Return the link that leads from one address to another."""
        return self._far if sender in self.faults or receiver in self.faults else self._near

    def new_address(self) -> str:
        """Return the address of one more user."""
        number = len(self.faults) + 1
        address = f"127.{1 + (number >> 16)}.{number >> 8 & 255}.{number & 255}"
        self.faults[address] = _Faults()
        return address

    def listen(
        self, loop: VirtualLoop, factory: Callable[[], asyncio.Protocol], host: str, port: int
    ) -> VirtualServer:
        """Listen on the one host that there is. Port 0 is any free one. Raises OSError."""
        del host
        free = (port for port in count(_FIRST_FREE_PORT) if (SERVERS, port) not in self._servers)
        return super().listen(loop, factory, SERVERS, port or next(free))

    def _pair(
        self, dialler: VirtualLoop, server: VirtualServer, address: str = SERVERS
    ) -> tuple[VirtualStream, VirtualStream]:
        if server.address[1] == NODE_PORT:
            return super()._pair(dialler, server)
        ours = _WebStream(self, dialler, address, SERVERS)
        theirs = _WebStream(self, server.loop, SERVERS, address)
        ours.peer, theirs.peer = theirs, ours
        self._streams.append((ours, theirs))
        return ours, theirs

    async def dial(
        self, loop: VirtualLoop, factory: Callable[[], asyncio.Protocol], host: str, port: int
    ) -> tuple[VirtualStream, asyncio.Protocol]:
        """Connect to a program of the exchange. Raises ConnectionError."""
        self._streams = [pair for pair in self._streams if not (pair[0].ended and pair[1].ended)]
        if host == SERVERS:
            return await super().dial(loop, factory, host, port)
        if host not in self.faults or port != WEB_PORT:
            message = f"only the test exchange can be reached here, and not {host}:{port}"
            raise ConnectionRefusedError(errno.ECONNREFUSED, message)
        await asyncio.sleep(self.connecting_ns / 1e9)
        if self.scheduler.now_ns < self.faults[host].offline_until_ns:
            raise ConnectionRefusedError(errno.ECONNREFUSED, "the test has taken this user offline")
        server, protocol = self._servers[SERVERS, WEB_PORT], factory()
        ours, theirs = self._pair(loop, server, host)
        server.loop.call_soon(theirs.attach, server.factory(), context=Context())
        ours.attach(protocol)
        return ours, protocol

    def disconnect(self, address: str, seconds: float) -> None:
        """Reset a user's connections, and refuse new ones for some seconds."""
        self.faults[address].offline_until_ns = self.scheduler.now_ns + round(seconds * 1e9)
        for ours, theirs in self._streams:
            if theirs.get_extra_info("peername")[0] == address:
                ours.reset()

    def lose_answer(self, address: str, offline_seconds: float) -> None:
        """Disconnect a user in the moment in which the answer to its next write would arrive."""
        self.faults[address].after_lost_answer_seconds = offline_seconds
