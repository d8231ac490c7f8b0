"""The page asks little of the exchange, and copes with its refusals."""

from typing import Final

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_trading import new_market, phone
from tests.support.web.browser import Browser

__all__ = ["chromium", "phone"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
BUY: Final = "Buy YES for $100.00"


def refuse(page: Page, path: str, code: str) -> None:
    """Answer requests to a path as a server does that cannot serve them now."""
    body = {"status": "refused", "code": code, "message": "", "retry_after_ms": 1_000}
    page.route(path, lambda route: route.fulfill(status=503, json=body))


def log_in_twice(chromium: Chromium, venue: Venue) -> tuple[Visitor, Browser]:
    """Return a page and a program that use the same account."""
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    visitor = Visitor(chromium, venue, wallet)
    visitor.page.goto("/")
    visitor.log_in()
    return visitor, owner


@pytest.mark.parametrize("screen", ["ticket", "/", "/portfolio", "/agents", "/leaderboard"])
def test_untouched_page_asks_only_for_shared_answers_while_its_orders_fill(
    chromium: Chromium, venue: Venue, screen: str
) -> None:
    (market, path), maker = new_market(venue, f"Quiet {screen}?"), venue.trader()
    visitor, owner = log_in_twice(chromium, venue)
    offer(maker, market, "no", "0.3")
    page = visitor.page
    page.clock.install()
    page.goto(f"{path}&side=yes" if screen == "ticket" else screen)
    expect(page.locator(".cash")).to_contain_text("$1,000.00")
    page.clock.run_for(3_000)
    page.wait_for_load_state("networkidle")
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))

    for step in range(1, 13):
        offer(owner, market, "yes", "0.5", "10")
        offer(maker, market, "no", "0.5", "10")
        offer(maker, market, "no", f"0.{30 + step}", "10")
        expect(page.locator(".cash")).to_contain_text(f"${1_000 - 5 * step}.00")
        page.clock.run_for(2_000)

    # The portfolio's figures are in no update.
    allowed = ("max_age=", "/assets/", *(["/v1/portfolio"] if screen == "/portfolio" else []))
    assert [url for url in asked if not any(part in url for part in allowed)] == []
    visitor.leave()


def test_estimate_skips_own_orders(chromium: Chromium, venue: Venue) -> None:
    market, path = new_market(venue, "Own orders?")
    visitor, owner = log_in_twice(chromium, venue)
    offer(owner, market, "no", "0.55")
    offer(venue.trader(), market, "no", "0.5")
    page = visitor.page
    page.goto(path)
    expect(page.get_by_role("heading", name="Your open orders")).to_be_visible()
    expect(page.locator(".payout")).to_contain_text("$200.00")
    page.get_by_role("button", name=BUY).click()
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()
    visitor.leave()


def test_cancel_passes_a_bet_that_a_busy_exchange_refuses(chromium: Chromium, venue: Venue) -> None:
    market, path = new_market(venue, "Busy?")
    visitor, owner = log_in_twice(chromium, venue)
    offer(owner, market, "yes", "0.1")
    offer(venue.trader(), market, "no", "0.5")
    page = visitor.page
    refuse(page, "**/v1/orders/preview", "overloaded")
    refuse(page, "**/v1/orders", "overloaded")
    page.goto(path)

    page.get_by_role("button", name=BUY).click()
    expect(page.locator(".notices")).to_contain_text("The exchange is busy")
    page.get_by_role("button", name="Cancel").click()
    expect(page.locator(".cash")).to_contain_text("$1,000.00")

    page.unroute("**/v1/orders")
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()
    expect(page.locator(".notices")).not_to_contain_text("busy")
    visitor.leave()


def test_list_is_hidden_until_the_history_has_caught_up(phone: Visitor) -> None:
    page = phone.page
    panel = page.locator("#portfolio-panel")
    page.get_by_role("tab", name="History").click()
    expect(panel).to_contain_text("Deposit")
    page.get_by_role("tab", name="Positions").click()

    refuse(page, "**/v1/activity", "history_behind")
    page.get_by_role("tab", name="History").click()
    expect(panel).to_contain_text("The history is catching up")
    expect(panel).not_to_contain_text("Deposit")

    page.unroute("**/v1/activity")
    expect(panel).to_contain_text("Deposit")


def test_page_says_that_its_history_is_being_restored(chromium: Chromium, venue: Venue) -> None:
    visitor, status = (
        Visitor(chromium, venue, venue.wallet()),
        Browser(venue.url)("GET", "/v1/status"),
    )
    page, loading = visitor.page, status.json | {"history_loading": True}
    page.route("**/v1/status*", lambda route: route.fulfill(json=loading))
    page.goto("/")
    expect(page.get_by_text("The history is incomplete")).to_be_visible()
    visitor.leave()
