"""Embeds of an exchange with play money: referrals, series, results, and a closed exchange."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from tests.cluster.services.web.test_embeds import REFUSED, blog, frame, iframe, keep_picture
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import chromium
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.play_exchange import PlayExchange, play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium"]
MARKETS = """
[[markets]]
event = "Will it snow?"
market = "Will it snow?"
closes = "in 30d"
challenge = "5s"
[[series]]
name = "btc"
title = "Bitcoin up or down, {start:%H:%M} to {end:%H:%M %Z}?"
period = "30d"
rule = "up or down"
source = { simulated = "BTC", around = 100000 }
"""


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    folder = tmp_path_factory.mktemp("embeds")
    (folder / "markets.toml").write_text(MARKETS)
    with play_exchange(folder, "--markets", str(folder / "markets.toml")) as running:
        yield running


def test_cards_name_play_money_and_results_and_end_when_the_exchange_closes(
    exchange: PlayExchange, chromium: Chromium
) -> None:
    reader = Browser(exchange.url)
    wait_until(lambda: reader("GET", "/v1/embeds/series/btc").status == 200)
    for _ in range(2):  # The second answer is a kept one.
        assert reader("GET", "/v1/embeds/series/none?max_age=60").status == 404
    (event,) = reader("GET", "/v1/events?search=snow").json["data"]
    paths = (f"events/{event['slug']}", "series/btc")
    with blog(chromium, *(iframe(f"{exchange.url}/embed/{path}") for path in paths)) as page:
        expect(frame(page).locator("footer")).to_contain_text("Play money")
        expect(frame(page, 1).locator("bdi")).to_have_text(["Up", "Down"])
        assert frame(page, 1).get_by_role("link").get_attribute("href") == (
            f"{exchange.url}/series/btc"
        )

        market = str(event["markets"][0]["id"])
        type_in(exchange.terminal, "market", "close", market)
        expect(frame(page).locator("footer")).to_contain_text("Answer to come")
        type_in(exchange.terminal, "resolution", "propose", market, "0")
        expect(frame(page).get_by_role("listitem")).to_have_text(["YES0%", "✓ NO100%"])
        keep_picture(page, "play")

        type_in(exchange.terminal, "play", "invite")
        for place in range(len(paths)):
            expect(frame(page, place).locator("main")).to_have_text(REFUSED)
