"""Staff and the operator give results on an exchange with play money, and holders are paid."""

import os
import shutil
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from playwright.sync_api import expect, sync_playwright

from quorumbook.cluster.runtime.output.times import at_text
from tests.cluster.services.markets.sports.test_lines import WITH_LINES, priced
from tests.cluster.services.markets.sports.test_weekend import providing
from tests.cluster.services.web.test_page import PATIENCE_MS, offer
from tests.support.league import League
from tests.support.staff import appoint_staff, together
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.chromium import FLAGS
from tests.support.web.play_exchange import PlayExchange, play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.slow, pytest.mark.xdist_group("results")]
EVIDENCE = ("--evidence", "See https://example.org/results")


class Site(NamedTuple):
    """An exchange with a maker, a match with lines, and two members of staff."""

    exchange: PlayExchange
    first: Terminal
    second: Terminal
    folder: Path

    def listed(self, text: str) -> tuple[str, list[int]]:
        (file := self.folder / "listed.csv").write_text(text)
        markets = self.first("market", "import", str(file))["markets"]
        numbers = [market["market"] for market in markets]
        wait_until(lambda: self.get(f"/v1/markets/{numbers[-1]}").get("id"))
        return str(markets[0]["event"]), numbers

    def get(self, path: str) -> Any:
        return Browser(self.exchange.url)("GET", path).json

    def result_of(self, market: int) -> Decimal | None:
        result = self.get(f"/v1/markets/{market}")["result"]
        return None if result is None else Decimal(result)

    def holder_of(self, market: int) -> Browser:
        """Return a new user who has bought 10 shares of YES for 0.40 each."""
        holder = self.exchange.user()
        offer(holder, market, "yes", "0.4", "10")
        offer(self.exchange.user(), market, "no", "0.6", "10")
        return holder


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("results")
    match = priced(start=at_text(time.time_ns() + 7_200 * 10**9))
    league, file = League(match), folder / "markets.toml"
    league.odds = [match]
    with providing(league) as address:
        file.write_text(WITH_LINES.replace("URL", address))
        with play_exchange(folder, "--markets", str(file)) as exchange:
            operator = exchange.terminal
            operator("config", "limit", "challenge_seconds", "1")
            first, second = appoint_staff(operator, folder, "early", "late")
            operator("staff", "limits", "--collateral", "1000", "--maker-budget", "300")
            yield Site(exchange, first, second, folder)


def cash_of(user: Browser) -> Decimal:
    return Decimal(user("GET", "/v1/balances").json["cash"])


def prices_in(result: Any) -> dict[int, int]:
    return {paid["market"]: paid["price"] for paid in result["payouts"]}


def test_tournament_is_funded_and_pays_after_an_elimination(site: Site) -> None:
    rows = "".join(f"Cup,{name},yes,in 30d,1s\n" for name in ("Owls", "Bears", "Foxes"))
    event, (owls, bears, foxes) = site.listed(f"event,market,exclusive,closes,challenge\n{rows}")
    holder = site.holder_of(foxes)
    cash = cash_of(holder)

    assert "budget" in site.first("event", "fund", event, "101", "--yes", code=1)
    site.first("event", "fund", event, "50", "--price", "Owls", "0.5", "--yes")
    assert "never change" in site.first("event", "fund", event, "50", "--yes", code=1)
    wait_until(lambda: all(site.get(f"/v1/markets/{owls}")[side] for side in ("bid", "ask")))
    quoted = site.get(f"/v1/markets/{owls}")
    assert 0.4 < float(quoted["bid"]) < float(quoted["ask"]) < 0.6

    together(site.first, site.second, "result", event, "--out", "Bears", *EVIDENCE)
    wait_until(lambda: site.result_of(bears) == 0)
    assert site.result_of(foxes) is None
    together(site.first, site.second, "result", event, "Foxes", *EVIDENCE)
    wait_until(lambda: cash_of(holder) == cash + 10)
    assert site.result_of(owls) == 0


def test_one_market_of_an_independent_event_gets_its_price(site: Site) -> None:
    event, (goal, card) = site.listed(
        "event,market,closes,challenge\nDerby,A goal?,in 3d,1s\nDerby,A red card?,in 3d,1s\n"
    )
    words = ("result", event, "0.25", "--market", "A goal?", *EVIDENCE)
    assert prices_in(together(site.first, site.second, *words)) == {goal: 2_500}
    wait_until(lambda: site.result_of(goal) == Decimal("0.25"))
    assert site.first("market", "show", str(card))["state"] == "open"


def test_score_decides_the_spread_and_the_total(site: Site) -> None:
    def matches() -> list[Any]:
        return [event for event in site.get("/v1/events")["data"] if len(event["lines"]) == 2]

    wait_until(matches)
    ((match,), operator) = matches(), site.exchange.terminal
    spread, total = match["lines"]
    assert (spread["sides"][0], total["sides"][0]) == ("Owls 1 -1.5", "Over 8.5")
    words = ("result", str(match["id"]), "Owls 1", *EVIDENCE, "--yes", "--score")

    assert "Foxes 1 has won" in operator(*words, "4:5", code=1)
    prices = prices_in(operator(*words, "5:4"))
    assert (prices[spread["id"]], prices[total["id"]]) == (0, 10_000)


def test_holder_learns_of_a_note_and_reads_it(site: Site) -> None:
    event, (market,) = site.listed(
        "event,market,closes,rules\nHail?,Hail?,in 3d,Any hail counts.\n"
    )
    name, _, value = site.holder_of(market).cookie.partition("=")
    site.first("event", "halt", event)  # So the note itself changes no state.
    wait_until(lambda: site.get(f"/v1/markets/{market}")["state"] == "halted")
    words = ("event", "clarify", event, "Sleet <b>does not</b> count.")
    expect.set_options(timeout=PATIENCE_MS)
    with sync_playwright() as playwright, ThreadPoolExecutor() as outside_the_loop:
        chromium = playwright.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        context = chromium.new_context(viewport={"width": 390, "height": 844})
        context.add_cookies([{"name": name, "value": value, "url": site.exchange.url}])
        page = context.new_page()
        page.goto(f"{site.exchange.url}/portfolio")
        expect(page.get_by_role("link", name="Hail?")).to_be_visible()
        outside_the_loop.submit(together, site.first, site.second, *words).result()
        notice = page.locator(".notices .panel", has_text="a new note")
        expect(notice).to_be_visible()
        if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
            page.screenshot(path=Path(folder) / "note-notice.png")
        notice.get_by_role("link", name="Hail?").click()
        expect(page.locator(".note .text")).to_have_text("Sleet <b>does not</b> count.")
        expect(notice).to_be_hidden()
        if folder:
            page.screenshot(path=Path(folder) / "note.png", full_page=True)


def test_support_reads_with_a_folder_of_its_own(site: Site) -> None:
    operator, reader = site.exchange.terminal, Terminal(site.folder / "reader")
    operator("staff", "access", file := str(site.folder / "readers.json"), "--readers")
    operator("keys", "grant", reader("staff", "init", file)["public_key"], "reader")
    wait_until(lambda: reader("history", "revenue")["total"]["deposits"])
    assert reader("account", "find", "1")["matches"]
    assert reader("account", "show", "1")["warnings"] == []
    assert reader("web", "login", "--url", site.exchange.url)
    reader("market", "halt", "1", code=1)
