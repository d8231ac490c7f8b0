"""Takes a busy process's books and tickers off the leader, for as long as a follower keeps up.

The leader would write each of their changes to every web process. A process with few connections
stays with it, because a follower's events come a moment later.

The streams of accounts never move. A retry is recognised by them, which is safe only if the events
of earlier orders come before later replies. Queries do not move either.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import ClientError
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.web.exchange.venue.broker_client import BrokerClient
from quorumbook.cluster.services.web.exchange.venue.stream_reader import StreamReader
from quorumbook.cluster.services.web.transport.fairness.shared_work import Readings
from quorumbook.config import chance
from quorumbook.node.protocol.messages import TREASURY

BUSY_CONNECTIONS: Final = 100
"""From so many open connections on, a process is busy until it ends."""
LOOK_SECONDS: Final = 0.25
"""With the leader's heartbeat, a lag shows within two seconds. Prices are live for longer."""
TRY_SECONDS: Final = 2.0
REST_SECONDS: Final = 30.0
"""A follower that has lagged or failed gets no streams for so long."""
WAIT_SECONDS: Final = 2.0
"""For the newest changes. A follower that lags is left sooner."""
_ASK_SECONDS: Final = 0.02
"""Between two questions to the leader, however many requests wait for their answers."""
_LOGIN_SECONDS: Final = 5.0
_CATCH_UP_SECONDS: Final = 0.5
_log = structlog.get_logger()


class StreamNodes:
    """Chooses the node from which books and tickers come."""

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
        self._resting_until: dict[Address, float] = {}
        self._catching_up = Readings(self._catch_up, WAIT_SECONDS)
        self._may_ask_at = 0.0
        self.returns = 0
        """How often streams have gone back to the leader."""

    @property
    def on_followers(self) -> int:
        """How many streams come from followers."""
        leader = self._leader_node
        return sum(one.public_streams for one in self._readers if one.node not in {0, leader})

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

    async def catch_up(self) -> None:
        """Wait until followers have every change that any client has got a reply to.

        Without a leader it returns all the same, so that books can still be read.
        """
        leader = self._leader_node
        if leader and any(one.node != leader for one in self._readers):
            await self._catching_up.join_next()

    async def _catch_up(self) -> None:
        loop = asyncio.get_running_loop()
        await asyncio.sleep(self._may_ask_at - loop.time())
        self._may_ask_at = loop.time() + _ASK_SECONDS
        with suppress(ClientError):
            index = await self._client.newest_index()
            for reader in self._readers:
                await reader.reach(index)

    def _new_reader(self, address: Address) -> StreamReader:
        reader = self._client.stream_reader()
        reader.move_to(address)
        reader.make_other = lambda: self._new_reader(reader.address)
        self._readers.append(reader)
        self._has_readers.set()
        return reader

    def _burdens_leader(self) -> bool:
        if not (leader := self._leader_node):
            return False
        if not self._readers:
            return self._connections() >= BUSY_CONNECTIONS
        # A stream that was just beginning has missed the last move.
        is_left_over = self._client.reader.public_streams > 0
        return is_left_over or any(one.node == leader for one in self._readers)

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
                connection = await reader.connected()
            async with asyncio.timeout(_CATCH_UP_SECONDS):
                await reader.ask(TREASURY, linearizable=False, at_least_index=self._leader_index)
        except ClientError, TimeoutError:
            is_fit = False
        else:  # The leader can have two addresses, and a node from before a restore can return.
            is_ours = connection.cluster == self._client.cluster_id
            is_fit = is_ours and connection.node != self._leader_node
        finally:
            await reader.close()
        if not is_fit:
            self._rest(address)
            return None
        return address

    def _move_to(self, follower: Address) -> None:
        leader = self._leader_node
        for reader in self._readers:
            if leader and reader.node == leader:
                reader.move_to(follower)
        first = self._readers[0] if self._readers else self._new_reader(follower)
        self._client.reader.hand_over_public_streams(first)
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
                    _log.warning("follower_behind", node=reader.node)
                    self.returns += 1
                    self._rest(reader.address)
                    reader.move_to(leader)

    def _rest(self, address: Address) -> None:
        self._resting_until[address] = asyncio.get_running_loop().time() + REST_SECONDS
