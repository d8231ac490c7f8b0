"""Shares a connection's queries to a node among cancels, orders and reads.

A node answers a connection's queries in their order. In a single queue, the query of a "cancel all"
would wait behind thousands of previews.
"""

import asyncio
from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.metering import QUERY_SECONDS, current_step
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor, note_wait
from quorumbook.cluster.services.web.transport.http.callers import Weight
from quorumbook.cluster.services.web.transport.http.problems import OverloadedError
from quorumbook.config.clocks import monotonic_ns
from quorumbook.node.round_robin import RoundRobin

QUERIES_AT_ONCE: Final = 14
"""Fewer than a node takes: it is near, and a cancel's query cannot pass those that were sent."""
RESERVED: Final = 2
"""Of the queries in flight, so many are only for cancels."""
READ_WAIT_SECONDS: Final = 2.0
WAIT_SECONDS: Final = 10.0
WAITING_MAX: Final = 4_096
"""Queries of one kind. Beyond this, a client that already has one waiting is refused."""


class _Lane:
    """The queries of one kind of work, which clients send in round robin."""

    def __init__(self, seconds: float | None) -> None:
        self.seconds: Final = seconds
        self.waiting: Final[RoundRobin[Hashable, asyncio.Future[None]]] = RoundRobin()
        self.in_flight = 0


class QueryQueue:
    """A context manager for one query. The running `Meter` says whose it is, and of what kind."""

    def __init__(self, on_refusal: Callable[[], object]) -> None:
        """`on_refusal` counts a query that was refused."""
        self._on_refusal = on_refusal
        self._lanes: Final[dict[Weight | None, _Lane]] = {
            Weight.CANCEL: _Lane(WAIT_SECONDS),
            Weight.WRITE: _Lane(WAIT_SECONDS),
            # Streams and the process's own work. The limit on connections bounds their number.
            None: _Lane(None),
            Weight.READ: _Lane(READ_WAIT_SECONDS),
        }
        self._in_flight = 0
        self._sent: dict[object, tuple[_Lane, int]] = {}
        """The lane and the start of the query of each task."""

    async def __aenter__(self) -> None:
        """Return when the query may be sent. Raises OverloadedError."""
        meter = current_step.meter
        lane = self._lanes[meter.weight if meter else None]
        if self._has_room(lane):
            self._count(lane, 1)
        else:
            with WaitingFor(Stage.WAITING):
                await self._wait(lane, meter.share if meter else None)
        self._sent[asyncio.current_task()] = lane, monotonic_ns()
        if meter is not None:
            meter.processor.charge(QUERY_SECONDS)

    async def __aexit__(self, *_: object) -> None:
        """Start the next query."""
        lane, began_ns = self._sent.pop(asyncio.current_task())
        note_wait(Stage.NODES, began_ns)
        self._leave(lane)

    async def _wait(self, lane: _Lane, client: Hashable) -> None:
        if lane.seconds and len(lane.waiting) >= WAITING_MAX and lane.waiting.count(client):
            raise self._refusal()
        turn: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        lane.waiting.add(client, turn)
        try:
            async with asyncio.timeout(lane.seconds):
                await turn
        except (TimeoutError, asyncio.CancelledError) as error:
            if turn.cancelled():
                lane.waiting.discard(client, turn)
            else:
                self._leave(lane)  # Its turn came in the same moment.
            if isinstance(error, TimeoutError):
                raise self._refusal() from error
            raise

    def _leave(self, left: _Lane) -> None:
        """Give the room to the kind with the fewest queries in flight, so that none starves."""
        self._count(left, -1)
        lanes = self._lanes.values()
        while ready := [one for one in lanes if one.waiting and self._has_room(one)]:
            lane = min(ready, key=lambda one: one.in_flight)
            _, turn = lane.waiting.pop()
            if not turn.cancelled():
                self._count(lane, 1)
                turn.set_result(None)

    def _has_room(self, lane: _Lane) -> bool:
        cancels = self._lanes[Weight.CANCEL]
        reserved = 0 if lane is cancels else max(0, RESERVED - cancels.in_flight)
        return self._in_flight < QUERIES_AT_ONCE - reserved

    def _count(self, lane: _Lane, change: int) -> None:
        lane.in_flight += change
        self._in_flight += change

    def _refusal(self) -> OverloadedError:
        self._on_refusal()
        return OverloadedError("too many queries wait for the exchange")
