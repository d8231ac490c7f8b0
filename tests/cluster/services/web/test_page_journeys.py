"""From a market's link to a withdrawal, on the reference exchange and without the test wallet."""

import json
import os
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Final

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, expect

from quorumbook.cluster.services.web.server import PAGES
from tests.cluster.services.web.test_page import PATIENCE_MS, chromium
from tests.cluster.services.web.test_page_without_eth import USDC, save_words
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.web.passkeys import Authenticator
from tests.support.web.strict_wallet import ANNOUNCE
from tests.support.web.wallet_app import WalletApp

__all__ = ["chromium"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
Open = Callable[..., Page]
MARKETS: Final = "event,market,price,liquidity,fees\nSnow tomorrow?,Snow tomorrow?,0.12,2000,1%\n"
LINK: Final = "/events/1?side=yes"
SIGN: Final = "eth_signTypedData_v4"
COUNT: Final = """{
  const count = (name) => (sessionStorage[name] = Number(sessionStorage[name] ?? 0) + 1);
  // Playwright repeats a tap whose target has moved, and stops the first one at the window.
  document.addEventListener('pointerdown', () => count('taps'), true);
  for (const name of navigator.credentials ? ['get', 'create'] : []) {
    const ask = navigator.credentials[name].bind(navigator.credentials);
    navigator.credentials[name] = (options) => count('passkeyPrompts') && ask(options);
  }
}"""
TRANSLATE: Final = """() => {
  const [walker, nodes] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
  while (walker.nextNode()) nodes.push(walker.currentNode);
  for (const node of nodes.filter((one) => one.parentElement.translate))
    node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
}"""
"""What Chrome's translator does to a page, without changing the words."""
AS_IN_2022: Final = """
  for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) delete Array.prototype[name];
  for (const name of ['show', 'hide', 'toggle']) delete HTMLElement.prototype[`${name}Popover`];
  delete AbortSignal.timeout;
  delete URLSearchParams.prototype.size;
"""


@pytest.fixture(scope="module", autouse=True)
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ReferenceExchange]:
    """Start it before the browser's event loop."""
    (markets := tmp_path_factory.mktemp("markets") / "markets.csv").write_text(MARKETS)
    waits = {"batch_seconds": 2, "withdrawal_delay": 1}
    differences = Differences(markets=markets, waits=waits, passkeys=True)
    with reference_exchange(tmp_path_factory.mktemp("reference"), differences) as one:
        yield one


@pytest.fixture
def open_phone(chromium: Chromium, exchange: ReferenceExchange) -> Iterator[Open]:
    """Return what opens a path on a new phone. Any error in a page fails the test."""
    errors: list[str] = []
    expect.set_options(timeout=PATIENCE_MS)

    def open_page(path: str, wallet: WalletApp | None = None, **options: Any) -> Page:
        options |= {"base_url": exchange.url, "viewport": {"width": 390, "height": 780}}
        page = contexts.enter_context(chromium.new_context(**options)).new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.add_init_script(COUNT + AS_IN_2022)
        if wallet:
            page.expose_function("strictWallet", wallet.request)
            page.add_init_script(ANNOUNCE)
        page.goto(path)
        return page

    with ExitStack() as contexts:
        yield open_page
    assert errors == []


def give(exchange: ReferenceExchange, address: str, wei: int = 0) -> None:
    """Send 100 USDC. Playwright's event loop runs in this thread, so it needs another."""
    with ThreadPoolExecutor(1) as thread:
        thread.submit(exchange.give, address, usdc=100 * USDC, wei=wei).result()


def tap(page: Page, name: str) -> None:
    page.get_by_role("button", name=name).first.click()


def inspect(page: Page, name: str) -> None:
    """Check a screen. QUORUMBOOK_SCREENSHOTS names a folder for its picture."""
    width = page.evaluate("innerWidth")
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        page.screenshot(path=Path(folder, f"{width}-{name}.png"), animations="disabled")
    assert Axe().run(page).response["violations"] == [], name
    assert page.evaluate("document.documentElement.scrollWidth") <= width, name


def choose_bet(page: Page) -> None:
    expect(page.get_by_role("button", name="Enter an amount")).to_be_disabled()
    tap(page, "100")
    tap(page, "Connect a wallet to trade")


def confirm_bet(page: Page) -> int:
    """Accept the proposed limit, and bet. Return the taps so far."""
    expect(page.locator("dialog[open]")).to_contain_text("a thief who breaks into it could take")
    inspect(page, "limit")
    tap(page, "Approve in your wallet")
    tap(page, "Buy YES for $100.00")
    expect(page.get_by_role("heading", name="✓ Bought")).to_be_visible()
    return int(page.evaluate("sessionStorage.taps"))


def sell_and_withdraw(page: Page) -> None:
    page.goto("/portfolio")
    expect(page.get_by_role("columnheader", name="To win")).to_be_visible()
    page.get_by_role("link", name="Sell", exact=True).click()
    expect(page.locator(".payout")).to_contain_text("at least", ignore_case=True)
    inspect(page, "sale")
    tap(page, "Sell YES for")
    expect(page.get_by_role("heading", name="✓ Sold")).to_be_visible()
    page.goto("/portfolio")
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("50")
    tap(page, "Withdraw $50.00")
    arrived = page.get_by_role("heading", name="Arrived in your wallet")
    expect(arrived).to_be_visible(timeout=3 * PATIENCE_MS)


