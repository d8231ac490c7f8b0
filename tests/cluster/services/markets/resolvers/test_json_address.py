"""Reading JSON from a server that is slow, down, redirects or answers wrongly."""

import asyncio
import gzip
from collections.abc import Awaitable, Callable
from decimal import Decimal
from itertools import count

import pytest
from aiohttp import web

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.services.markets.resolvers.json_address import BYTES_MAX, JsonReader
from quorumbook.cluster.services.markets.resolvers.reading import (
    NotYetError,
    Reading,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.source import JsonAddress, parse_source
from tests.support.markets import Handler, serving

pytestmark = pytest.mark.integration
AT_NS = 1_798_812_000 * 10**9


async def read_at(url: str, timeout_s: float = 30, **table: object) -> Reading:
    source = parse_source({"json": url + "/?at={time}&ms={milliseconds}", "value": "/p", **table})
    assert isinstance(source, JsonAddress)
    return await JsonReader(timeout_s, pause_s=0).read(source, AT_NS)


def read(handler: Handler, timeout_s: float = 30, **table: object) -> Reading:
    async def main() -> Reading:
        async with serving(handler) as url:
            return await read_at(url, timeout_s, **table)

    return asyncio.run(main())


def answering(
    body: bytes, status: int = 200, **headers: str
) -> Callable[[web.Request], Awaitable[web.Response]]:
    async def handler(_: web.Request) -> web.Response:
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        return web.Response(body=body, status=status, headers=named)

    return handler


@pytest.mark.parametrize(
    ("body", "pointer", "value"),
    [
        (b'{"p": 100000.000000000000000001}', "/p", "100000.000000000000000001"),
        (b'\xef\xbb\xbf{"p": "-1.5e2"}', "/p", "-150"),
        (b'[[1, "97.10"]]', "/0/1", "97.1"),
        (b'{"BTC/USD": {"2027-01-01": 7}}', "/BTC~1USD/{date}", "7"),
        (b"42", "", "42"),
    ],
)
def test_number_is_read_exactly(body: bytes, pointer: str, value: str) -> None:
    assert read(answering(body), value=pointer).value == Decimal(value)


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        (b"<html>Just a moment</html>", "not JSON"),
        (b'{"p": 1', "not JSON"),
        (b"\xff\xfe\xfd", "not JSON"),
        (b"[" * 100_000, "not JSON"),
        (b'{"error": "limit"}', "has nothing at /p"),
        *(
            (b'{"p": %b}' % value, "has no number at /p")
            for value in (b"null", b"true", b'"NaN"', b'"1,000"', b'""', b"[1]", b'"1e99999"')
        ),
        (b'{"p": %b}' % (b"9" * 100), "has no number at /p"),
        (b" " * BYTES_MAX + b'{"p": 1}', "more than 4 MiB"),
    ],
    ids=lambda value: repr(value)[:30],
)
def test_wrong_answer_is_a_failure(body: bytes, reason: str) -> None:
    with pytest.raises(SourceFailedError, match=reason):
        read(answering(body))


def test_limit_counts_the_decompressed_size() -> None:
    with pytest.raises(SourceFailedError, match="more than 4 MiB"):
        read(answering(gzip.compress(b" " * 2 * BYTES_MAX), Content_Encoding="gzip"))


@pytest.mark.parametrize("status", [206, 404, 429, 503])
def test_value_with_another_status_than_200_does_not_count(status: int) -> None:
    with pytest.raises(SourceFailedError, match=f"HTTP {status}"):
        read(answering(b'{"p": 1}', status))


def test_redirect_is_not_followed() -> None:
    paths = []

    async def handler(request: web.Request) -> web.Response:
        paths.append(request.path)
        return web.Response(status=302, headers={"Location": "/elsewhere"})

    with pytest.raises(SourceFailedError, match="redirect"):
        read(handler)
    assert paths == ["/"]


def test_answer_that_never_ends_is_given_up() -> None:
    async def handler(request: web.Request) -> web.StreamResponse:
        response = web.StreamResponse()
        await response.prepare(request)
        while True:
            await response.write(b" ")
            await asyncio.sleep(0.01)

    with pytest.raises(SourceFailedError, match="does not answer in time"):
        read(handler, timeout_s=0.2)


def test_server_that_is_down_is_a_failure() -> None:
    with pytest.raises(SourceFailedError, match=r"127.0.0.1 cannot be reached"):
        asyncio.run(read_at(f"http://127.0.0.1:{free_base_port()}"))


def test_value_that_changes_between_two_readings_does_not_count() -> None:
    values = count(1)

    async def handler(_: web.Request) -> web.Response:
        return web.json_response({"p": next(values)})

    with pytest.raises(SourceFailedError, match="changed its value from 1 to 2"):
        read(handler)


def test_value_counts_only_when_it_is_final() -> None:
    assert read(answering(b'{"p": 1, "done": true}'), final="/done").value == 1
    with pytest.raises(NotYetError):
        read(answering(b'{"p": null, "done": false}'), final="/done")
    with pytest.raises(SourceFailedError, match="neither true, false nor a word"):
        read(answering(b'{"p": 1, "done": {"code": 3}}'), final="/done")


def test_request_has_the_time_and_the_secret_header(monkeypatch: pytest.MonkeyPatch) -> None:
    seen = []

    async def handler(request: web.Request) -> web.Response:
        seen.append((dict(request.query), request.headers["X-Key"]))
        return web.json_response({"p": 1})

    headers = {"X-Key": "QUORUMBOOK_FEED_KEY"}
    with pytest.raises(SourceFailedError, match="needs the variable QUORUMBOOK_FEED_KEY"):
        read(handler, headers=headers)
    monkeypatch.setenv("QUORUMBOOK_FEED_KEY", "secret")
    assert "secret" not in str(read(handler, headers=headers))
    assert seen == [({"at": "2027-01-01T14:00:00Z", "ms": "1798812000000"}, "secret")] * 2
