"""Visitors and viewers that cost this process little, so that it can overload a web process."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import ExitStack, asynccontextmanager
from functools import partial
from ipaddress import IPv4Network
from typing import Final

from picows import WSFrame, WSListener, WSMsgType, WSTransport, ws_connect

from tests.benchmarks.crowd import visit
from tests.benchmarks.crowd.size import CARDS, Size

_HEADERS: Final = "Accept: application/json\r\nAccept-Encoding: gzip, deflate, br, zstd\r\n"
_SECONDS_MAX: Final = 300.0


def requests_of(size: Size, visitor: int) -> list[str]:
    """Return the addresses of a visit. Visitors take the events of the front page in turn."""
    began_ms, now_ms = size.began_ns // 10**6, time.time_ns() // 10**6
    return visit.front_requests() + visit.event_requests(1 + visitor % CARDS, began_ms, now_ms)


def _request(text: str, headers: str, port: int) -> bytes:
    """Return a GET, or a POST if a body follows the address."""
    path, _, body = text.partition(" ")
    if body:
        headers += f"Origin: http://127.0.0.1:{port}\r\nContent-Type: application/json\r\n"
        headers += f"Content-Length: {len(body)}\r\n"
    return f"{'POST' if body else 'GET'} {path} HTTP/1.1\r\n{headers}\r\n{body}".encode()


class Answers:
    """Sends requests, and counts their answers."""

    def __init__(self) -> None:
        """Start with none."""
        self.statuses: Counter[int] = Counter()
        self.api_bytes = 0
        self._addresses = IPv4Network("10.0.0.0/8").hosts()

    async def get(self, port: int, paths: Iterable[str], cookie: str = "") -> None:
        """Get one address after the other, on a new connection. A refused page ends that."""
        own = f"Host: 127.0.0.1:{port}\r\nX-Forwarded-For: {next(self._addresses)}\r\n"
        own += f"Cookie: {cookie}\r\n" if cookie else ""
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        try:
            for path in paths:
                writer.write(_request(path, own + _HEADERS, port))
                head = (await reader.readuntil(b"\r\n\r\n")).lower()
                length = int(head.partition(b"content-length:")[2].partition(b"\r")[0])
                await reader.readexactly(length)
                status = int(head[9:12])
                self.statuses[status] += 1
                self.api_bytes += length if path.startswith("/v1/") else 0
                if b"connection: close" in head or (path == "/" and status != 200):
                    return
        finally:
            writer.close()

    def require_success(self) -> None:
        """Fail unless all answers were successes."""
        assert set(self.statuses) == {200}, self.statuses


class Viewer(WSListener):
    """Watches prices, and counts their updates."""

    def __init__(self, messages: Sequence[str]) -> None:
        """Send each of these messages when the one before has its answer."""
        self._unsent = [*messages]
        self.is_served: Final = asyncio.Event()
        """Set when the last one has."""
        self.updates = 0
        self.is_closed = False

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Send the first message."""
        transport.send(WSMsgType.TEXT, self._unsent.pop(0).encode())

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Take a batch."""
        if b'"snapshot"' not in frame.get_payload_as_bytes():  # A changed ticker is one, too.
            return
        if self._unsent:
            transport.send(WSMsgType.TEXT, self._unsent.pop(0).encode())
        elif self.is_served.is_set():
            self.updates += 1
        else:
            self.is_served.set()

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """Note the end."""
        del transport
        self.is_closed = True


@asynccontextmanager
async def viewing(port: int, pages: Sequence[Sequence[str]]) -> AsyncIterator[list[Viewer]]:
    """Open a stream for each list of messages, and wait for their answers."""
    viewers, url = [Viewer(one) for one in pages], f"ws://127.0.0.1:{port}/v1/stream"
    with ExitStack() as ending:
        for viewer in viewers:
            transport, _ = await ws_connect(
                partial(_itself, viewer), url, websocket_handshake_timeout=_SECONDS_MAX
            )
            ending.callback(transport.disconnect, graceful=False)
        for viewer in viewers:
            await asyncio.wait_for(viewer.is_served.wait(), _SECONDS_MAX)
        yield viewers
        assert not any(one.is_closed for one in viewers)


def _itself(viewer: Viewer) -> Viewer:
    return viewer
