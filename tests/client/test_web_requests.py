"""What the web client sends and reports when the site fails, without an exchange."""

from collections.abc import Callable

import httpx2
import pytest

from quorumbook.client.web import market_data
from quorumbook.client.web.requests import ApiError
from quorumbook.client.web.web_client import WebClient
from tests.support.web.event_loop import in_event_loop


def client_of(
    patch: pytest.MonkeyPatch, site: Callable[[httpx2.Request], httpx2.Response]
) -> WebClient:
    http = httpx2.AsyncClient(base_url="http://127.0.0.1", transport=httpx2.MockTransport(site))
    patch.setattr(market_data, "connect", lambda _: http)
    return WebClient("http://127.0.0.1", "id:secret", retry_seconds=0)


async def failed_write(client: WebClient, key: str = "") -> ApiError:
    with pytest.raises(ApiError) as caught:
        await client.merge(1, 5, idempotency_key=key)
    return caught.value


@pytest.mark.parametrize("first_answer", ["lost", "not understood"])
@in_event_loop
async def test_repeat_of_a_write_that_may_have_run_stays_unknown_until_the_engine_answers(
    monkeypatch: pytest.MonkeyPatch, first_answer: str
) -> None:
    keys: list[str] = []

    def site(request: httpx2.Request) -> httpx2.Response:
        keys.append(request.headers["Idempotency-Key"])
        if len(keys) == 1 and first_answer == "lost":
            raise httpx2.ReadError("cut off")
        if len(keys) == 1:
            return httpx2.Response(200, json={})
        if len(keys) < 4:
            raise httpx2.ConnectError("down")
        rejection = {"status": "rejected", "code": "insufficient_funds", "message": "no cash"}
        return httpx2.Response(422, json=rejection | {"log_index": 9})

    async with client_of(monkeypatch, site) as client:
        first = await failed_write(client)
        repeat = await failed_write(client, first.idempotency_key)
        another = await failed_write(client)
        last = await failed_write(client, repeat.idempotency_key)
    statuses = [one.status for one in (first, repeat, another, last)]
    assert statuses == ["unknown", "unknown", "refused", "rejected"]
    assert keys[0] == keys[1] == keys[3] != keys[2]


@pytest.mark.parametrize(("since", "expected"), [(None, None), (0, "0")])
@in_event_loop
async def test_first_request_for_candles_has_a_start_only_if_the_caller_gives_one(
    monkeypatch: pytest.MonkeyPatch, since: int | None, expected: str | None
) -> None:
    starts: list[str | None] = []

    def site(request: httpx2.Request) -> httpx2.Response:
        if request.url.path == "/v1/time":
            return httpx2.Response(200, json={"time": 60_000_000})
        starts.append(request.url.params.get("from"))
        more = {"next_from": 54_000_000} if len(starts) == 1 else {}
        return httpx2.Response(200, json={"market": 1, "interval": "1m", "data": [], **more})

    async with client_of(monkeypatch, site) as client:
        await client.candles(1, "1m", since)
    assert starts == [expected, "54000000"]
