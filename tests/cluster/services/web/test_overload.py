"""An overloaded web process refuses the public, says so, and goes on trading."""

import asyncio
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx2
import msgspec
import pytest

from quorumbook.client.web.requests import WebApi
from quorumbook.cluster.services.web.api.pages import Pages
from quorumbook.cluster.services.web.server import PAGES
from quorumbook.cluster.services.web.settings.site.settings import SiteSettings
from quorumbook.cluster.services.web.transport.http.callers import Access, Caller
from quorumbook.cluster.services.web.transport.http.read_queue import ReadQueue
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser
from tests.support.web.event_loop import in_event_loop
from tests.support.web.flood import flood
from tests.support.web.web_process import OtherWeb, at


@pytest.mark.slow
@pytest.mark.integration
def test_overload_is_reported_and_refuses_no_trader(venue: Venue, tmp_path: Path) -> None:
    web = OtherWeb(venue.terminal.data, tmp_path)
    trader, visitor = at(web.url, venue.trader()), Browser(web.url)
    order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.01"}
    with web.running(), flood(web.url) as first_refusal:
        refusal = first_refusal.result(300)
        ready, metrics = visitor("GET", "/readyz"), visitor("GET", "/metrics").content.decode()
        answers = [
            trader("POST", "/v1/orders", {**order, "shares": "10"}),
            *(trader("GET", path) for path in ("/", "/v1/session", "/v1/orders", "/v1/fills")),
            trader("GET", f"/v1/markets/{venue.market}/book"),
            trader("DELETE", "/v1/orders"),
        ]

    assert (refusal.status, refusal.json["code"]) == (503, "overloaded")
    assert (refusal.headers["retry-after"], refusal.headers["cache-control"]) == ("2", "no-store")
    assert (ready.status, ready.json["status"]) == (200, "degraded")
    assert ready.json["message"].startswith("overloaded")
    assert re.search(r"^quorumbook_web_reads_refused_total [1-9]", metrics, re.MULTILINE)
    assert [one.status for one in answers] == [200] * 7


@in_event_loop
async def test_refused_visitor_gets_a_page_that_loads_again_and_a_trader_the_real_one() -> None:
    async def refuse(_: str) -> None:
        raise ReadQueue(float).refusal()

    async def of_cookie(headers: dict[bytes, bytes]) -> Caller:
        return Caller(access=Access.TRADE) if headers[b"cookie"] == b"valid" else Caller()

    services: Any = SimpleNamespace(
        read_queue=SimpleNamespace(turn_of_visitor=refuse, waiting=100),
        logins=SimpleNamespace(of_cookie=of_cookie),
        owners=SimpleNamespace(play_currency=""),
        share_of=lambda *_: SimpleNamespace(name=""),
        settings=SimpleNamespace(url="http://127.0.0.1", site=SiteSettings(), demo_port=0),
    )
    pages = Pages(PAGES, services)
    visitor = await pages._answer("", "", {b"cookie": b"made up"}, "")
    trader = await pages._answer("", "", {b"cookie": b"valid"}, "")

    assert (visitor.status_code, trader.status_code) == (503, 200)
    assert int(visitor.headers["refresh"]) == int(visitor.headers["retry-after"]) >= 2
    assert visitor.headers["cache-control"] == "no-store"


@in_event_loop
async def test_client_of_agents_waits_and_asks_again(monkeypatch: pytest.MonkeyPatch) -> None:
    refusal = msgspec.json.encode(ReadQueue(float).refusal().answer())
    answers = [httpx2.Response(503, content=refusal), httpx2.Response(200, json={"data": []})]
    pauses: list[float] = []

    async def pause(seconds: float) -> None:
        pauses.append(seconds)

    monkeypatch.setattr(asyncio, "sleep", pause)
    transport = httpx2.MockTransport(lambda _: answers.pop(0))
    async with httpx2.AsyncClient(base_url="http://127.0.0.1", transport=transport) as http:
        assert await WebApi(http, None).get("/v1/events") == {"data": []}
    assert sum(pauses) == 2.0  # A request also lets one round of the loop pass.
