"""Logins: who may, for what, and the sessions that are opened through the log for them."""

import asyncio
from typing import TYPE_CHECKING

from quorumbook.node.domain import events
from quorumbook.node.domain.commands import FRAME_TYPE
from quorumbook.node.domain.identifiers import NONCE_SIZE, PUBLIC_KEY_SIZE, SIGNATURE_SIZE
from quorumbook.node.gateway.barrier_tasks import BarrierTasks
from quorumbook.node.gateway.budgets import is_role
from quorumbook.node.gateway.in_flight_commands import InFlightCommands
from quorumbook.node.gateway.interfaces import BarrierLostError
from quorumbook.node.protocol import handshake, messages, refusals, versions
from quorumbook.node.protocol.encoding import encode_session_gone, encode_session_open
from quorumbook.node.protocol.fields import field_i16, field_i32
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.signatures import is_signed_by

if TYPE_CHECKING:
    from quorumbook.node.gateway.budgets import Budgets
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.command_queue import CommandQueue
    from quorumbook.node.gateway.connection_register import ConnectionRegister
    from quorumbook.node.gateway.counters import GatewayCounters
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import GatewayIdentity, Leadership, VenueView
    from quorumbook.node.gateway.refusal_log import RefusalLog
    from quorumbook.node.gateway.reply_router import ReplyRouter

WINDOW_LEAST = 16


