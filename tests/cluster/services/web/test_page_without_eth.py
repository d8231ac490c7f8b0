"""Money in and out without ETH: on a phone with a passkey, with a wallet app, and by the API."""

import os
import secrets
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Final

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, Route, expect
from web3 import HTTPProvider, Web3

from quorumbook.cluster.operations.deploy.claimer import start_claimer
from quorumbook.cluster.operations.deploy.programs import CLAIMER
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.relaying import usdc_interface
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.runtime.local.side_processes import found, stop_side_processes
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.contracts.addresses import checksummed
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, offer
from tests.cluster.services.web.test_page_passkeys import SIGN_UP, address_of, open_dialog
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.passkeys import Authenticator, on_localhost
from tests.support.web.strict_wallet import StrictWallet

pytestmark = pytest.mark.soak

__all__ = ["chromium"]
USDC: Final = 1_000_000
DAY: Final = 86_400
FRIEND: Final = checksummed(b"\xab" * 20)


class Chain:
    """The development chain of a venue."""

    def __init__(self, venue: Venue) -> None:
        """Connect."""
        vault = bound_vault(venue.terminal.data)
        assert vault is not None
        self.vault, self._venue = vault, venue
        self.web3: Any = Web3(HTTPProvider(vault.url))

    def pay(self, address: str, dollars: int) -> None:
        """Have USDC arrive at an address, as from another exchange."""
        payer = StrictWallet(self._venue.url)
        data = usdc_interface().call("transfer", address, dollars * USDC)
        payer.forward("eth_sendTransaction", [{"to": self.vault.usdc, "data": "0x" + data.hex()}])

    def holds(self, address: str) -> int:
        """Return the micro-USDC at an address."""
        data = usdc_interface().call("balanceOf", address)
        return int.from_bytes(self.web3.eth.call({"to": self.vault.usdc, "data": data}))


@pytest.fixture(scope="module", autouse=True)
def venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Return a real exchange with a relayer. It starts before the browser's event loop."""
    data = tmp_path_factory.mktemp("relayed") / "cluster"
    try:
        yield Venue(data, "--claimer", "--kind=real", "--withdrawal-delay", "0")
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


@pytest.fixture
def visitor(chromium: Chromium, venue: Venue) -> Iterator[Visitor]:
    """Return somebody with a phone."""
    visitor = Visitor(chromium, venue, Wallet(secrets.token_bytes(32)), has_touch=True)
    yield visitor
    visitor.leave()


