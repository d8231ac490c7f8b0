"""What the page and its link previews say about prices, results and titles."""

import re
from concurrent.futures import ThreadPoolExecutor
from html import unescape
from typing import Any, Final

import pytest
from playwright.sync_api import expect

from quorumbook.cluster.demo.load.example_exchange import unlist_event, void_event
from quorumbook.node.domain.limits import Limit
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import Match, operate
from tests.cluster.services.web.test_page_on_a_phone import venue
from tests.cluster.services.web.test_page_trading import assert_accessible, new_market, phone
from tests.cluster.services.web.test_titles import shown
from tests.support.waiting import wait_until
from tests.support.web.reloading import json_after_reload

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "phone", "venue"]
SCOTLAND: Final = "\U0001f3f4\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"
WRITTEN: Final = f"{SCOTLAND} 👩\u200d🚀 علی\u200cپور\u200f Bundes\xadtag?"


def await_preview(venue: Venue, event: int, beginning: str) -> None:
    """Wait until a link to the event has a description that begins so."""

    def has_it() -> bool:
        page = venue.reader("GET", f"/events/{event}").content.decode()
        return f'og:description" content="{beginning}' in unescape(page)

    wait_until(has_it)


def test_bet_fills_whole_through_several_prices_but_not_at_a_far_one(phone: Visitor) -> None:
    page, maker = phone.page, phone.venue.trader()
    market, path = new_market(phone.venue, "A ladder?")
    for price in ("0.6", "0.57", "0.54", "0.01"):
        offer(maker, market, "no", price, "100")
    page.goto(f"{path}&side=yes")
    page.get_by_label("Amount", exact=True).fill("200")
    expect(page.get_by_text("Only $129.00 can be filled now.")).to_be_visible()
    expect(page.locator(".worst")).to_contain_text("48¢")
    expect(page.locator(".send")).to_have_text("Buy YES for up to $200.00")
    page.get_by_role("button", name="Use $129.00").click()
    expect(page.locator(".send")).to_have_text("Buy YES for $129.00")
    expect(page.get_by_text("can be filled now")).to_be_hidden()

    page.get_by_label("Amount", exact=True).fill("100")
    page.get_by_role("button", name="More options").click()
    expect(page.get_by_text("Fills now, at prices from 40¢ to 46¢.")).to_be_visible()
    page.get_by_role("button", name="Buy YES for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Bought 236.95 YES")).to_be_visible()


