"""Connections between the nodes of a cluster.

One a pair, authenticated.
"""

import asyncio
import socket
import ssl
from collections.abc import Callable, Mapping
from typing import Protocol

from quorumbook.config.schema import listening_hosts
from quorumbook.node.consensus.errors import ConsensusError, PeerRefusedError
from quorumbook.node.consensus.peers.member_lists import Admission, FixedMembers
from quorumbook.node.consensus.peers.peer_dialler import PeerDialler
from quorumbook.node.consensus.peers.peer_handshake import Handshake, PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import MemberList, Message
from quorumbook.node.consensus.peers.peer_tls import (
    PeerTls,
    PeerTlsHandshake,
    channel_binding,
    explain_disconnect,
    explain_tls_failure,
    require_certificate,
)
from quorumbook.node.consensus.peers.peer_wire import PeerWire
from quorumbook.node.tls.tls_handshake import unsent

Address = tuple[str, int]
MAX_UNSENT_BYTES = 128 << 20
"""Unsent bytes at which a slow peer is disconnected. It then continues from its log."""
MAX_PENDING_CONNECTIONS = 64
"""Accepted connections that have not authenticated.

The oldest one is closed to make room for another.
"""
TLS_RECORD_BYTES = 2 << 10
"""TLS hands over only whole records. Its usual 16 KiB take longer than an election timeout on a
link of 100 kB a second."""
_CONNECT_SECONDS = 2.0
_LONG_CONNECT_SECONDS = 5.0
"""For every second attempt to open a TCP connection that gets no answer. Short attempts soon find
a peer that has returned, and long ones reach it over a slow link."""
_SILENT_LOOKS = 4
"""Checks in a row without data, after which a connection is closed."""


class PeerEvents(Protocol):
    """Receives the events of the connections. Any exception that it raises ends the process."""

    def peer_connected(self, peer: int) -> None:
        """Handle a new authenticated connection to `peer`."""

    def peer_disconnected(self, peer: int) -> None:
        """Handle the loss of that connection."""

    def message_received(self, peer: int, message: Message) -> None:
        """Handle a message from `peer`."""

    def messages_delivered(self) -> None:
        """Continue after all messages that arrived together were handled."""

    def peer_refused(self, error: ConsensusError) -> None:
        """Handle a connection that was refused, by this node or by the peer."""

    def failed(self, error: BaseException) -> None:
        """Stop the process: a handler has raised an exception."""


