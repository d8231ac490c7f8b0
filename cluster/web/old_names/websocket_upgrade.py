"""Hands an HTTP connection over to picows as version 0.4.0 did, without a client's quota."""

import asyncio
import logging
from collections.abc import Mapping
from copy import copy
from typing import Final

from picows import WSAutoPingStrategy, WSListener, WSUpgradeRequest, WSUpgradeResponseWithListener
from picows.picows import WSProtocol  # type: ignore[attr-defined] # its types leave it out

from quorumbook.cluster.web.http.fragments import MESSAGE_BYTES_MAX
from quorumbook.cluster.web.websocket_upgrade import VERSION, Accept, checked_key

__all__ = ["VERSION", "Accept", "hand_over"]

_HANDSHAKE: Final = (
    b"GET / HTTP/1.1\r\nupgrade: websocket\r\nconnection: upgrade\r\n"
    b"sec-websocket-version: 13\r\nsec-websocket-key: %b\r\n\r\n"
)
"""All that picows sees of a request. It rejects valid ones, such as Firefox's, whose `Connection`
is `keep-alive, Upgrade`."""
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
    data = _HANDSHAKE % checked_key(headers) + rest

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
