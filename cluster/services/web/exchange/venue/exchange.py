"""The exchange as this process reaches it: one session to trade in, and connections to read."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from typing import Final

import structlog

from quorumbook.client import Client, ClientError, NotConnectedError, SessionOverError
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.cluster.services.web.exchange.venue.withdrawals import UnsettledWithdrawals
from quorumbook.config import Endpoint, clocks
from quorumbook.node.domain.limits import Limit

_log = structlog.get_logger()
_AGAIN_SECONDS: Final = 1.0
_LIMIT_SECONDS: Final = 10.0
_ROOM_SECONDS: Final = 10.0
STALLED_SECONDS: Final = 4
"""The exchange stands still if the oldest command has had no reply for so long."""
OTHER_CLIENTS_MAX: Final = 8
"""At one time. Each takes an open file here, and makes a node search its past events."""


class Exchange:
    """A client with a broker's key that opens its session again whenever it is lost."""

    def __init__(self, connect: Callable[[], Client], client: Client | None = None) -> None:
        """`connect` makes clients. `run` opens `client`, or else the first of them."""
        self._connect = connect
        self.client: Final = client or connect()
        self.withdrawals: Final = UnsettledWithdrawals(self.client)
        self._opening = asyncio.Lock()
        self._other_clients = asyncio.Semaphore(OTHER_CLIENTS_MAX)
        self._oldest_command = 0, 0
        self._seconds_waited = 0
        self._remembered_ids = 0
        self._limit_read_at = float("-inf")

    @asynccontextmanager
    async def another_client(self) -> AsyncIterator[Client]:
        """Lend a client of its own, for streams that this one follows already."""
        async with self._other_clients:
            client = self._connect()
            try:
                yield client
            finally:
                await client.close()

    async def run(self) -> None:
        """Open the session, however long the cluster takes to answer; then keep it open."""
        while True:
            try:
                await self._open()
            except ClientError as error:
                _log.warning("exchange_unavailable", reason=str(error))
            await asyncio.sleep(_AGAIN_SECONDS)
            # Rounds are counted, and not time, so that a pause of this process blames nobody.
            self._seconds_waited = self._seconds_waited + 1 if self._waits_for_same_command else 0
            session = self.client.session
            self._oldest_command = session.number, session.queue.base

    @property
    def is_stalled(self) -> bool:
        """Whether a leader takes commands, but has executed none of them for seconds."""
        is_long = self._seconds_waited >= STALLED_SECONDS
        return is_long and self.is_connected and self._waits_for_same_command

    @property
    def _waits_for_same_command(self) -> bool:
        session = self.client.session
        is_same = self._oldest_command == (session.number, session.queue.base)
        return is_same and session.queue.outstanding > 0

    async def _open(self) -> None:
        async with self._opening:  # Of many orders that find the session over, one opens the next.
            session = self.client.session
            if session.failure is None and session.number:
                return
            if session.failure is not None:
                _log.warning("exchange_session_lost", reason=str(session.failure))
            await self.client.open()
            _log.info("exchange_open", session=session.number)

    @property
    def is_connected(self) -> bool:
        """Return whether a leader takes our commands at this moment."""
        return self.client.session.leader is not None

    @property
    def leader(self) -> Endpoint:
        """Return the address of the node that leads. Raises NotConnectedError."""
        found = self.client.session.leader
        if found is None:
            raise NotConnectedError("no node is known to lead")
        return Endpoint(*found)

    def orders_in(self, slot: int) -> OrderEntry:
        """Return the commands for accounts under the approvals in a slot. Routes use `act`."""
        return self.client.orders.in_slot(slot) if slot else self.client.orders

    async def trade[Result](self, command: Callable[[], Awaitable[Result]]) -> Result:
        """Return the reply to a command; it is sent again if the session was over before."""
        try:
            return await command()
        except SessionOverError:
            await self._open()
            return await command()

    async def wait_for_room(self) -> None:
        """Return when a command would be written without waiting. Raises ClientError."""
        await self.trade(lambda: self.client.session.wait_for_room(_ROOM_SECONDS))

    @property
    def remembered_ids_at_least(self) -> int:
        """What `remembered_ids` returns; 0 if that would have to ask a node."""
        is_known = clocks.monotonic() - self._limit_read_at <= _LIMIT_SECONDS
        return self._remembered_ids if is_known else 0

    async def remembered_ids(self) -> int:
        """Return of how many closed orders of an account the exchange rejects the ids."""
        if not self.remembered_ids_at_least:
            status = await self.client.queries.status(linearizable=False)
            self._remembered_ids = status.limits[Limit.RECENT_IDS_PER_ACCOUNT]
            self._limit_read_at = clocks.monotonic()
        return self._remembered_ids

    @property
    def log_index(self) -> int:
        """How far the leader was at its last heartbeat; 0 without a connection."""
        return self.client.session.log_index

    async def close(self) -> None:
        """Log out."""
        with suppress(NotConnectedError):
            await self.client.close()
