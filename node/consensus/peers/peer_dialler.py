"""Who dials whom, and at which address."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Protocol

from quorumbook.node.consensus.peers.peer_address import PeerAddress

Address = tuple[str, int]


class Closing(Protocol):
    """A connection, as far as dialling is concerned."""

    closed: asyncio.Event


class Connections(Protocol):
    """Opens connections and knows those in use."""

    async def dial(self, peer: int, host: str, port: int) -> bool:
        """Connect and wait for the end; return whether the connection was admitted.

        Raises OSError or TimeoutError.
        """

    def connection_to(self, peer: int) -> Closing | None:
        """Return the connection in use for `peer`, if there is one."""


class PeerDialler:
    """Keeps dialling the peers that are not connected, each at all its addresses by turns.

    The higher number dials. The lower one does so only seldom: the other may not know where it
    has moved to, or may have removed it.
    """

    def __init__(
        self, node: int, connections: Connections, dial_seconds: float, dial_back_seconds: float
    ) -> None:
        """Dial nobody before `start`."""
        self._node = node
        self._connections = connections
        self._dial_seconds = dial_seconds
        self._dial_back_seconds = dial_back_seconds
        self._addresses: Mapping[int, Sequence[Address]] = {}
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._running: set[asyncio.Task[None]] = set()
        self._create_task: Callable[..., asyncio.Task[None]] | None = None

    def start(self) -> None:
        """Begin to dial."""
        self._create_task = asyncio.get_running_loop().create_task
        self.set_peers(self._addresses)

    def set_peers(self, addresses: Mapping[int, Sequence[Address]]) -> None:
        """Dial these peers from now on, and no others. Open connections stay."""
        self._addresses = addresses
        if self._create_task is None:
            return
        for peer in [peer for peer in self._tasks if peer not in addresses]:
            self._tasks.pop(peer).cancel()
        for peer in addresses:
            if peer not in self._tasks:
                task = self._tasks[peer] = self._create_task(self._keep_dialling(peer))
                self._running.add(task)
                task.add_done_callback(self._running.discard)

    async def _keep_dialling(self, peer: int) -> None:
        dials_back = peer > self._node
        pause = self._dial_back_seconds if dials_back else self._dial_seconds
        resolved: dict[Address, PeerAddress] = {}
        place = self._addresses[peer][0]
        if dials_back:
            await asyncio.sleep(pause)
        while True:
            if (connection := self._connections.connection_to(peer)) is not None:
                await connection.closed.wait()
            else:
                place = place if place in self._addresses[peer] else self._addresses[peer][0]
                address = resolved.setdefault(place, PeerAddress(*place))
                if not await self._reaches(peer, address):
                    address.failed()
                    place = _after(place, self._addresses[peer])
            await asyncio.sleep(pause)

    async def _reaches(self, peer: int, address: PeerAddress) -> bool:
        with suppress(OSError, TimeoutError):
            host = await address.find()  # For as long as the resolver allows.
            return await self._connections.dial(peer, host, address.port)
        return False

    async def stop(self) -> None:
        """Stop dialling."""
        self._create_task = None
        running = list(self._running)
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)


def _after(place: Address, places: Sequence[Address]) -> Address:
    return places[(places.index(place) + 1) % len(places)] if place in places else places[0]
