"""HTTP/1.1 as real clients use it, and its limits."""

import json
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from http.client import parse_headers
from typing import Any
from urllib.parse import urlsplit

import pytest

from quorumbook.cluster.services.web.api.serving.http_protocol import HEAD_BYTES_MAX
from quorumbook.cluster.services.web.api.serving.open_files import RESERVED
from quorumbook.cluster.services.web.api.serving.request_input import ESCAPES_MAX
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration
TIME = b"GET /v1/time HTTP/1.1\r\nHost: x\r\n\r\n"
H2C = b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQAAP__\r\n"
PREVIEW = b"POST /v1/orders/preview HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
PROGRAMS = ROOT / "tests/support/web/public_clients"


class Connection:
    """A socket for sending raw HTTP requests."""

    def __init__(self, opened: socket.socket) -> None:
        """Use a connected socket."""
        self.socket = opened
        self.input = opened.makefile("rb")

    def head(self) -> tuple[int, dict[str, str]]:
        """Read the status and headers of the next response."""
        status = int(self.input.readline().split()[1])
        return status, {name.lower(): value for name, value in parse_headers(self.input).items()}

    def answer(self, request: bytes = b"") -> tuple[int, Any]:
        """Send `request`, and read the status and JSON body of the next response."""
        if request:
            self.socket.sendall(request)
        status, headers = self.head()
        return status, json.loads(self.input.read(int(headers["content-length"])))


@contextmanager
def connected(url: str) -> Iterator[Connection]:
    """Open a connection to a web process."""
    parts = urlsplit(url)
    with socket.create_connection((parts.hostname, parts.port or 0), timeout=60) as opened:
        connection = Connection(opened)
        with connection.input:
            yield connection


def order_of(venue: Venue) -> bytes:
    """Return the body of an order."""
    order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "5"}
    return json.dumps(order).encode()


@pytest.mark.parametrize("offer", [b"", H2C, b"Connection: upgrade\r\nUpgrade: TLS/1.3\r\n"])
def test_request_bodies_are_read_despite_an_upgrade_offer(venue: Venue, offer: bytes) -> None:
    """Covers Content-Length, chunks, `100 Continue` and pipelining on one connection."""
    body = order_of(venue)
    sized = PREVIEW + offer + b"Content-Length: %d\r\n" % len(body)
    chunks = b"5;note=1\r\n%b\r\n%x\r\n%b\r\n0\r\n" % (body[:5], len(body) - 5, body[5:])
    chunked = PREVIEW + offer + b"Transfer-Encoding: chunked\r\n\r\n" + chunks
    with connected(venue.url) as connection:
        expected = connection.answer(sized + b"\r\n" + body)
        assert expected[0] == 200
        assert connection.answer(chunked + b"Content-Type: text/trailer\r\n\r\n") == expected
        connection.socket.sendall(sized + b"Expect: 100-continue\r\n\r\n")
        assert connection.head()[0] == 100
        assert connection.answer(body) == expected
        connection.socket.sendall(3 * (sized + b"\r\n" + body))
        assert [connection.answer() for _ in range(3)] == 3 * [expected]
        assert connection.answer(TIME[:-2] + offer + b"\r\n")[0] == 200


def test_head_requests_absolute_urls_and_half_closed_connections_are_served(venue: Venue) -> None:
    # Monitors, proxies and netcat use these.
    with connected(venue.url) as connection:
        connection.socket.sendall(TIME.replace(b"GET", b"HEAD"))
        status, headers = connection.head()
        assert (status, "date" in headers) == (200, True)
        assert connection.answer(TIME.replace(b"/v1", b"http://x/v1"))[0] == 200
        connection.socket.sendall(b"GET /v1/limits HTTP/1.0\r\n\r\n")
        connection.socket.shutdown(socket.SHUT_WR)
        assert connection.answer()[0] == 200


