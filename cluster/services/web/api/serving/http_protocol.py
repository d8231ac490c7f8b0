"""HTTP connections: uvicorn's, with limits on sizes and times, and a handover for WebSockets.

Plain orders and the reads of visitors bypass uvicorn's ASGI: see `fast_path`.
"""

import asyncio
from collections.abc import Callable, Mapping, Sized
from functools import partial
from http import HTTPStatus
from typing import ClassVar, Final, NamedTuple

import httptools
import msgspec
from uvicorn.protocols.http.flow_control import FlowControl
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

from quorumbook.cluster.services.web.api.serving.fast_path import FastCycle, FastPath
from quorumbook.cluster.services.web.api.serving.request_input import ESCAPES_MAX
from quorumbook.cluster.services.web.transport.fairness.connections import Connections, Slot
from quorumbook.cluster.services.web.transport.fairness.metering import HANDSHAKE_SECONDS
from quorumbook.cluster.services.web.transport.fairness.shares import Share
from quorumbook.cluster.services.web.transport.fairness.throttled_input import ThrottledInput
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.transport.websocket_upgrade import (
    VERSION,
    Accept,
    WebSocketProtocol,
    checked_key,
)

REQUEST_SECONDS: Final = 10.0
"""For a request to arrive whole, and for the first one to begin."""
UNREAD_SECONDS: Final = 60.0
"""A client that reads no answer for so long is disconnected."""
HEAD_BYTES_MAX: Final = 1 << 15
"""Of the address and the headers of a request together."""
REFUSED_MAX: Final = 128
"""Connections beyond the limit that may stay open until their client has read the refusal."""
HEADERS_MAX: Final = 200
"""Lines in the head of a request. Browsers and proxies together send about 30."""
_PIECE_BYTES: Final = 4_096
"""Input is parsed in pieces of this size. The first piece of a request never waits for its turn,
because it may be the cancel of a trader who shares an address with a greedy client."""
_LINGER_SECONDS: Final = 2.0
_HEADER_PUNCTUATION: Final = len(b": \r\n")


class Sockets(NamedTuple):
    """What the connections of a server share."""

    connections_max: int
    """WebSockets included."""
    open_count: Callable[[], int]
    """Returns how many WebSockets are open."""
    accept: Accept
    on_refusal: Callable[[Problem], None]
    """Called for each request that is answered here, before the application sees it."""
    clients: Connections
    share_of: Callable[[Mapping[bytes, bytes], str], Share]
    """Returns the share of the address that a request is from, by its headers and its last hop."""
    is_proxy: Callable[[str], bool]
    is_cancel: Callable[[bytes, bytes], bool]
    """Returns whether a request counts as a cancel, by its method and its target."""
    fast_path: FastPath | None = None
    backend_headers: frozenset[bytes] = frozenset()
    admit_backend: Callable[[Mapping[bytes, bytes], bool], None] = lambda *_: None
    """Raises Problem unless a request with one of those may run. Told whether it is a cancel."""


class _Flow(FlowControl):
    """Reads no further requests while pipelined ones wait. uvicorn would queue any number."""

    def __init__(self, reading: ThrottledInput, pipeline: Sized) -> None:
        super().__init__(reading)  # type: ignore[arg-type] # it only pauses and resumes reading
        self._pipeline = pipeline

    def resume_reading(self) -> None:
        if not self._pipeline:
            super().resume_reading()


