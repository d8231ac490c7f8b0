"""RFC 6455 on every WebSocket."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from websockets.frames import Close, Frame, Opcode

from quorumbook.cluster.services.web.transport.http.fragments import message_limit
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_http_protocol import Connection, connected

pytestmark = pytest.mark.integration
PINGS = {
    "/v1/stream": (b'{"op": "ping"}', b'{"type":"pong"}'),
    "/polymarket/ws/market": (b"PING", b"PONG"),
    "/polymarket/ws/user": (b"PING", b"PONG"),
}
HANDSHAKE = (
    "GET {path} HTTP/1.1\r\nHost: x\r\nConnection: keep-alive, Upgrade\r\nUpgrade: WebSocket\r\n"
    "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
    "Sec-WebSocket-Extensions: permessage-deflate\r\nCookie: other={cookie}\r\n\r\n"
)
"""With the `Connection` of Firefox."""
every_socket = pytest.mark.parametrize("path", PINGS)


def frame(opcode: Opcode, data: bytes, *, fin: bool = True) -> bytes:
    """Return a client's frame."""
    return Frame(opcode, data, fin).serialize(mask=True)


@contextmanager
def opened(venue: Venue, path: str) -> Iterator[Connection]:
    """Open a WebSocket for sending raw frames."""
    with connected(venue.url) as connection:
        connection.socket.sendall(HANDSHAKE.format(path=path, cookie="a" * 20_000).encode())
        assert connection.head()[0] == 101
        yield connection


def next_frame(connection: Connection) -> tuple[int, bytes]:
    """Return the opcode and payload of the next short frame, skipping heartbeats."""
    while True:
        first, size = connection.input.read(2)
        payload = connection.input.read(
            size if size < 126 else int.from_bytes(connection.input.read(2))
        )
        if b"heartbeat" not in payload:
            return first & 0x0F, payload


@every_socket
def test_fragments_are_joined_with_control_frames_between_them(venue: Venue, path: str) -> None:
    """A fragment may be empty. The closing handshake ends the connection."""
    ping, pong = PINGS[path]
    with opened(venue, path) as connection:
        for _ in range(2):
            connection.socket.sendall(
                frame(Opcode.TEXT, ping[:2], fin=False)
                + frame(Opcode.PING, b"here?")
                + frame(Opcode.CONT, b"", fin=False)
                + frame(Opcode.PONG, b"unasked")
                + frame(Opcode.CONT, ping[2:])
            )
            assert next_frame(connection) == (Opcode.PONG, b"here?")
            assert next_frame(connection) == (Opcode.TEXT, pong)
        connection.socket.sendall(frame(Opcode.CLOSE, Close(4_000, "done").serialize()))
        assert next_frame(connection) == (Opcode.CLOSE, Close(1_000, "").serialize())
        assert connection.input.read() == b""


@pytest.mark.parametrize("path", list(PINGS)[:2])
def test_invalid_message_gets_one_error_and_the_connection_stays_open(
    venue: Venue, path: str
) -> None:
    # Deep JSON, a character that is split between fragments, and binary fragments.
    ping, pong = PINGS[path]
    with opened(venue, path) as connection:
        for message in (
            frame(Opcode.TEXT, b'{"other":' + b"[" * 30_000),
            frame(Opcode.TEXT, b"\xc3", fin=False) + frame(Opcode.CONT, b"\xa4"),
            frame(Opcode.BINARY, b"\xff", fin=False) + frame(Opcode.CONT, b"\xff"),
        ):
            connection.socket.sendall(message + frame(Opcode.TEXT, ping))
            assert json.loads(next_frame(connection)[1])["type"] == "error"
            assert next_frame(connection) == (Opcode.TEXT, pong)


@every_socket
def test_protocol_violation_closes_the_connection_with_the_matching_code(
    venue: Venue, path: str
) -> None:
    """The message size limit also applies to fragmented messages."""
    begun, half = frame(Opcode.TEXT, b"{", fin=False), b" " * (message_limit(path.encode()) // 2)
    for frames, code in (
        (frame(Opcode.CONT, b"{}"), 1_002),
        (begun + frame(Opcode.TEXT, b"{}"), 1_002),
        (b"\xc1" + frame(Opcode.TEXT, b"{}")[1:], 1_002),  # Compressed, which was not agreed.
        (Frame(Opcode.TEXT, b"{}").serialize(mask=False), 1_002),
        (frame(Opcode.CLOSE, (5_000).to_bytes(2)), 1_002),
        (begun + frame(Opcode.CONT, b"\xff"), 1_007),
        (begun + 2 * frame(Opcode.CONT, half, fin=False), 1_009),
    ):
        with opened(venue, path) as connection:
            connection.socket.sendall(frames)
            opcode, payload = next_frame(connection)
        assert (opcode, int.from_bytes(payload[:2])) == (Opcode.CLOSE, code)


def test_invalid_handshake_is_refused_with_a_reason(venue: Venue) -> None:
    """The response to an unsupported version names the supported one."""
    handshake = HANDSHAKE.format(path="/v1/stream", cookie="").encode()
    with connected(venue.url) as connection:
        connection.socket.sendall(handshake.replace(b"Version: 13", b"Version: 99"))
        status, headers = connection.head()
        assert (status, headers["sec-websocket-version"]) == (426, "13")
    with connected(venue.url) as connection:
        _, answer = connection.answer(handshake.replace(b"AA==", b""))
        assert answer["code"] == "websocket_key_invalid"