@pytest.mark.parametrize(
    ("request_bytes", "status"),
    [
        (TIME[:-2] + b"Cookie: %b\r\n\r\n" % (b"a" * (HEAD_BYTES_MAX - 100)), 200),
        (TIME[:-2] + b"Cookie: %b\r\n\r\n" % (b"a" * HEAD_BYTES_MAX), 431),
        (TIME[:-2] + b"Cookie: " + b"a" * 2_000_000, 431),
        (TIME[:-2] + b"A: b\r\n" * 10_000 + b"\r\n", 431),
        (PREVIEW + b"Transfer-Encoding: chunked\r\n\r\n0\r\nA: " + b"a" * 2_000_000, 431),
        (b"GET /" + b"a" * 100_000 + b" HTTP/1.1\r\n\r\n", 414),
        (b"GET /v1/" + b"%41" * ESCAPES_MAX + b" HTTP/1.1\r\nHost: a\r\n\r\n", 404),
        (b"GET /v1/markets HTTP/1.1\r\n\r\n", 400),
        (b"GET /v1/markets HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n", 400),
        (b"GET /v1/" + b"%41" * (ESCAPES_MAX + 1) + b" HTTP/1.1\r\n\r\n", 414),
        (PREVIEW + b"Content-Length: 2\r\nContent-Length: 3\r\n\r\n{} ", 400),
        (PREVIEW + b"Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 400),
        (PREVIEW + b"Transfer-Encoding: chunked\r\n\r\nxyz\r\n", 400),
        (PREVIEW + b"Content-Encoding: gzip\r\nContent-Length: 2\r\n\r\n\x1f\x8b", 415),
        (b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 400),
        (b"CONNECT 127.0.0.1:1 HTTP/1.1\r\nHost: a\r\n\r\n", 400),
        (b"GET /\xff HTTP/1.1\r\n\r\n", 400),
    ],
    ids=lambda value: str(value)[-20:],
)
def test_malformed_or_oversized_request_gets_an_error_response(
    venue: Venue, request_bytes: bytes, status: int
) -> None:
    """The response arrives while the client is still sending. Limits apply per request."""
    with connected(venue.url) as connection:
        assert connection.answer(TIME)[0] == 200
        found, answer = connection.answer(request_bytes)
    assert found == status
    assert status == 200 or answer["status"] == "rejected"


def test_request_with_a_truncated_body_does_not_run(venue: Venue) -> None:
    """The part that arrived is valid by itself."""
    alice, body = venue.trader(), order_of(venue)
    login = f"Cookie: {alice.cookie}\r\nX-CSRF-Token: {alice.token}\r\n".encode()
    head = PREVIEW.replace(b"/preview", b"") + login + b"Expect: 100-continue\r\n"
    with connected(venue.url) as connection:
        connection.socket.sendall(head + b"Transfer-Encoding: chunked\r\n\r\n")
        assert connection.head()[0] == 100
        connection.socket.sendall(b"%x\r\n%b\r\n" % (len(body), body))
        alice("GET", "/v1/balances")
        connection.socket.shutdown(socket.SHUT_WR)
        assert connection.input.read() == b""
    alice("POST", "/v1/orders", json.loads(body))
    assert alice("DELETE", "/v1/orders").json["cancelled"] == 1


@pytest.mark.slow
def test_unfinished_request_on_a_reused_connection_is_refused(venue: Venue) -> None:
    """The unfinished request would otherwise hold the connection forever."""
    with connected(venue.url) as connection:
        assert connection.answer(TIME)[0] == 200
        status, answer = connection.answer(TIME[:-2])
    assert (status, answer["code"]) == (408, "request_timeout")


@pytest.mark.skipif(shutil.which("prlimit") is None, reason="prlimit is not installed")
def test_open_file_limit_is_raised_and_never_reached(venue: Venue) -> None:
    """Excess connections are refused with a reason, and the others keep working."""
    room = 100
    prefix = ("prlimit", f"--nofile={room // 2}:{RESERVED + room}")
    with another_process(venue, prefix=prefix) as (url, _), ExitStack() as stack:
        answers, connections = [], []
        for _ in range(RESERVED + room + 20):
            connections.append(stack.enter_context(connected(url)))
            answers.append(connections[-1].answer(TIME))
        assert {status for status, _ in answers[: room - 1]} == {200}
        assert {answer["code"] for _, answer in answers[room:]} == {"too_many_connections"}
        assert connections[0].answer(TIME.replace(b"time", b"limits"))[0] == 200


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [("java", "OwnApiClient.java"), ("node", "own_api_client.mjs")],
    ids=["java", "node"],
)
def test_java_and_node_clients_trade_and_stream(venue: Venue, command: tuple[str, ...]) -> None:
    """Java offers HTTP/2 and sends fragments. Node sends its body in chunks."""
    if shutil.which("javac" if command[0] == "java" else command[0]) is None:
        pytest.skip(f"{command[0]} is not installed")
    alice = venue.trader()
    key = alice("POST", "/v1/api-keys", {"label": "bot", "scopes": ["read", "trade"]}).json
    words = [*command, venue.url, str(venue.market), order_of(venue).decode()]
    secret = f"{key['key']['id']} {key['secret']}\n"
    done = subprocess.run(
        words, input=secret, cwd=PROGRAMS, capture_output=True, text=True, check=False, timeout=120
    )
    assert done.returncode == 0, done.stderr
    placed, snapshot = map(json.loads, done.stdout.splitlines())
    assert (placed["status"], snapshot["type"]) == ("accepted", "snapshot")
    assert alice("DELETE", "/v1/orders").json["cancelled"] == 1
