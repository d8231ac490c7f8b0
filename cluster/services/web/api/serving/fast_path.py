"""The fast path: orders and the reads of visitors go to their endpoint without ASGI.

Only the transport differs from the ordinary path. `Endpoint.answer` makes every check for both.
"""

import asyncio
import re
from collections.abc import Callable, Iterable, Mapping
from http import HTTPStatus
from typing import Any, Final, Protocol

from starlette.convertors import Convertor
from starlette.routing import compile_path

from quorumbook.cluster.services.web.api.serving.endpoint import (
    HEADERS,
    Endpoint,
    Headers,
    headers_for,
)
from quorumbook.cluster.services.web.api.serving.routing import route_path
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.fairness.shares import Share

BODY_BYTES_MAX: Final = 1 << 16
"""Longer bodies take the ordinary path, which has flow control and the limit."""
_UNUSUAL: Final = frozenset({b"expect", b"transfer-encoding"})
"""Headers that uvicorn acts on."""
_NO_PARAMETERS: Final[Mapping[str, Any]] = {}
_Pattern = tuple[re.Pattern[str], dict[str, Convertor[Any]], Endpoint]


def _lines(headers: Headers) -> bytes:
    return b"".join([b"%b: %b\r\n" % one for one in headers])


_STATUS_LINES: Final = {
    one.value: f"HTTP/1.1 {one.value} {one.phrase}\r\n".encode() for one in HTTPStatus
}


class Connection(Protocol):
    """The HTTP connection of a request."""

    transport: asyncio.Transport
    tasks: set[asyncio.Task[None]]
    """A server that stops waits for these."""
    hop: str

    def on_fast_response(self) -> None:
        """Go on with the next request."""


class FastPath:
    """Chooses the requests that take the fast path, and writes their responses."""

    def __init__(
        self, endpoints: Iterable[Endpoint], server_headers: Callable[[], Headers]
    ) -> None:
        """`server_headers` returns those of every response, as a new list when they change."""
        self._fixed: dict[tuple[bytes, bytes], Endpoint] = {}
        self._patterns: dict[bytes, list[_Pattern]] = {}
        for one in endpoints:
            method, path = one.operation.method.encode(), one.operation.path
            if "{" in path:
                pattern, _, convertors = compile_path(route_path(path))
                self._patterns.setdefault(method, []).append((pattern, convertors, one))
            else:
                self._fixed[method, path.encode()] = one
        self._server_headers = server_headers
        self._written_headers: Headers | None = None
        self._header_lines = b""

    def take(self, method: bytes, target: bytes, headers: dict[bytes, bytes]) -> FastCycle | None:
        """Return what answers a request; None if it takes the ordinary path."""
        if not _UNUSUAL.isdisjoint(headers):
            return None
        if b"origin" in headers and headers.get(b"sec-fetch-site") != b"same-origin":
            return None  # The CORS middleware may have to add its headers.
        if int(headers.get(b"content-length", 0)) > BODY_BYTES_MAX:
            return None
        endpoint = self._fixed.get((method, target))
        if endpoint is not None:
            return FastCycle(self, endpoint, target, _NO_PARAMETERS, headers)
        if b"#" in target:
            return None
        path = target.partition(b"?")[0]
        endpoint = self._fixed.get((method, path))
        if endpoint is not None:
            return FastCycle(self, endpoint, target.removesuffix(b"?"), _NO_PARAMETERS, headers)
        if b"%" in path or not path.isascii():
            return None
        for pattern, convertors, endpoint in self._patterns.get(method, ()):
            if found := pattern.match(path.decode()):
                values = {name: one.convert(found[name]) for name, one in convertors.items()}
                return FastCycle(self, endpoint, target.removesuffix(b"?"), values, headers)
        return None

    def response(self, status: int, content: bytes, extra: Headers) -> bytes:
        """Return a whole response."""
        common = self._server_headers()
        if extra:
            head = _lines([*common, *headers_for(status, content, extra)])
            return b"%b%b\r\n%b" % (_STATUS_LINES[status], head, content)
        if common is not self._written_headers:
            self._written_headers, self._header_lines = common, _lines([*common, *HEADERS])
        parts = (_STATUS_LINES[status], self._header_lines, len(content), content)
        return b"%b%bcontent-length: %d\r\n\r\n%b" % parts


class FastCycle:
    """One request and its response.

    It takes the place of uvicorn's RequestResponseCycle, and has the attributes by which uvicorn
    queues pipelined requests behind it, notes a disconnect and shuts down.
    """

    message_event: Final = asyncio.Event()
    """uvicorn sets it. Nobody waits for it: the task starts when the body is whole."""

    def __init__(
        self,
        path: FastPath,
        endpoint: Endpoint,
        target: bytes,
        parameters: Mapping[str, Any],
        headers: dict[bytes, bytes],
    ) -> None:
        """Begin without a body."""
        self._path = path
        self._endpoint = endpoint
        self._target = target
        self._parameters = parameters
        self._headers = headers
        self.body: list[bytes] = []
        self.keep_alive = self.more_body = True
        self.disconnected = self.response_started = self.response_complete = False

    def start(self, connection: Connection, share: Share, loop: asyncio.AbstractEventLoop) -> None:
        """Answer, now that the body is whole. `share` is that of the client's address."""
        self.more_body = False
        meter = Meter(share)
        work = meter.run(self._answer(connection, meter))
        self._task = asyncio.Task(work, loop=loop, name="request")
        connection.tasks.add(self._task)

    async def _answer(self, connection: Connection, meter: Meter) -> None:
        endpoint, transport, body = self._endpoint, connection.transport, b"".join(self.body)
        extra: Headers = []
        try:
            status, content = await endpoint.answer(
                self._target, self._parameters, self._headers, body, connection.hop, extra
            )
            if not meter.had_turn:
                await meter.turn_before_answer()
        except BaseException:
            transport.close()  # The server stops. Without an answer, the outcome is unknown.
            raise
        finally:
            meter.is_open = False
            connection.tasks.discard(self._task)  # A callback would cost one more step of the loop.
            del self._task
        endpoint.services.counters.fast_requests += 1
        self.response_started = self.response_complete = True
        if self.disconnected or transport.is_closing():
            return
        if self.keep_alive:
            transport.write(self._path.response(status, content, extra))
            connection.on_fast_response()
        else:
            transport.write(self._path.response(status, content, [*extra, _CLOSE]))
            transport.close()


_CLOSE: Final = (b"connection", b"close")
