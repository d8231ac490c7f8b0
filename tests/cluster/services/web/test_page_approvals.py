"""The trading page asks the wallet for one approval."""

import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import RECORD_TEXTS, Visitor, chromium, offer
from tests.cluster.services.web.test_page_wallets import SIGN, connect
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve

pytestmark = [pytest.mark.integration, pytest.mark.slow]

__all__ = ["chromium"]
DATABASES = "indexedDB.databases().then((all) => all.length)"
BUY = "Buy YES for $100.00"
RECORD_TEXT_AT_CLOSE = """element => document.querySelector('dialog.connect').addEventListener(
  'close', () => (window.textAtClose = element.textContent.trim()))"""


@pytest.fixture
def protected_visitor(chromium: Chromium, protected_venue: Venue) -> Iterator[Visitor]:
    """Return somebody who has not opened the page of a protected exchange yet."""
    found = Visitor(chromium, protected_venue, protected_venue.wallet())
    yield found
    found.leave()


def open_ticket(visitor: Visitor, name: str) -> None:
    """Open a market in which somebody sells YES at 0.60, and go to its order form."""
    venue, page = visitor.venue, visitor.page
    market, maker, wallet = venue.open_market(name), Browser(venue.url), venue.wallet()
    maker.log_in(wallet)
    approve(maker, wallet)
    offer(maker, market, "no", "0.4")
    page.goto("/")
    page.get_by_role("link", name="Weather").click()
    page.get_by_role("button", name=name, exact=True).click()


def test_wallet_signs_once_before_its_first_order(protected_visitor: Visitor) -> None:
    wallet, page = connect(protected_visitor), protected_visitor.page
    page.get_by_role("button", name="Deposit $200.00").click()
    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    wallet.approved.clear()
    open_ticket(protected_visitor, "Hail")
    page.get_by_role("button", name="Set a limit to trade").click()
    limit = page.get_by_label("Limit in USDC a day")
    days = page.get_by_label("Days until it ends")
    expect(page.locator("dialog[open]")).to_contain_text("may trade up to $540.00 for you until")
    expect(limit).to_be_hidden()
    page.get_by_text("Change the limit").click()
    expect(limit).to_have_value("540")  # The cash buys two such bets, with 166.66 shares each.
    expect(days).to_have_value("1")
    assert Axe().run(page).violations_count == 0
    limit.fill("150")
    expect(days).to_have_value("90")
    page.get_by_role("button", name="Approve in your wallet").click()
    page.get_by_role("button", name=BUY).click()
    page.get_by_role("button", name="New order").click()
    page.get_by_label("Amount", exact=True).fill("60")
    expect(page.get_by_role("button", name="Raise your limit")).to_be_enabled()

    page.get_by_role("link", name="Portfolio").click()
    expect(page.get_by_text("$50.00 is left now.")).to_be_visible()
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("20")
    page.get_by_role("button", name="Withdraw $20.00").click()
    expect(page.get_by_text("$20.00 will be paid out.")).to_be_visible()
    assert wallet.approved == [SIGN]

    page.get_by_role("button", name="Change or renew").click()
    limit.fill("300")
    page.get_by_role("button", name="Approve in your wallet").click()
    expect(page.get_by_text("$200.00 is left now.")).to_be_visible()
    page.get_by_role("button", name="End it and cancel its orders").click()
    page.get_by_role("button", name="End the limit").click()
    expect(page.get_by_text("None is set.")).to_be_visible()


def test_large_limit_ends_after_a_day_and_a_later_withdrawal_needs_only_the_least(
    protected_visitor: Visitor,
) -> None:
    _, page = connect(protected_visitor), protected_visitor.page

    def assert_signed_for_a_day(budget: int) -> None:
        (approval,) = page.request.get("/v1/approvals").json()["data"]
        assert float(approval["budget"]) == budget
        assert 23 < (approval["expires_at"] / 1_000 - time.time()) / 3_600 <= 24

    page.get_by_role("button", name="Deposit $200.00").click()
    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    open_ticket(protected_visitor, "Thunder")
    for name in ("Set a limit to trade", "Approve in your wallet", BUY, "New order"):
        page.get_by_role("button", name=name).click()
    assert_signed_for_a_day(540)

    page.get_by_role("link", name="Portfolio").click()
    page.get_by_role("button", name="End it and cancel its orders").click()
    page.get_by_role("button", name="End the limit").click()
    expect(page.get_by_text("None is set.")).to_be_visible()
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_role("button", name="Max").click()
    page.get_by_role("button", name="Withdraw $100.00").click()
    expect(page.locator("dialog[open]")).to_contain_text("could take no more than $1.00")
    expect(page.get_by_role("heading", name="Allow withdrawals")).to_be_visible()
    page.get_by_role("button", name="Approve in your wallet").click()
    expect(page.get_by_text("$100.00 will be paid out.")).to_be_visible()
    assert_signed_for_a_day(1)
    assert float(page.request.get("/v1/balances").json()["cash"]) == 0


