"""The order form and an event's page on a phone, in a market that moves."""

import re
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from typing import Any, Final

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, Request, expect

from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.live_prices import LivePrice, write_live_price
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_front_page import open_period
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import COVERED, Match, operate
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve

pytestmark = pytest.mark.slow

__all__ = ["chromium"]
PHONE: Final = {"width": 390, "height": 664}
LINE_COLORS: Final = """() => {
  const canvas = document.querySelector('.chart canvas');
  if (!canvas?.width) return 0;
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  const hues = new Map();
  for (let at = 0; at < data.length; at += 4) {
    const parts = [...data.slice(at, at + 3)];
    if (data[at + 3] < 128 || Math.max(...parts) - Math.min(...parts) < 80) continue;
    const hue = parts.map((part) => part > 150).join();
    hues.set(hue, (hues.get(hue) ?? 0) + 1);
  }
  return [...hues.values()].filter((pixels) => pixels > 50).length;
}"""
"""How many clearly different colours the chart has, without greys."""


@pytest.fixture
def phone(chromium: Chromium, venue: Venue) -> Iterator[Visitor]:
    """Return somebody with 1,000 USDC who is logged in on a phone."""
    visitor = Visitor(chromium, venue, venue.wallet(), viewport=PHONE, bypass_csp=True)
    visitor.page.goto("/portfolio")
    visitor.log_in()
    yield visitor
    visitor.leave()


def new_market(venue: Venue, name: str, **terms: int) -> tuple[int, str]:
    """Open a market in an event of its own; return it and the path of its page."""

    def create(admin: Any) -> tuple[int, int]:
        event = admin.create_event(name, exclusive=False).result
        market = admin.create_market(event, name, **terms).result
        admin.open_market(market)
        return event, market

    event, market = operate(venue, create)
    wait_until(lambda: venue.reader("GET", f"/v1/events/{event}").json.get("markets"))
    return market, f"/events/{event}?market={market}"


def has_body(part: str, request: Request) -> bool:
    """Return whether a request's body contains a text."""
    return part in (request.post_data or "")


def assert_accessible(page: Page) -> None:
    """Check both themes."""
    for scheme in ("dark", "light"):
        page.emulate_media(color_scheme=scheme)
        assert Axe().run(page).response["violations"] == []
    assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]


def test_worst_price_follows_the_market_until_it_is_edited(phone: Visitor) -> None:
    page, maker = phone.page, phone.venue.trader()
    market, path = new_market(phone.venue, "Frost tonight?")
    offer(maker, market, "no", "0.5")
    page.goto(f"{path}&side=yes")
    page.get_by_role("button", name="More options").click()
    worst = page.get_by_label("Worst price")
    expect(worst).to_have_value("52¢")
    page.get_by_role("button", name="50", exact=True).click()
    page.get_by_label("Amount", exact=True).fill("30")

    maker("DELETE", "/v1/orders")
    offer(maker, market, "no", "0.4")
    expect(worst).to_have_value("62¢")
    expect(page.get_by_role("button", name="Buy YES for $30.00")).to_be_enabled()

    page.route("**/preview", lambda route: route.abort())
    offer(maker, market, "no", "0.41", "1")
    expect(worst).to_have_value("61¢")
    expect(page.get_by_role("button", name="Buy YES for $30.00")).to_be_enabled()
    page.unroute("**/preview")

    page.get_by_role("button", name="Higher price").click()
    maker("DELETE", "/v1/orders")
    offer(maker, market, "no", "0.3")
    expect(page.locator(".sides .yes")).to_contain_text("70¢")
    expect(page.get_by_role("button", name="Nothing at this price")).to_be_disabled()
    expect(worst).to_have_value("62¢")


