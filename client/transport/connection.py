"""One connection to one node: the login, and frames to and fro."""

import asyncio
import math
import random
import socket
from collections.abc import Callable, Sequence
from functools import partial
from ipaddress import ip_address
from typing import TYPE_CHECKING, NamedTuple, Protocol, cast

from quorumbook.client.errors import ArgumentError, KeyFileError, LoginRefusedError
from quorumbook.client.formats import messages as formats
from quorumbook.client.transport.silence_watch import SilenceWatch
from quorumbook.client.transport.tls import (
    Tls,
    certificate_end,
    connect_with_tls,
    context_of,
    why_not_connected,
)
from quorumbook.config import clocks
from quorumbook.node.domain.commands import FRAME_TYPE
from quorumbook.node.domain.replies import REPLY, REPLY_SIZE
from quorumbook.node.protocol import encoding, messages, refusals
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.protocol.stream import NodeStream
from quorumbook.node.protocol.versions import choose_version

if TYPE_CHECKING:
    from ssl import SSLContext

    from nacl.signing import SigningKey

    from quorumbook.client.timing import ClientTiming


class Address(NamedTuple):
    """Where a node listens for clients."""

    host: str
    port: int

    def __str__(self) -> str:
        """Return both as people write them, an IPv6 address in brackets."""
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


def addresses_of(places: Sequence[tuple[str, int]]) -> list[Address]:
    """Return the addresses of nodes that a program has named. Raises ArgumentError."""
    try:
        found = [Address(host.strip("[]"), port) for host, port in places]
    except AttributeError, TypeError, ValueError:
        found = []
    if not found:
        raise ArgumentError("addresses", places, "a list of (host, port), one at least")
    return found


class RefusedMessage(NamedTuple):
    """What a REFUSED says."""

    reason: int
    closing: int
    resend_from: int
    detail: int
    request: int

    @classmethod
    def parse(cls, frame: bytes) -> RefusedMessage:
        """Read a REFUSED."""
        return cls._make(formats.REFUSED.unpack_from(frame))

    @property
    def refusal(self) -> Refusal:
        """The reason by name; an unknown number from a newer node counts as MESSAGE_INVALID."""
        try:
            return Refusal(self.reason)
        except ValueError:
            return Refusal.MESSAGE_INVALID


class RedirectedError(Exception):
    """The node does not lead; `leader` is who does, if it knows."""

    def __init__(self, leader: Address | None, slowness: float = 1.0) -> None:
        """Keep the address, and the node's `Connection.slowness`."""
        super().__init__(f"redirected to {leader}")
        self.leader = leader
        self.slowness = slowness


class LoginFailedError(Exception):
    """The login did not work here and now; another node or another time may do."""


class Accepted(NamedTuple):
    """What a LOGIN_ACCEPTED says."""

    session: int
    window: int
    next_sequence: int
    log_index: int
    key: int
    account: int
    role: int
    purpose: int
    version: int
    signs: int = 0