def test_lower_limit_cancels_orders_above_it_and_keeps_its_duration(
    protected_visitor: Visitor, tmp_path: Path
) -> None:
    venue, page = protected_visitor.venue, protected_visitor.page
    page.set_viewport_size({"width": 390, "height": 844})
    connect(protected_visitor)
    page.get_by_role("button", name="Deposit $200.00").click()
    limit, days = page.get_by_label("Limit in USDC a day"), page.get_by_label("Days until it ends")
    sign = page.get_by_role("button", name="Approve in your wallet")
    page.get_by_role("button", name="Set a limit", exact=True).click()
    page.get_by_text("Change the limit").click()
    for unsignable in ("0.001", "1" + "0" * 24):
        limit.fill(unsignable)
        expect(page.locator("dialog[open] button.main")).to_be_disabled()
    limit.fill("100")
    days.fill("30")
    sign.click()
    expect(page.get_by_text("$100.00 is left now.")).to_be_visible()
    owner = Browser(venue.url)
    owner.token = page.request.get("/v1/session").json()["csrf_token"]
    owner.cookie = "{name}={value}".format(**page.context.cookies()[0])
    offer(owner, venue.open_market("Sleet"), "yes", "0.45", "200")

    page.get_by_role("button", name="End it and cancel its orders").click()
    page.keyboard.press("Enter")  # "Back" has the focus.
    page.get_by_role("button", name="Change or renew").click()
    expect(days).to_have_value("30")
    limit.fill("20")
    expect(page.get_by_label("Cancel my open orders")).to_be_checked()
    expect(page.get_by_text("They count $90.")).to_be_visible()
    page.screenshot(path=tmp_path / "lower-limit.png")
    assert len(owner("GET", "/v1/orders").json["data"]) == 1
    sign.click()

    expect(page.get_by_text("$20.00 is left now.")).to_be_visible()
    assert owner("GET", "/v1/orders").json["data"] == []


def test_visitor_with_the_test_wallet_is_not_asked(protected_visitor: Visitor) -> None:
    """The order button must show what a click does, or the click is lost."""
    page = protected_visitor.page
    protected_visitor.hold("/v1/approvals/prepare")
    open_ticket(protected_visitor, "Fog")
    button = page.locator("form.ticket .send")
    expect(page.locator(".payout dd")).to_have_text("$166.66")
    button.evaluate(RECORD_TEXTS)
    button.evaluate(RECORD_TEXT_AT_CLOSE)

    page.get_by_role("button", name="Connect wallet").first.click()
    page.get_by_role("button", name="Test wallet").click()
    expect(button).to_have_text("Set a limit to trade")
    assert BUY not in page.evaluate("texts"), "the preview from before the login was shown"

    protected_visitor.release()
    page.get_by_role("button", name=BUY).click()
    expect(page.get_by_role("heading", name="✓ Bought 166.66 YES")).to_be_visible()
    assert page.evaluate("textAtClose") != "Set a limit to trade"


def test_order_button_stays_enabled_when_the_approvals_load_late(
    protected_visitor: Visitor,
) -> None:
    page = protected_visitor.page
    open_ticket(protected_visitor, "Dew")
    page.get_by_role("button", name="Buy YES with play money").click()
    expect(page.get_by_role("heading", name="✓ Bought 166.66 YES")).to_be_visible()
    protected_visitor.hold("/v1/approvals")
    page.reload()
    page.get_by_role("button", name="Dew", exact=True).click()
    expect(page.get_by_role("heading", name="Order book of Dew")).to_be_visible()
    expect(page.get_by_role("link", name="Cash $900.00")).to_be_visible()
    expect(page.get_by_role("button", name=BUY)).to_be_enabled()
    page.locator("form.ticket .send").evaluate(RECORD_TEXTS)

    with page.expect_response("**/v1/approvals"):
        protected_visitor.release()

    page.get_by_label("Amount", exact=True).fill("20")
    expect(page.get_by_role("button", name="Buy YES for $20.00")).to_be_enabled()
    assert "One moment…" not in page.evaluate("texts")


def test_withdrawal_key_is_used_until_the_exchange_has_approvals(
    protected_visitor: Visitor,
) -> None:
    page = protected_visitor.page
    old_rules = {"available": False, "required": False, "data": []}
    page.route("**/v1/approvals", lambda route: route.fulfill(json=old_rules))
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    protected_visitor.choose_wallet("Test wallet")
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_role("button", name="Withdraw $200.00").click()
    expect(page.get_by_text("$200.00 will be paid out.")).to_be_visible()
    assert page.evaluate(DATABASES) == 1
    page.unroute("**/v1/approvals")
    page.goto("/")
    wait_until(lambda: page.evaluate(DATABASES) == 0)