@pytest.mark.parametrize(
    ("choices", "title", "rest"),
    [
        ((), "bought 40 YES", "$80.00 of your $100.00 was not spent"),
        (("Shares",), "bought 40 of 100 YES", "The other 60 were not traded"),
        (("Shares", "Limit"), "bought 40 of 100 YES", "The other 60 wait in the book"),
    ],
)
def test_order_that_fills_in_part_says_so(
    phone: Visitor, choices: tuple[str, ...], title: str, rest: str
) -> None:
    page = phone.page
    market, path = new_market(phone.venue, f"Thin book {len(choices)}?")
    offer(phone.venue.trader(), market, "no", "0.5", "40")
    page.goto(f"{path}&side=yes")
    page.get_by_role("button", name="More options").click()
    for choice in choices:
        page.locator(".ticket").get_by_text(choice, exact=True).click()
    page.get_by_role("button", name="Buy YES for").click()

    expect(page.get_by_role("heading", name=f"Partly filled: {title}")).to_be_visible()
    expect(page.locator(".ticket .answer")).to_contain_text(rest)


def test_position_below_the_markets_minimum_can_be_sold_whole(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    market, path = new_market(venue, "Drizzle?")
    offer(venue.trader(), market, "no", "0.5", "3")
    offer(venue.trader(), market, "yes", "0.4")
    operate(venue, lambda admin: admin.set_grid(market, "0.01", min_shares="5", min_value="2"))
    wait_until(lambda: venue.reader("GET", f"/v1/markets/{market}").json["least_shares"] == "5")
    page.goto(f"{path}&side=yes")
    page.get_by_role("button", name="Buy YES for").click()
    expect(page.get_by_role("heading", name="Partly filled: bought 3 YES")).to_be_visible()

    page.goto(f"{path}&side=yes&deal=sell")
    page.get_by_role("button", name="Sell YES for").click()

    expect(page.get_by_role("heading", name="✓ Sold 3 YES")).to_be_visible()


def test_value_of_a_sale_counts_depth_and_fee_but_no_own_order(
    chromium: Chromium, venue: Venue
) -> None:
    market, path = new_market(venue, "Sleet?", taker_fee_bps=400)
    wallet, owner, maker = venue.wallet(), Browser(venue.url), venue.trader()
    owner.log_in(wallet)
    offer(maker, market, "no", "0.4", "300")
    offer(owner, market, "yes", "0.6", "300")
    offer(owner, market, "yes", "0.55", "70")
    offer(maker, market, "yes", "0.5", "100")
    visitor = Visitor(chromium, venue, wallet, viewport=PHONE, bypass_csp=True)
    page = visitor.page
    page.goto(path)
    visitor.log_in()
    held = page.locator("section.panel", has_text="You hold 300 YES")
    expect(held).to_contain_text(re.compile(r"\$49\.00.*for the 100 that you can", re.DOTALL))

    offer(maker, market, "yes", "0.25", "900")
    expect(held).to_contain_text(re.compile(r"\$97\.50.*if you sell now, after", re.DOTALL))
    assert_accessible(page)
    page.get_by_role("row", name="Buy 70 YES at 55¢").get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("heading", name="Your open orders")).to_have_count(0)
    wait_until(lambda: owner("GET", "/v1/orders").json["data"] == [])
    page.get_by_role("link", name="Portfolio").click()
    (position,) = owner("GET", "/v1/positions").json["data"]
    worth = page.get_by_role("row", name="Sleet?").locator(".worth")
    expect(worth).to_have_text(f"${float(position['value']):.2f}")
    sale = {"market": market, "side": "sell", "outcome": "yes", "price": "0.25", "shares": "300"}
    assert owner("POST", "/v1/orders", sale).json["total"] == "97.5"
    visitor.leave()


def test_event_names_the_answer_of_its_bottom_bar_and_colours_each_line(phone: Visitor) -> None:
    page, match = phone.page, Match(phone.venue, "Graz v Basel")
    offer(match.maker, match.away, "no", "0.9")
    buyer = phone.venue.trader()
    for market in (match.home, match.draw, match.away):
        offer(buyer, market, "yes", "0.6", "5")
    page.goto(f"/events/{match.event}?market={match.home}")

    expect(page.locator(".buy")).to_contain_text(re.compile(r"Home\s+Buy YES\s+60¢"))
    page.get_by_role("button", name="Draw", exact=True).click()
    expect(page.locator(".buy")).to_contain_text(re.compile(r"Draw\s+Buy YES\s+30¢"))
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_in_viewport(ratio=1)
    expect(page.get_by_role("link", name="Portfolio")).to_be_in_viewport(ratio=0.95)
    page.wait_for_function(f"({LINE_COLORS})() === 3")
    assert page.evaluate(COVERED) == []
    assert_accessible(page)