def command(terminal: Terminal, *words: str) -> Any:
    """Run a command. Playwright's event loop runs in this thread, so it needs another."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(terminal, *words).result()


def inspect(page: Page, step: str) -> None:
    """Check a step in both themes. QUORUMBOOK_SCREENSHOTS names a folder for its pictures."""
    for theme in ("dark", "light"):
        page.emulate_media(color_scheme=theme)
        assert Axe().run(page).response["violations"] == [], (step, theme)
        assert page.evaluate("document.documentElement.scrollWidth") <= 390, step
        if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
            is_whole = not page.locator("dialog[open]").count()
            page.screenshot(path=Path(folder, f"{step}-{theme}.png"), full_page=is_whole)


def save_words(page: Page, *, inspects: bool = False) -> list[str]:
    """Write the recovery words down, and answer the questions about them."""
    page.get_by_role("button", name="Show my recovery words").click()
    expect(page.locator(".words li")).to_have_count(12)
    words = page.locator(".words li").all_inner_texts()
    if inspects:
        inspect(page, "3-words")
    page.get_by_role("button", name="I have written them down").click()
    page.get_by_role("button", name="Confirm", exact=True).click()
    expect(page.get_by_text("is not right")).to_be_visible()
    for label in page.locator("words-dialog label").all_inner_texts():
        page.get_by_label(label, exact=True).fill(words[int(label.split()[1]) - 1].title())
    if inspects:
        inspect(page, "4-questions")
    page.get_by_role("button", name="Confirm", exact=True).click()
    return words


def sign_up(visitor: Visitor) -> None:
    """Get as far as a passkey wallet that holds 100 USDC."""
    Authenticator(visitor.page)
    open_dialog(visitor)
    visitor.choose_wallet(SIGN_UP)
    save_words(visitor.page)
    visitor.page.get_by_role("button", name="Get 100 test USDC").click()
    expect(visitor.page.get_by_role("button", name="Deposit $100.00")).to_be_enabled()


def test_program_deposits_by_the_api_and_learns_each_refusal_before_it_signs(venue: Venue) -> None:
    owner, client, chain = Wallet(secrets.token_bytes(32)), Browser(venue.url), Chain(venue)
    client.log_in(owner)
    chain.pay(owner.address, 30)
    ready = {"usdc": "30", "relay": {"minimum": "5", "obstacle": None}}
    wait_until(lambda: ready.items() <= client("GET", "/v1/wallet").json.items())

    for body, code in (
        ({"amount": "4.99"}, "below_relay_minimum"),
        ({"amount": "31"}, "wallet_holds_less"),
        ({"amount": "10", "to": FRIEND}, "account_missing"),
        ({"amount": "10", "to": chain.vault.vault}, "recipient_invalid"),
    ):
        assert client("POST", "/v1/relays/prepare", body).json["code"] == code
    mistyped = {"amount": "10", "to": FRIEND[:-1] + "0"}
    assert client("POST", "/v1/relays/prepare", mistyped).json["field"] == "to"

    prepared = client("POST", "/v1/relays/prepare", {"amount": "10"}).json
    signature = owner.sign_typed_data(prepared["typed_data"])
    signed = {"authorization": prepared["authorization"], "signature": signature}
    assert venue.reader("POST", "/v1/relays", signed).json["field"] == "authorization"
    wait_until(lambda: client("POST", "/v1/relays", signed).json.get("state") == "done")
    wait_until(lambda: client("GET", "/v1/balances").json.get("cash") == "10")
    assert chain.holds(owner.address) == 20 * USDC


def test_wallet_app_signs_once_and_pays_its_own_gas_below_the_minimum(visitor: Visitor) -> None:
    app, page = StrictWallet(visitor.venue.url), visitor.page
    visitor.install(app)
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Strict")
    page.locator("relay-progress [role=status]").wait_for(state="attached")
    page.get_by_role("button", name="Deposit $200.00").click()
    expect(page.get_by_label("Amount in USDC")).to_be_empty()
    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    assert app.approved[-1] == "eth_signTypedData_v4"
    assert "eth_sendTransaction" not in app.approved

    page.get_by_label("Amount in USDC").fill("2")
    page.get_by_role("button", name="Deposit $2.00").click()
    expect(page.get_by_text("$2.00 is in your cash.")).to_be_visible()
    assert app.approved[-2:] == ["eth_sendTransaction"] * 2


def test_passkey_signs_no_other_payment_or_approval_than_was_entered(visitor: Visitor) -> None:
    def change(**fields: object) -> Any:
        def answer(route: Route) -> None:
            prepared = route.fetch().json()
            prepared["typed_data"]["message"].update(fields)
            route.fulfill(json=prepared)

        return answer

    sign_up(visitor)
    page = visitor.page
    page.route("**/v1/relays/prepare", change(to=FRIEND), times=1)
    page.get_by_role("button", name="Deposit $100.00").click()
    expect(page.get_by_text("another payment than yours. Nothing was signed.")).to_be_visible()

    page.get_by_role("button", name="Deposit $100.00").click()
    page.get_by_role("button", name="Set a limit").click()
    subaccount = {"slot": 1, "ownSubaccount": True, "moveToSubaccountUsdc": "100"}
    for forged in (change(budgetUsdc="50000"), change(**subaccount), change(account=7)):
        page.route("**/v1/approvals/prepare", forged, times=1)
        with page.expect_response("**/v1/approvals/prepare"):
            page.get_by_role("button", name="Approve in your wallet").click()
        expect(page.get_by_text("another approval than yours. Nothing was signed.")).to_be_visible()

    page.route("**/v1/access", lambda route: route.fulfill(json={"code": "country_blocked"}))
    page.reload()
    expect(page.get_by_role("button", name="You can’t deposit")).to_be_disabled()  # noqa: RUF001 - as the page writes it
    expect(page.locator(".qr")).to_be_hidden()


def test_deposit_goes_on_after_a_reload_and_a_restart_of_the_relayer(visitor: Visitor) -> None:
    sign_up(visitor)
    page, terminal = visitor.page, visitor.venue.terminal

    def stop_relayer_first(route: Route) -> None:
        prepared = route.fetch()
        stop_side_processes(terminal.data, {CLAIMER.folder})
        route.fulfill(response=prepared)

    page.route("**/v1/relays/prepare", stop_relayer_first, times=1)
    page.get_by_role("button", name="Deposit $100.00").click()
    expect(page.get_by_text("This page keeps trying.")).to_be_visible()
    page.reload()
    expect(page.get_by_role("button", name="A payment is on its way")).to_be_disabled()
    inspect(page, "relayer-down")

    start_claimer(terminal.deployment)
    expect(page.get_by_text("$100.00 is in your cash.")).to_be_visible()


def test_old_transfer_waits_for_a_new_tap(visitor: Visitor) -> None:
    sign_up(visitor)
    page, chain, friend = visitor.page, Chain(visitor.venue), "0x" + "12" * 20
    page.get_by_role("button", name="Deposit $100.00").click()  # Only accounts can send.
    expect(page.get_by_text("$100.00 is in your cash.")).to_be_visible()
    chain.pay(address_of(visitor), 100)
    page.reload()
    page.get_by_role("tab", name="Send").click()
    page.get_by_label("Address on Development chain").fill(friend)
    page.route("**/v1/relays", lambda route: route.abort())
    page.get_by_role("button", name="Send $100.00 to").click()
    expect(page.get_by_text("This page keeps trying.")).to_be_visible()

    page.goto(on_localhost(visitor.venue.url) + "/licenses.txt")
    page.evaluate("""() => {
        const key = Object.keys(localStorage).find((one) => one.startsWith('payments'));
        const [payment] = JSON.parse(localStorage[key]);
        localStorage[key] = JSON.stringify([{ ...payment, tappedAt: payment.tappedAt - 120_000 }]);
    }""")
    page.unroute("**/v1/relays")
    asked: list[str] = []
    page.on("request", lambda one: asked.append(one.url))
    page.goto(on_localhost(visitor.venue.url) + "/portfolio")
    expect(page.get_by_role("button", name="Send again")).to_be_visible()
    page.wait_for_timeout(3_000)  # The page would have tried by now.
    assert not [one for one in asked if one.endswith("/v1/relays")]

    page.get_by_role("button", name="Send again").click()
    expect(page.get_by_text("$100.00 was sent to")).to_be_visible()
    assert chain.holds(friend) == 100 * USDC


def trade(visitor: Visitor) -> None:
    """Buy 40 YES for $20."""
    venue, page, maker = visitor.venue, visitor.page, Browser(visitor.venue.url)
    owner = venue.wallet()
    maker.log_in(owner)
    wait_until(lambda: approve(maker, owner).status == 200)
    offer(maker, venue.market, "no", "0.5")
    page.goto(f"{on_localhost(venue.url)}/events/{venue.event}?market={venue.market}")
    page.get_by_role("button", name="Buy YES").last.click()
    page.get_by_label("Amount", exact=True).fill("20")
    page.get_by_role("button", name="Set a limit to trade").click()
    page.get_by_role("button", name="Approve in your wallet").click()
    page.get_by_role("button", name="Buy YES for $20.00").click()  # The sheet is open again.
    expect(page.get_by_role("heading", name="✓ Bought 40 YES")).to_be_visible()


def test_phone_without_eth_goes_in_and_out_and_exits_with_its_recovery_words(
    visitor: Visitor, tmp_path: Path
) -> None:
    """This test ends the exchange, so it is the last."""
    venue, page, chain = visitor.venue, visitor.page, Chain(visitor.venue)
    device = Authenticator(page)
    open_dialog(visitor)
    inspect(page, "1-sign-up")
    visitor.choose_wallet(SIGN_UP)
    address = address_of(visitor)
    expect(page.get_by_role("heading", name="First, save your recovery words")).to_be_visible()
    expect(page.get_by_text(address)).to_be_hidden()
    inspect(page, "2-before-words")
    words = save_words(page, inspects=True)

    expect(page.get_by_role("button", name="Waiting for USDC to arrive")).to_be_disabled()
    chain.pay(page.locator(".address code").inner_text(), 100)
    expect(page.get_by_role("button", name="Deposit $100.00")).to_be_enabled()
    inspect(page, "5-address")
    page.get_by_role("button", name="Deposit $100.00").click()
    expect(page.get_by_text("$100.00 is in your cash.")).to_be_visible()

    trade(visitor)

    page.goto(on_localhost(venue.url) + "/portfolio")
    page.get_by_role("tab", name="Withdraw").click()
    page.get_by_label("Amount in USDC").fill("30")
    page.get_by_role("button", name="Withdraw $30.00").click()
    expect(page.get_by_role("heading", name="Arrived in your wallet")).to_be_visible()
    page.get_by_role("tab", name="Send").click()
    recipient = page.get_by_label("Address on Development chain")
    recipient.fill(FRIEND[:-1] + "0")
    expect(page.get_by_role("button", name="This is no valid address")).to_be_disabled()
    recipient.fill(FRIEND)
    inspect(page, "6-send")
    page.get_by_role("button", name="Send $30.00 to").click()
    expect(page.get_by_text("$30.00 was sent to")).to_be_visible()
    assert (chain.holds(FRIEND), chain.holds(address)) == (30 * USDC, 0)
    assert chain.web3.eth.get_balance(address) == chain.web3.eth.get_transaction_count(address) == 0

    device.lose()
    page.goto("about:blank")
    end_all_but_the_chain(venue)
    create(tmp_path / "words.txt", " ".join(words).encode())
    alone = Terminal(tmp_path / "nothing")
    options = ("--rpc", chain.vault.url, "--vault", chain.vault.vault)
    for step in ("exit", "freeze", "escape"):
        command(alone, "settlement", step, *options, "--wallet", str(tmp_path / "words.txt"))
        wallet.pass_time(chain.web3, 3 * DAY + 1)
    assert chain.holds(address) == 50 * USDC


def end_all_but_the_chain(venue: Venue) -> None:
    """Stop what settles and serves. To the vault, that is the end of the exchange."""
    root = venue.terminal.data
    stop_side_processes(root, set(found(root, ["settler-*", "web-*", CLAIMER.folder])))
