"""A bettor reads why each bet on a line or a range has won or lost, also after a restart."""

import re
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect, sync_playwright

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.web.settings.processes import find_web
from tests.cluster.services.markets.sports.test_lines import WITH_LINES, priced
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.markets.test_up_markets import started
from tests.cluster.services.web.test_page_of_matches import PATIENCE_MS
from tests.support.league import League
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.chromium import FLAGS
from tests.support.web.phone_view import look_in_two_languages

pytestmark = [pytest.mark.integration, pytest.mark.slow, pytest.mark.timeout(900)]
LADDER = """
[maker]
follow = true
[[series]]
name = "btc"
title = "Bitcoin price at {end:%H:%M %Z}?"
period = "1m"
challenge = "5s"
ranges = 3
step = "0.01%"
liquidity = 500
source = { simulated = "BTC", around = 100000 }
"""
SPREAD, UNDER = "Owls 1 \N{MINUS SIGN}1.5", "Under 8.5"
LOST = "Owls 1 won 1\N{EN DASH}0. You needed Owls 1 to win by 2 or more."
WON = "Owls 1 won 1\N{EN DASH}0. You needed both scores to add up to 8 or less."
PRICE = r"The final price was [\d,.]+\. You needed a final price "


def get(page: Page, path: str) -> Any:
    return page.request.get(path).json()


def bet_on_line(page: Page, match: int, side: str) -> None:
    page.goto(f"/events/{match}")
    page.locator(".lines .button", has_text=side).click()
    page.get_by_label("Amount", exact=True).fill("10")
    page.locator(".send").click()
    expect(page.locator("#ticket .answer h3")).to_contain_text("✓ Bought")


def bet_on_a_range(page: Page) -> Any:
    """Buy a range that is on offer, at any price, because its price never stands still."""
    token, bought = get(page, "/v1/session")["csrf_token"], []

    def try_one() -> bool:
        period = get(page, "/v1/series/btc").get("current", {"markets": []})
        for market in [one for one in period["markets"] if one["ask"]][:1]:
            order = {"market": market["id"], "side": "buy", "outcome": "yes", "price": "0.99"}
            placed = page.request.post(
                "/v1/orders",
                data=order | {"shares": "5", "time_in_force": "ioc"},
                headers={"X-CSRF-Token": token, "Origin": page.evaluate("origin")},
            )
            if float(placed.json().get("filled", 0)):
                bought.append(market)
        return bool(bought)

    wait_until(try_one, 180)
    return bought[0]


def restart(terminal: Terminal) -> None:
    """Start all programs again, without the live scores, as a day after the match."""
    stop_all(terminal.deployment)
    with (
        closing(open_database(history_address(terminal.data))) as database,
        database.transaction() as transaction,
    ):
        transaction.execute("DELETE FROM web_live_scores")
    terminal("up", "--detach")


def test_page_says_why_each_bet_on_a_line_or_a_range_has_won_or_lost(tmp_path: Path) -> None:
    expect.set_options(timeout=PATIENCE_MS)
    match = priced(start=at_text(time.time_ns() + 3_600 * 10**9))
    league, file = League(match), tmp_path / "markets.toml"
    league.odds = [match]
    with providing(league) as source:
        # The odds never move here, and must not count as frozen.
        file.write_text(LADDER + WITH_LINES.replace("URL", source).replace('"11s"', '"10m"'))
        with started(tmp_path, file, "--web") as terminal, sync_playwright() as playwright:
            browser = playwright.chromium.launch(
                executable_path=shutil.which("chromium"), args=FLAGS
            )
            page = browser.new_page(
                base_url=find_web(terminal.data)[0].url,
                locale="en-US",
                viewport={"width": 390, "height": 844},
            )
            page.set_default_timeout(PATIENCE_MS)

            def lines() -> list[Any]:
                cards = get(page, "/v1/cards?sports=true")["data"]
                return [line for card in cards for line in card["lines"] if line["ask"]]

            wait_until(lambda: len(lines()) == 2, 180)
            spread = get(page, f"/v1/markets/{lines()[0]['id']}")
            event = spread["match_event"]
            for side in (SPREAD, UNDER):
                bet_on_line(page, event, side)
            for path in (f"/events/{event}", "/portfolio"):
                page.goto(path)
                expect(page.locator("main")).to_contain_text("has Owls 1 ahead by 2 or more.")
                expect(page.locator("main")).to_contain_text("add up to 8 or less.")
                look_in_two_languages(page, f"held-{path[1:4]}")
            wait_until(lambda: "record seen" in page.evaluate("Object.keys(localStorage).join()"))
            page.goto("/licenses.txt")
            held = bet_on_a_range(page)

            match |= {"score": [1, 0], "state": "over"}
            match["start"] = at_text(time.time_ns() - 60 * 10**9)
            wait_until(lambda: len(get(page, "/v1/activity?kind=redeem").get("data", [])) == 3, 240)
            league.games = []
            with ThreadPoolExecutor(1) as pool:  # Playwright has this thread's event loop.
                pool.submit(restart, terminal).result()

            page.goto("/portfolio")
            page.get_by_role("tab", name="History").click()
            for place in (page.locator(".last-visit"), page.get_by_role("table")):
                for reason in (LOST, WON, re.compile(PRICE)):
                    expect(place).to_contain_text(reason)
            lost = page.get_by_role("row", name=re.compile(f"^Lost .* {SPREAD}"))
            expect(lost).to_contain_text(re.compile(r"Stake \$(9\.99|10\.00) · Profit .\$"))
            look_in_two_languages(page, "history")

            lost.get_by_role("link").click()
            expect(page.locator(".scoreboard")).to_contain_text("1 \N{EN DASH} 0")
            expect(page.locator(".own-bet")).to_contain_text(
                [f"on {SPREAD} lost. {LOST}", re.compile(rf"on {UNDER} won \$[\d.]+\. {WON}")]
            )
            look_in_two_languages(page, "line-result")
            page.goto(f"/series/btc?market={held['id']}&side=yes")
            expect(page.locator(".own-bet")).to_contain_text(re.compile(PRICE))
            look_in_two_languages(page, "range-result")
            page.set_viewport_size({"width": 390, "height": 220})
            page.goto(f"/embed/events/{spread['event']}?market={spread['id']}")
            expect(page.locator(".embed li")).to_contain_text([SPREAD, "✓ Foxes 1 +1.5", "won 1"])
            look_in_two_languages(page, "line-embed")
