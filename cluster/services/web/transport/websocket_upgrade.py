"""Hands an HTTP connection over to picows, which serves WebSockets faster than uvicorn does.

It relies on classes of uvicorn and picows that are not public. The tests of the streams notice a
change.
"""

import asyncio
import logging
from base64 import b64decode
from collections.abc import Callable, Mapping
from copy import copy
from typing import Final

from picows import WSAutoPingStrategy, WSListener, WSUpgradeRequest, WSUpgradeResponseWithListener
from picows.picows import WSProtocol  # type: ignore[attr-defined] # its types leave it out

from quorumbook.cluster.services.web.transport.fairness.connections import Connections, Slot
from quorumbook.cluster.services.web.transport.fairness.throttled_input import ThrottledInput
from quorumbook.cluster.services.web.transport.http.fragments import message_limit
from quorumbook.cluster.services.web.transport.http.problems import Problem

VERSION: Final = b"13"
Accept = Callable[[WSUpgradeRequest, str], WSListener | WSUpgradeResponseWithListener]
"""Returns what handles a WebSocket, from its request and the client's address."""
_HANDSHAKE: Final = (
    b"GET / HTTP/1.1\r\nupgrade: websocket\r\nconnection: upgrade\r\n"
    b"sec-websocket-version: 13\r\nsec-websocket-key: %b\r\n\r\n"
)
"""All that picows sees of a request. It rejects valid ones, such as Firefox's, whose `Connection`
is `keep-alive, Upgrade`."""
_KEY_SIZE: Final = 16
_UPGRADE_SECONDS: Final = 5.0
_PING_SECONDS: Final = 20.0
_READ_BUFFER_BYTES: Final = 4_096
_PIECE_BYTES: Final = 512
"""So much input holds 85 frames at most."""
_logger: Final = logging.getLogger("quorumbook.web.stream")


class WebSocketProtocol(asyncio.Protocol):
    """Stands between the socket and picows, which gets input only within the client's share."""

    _picows: WSProtocol

    def __init__(self, transport: asyncio.Transport, slot: Slot, clients: Connections) -> None:
        """Take over the place that the HTTP connection had in its client's quota."""
        self._transport = transport
        self._clients = clients
        self.slot: Final = slot
        self.input: Final = ThrottledInput(transport, slot, self._feed, _PIECE_BYTES)
        slot.is_idle = bool  # Always false. The HTTP protocol must not stay in memory for it.

    def take_over(
        self, key: bytes, target: bytes, headers: Mapping[bytes, bytes], accept: Accept, hop: str
    ) -> None:
        """Answer a handshake whose key was checked."""

        def listener(handshake: WSUpgradeRequest) -> WSListener | WSUpgradeResponseWithListener:
            request = copy(handshake)
            request.path, request.headers = target, type(handshake.headers)()
            for name, value in headers.items():
                request.headers.add(name.decode("latin-1"), value.decode("latin-1"))
            return accept(request, hop)

        self._picows = WSProtocol(
            host_port=None,
            ws_path=None,
            is_client_side=False,
            ws_listener_factory=listener,
            logger=_logger,
            disconnect_on_exception=True,
            websocket_handshake_timeout=_UPGRADE_SECONDS,
            enable_auto_ping=True,
            auto_ping_idle_timeout=_PING_SECONDS,
            auto_ping_reply_timeout=_PING_SECONDS,
            auto_ping_strategy=WSAutoPingStrategy.PING_WHEN_IDLE,
            enable_auto_pong=False,  # The listener answers pings, and counts them.
            max_frame_size=message_limit(target),
            extra_headers=None,
            read_buffer_init_size=_READ_BUFFER_BYTES,
        )
        self._picows.connection_made(self._transport)
        self._transport.set_protocol(self)
        self._feed(_HANDSHAKE % key)

    def data_received(self, data: bytes) -> None:
        """Parse frames when it is the client's turn."""
        if data:
            self.input.add(data)

    def connection_lost(self, exc: Exception | None) -> None:
        """Give the connection's place back."""
        self.input.end()
        self._clients.release(self.slot)
        self._picows.connection_lost(exc)

    def pause_writing(self) -> None:
        """Tell the listener that the client reads too slowly."""
        self._picows.pause_writing()

    def resume_writing(self) -> None:
        """Tell the listener that the client reads again."""
        self._picows.resume_writing()

    def _feed(self, data: bytes) -> None:
        while data and not self._transport.is_closing():
            room = self._picows.get_buffer(len(data))
            size = min(len(room), len(data))
            room[:size] = data[:size]
            self._picows.buffer_updated(size)
            data = data[size:]


def checked_key(headers: Mapping[bytes, bytes]) -> bytes:
    """Return the key of a handshake. Raises Problem if the handshake is not valid."""
    if headers.get(b"sec-websocket-version") not in {VERSION, b"8", b"7"}:  # Same frames in all.
        raise Problem(426, "websocket_version_invalid", "send Sec-WebSocket-Version: 13")
    key = headers.get(b"sec-websocket-key", b"")
    try:
        is_valid = len(b64decode(key, validate=True)) == _KEY_SIZE
    except ValueError:
        is_valid = False
    if not is_valid:
        raise Problem(400, "websocket_key_invalid", "Sec-WebSocket-Key is 16 bytes in base64")
    return key
