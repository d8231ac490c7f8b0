"""The trading page with a wallet that is as strict as MetaMask."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from playwright.sync_api import expect

from quorumbook.cluster.runtime.chain.lookups.batch_transactions import explorer_url
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.cluster.services.web.test_order_lookups import buy
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.support.waiting import wait_until
from tests.support.web import fetching_wallet
from tests.support.web.strict_wallet import MAINNET, StrictWallet

pytestmark = pytest.mark.slow

__all__ = ["chromium", "visitor"]
SWITCH, ADD = "wallet_switchEthereumChain", "wallet_addEthereumChain"
SEND, SIGN = "eth_sendTransaction", "eth_signTypedData_v4"


def connect(visitor: Visitor) -> StrictWallet:
    """Open the portfolio and log in with a new wallet that is on another network."""
    wallet, page = StrictWallet(visitor.venue.url), visitor.page
    visitor.install(wallet)
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Strict")
    expect(page.get_by_text("Your wallet is on another network.")).to_be_visible()
    assert wallet.approved == ["personal_sign"]
    wallet.approved.clear()
    return wallet


def test_network_is_added_and_switched_before_the_wallet_signs(visitor: Visitor) -> None:
    wallet, page = connect(visitor), visitor.page
    page.get_by_role("button", name="Deposit $200.00").click()
    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    expect(page.get_by_text("holds 9,800")).to_be_visible()
    assert wallet.approved == [ADD, SEND, SEND]

    wallet.chain, wallet.is_connected, wallet.approved = MAINNET, False, []
    page.get_by_role("tab", name="Withdraw").click()
    expect(page.get_by_label("Amount in USDC")).to_be_empty()
    page.get_by_label("Amount in USDC").fill("200")
    page.get_by_role("button", name="Withdraw $200.00").click()
    expect(page.get_by_text("$200.00 will be paid out.")).to_be_visible()
    assert wallet.approved == [SWITCH, SIGN]

    # Money arrives in the wallet, as it does after a claim.
    page.get_by_role("tab", name="Deposit").click()
    expect(page.get_by_text("holds 9,800")).to_be_visible()
    usdc = visitor.venue.reader("GET", "/v1/status").json["vault"]["usdc"]
    mint = f"0x40c10f19{wallet.address[2:]:0>64}{5_000_000:064x}"
    wallet.forward(SEND, [{"to": usdc, "data": mint}])
    expect(page.get_by_text("holds 9,805")).to_be_visible()


def test_wallet_that_fetches_from_the_page_gets_advice_and_sends_nothing(
    visitor: Visitor,
) -> None:
    wallet, page = StrictWallet(visitor.venue.url), visitor.page
    fetching_wallet.install(page.context, wallet.request)
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Phone")

    page.get_by_role("button", name="Deposit $200.00").click()

    expect(page.get_by_text("Open the same wallet in another wallet app")).to_be_visible()
    assert SEND not in wallet.approved


def test_any_wallet_sees_its_address_and_moves_its_usdc_in_with_one_tap(visitor: Visitor) -> None:
    page, status = visitor.page, visitor.venue.reader("GET", "/v1/status").json
    status["vault"] |= {"fast_deposits": True, "funding_url": "https://bridge.example/{address}"}
    page.route("**/v1/status*", lambda route: route.fulfill(json=status))
    wallet = connect(visitor)
    expect(page.get_by_role("img", name="QR code of your address")).to_be_visible()
    expect(page.locator("wallet-address code")).to_have_text(wallet.address, ignore_case=True)
    link = page.get_by_role("link", name="Get USDC at bridge.example")
    expect(link).to_have_attribute(
        "href", f"https://bridge.example/{wallet.address}", ignore_case=True
    )
    expect(page.get_by_text("all trades since then are undone")).to_be_visible()

    stop_side_processes(visitor.venue.terminal.data, ["settler-1", "settler-2"])
    try:
        page.get_by_role("button", name="Move in all $10,000.00").click()
        expect(page.get_by_role("button", name="The exchange books it")).to_be_visible()
        page.reload()
        expect(page.get_by_role("heading", name="Depositing $10,000.00")).to_be_visible()
    finally:
        with ThreadPoolExecutor(1) as thread:  # Playwright's event loop runs in this one.
            thread.submit(visitor.venue.terminal, "up", "--detach").result()
    expect(page.get_by_text("$10,000.00 is in your cash.")).to_be_visible()
    expect(page.get_by_role("button", name="Waiting for USDC to arrive")).to_be_disabled()


def test_history_shows_the_transaction_of_a_trade(visitor: Visitor) -> None:
    venue, page = visitor.venue, visitor.page
    user, market = venue.trader(), venue.open_market("Settled")
    buy(venue.trader(), market, "0.4", "5", outcome="no")
    path = f"/v1/orders/{buy(user, market, '0.6', '5')['order_id']}/settlements"
    wait_until(lambda: any(one["transaction"] for one in user("GET", path).json.get("data", [])))
    name, _, value = user.cookie.partition("=")
    page.context.add_cookies([{"name": name, "value": value, "url": venue.url}])
    page.goto("/portfolio")
    page.get_by_role("tab", name="History").click()
    page.get_by_role("button", name="Transaction").click()
    transaction = user("GET", path).json["data"][0]["transaction"]
    expect(page.get_by_role("row", name="Bought")).to_contain_text(transaction)
    assert explorer_url(42_161, transaction) == f"https://arbiscan.io/tx/{transaction}"


def test_wallet_refusals_and_account_changes_are_explained(visitor: Visitor) -> None:
    wallet, page = connect(visitor), visitor.page
    wallet.is_phone = True
    deposit = page.get_by_role("button", name="Deposit $200.00")
    refused = page.get_by_text("You refused in your wallet.")

    wallet.rejects = {ADD}
    deposit.click()
    expect(refused).to_be_visible()

    wallet.selected = "0x" + "12" * 20
    deposit.click()
    expect(page.get_by_text("Your wallet uses another account.")).to_be_visible()
    assert wallet.approved == []

    wallet.selected, wallet.rejects = wallet.address, {SEND}
    deposit.click()
    expect(refused).to_be_visible()
    assert wallet.approved == [ADD, SWITCH]


def test_prompt_that_is_never_answered_does_not_lock_the_form(visitor: Visitor) -> None:
    wallet, page = connect(visitor), visitor.page
    deposit = page.get_by_role("button", name="Deposit $200.00")
    page.evaluate("""() => {
        const ask = strictWallet;
        window.strictWallet = (call) =>
          call.method === window.ignored ? new Promise(() => delete window.ignored) : ask(call);
    }""")
    for method, words in ((SWITCH, "The wallet did not answer."), (SEND, "it is still waiting")):
        page.evaluate("(method) => { window.ignored = method }", method)
        deposit.click()
        wait_until(lambda: page.evaluate("!window.ignored"))
        page.get_by_role("button", name="Stop waiting for the wallet").click()
        expect(page.get_by_text(words)).to_be_visible()

    amount = page.get_by_label("Amount in USDC")
    expect(amount).to_have_value("")  # The wallet may still send it, so one tap must not repeat it.
    amount.fill("200")
    deposit.click()

    expect(page.get_by_text("$200.00 is in your cash.")).to_be_visible()
    assert wallet.approved == [ADD, SEND, SEND]


class SmartWallet(StrictWallet):
    """Looks like a contract wallet: it has code, and its signatures hold on one network."""

    def forward(self, method: str, params: list[Any]) -> Any:
        """Answer as a contract wallet does."""
        if method == "personal_sign" and self.chain == MAINNET:
            return "0x" + "11" * 100
        return "0x6000" if method == "eth_getCode" else super().forward(method, params)


def test_contract_wallet_logs_in_on_the_right_network(visitor: Visitor) -> None:
    wallet, page = SmartWallet(visitor.venue.url), visitor.page
    visitor.install(wallet)
    page.goto("/portfolio")
    page.get_by_role("button", name="Connect wallet").first.click()
    visitor.choose_wallet("Strict")
    expect(page.get_by_text("holds 10,000")).to_be_visible()
    assert wallet.approved == ["personal_sign", ADD, "personal_sign"]
