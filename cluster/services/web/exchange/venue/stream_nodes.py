"""Takes the streams of a busy process off the leader, for as long as a follower keeps up.

The leader would write each change of a book to every web process. A process with few connections
stays with it, because a follower's events come a moment later. Queries always stay there.
"""

import asyncio
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.client import ClientError
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.web.exchange.venue.broker_client import BrokerClient
from quorumbook.cluster.services.web.exchange.venue.stream_reader import StreamReader
from quorumbook.config import chance
from quorumbook.node.protocol.messages import STATUS

BUSY_CONNECTIONS: Final = 100
"""From so many open connections on, a process is busy until it ends."""
LOOK_SECONDS: Final = 0.25
"""With the leader's heartbeat, a lag shows within two seconds. Feeds are fresh for longer."""
TRY_SECONDS: Final = 2.0
REST_SECONDS: Final = 30.0
"""A follower that has lagged or failed gets no streams for so long."""
_LOGIN_SECONDS: Final = 5.0
_CATCH_UP_SECONDS: Final = 0.5
_log = structlog.get_logger()


class StreamNodes:
    """Chooses the node for each connection with streams, except the client's first one."""

    def __init__(
        self,
        nodes: KnownNodes,
        client: BrokerClient,
        connect: Callable[[Address], Reader],
        connections: Callable[[], int],
    ) -> None:
        """`connect` returns a reader that stays with one node. `connections` counts the users'."""
        self._nodes = nodes
        self._client = client
        self._connect = connect
        self._connections = connections
        self._random = chance.source()
        self._readers: list[StreamReader] = []
        self._has_readers = asyncio.Event()
        self._follower: Address | None = None
        """The one that was last found to keep up."""
        self._resting_until: dict[Address, float] = {}
        client.reader.make_other = self._new_reader

    @property
    def on_followers(self) -> int:
        """How many streams come from followers."""
        return sum(one.streams for one in self._readers if one.node not in {0, self._leader_node})

    @property
    def _leader_node(self) -> int:
        connection = self._client.session.connection
        return 0 if connection is None else connection.node

    @property
    def _leader_index(self) -> int:
        return max(self._client.session.log_index, self._client.acknowledged_index)

    async def run(self) -> None:
        """Move the streams, for as long as the process runs."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._watch_followers())
            while True:
                await asyncio.sleep(TRY_SECONDS)
                if self._burdens_leader() and (follower := await self._find_follower()):
                    self._move_to(follower)

    def _new_reader(self) -> StreamReader:
        reader = self._client.stream_reader()
        if address := self._follower or self._client.session.leader:
            reader.move_to(address)
        self._readers.append(reader)
        self._has_readers.set()
        return reader

    def _burdens_leader(self) -> bool:
        first, leader = self._client.reader, self._leader_node
        if not leader:
            return False
        if self._connections() >= BUSY_CONNECTIONS if first.keeps_streams else first.streams:
            return True
        return any(one.node == leader for one in self._readers)

    async def _find_follower(self) -> Address | None:
        """Return a follower that has just shown that it keeps up. Streams never wait for a try."""
        now, leader = asyncio.get_running_loop().time(), self._client.session.leader
        usable = [
            one for one in self._nodes if one != leader and self._resting_until.get(one, 0) < now
        ]
        if not usable:
            return None
        address = self._random.choice(usable)  # Processes spread without knowing of each other.
        reader = self._connect(address)
        try:
            async with asyncio.timeout(_LOGIN_SECONDS):
                node = (await reader.connected()).node
            async with asyncio.timeout(_CATCH_UP_SECONDS):
                await reader.ask(STATUS, linearizable=False, at_least_index=self._leader_index)
        except ClientError, TimeoutError:
            node = 0
        finally:
            await reader.close()
        if node in {0, self._leader_node}:  # The leader can have two addresses.
            self._rest(address)
            return None
        return address

    def _move_to(self, follower: Address) -> None:
        self._follower, leader = follower, self._leader_node
        for reader in self._readers:
            if leader and reader.node == leader:
                reader.move_to(follower)
        self._client.reader.hand_over_streams()
        _log.info("streams_moved", to=str(follower))

    async def _watch_followers(self) -> None:
        """Return to the leader with the streams of a node that lags, is cut off or is silent."""
        await self._has_readers.wait()
        while True:
            await asyncio.sleep(LOOK_SECONDS)
            leader = self._client.session.leader
            for reader in self._readers:
                if leader is None or reader.node in {0, self._leader_node}:
                    reader.stop_looking()
                elif not reader.look(self._leader_index):
                    _log.warning("follower_behind", node=reader.node, streams=reader.streams)
                    self._rest(reader.address)
                    reader.move_to(leader)

    def _rest(self, address: Address) -> None:
        self._resting_until[address] = asyncio.get_running_loop().time() + REST_SECONDS
        if address == self._follower:
            self._follower = None