@pytest.mark.parametrize(("wei", "width"), [(0, 390), (10**17, 1280)])
def test_wallet_with_usdc_needs_three_signatures_and_no_eth(
    exchange: ReferenceExchange, open_phone: Open, wei: int, width: int
) -> None:
    wallet = WalletApp(exchange.chain_url)
    give(exchange, wallet.address, wei)
    page = open_phone(LINK, wallet)
    page.set_viewport_size({"width": width, "height": 780})
    choose_bet(page)
    tap(page, "Strict")
    expect(page.locator("#ticket #usdc")).to_have_value("100")
    inspect(page, "deposit")
    page.reload()
    tap(page, "Deposit $100.00")

    assert confirm_bet(page) == 6
    sell_and_withdraw(page)

    assert wallet.approved == ["personal_sign", SIGN, SIGN]
    assert 49 * USDC < exchange.chain.usdc_of(wallet.address) <= 50 * USDC


def test_visitor_without_a_wallet_uses_a_passkey(
    exchange: ReferenceExchange, open_phone: Open
) -> None:
    page = open_phone(LINK)
    Authenticator(page)
    choose_bet(page)
    inspect(page, "login")
    tap(page, "Sign up with a passkey")
    save_words(page)  # One of its taps tries wrong words.
    give(exchange, address := page.locator("#ticket .address code").inner_text())
    inspect(page, "passkey-deposit")
    tap(page, "Deposit $100.00")

    assert confirm_bet(page) == 10
    sell_and_withdraw(page)

    assert int(page.evaluate("sessionStorage.passkeyPrompts")) <= 5
    assert 49 * USDC < exchange.chain.usdc_of(address) <= 50 * USDC


def test_replaced_transactions_never_lock_the_deposit(
    exchange: ReferenceExchange, open_phone: Open
) -> None:
    """Below the relayer's minimum, the wallet sends two transactions itself."""
    wallet = WalletApp(exchange.chain_url)
    give(exchange, wallet.address, 10**17)
    page = open_phone("/portfolio", wallet)
    tap(page, "Connect wallet")
    tap(page, "Strict")
    expect(page.locator("dialog.connect")).to_be_hidden()
    page.get_by_label("Amount in USDC").fill("2")
    for changes in (["cancel"], ["keep", "cancel"]):
        wallet.changes = changes
        tap(page, "Deposit $2.00")
        expect(page.get_by_text("changed or cancelled the transaction")).to_be_visible()

    wallet.changes = ["speed up", "speed up"]
    tap(page, "Deposit $2.00")

    expect(page.get_by_text("$2.00 is in your cash.")).to_be_visible()
    assert exchange.chain.usdc_of(wallet.address) == 98 * USDC


def test_choices_survive_a_translator_a_reload_and_a_wallet_app(open_phone: Open) -> None:
    page = open_phone(f"{LINK}&ref=friend")
    tap(page, "50")
    expect(page.locator(".payout")).to_contain_text("If YES, you get at least")
    page.evaluate(TRANSLATE)
    expect(page.locator("h1 font")).to_have_text("Snow tomorrow?")
    page.get_by_label("Amount", exact=True).fill("80")
    page.locator(".sides .no").click()
    expect(page.locator(".payout")).to_contain_text(re.compile(r"If NO.*\$[89]\d\.", re.DOTALL))

    page.reload()
    tap(page, "Connect a wallet to trade")
    link = str(page.get_by_role("link", name="Open in MetaMask").get_attribute("href"))
    in_app = open_phone(link[link.index("/events") :])

    expect(in_app.get_by_label("Amount", exact=True)).to_have_value("80")
    expect(in_app.locator(".payout")).to_contain_text("If NO")
    assert in_app.evaluate("localStorage.referrer") == "friend"


def test_browser_chooses_the_language_and_the_user_can_switch(
    exchange: ReferenceExchange, open_phone: Open
) -> None:
    wallet = WalletApp(exchange.chain_url)
    give(exchange, wallet.address)
    page = open_phone(f"{LINK}&amount=100", wallet, locale="pt-BR")
    for name in ("Conecte uma carteira", "Strict", "Depositar US$ 100,00", "Aprovar na carteira"):
        tap(page, name)
    page.locator("#ticket .send:enabled", has_text="Comprar").wait_for()
    tap(page, "50")
    tap(page, "Comprar SIM por US$ 50,00")
    expect(page.get_by_role("heading", name="✓ Comprou")).to_be_visible()
    page.goto("/portfolio")

    for tag in ("es", "ko", "en", "pt"):
        file = PAGES.parent / f"languages/{tag}.json"
        texts = json.loads(file.read_text()) if tag != "en" else {}
        page.locator("footer select").select_option(tag)
        expect(page.locator("h1")).to_have_text(texts.get("Portfolio", "Portfolio"))
        page.goto(f"{LINK}&amount=20")
        expect(page.locator(".send:enabled")).to_contain_text(texts.get("YES", "YES"))
        inspect(page, f"ticket-{tag}")
        page.goto("/portfolio")
        expect(page.locator(".positions .worth")).to_contain_text("$")
        inspect(page, f"portfolio-{tag}")
    page.set_viewport_size({"width": 1280, "height": 780})
    inspect(page, "portfolio-pt")


def test_only_a_browser_from_before_2022_gets_a_warning(open_phone: Open) -> None:
    (styles,) = (one.read_text() for one in PAGES.glob("assets/page-*.css"))
    assert "light-dark(" not in styles
    page = open_phone(LINK, color_scheme="dark")
    expect(page.locator("#ticket")).to_have_css("background-color", "rgb(15, 18, 23)")
    warning = page.get_by_text("This browser is too old")
    expect(warning).to_be_hidden()

    older = styles.replace(":has(", ":unknown(")
    page.route("**/*.css", lambda route: route.fulfill(body=older, content_type="text/css"))
    page.reload()
    expect(warning).to_be_visible()