def test_proposed_winner_is_on_each_answer_the_card_and_the_preview(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    match = Match(venue, "Brno v Pilsen")
    for market, price in ((match.home, "0.5"), (match.draw, "0.2")):
        offer(match.maker, market, "yes", price)
    await_preview(venue, match.event, "Home 55%, Draw 25%.")
    match.maker("DELETE", "/v1/orders")
    match.close()
    await_preview(venue, match.event, "Closed. The result is to come.")

    def propose(admin: Any) -> None:
        admin.configure(Limit.CHALLENGE_SECONDS, 3_600)
        admin.propose_resolution(match.away, 10_000, bytes(32))
        admin.configure(Limit.CHALLENGE_SECONDS, 0)

    operate(venue, propose)
    await_preview(venue, match.event, "Proposed result: Away.")
    page.goto(f"/events/{match.event}?market={match.home}")
    expect(page.locator(".outcome")).to_contain_text("Proposed winner: Away")
    expect(page.locator(".outcomes .chance")).to_have_text(2 * ["Proposed: NO"] + ["Proposed: YES"])
    assert_accessible(page)
    page.goto("/?state=closed&search=Pilsen")
    expect(page.locator(".leading li").first).to_have_text(re.compile(r"Away\s+Proposed: YES"))
    expect(page.locator(".leading li").nth(1)).to_contain_text("Proposed: NO")
    assert_accessible(page)


def test_payout_of_a_cancelled_market_is_shown_once_at_the_next_visit(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    market, path = new_market(venue, "Called off?")
    offer(venue.trader(), market, "no", "0.75")
    event = shown(venue, market)["event"]
    page.goto(f"{path}&side=yes")
    page.get_by_role("button", name="Buy YES for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Bought 400 YES")).to_be_visible()
    page.wait_for_function("Object.keys(localStorage).some(one => one.startsWith('record seen'))")
    await_preview(venue, event, "25% chance of YES.")
    page.goto("/licenses.txt")
    with ThreadPoolExecutor(1) as pool:
        pool.submit(void_event, venue.terminal.data, event).result()
    wait_until(lambda: page.request.get("/v1/activity?kind=redeem").json()["data"])
    await_preview(venue, event, "Cancelled.")

    page.goto(path)
    expect(page.locator(".last-visit")).to_contain_text("Cancelled. $200.00 was paid")
    expect(page.locator(".outcome")).to_contain_text("YES paid $50.00, and of NO $50.00")
    assert_accessible(page)
    again = json_after_reload(page, r"/v1/activity\?")
    assert [row["kind"] for row in again["data"]] == ["redeem"]  # It was seen.
    expect(page.locator(".outcome")).to_contain_text("Your $100.00 on YES paid $200.00.")
    expect(page.locator(".last-visit")).to_have_count(0)


def test_change_of_the_day_follows_the_newest_price_and_the_offers(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    market, _ = new_market(venue, "Zigzag?")
    buyer, seller = venue.trader(), venue.trader()
    for yes, no, change in (("0.5", "0.5", "0"), ("0.6", "0.4", "0.1"), ("0.3", "0.7", "-0.2")):
        offer(seller, market, "no", no, "1")
        offer(buyer, market, "yes", yes, "1")
        assert shown(venue, market, last_price=yes, change_24h=...)["change_24h"] == change

    offer(buyer, market, "yes", "0.55", "1")
    page.goto("/?search=Zigzag")
    expect(page.locator(".trend")).to_have_text(re.compile(r"55%\s*\+5 today"))


@pytest.mark.parametrize("kind", ["event", "market"])
def test_corrected_title_appears_everywhere_as_written(phone: Visitor, kind: str) -> None:
    page, venue = phone.page, phone.venue
    market, path = new_market(venue, f"Tpyo of the {kind}?")
    event = shown(venue, market)["event"]
    texts = ("--title", WRITTEN, "--description", "明天会下雨吗" * 60)
    type_in(
        venue.terminal, "web", "describe", kind, str(event if kind == "event" else market), *texts
    )
    shown(venue, market, name=WRITTEN, event_name=WRITTEN)
    await_preview(venue, event, "明天会下雨吗" * 30)

    page.goto(path)
    for part in ("h1", ".ticket .name"):
        assert (page.locator(part).text_content() or "").strip() == WRITTEN
    assert page.locator(".heading .picture").text_content() == SCOTLAND
    assert_accessible(page)


def test_share_passes_on_the_bare_link_by_whatever_the_browser_has(phone: Visitor) -> None:
    page, venue = phone.page, phone.venue
    link = f"{venue.url}/events/weather-{venue.event}"
    page.goto(f"/events/{venue.event}?from=chat")
    share = page.get_by_role("button", name="Share", exact=True)
    page.evaluate("() => { navigator.share = async ({ url }) => (window.shared = url); }")
    share.click()
    assert page.evaluate("shared") == link

    page.evaluate("navigator.share = navigator.clipboard.writeText = undefined")
    share.click()
    expect(page.get_by_label("Link to copy")).to_have_value(link)
    assert_accessible(page)


def test_unlisted_event_is_only_in_the_list_of_its_category(venue: Venue) -> None:
    event = shown(venue, new_market(venue, "Backstage?")[0], state="open")["event"]
    with ThreadPoolExecutor(1) as pool:
        pool.submit(unlist_event, venue.terminal.data, event).result()

    wait_until(
        lambda: venue.reader("GET", "/v1/cards?search=Backstage&category=Unlisted").json["data"]
    )
    assert venue.reader("GET", "/v1/cards?search=Backstage").json["data"] == []
    assert b"Unlisted" not in venue.reader("GET", "/v1/categories").content
