"""The node's HTTP page, as monitoring systems, load balancers and people use it."""

import gzip
import json
import socket
from collections.abc import Iterator
from http.client import HTTPConnection, HTTPMessage

import pytest

from quorumbook.node.telemetry.http_page import OperatorPage
from quorumbook.node.telemetry.http_server import MOST_CONNECTIONS
from tests.node.telemetry.test_telemetry import readings

pytestmark = pytest.mark.integration

PROMETHEUS = "application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.2"


@pytest.fixture(name="page")
def make_page() -> Iterator[OperatorPage]:
    """Serve a page on a free port."""
    page = OperatorPage("127.0.0.1", 0, readings)
    page.start()
    yield page
    page.stop()


def ask(
    page: OperatorPage, target: str, method: str = "GET", host: str = "127.0.0.1", **headers: str
) -> tuple[int, HTTPMessage, bytes]:
    """Return the status, the headers and the body of an answer."""
    connection = HTTPConnection(host, page.port, timeout=30)
    connection.request(
        method, target, headers={name.replace("_", "-"): value for name, value in headers.items()}
    )
    answer = connection.getresponse()
    body = answer.read()
    connection.close()
    return answer.status, answer.headers, body


@pytest.mark.parametrize("path", ["/metrics", "/status", "/healthz", "/readyz", "/livez", "/no"])
def test_head_returns_the_headers_of_get_and_no_body(page: OperatorPage, path: str) -> None:
    """Load balancers check health with HEAD."""
    status, headers, body = ask(page, path)
    head_status, head_headers, nothing = ask(page, path, "HEAD")

    assert (head_status, head_headers["Content-Type"]) == (status, headers["Content-Type"])
    assert (len(body) > 0, nothing) == (True, b"")
    assert int(head_headers["Content-Length"]) > 0


@pytest.mark.parametrize(
    "target", ["/status/", "/status?pretty=1", "/status/?", "http://node-1:7412/status"]
)
def test_trailing_slash_query_string_and_absolute_url_are_accepted(
    page: OperatorPage, target: str
) -> None:
    status, _, body = ask(page, target)

    assert (status, json.loads(body)["node"]) == (200, 1)


def test_malformed_request_target_gets_400(page: OperatorPage) -> None:
    with socket.create_connection(("127.0.0.1", page.port), timeout=30) as connection:
        connection.sendall(b"GET http://[::1/status HTTP/1.0\r\n\r\n")
        assert connection.recv(64).startswith(b"HTTP/1.1 400 ")


def test_accept_headers_select_the_metrics_format_and_compression(page: OperatorPage) -> None:
    _, plain, text = ask(page, "/metrics")
    _, asked, packed = ask(page, "/metrics", Accept=PROMETHEUS, Accept_Encoding="gzip")

    assert plain["Content-Type"] == "text/plain; version=0.0.4; charset=utf-8"
    assert plain["Content-Encoding"] is None
    assert b"quorumbook_term{" in text
    assert asked["Content-Type"].startswith("application/openmetrics-text; version=1.0.0")
    assert asked["Content-Encoding"] == "gzip"
    assert gzip.decompress(packed).endswith(b"# EOF\n")


def test_metrics_can_be_filtered_by_name(page: OperatorPage) -> None:
    _, _, text = ask(page, "/metrics?name[]=quorumbook_term&name[]=process_open_fds")
    names = {line.split("{")[0] for line in text.decode().splitlines() if line[0] != "#"}

    assert names == {"quorumbook_term", "process_open_fds"}


@pytest.mark.parametrize(
    ("host", "answering"),
    [("::1", ["::1"]), ("::", ["::1", "127.0.0.1"]), ("0.0.0.0", ["127.0.0.1"])],  # noqa: S104
)
def test_http_page_listens_on_every_address_of_its_host(host: str, answering: list[str]) -> None:
    page = OperatorPage(host, 0, readings)
    page.start()
    try:
        assert [ask(page, "/healthz", host=one)[0] for one in answering] == [200] * len(answering)
    finally:
        page.stop()


def test_idle_http_connections_are_evicted_for_new_ones(page: OperatorPage) -> None:
    connections = [
        socket.create_connection(("127.0.0.1", page.port), timeout=30)
        for _ in range(4 * MOST_CONNECTIONS)
    ]
    for half in connections[::2]:
        half.sendall(b"GET /heal")
    status, _, _ = ask(page, "/healthz")
    ended = 0
    for connection in connections[: 3 * MOST_CONNECTIONS]:
        ended += connection.recv(1) == b""  # Waits until the page has closed it.
    for connection in connections:
        connection.close()

    assert (status, ended) == (200, 3 * MOST_CONNECTIONS)


def test_scraper_keeps_its_connection_between_scrapes(page: OperatorPage) -> None:
    scraper = HTTPConnection("127.0.0.1", page.port, timeout=30)
    for _ in range(2 * MOST_CONNECTIONS):
        scraper.request("GET", "/healthz")
        assert scraper.getresponse().read() == b"ok\n"
        ask(page, "/status")
    scraper.close()
