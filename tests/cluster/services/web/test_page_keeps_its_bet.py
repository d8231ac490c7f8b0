"""No ticket or link becomes another bet, and a chance without offers does not look live."""

import re

import pytest
from playwright.sync_api import expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_front_page import open_period, resolve_yes
from tests.cluster.services.web.test_page import Chromium, Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import operate
from tests.cluster.services.web.test_page_on_a_phone import venue
from tests.cluster.services.web.test_page_trading import new_market, phone

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "phone", "venue"]
WRONG_LINK = "The bet in this link does not exist."


def two_periods(venue: Venue, series: str) -> tuple[int, int]:
    """Return the markets of the present and the next period, which both have an offer."""
    (_, first), (_, second) = open_period(venue, series, 0), open_period(venue, series, 1)
    for market in (first, second):
        offer(venue.trader(), market, "no", "0.5")
    return first, second


def test_open_ticket_and_old_link_end_with_their_own_period(phone: Visitor) -> None:
    page, (first, _) = phone.page, two_periods(phone.venue, "nickel")
    link = f"/series/nickel?market={first}&side=yes"
    page.goto(link)
    expect(page.get_by_role("button", name="for $100.00")).to_be_enabled()

    resolve_yes(phone.venue, first)

    for _ in ("the open ticket", "the link"):
        expect(page.locator(".outcome")).to_contain_text("nickel 0?")
        expect(page).to_have_url(re.compile(rf"/events/.*market={first}"))
        expect(page.get_by_role("link", name="Go to the present period")).to_be_visible()
        expect(page.locator("order-ticket")).to_have_count(0)
        page.goto(link)


def test_untouched_page_moves_on_but_buys_nothing_before_a_new_choice(
    chromium: Chromium, venue: Venue
) -> None:
    first, _ = two_periods(venue, "tin")
    visitor = Visitor(chromium, venue, venue.wallet())
    page = visitor.page
    page.goto("/series/tin")
    expect(page.locator(".send")).to_be_enabled()

    operate(venue, lambda admin: admin.close_market(first))

    expect(page.get_by_role("heading", level=1)).to_have_text("tin 1?")
    expect(page.locator("#ticket")).to_contain_text("A new period has begun.")
    expect(page.locator(".send")).to_have_count(0)
    page.get_by_role("button", name="Bet on this period").click()
    expect(page.locator(".send")).to_be_enabled()
    visitor.leave()


def test_link_to_an_unknown_market_says_so_and_opens_no_ticket(phone: Visitor) -> None:
    page, (_, path) = phone.page, new_market(phone.venue, "Another one?")
    page.goto(f"{path.partition('?')[0]}?market=999999&side=yes")
    expect(page.get_by_text(WRONG_LINK)).to_be_visible()
    expect(page).not_to_have_url(re.compile("side="))
    expect(page.locator("#ticket")).to_be_hidden()

    page.goto("/sports?legs=999999-yes")
    expect(page.locator(".buy")).to_contain_text(WRONG_LINK)
    page.get_by_role("button", name="Remove").click()
    expect(page.get_by_text(WRONG_LINK)).to_have_count(0)


def test_last_price_is_no_chance_once_the_offers_are_gone(phone: Visitor) -> None:
    page, venue, maker = phone.page, phone.venue, phone.venue.trader()
    market, path = new_market(venue, "Deserted?")
    offer(maker, market, "no", "0.65", "20")
    offer(venue.trader(), market, "yes", "0.35", "10")
    page.goto(path)
    expect(page.locator(".now")).to_contain_text("35% chance")

    maker("DELETE", "/v1/orders")

    expect(page.locator(".now")).to_have_text("No offers, last 35%")
    page.goto("/?search=Deserted")
    expect(page.locator(".trend")).to_contain_text("No offers, last 35%")
    page.goto(f"/embed{path.partition('?')[0]}")
    expect(page.locator(".embed li b")).to_have_text(["No offers", "No offers"])


def test_language_of_an_embed_is_not_that_of_the_site(phone: Visitor) -> None:
    page, (_, path) = phone.page, new_market(phone.venue, "In Korean?")
    page.goto(f"/embed{path.partition('?')[0]}?lang=ko")
    expect(page.locator("html")).to_have_attribute("lang", "ko")
    page.goto("/")
    expect(page.get_by_role("link", name="Portfolio")).to_be_visible()
