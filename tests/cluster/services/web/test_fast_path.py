"""The fast path speaks HTTP as the ordinary path does."""

import json
import socket
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_http_protocol import TIME, connected, order_of
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, fast_requests, new_program, status_of

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def bot(venue: Venue) -> Iterator[Browser]:
    program = new_program(venue.trader())
    yield program
    program("DELETE", "/v1/orders")


def signed(bot: Browser, method: str, path: str, body: bytes = b"", more: str = "") -> bytes:
    """Return a whole request."""
    headers = {"Host": "x", "Content-Type": "application/json", "Content-Length": len(body)}
    lines = [f"{name}: {value}\r\n" for name, value in headers.items()]
    lines += [f"{name}: {value}\r\n" for name, value in bot.signature(method, path, body).items()]
    return f"{method} {path} HTTP/1.1\r\n{''.join(lines)}{more}\r\n".encode() + body


def placing(venue: Venue, bot: Browser, name: int, more: str = "") -> bytes:
    order = {**json.loads(order_of(venue)), "price": "0.01", "client_order_id": str(name)}
    return signed(bot, "POST", "/v1/orders", json.dumps(order).encode(), more)


@pytest.mark.parametrize(
    ("method", "path", "body", "more", "status"),
    [
        ("DELETE", "/v1/orders?market=1", b"", "", 200),
        ("DELETE", "/v1/orders", b"", "Connection: close\r\n", 200),
        ("DELETE", "/v1/orders?markets=1", b"", "", 400),
        ("DELETE", "/v1/orders", b"", "Idempotency-Key: a\r\nidempotency-key: b\r\n", 400),
        ("DELETE", "/v1/orders", b"", "X-Timestamp: 1\r\n", 401),
        ("DELETE", "/v1/orders?", b"", "", 401),
        ("DELETE", "/v1/orders/999999999", b"", "", 404),
        ("DELETE", "/v1/orders/by-client-id/999", b"", "", 404),
        ("DELETE", "/v1/orders/" + "9" * 30, b"", "", 422),
        ("PATCH", "/v1/orders/1", b"{}", "", 422),
        ("POST", "/v1/orders", b"{", "", 400),
        ("GET", "/v1/session", b"", "", 200),
        ("GET", "/v1/fees", b"", "Connection: close\r\n", 200),
        ("GET", "/v1/markets/no-such-slug/book", b"", "", 404),
    ],
)
def test_both_paths_give_the_same_status_and_headers(
    bot: Browser, method: str, path: str, body: bytes, more: str, status: int
) -> None:
    heads, before = [], fast_requests(bot.url)
    for origin in ("", f"Origin: {bot.url}\r\n"):
        with connected(bot.url) as connection:
            connection.socket.sendall(signed(bot, method, path, body, more + origin))
            found, headers = connection.head()
            answer = json.loads(connection.input.read(int(headers.pop("content-length"))))
            assert headers.pop("date")
            heads.append((found, headers, answer.get("code")))
        assert fast_requests(bot.url) == before + 1
    assert heads[0] == heads[1]
    assert heads[0][0] == status


def test_pipelined_requests_run_and_are_answered_in_order(venue: Venue, bot: Browser) -> None:
    cancel = signed(bot, "DELETE", "/v1/orders/by-client-id/1")
    with connected(bot.url) as connection:
        before = fast_requests(bot.url)
        connection.socket.sendall(placing(venue, bot, 1) + TIME + cancel + placing(venue, bot, 2))
        first, now, cancelled, second = (connection.answer()[1] for _ in range(4))
        assert (first["client_order_id"], second["client_order_id"]) == ("1", "2")
        assert ("time" in now, cancelled["status"]) == (True, "accepted")
        assert connection.answer(placing(venue, bot, 3))[0] == 200
        assert fast_requests(bot.url) >= before + 2


def test_request_may_come_byte_by_byte(venue: Venue, bot: Browser) -> None:
    before = fast_requests(bot.url)
    with connected(bot.url) as connection:
        connection.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for byte in placing(venue, bot, 10):
            connection.socket.sendall(bytes([byte]))
        assert connection.answer()[1]["client_order_id"] == "10"
    assert fast_requests(bot.url) == before + 1


def test_only_a_whole_request_runs_when_its_client_leaves(venue: Venue, bot: Browser) -> None:
    with connected(bot.url) as connection:
        connection.socket.sendall(placing(venue, bot, 20)[:-1])
        connection.socket.shutdown(socket.SHUT_WR)
        assert connection.input.read() == b""
    with connected(bot.url) as connection:
        connection.socket.sendall(placing(venue, bot, 21))
        connection.socket.shutdown(socket.SHUT_WR)
        assert connection.answer()[0] == 200
        assert connection.input.read() == b""
    with connected(bot.url) as connection:
        connection.socket.sendall(placing(venue, bot, 22))
    wait_until(lambda: bot("GET", "/v1/orders/by-client-id/22").status == 200)
    assert bot("GET", "/v1/orders/by-client-id/20").status == 404


def test_garbage_behind_an_order_does_not_take_its_answer(venue: Venue, bot: Browser) -> None:
    with connected(bot.url) as connection:
        status, answer = connection.answer(placing(venue, bot, 30) + b"\0\0\0\r\n\r\n")
    assert (status, answer["client_order_id"]) == (200, "30")


def test_client_that_reads_late_gets_every_answer_in_order(bot: Browser) -> None:
    """The long answers fill the socket's buffers, with the short ones between them."""
    document = b"GET /v1/openapi.json HTTP/1.1\r\nHost: x\r\n\r\n"
    with connected(bot.url) as connection:
        for _ in range(60):
            connection.socket.sendall(signed(bot, "DELETE", "/v1/orders/999999999") + document)
        assert [connection.answer()[0] for _ in range(120)] == [404, 200] * 60


@pytest.mark.slow
def test_stopping_process_answers_the_request_that_has_begun(
    venue: Venue, bot: Browser, tmp_path: Path
) -> None:
    web = OtherWeb(venue.terminal.data, tmp_path)
    with web.running() as process, connected(web.url) as connection:
        assert connection.answer(placing(venue, bot, 40))[0] == 200
        request = placing(venue, bot, 41)
        connection.socket.sendall(request[:-1])
        assert fast_requests(web.url) == 1  # It has read the other connection, too.
        process.terminate()
        wait_until(lambda: not status_of(Browser(web.url), "/livez"))
        connection.socket.sendall(request[-1:])
        status, headers = connection.head()
    assert (status, headers["connection"]) == (200, "close")
