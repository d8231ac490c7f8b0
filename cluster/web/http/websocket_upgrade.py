"""Hands an HTTP connection over to picows, which serves WebSockets faster than uvicorn does."""

import asyncio
import logging
from base64 import b64decode
from collections.abc import Callable, Mapping
from copy import copy
from typing import Final

from picows import WSAutoPingStrategy, WSListener, WSUpgradeRequest, WSUpgradeResponseWithListener
from picows.picows import WSProtocol  # type: ignore[attr-defined] # its types leave it out

from quorumbook.cluster.web.http.fragments import MESSAGE_BYTES_MAX
from quorumbook.cluster.web.http.problems import Problem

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
_logger: Final = logging.getLogger("quorumbook.web.stream")


def hand_over(
    transport: asyncio.Transport,
    target: bytes,
    headers: Mapping[bytes, bytes],
    rest: bytes,
    accept: Accept,
    peer: str,
) -> None:
    """Answer a handshake; `rest` is what came after it. Raises Problem if it is not valid."""
    data = _HANDSHAKE % _checked_key(headers) + rest

    def listener(handshake: WSUpgradeRequest) -> WSListener | WSUpgradeResponseWithListener:
        request = copy(handshake)
        request.path, request.headers = target, type(handshake.headers)()
        for name, value in headers.items():
            request.headers.add(name.decode("latin-1"), value.decode("latin-1"))
        return accept(request, peer)

    protocol = WSProtocol(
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
        enable_auto_pong=True,
        max_frame_size=MESSAGE_BYTES_MAX,
        extra_headers=None,
        read_buffer_init_size=_READ_BUFFER_BYTES,
    )
    transport.pause_reading()  # A protocol of the other kind takes over.
    protocol.connection_made(transport)
    transport.set_protocol(protocol)
    transport.resume_reading()
    while data and not transport.is_closing():
        room = protocol.get_buffer(len(data))
        size = min(len(room), len(data))
        room[:size] = data[:size]
        protocol.buffer_updated(size)
        data = data[size:]


def _checked_key(headers: Mapping[bytes, bytes]) -> bytes:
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
