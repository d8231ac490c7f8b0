"""Lists have each market once and in order, also where their order is kept for a while."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from websockets.sync.client import connect

from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.web.exchange.kept_lists import MARKETS_LISTED_EACH_TIME
from quorumbook.node.domain import commands
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.crowd.filling import send
from tests.cluster.services.web.conftest import Venue
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.slow
LAST = MARKETS_LISTED_EACH_TIME + 100
UNOPENED = 7
TRADED = 500


@pytest.fixture(scope="module")
def visitor(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Browser]:
    """Each market is the only one of the event with its number. One of them has traded."""

    def create(out: CommandFrames) -> None:
        for number in range(2, LAST + 1):
            out.event_create(False, f"Event {number}")
            out.market_create(number, 100, 0, 0, f"Market {number}")
            if number != UNOPENED:
                out.lifecycle(commands.MARKET_OPEN, number, 0)

    data = tmp_path_factory.mktemp("many") / "cluster"
    try:
        venue = Venue(data)
        send(venue.terminal.deployment, venue.terminal.deployment.operator_key(), create)
        order = {"market": TRADED, "side": "buy", "price": "0.5", "shares": "10"}
        for outcome in ("yes", "no"):
            assert venue.trader()("POST", "/v1/orders", {**order, "outcome": outcome}).status < 300
        browser = Browser(venue.url)
        wait_until(lambda: browser("GET", f"/v1/markets/{LAST}").json.get("state") == "open")
        yield browser
    finally:
        stop_all(Terminal(data).deployment)


def numbers(items: list[dict[str, Any]]) -> list[int]:
    return [int(one["id"]) for one in items]


def test_pages_by_cursor_have_each_market_once(visitor: Browser) -> None:
    for path, items, parameter, expected in (
        ("/v1/markets?limit=400", "data", "cursor", range(LAST, 0, -1)),
        (
            "/polymarket/gamma/markets/keyset?limit=400",
            "markets",
            "after_cursor",
            range(1, LAST + 1),
        ),
    ):
        page = visitor("GET", path).json
        found = numbers(page[items])
        while page.get("next_cursor"):
            page = visitor("GET", f"{path}&{parameter}={page['next_cursor']}").json
            found += numbers(page[items])
        assert found == list(expected)


def test_filter_finds_its_only_market_far_down_the_list(visitor: Browser) -> None:
    assert numbers(visitor("GET", "/v1/markets?state=created").json["data"]) == [UNOPENED]
    gamma = "/polymarket/gamma/markets?limit=2"
    assert numbers(visitor("GET", f"{gamma}&active=false").json) == [UNOPENED]
    assert numbers(visitor("GET", f"{gamma}&offset={LAST - 1}").json) == [1]
    assert visitor("GET", f"{gamma}&offset={LAST}").json == []
    pending = visitor("GET", "/forkast/v1/markets?status[]=PENDING").json["data"]
    assert numbers(pending) == [UNOPENED]


@pytest.mark.parametrize("order", ["volume", "volume24hr"])
def test_market_that_has_traded_comes_first(visitor: Browser, order: str) -> None:
    path = f"/polymarket/gamma/markets?limit=2&order={order}"
    wait_until(lambda: numbers(visitor("GET", path).json) == [TRADED, LAST])
    assert (
        visitor("GET", path).json[0]["volume24hr" if order == "volume24hr" else "volumeNum"] == 10
    )


def test_repeated_snapshots_of_all_tickers_use_up_the_rate(visitor: Browser) -> None:
    with connect(visitor.url.replace("http", "ws", 1) + "/v1/stream", max_size=None) as stream:
        for _ in range(200):  # Of one market's ticker, 800 are allowed at once.
            stream.send(json.dumps({"op": "subscribe", "channel": "tickers"}))
        assert any(
            json.loads(stream.recv(60)).get("code") == "too_many_requests" for _ in range(200)
        )
