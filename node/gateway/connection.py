"""One client's socket.

Bytes in through the scanner, frames out, and the steps of the handshake between.
"""

import asyncio
import math
from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, cast

from quorumbook.node.domain.identifiers import NONCE_SIZE
from quorumbook.node.domain.terms import Role
from quorumbook.node.gateway import budgets
from quorumbook.node.gateway.client_connection import note_client
from quorumbook.node.gateway.command_queue import Backlog
from quorumbook.node.gateway.connection_register import charge_connection, origin
from quorumbook.node.gateway.idle_timer import IdleTimer
from quorumbook.node.gateway.interfaces import LeaderAddress
from quorumbook.node.gateway.services import Services, serve_message
from quorumbook.node.protocol import encoding, handshake, messages, refusals, versions
from quorumbook.node.protocol.attestation import is_attested
from quorumbook.node.protocol.encoding import encode_redirect
from quorumbook.node.protocol.framing import FrameScanner
from quorumbook.node.tls.tls_handshake import unsent

if TYPE_CHECKING:
    from quorumbook.node.gateway.interfaces import KeyView, LeaderAddress
    from quorumbook.node.telemetry.tracing import Traced


class Connection(asyncio.Protocol):
    """A client's connection, from accept to close.

    All calls come from one event loop and never block.

    An error in what the client sends ends only this connection, with a REFUSED that gives the
    reason.
    """

    def __init__(
        self,
        services: Services,
        plain: asyncio.WriteTransport | None = None,
        since: float | None = None,
    ) -> None:
        """Create the connection before `connection_made`.

        With TLS, `plain` is the buffer of the encrypted bytes, and `since` the time of the TCP
        connection.
        """
        self._services = services
        self._transport: asyncio.Transport | None = None
        self._plain = plain
        self._since = since
        self._timer: asyncio.TimerHandle | None = None
        self.handshake = handshake.Handshake()
        self.scanner = FrameScanner(services.limits.frame_bytes)
        self.backlog = Backlog()
        self._unserved: deque[bytes | tuple[int, int, int]] = deque()
        """Messages, and refusals of invalid input after them, in the order of arrival."""
        self._is_resting = False
        """Whether reading is paused until a timer, because the client is in debt."""
        self.number = 0
        self.address = ""
        self.client: budgets.Client = ""
        self.purpose = 0
        self.version = versions.OLDEST_PROTOCOL_VERSION
        self.nonce = b""
        self.key: KeyView | None = None
        self.public_key = b""
        self.session = 0
        self.admitted_before = 0
        self.idle_timer = IdleTimer(services.loop.time(), services.limits.idle_ms)
        self.queries_waiting = 0
        self.writable = True
        self._traced: Traced = {}
        # Callbacks by the object that waits.
        self.on_writable: dict[object, Callable[[], None]] = {}

    # Methods that the transport calls.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Send the challenge, or a refusal if there are too many connections."""
        services = self._services
        self._transport = cast("asyncio.Transport", transport)
        services.counters.connections_accepted += 1
        self.number = services.counters.connections_accepted
        limits = services.limits
        peer = transport.get_extra_info("peername")
        self.address = str(peer[0]) if peer else ""
        self.client = origin(self.address)
        wait = 0.0
        if self._plain is None:  # With TLS, the handshake was charged.
            wait = charge_connection(services.processor, limits, self.client, budgets.ACCEPT_US)
        if wait:
            self.refuse(refusals.TOO_MANY_FROM_ADDRESS, math.ceil(wait * 1_000))
            return
        refusal = services.register.admit(self, self.address)
        if refusal:
            self.refuse(refusal)
            return
        self._transport.set_write_buffer_limits(high=max(1, limits.output_bytes // 4))
        self.nonce = services.random_bytes(NONCE_SIZE)
        self.handshake.take(handshake.CHALLENGE_SENT)
        self._write(
            encoding.encode_challenge(
                versions.OLDEST_PROTOCOL_VERSION,
                versions.PROTOCOL_VERSION,
                services.identity.node,
                services.identity.cluster_id,
                self.nonce,
                limits.login_ms,
                limits.heartbeat_factor * limits.heartbeat_ms,
            )
        )
        used = 0.0 if self._since is None else services.loop.time() - self._since
        self._timer = services.loop.call_later(
            limits.login_ms / 1_000 - used, self._login_timed_out
        )

    def evict(self) -> None:
        """Close, because the node is full and a client with fewer connections needs the place."""
        self._services.register.remove(self)
        self.refuse(refusals.TOO_MANY_CONNECTIONS)
        if self._plain is not None:
            self._plain.close()  # TLS would wait for the client's goodbye, with the socket open.

    def data_received(self, data: bytes) -> None:
        """Scan `data`: queue the commands, and the messages and errors for their turn."""
        services = self._services
        now = services.loop.time()
        is_hasty = self.idle_timer.idle_ms(now) < _HASTY_MS
        self.idle_timer.reset(now)
        services.counters.bytes_in += len(data)
        scanner = self.scanner
        scanner.feed(data)
        if scanner.attestations and not self._are_signed(scanner.attestations):
            self.refuse(refusals.SIGNATURE_INVALID)
            return
        if scanner.rules_asked:
            lacking = services.leadership.without_rules(scanner.rules_asked)
            if lacking:
                self.refuse(refusals.RULES_UNSUPPORTED, lacking, scanner.rules_sequence)
                return
        if scanner.count:
            services.counters.commands_admitted += scanner.count - scanner.writes
            if services.tracer is not None:
                services.tracer.received(self._traced, scanner)
            services.command_queue.add(self.backlog, scanner.records, scanner.count)
            self.admitted_before = scanner.expected
            if self._transport is not None:
                services.backpressure.added(self.backlog, self._transport)
        self._queue_messages()
        other_bytes = len(data) - len(scanner.records)
        if not scanner.count or other_bytes > _LITTLE:
            self._charge_read(other_bytes, is_hasty=is_hasty)

    def _queue_messages(self) -> None:
        """Queue the messages and the refusal that the scanner has found."""
        services, scanner = self._services, self.scanner
        if not scanner.messages and not scanner.refusal:
            return
        if self.key is None and len(self._unserved) + len(scanner.messages) > _BEFORE_LOGIN:
            self.refuse(refusals.MESSAGE_INVALID)  # Before login, only two messages are valid.
            return
        if services.turns.has_too_many(self.client):
            self.throttle(1.0)
            return
        self._unserved.extend(scanner.messages)
        services.turns.count(self.client, len(scanner.messages))
        scanner.messages = []
        if scanner.refusal:
            refusal = (scanner.refusal, scanner.detail, scanner.resend_from)
            if not self.has_more:
                self.refuse(*refusal)
                return
            self._unserved.append(refusal)
            services.turns.count(self.client, 1)
        services.turns.add(self.client, self.serve_one)
        if len(self._unserved) > _MESSAGES_MOST and self._transport is not None:
            services.backpressure.pause(self.backlog, self._transport)

    def _charge_read(self, size: int, *, is_hasty: bool) -> None:
        """Charge for input that is not commands, and pause a hasty client that is in debt."""
        services = self._services
        services.processor.charge(self.client, budgets.READ_US + size // budgets.BYTES_PER_US)
        is_in_debt = is_hasty and services.processor.wait(self.client) > 0
        if is_in_debt and self._transport is not None and not self.is_closed:
            services.backpressure.pause(self.backlog, self._transport)
            self._read_on()

    def _read_on(self) -> None:
        """Read again once few messages are waiting, and the client is out of debt."""
        services = self._services
        if self._is_resting or self.is_closed or len(self._unserved) > _MESSAGES_MOST:
            return
        if wait := services.processor.wait(self.client):
            self._is_resting = True
            services.loop.call_later(max(wait, _HASTY_MS / 2_000), self._end_rest)
            return
        # In advance, so that a client's paused connections do not all deliver their input at once.
        services.processor.charge(self.client, budgets.LARGE_READ_US)
        services.backpressure.resume(self.backlog)

    def _end_rest(self) -> None:
        self._is_resting = False
        if self.session and not self.is_closed and len(self._unserved) <= _MESSAGES_MOST:
            # It may bring a cancel, and its owner's other connections could keep it in debt.
            self._services.backpressure.resume(self.backlog)
        else:
            self._read_on()

    def _are_signed(self, attestations: list[bytes]) -> bool:
        """Return whether resolvers have signed these attestations.

        `apply` verifies them only if signatures are required. It rejects those of other roles,
        which are not verified here: that is slow, and a trader's input may contain a thousand.
        """
        if self.key is not None and self.key.role not in _ATTESTING:
            return True
        cluster_id = self._services.identity.cluster_id
        return all(is_attested(cluster_id, frame) for frame in attestations)

    def pause_writing(self) -> None:
        """Note that the client reads slowly: replays and whole books wait."""
        self.writable = False

    def resume_writing(self) -> None:
        """Continue the work that waited for the client to read."""
        self.writable = True
        waiting, self.on_writable = self.on_writable, {}
        for resume in waiting.values():
            resume()

    def connection_lost(self, exc: Exception | None) -> None:  # noqa: ARG002 - why does not matter
        """Remove the client everywhere."""
        services = self._services
        self.handshake.take(handshake.CONNECTION_LOST)
        self._leave()
        self._cancel_timer()
        self._transport = None
        self.on_writable.clear()
        services.register.remove(self)
        services.unread.remove(self)
        services.counters.connections_closed += 1
        services.counters.commands_skipped += self.scanner.skipped

    # Methods that the rest of the gateway calls.

    @property
    def has_more(self) -> bool:
        """Return whether messages are waiting for their turn."""
        return bool(self._unserved)

    def serve_one(self) -> None:
        """Serve the message that has waited for longest, if there is one."""
        if not self._unserved:  # The connection has ended.
            return
        turns = self._services.turns
        was_many = len(self._unserved) > _MESSAGES_MOST
        said = self._unserved.popleft()
        turns.count(self.client, -1)
        if isinstance(said, bytes):
            serve_message(self._services, self, said, self._finish)
        else:
            self.refuse(*said)
        if self._unserved:
            turns.add(self.client, self.serve_one)
        if was_many:
            self._read_on()

    def identify(self, client: budgets.Client) -> None:
        """Charge this client from now on, instead of the address."""
        turns = self._services.turns
        turns.count(self.client, -len(self._unserved))
        turns.count(client, len(self._unserved))
        self.client = self.backlog.client = client
        self.backlog.trades = self.key is not None and self.key.role in _TRADING

    def note_missed(self, commands: int) -> None:
        """Charge the owner for commands that have named an order that does not exist."""
        self._services.pacing.charge_missed(self.client, commands)

    def throttle(self, seconds: float) -> None:
        """Close the connection, and tell the client to come back after this time."""
        self._close_with(refusals.THROTTLED, math.ceil(seconds * 1_000))

    def send(self, frames: bytes, *, shared: bool = False) -> None:
        """Send whole frames. Disconnect the client if too much of earlier output is unread.

        `shared` are bytes that other clients get too. With TLS, each client has an encrypted copy.
        """
        transport = self._transport
        if transport is None or self.handshake.state == handshake.CLOSED:
            return
        services = self._services
        waiting = unsent(transport, self._plain)
        if waiting > services.limits.output_bytes:
            self.refuse(refusals.READER_TOO_SLOW, waiting)
            return
        size = len(frames)
        services.counters.bytes_out += size
        transport.write(frames)
        is_own = not shared or self._plain is not None
        if is_own and (waiting or size > _LITTLE):
            services.unread.sent(self, size, waiting)

    @property
    def waiting_bytes(self) -> int:
        """Return the number of bytes that the client's socket has not accepted yet."""
        return 0 if self._transport is None else unsent(self._transport, self._plain)

    def abort(self) -> None:
        """Close the connection at once and drop the output that its client has not read."""
        self.refuse(refusals.READER_TOO_SLOW, self.waiting_bytes)
        if self._transport is not None:
            self._transport.abort()

    def take_replies(self, frames: bytes, newest: int) -> None:
        """Send replies and move the window."""
        self.scanner.acknowledge(newest)
        self.send(frames)
        if self._traced and self._services.tracer is not None:
            self._services.tracer.replied(self._traced, self.session, frames, newest)

    def refuse(self, reason: int, detail: int = 0, resend_from: int = 0, request: int = 0) -> None:
        """Send a refusal with its reason; close the connection if the reason requires that."""
        if refusals.closes(reason):
            self._close_with(reason, detail, resend_from, request)
        elif not self.is_closed:
            self.send(self._refusal(reason, detail, resend_from, request, closing=False))

    def _refusal(
        self, reason: int, detail: int, resend_from: int, request: int, *, closing: bool
    ) -> bytes:
        self._services.counters.refusals[reason] += 1
        return encoding.encode_refused(reason, closing, resend_from, detail, request)

    def _close_with(self, reason: int, detail: int, resend_from: int = 0, request: int = 0) -> None:
        if self.is_closed:
            return
        frame = self._refusal(reason, detail, resend_from, request, closing=True)
        was_in = self.handshake.state in _LOGGED_IN
        event = "connection_cut" if was_in else "login_refused"
        note_client(self._services.note, self, event, reason, detail)
        self.handshake.take(handshake.REFUSAL_SENT)
        self._finish(frame)

    def redirect(self, leader: LeaderAddress | None) -> None:
        """Send the client to the leader, or to look for one, and end the connection."""
        if not self.handshake.take(handshake.REDIRECT_SENT):
            return
        self._services.counters.redirects += 1
        self._finish(redirect_to(leader))

    def accept_trading(
        self, session: int, window: int, next_sequence: int, log_index: int, *, signs: bool = False
    ) -> None:
        """Confirm the login, and accept the session's commands from now on."""
        services = self._services
        services.replies.attach(session, self)
        self.session = session
        self.scanner.open(session, next_sequence, window, signs=signs)
        self.backlog.is_signed = signs
        self._accepted(messages.TRADE, session, window, next_sequence, log_index)

    def accept_reading(self, log_index: int) -> None:
        """Confirm a login without a session."""
        self._accepted(messages.READ, 0, 0, 0, log_index)

    def heartbeat(self, frame: bytes, now: float) -> None:
        """Send a heartbeat, or close the connection if the client was silent for too long."""
        if self.handshake.state not in _LOGGED_IN:
            return
        if self._services.feeds.has_expired_subscription(self):
            self.refuse(refusals.KEY_REVOKED)
            return
        if self.idle_timer.has_expired(now):
            self.refuse(refusals.IDLE_TIMED_OUT, self.idle_timer.idle_ms(now))
        else:
            self.send(frame)

    def is_active(self, now: float) -> bool:
        """Return whether the client sends anything regularly, as far as this node reads it."""
        return self.idle_timer.is_connected(now) or self._services.backpressure.is_paused(
            self.backlog
        )

    @property
    def is_closed(self) -> bool:
        """Return whether nothing more is sent or received."""
        return self.handshake.state == handshake.CLOSED

    # Steps.

    def _accepted(
        self, purpose: int, session: int, window: int, next_sequence: int, log_index: int
    ) -> None:
        key = self.key
        assert key is not None
        self._cancel_timer()
        self._services.counters.logins_accepted += 1
        self.purpose = purpose
        note_client(self._services.note, self, "login_accepted")
        self.send(
            encoding.encode_login_accepted(
                session,
                window,
                next_sequence,
                log_index,
                key.number,
                key.account,
                key.role,
                purpose,
                self.version,
                signs=self.scanner.signs and self.version >= versions.SIGNED_SINCE,
            )
        )

    def _login_timed_out(self) -> None:
        self._timer = None
        if self.handshake.state in _LOGGING_IN:
            self.refuse(refusals.LOGIN_TIMED_OUT, self._services.limits.login_ms)

    def _write(self, frame: bytes) -> None:
        if self._transport is not None:
            self._services.counters.bytes_out += len(frame)
            self._transport.write(frame)

    def _finish(self, last_words: bytes) -> None:
        """Write a final message and leave the gateway.

        The connection closes once the message is flushed, or after the linger time.
        """
        self._write(last_words)
        self._leave()
        self._cancel_timer()
        transport = self._transport
        if transport is not None:
            transport.close()
            linger = self._services.limits.linger_ms / 1_000
            self._timer = self._services.loop.call_later(linger, transport.abort)

    def _leave(self) -> None:
        """Stop taking part: no more commands, replies or feeds.

        Commands that were accepted stay in the queue: a CANCEL_ALL just before the disconnect still
        counts.
        """
        services = self._services
        self.scanner.close()
        self.scanner.messages = []
        services.turns.count(self.client, -len(self._unserved))
        services.turns.remove(self.serve_one)
        self._unserved.clear()
        services.opening.cancel(self)
        if self.session:
            services.replies.detach(self.session, self)
        services.feeds.remove_connection(self)
        if services.members is not None:
            services.members.remove(self)
        services.backpressure.remove(self.backlog)

    def _cancel_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None


_HASTY_MS = 100
"""Input that follows the last within this time is more than a regular heartbeat."""
_TRADING = frozenset({Role.TRADER, Role.BROKER})
_LITTLE = 4_096
"""Written to a client that has read all before, it is not worth counting."""
_BEFORE_LOGIN = 16
"""Messages that may wait on a connection without a key."""
_MESSAGES_MOST = messages.MAX_QUERIES
"""Messages that may wait for their turn while reading continues.

So commands do not wait for heartbeats.
"""
_ATTESTING = frozenset({Role.RESOLVER, Role.OPERATOR})
_LOGGED_IN = frozenset({handshake.TRADING, handshake.READING})
_LOGGING_IN = frozenset(
    {
        handshake.CHALLENGED,
        handshake.REGISTERING,
        handshake.AUTHENTICATING,
        handshake.OPENING,
    }
)


def redirect_to(leader: LeaderAddress | None) -> bytes:
    """Return a REDIRECT to `leader`.

    It has no address if the leader is unknown, or if its host name is too long for the frame. The
    client then tries its other addresses.
    """
    if leader is None or len(leader.host.encode()) > messages.REDIRECT_HOST_SIZE:
        return encode_redirect(0, "", 0)
    return encode_redirect(*leader)
