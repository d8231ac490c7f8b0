"""The money panel names the terms of a withdrawal, and asks for the list only when it changes."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import Route, expect

from quorumbook.cluster.runtime.local.processes import stop_all
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

__all__ = ["chromium", "visitor"]


@pytest.fixture(scope="module", autouse=True)
def venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Return an exchange with a fee for withdrawals. It starts before the browser's event loop."""
    data = tmp_path_factory.mktemp("withdrawals") / "cluster"
    try:
        own = Venue(data)
        own.terminal("account", "withdrawal-terms", "--minimum", "5", "--fee", "0.25")
        yield own
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


def test_panel_shows_minimum_and_fee_and_polls_only_for_an_open_withdrawal(
    visitor: Visitor,
) -> None:
    page, asked = visitor.page, list[str]()
    page.clock.install()
    page.on("request", lambda one: asked.append(one.url))
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Test wallet")
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()
    page.get_by_role("tab", name="Withdraw").click()
    amount = page.get_by_label("Amount in USDC")
    amount.fill("4.99")
    expect(page.get_by_text("The minimum is $5.00, or all of your cash.")).to_be_visible()
    expect(page.get_by_role("button", name="Less than the minimum")).to_be_disabled()
    amount.fill("20")
    expect(page.get_by_text("The fee is $0.25. You receive $19.75.")).to_be_visible()

    asked.clear()
    for _ in range(8):
        page.clock.run_for(2_000)
        page.wait_for_timeout(100)
    lists = [url for url in asked if url.endswith("/v1/withdrawals")]
    assert len(lists) <= 1  # The cash may have arrived after the first one.

    page.get_by_role("button", name="Withdraw $20.00").click()
    expect(page.get_by_text("$19.75 will be paid out.")).to_be_visible()
    expect(page.get_by_role("heading", name="On its way to you")).to_be_visible()
    for _ in range(3):
        with page.expect_response("**/v1/withdrawals"):
            pass


def test_fee_that_changes_while_the_tab_is_open_is_shown_and_never_paid_unseen(
    visitor: Visitor,
) -> None:
    page, venue = visitor.page, visitor.venue

    def set_fee(fee: str) -> None:
        with ThreadPoolExecutor(1) as thread:  # Playwright's event loop runs in this one.
            thread.submit(venue.terminal, "account", "withdrawal-terms", "--fee", fee).result()
        wait_until(lambda: venue.reader("GET", "/v1/withdrawal-terms").json["fee"] == fee)

    def raise_fee_first(route: Route) -> None:
        set_fee("3")
        route.continue_()

    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Test wallet")
    page.get_by_role("tab", name="Withdraw").click()
    expect(page.get_by_text("The fee is $0.25.")).to_be_visible()
    try:
        set_fee("2")
        expect(page.get_by_text("The fee is $2.00. You receive $198.00.")).to_be_visible()

        page.route("**/v1/approvals/prepare", raise_fee_first, times=1)
        page.get_by_role("button", name="Withdraw $200.00").click()
        expect(page.get_by_text("The fee has just risen to $3.00.")).to_be_visible()
        expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()
    finally:
        set_fee("0.25")
