"""Reads from followers, so that the accounts of open pages cost the leader no queries.

Each query names a log index that the node must have applied, so users see their own writes. If the
follower is slow, behind or down, the leader answers.
"""

import asyncio
from collections import Counter
from collections.abc import Callable
from itertools import count
from typing import Final
from weakref import WeakValueDictionary

from quorumbook.client import ClientError
from quorumbook.client.streams.reader import Answer, Reader
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.web.exchange.venue.broker_client import BrokerClient
from quorumbook.cluster.services.web.transport.fairness.metering import QUERY_SECONDS, current_step
from quorumbook.cluster.services.web.transport.fairness.query_queue import QUERIES_AT_ONCE
from quorumbook.config import clocks

PATIENCE_SECONDS: Final = 1.0
REST_SECONDS: Final = 5.0
"""A follower that has failed is not asked for so long."""
_CONNECTIONS: Final = 4
"""To each follower. Each connection gets QUERIES_AT_ONCE queries in turn."""
_OF_CLIENT: Final = 8
"""Queries at a time, so that an owner with many sockets does not delay the others."""


class Followers:
    """Asks the followers in turn."""

    def __init__(
        self, nodes: KnownNodes, client: BrokerClient, connect: Callable[[Address], Reader]
    ) -> None:
        """`connect` returns a reader that stays with one node."""
        self._nodes = nodes
        self._client = client
        self._connect = connect
        self._readers: dict[tuple[Address, int], Reader] = {}
        self._resting_until: dict[Address, float] = {}
        self._turns = count()
        # A burst waits here, where the wait does not count as a follower's slowness.
        self._room = asyncio.Semaphore(2 * _CONNECTIONS * QUERIES_AT_ONCE)
        self._room_of: WeakValueDictionary[object, asyncio.Semaphore] = WeakValueDictionary()
        self.answers: Final = Counter({"follower": 0, "leader": 0})

    async def ask(self, log_index: int, subject: int, number: int, identifier: int = 0) -> Answer:
        """Return all records of a query, as of `log_index` or later. Raises ClientError."""
        question = subject, number, identifier
        meter = current_step.meter
        if meter is not None:
            meter.processor.charge(QUERY_SECONDS)
        own_room = self._room_of.setdefault(meter and meter.share, asyncio.Semaphore(_OF_CLIENT))
        async with own_room, self._room:
            if chosen := self._choose():
                address, reader = chosen
                try:
                    async with asyncio.timeout(PATIENCE_SECONDS):
                        answer = await _ask(reader, question, log_index)
                except ClientError, TimeoutError:
                    self._resting_until[address] = clocks.monotonic() + REST_SECONDS
                else:
                    self.answers["follower"] += 1
                    return answer
            self.answers["leader"] += 1
            return await _ask(self._client.reader, question, log_index)

    async def close(self) -> None:
        """Log out everywhere."""
        await asyncio.gather(*(one.close() for one in self._readers.values()))

    def _choose(self) -> tuple[Address, Reader] | None:
        now, leader = clocks.monotonic(), self._client.session.leader
        usable = [
            one for one in self._nodes if one != leader and self._resting_until.get(one, 0) < now
        ]
        if not usable:
            return None
        # Queries that follow each other go to one node, which then wakes up once for all of them.
        rounds, place = divmod(next(self._turns) // QUERIES_AT_ONCE, len(usable))
        address = usable[place]
        name = address, rounds % _CONNECTIONS
        if name not in self._readers:
            self._readers[name] = self._connect(address)
        return address, self._readers[name]


async def _ask(reader: Reader, question: tuple[int, int, int], log_index: int) -> Answer:
    return await reader.ask_all(*question, linearizable=False, at_least_index=log_index)
