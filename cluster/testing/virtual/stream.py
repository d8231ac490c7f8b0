"""One end of a virtual TCP connection: the asyncio transport that a process holds."""

import asyncio
from collections import deque
from collections.abc import Callable, Iterable
from functools import partial
from random import Random
from typing import Any, NamedTuple, Protocol

from quorumbook.cluster.testing.virtual.link import Link
from quorumbook.cluster.testing.virtual.scheduler import Action, Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop

_HIGH_WATER_BYTES = 64 << 10
_PACKET_BYTES = 1_448
END = b""
"""In place of data: the other end has closed."""


class Forgery(NamedTuple):
    """A flipped bit that no checksum of the network has seen."""

    bit: int
    """Counted round and round what is read at once."""
    note_effect: Action

    def apply(self, segment: bytes) -> bytes:
        """Flip the bit."""
        self.note_effect()
        place, bit = divmod(self.bit % (8 * len(segment)), 8)
        return segment[:place] + bytes([segment[place] ^ 1 << bit]) + segment[place + 1 :]


class Carrier(Protocol):
    """The part of the network that a connection uses."""

    scheduler: Scheduler
    random: Random
    observe: Callable[..., None]
    chunks: bool
    segments: int

    def link(self, sender: str, receiver: str) -> Link:
        """Return the link from one host to another."""

    def is_powered_off(self, host: str) -> bool:
        """Return whether the host has no power."""