class WebProtocol(HttpToolsProtocol):
    """One connection. Set `sockets` before the server starts."""

    sockets: ClassVar[Sockets]
    _lingering: ClassVar[set[WebProtocol]] = set()
    """Refused connections. They do not count toward the limit."""
    _deadline: asyncio.TimerHandle | None = None
    _unread: asyncio.TimerHandle | None = None
    _idle: asyncio.TimerHandle | None = None
    _idle_since = 0.0
    _fast: FastCycle | None = None
    """Of the newest request, if that takes the fast path."""
    hop = ""
    """The address of the other end."""
    _share: Share
    """Of the address that the newest request is from."""
    _is_proxy = False
    """Whether the connection carries the requests of many clients. A backend's does, too."""
    _unthrottled_bytes = 0
    """How much more of this request is parsed without waiting for a turn."""
    _is_refused = False
    _in_request = False
    _in_head = False
    _read_bytes = 0
    """Of the last read."""
    _head_bytes = 0
    """Of all reads that hold a part of the request's head."""
    _pending_bytes = 0
    """Received since the last complete head or piece of a body. The parser may be holding them."""

    # What the transport calls.

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Refuse a connection too many, and give others time for their first request."""
        super().connection_made(transport)
        self.hop = self.client[0] if self.client else ""
        sockets = self.sockets
        self._slot = Slot(transport.abort, self._is_idle)
        self._input = ThrottledInput(transport, self._slot, self._feed, _PIECE_BYTES)
        self.flow = _Flow(self._input, self.pipeline)
        self._is_proxy = sockets.is_proxy(self.hop)
        try:
            if not self._is_proxy:  # A proxy's connection counts for the client of each request.
                self._count_towards(sockets.share_of({}, self.hop), may_cancel=True)
            self._check_room()
        except Problem as problem:
            self._refuse(problem)
        else:
            self._start_deadline()

    def connection_lost(self, exc: Exception | None) -> None:
        """Forget the connection."""
        self._stop_deadline()
        for timer in (self._unread, self._idle):
            if timer is not None:
                timer.cancel()
        self._lingering.discard(self)
        self.sockets.clients.release(self._slot)
        self._input.end()
        super().connection_lost(exc)

    def data_received(self, data: bytes) -> None:  # type: ignore[override] # transports give bytes
        """Parse what has come, within the limits."""
        if self._is_refused:
            return
        if not (self._in_request or self._is_answering):
            self._unthrottled_bytes = _PIECE_BYTES
        self._unthrottled_bytes -= len(data)
        if self._unthrottled_bytes >= 0:
            self._feed(data)
        else:
            self._input.add(data)

    def _feed(self, data: bytes) -> None:
        if self.timeout_keep_alive_task is not None:
            self._unset_keepalive_if_required()
        self._read_bytes = size = len(data)
        self._pending_bytes += size
        self._head_bytes += size
        try:
            is_http = self._parse(data)
        except Problem as problem:
            self._refuse(problem)
            return
        if is_http and self._deadline is None and (self._in_request or not self._is_answering):
            self._start_deadline()

    def eof_received(self) -> bool:  # type: ignore[override]
        """Stay open for the answer if the client has only closed its sending side."""
        if self._is_refused or self._in_request or not self._is_answering:
            return False
        self.cycle.keep_alive = False
        return True

    def pause_writing(self) -> None:
        """Limit the time for which answers wait to be read."""
        super().pause_writing()
        self._unread = self.loop.call_later(UNREAD_SECONDS, self.transport.abort)

    def resume_writing(self) -> None:
        """Note that the client reads again."""
        super().resume_writing()
        if self._unread is not None:
            self._unread.cancel()

    # What the parser calls. It stops at a request with `Upgrade`, and skips its body.

    def on_message_begin(self) -> None:
        """Begin a request."""
        self.url, self.headers, self._fast = b"", [], None
        self._in_request = self._in_head = True
        self._head_bytes = self._read_bytes

    def on_header(self, name: bytes, value: bytes) -> None:
        """Take a header. Trailers are dropped: proxies do not check them as they check headers."""
        if self._in_head:
            self.headers.append((name.lower(), value.rstrip(b" \t")))
            if len(self.headers) > HEADERS_MAX:
                raise Problem(431, "headers_too_long", f"a request has up to {HEADERS_MAX} headers")

    def on_headers_complete(self) -> None:
        """Choose the path of the request, unless the client offers another protocol."""
        if self._head_bytes > HEAD_BYTES_MAX // 2 and self._head_size() > HEAD_BYTES_MAX:
            raise self._head_too_long()
        if len(self.url) > ESCAPES_MAX and self.url.partition(b"?")[0].count(b"%") > ESCAPES_MAX:
            raise Problem(414, "address_too_long", f"a path has up to {ESCAPES_MAX} escaped bytes")
        parser, path, headers = self.parser, self.sockets.fast_path, combine(self.headers)
        if len(headers) == len(self.headers):
            hosts = int(b"host" in headers)
        else:
            hosts = [name for name, _ in self.headers].count(b"host")
        if hosts > 1 or (not hosts and parser.get_http_version() == "1.1"):
            # uvicorn checks this too, but it sees neither the fast path nor WebSockets.
            raise Problem(400, "http_invalid", "a request needs exactly one Host header")
        if not self.sockets.backend_headers.isdisjoint(headers):
            # Here it holds for all routes and WebSockets.
            is_cancel = self.sockets.is_cancel(parser.get_method(), self.url)
            self.sockets.admit_backend(headers, is_cancel)
            self._is_proxy = True
        if self._is_proxy or self._slot.is_in_reserve:
            self._count_request(headers)
        self._in_head = False
        self._pending_bytes = 0
        if parser.should_upgrade():
            return
        # uvicorn queues pipelined requests, and holds answers back from a slow reader.
        if path is not None and not self._is_answering and not self.flow.write_paused:
            self._fast = path.take(parser.get_method(), self.url, headers)
        if self._fast is None:
            self._start_ordinary()
            return
        self.cycle = self._fast  # type: ignore[assignment] # it has what uvicorn uses of a cycle
        self._fast.keep_alive = parser.should_keep_alive() and parser.get_http_version() != "1.0"

    def on_body(self, body: bytes) -> None:
        """Take a piece of the body."""
        self._pending_bytes = 0
        if self._fast is None:
            super().on_body(body)
        else:
            self._fast.body.append(body)

    def on_message_complete(self) -> None:
        """Note that a request is here."""
        self._in_request = False
        if self._deadline is not None:
            self._stop_deadline()
        if self._fast is not None:
            self._fast.start(self, self._share, self.loop)
        elif not self.parser.should_upgrade():
            super().on_message_complete()

    def on_fast_response(self) -> None:
        """Start a pipelined request, or wait for the next one."""
        if self.pipeline:
            self.on_response_complete()
            return
        self._idle_since = self.loop.time()
        if self._idle is None:  # uvicorn would start and cancel a timer for each request.
            self._idle = self.loop.call_later(self.timeout_keep_alive, self._close_if_idle)

    def _count_request(self, headers: Mapping[bytes, bytes]) -> None:
        """Count the connection for this request's client. Only a cancel may use the reserve."""
        if self._slot.is_in_reserve and not self._is_answering:
            self.sockets.clients.release(self._slot)
        share = self.sockets.share_of(headers, self.hop)
        if share is not self._slot.share:
            is_cancel = self.sockets.is_cancel(self.parser.get_method(), self.url)
            self._count_towards(share, may_cancel=is_cancel)

    def _count_towards(self, share: Share, *, may_cancel: bool) -> None:
        """Raise Problem if the client has too many connections."""
        self._share = share
        self.sockets.clients.assign(self._slot, share, may_cancel=may_cancel)

    def _check_room(self) -> None:
        """Raise Problem if the process has too many connections, and no client has to give way."""
        sockets, most = self.sockets, self.sockets.connections_max
        is_full = len(self.connections) + sockets.open_count() > most
        if is_full and not sockets.clients.make_room(self._slot.share):
            message = f"this server process has all of its {most} connections in use"
            raise refused("too_many_connections", message, wait_ms=1_000)

    def _is_idle(self) -> bool:
        """Return whether no whole request waits for its answer."""
        return not self._is_answering or (self.cycle.more_body and not self.pipeline)

    def _start_ordinary(self) -> None:
        """Tell uvicorn of the head that was read."""
        url, headers = self.url, self.headers
        super().on_message_begin()
        super().on_url(url)
        for name, value in headers:
            super().on_header(name, value)
        super().on_headers_complete()

    def _close_if_idle(self) -> None:
        self._idle = None
        if self._fast is None or self._is_answering:
            return  # The next response starts a timer.
        left = self._idle_since + self.timeout_keep_alive - self.loop.time()
        if left > 0:
            self._idle = self.loop.call_later(left, self._close_if_idle)
        else:
            self.transport.close()

    @property
    def _is_answering(self) -> bool:
        return self.cycle is not None and not self.cycle.response_complete  # type: ignore[redundant-expr] # None at first

    def _parse(self, data: bytes) -> bool:
        """Return False if the connection has become a WebSocket. Raises Problem."""
        while True:
            try:
                self.parser.feed_data(data)
            except httptools.HttpParserUpgrade as upgrade:
                rest = data[upgrade.args[0] :]
                if self._upgrade(rest):
                    return False
                data = self._head_without_upgrade() + rest
                self.parser = httptools.HttpRequestParser(self)
                self.parser.set_dangerous_leniencies(lenient_data_after_close=True)  # As uvicorn.
            except httptools.HttpParserError as error:
                if isinstance(error.__context__, Problem):
                    raise error.__context__ from None
                raise Problem(400, "http_invalid", f"this is not HTTP/1.1: {error}") from error
            else:
                if self._pending_bytes > HEAD_BYTES_MAX:
                    raise self._head_too_long()
                return True

    def _upgrade(self, rest: bytes) -> bool:
        """Become a WebSocket if the request asks for one. Raises Problem."""
        method = self.parser.get_method()
        if method == b"CONNECT":
            raise Problem(400, "http_invalid", "this server is not a proxy")
        headers = combine(self.headers)
        offers = {one.strip() for one in headers.get(b"upgrade", b"").lower().split(b",")}
        if method != b"GET" or b"websocket" not in offers:
            return False
        if self._is_answering:
            raise Problem(400, "http_invalid", "read all answers before you open a WebSocket")
        work = partial(
            self._become_websocket, checked_key(headers), headers, rest + self._input.end()
        )
        self.transport.pause_reading()
        if self._share.processor.must_wait:
            self._share.processor.call_in_turn(WebSocketProtocol, work)
        else:
            work()
        return True

    def _become_websocket(self, key: bytes, headers: Mapping[bytes, bytes], rest: bytes) -> None:
        sockets, transport = self.sockets, self.transport
        if transport.is_closing():
            return
        transport.resume_reading()
        self._share.processor.charge(HANDSHAKE_SECONDS)
        try:
            sockets.clients.assign(self._slot, self._share, is_websocket=True)
        except Problem as problem:
            self._refuse(problem)
            return
        self.connections.discard(self)
        socket = WebSocketProtocol(transport, self._slot, sockets.clients)
        socket.take_over(key, self.url, headers, sockets.accept, self.hop)
        socket.data_received(rest)

    def _head_without_upgrade(self) -> bytes:
        """Return the request's head without its offer, such as h2c, which a server may ignore."""
        method, version = self.parser.get_method(), self.parser.get_http_version().encode()
        lines = [b"%b %b HTTP/%b" % (method, self.url, version)]
        lines += [name + b": " + value for name, value in self.headers if name != b"upgrade"]
        return b"\r\n".join([*lines, b"", b""])

    def _head_size(self) -> int:
        sizes = (len(name) + len(value) + _HEADER_PUNCTUATION for name, value in self.headers)
        return len(self.url) + sum(sizes)

    def _head_too_long(self) -> Problem:
        limit = f"up to {HEAD_BYTES_MAX} bytes"
        if self._in_head and len(self.url) > HEAD_BYTES_MAX:
            return Problem(414, "address_too_long", f"an address has {limit}")
        return Problem(431, "headers_too_long", f"address and headers together have {limit}")

    def _start_deadline(self) -> None:
        self._deadline = self.loop.call_later(REQUEST_SECONDS, self._time_out)

    def _stop_deadline(self) -> None:
        if self._deadline is not None:
            self._deadline.cancel()
            self._deadline = None

    def _time_out(self) -> None:
        if self._input.is_waiting or not self._is_idle():
            self._start_deadline()  # The client waits for us, or we have paused reading.
        elif self._in_request:
            message = f"the request did not arrive whole within {REQUEST_SECONDS:.0f} seconds"
            self._refuse(refused("request_timeout", message, http_status=408))
        else:
            self.transport.close()

    def _refuse(self, problem: Problem) -> None:
        """Answer and close. Input is discarded for a moment: unread input would cause a reset."""
        self._is_refused = True
        self._input.end()
        self._stop_deadline()
        self.sockets.on_refusal(problem)
        if self._is_answering and not self.cycle.more_body:
            # The client would take the refusal for the answer to an earlier request, which runs.
            self.cycle.keep_alive = False
            return
        if self._is_answering:
            self.cycle.disconnected = True
            self.cycle.message_event.set()
        is_answered = self._in_request and not self._in_head and self.cycle.response_started
        if not self.pipeline and not is_answered:
            self.transport.write(_response(problem))
        if len(self._lingering) >= REFUSED_MAX:
            self.transport.close()
            return
        self.connections.discard(self)
        self._lingering.add(self)
        self.sockets.clients.release(self._slot)
        self.transport.write_eof()
        self._deadline = self.loop.call_later(_LINGER_SECONDS, self.transport.abort)


def _response(problem: Problem) -> bytes:
    status, body = HTTPStatus(problem.http_status), msgspec.json.encode(problem.answer())
    lines = [
        f"HTTP/1.1 {status.value} {status.phrase}",
        "content-type: application/json",
        f"content-length: {len(body)}",
        "connection: close",
    ]
    if problem.retry_after_ms:
        lines.append("retry-after: 1")
    if status is HTTPStatus.UPGRADE_REQUIRED:
        lines += ["upgrade: websocket", f"sec-websocket-version: {VERSION.decode()}"]
    return "\r\n".join([*lines, "", ""]).encode() + body
