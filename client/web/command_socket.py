"""One connection for ordered commands: it signs them, and gives each message a lifetime."""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from typing import Final, Self

import msgspec
from websockets.asyncio.client import ClientConnection
from websockets.asyncio.connection import broadcast
from websockets.exceptions import InvalidHeader, InvalidStatus, WebSocketException
from websockets.protocol import State

from quorumbook.client.web.api_errors import ApiError, Json, error_of
from quorumbook.client.web.requests import REQUEST_SECONDS, ApiKey, signed_headers
from quorumbook.client.web.streams import as_api_error, open_socket
from quorumbook.config import chance
from quorumbook.config.outgoing.messages import shown
from quorumbook.config.outgoing.retries import PASSING_STATUSES, retry_after_s

MESSAGE_BYTES_MAX: Final = 100_000
"""Of the commands in one message. The server takes 128 KiB."""
_COMMANDS_MAX: Final = 100
_SILENT_CHECKS: Final = 2
"""In a row. One alone may only show that this program has paused."""
_CONTENT: Final = b'{"round":%d,"not_after":%d,"look_up":%b,"commands":[%b]}'
_ENVELOPE: Final = b'{"op":"commands","signature":"%b","content":%b}'
_CONNECT_AGAIN: Final = frozenset({"login_required", "signature_reused"})
"""The server could not check the key in time."""
_SERVER_ERROR: Final = 500


class NoSocketError(ApiError):
    """The site gives this client no ordered connection, but may answer its HTTP requests."""


class _Message(msgspec.Struct):
    type: str
    id: int | None = None
    data: Json | None = None
    time: int = 0
    code: str = ""
    message: str = ""


_decode: Final = msgspec.json.Decoder(list[_Message] | _Message).decode


class CommandSocket:
    """A connection that the server has accepted for commands."""

    def __init__(self, socket: ClientConnection, key: ApiKey | None, signature: str) -> None:
        """`signature` is that of the handshake."""
        self._socket, self._key, self._signature = socket, key, signature
        self._loop = asyncio.get_running_loop()
        self._count = self._silent_checks = 0
        self._clock_offset = 0.0
        """The server's time less ours. It is never too high, because each reading comes late."""
        self.round_trip_seconds = 0.0

    @classmethod
    async def open(cls, url: str, key: ApiKey | None) -> Self:
        """Return a connection that may trade. Raises ApiError."""
        target = f"/v1/stream?nonce={chance.new_uuid()}&ordered=true"
        headers = signed_headers(key, "GET", target, b"")
        try:
            socket = await open_socket(url, target, headers)
            try:
                opened = cls(socket, key, headers.get("X-Signature", ""))
                async with asyncio.timeout(REQUEST_SECONDS):
                    await opened._begin(url)
            except BaseException:
                socket.transport.abort()
                raise
        except (OSError, WebSocketException, msgspec.DecodeError) as cause:
            raise _error_of_opening(cause, url) from None
        return opened

    async def _begin(self, url: str) -> None:
        began = self._loop.time()
        await self._socket.send('{"op":"begin","id":0}')
        while True:
            for message in await self._receive():
                if message.type == "error":
                    raise _refusal_of(message, url)
                if message.data is None:
                    continue
                if (error := error_of(message.data)) is None:
                    self.round_trip_seconds = self._loop.time() - began
                    self._set_clock(message.data["time"])
                    return
                if message.data.get("field") == "op":
                    raise _too_old(url)
                if error.code in _CONNECT_AGAIN and self._key is not None:
                    error.status = "refused"
                raise error

    async def _receive(self) -> list[_Message]:
        found = _decode(await self._socket.recv(decode=False))
        self._silent_checks = 0
        return found if isinstance(found, list) else [found]

    def _set_clock(self, milliseconds: int) -> None:
        self._clock_offset = milliseconds / 1_000 - self._loop.time()

    async def read(self, take_answer: Callable[[int, Json], None]) -> None:
        """Pass each answer on with its command's ID, and return when the connection has ended."""
        try:
            while True:
                for message in await self._receive():
                    if message.data is not None and message.id is not None:
                        take_answer(message.id, message.data)
                    elif message.type == "heartbeat":
                        self._set_clock(message.time)
        except OSError, WebSocketException, msgspec.DecodeError:
            return
        finally:
            self.abort()

    @property
    def is_open(self) -> bool:
        """Whether a message can still leave."""
        return self._socket.state is State.OPEN and not self._socket.transport.is_closing()

    def check_silence(self) -> None:
        """End a connection without heartbeats. Call this less often than they come."""
        self._silent_checks += 1
        if self._silent_checks > _SILENT_CHECKS:
            self.abort()

    def send(
        self, commands: Sequence[bytes], round_number: int, expires_at: float, *, look_up: bool
    ) -> None:
        """Send commands that the server passes on only until a time of the event loop."""
        not_after = int((expires_at + self._clock_offset) * 1_000)
        for some in _in_messages(commands):
            terms = (round_number, not_after, b"true" if look_up else b"false", b",".join(some))
            content, signature = _CONTENT % terms, ""
            self._count += 1
            if self._key is not None:
                signature = self._key.sign(f"{self._signature} {self._count}\n".encode() + content)
            # Unlike `send`, this writes at once. Only so many commands are in flight.
            broadcast([self._socket], (_ENVELOPE % (signature.encode(), content)).decode())

    def abort(self) -> None:
        """End the connection at once."""
        self._socket.transport.abort()


def _in_messages(commands: Sequence[bytes]) -> Iterator[Sequence[bytes]]:
    first = size = 0
    for at, command in enumerate(commands):
        size += len(command)
        if size > MESSAGE_BYTES_MAX or at - first == _COMMANDS_MAX:
            yield commands[first:at]
            first, size = at, len(command)
    yield commands[first:]


def _too_old(url: str) -> NoSocketError:
    message = (
        f"{shown(url)} is older than this client, and takes no ordered commands. Ask its operator "
        "to upgrade it, or install the client of Quorumbook 0.9.0"
    )
    return NoSocketError("rejected", "server_too_old", message)


def _refusal_of(message: _Message, url: str) -> ApiError:
    """Return why the server is about to close a new connection."""
    kind = NoSocketError if message.code == "too_many_connections" else ApiError
    status = "refused" if kind is NoSocketError else "rejected"
    return kind(status, message.code, f"{shown(url)}: {message.message}")


def _error_of_opening(cause: Exception, url: str) -> ApiError:
    if isinstance(cause, InvalidStatus):
        status = cause.response.status_code
        if status in PASSING_STATUSES or status >= _SERVER_ERROR:
            kind = ApiError if status >= _SERVER_ERROR else NoSocketError
            error = kind("refused", "exchange_unreachable", f"{shown(url)} answers HTTP {status}")
            error.wait_seconds = retry_after_s(cause.response.headers) or 0
            return error
        return _refused_by_proxy(url, f"HTTP {status}")
    if isinstance(cause, InvalidHeader | msgspec.DecodeError):
        return _refused_by_proxy(url, "no WebSocket of the web API")
    error = as_api_error(cause, url)
    is_silent = isinstance(cause, TimeoutError)  # Some proxies swallow a WebSocket's handshake.
    return NoSocketError(error.status, error.code, str(error)) if is_silent else error


def _refused_by_proxy(url: str, reason: str) -> NoSocketError:
    message = (
        f"orders need a WebSocket, but {shown(url)}/v1/stream answers with {reason}. Check the "
        "address, and let each proxy on the way pass WebSockets (the header Upgrade)"
    )
    return NoSocketError("rejected", "websocket_refused", message)
