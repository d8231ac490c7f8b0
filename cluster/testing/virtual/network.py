"""Hosts joined by links that delay, stall and cut, and TCP over them.

TCP is modelled as its users see it: bytes arrive in order or not at all; what is on its way when a
link is cut waits for the link; a process that ends resets its connections as far as the link lets
it; a host without power says nothing, and resets what still speaks to it once it is up again.
"""

import asyncio
from collections.abc import Callable
from random import Random
from typing import Any
from weakref import WeakKeyDictionary

from quorumbook.cluster.testing.virtual.link import Link
from quorumbook.cluster.testing.virtual.scheduler import Action, Scheduler
from quorumbook.cluster.testing.virtual.stream import Forgery, VirtualStream
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop


class VirtualServer:
    """A listening port, with the part of asyncio.Server that is used."""

    def __init__(
        self,
        network: Network,
        loop: VirtualLoop,
        factory: Callable[[], asyncio.Protocol],
        address: tuple[str, int],
    ) -> None:
        """Listen at `address`."""
        self.loop = loop
        self.factory = factory
        self.address = address
        self.sockets = [self]
        self.accepted = WeakKeyDictionary[VirtualStream, None]()
        self._network = network

    def getsockname(self) -> tuple[str, int]:
        """Return the address."""
        return self.address

    def close(self) -> None:
        """Stop listening."""
        self._network.forget(self)

    def close_clients(self) -> None:
        """Close the connections that it has accepted."""
        for stream in self.accepted:
            stream.close()

    async def wait_closed(self) -> None:
        """Return at once."""


class Network:
    """All hosts, their links, their listening ports and their connections."""

    def __init__(self, scheduler: Scheduler, random: Random, observe: Callable[..., None]) -> None:
        """Draw delays from `random`; report every arrival to `observe(sender, receiver, size)`."""
        self.scheduler = scheduler
        self.random = random
        self.observe = observe
        self.chunks = random.random() < 0.3
        """Whether reads end at random places, as they may: it costs, so only some seeds have it."""
        self.segments = 0
        self.loops: list[VirtualLoop] = []
        """All processes that ever ran on these hosts."""
        self.taps: dict[str, Callable[[bytes], None]] = {}
        """By host: gets what it writes to the connections that it opens."""
        self._links: dict[tuple[str, str], Link] = {}
        self._servers: dict[tuple[str, int], VirtualServer] = {}
        self._streams: list[tuple[VirtualStream, VirtualStream]] = []
        self._powered_off: set[str] = set()

    def link(self, sender: str, receiver: str) -> Link:
        """Return the link that leads from one host to another."""
        link = self._links.get((sender, receiver))
        if link is None:
            link = self._links[sender, receiver] = Link(self.scheduler, self.random)
        return link

    def links(self) -> list[Link]:
        """Return all links that were ever used."""
        return list(self._links.values())

    # Ports.

    def listen(
        self,
        loop: VirtualLoop,
        factory: Callable[[], asyncio.Protocol],
        host: str,
        port: int,
    ) -> VirtualServer:
        """Listen at an address. Raises OSError if it is in use."""
        address = (host, port)
        if address in self._servers:
            raise OSError(98, f"address {host}:{port} is in use")
        self._servers[address] = server = VirtualServer(self, loop, factory, address)
        return server

    def forget(self, server: VirtualServer) -> None:
        """Stop listening there."""
        if self._servers.get(server.address) is server:
            del self._servers[server.address]

    async def dial(
        self,
        loop: VirtualLoop,
        factory: Callable[[], asyncio.Protocol],
        host: str,
        port: int,
    ) -> tuple[VirtualStream, asyncio.Protocol]:
        """Connect `loop` to an address: three trips over the links. Raises ConnectionError."""
        connected: asyncio.Future[VirtualStream] = loop.create_future()

        def arrive() -> None:
            if host in self._powered_off:
                return  # No answer, ever; the caller has a timeout.
            server = self._servers.get((host, port))
            back = self.link(host, loop.host)
            if server is None:
                back.carry(lambda: _tell(loop, _refuse, connected, host, port))
                return
            ours, theirs = self._pair(loop, server)
            server.accepted[theirs] = None
            theirs.open(server.factory())
            back.carry(lambda: _tell(loop, _connect, connected, ours))

        self.link(loop.host, host).carry(arrive)
        stream = await connected
        protocol = factory()
        stream.attach(protocol)
        return stream, protocol

    def _pair(
        self, dialler: VirtualLoop, server: VirtualServer
    ) -> tuple[VirtualStream, VirtualStream]:
        ours = VirtualStream(self, dialler, server.loop.host)
        theirs = VirtualStream(self, server.loop, dialler.host)
        ours.peer, theirs.peer = theirs, ours
        ours.tap = self.taps.get(dialler.host)
        self._streams.append((ours, theirs))
        return ours, theirs

    # Ends of processes and hosts.

    def end_process(self, loop: VirtualLoop, *, silent: bool) -> None:
        """Close the connections of a dead process.

        `silent` if its host lost power: the other ends notice only when they send.
        """
        for address, server in list(self._servers.items()):
            if server.loop is loop:
                del self._servers[address]
        kept = []
        for pair in self._streams:
            for stream in pair:
                if stream.loop is loop:
                    stream.die(silent=silent)
            if not (pair[0].ended and pair[1].ended):
                kept.append(pair)
        self._streams = kept
        if silent:
            self._powered_off.add(loop.host)

    def power_up(self, host: str) -> None:
        """Let the host answer again, if only with resets."""
        self._powered_off.discard(host)

    def is_powered_off(self, host: str) -> bool:
        """Return whether the host has no power."""
        return host in self._powered_off

    def reset(self, one: str, other: str) -> int:
        """Reset every connection between two hosts; return how many there were."""
        found = self._between(one, other)
        for stream in found:
            stream.reset()
        return len(found)

    def tear(self, sender: str, receiver: str, note_effect: Action) -> None:
        """Reset every connection of two hosts once half of the next message was read.

        `note_effect` is called for each.
        """
        for stream in self._between(sender, receiver):
            (stream if stream.loop.host == receiver else stream.peer).torn = note_effect

    def forge(self, sender: str, receiver: str, forgery: Forgery) -> None:
        """Change the next bytes that `receiver` reads on every connection with `sender`."""
        for stream in self._between(sender, receiver):
            (stream if stream.loop.host == receiver else stream.peer).forged = forgery

    def _between(self, one: str, other: str) -> list[VirtualStream]:
        """Return one end of every connection of two hosts."""
        return [
            dialled
            for dialled, accepted in self._streams
            if {dialled.loop.host, accepted.loop.host} == {one, other} and not dialled.ended
        ]

    def heal(self) -> None:
        """End all delays and interruptions; held messages arrive."""
        for link in self.links():
            link.heal()
        for pair in self._streams:
            for stream in pair:
                stream.torn = stream.forged = None


def _tell(loop: VirtualLoop, callback: Callable[..., None], *arguments: object) -> None:
    loop.call_soon(callback, *arguments)


def _refuse(connected: asyncio.Future[Any], host: str, port: int) -> None:
    if not connected.done():
        connected.set_exception(ConnectionRefusedError(111, f"nobody listens at {host}:{port}"))


def _connect(connected: asyncio.Future[Any], stream: VirtualStream) -> None:
    if connected.done():
        stream.abort()
    else:
        connected.set_result(stream)