class PeerConnection(asyncio.Protocol):
    """One connection, before and after the handshake of the two nodes."""

    def __init__(
        self,
        transport: PeerTransport,
        peer: int | None,
        plain: asyncio.WriteTransport | None = None,
    ) -> None:
        """Dial `peer`, or listen if it is None.

        With TLS, `plain` is the buffer of the encrypted bytes.
        """
        self._owner = transport
        self._handshake: Handshake | None = Handshake(
            transport.identity, peer, transport.random_bytes
        )
        self._wire: PeerWire | None = None
        self._stream: asyncio.Transport | None = None
        self._plain = plain
        self._deadline: asyncio.TimerHandle | None = None
        self.peer = peer
        self.closed = asyncio.Event()
        self._aborted = False
        self._was_answered = False
        self._is_admitted = False
        self._silent_looks = 0

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Start the handshake and its timeout."""
        assert self._handshake is not None
        self._stream = transport  # type: ignore[assignment]
        if self._aborted:
            self.abort()
            return
        raw = transport.get_extra_info("socket")
        if raw is not None:
            raw.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._write_handshake(self._handshake.start())
        loop = asyncio.get_running_loop()
        self._deadline = loop.call_later(self._owner.handshake_seconds, self.abort)

    def _write_handshake(self, data: bytes) -> None:
        if data and self._stream is not None and not self._stream.is_closing():
            self._stream.write(data)

    def data_received(self, data: bytes) -> None:
        """Process received bytes. Anything that is not valid closes the connection."""
        self._was_answered = True
        self._silent_looks = 0
        try:
            if self._wire is None:
                data = self._shake_hands(data)
            if self._wire is not None and data:
                self._hand_over(data)
        except ConsensusError as error:
            self._refuse(error)
        except BaseException as error:  # noqa: BLE001 - a guard that raised has found a contradiction.
            self._owner.events.failed(error)

    def _shake_hands(self, data: bytes) -> bytes:
        handshake = self._handshake
        assert handshake is not None
        answer = handshake.receive(data)
        if self._plain is not None and handshake.peer is not None:
            assert self._stream is not None
            require_certificate(self._stream, handshake.peer)  # Before anything is sent to it.
        self._write_handshake(answer)
        if handshake.keys is None:
            return b""
        self.peer = handshake.peer
        self._wire = PeerWire(handshake.keys, channel_binding(self._stream))
        self._handshake = None
        self.send(self._owner.admission.first_message())  # Before any other message.
        return handshake.rest

    def _be_admitted(self, first: Message) -> None:
        """Admit the connection, unless the peer's first message shows that it does not belong."""
        assert self.peer is not None
        assert self._deadline is not None
        self._owner.admission.require_admissible(self.peer, first)
        self._deadline.cancel()
        self._is_admitted = True
        self._silent_looks = -_SILENT_LOOKS  # The peer's next message may need a whole round trip.
        self._owner.admit(self)

    def _hand_over(self, data: bytes) -> None:
        assert self._wire is not None
        assert self.peer is not None
        events = self._owner.events
        for message in self._wire.receive(data):
            if not self._is_admitted:
                self._be_admitted(message)
            if not self._owner.is_current(self):
                return
            if not isinstance(message, MemberList):
                events.message_received(self.peer, message)
        events.messages_delivered()

    def _refuse(self, error: ConsensusError) -> None:
        if self._handshake is not None:
            self._write_handshake(self._handshake.final_message)
        if isinstance(error, PeerRefusedError) or self._wire is not None:
            self._owner.events.peer_refused(error)
        if self._stream is not None:
            self._stream.close()
        self._owner.remove(self)

    def send(self, message: Message) -> None:
        """Send a message to the authenticated peer."""
        wire, stream = self._wire, self._stream
        assert wire is not None
        assert stream is not None
        if unsent(stream, self._plain) > MAX_UNSENT_BYTES:
            self.abort()
        elif stream.is_closing():
            return
        elif self._plain is None:
            stream.writelines(wire.encode_frame(message))
        else:
            frame = b"".join(wire.encode_frame(message))  # Not a TLS record for each part.
            if len(frame) <= TLS_RECORD_BYTES:
                stream.write(frame)
            else:
                stream.writelines(_records(frame))

    def take_growth(self) -> bool:
        """Return whether more of an incomplete message has arrived since the last call."""
        return self._wire is not None and self._wire.take_growth()

    def close_if_silent(self) -> None:
        """Close the connection if no byte has arrived since the last few checks.

        Checks are counted instead of timed, because a process that was suspended must first read
        what has arrived.
        """
        if self._silent_looks == _SILENT_LOOKS:
            self.abort()
        self._silent_looks += 1

    def abort(self) -> None:
        """Close without sending the remaining output."""
        self._aborted = self._was_answered = True
        if self._stream is not None:
            self._stream.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        """Report the loss to the owner."""
        del exc
        if self._deadline is not None:
            self._deadline.cancel()
        self.closed.set()
        try:
            if self._plain is not None and self.peer is not None and not self._was_answered:
                # With TLS 1.3, this is the only way for a dialer to learn that its certificate was
                # rejected.
                self._owner.events.peer_refused(explain_disconnect(self.peer))
            self._owner.remove(self)
        except BaseException as error:  # noqa: BLE001 - see data_received.
            self._owner.events.failed(error)


