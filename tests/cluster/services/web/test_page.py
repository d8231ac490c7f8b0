"""The trading page in Chromium, against a running exchange."""

import shutil
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, Route, expect, sync_playwright

from quorumbook.cluster.services.web.transport.http.read_queue import ReadQueue
from tests.cluster.services.web.conftest import Venue
from tests.support.web import slow_network, strict_wallet
from tests.support.web.browser import Browser, Wallet
from tests.support.web.chromium import FLAGS
from tests.support.web.strict_wallet import StrictWallet

pytestmark = pytest.mark.slow

PATIENCE_MS = 60_000
WIDTHS = (390, 768, 1440)
ANNOUNCE = """
  const provider = { request: (call) => signer(call) };
  const detail = { info: { rdns: 'org.example.signer', name: 'Signer' }, provider };
  const announce = () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }));
  addEventListener('eip6963:requestProvider', announce);
"""
"""How a browser wallet announces itself to a page (EIP-6963)."""
RECORD_TEXTS = """element => {
  window.texts = [];
  new MutationObserver(() => texts.push(element.textContent.trim()))
    .observe(element, { subtree: true, childList: true, characterData: true });
}"""


@pytest.fixture(scope="module")
def chromium() -> Iterator[Chromium]:
    """Start Debian's Chromium."""
    program = shutil.which("chromium")
    if program is None:
        pytest.skip("needs Debian's package chromium")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=FLAGS)
        yield browser
        browser.close()


class Visitor:
    """A person with a wallet in the browser."""

    def __init__(self, chromium: Chromium, venue: Venue, wallet: Wallet, **options: Any) -> None:
        """Open the browser; any error in the page fails the test."""
        self.venue = venue
        self._wallet = wallet
        self._context = chromium.new_context(base_url=venue.url, **options)
        self._context.expose_function("signer", self._sign)
        self._context.add_init_script(ANNOUNCE)
        self._context.add_init_script(slow_network.random_delays())
        self.page: Page = self._context.new_page()
        self.page.set_default_timeout(PATIENCE_MS)
        self.errors: list[str] = []
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        expect.set_options(timeout=PATIENCE_MS)

    def install(self, wallet: StrictWallet) -> None:
        """Add a second wallet to the browser."""
        self._context.expose_function("strictWallet", wallet.request)
        self._context.add_init_script(f"{{{strict_wallet.ANNOUNCE}}}")

    def _sign(self, call: dict[str, Any]) -> object:
        if call["method"] == "eth_requestAccounts":
            return [self._wallet.address]
        if call["method"] == "eth_chainId":
            return hex(strict_wallet.MAINNET)
        assert call["method"] == "personal_sign"
        return self._wallet.sign(bytes.fromhex(call["params"][0][2:]).decode())

    def hold(self, path: str) -> None:
        """Have the pages that load from now on wait with requests to `path`, until `release`."""
        self._context.add_init_script(slow_network.hold(path))

    def release(self) -> None:
        """Send the requests that wait."""
        self.page.evaluate("release()")

    def choose_wallet(self, name: str) -> None:
        """Choose a wallet in the dialog, and wait until it closes. Until then typing is lost."""
        self.page.get_by_role("button", name=name).click()
        expect(self.page.locator("dialog.connect")).to_be_hidden()

    def log_in(self) -> None:
        """Connect the wallet."""
        self.page.get_by_role("button", name="Connect wallet").first.click()
        self.choose_wallet("Signer")
        expect(self.page.locator(".cash")).to_contain_text("Cash")

    def leave(self) -> None:
        """Close the browser."""
        self._context.close()
        assert self.errors == []


@pytest.fixture
def visitor(chromium: Chromium, venue: Venue) -> Iterator[Visitor]:
    """Return somebody with 1,000 USDC who has not opened the page yet."""
    visitor = Visitor(chromium, venue, venue.wallet())
    yield visitor
    visitor.leave()


def offer(trader: Browser, market: int, outcome: str, price: str, shares: str = "500") -> None:
    """Place a buy order for another trader."""
    order = {"market": market, "side": "buy", "outcome": outcome, "price": price, "shares": shares}
    answer = trader("POST", "/v1/orders", order)
    assert answer.status == 200, answer


def test_new_user_buys_yes_and_sees_updates_without_reloading(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    market, maker = venue.open_market("Snow on Sunday"), venue.trader()
    offer(maker, market, "no", "0.4")

    page.goto("/")
    page.get_by_role("button", name="Connect wallet").click()
    visitor.choose_wallet("Test wallet")
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()
    page.get_by_role("link", name="Weather").click()
    page.get_by_role("button", name="Snow on Sunday", exact=True).click()
    page.get_by_role("button", name="Buy YES for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Bought 166.66 YES")).to_be_visible()
    expect(page.get_by_text("You hold 166.66 YES")).to_be_visible()
    expect(page.get_by_role("link", name="Cash $900.00")).to_be_visible()

    offer(maker, market, "yes", "0.57", "321")
    expect(page.get_by_role("row", name="321.00 57¢ 60¢")).to_be_visible()
    expect(page.get_by_role("button", name="Buy NO of Snow on Sunday")).to_have_text("NO 43¢")


def test_login_does_not_look_like_a_broken_connection(visitor: Visitor) -> None:
    """A login replaces the WebSocket. A button that is disabled meanwhile would lose a click."""
    venue, page = visitor.venue, visitor.page
    market = venue.open_market("Sleet on Friday")
    offer(venue.trader(), market, "no", "0.5")
    page.goto(f"/events/{venue.event}?market={market}")
    expect(page.get_by_role("button", name="Buy YES with play money")).to_be_enabled()
    page.locator("form.ticket .send").evaluate(RECORD_TEXTS)

    visitor.log_in()

    expect(page.get_by_role("button", name="Buy YES for $100.00")).to_be_enabled()
    assert "Waiting for live prices" not in page.evaluate("texts")


