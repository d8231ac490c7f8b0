"""A connection that carries only books and tickers, and goes to the node that it is told to."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, Final

from quorumbook.client import ClientError
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Accepted, Address, Connection, LoginFailedError
from quorumbook.cluster.services.web.transport.fairness.shared_work import SharedRuns
from quorumbook.node.protocol.messages import STATUS, TREASURY

LOOKS_TO_CATCH_UP: Final = 3
"""Looks are counted instead of time, so that a pause of this process blames no node."""


class StreamReader(Reader):
    """A new stream begins after every command that any client has got a reply to."""

    def __init__(
        self,
        cluster: bytes,
        newest_index: Callable[[], Awaitable[int]],
        *arguments: Any,  # noqa: ANN401 - those of a Reader
        **options: Any,  # noqa: ANN401
    ) -> None:
        """Enter only nodes of `cluster`. `newest_index` returns a linearizable read's log index."""
        super().__init__(*arguments, **options)
        self._cluster = cluster
        self._newest_index = newest_index
        self._catching_up = SharedRuns(self._catch_up)
        self._expected: deque[int] = deque(maxlen=LOOKS_TO_CATCH_UP + 1)
        """How far the leader was at each of the last looks."""
        self._reached = 0
        self._unanswered_looks = 0
        self._asking: asyncio.Task[None] | None = None

    @property
    def node(self) -> int:
        """The number of its node; 0 without a connection."""
        return 0 if self._connection is None else self._connection.node

    @property
    def address(self) -> Address:
        """The address of its node, or the one that it tries next."""
        return self._finder.first

    def move_to(self, address: Address) -> None:
        """Resume all streams at a node. A search for a node that has begun goes on instead."""
        if self._connecting is not None:
            return
        if (connection := self._connection) is not None:
            connection.abort()
            self.take_loss(connection)
        self._finder.prefer(address)
        self.stop_looking()

    def look(self, leader_index: int) -> bool:
        """Return whether its node answers, and has got as far as the leader was some looks ago.

        The node is asked on this connection, so an answer also shows that events get through.
        """
        if self._asking is None or self._asking.done():
            self._asking = asyncio.create_task(self._ask_for_index())
        self._expected.append(leader_index)
        self._unanswered_looks += 1
        if len(self._expected) <= LOOKS_TO_CATCH_UP:
            return True
        return self._reached >= self._expected[0] and self._unanswered_looks <= LOOKS_TO_CATCH_UP

    async def reach(self, log_index: int) -> None:
        """Return when its node has applied a log index. Raises ClientError."""
        if (await self.connected()).log_index < log_index:
            await self.ask(STATUS, linearizable=False, at_least_index=log_index)

    def stop_looking(self) -> None:
        """Give the node its full time again at the next look."""
        self._expected.clear()
        self._unanswered_looks = 0

    async def close(self) -> None:
        """Log out and end all subscriptions."""
        if self._asking is not None:
            self._asking.cancel()
        await super().close()

    async def _ask_for_index(self) -> None:
        with suppress(ClientError):  # The next looks notice that it has not got further.
            # A node without a leader would still answer STATUS.
            self._reached = (await self.ask(TREASURY, linearizable=False)).log_index
            self._unanswered_looks = 0

    async def _await_own_commands(self) -> None:
        """Also wait for those of other web processes, which may have made the market."""
        await self._catching_up.join()

    async def _catch_up(self) -> None:
        await self.reach(await self._newest_index())

    async def _log_in(self, address: Address) -> tuple[Connection, Accepted]:
        connection, accepted = await super()._log_in(address)
        if connection.cluster != self._cluster:  # A node from before a restore can return.
            connection.abort()
            raise LoginFailedError(f"{address} is a node of another cluster")
        return connection, accepted

    def _move_on(self) -> None:
        """Wait for a node that lags by a moment, instead of resuming all streams elsewhere."""