class SessionOpening:
    """Checks logins, resumes sessions, and waits for the log to open new ones."""

    def __init__(
        self,
        identity: GatewayIdentity,
        limits: GatewayLimits,
        view: VenueView,
        leadership: Leadership,
        command_queue: CommandQueue,
        replies: ReplyRouter,
        register: ConnectionRegister,
        counters: GatewayCounters,
        refusal_log: RefusalLog,
        new_sessions: Budgets,
    ) -> None:
        """Start with no client waiting. `new_sessions` limits how fast an owner opens them."""
        self._identity = identity
        self._limits = limits
        self._view = view
        self._leadership = leadership
        self._command_queue = command_queue
        self._replies = replies
        self._register = register
        self._counters = counters
        self._waiting: dict[bytes, ClientConnection] = {}
        self._tasks = BarrierTasks()
        self._commands_of_closed = InFlightCommands(view, replies)
        self._log = refusal_log
        self._new_sessions = new_sessions

    def login(self, connection: ClientConnection, frame: bytes) -> None:
        """Accept, redirect or refuse a LOGIN.

        A new session is accepted later, when the log has opened it.
        """
        purpose = field_i16(frame, messages.LOGIN_PURPOSE)
        connection.purpose = purpose
        refusal, detail = self._check_form(frame, purpose)
        if refusal:
            self._refuse(connection, refusal, detail)
            return
        if purpose == messages.TRADE and not self._leadership.ready:
            self._send_to_leader(connection)
            return
        connection.version = field_i16(frame, messages.LOGIN_VERSION)
        start = messages.LOGIN_PUBLIC_KEY
        connection.public_key = frame[start : start + PUBLIC_KEY_SIZE]
        if not self._is_signed(connection, frame, purpose):
            self._refuse(connection, refusals.SIGNATURE_INVALID)
            return
        if purpose == messages.READ and self._view.key_by_public(connection.public_key) is not None:
            self._accept_reader(connection)
        elif len(self._waiting) + len(self._tasks) >= self._limits.openings:
            self._refuse(connection, refusals.NOT_READY, self._limits.openings)
        elif purpose == messages.READ:
            self._tasks.start(self._admit_new_reader(connection))
        else:
            self._tasks.start(self._admit_trader(connection, frame))

    def _accept_reader(self, connection: ClientConnection) -> None:
        if self._has_key(connection):
            connection.handshake.take(handshake.READER_ACCEPTED)
            connection.accept_reading(self._view.log_index)

    async def _admit_new_reader(self, connection: ClientConnection) -> None:
        """Look up the key again after a read barrier, because it may be new.

        So KEY_UNKNOWN is the answer of the cluster, and a client need not try the other nodes.
        """
        try:
            async with asyncio.timeout(self._limits.login_ms / 1_000):
                await self._leadership.read_barrier()
        except BarrierLostError, TimeoutError:
            self._refuse(connection, refusals.NOT_READY)
            return
        if not connection.is_closed:
            self._accept_reader(connection)

    async def _admit_trader(self, connection: ClientConnection, frame: bytes) -> None:
        """Continue after a read barrier: a deposed leader may not know newer sessions and keys."""
        try:
            async with asyncio.timeout(self._limits.login_ms / 1_000):
                await self._leadership.read_barrier()
        except BarrierLostError, TimeoutError:
            self._send_to_leader(connection)
            return
        session = field_i32(frame, messages.LOGIN_SESSION)
        if connection.is_closed or not self._has_key(connection, session):
            return
        if session:
            await self._resume(connection, session)
        elif wait := self._wait_for_session(connection):
            connection.throttle(wait)
        else:
            self._new_sessions.charge(connection.client, 1)
            self._request(connection, frame)

    def _wait_for_session(self, connection: ClientConnection) -> float:
        """Return the seconds until the connection's owner may open a new session, or 0.

        Commands stay in the queue after their connection has closed. So an owner with too many of
        them gets no new sessions, in which it could add more.
        """
        client = connection.client
        is_flooding = self._command_queue.size_of(client) > 2 * self._limits.pending_bytes_of_owner
        return 1.0 if is_flooding and not is_role(client) else self._new_sessions.wait(client, 1)

    def _has_key(self, connection: ClientConnection, session: int = 0) -> bool:
        """Return whether the key that has signed may log in once more; refuse the login if not.

        A client that resumes a `session` replaces the connection that has it.
        """
        key = self._view.key_by_public(connection.public_key)
        if key is None or key.revoked:
            self._refuse(connection, refusals.KEY_UNKNOWN if key is None else refusals.KEY_REVOKED)
            return False
        known = self._view.session(session)
        is_its = known is not None and known.key_number == key.number
        leaving = is_its and self._replies.taker(session) is not None
        refusal = self._register.assign_key(
            connection, key, self._view.client_of(key), int(leaving)
        )
        if refusal:
            is_of_key = refusal == refusals.TOO_MANY_FOR_KEY
            self._refuse(connection, refusal, self._limits.connections_per_key if is_of_key else 0)
        return not refusal

    def _check_form(self, frame: bytes, purpose: int) -> tuple[int, int]:
        version = field_i16(frame, messages.LOGIN_VERSION)
        if not versions.is_spoken(version):
            return refusals.VERSION_UNSUPPORTED, version
        if purpose not in {messages.TRADE, messages.READ}:
            return refusals.PURPOSE_INVALID, purpose
        session = field_i32(frame, messages.LOGIN_SESSION)
        window = field_i32(frame, messages.LOGIN_WINDOW)
        if frame[20:24] != bytes(4) or session < 0 or (purpose == messages.READ and session):
            return refusals.MESSAGE_INVALID, messages.LOGIN
        is_new = purpose == messages.TRADE and not session
        if is_new and not WINDOW_LEAST <= window <= self._limits.window:
            return refusals.WINDOW_INVALID, self._limits.window
        return refusals.NONE, 0

    def _is_signed(self, connection: ClientConnection, frame: bytes, purpose: int) -> bool:
        statement = login_statement(
            self._identity.cluster_id,
            self._identity.node,
            connection.nonce,
            field_i16(frame, messages.LOGIN_VERSION),
            purpose,
            field_i32(frame, messages.LOGIN_SESSION),
            field_i32(frame, messages.LOGIN_WINDOW),
            connection.public_key,
        )
        start = messages.LOGIN_SIGNATURE
        return is_signed_by(connection.public_key, statement, frame[start : start + SIGNATURE_SIZE])

    def _request(self, connection: ClientConnection, frame: bytes) -> None:
        """Have the log open a session for `connection`."""
        start = messages.LOGIN_SIGNATURE
        connection.handshake.take(handshake.SESSION_REQUESTED)
        self._waiting[connection.nonce] = connection
        self._tell_who_is_gone(connection.public_key)
        self._command_queue.add_internal(
            encode_session_open(
                connection.public_key,
                field_i32(frame, messages.LOGIN_WINDOW),
                connection.nonce,
                frame[start : start + SIGNATURE_SIZE],
            )
        )

    def _tell_who_is_gone(self, public_key: bytes) -> None:
        """Report disconnected sessions that can make room for those that the key is opening.

        The venue only knows about clients that have logged out. Without these reports, it would
        evict the session that was idle for longest, whose client may still be connected.
        """
        yielding = self._view.yielding_sessions(public_key)
        absent = [number for number in yielding if self._replies.taker(number) is None]
        if not absent:
            return
        opening = sum(one.public_key == public_key for one in self._waiting.values())
        for number in absent[:opening]:
            self._command_queue.add_internal(encode_session_gone(number, yielding[number]))

    async def _resume(self, connection: ClientConnection, number: int) -> None:
        """Resume an existing session, after all commands that were sent for it before."""
        while self._may_resume(connection, number):
            previous = self._replies.taker(number)
            if previous is not None:
                previous.refuse(refusals.SESSION_TAKEN_OVER, number)
            if not self._commands_of_closed.has_commands(number):
                self._go_on(connection, number)
                return
            await self._commands_of_closed.wait_for_results(number)

    def _may_resume(self, connection: ClientConnection, number: int) -> bool:
        """Return whether this node is the leader and the session belongs to the key.

        Refuse if not.
        """
        if connection.is_closed:
            return False
        session = self._view.session(number)
        assert connection.key is not None  # Set by `_has_key` before.
        if not self._leadership.ready:
            self._send_to_leader(connection)
        elif session is None:
            self._refuse(connection, refusals.SESSION_UNKNOWN, number)
        elif session.key_number != connection.key.number:
            self._refuse(connection, refusals.SESSION_NOT_YOURS, number)
        elif self._view.requires_signatures and connection.version < versions.SIGNED_SINCE:
            # Such a client gets a new session, in order to read. When it writes, it is cut off and
            # resumes. Released clients show this refusal to their user, and stop trying.
            self._refuse(connection, refusals.VERSION_UNSUPPORTED, connection.version)
        else:
            return True
        return False

    def _go_on(self, connection: ClientConnection, number: int) -> None:
        session = self._view.session(number)
        assert session is not None  # `_may_resume` has seen it in this same step.
        connection.handshake.take(handshake.SESSION_RESUMED)
        self._counters.sessions_resumed += 1
        self._accept(connection, number, session.window, session.next_sequence)

    def _accept(
        self, connection: ClientConnection, session: int, window: int, next_sequence: int
    ) -> None:
        index, signs = self._view.log_index, self._view.requires_signatures
        connection.accept_trading(session, window, next_sequence, index, signs=signs)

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

    def cancel(self, connection: ClientConnection) -> None:
        """Stop waiting for the session of a connection that has closed.

        The log may still open it, unused. A client that resumes a session waits for its earlier
        commands.
        """
        if self._waiting.get(connection.nonce) is connection:
            del self._waiting[connection.nonce]
        if connection.session and self._replies.taker(connection.session) is connection:
            self._commands_of_closed.add(connection.session, connection.admitted_before)

    def applied(self) -> None:
        """Continue the logins that waited for the commands of the entry just applied."""
        self._commands_of_closed.applied()

    async def stop(self) -> None:
        """Cancel the logins that wait for their barrier."""
        await self._tasks.stop()

    def leadership_lost(self) -> None:
        """Redirect all waiting clients to the new leader."""
        leader = self._leadership.leader_address()
        for connection in list(self._waiting.values()):
            connection.redirect(leader)

    def state_replaced(self) -> None:
        """Close the connections whose keys have ended in log entries that this node has skipped."""
        for connection in list(self._register.connections):
            if connection.key is None:
                continue
            number = connection.key.number
            key = self._view.key_by_public(connection.public_key)
            if key is not None and key.number == number:
                connection.key = key  # The old object would keep the replaced state in memory.
            if key is None or key.revoked or key.number != number:
                connection.refuse(refusals.KEY_REVOKED, number)

    def commands_lost(self) -> None:
        """Stop waiting for commands that may never run."""
        self._commands_of_closed.clear()

    def control(self, event: bytes) -> None:
        """Process an event about sessions or keys, whichever node proposed it."""
        kind = field_i16(event, FRAME_TYPE)
        if kind in {events.SESSION_OPENED, events.SESSION_REFUSED}:
            self._answered(kind, event)
        elif kind == events.SESSION_EVICTED:
            self._evicted(field_i32(event, events.SESSION_EVICTED_SESSION))
        else:
            self._revoked(field_i32(event, events.KEY_EVENT_KEY))

    def _answered(self, kind: int, event: bytes) -> None:
        start = events.SESSION_EVENT_NONCE
        connection = self._waiting.pop(event[start : start + NONCE_SIZE], None)
        if connection is None:
            return
        if kind == events.SESSION_REFUSED:
            code = field_i32(event, events.SESSION_EVENT_CODE)
            self._refuse(connection, refusals.SESSION_NOT_OPENED, code)
            return
        connection.handshake.take(handshake.SESSION_OPENED)
        self._counters.sessions_opened += 1
        session = field_i32(event, events.SESSION_EVENT_SESSION)
        self._accept(connection, session, field_i32(event, events.SESSION_EVENT_WINDOW), 1)

    def _evicted(self, session: int) -> None:
        connection = self._replies.taker(session)
        if connection is not None:
            connection.refuse(refusals.SESSION_EVICTED, session)

    def _revoked(self, key_number: int) -> None:
        for connection in self._register.of_key(key_number):
            connection.refuse(refusals.KEY_REVOKED, key_number)
