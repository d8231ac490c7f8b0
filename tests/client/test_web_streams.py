"""The web client's streams against a scripted server: slow readers, gaps, a CDN, and TLS."""

import asyncio
import json
import ssl
import subprocess
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import aclosing, asynccontextmanager
from functools import wraps
from pathlib import Path
from typing import Any

import pytest
from websockets.asyncio.server import ServerConnection, serve
from websockets.http11 import Request, Response

from quorumbook import ApiError, WebClient
from quorumbook.client.web import answers
from quorumbook.client.web.values import Listing

pytestmark = pytest.mark.integration
Handler = Callable[[ServerConnection], Awaitable[None]]
BOOK = {"type": "snapshot", "market": 1, "sequence": 0, "previous": 0, "time": 0, "asks": []}


def in_loop(test: Callable[..., Coroutine[Any, Any, None]]) -> Callable[..., None]:
    @wraps(test)
    def run(**arguments: object) -> None:
        asyncio.run(test(**arguments))

    return run


@asynccontextmanager
async def site(handler: Handler, **options: Any) -> AsyncIterator[WebClient]:
    async with serve(handler, "127.0.0.1", 0, **options) as server:
        port, scheme = (
            next(iter(server.sockets)).getsockname()[1],
            "https" if "ssl" in options else "http",
        )
        async with WebClient(f"{scheme}://127.0.0.1:{port}", "id:secret") as client:
            yield client


def update(sequence: int, **fields: object) -> dict[str, object]:
    return {"type": "update", "sequence": sequence, "previous": sequence - 1, **fields}


def sending(
    first: object, later: list[Any], go_on: asyncio.Event, arrived: asyncio.Event
) -> Handler:
    async def handle(socket: ServerConnection) -> None:
        await socket.recv()
        await socket.send(json.dumps(first))
        await go_on.wait()
        # After this gap the client connects again, so it has read all that came before.
        for message in (*later, update(10**6)):
            await socket.send(json.dumps(message))
        await socket.wait_closed()
        arrived.set()

    return handle


@in_loop
async def test_slow_reader_gets_the_newest_book_with_its_time() -> None:
    go_on, arrived = asyncio.Event(), asyncio.Event()
    changes = [
        [["bid", f"0.{cents}", "1"], ["bid", f"0.{cents - 1}", "0"]] for cents in range(11, 61)
    ]
    later = [
        update(at, market=1, time=at * 1_000, changes=some) for at, some in enumerate(changes, 1)
    ]
    handler = sending(BOOK | {"bids": [["0.10", "1"], ["0.05", "2"]]}, later, go_on, arrived)
    async with site(handler) as client, aclosing(client.watch_book(1)) as books:
        await anext(books)
        go_on.set()
        await arrived.wait()

        book = await anext(books)

    assert [(str(price), int(size)) for price, size in book.bids] == [("0.60", 1), ("0.05", 2)]
    assert (book.sequence, book.time.timestamp()) == (50, 50)


@pytest.mark.parametrize(("channel", "markets"), [("tickers", [3, 4]), ("trades", [3])])
@in_loop
async def test_states_are_merged_for_a_slow_reader_and_events_are_not(
    channel: str, markets: list[int]
) -> None:
    go_on, arrived = asyncio.Event(), asyncio.Event()
    later = [
        update(at, data=[{"market": market, "at": at}]) for at, market in enumerate((3, 4, 3), 1)
    ]
    handler = sending(BOOK | {"data": []}, later, go_on, arrived)
    async with site(handler) as client, aclosing(client.watch(channel)) as messages:
        await anext(messages)
        go_on.set()
        await arrived.wait()

        message = await anext(messages)

    assert [item["market"] for item in message["data"]] == markets
    assert (message["previous"], message["data"][0]["at"]) == (0, 3 if channel == "tickers" else 1)


@in_loop
async def test_account_goes_on_after_its_last_event_when_a_message_is_missing() -> None:
    asked = []

    async def handle(socket: ServerConnection) -> None:
        asked.append(json.loads(await socket.recv()).get("after"))
        for message in [BOOK | {"sequence": 7}, update(9)] if len(asked) == 1 else [update(8)]:
            await socket.send(json.dumps(message))
        await socket.wait_closed()

    async with site(handle) as client, aclosing(client.watch("account")) as messages:
        assert [(await anext(messages))["sequence"] for _ in range(2)] == [7, 8]
    assert asked == [None, 7]


@in_loop
async def test_stream_survives_the_statuses_of_a_cdn() -> None:
    statuses = [521, 530]

    def answer(socket: ServerConnection, _: Request) -> Response | None:
        return (
            Response(statuses.pop(), "Origin is down", socket.respond(503, "").headers)
            if statuses
            else None
        )

    async def handle(socket: ServerConnection) -> None:
        await socket.send(json.dumps(BOOK | {"bids": []}))
        await socket.wait_closed()

    async with (
        site(handle, process_request=answer) as client,
        aclosing(client.watch_book(1)) as books,
    ):
        assert (await anext(books)).bids == []
    assert not statuses


@pytest.fixture
def self_signed(tmp_path: Path) -> ssl.SSLContext:
    words = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=site -keyout key -out certificate"
    subprocess.run(words.split(), cwd=tmp_path, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "certificate", tmp_path / "key")
    return context


@in_loop
async def test_untrusted_certificate_is_named_and_not_tried_again(
    self_signed: ssl.SSLContext,
) -> None:
    async with site(ServerConnection.wait_closed, ssl=self_signed) as client:
        for attempt in (client.status, lambda: anext(client.watch_book(1))):
            with pytest.raises(ApiError, match=r"is not trusted \(self.signed") as raised:
                await attempt()
            assert (raised.value.status, raised.value.code) == ("rejected", "certificate_invalid")


@in_loop
async def test_snapshot_in_place_of_events_is_logged(caplog: pytest.LogCaptureFixture) -> None:
    async def handle(socket: ServerConnection) -> None:
        for message in (BOOK | {"sequence": 7}, BOOK | {"sequence": 99, "events_missed": True}):
            await socket.send(json.dumps(message))
        await socket.wait_closed()

    async with site(handle) as client, aclosing(client.watch("account")) as messages:
        assert [(await anext(messages))["sequence"] for _ in range(2)] == [7, 99]
    assert "cannot send the account's events after sequence 7" in caplog.text


def test_empty_list_keeps_its_columns() -> None:
    assert Listing.of(answers.Market, ()).columns()["id"] == []