class PeerTransport:
    """Keeps a connection to every reachable peer, and reports changes."""

    def __init__(
        self,
        identity: PeerIdentity,
        addresses: Mapping[int, Address],
        events: PeerEvents,
        *,
        handshake_seconds: float,
        dial_seconds: float,
        silence_seconds: float,
        random_bytes: Callable[[int], bytes],
        tls: PeerTls | None = None,
        dial_back_seconds: float = 5.0,
        admission: Admission | None = None,
    ) -> None:
        """Connect `identity.node` with the nodes at the other `addresses`.

        `dialler.set_peers` changes them later.
        """
        self.identity = identity
        self.events = events
        self.handshake_seconds = handshake_seconds
        self._timed_out: set[int] = set()
        """Peers to which the last attempt to connect was a short one, and has timed out."""
        self.random_bytes = random_bytes
        self.admission = admission or FixedMembers(identity)
        self._own_address = addresses[identity.node]
        self.dialler = PeerDialler(identity.node, self, dial_seconds, dial_back_seconds)
        self.dialler.set_peers(
            {peer: [address] for peer, address in addresses.items() if peer != identity.node}
        )
        self._look_seconds = silence_seconds / _SILENT_LOOKS
        self._tls = tls
        self._connections: dict[int, PeerConnection] = {}
        self._reached: set[int] = set()
        """Peers that were admitted since the last attempt to connect to them."""
        self._pending_connections: dict[PeerConnection | PeerTlsHandshake, None] = {}
        """Oldest first."""
        self._dialled: list[PeerConnection | PeerTlsHandshake] = []
        """Connections that this node has opened, admitted or not."""
        self._server: asyncio.Server | None = None
        self._tasks: list[asyncio.Task[None]] = []

    async def start(self) -> None:
        """Listen and connect to the peers. Raises OSError if the address is in use."""
        loop = asyncio.get_running_loop()
        host, port = self._own_address
        self._server = await loop.create_server(self._accept, listening_hosts(host), port)
        self.dialler.start()
        self._tasks.append(loop.create_task(self._keep_looking()))

    def _accept(self) -> PeerConnection | PeerTlsHandshake:
        if len(self._pending_connections) >= MAX_PENDING_CONNECTIONS:
            oldest = next(iter(self._pending_connections))
            del self._pending_connections[oldest]
            oldest.abort()
        stranger = self._connection(None)
        self._pending_connections[stranger] = None
        return stranger

    def _connection(self, peer: int | None) -> PeerConnection | PeerTlsHandshake:
        if self._tls is None:
            return PeerConnection(self, peer)
        contexts = self._tls()
        context = contexts.listening if peer is None else contexts.dialling
        return PeerTlsHandshake(
            context, self.handshake_seconds, peer, self._entered, self._shut_out
        )

    def _entered(self, entrance: PeerTlsHandshake) -> PeerConnection:
        connection = PeerConnection(self, entrance.peer, entrance.plain)
        connection.closed = entrance.closed
        if entrance in self._pending_connections:
            del self._pending_connections[entrance]
            self._pending_connections[connection] = None
        return connection

    def _shut_out(self, entrance: PeerTlsHandshake, error: Exception) -> None:
        self._pending_connections.pop(entrance, None)
        entrance.closed.set()
        # Other clients that disconnect without a TLS error are not logged.
        if isinstance(error, ssl.SSLError):
            self.events.peer_refused(explain_tls_failure(entrance.peer_name, error))

    async def dial(self, peer: int, host: str, port: int) -> bool:
        """Connect and wait for the end; return whether the connection was admitted.

        Raises OSError or TimeoutError.
        """
        self._reached.discard(peer)
        is_long = peer in self._timed_out
        self._timed_out.discard(peer)
        seconds = _LONG_CONNECT_SECONDS if is_long else _CONNECT_SECONDS
        try:
            async with asyncio.timeout(min(seconds, self.handshake_seconds)):
                _stream, connection = await asyncio.get_running_loop().create_connection(
                    lambda: self._connection(peer), host, port
                )
        except TimeoutError:
            if not is_long:
                self._timed_out.add(peer)
            raise
        self._dialled = [
            *(dialled for dialled in self._dialled if not dialled.closed.is_set()),
            connection,
        ]
        await connection.closed.wait()
        return peer in self._reached

    def connection_to(self, peer: int) -> PeerConnection | None:
        """Return the connection in use for `peer`, if there is one."""
        return self._connections.get(peer)

    async def _keep_looking(self) -> None:
        """Close connections without incoming data.

        After a long network failure, TCP retries only once in two minutes, and a machine without
        power never closes its connections. A new connection works at once.
        """
        while True:
            await asyncio.sleep(self._look_seconds)
            for connection in list(self._connections.values()):
                connection.close_if_silent()

    def admit(self, connection: PeerConnection) -> None:
        """Use an authenticated connection in place of an older one of the same peer."""
        self._pending_connections.pop(connection, None)
        peer = connection.peer
        assert peer is not None
        self._reached.add(peer)
        older = self._connections.pop(peer, None)
        if older is not None:
            self.events.peer_disconnected(peer)
            older.abort()
        self._connections[peer] = connection
        self.events.peer_connected(peer)

    def is_current(self, connection: PeerConnection) -> bool:
        """Return whether this connection is the one in use for its peer."""
        return connection.peer is not None and self._connections.get(connection.peer) is connection

    def remove(self, connection: PeerConnection) -> None:
        """Remove a connection that is closed or closing."""
        self._pending_connections.pop(connection, None)
        if self.is_current(connection):
            assert connection.peer is not None
            del self._connections[connection.peer]
            self.events.peer_disconnected(connection.peer)

    def send(self, peer: int, message: Message) -> None:
        """Send `message` if `peer` is connected, else drop it."""
        connection = self._connections.get(peer)
        if connection is not None:
            connection.send(message)

    def still_arriving(self) -> list[int]:
        """Return the peers of which more of an incomplete message has come since the last call."""
        return [peer for peer, connection in self._connections.items() if connection.take_growth()]

    @property
    def connected(self) -> list[int]:
        """The peers connected now."""
        return sorted(self._connections)

    async def stop(self) -> None:
        """Stop listening and connecting, and close all connections."""
        if self._server is not None:
            self._server.close()  # First: a connection that it accepts later would stay open.
        for task in self._tasks:
            task.cancel()
        await self.dialler.stop()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await _abort_all([*self._connections.values(), *self._pending_connections])
        await _abort_all(
            [connection for connection in self._dialled if not connection.closed.is_set()]
        )
        if self._server is not None:
            await self._server.wait_closed()


def _records(frame: bytes) -> list[memoryview]:
    """Return `frame` in parts, of which the TLS transport makes one record each."""
    view = memoryview(frame)
    return [view[at : at + TLS_RECORD_BYTES] for at in range(0, len(frame), TLS_RECORD_BYTES)]


async def _abort_all(connections: list[PeerConnection | PeerTlsHandshake]) -> None:
    for connection in connections:
        connection.abort()
    for connection in connections:
        await connection.closed.wait()