def test_page_looks_up_an_order_whose_response_is_lost_and_it_runs_once(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    market = venue.open_market("Hail on Monday")
    offer(venue.trader(), market, "no", "0.5")
    page.goto(f"/events/{venue.event}?market={market}")
    visitor.log_in()

    def lose(route: Route) -> None:
        route.fetch()
        route.abort()

    def refuse(route: Route) -> None:
        route.fulfill(status=429, json={"status": "refused", "code": "rate_limited"})

    page.route("**/v1/placed-order?*", refuse)
    page.route("**/v1/orders", lose, times=1)
    page.get_by_role("button", name="Buy YES for $100.00").click()
    expect(page.get_by_role("heading", name="We don")).to_be_visible()
    page.unroute("**/v1/placed-order?*")
    expect(page.get_by_role("heading", name="✓ Bought 200 YES")).to_be_visible()
    expect(page.get_by_text("You hold 200 YES")).to_be_visible()


def test_limit_order_rests_and_can_be_cancelled_on_the_page(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    market = venue.open_market("Fog on Tuesday")
    page.goto(f"/events/{venue.event}?market={market}")
    visitor.log_in()
    page.get_by_role("button", name="More options").click()
    page.locator("form.ticket").get_by_text("Limit", exact=True).click()
    page.get_by_label("Limit price").fill("25¢")
    page.get_by_role("button", name="Buy YES for $100.00").click()
    expect(page.get_by_role("heading", name="✓ Your order is in the book")).to_be_visible()

    page.get_by_role("link", name="Portfolio").click()
    page.get_by_role("tab", name="Open orders 1").click()
    expect(page.get_by_text("Buy 400 YES at 25¢ Fog on Tuesday")).to_be_visible()
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_text("No open orders.")).to_be_visible()
    expect(page.get_by_role("link", name="Cash $1,000.00")).to_be_visible()


def test_ambiguous_amount_disables_the_order_button(visitor: Visitor) -> None:
    """Read as 10, "1 0" could be an expensive order."""
    page = visitor.page
    page.goto(f"/events/{visitor.venue.event}?market={visitor.venue.market}")
    amount = page.get_by_label("Amount", exact=True)
    for written in ("1,2,3", "1 0", "ten", "-5", "1e3"):
        amount.fill("")
        expect(page.get_by_role("button", name="Enter an amount")).to_be_disabled()
        amount.fill(written)
        expect(page.get_by_role("button", name="Write the amount like")).to_be_disabled()


def test_user_withdraws_and_deposits_on_the_page(visitor: Visitor) -> None:
    page = visitor.page
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Test wallet")
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("300")
    page.get_by_role("button", name="Withdraw $300.00").click()
    expect(page.get_by_text("$300.00 will be paid out.")).to_be_visible()
    expect(page.get_by_label("Amount in USDC")).to_be_empty()
    expect(page.get_by_role("heading", name="On its way to you")).to_be_visible()
    expect(page.get_by_role("link", name="Cash $700.00")).to_be_visible()

    page.get_by_role("tab", name="Deposit").click()
    page.get_by_label("Amount in USDC").fill("50")
    page.get_by_role("button", name="Deposit $50.00").click()
    expect(page.get_by_text("$50.00 is in your cash.")).to_be_visible()
    expect(page.get_by_role("link", name="Cash $750.00")).to_be_visible()


def test_market_names_are_shown_as_plain_text(visitor: Visitor) -> None:
    """Markup has no effect, and right-to-left overrides are shown escaped."""
    venue, page = visitor.venue, visitor.page
    name = "<img src=x onerror=alert(1)> **b** \u202ereversed"
    market = venue.open_market(name)
    page.goto(f"/events/{venue.event}?market={market}")
    shown = name.replace("\u202e", "\\u202e")
    expect(page.locator("form.ticket h2")).to_have_text(shown)
    assert page.locator('img[src="x"]').count() == 0


@pytest.mark.parametrize(("theme", "width"), [("light", 390), ("dark", 1440)])
def test_pages_pass_accessibility_checks_and_fit_the_screen(
    chromium: Chromium, venue: Venue, theme: str, width: int
) -> None:
    visitor = Visitor(chromium, venue, venue.wallet(), color_scheme=theme, bypass_csp=True)
    offer(venue.trader(), venue.market, "no", "0.4")
    page = visitor.page
    page.goto("/")
    visitor.log_in()
    for path in ("/", f"/events/{venue.event}", "/portfolio"):
        page.goto(path)
        expect(page.get_by_role("heading", level=1)).to_be_visible()
        for screen in (*WIDTHS, width):
            page.set_viewport_size({"width": screen, "height": 900})
            # The chart follows the width of the window a moment later.
            fits = "width => document.documentElement.scrollWidth <= width"
            page.wait_for_function(fits, arg=screen)
        assert Axe().run(page).response["violations"] == [], path
    visitor.leave()


def test_page_asks_an_overloaded_server_again(visitor: Visitor) -> None:
    page, refusal = visitor.page, msgspec.json.encode(ReadQueue(float).refusal().answer())
    loads: list[Page] = []
    page.on("load", lambda loaded: loads.append(loaded))  # noqa: PLW0108 - Playwright takes no built-in method
    for path in ("**/v1/session", "**/v1/status*", "**/v1/events/*"):
        page.route(path, lambda route: route.fulfill(status=503, body=refusal), times=1)

    page.goto(f"/events/{visitor.venue.event}")

    expect(page.get_by_role("heading", name="Order book")).to_be_visible()
    expect(page.get_by_role("button", name="Connect wallet").first).to_be_visible()
    assert len(loads) == 1