class VirtualStream(asyncio.Transport):
    """A TCP connection's end.

    Writes become segments, in order, and arrive on the loop of its process.
    """

    peer: VirtualStream

    def __init__(self, network: Carrier, loop: VirtualLoop, remote_host: str) -> None:
        """Create one end for `loop`; its other end is at `remote_host`."""
        super().__init__()
        self.loop = loop
        self.ended = False
        """Whether the process of this end has ended."""
        self.tap: Callable[[bytes], None] | None = None
        """Gets everything that is written here."""
        self._network = network
        self._link = network.link(loop.host, remote_host)
        self._remote = remote_host
        self._protocol: asyncio.Protocol | None = None
        self._closing = False
        self._unsent: list[bytes] = []
        self._queued: deque[bytes] = deque()
        """Packets that wait for a link with a limited rate. They end with the process."""
        self._unread_bytes = 0
        """Bytes written here that the other end has not read."""
        self._last_arrival_ns = 0
        self._arrived: deque[bytes] = deque()
        self._handing = False
        self._reading = True
        self._high_bytes = _HIGH_WATER_BYTES
        self._writing_paused = False
        self.torn: Action | None = None
        """Called when this end has read half of what arrives next, and the connection is lost."""
        self.forged: Forgery | None = None
        """What happens to the next bytes that this end reads."""

    # Opening.

    def open(self, protocol: asyncio.Protocol) -> None:
        """Give an accepted connection to `protocol`, on its loop."""
        self.loop.call_soon(self.attach, protocol)

    def attach(self, protocol: asyncio.Protocol) -> None:
        """Give the connection to `protocol`, which gets the data that has arrived meanwhile."""
        self._protocol = protocol
        protocol.connection_made(self)
        if self.ended:
            self.loop.call_soon(protocol.connection_lost, None)  # It was reset meanwhile.
        self._hand_over_soon()

    # What a protocol calls.

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        """Return the other end's address; there is no socket."""
        return (self._remote, 0) if name == "peername" else default

    def is_closing(self) -> bool:
        """Return whether the connection is closing."""
        return self._closing

    def get_write_buffer_size(self) -> int:
        """Return how many bytes the other end has not read."""
        return self._unread_bytes

    def set_write_buffer_limits(self, high: int | None = None, low: int | None = None) -> None:
        """Pause the writer above `high`."""
        del low
        self._high_bytes = _HIGH_WATER_BYTES if high is None else high

    def writelines(self, list_of_data: Iterable[bytes]) -> None:  # type: ignore[override]
        """Send all parts together."""
        self.write(b"".join(list_of_data))

    def write(self, data: bytes) -> None:  # type: ignore[override]
        """Send `data`; writes in one step of the loop travel together."""
        if self._closing or self.ended or not data:
            return
        if self.tap is not None:
            self.tap(bytes(data))
        self._unread_bytes += len(data)
        if not self._unsent:
            self._network.scheduler.after(0, self._depart)
        self._unsent.append(bytes(data))
        if self._unread_bytes > self._high_bytes and not self._writing_paused:
            self._writing_paused = True
            assert self._protocol is not None
            self._protocol.pause_writing()

    def close(self) -> None:
        """Send the written data, then close."""
        if self._closing:
            return
        self._closing = True
        self._send(END)
        self.loop.call_soon(self._ended, None)

    def abort(self) -> None:
        """Close at once; unsent data is lost."""
        if self._closing:
            return
        self._closing = True
        self._drop_unsent()
        self._send_reset()
        self.loop.call_soon(self._ended, None)

    def is_reading(self) -> bool:
        """Return whether arriving bytes are handed over."""
        return self._reading

    def pause_reading(self) -> None:
        """Leave arriving data unread."""
        self._reading = False

    def resume_reading(self) -> None:
        """Read again."""
        self._reading = True
        self._hand_over_soon()

    # On the way.

    def _depart(self) -> None:
        if self._unsent:
            segment = b"".join(self._unsent)
            self._unsent.clear()
            self._send(segment)

    def _send(self, segment: bytes) -> None:
        if segment is END and self._unsent:
            self._depart()
        if not self._link.bytes_per_second and not self._queued:
            self._carry(segment)
            return
        was_idle = not self._queued
        starts = range(0, len(segment), _PACKET_BYTES)
        self._queued.extend([segment[at : at + _PACKET_BYTES] for at in starts] or [END])
        if was_idle:
            self._send_queued()

    def _send_queued(self) -> None:
        while self._queued and not self._link.bytes_per_second:
            self._carry(self._queued.popleft())
        if self._queued:
            self._network.scheduler.at(self._link.occupy(len(self._queued[0])), self._packet_left)

    def _packet_left(self) -> None:
        if self._queued:
            self._carry(self._queued.popleft())
            self._send_queued()

    def _carry(self, segment: bytes) -> None:
        self._network.segments += 1
        self._last_arrival_ns = self._link.carry(
            partial(self.peer.arrive, segment), self._last_arrival_ns
        )

    def _send_reset(self) -> None:
        self._link.carry(lambda: self.peer.lose(ConnectionResetError(104, "reset by peer")))

    def arrive(self, segment: bytes) -> None:
        """Receive a segment from the link."""
        if self.ended:
            if not self._network.is_powered_off(self.loop.host) and segment is not END:
                self._send_reset()
            return
        self._network.observe(self._remote, self.loop.host, len(segment))
        self._arrived.append(segment)
        self._hand_over_soon()

    def _hand_over_soon(self) -> None:
        if self._arrived and not self._handing and self._reading and self._protocol is not None:
            self._handing = True
            self.loop.call_soon(self._hand_over)

    def _hand_over(self) -> None:
        self._handing = False
        if not self._arrived or not self._reading or self.ended or self._closing:
            return
        segment = self._arrived.popleft()
        if segment is END:
            self._closing = True
            self._send_reset()
            self._ended(None)
            return
        random = self._network.random
        if self._network.chunks and len(segment) > 1 and random.random() < 0.3:
            cut = random.randrange(1, len(segment))
            self._arrived.appendleft(segment[cut:])
            segment = segment[:cut]
        self.peer.taken(len(segment))
        assert self._protocol is not None
        if self.forged is not None:
            forgery, self.forged = self.forged, None
            segment = forgery.apply(segment)
        if self.torn is not None:
            self._protocol.data_received(segment[: len(segment) // 2 + 1])
            self.torn()
            self.reset()
            return
        self._protocol.data_received(segment)
        self._hand_over_soon()

    def taken(self, size: int) -> None:
        """Record that the other end has read `size` bytes."""
        self._unread_bytes -= size
        if self._writing_paused and self._unread_bytes <= self._high_bytes // 4:
            self._writing_paused = False
            if not self.ended and self._protocol is not None:
                self.loop.call_soon(self._protocol.resume_writing)

    # The end.

    def _drop_unsent(self) -> None:
        self._unsent.clear()
        self._queued.clear()

    def reset(self) -> None:
        """Reset the connection at both ends; data in flight is lost."""
        for end in (self, self.peer):
            end.lose(ConnectionResetError(104, "reset by the network"))

    def lose(self, error: Exception | None) -> None:
        """Close because of an error of the network."""
        if self.ended or self._closing:
            return
        self._closing = True
        self._drop_unsent()
        self._arrived.clear()
        self.loop.call_soon(self._ended, error)

    def _ended(self, error: Exception | None) -> None:
        if self.ended:
            return
        self.ended = True
        if self._protocol is not None:
            self._protocol.connection_lost(error)

    def die(self, *, silent: bool) -> None:
        """Close with the process; `silent` if the host has lost power."""
        if self.ended:
            return
        self.ended = True
        self._closing = True
        self._drop_unsent()
        if not silent:
            self._send_reset()