def test_up_or_down_shows_the_price_and_keeps_its_countdown_in_the_sheet(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    _, market = open_period(venue, "zinc", 0, resolver_rule='{"above": "", "starts": "now"}')
    offer(venue.trader(), market, "yes", "0.5")

    def publish(value: str, age_seconds: int) -> None:
        now_ns = time.time_ns()
        catalogue = CatalogueAccess(history_address(venue.terminal.data))
        with closing(catalogue), catalogue.writing() as transaction:
            price = LivePrice("zinc", value, now_ns - age_seconds * 10**9, now_ns)
            write_live_price(transaction, price)

    page.goto("/series/zinc")
    period = page.locator(".panel .period")
    publish("97130.75", 0)
    expect(period).to_contain_text(re.compile(r"97,130\.75\s+▲ 7\.25"))
    page.get_by_role("button", name="Buy Down 50¢").click()
    publish("97100", 0)
    expect(page.locator(".ticket .period")).to_contain_text("▼ 23.50")
    page.get_by_role("button", name="Buy Down for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Bought 200 Down")).to_be_visible()
    page.locator(".ticket").evaluate("sheet => sheet.scrollTo(0, 1000)")
    expect(page.locator(".ticket").get_by_role("timer")).to_be_in_viewport(ratio=0.9)
    assert_accessible(page)
    page.get_by_role("button", name="Close").click()

    publish("97000", 600)  # From before the period, as after an outage of the resolvers.
    expect(period).to_contain_text(re.compile(r"At .*\d:\d\d.*97,000\.00\s+Ends in", re.DOTALL))
    page.get_by_role("link", name="Portfolio").click()
    expect(page.get_by_role("row", name="200 Down")).to_be_visible()


def test_portfolio_counts_the_cash_and_shares_of_agents(chromium: Chromium, venue: Venue) -> None:
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    visitor = Visitor(chromium, venue, wallet)
    page = visitor.page
    page.goto("/portfolio")
    visitor.log_in()

    assert approve(owner, wallet, slot="new", deposit="40").status == 200
    expect(page.locator(".totals div", has_text="With your agents")).to_contain_text("$40.00")
    expect(page.locator(".totals div", has_text="Cash to trade")).to_contain_text("$960.00")
    expect(page.locator(".totals div", has_text="All together")).to_contain_text("$1,000.00")
    visitor.leave()


@pytest.mark.parametrize(
    ("locale", "cash", "price", "amounts"),
    [
        ("en-US", "$1,000.00", "62.5¢", {"10,5": "10.5", "1,234": "1234", "1.23": "1.23"}),
        ("de-DE", "1.000,00 $", "62,5¢", {"10,5": "10.5", "1.234": "1234", "1,23": "1.23"}),
        ("fr-FR", "1 000,00 $", "62,5¢", {"1 234,5": "1234.5", "7.25": "7.25", "0,12": "0.12"}),
    ],
)
def test_numbers_are_written_and_read_in_the_visitors_locale(
    chromium: Chromium, venue: Venue, locale: str, cash: str, price: str, amounts: dict[str, str]
) -> None:
    market, path = new_market(venue, f"Fog in {locale}?")
    offer(venue.trader(), market, "no", "0.395")
    visitor = Visitor(chromium, venue, venue.wallet(), locale=locale)
    page = visitor.page
    page.goto(path)
    visitor.log_in()
    expect(page.locator(".cash")).to_contain_text(cash)
    expect(page.locator(".worst")).to_contain_text(price)

    for written, meant in amounts.items():
        with page.expect_request(partial(has_body, f'"spend":"{meant}"')):
            page.get_by_label("Amount", exact=True).fill(written)
    visitor.leave()
