"""Cards, series, results, profit, the leaderboard and link previews."""

import re
import time
from contextlib import closing
from functools import partial
from html import escape
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import Match, operate
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

__all__ = ["chromium"]
HOUR_NS = 3_600 * 10**9


def open_period(
    venue: Venue, series: str, hour: int, title: str = "", **texts: str
) -> tuple[int, int]:
    """Open a period of an hourly series; return its event and its market."""
    name = f"{series} {hour}?"

    def create(admin: Any) -> tuple[int, int]:
        event = admin.create_event(name, exclusive=False).result
        return event, admin.create_market(event, name).result

    event, market = operate(venue, create)
    start = time.time_ns() + hour * HOUR_NS
    entry = {"series": series, "period_start": str(start), "period_end": str(start + HOUR_NS)}
    entry |= {"price_to_beat": "97123.5", "title": title, **texts}
    catalogue = CatalogueAccess(history_address(venue.terminal.data))
    with closing(catalogue), catalogue.writing() as transaction:
        write_entry(transaction, Kind.EVENT, event, entry, None, is_original=True)
        write_entry(transaction, Kind.MARKET, market, entry, None, is_original=True)
    operate(venue, lambda admin: admin.open_market(market))
    wait_until(lambda: bool(venue.reader("GET", f"/v1/markets/{market}").json.get("series")))
    return event, market


def resolve_yes(venue: Venue, market: int) -> None:
    """Close a market, and let YES win."""
    operate(venue, lambda admin: (admin.close_market(market), admin.resolve_market(market, 10_000)))


@pytest.mark.slow
def test_visitor_buys_in_two_clicks_and_the_series_moves_on(
    chromium: Chromium, venue: Venue
) -> None:
    (_, first), _ = open_period(venue, "gold", 0), open_period(venue, "gold", 1)
    offer(venue.trader(), first, "no", "0.5")
    screen = {"width": 390, "height": 900}
    visitor = Visitor(chromium, venue, venue.wallet(), viewport=screen, bypass_csp=True)
    page = visitor.page
    page.goto("/")
    card = page.locator(".card", has_text="gold")
    expect(card).to_contain_text("97,123.50")
    expect(card.get_by_role("timer")).to_have_text(re.compile(r"5\d:\d\d"))
    card.get_by_role("link", name="YES 50¢").click()
    page.get_by_role("button", name="Buy YES with play money").click()
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()
    page.get_by_role("button", name="Close").click()
    expect(page.get_by_text("You hold 200 YES")).to_be_visible()  # The account's stream is open.

    resolve_yes(venue, first)
    expect(page.get_by_text("$200.00 was paid into your cash")).to_be_visible()
    expect(page.get_by_role("heading", level=1)).to_have_text("gold 1?")
    expect(page.locator(".results a")).to_contain_text("YES")
    assert Axe().run(page).response["violations"] == []

    page.goto("/?state=over")
    expect(page.locator(".cards, .empty.panel")).to_be_visible()
    expect(card).to_have_count(0)  # Periods would crowd out the other events.
    page.get_by_role("button", name="Show the periods of series").click()
    expect(card).to_have_count(1)
    page.goto("/?state=over&search=gold")
    expect(page.locator(".card .result")).to_have_text("Result: YES")
    page.get_by_role("link", name="Portfolio").click()
    expect(page.locator(".totals div", has_text="Profit")).to_contain_text("+$100.00")
    page.get_by_role("tab", name="History").click()
    expect(page.get_by_role("img", name=re.compile(r"Profit: .* to \+\$100.00"))).to_be_visible()

    page.get_by_role("link", name="Leaders").click()
    page.get_by_label("Public name").fill("<b>Gold</b>")
    page.get_by_role("button", name="Join the leaderboard").click()
    row = page.get_by_role("row", name="<b>Gold</b> (you) +$100.00")
    expect(row).to_be_visible()
    page.get_by_role("button", name="Leave the leaderboard").click()
    expect(row).to_have_count(0)
    visitor.leave()


def test_profit_of_a_period_starts_with_the_profit_before_it(venue: Venue) -> None:
    match, trader = Match(venue, "Cork v Derry"), venue.trader()
    offer(trader, match.home, "yes", "0.6", "20")
    offer(venue.trader(), match.home, "yes", "0.5", "20")

    def sums(since: int = 0) -> list[str]:
        return [total for _, total in trader("GET", f"/v1/profit?from={since}").json["data"]]

    sale = {"market": match.home, "side": "sell", "outcome": "yes", "price": "0.5", "shares": "10"}
    trader("POST", "/v1/orders", sale)
    wait_until(lambda: sums() == ["0", "-1"])
    between = trader("GET", "/v1/profit").json["data"][-1][0] + 1
    trader("POST", "/v1/orders", sale)
    wait_until(lambda: sums(between) == ["-1", "-2"])
    lines = trader("GET", f"/v1/sparklines?markets={match.home},{match.away}").json["data"]
    assert (lines[str(match.home)][0], lines[str(match.home)][-1]) == ("0.6", "0.5")
    assert lines[str(match.away)] == []


def test_leaderboard_names_are_visible_unique_and_voluntary(venue: Venue) -> None:
    one, other = venue.trader(), venue.trader()
    assert one("PUT", "/v1/leaderboard/me", {"name": " Night  Owl "}).json["name"] == "Night Owl"
    assert other("PUT", "/v1/leaderboard/me", {"name": "NIGHTOWL"}).json["code"] == "name_taken"
    for name in ("", "x" * 25, "a\u202eb", "a\0", "\u3164"):
        assert other("PUT", "/v1/leaderboard/me", {"name": name}).status == 422, name
    leader = {"rank": 1, "name": "Night Owl", "profit": "0", "volume": "0"}
    assert other("GET", "/v1/leaderboard").json["data"] == [leader]
    one("DELETE", "/v1/leaderboard/me")
    assert other("GET", "/v1/leaderboard").json["data"] == []


def test_link_preview_has_an_escaped_title_and_an_absolute_picture(venue: Venue) -> None:
    title = 'Silver "<up>" & away?'
    event, _ = open_period(venue, "silver", 0, title)
    tags: dict[str, str] = {}

    def has_title(path: str) -> bool:
        page = venue.reader("GET", path).content.decode()
        tags.update(re.findall(r'property="og:(\w+)" content="([^"]*)"', page))
        return tags["title"] == escape(title)

    for path in (f"/events/{event}", "/series/silver"):
        wait_until(partial(has_title, path))  # A busy server sends the site's title instead.
        assert (tags["url"], tags["image"]) == (venue.url + path, f"{venue.url}/preview.png")
    assert venue.reader("GET", "/preview.png").headers["content-type"] == "image/png"
    assert venue.reader("GET", "/v1/series/copper").status == 404