class FrameTaker(Protocol):
    """Who gets what the node sends after the login. All calls come from the loop."""

    def take_replies(self, frames: bytes) -> None:
        """Take whole reply frames."""

    def take_events(self, frames: bytes) -> None:
        """Take whole event frames."""

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a session-layer message."""

    def take_loss(self, connection: Connection) -> None:
        """Note that the connection is gone."""


_FAREWELL_SECONDS = 1.0
_OVERDUE_SECONDS = 1.1
"""A node sends a heartbeat every second."""
_PING = encoding.encode_query((1 << 63) - 2, messages.STATUS, 0, 0, 0, 0, 0)
"""The protocol has no ping, so this is a cheap query. No caller uses its request number."""
_REPLY_HEAD = REPLY_SIZE.to_bytes(4, "little") + REPLY.to_bytes(2, "little")

_PERMANENT = frozenset(
    {
        refusals.VERSION_UNSUPPORTED,
        refusals.SIGNATURE_INVALID,
        refusals.KEY_UNKNOWN,
        refusals.KEY_REVOKED,
        refusals.SESSION_NOT_YOURS,
        refusals.SESSION_UNKNOWN,
        refusals.SESSION_NOT_OPENED,
        refusals.WINDOW_INVALID,
        refusals.PURPOSE_INVALID,
        refusals.KEY_NOT_REGISTERED,
    }
)
"""Reasons that trying again at the leader will not change; a follower may lag: see `Reader`."""


class Connection(asyncio.Protocol):
    """A socket to a node. `connect` gives one that is logged in."""

    def __init__(self, timing: ClientTiming) -> None:
        """Wait for `connection_made`."""
        self._timing = timing
        self._loop = asyncio.get_running_loop()
        self._stream = NodeStream()
        self.transport: asyncio.Transport | None = None
        self._challenge: asyncio.Future[bytes] = self._loop.create_future()
        self._answer: asyncio.Future[bytes] = self._loop.create_future()
        self._taker: FrameTaker | None = None
        self._gone = asyncio.Event()
        self._beat: asyncio.TimerHandle | None = None
        self._watch = self._new_watch()
        self.slowness = 1.0
        """The seconds between heartbeats that the node has announced."""
        self.fell_silent = False
        """Whether the connection was given up because the node did not answer."""
        self._beat_heard = b""
        self.certificate_end = math.inf
        self._is_between_frames = True
        self.take_lone_reply: Callable[[bytes], bool] | None = None
        """Is offered the next data once, if that is just a reply; returns whether it took it."""
        self.on_next_write: Callable[[], None] | None = None
        """Is called once, after the next `write`."""
        self.on_overdue: Callable[[], None] | None = None
        """Is called with each own heartbeat for as long as the node's is overdue."""
        self.node = 0
        self.cluster = b""
        """The id of the cluster that the node says it is of."""
        self.version = 0
        """The version of the protocol that the login has agreed on."""
        self.log_index = 0
        """The newest index that the node has told of, in a heartbeat or at login."""
        self.refused: RefusedMessage | None = None
        """The refusal with which the node ended the connection, if it did."""
        self.redirected: Address | None = None
        """Where the node sent us when it ended the connection, if it did."""

    @classmethod
    async def connect(
        cls,
        address: Address,
        key: SigningKey,
        taker: FrameTaker,
        timing: ClientTiming,
        *,
        purpose: int,
        session: int = 0,
        window: int = 0,
        tls: Tls = None,
    ) -> tuple[Connection, Accepted]:
        """Connect to `address`, over TLS if `tls` says so, and log in.

        Raises LoginFailedError or RedirectedError when another node should be tried,
        LoginRefusedError when not.
        """
        connection = await cls.dial(address, timing, tls)
        try:
            return connection, await connection.log_in(key, taker, purpose, session, window)
        except BaseException:
            connection.abort()
            raise

    @classmethod
    async def dial(cls, address: Address, timing: ClientTiming, tls: Tls) -> Connection:
        """Connect to `address`, over TLS if `tls` says so. Raises LoginFailedError.

        Directly, whatever proxies the environment names: those are for HTTP.
        """
        trouble: Exception = OSError("the name has no address")
        try:
            context = context_of(tls)
            for host in await addresses_behind(*address, timing.connect):
                try:
                    return await cls._open(host, address, timing, context)
                except OSError as error:  # A TimeoutError is one too.
                    trouble = error
        except (KeyFileError, OSError, ValueError) as error:  # ValueError: a host that is no name.
            trouble = error
        raise LoginFailedError(f"{address}: {why_not_connected(trouble)}") from trouble

    @classmethod
    async def _open(
        cls, host: str, address: Address, timing: ClientTiming, context: SSLContext | None
    ) -> Connection:
        create, loop = partial(cls, timing), asyncio.get_running_loop()
        async with asyncio.timeout(timing.connect):
            if context is None:
                return (await loop.create_connection(create, host, address.port))[1]
            transport, connection = await connect_with_tls(
                create, host, address.port, context, address.host
            )
        if connection.is_open:
            connection.certificate_end = certificate_end(transport)
        return connection

    async def cluster_id(self) -> bytes:
        """Return the id of the cluster that the node says it is of; errors as in `connect`."""
        challenge = await self._challenged()
        cluster_id: bytes = formats.CHALLENGE.unpack_from(challenge)[3]
        return cluster_id

    async def register(self, frame: bytes) -> bytes:
        """Send a REGISTER, and return the REGISTERED; errors as in `connect`."""
        await self._challenged()
        self.write(frame)
        return await self._awaited(self._answer, self._timing.login, "no answer")

    async def log_in(
        self, key: SigningKey, taker: FrameTaker, purpose: int, session: int, window: int
    ) -> Accepted:
        """Answer the challenge and return what the node says to that; errors as in `connect`."""
        challenge = await self._challenged()
        oldest, newest, self.node, self.cluster, nonce, _, beat_ms = formats.CHALLENGE.unpack_from(
            challenge
        )
        self.slowness = beat_ms / 1_000
        self._timing = self._timing.for_slow_nodes(self.slowness)
        self._watch = self._new_watch()
        version = choose_version(oldest, newest)
        if not version:
            raise LoginRefusedError(Refusal.VERSION_UNSUPPORTED, newest)
        public = bytes(key.verify_key)
        signed = login_statement(
            self.cluster, self.node, nonce, version, purpose, session, window, public
        )
        signature = key.sign(signed).signature
        self._taker = taker
        self.write(encoding.encode_login(version, purpose, session, window, public, signature))
        frame = await self._awaited(self._answer, self._timing.login, "no answer")
        accepted = Accepted._make(formats.LOGIN_ACCEPTED.unpack_from(frame))
        self.log_index = accepted.log_index
        self.version = accepted.version
        if self.transport is not None:
            self._schedule_beat()
            self._watch.start()
        return accepted

    async def _challenged(self) -> bytes:
        """Return the CHALLENGE, with which a node begins unless it waits for a TLS handshake."""
        missing = "no challenge: a port that speaks TLS sends none to clients without `tls`"
        return await self._awaited(self._challenge, self._timing.connect, missing)

    async def _awaited(self, future: asyncio.Future[bytes], seconds: float, missing: str) -> bytes:
        try:
            async with asyncio.timeout(seconds):
                return await future
        except TimeoutError as error:
            raise LoginFailedError(f"within {seconds} s came {missing}") from error

    @property
    def is_open(self) -> bool:
        """Tell whether frames can be written."""
        return self.transport is not None and not self.transport.is_closing()

    def write(self, frames: bytes) -> None:
        """Send whole frames.

        Where nobody listens any more they are lost, and `take_loss` says so.
        """
        if self.transport is not None:
            self.transport.write(frames)
            if self.on_next_write is not None:
                notify, self.on_next_write = self.on_next_write, None
                notify()

    @property
    def heard_at(self) -> float:
        """When bytes last arrived, by the clock of the event loop."""
        return self._watch.heard_at

    @property
    def is_reading(self) -> bool:
        """Whether the node could be heard. A recorder that is behind stops reading."""
        transport = self.transport
        return transport is not None and not transport.is_closing() and transport.is_reading()

    def ping(self) -> None:
        """Ask the node for a sign of life."""
        self.write(_PING)

    def log_out(self) -> None:
        """Say goodbye and close."""
        # After a second `close`, other methods of asyncio's TLS transport raise AttributeError.
        if self.transport is not None and not self.transport.is_closing():
            self.transport.write(encoding.encode_logout())
            self.transport.close()

    async def leave(self) -> None:
        """Log out; with TLS return only when both sides have said so, or after a moment.

        Whoever ends the loop behind this would leave the socket open otherwise.
        """
        transport = self.transport
        self.log_out()
        if transport is None or transport.get_extra_info("ssl_object") is None:
            return
        try:
            async with asyncio.timeout(_FAREWELL_SECONDS):
                await self._gone.wait()
        except TimeoutError:
            transport.abort()

    def abort(self) -> None:
        """Close without a word."""
        if self.transport is not None:
            self.transport.abort()

    # What the transport calls.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Keep the transport."""
        # A cast and no check: the transports of uvloop are no subclasses of asyncio's.
        self.transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        """Sort the frames and hand them on.

        Messages first, so that a depth comes before what changes it; but the last heartbeat behind
        all: it tells of events that came before it.
        """
        self._watch.heard_at = self._loop.time()
        take = self.take_lone_reply
        if take is not None:
            self.take_lone_reply = None
            is_reply = len(data) == REPLY_SIZE and data.startswith(_REPLY_HEAD)
            if is_reply and self._is_between_frames and take(data):
                return
        stream = self._stream
        stream.feed(data)
        self._is_between_frames = stream.is_between_frames
        for frame in stream.messages:
            self._message(frame)
        taker = self._taker
        if taker is not None:
            if stream.replies:
                taker.take_replies(stream.replies)
            if stream.events:
                taker.take_events(stream.events)
            if self._beat_heard:
                frame, self._beat_heard = self._beat_heard, b""
                taker.take_message(messages.HEARTBEAT, frame)
        if stream.failed:
            self.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        """Tell whoever waits."""
        if self._beat is not None:
            self._beat.cancel()
        self._watch.stop()
        self.transport = None
        self._gone.set()
        reason = self._reason(exc)
        for future in (self._challenge, self._answer):
            if not future.done():
                future.set_exception(reason)
                future.exception()  # Seen, even if nobody waits any more.
        if self._taker is not None:
            self._taker.take_loss(self)

    def _reason(self, exc: Exception | None) -> Exception:
        if self.redirected is not None:
            return RedirectedError(self.redirected if self.redirected.port else None, self.slowness)
        if self.refused is not None:
            if self.refused.reason in _PERMANENT:
                return LoginRefusedError(self.refused.refusal, self.refused.detail)
            return LoginFailedError(f"refused: {self.refused.refusal.name}")
        return LoginFailedError(f"connection lost: {exc!r}")

    def _message(self, frame: bytes) -> None:
        kind = int.from_bytes(frame[FRAME_TYPE : FRAME_TYPE + 2], "little")
        if kind == messages.CHALLENGE:
            _settle(self._challenge, frame)
        elif kind in {messages.LOGIN_ACCEPTED, messages.REGISTERED}:
            _settle(self._answer, frame)
        elif kind == messages.HEARTBEAT:
            self.log_index = int.from_bytes(frame[8:16], "little", signed=True)
            self._beat_heard = frame
        else:
            if kind == messages.REFUSED and RefusedMessage.parse(frame).closing:
                self.refused = RefusedMessage.parse(frame)
            elif kind == messages.REDIRECT:
                self.redirected = _leader_in(frame)
            if self._taker is not None:
                self._taker.take_message(kind, frame)

    def _new_watch(self) -> SilenceWatch:
        return SilenceWatch(self._timing.silence, self.ping, self.give_up)

    def _schedule_beat(self) -> None:
        self._beat = self._loop.call_later(self._timing.heartbeat, self._send_beat)

    def _send_beat(self) -> None:
        if clocks.time() > self.certificate_end:
            # A new connection gets the renewed certificate. If there is none, this program must
            # not go on trading and look ready while no operator can connect.
            self.abort()
            return
        if self.transport is not None:  # Not with `write`: a heartbeat gets no answer.
            self.transport.write(encoding.encode_heartbeat())
        self._schedule_beat()
        is_overdue = self._loop.time() - self.heard_at > _OVERDUE_SECONDS * max(1.0, self.slowness)
        if is_overdue and self.on_overdue is not None:
            self.on_overdue()

    def give_up(self) -> None:
        """Close the connection because the node is silent."""
        self.fell_silent = True
        self.abort()


def _leader_in(frame: bytes) -> Address:
    """Return where a REDIRECT leads; nowhere when no connection could be made to what it says."""
    _, port, raw = formats.REDIRECT.unpack_from(frame)
    try:
        host = raw.rstrip(b"\x00").decode()
    except UnicodeDecodeError:
        return Address("", 0)
    return Address(host, port) if 0 < port < 1 << 16 else Address("", 0)


def _settle(future: asyncio.Future[bytes], frame: bytes) -> None:
    if not future.done():
        future.set_result(frame)


async def addresses_behind(host: str, port: int, seconds: float) -> list[str]:
    """Return the IP addresses of `host` in any order; itself if it is one. Raises OSError.

    One name may stand for all nodes of a cluster, and the first of them may be the one that hangs.
    """
    try:
        ip_address(host.partition("%")[0])  # Behind it an IPv6 address may name an interface.
    except ValueError:
        loop = asyncio.get_running_loop()
        async with asyncio.timeout(seconds):
            found = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM)
        different = list(dict.fromkeys(str(address[0]) for *_, address in found))
        return random.sample(different, len(different))
    return [host]
