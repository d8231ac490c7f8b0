"""A match with lines, and two ladders, in the API, the clients and on the trading page."""

import re
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest
from playwright.sync_api import expect, sync_playwright

from quorumbook.client.agent.market_answers import short_event, short_market
from quorumbook.client.web_sync import SyncWebClient
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.web.settings.processes import find_web
from quorumbook.config.json_text import decode_json
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request
from tests.cluster.services.markets.sports.test_lines import WITH_LINES, priced
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.markets.test_up_markets import started
from tests.cluster.services.web.test_page_of_matches import PATIENCE_MS, await_text, look
from tests.support.league import League
from tests.support.web.chromium import FLAGS

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("lines")]
LADDERS = """
[maker]
follow = true
[[series]]
name = "btc-ranges"
title = "Bitcoin price at {end:%H:%M %Z}?"
period = "30d"
ranges = 5
step = "1%"
liquidity = 500
source = { simulated = "BTC", around = 100000 }
[[series]]
name = "btc-strikes"
title = "How high is Bitcoin at {end:%H:%M %Z}?"
period = "30d"
strikes = 4
step = 1000
liquidity = 500
source = { simulated = "BTC", around = 100000 }
"""


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder, match = (
        tmp_path_factory.mktemp("lines"),
        priced(start=at_text(time.time_ns() + 7_200 * 10**9)),
    )
    league = League(match)
    league.odds = [match]
    with ExitStack() as ending:
        address = ending.enter_context(providing(league))
        (file := folder / "markets.toml").write_text(LADDERS + WITH_LINES.replace("URL", address))
        url = find_web(ending.enter_context(started(folder, file, "--web")).data)[0].url
        deadline = time.monotonic() + PATIENCE_MS / 1_000
        while (
            sum(
                bool(line["ask"])
                for event in get(url, "/v1/events")["data"]
                for line in event["lines"]
            )
            < 2
        ):
            assert time.monotonic() < deadline
            time.sleep(0.5)
        yield url


def get(url: str, path: str) -> Any:
    return decode_json(fetch(Request(url + path, is_internal=True)).content)


def test_match_is_listed_once_and_every_client_knows_the_names_of_its_lines(url: str) -> None:
    (card,) = get(url, "/v1/cards?sports=true")["data"]
    sides = [["Owls 1 -1.5", "Foxes 1 +1.5"], ["Over 8.5", "Under 8.5"]]
    assert [line["sides"] for line in card["lines"]] == sides
    with SyncWebClient(url) as client:
        total = client.market("Owls 1 v Foxes 1 / Total: over 8.5")
        match = client.event(card["id"])
        assert total.line is not None
        assert (total.line.kind, str(total.line.number)) == ("total", "8.5")
        assert client.event(total.event).match_event == match.id
    assert short_event(match, [], [])["event_with_spread_and_total"] == total.event
    assert short_market(total, [])["untrusted"]["no_is"] == "Under 8.5"
    gamma = get(url, f"/polymarket/gamma/markets/{card['lines'][0]['id']}")
    assert [gamma[key] for key in ("question", "outcomes", "sportsMarketType", "line")] == [
        *("Spread: Owls 1 (-1.5)", '["Owls 1","Foxes 1"]', "spreads", -1.5)
    ]
    ranges = [market["range"] for market in get(url, "/v1/series/btc-ranges")["current"]["markets"]]
    assert [prices["high"] for prices in ranges] == [
        *(prices["low"] for prices in ranges[1:]),
        None,
    ]


def test_page_shows_lines_as_rows_and_a_ladder_with_the_live_price(url: str) -> None:
    expect.set_options(timeout=PATIENCE_MS)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        page = browser.new_page(locale="en-US", viewport={"width": 390, "height": 844})
        page.set_default_timeout(PATIENCE_MS)
        page.goto(f"{url}/sports")
        names = ["Owls 1 \N{MINUS SIGN}1.5", "Foxes 1 +1.5", "Over 8.5", "Under 8.5"]
        expect(page.locator(".matches > li .lines .button")).to_contain_text(names)
        look(page, "lines-listed")
        (card,) = get(url, "/v1/cards?sports=true")["data"]
        of_lines = get(url, f"/v1/markets/{card['lines'][1]['id']}")["event"]
        page.goto(f"{url}/events/{of_lines}")  # The portfolio links a line's own event.
        expect(page.locator(".match .scoreboard")).to_contain_text("Foxes 1")
        look(page, "lines")
        page.set_viewport_size({"width": 390, "height": 844})
        page.locator(".match .lines .button", has_text="Foxes 1 +1.5").click()
        sentence = "You win unless the final score has Owls 1 ahead by 2 or more."
        expect(page.locator("#ticket")).to_contain_text(sentence)
        look(page, "line-ticket")
        for series, rows in (("btc-ranges", 5), ("btc-strikes", 4)):
            page.goto(f"{url}/series/{series}")
            await_text(page, "Price now")
            expect(page.locator(".ladder .picks")).to_have_count(rows)
            expect(page.locator(".ladder .price-now")).to_have_text(re.compile(r"\d,\d{3}"))
            look(page, series)
        page.goto(url)
        expect(page.locator(".card")).to_have_count(3)
        look(page, "ladder-cards")
