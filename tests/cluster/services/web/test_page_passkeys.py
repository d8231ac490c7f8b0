"""Signing up and logging in with a passkey, in Chromium."""

import hmac
from concurrent.futures import ThreadPoolExecutor

import pytest
from axe_playwright_python.sync_playwright import Axe
from eth_account.hdaccount.mnemonic import Mnemonic
from playwright.sync_api import Route, expect

from quorumbook.cluster.services.settlement.bound_vault import deposit
from quorumbook.cluster.services.settlement.signers.recovery_words import key_of_words
from quorumbook.contracts.addresses import checksummed
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.support.waiting import wait_until
from tests.support.web.browser import Wallet
from tests.support.web.passkeys import Authenticator, on_localhost

pytestmark = pytest.mark.slow

__all__ = ["chromium", "visitor"]
SIGN_UP, LOG_IN = "Sign up with a passkey", "Log in with your passkey"
SESSION = "fetch('/v1/session').then(one => one.json())"
ASK_PASSKEY = """async salt => {
  const extensions = { prf: { eval: { first: new TextEncoder().encode(salt) } } };
  const publicKey = { challenge: new Uint8Array(32), userVerification: 'required', extensions };
  const passkey = await navigator.credentials.get({ publicKey });
  return [...new Uint8Array(passkey.getClientExtensionResults().prf.results.first)];
}"""


def open_dialog(visitor: Visitor) -> None:
    """Open the portfolio on a phone, and the choice of wallets."""
    page = visitor.page
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto(on_localhost(visitor.venue.url) + "/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()


def address_of(visitor: Visitor) -> str:
    """Return the wallet that the server has logged in."""
    return checksummed(bytes.fromhex(visitor.page.evaluate(SESSION)["address"][2:]))


def test_passkey_is_the_same_wallet_in_a_browser_that_has_forgotten_everything(
    visitor: Visitor,
) -> None:
    page, device = visitor.page, Authenticator(visitor.page)
    open_dialog(visitor)
    expect(page.get_by_role("button", name=SIGN_UP)).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    visitor.choose_wallet(SIGN_UP)
    first = address_of(visitor)

    page.evaluate("localStorage.clear()")
    page.context.clear_cookies()
    open_dialog(visitor)
    visitor.choose_wallet(LOG_IN)
    assert address_of(visitor) == first

    page.context.clear_cookies()
    open_dialog(visitor)
    expect(page.get_by_text("Signing up again makes another, empty wallet.")).to_be_visible()
    visitor.choose_wallet(SIGN_UP)
    assert address_of(visitor) != first
    assert len(device.passkeys()) == 2, "the first passkey must not be overwritten"


def test_wallet_follows_from_the_passkey_by_the_published_steps(visitor: Visitor) -> None:
    """Any change here would lock every user out."""
    Authenticator(visitor.page)
    open_dialog(visitor)
    visitor.choose_wallet(SIGN_UP)
    secret = bytes(visitor.page.evaluate(ASK_PASSKEY, "quorumbook wallet 1"))

    extracted = hmac.digest(bytes(32), secret, "sha256")
    entropy = hmac.digest(extracted, b"quorumbook recovery words 1\x01", "sha256")[:16]
    key = key_of_words(Mnemonic().to_mnemonic(entropy))

    assert address_of(visitor) == Wallet(key).address


def test_passkey_signs_the_approval_for_a_withdrawal(visitor: Visitor) -> None:
    page = visitor.page
    Authenticator(page)
    open_dialog(visitor)
    visitor.choose_wallet(SIGN_UP)
    owners = [bytes.fromhex(address_of(visitor)[2:])]
    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop runs in this one.
        thread.submit(deposit, visitor.venue.terminal.data, owners, 300_000_000).result()
    wait_until(lambda: page.evaluate(SESSION)["account"])
    page.reload()
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("200")
    page.get_by_role("button", name="Withdraw $200.00").click()
    page.get_by_role("button", name="Approve in your wallet").click()
    expect(page.get_by_text("$200.00 will be paid out.")).to_be_visible()


def test_device_whose_passkeys_have_no_secret_is_offered_wallet_apps(visitor: Visitor) -> None:
    page = visitor.page
    Authenticator(page, has_prf=False)
    open_dialog(visitor)
    page.get_by_role("button", name=SIGN_UP).click()
    expect(page.get_by_text("passkeys cannot hold a wallet")).to_be_visible()
    page.set_viewport_size({"width": 1280, "height": 800})
    expect(page.get_by_role("img", name="QR code of this page")).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    page.set_viewport_size({"width": 390, "height": 780})
    link = page.get_by_role("link", name="Open in MetaMask").get_attribute("href")
    assert str(link).endswith(on_localhost(page.url).removeprefix("http:/"))
    assert Axe().run(page).response["violations"] == []


def test_passkey_that_is_not_confirmed_logs_nobody_in(visitor: Visitor) -> None:
    Authenticator(visitor.page).confirm(does=False)
    open_dialog(visitor)
    visitor.page.get_by_role("button", name=SIGN_UP).click()
    expect(visitor.page.get_by_text("The passkey was not confirmed.")).to_be_visible()
    assert visitor.page.evaluate(SESSION)["address"] is None


def test_passkey_signs_no_login_for_another_site(visitor: Visitor) -> None:
    def for_another_site(route: Route) -> None:
        answer = route.fetch().json()
        route.fulfill(json={"message": answer["message"].replace("localhost", "other.example")})

    Authenticator(visitor.page)
    visitor.page.route("**/v1/login/challenge", for_another_site)
    open_dialog(visitor)
    visitor.page.get_by_role("button", name=SIGN_UP).click()
    expect(visitor.page.get_by_text("a signature that this wallet does not give")).to_be_visible()


def test_page_at_an_ip_address_links_to_localhost(visitor: Visitor) -> None:
    page = visitor.page
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    link = page.get_by_role("link", name="Open the page on localhost")
    expect(link).to_have_attribute("href", on_localhost(page.url))
    expect(page.get_by_role("button", name=SIGN_UP)).to_be_hidden()
