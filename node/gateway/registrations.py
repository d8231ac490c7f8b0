"""Keys and brokers that owners approve with a signature of their wallet, before any login."""

import asyncio
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.node.domain import events
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import (
    FRAME_TYPE,
    REGISTER_NONCE,
    REGISTER_OWNER,
    REGISTER_PUBLIC_KEY,
)
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.gateway.barrier_tasks import BarrierTasks
from quorumbook.node.gateway.interfaces import BarrierLostError
from quorumbook.node.protocol import handshake, messages, refusals
from quorumbook.node.protocol.encoding import encode_key_register, encode_registered
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64
from quorumbook.node.wallet.signed_frames import is_authorised, is_well_formed

if TYPE_CHECKING:
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.command_queue import CommandQueue
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import Leadership, VenueView
    from quorumbook.node.gateway.refusal_log import RefusalLog


ANSWERS: Final = frozenset(
    {events.KEY_REGISTERED, events.REGISTRATION_REFUSED, events.APPROVAL_ANSWERED}
)
WORDS_OF_AN_OWNER: Final = 4
"""That may wait for the log: they go before all orders, and one account must not fill an entry."""


class PendingRegistration(NamedTuple):
    """A client that waits for the result of its key registration."""

    connection: ClientConnection
    request: int
    nonce: int
    frame: bytes


class Registrations:
    """Verifies signed key registrations, proposes them to the log, and returns the results.

    Registrations that the venue would reject do not reach the log: creating a wallet costs nothing,
    and anybody who has read an old registration can send it again.
    """

    def __init__(
        self,
        limits: GatewayLimits,
        view: VenueView,
        leadership: Leadership,
        command_queue: CommandQueue,
        refusal_log: RefusalLog,
    ) -> None:
        """Start with no client waiting."""
        self._limits = limits
        self._view = view
        self._leadership = leadership
        self._command_queue = command_queue
        self._log = refusal_log
        self._waiting: dict[bytes, list[PendingRegistration]] = {}
        """By owner, until the log has the result, even if the client has disconnected.

        Clients with equal registrations are answered in the order of arrival.
        """
        self._tasks = BarrierTasks()

    def register(self, connection: ClientConnection, frame: bytes) -> None:
        """Accept a REGISTER or an APPROVE. It is answered when its result is in the log."""
        start = REGISTER_PUBLIC_KEY
        connection.public_key = frame[start : start + PUBLIC_KEY_SIZE]
        if not is_well_formed(frame):
            self._refuse(connection, refusals.MESSAGE_INVALID, field_i16(frame, FRAME_TYPE))
        elif not self._leadership.ready:
            self._send_to_leader(connection)
        elif len(self._waiting) + len(self._tasks) >= self._limits.openings:
            self._refuse(connection, refusals.NOT_READY, self._limits.openings)
        elif not is_authorised(frame):
            self._refuse(connection, refusals.SIGNATURE_INVALID)
        else:
            self._tasks.start(self._admit(connection, frame))

    async def _admit(self, connection: ClientConnection, frame: bytes) -> None:
        """Continue after a read barrier, because a deposed leader may not know newer accounts."""
        try:
            async with asyncio.timeout(self._limits.login_ms / 1_000):
                await self._leadership.read_barrier()
        except BarrierLostError, TimeoutError:
            self._send_to_leader(connection)
            return
        if connection.is_closed:
            return
        request = field_i64(frame, messages.REGISTER_REQUEST)
        code = self._view.preview_registration(frame)
        if code != Code.OK:
            if self._is_done(frame):
                self._answer(connection, request, frame)
            else:
                self._refuse(connection, refusals.KEY_NOT_REGISTERED, code)
            return
        owner = _owner_at(frame, REGISTER_OWNER)
        waiting = self._waiting.get(owner, [])
        if len(waiting) >= WORDS_OF_AN_OWNER:
            self._refuse(connection, refusals.NOT_READY, WORDS_OF_AN_OWNER)
            return
        word = PendingRegistration(connection, request, field_i64(frame, REGISTER_NONCE), frame)
        self._waiting[owner] = [*waiting, word]
        self._command_queue.add_internal(encode_key_register(frame))

    def control(self, event: bytes) -> None:
        """Send a waiting client the result of its registration."""
        nonce = field_i64(event, events.REGISTRATION_NONCE)
        owner = _owner_at(event, events.REGISTRATION_OWNER)
        waiting = self._waiting.pop(owner, [])
        first = next((one for one in waiting if one.nonce == nonce), None)
        left = [one for one in waiting if one is not first]
        if left:
            self._waiting[owner] = left
        if first is None or first.connection.is_closed:
            return
        connection = first.connection
        code = field_i32(event, events.REGISTRATION_CODE)
        # Unless it was just accepted: a client whose connection broke sends the same registration
        # again.
        if code != Code.OK and not self._is_done(first.frame):
            self._refuse(connection, refusals.KEY_NOT_REGISTERED, code)
            return
        self._answer(connection, first.request, first.frame)

    def _is_done(self, frame: bytes) -> bool:
        if len(frame) == messages.APPROVE_SIZE:
            return self._view.approval_key(frame) is not None
        return self._view.is_registered(frame)

    def _answer(self, connection: ClientConnection, request: int, frame: bytes) -> None:
        """Confirm that the key has the rights that were signed.

        The client may log in with it now.
        """
        if len(frame) == messages.APPROVE_SIZE:
            key = self._view.approval_key(frame)
        else:
            key = self._view.key_by_public(connection.public_key)
        # A later command in the same entry has revoked the key and reused its slot.
        if key is None:
            self._refuse(connection, refusals.KEY_NOT_REGISTERED, Code.UNKNOWN_KEY)
            return
        connection.handshake.take(handshake.REGISTRATION_DONE)
        index = self._view.log_index
        connection.send(encode_registered(request, key.number, key.account, index))

    def _send_to_leader(self, connection: ClientConnection) -> None:
        if self._leadership.is_leader:
            self._refuse(connection, refusals.NOT_READY)
        else:
            connection.redirect(self._leadership.leader_address())

    def _refuse(self, connection: ClientConnection, refusal: int, detail: int = 0) -> None:
        self._log.write(
            reason=refusals.Refusal(refusal).name,
            detail=detail,
            address=connection.address,
            public_key=connection.public_key.hex(),
        )
        connection.refuse(refusal, detail)

    def leadership_lost(self) -> None:
        """Redirect all waiting clients to the new leader."""
        leader = self._leadership.leader_address()
        everybody, self._waiting = self._waiting, {}
        for waiting in everybody.values():
            for one in waiting:
                one.connection.redirect(leader)

    async def stop(self) -> None:
        """Cancel the registrations that wait for a read barrier."""
        await self._tasks.stop()


def _owner_at(frame: bytes, start: int) -> bytes:
    return frame[start : start + ADDRESS_SIZE]
