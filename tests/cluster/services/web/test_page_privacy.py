"""A trader makes their positions public on the page."""

import pytest
from playwright.sync_api import expect

from tests.cluster.services.web.test_page import Visitor, chromium, visitor

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium", "visitor"]


def test_checkbox_shows_what_the_server_has_stored(visitor: Visitor) -> None:
    page = visitor.page
    page.goto("/account")
    visitor.log_in()
    address = page.request.get("/v1/session").json()["address"]
    positions = f"/polymarket/data-api/positions?user={address}"
    box = page.get_by_label("Make my positions public")
    box.check()
    expect(box).to_be_enabled()
    assert visitor.venue.reader("GET", positions).status == 200
    page.reload()
    expect(box).to_be_checked()
    page.route("**/v1/privacy", lambda route: route.abort())
    box.click()
    expect(page.get_by_role("alert").filter(has_text="connection broke")).to_be_visible()
    expect(box).to_be_checked()
    page.unroute("**/v1/privacy")
    box.uncheck()
    expect(box).to_be_enabled()
    assert visitor.venue.reader("GET", positions).status == 401


def test_page_says_what_the_chain_shows_before_the_first_bet(visitor: Visitor) -> None:
    page, words = visitor.page, "your positions are public on the blockchain"
    page.goto("/portfolio")
    visitor.log_in()
    expect(page.locator("money-panel").get_by_text(words)).to_be_visible()
    page.goto("/account")
    expect(page.locator("public-positions").get_by_text(words)).to_be_visible()
