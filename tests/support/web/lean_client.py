"""An HTTP and WebSocket client for load, which binds to any loopback address and costs little."""

import asyncio
import json
import ssl
from typing import Final, Self

from tests.support.web.browser import Answer, Browser

HOST: Final = "127.0.0.1"
PING: Final = b"\x89\x80\0\0\0\0"
"""A masked frame without a payload."""
UPGRADE: Final = {
    "Upgrade": "websocket",
    "Connection": "Upgrade",
    "Sec-WebSocket-Version": "13",
    "Sec-WebSocket-Key": "A" * 22 + "==",
}


def text_frame(content: bytes) -> bytes:
    """Return a client's frame. Its mask is zero, which leaves the content as it is."""
    size = len(content)
    if size < 126:
        return bytes([0x81, 0x80 | size]) + bytes(4) + content
    return (
        (b"\x81\xfe" + size.to_bytes(2) if size < 1 << 16 else b"\x81\xff" + size.to_bytes(8))
        + bytes(4)
        + content
    )


class Connection:
    """One connection to a web process on this machine. Its methods raise OSError and EOFError."""

    def __init__(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, port: int
    ) -> None:
        """Use streams that are open."""
        self.reader = reader
        self.writer = writer
        self._host = f"{HOST}:{port}"
        self.user = Browser("")
        """Whose key or cookie requests have."""

    @classmethod
    async def open(
        cls,
        port: int,
        source: str = HOST,
        user: Browser | None = None,
        trust: ssl.SSLContext | None = None,
    ) -> Self:
        """Connect from a loopback address. With `trust`, use TLS and the name localhost."""
        assert source.startswith("127.")
        name = "localhost" if trust else None
        streams = await asyncio.open_connection(
            HOST, port, local_addr=(source, 0), limit=1 << 20, ssl=trust, server_hostname=name
        )
        connection = cls(*streams, port)
        connection.user = user or connection.user
        return connection

    def request(
        self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None
    ) -> bytes:
        """Return a request. A body of bytes is sent as it is, and any other as JSON."""
        content = body if isinstance(body, bytes) else b"" if body is None else _json(body)
        sent = {"Host": self._host, "Content-Type": "application/json", **(headers or {})}
        if self.user.key:
            sent |= self.user.signature(method, path, content)
        elif self.user.cookie:
            sent |= {"Cookie": self.user.cookie, "X-CSRF-Token": self.user.token}
        if content:
            sent["Content-Length"] = str(len(content))
        lines = "".join(f"{name}: {value}\r\n" for name, value in sent.items())
        return f"{method} {path} HTTP/1.1\r\n{lines}\r\n".encode() + content

    async def ask(
        self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None
    ) -> Answer:
        """Send a request, and return its answer."""
        self.writer.write(self.request(method, path, body, headers))
        return await self.answer()

    async def answer(self) -> Answer:
        """Return the next answer."""
        first, *lines = (await self.reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
        headers = {one.partition(":")[0].lower(): one.partition(":")[2].strip() for one in lines}
        content = await self.reader.readexactly(int(headers.get("content-length", 0)))
        return Answer(int(first.split()[1]), headers, content)

    async def upgrade(self, path: str = "/v1/stream") -> Answer:
        """Ask for a WebSocket. The status is 101 if it is one now."""
        return await self.ask("GET", path, None, UPGRADE)

    async def frame(self) -> tuple[int, bytes]:
        """Return the opcode and the payload of the next frame."""
        first, size = await self.reader.readexactly(2)
        if size >= 126:
            size = int.from_bytes(await self.reader.readexactly(2 if size == 126 else 8))
        return first & 0xF, await self.reader.readexactly(size)

    def close(self) -> None:
        """Drop the connection."""
        self.writer.transport.abort()


def _json(body: object) -> bytes:
    return json.dumps(body, separators=(",", ":")).encode()
