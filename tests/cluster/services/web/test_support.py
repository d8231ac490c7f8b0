"""Support and finance work with only a reader's key, on the command line and on the page."""

import csv
import secrets
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from nacl.signing import SigningKey
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.chain import wallet as chain
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.services.settlement.bound_vault import bound_vault, deposit
from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.app import OPERATIONS
from quorumbook.cluster.services.web.users.login.readers import new_reader_token
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import WIDTHS, Visitor, chromium, offer
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration

__all__ = ["chromium"]
USDC = 1_000_000
KEY = "helpdesk"


@pytest.fixture(scope="module", autouse=True)
def _reader_key(venue: Venue) -> None:
    type_in(venue.terminal, "keys", "init", KEY)
    type_in(venue.terminal, "keys", "grant", KEY, "reader")


def as_reader(venue: Venue, *words: str) -> Any:
    return type_in(venue.terminal, "--as", KEY, *words)


def log_in(venue: Venue, token: str) -> tuple[Browser, int]:
    browser = Browser(venue.url)
    answer = browser("POST", "/v1/operator/login", {"token": token})
    if answer.status == 200:
        browser.cookie = answer.headers["set-cookie"].partition(";")[0]
        browser.token = answer.json["csrf_token"]
    return browser, answer.status


def reader_on_the_site(venue: Venue, key: str = KEY) -> Browser:
    address = type_in(venue.terminal, "--as", key, "web", "login", "--url", venue.url)["url"]
    browser, status = log_in(venue, address.partition("#")[2])
    assert status == 200
    return browser


def send_usdc(venue: Venue, function: str, target: str, amount: int) -> str:
    """Call the development chain's USDC, and return the transaction's hash."""
    vault, token = bound_vault(venue.terminal.data), Interface("MockUsdc")
    assert vault is not None
    with deploy.connect(vault.url) as web3:
        payer, usdc = (
            deploy.local_account(development_keys()[chain.PAYER]),
            deploy.address(vault.usdc),
        )
        calls = token.call("mint", payer.address, amount), token.call(function, target, amount)
        chain.send(web3, payer, usdc, calls)
        return web3.eth.get_logs({"address": usdc, "fromBlock": 0})[-1][
            "transactionHash"
        ].to_0x_hex()


def test_reader_only_reads_and_the_login_ends_with_the_key(venue: Venue) -> None:
    type_in(venue.terminal, "keys", "init", "temporary")
    type_in(venue.terminal, "keys", "grant", "temporary", "reader")
    key = read_key(venue.terminal.deployment.key_file("temporary"))
    soon = now_ms() + 300_000
    wait_until(lambda: log_in(venue, new_reader_token(key, venue.url, soon))[1] == 200)
    reader = reader_on_the_site(venue, "temporary")
    assert reader("GET", "/v1/session").json["scopes"] == ["reader"]
    assert reader("GET", "/v1/operator/users?text=1").json["data"]

    writes = [
        operation
        for operation in OPERATIONS
        if operation.method != "GET" and operation.access >= Access.TRADE
    ]
    for operation in writes:
        path = operation.path.replace("{kind}", "market")
        path = "/".join("1" if part.startswith("{") else part for part in path.split("/"))
        assert reader(operation.method, path, {}).json["code"] == "scope_missing", path
    assert venue.reader("GET", "/v1/operator/users?text=1").status == 403

    token = new_reader_token(key, venue.url, soon)
    assert [log_in(venue, token)[1] for _ in range(2)] == [200, 401]
    for origin, expires_at in (
        ("https://other.example", soon),
        (venue.url, now_ms() - 1),
        (venue.url, soon + 86_400_000),
    ):
        assert log_in(venue, new_reader_token(key, origin, expires_at))[1] == 401
    assert log_in(venue, new_reader_token(SigningKey.generate(), venue.url, soon))[1] == 403

    type_in(venue.terminal, "keys", "revoke", "temporary")
    wait_until(lambda: reader("GET", "/v1/operator/revenue").status == 401)


def test_missing_deposit_is_explained_by_its_transaction_or_its_wallet(venue: Venue) -> None:
    wallet, vault = f"0x{secrets.token_hex(20)}", bound_vault(venue.terminal.data)
    assert vault is not None
    reader = reader_on_the_site(venue)

    def explained(transaction: str) -> tuple[str, str]:
        (match,) = as_reader(venue, "account", "find", transaction)["matches"]
        (shown,) = reader("GET", f"/v1/operator/users?text={transaction}").json["data"]
        assert (shown["user"]["wallet"].lower(), shown["detail"]) == (
            match["address"],
            match["detail"],
        )
        return match["address"], match["detail"]

    assert explained(send_usdc(venue, "transfer", wallet, 250 * USDC)) == (
        wallet,
        "250.000000 USDC arrived in this wallet. That is not a deposit yet",
    )
    funds = as_reader(venue, "account", "show", wallet)["funds"]
    assert (funds["in_wallet"], funds["total"]) == (250 * USDC, 0)
    assert reader("GET", f"/v1/operator/users/{wallet}").json["in_wallet"] == "250"

    with ThreadPoolExecutor(1) as thread:
        thread.submit(deposit, venue.terminal.data, [bytes.fromhex(wallet[2:])], 9 * USDC).result()
    (credited,) = as_reader(venue, "account", "show", wallet)["funds"]["transfers"]
    wait_until(lambda: explained(credited["transaction"])[1].endswith("credited"))
    assert explained(credited["transaction"]) == (wallet, "deposit of 9.000000 USDC: credited")
    assert "straight to the vault" in explained(send_usdc(venue, "transfer", vault.vault, 1))[1]
    assert "moved no USDC" in explained(send_usdc(venue, "approve", wallet, 1))[1]
    unknown = reader("GET", f"/v1/operator/users?text=0x{'ab' * 32}").json
    assert (unknown["data"], "on another chain" in unknown["notes"][0]) == ([], True)


def test_wash_trades_are_flagged_and_do_not_lift_their_event(venue: Venue, tmp_path: Path) -> None:
    category, markets = f"Wash {secrets.token_hex(4)}", {}
    for title, shares in (("Washed", "1500"), ("Honest", "20")):
        event = str(type_in(venue.terminal, "event", "create", title, "--independent")["event"])
        market = type_in(venue.terminal, "market", "create", event, "raw", "--open")["market"]
        type_in(venue.terminal, "web", "describe", "event", event, "--category", category)
        type_in(venue.terminal, "web", "describe", "market", str(market), "--title", f"{title}?")
        venue.await_open(market)
        traders = [venue.trader(), venue.trader()]
        for trader, outcome in zip(traders, ("yes", "no"), strict=True):
            offer(trader, market, outcome, "0.5", shares)
        markets[title] = (
            market,
            [trader("GET", "/v1/session").json["account"] for trader in traders],
        )

    def front_page() -> list[tuple[str, str]]:
        cards = venue.reader("GET", f"/v1/cards?category={category.replace(' ', '+')}").json["data"]
        return [(card["name"], card["volume"]) for card in cards]

    wait_until(lambda: front_page() == [("Honest", "20"), ("Washed", "1500")])
    market, accounts = markets["Washed"]
    (pair,) = as_reader(venue, "history", "counterparties", str(accounts[0]))
    assert (pair["peer"]["account"], pair["volume"]) == (accounts[1], 1_500 * USDC)
    assert pair["is_flagged"]
    file = tmp_path / "markets.csv"
    words = ("history", "revenue", "--markets", "1000", "--csv", "markets", str(file))
    report = as_reader(venue, *words)
    assert {*accounts} in [
        {found["owner"]["account"], found["peer"]["account"]} for found in report["flagged"]
    ]
    with file.open(encoding="utf-8-sig") as text:
        (row,) = (row for row in csv.DictReader(text) if row["market"] == str(market))
    (listed,) = (
        found for found in as_reader(venue, "history", "markets") if found["market"] == market
    )
    assert (row["market_name"], row["volume_usdc"]) == ("Washed?", "1500.000000")
    assert (listed["title"], listed["volume"]) == ("Washed?", 1_500 * USDC)


def test_support_sees_the_payout_that_explains_a_users_cash(venue: Venue) -> None:
    market, buyer = venue.open_market("Paid out"), venue.trader()
    offer(venue.trader(), market, "no", "0.45", "10")
    offer(buyer, market, "yes", "0.55", "10")
    reader, account = reader_on_the_site(venue), buyer("GET", "/v1/session").json["account"]
    wallet = "0x" + as_reader(venue, "account", "show", str(account))["address"]
    type_in(venue.terminal, "market", "close", str(market))
    type_in(venue.terminal, "resolution", "propose", str(market), "1")

    wait_until(lambda: reader("GET", f"/v1/operator/users/{wallet}").json["payouts"])

    report = reader("GET", f"/v1/operator/users/{wallet}").json
    (payout,) = report["payouts"]
    assert (payout["what"], payout["amount"]) == ("payout", "10")
    assert "Paid out" in payout["title"]
    assert (payout["cash"], report["positions"]) == (report["funds"]["free"], [])
    assert [change["amount"] for change in report["changes"][:2]] == ["10", "-5.5"]


def test_gas_of_the_settlers_reaches_the_report(venue: Venue) -> None:
    reader = reader_on_the_site(venue)

    def gas() -> float:
        return float(reader("GET", "/v1/operator/revenue").json["total"]["gas_eth"] or 0)

    wait_until(lambda: gas() > 0, 180)


def test_support_finds_a_user_and_the_book_that_an_order_met_on_the_page(
    chromium: Chromium, venue: Venue
) -> None:
    market, buyer = venue.open_market("Owls <b>win</b>"), venue.trader()
    offer(venue.trader(), market, "no", "0.45", "10")
    offer(buyer, market, "yes", "0.7", "15")
    name = f"<i>{secrets.token_hex(4)}"
    assert buyer("PUT", "/v1/leaderboard/me", {"name": name}).status == 200
    (order,) = buyer("GET", "/v1/orders").json["data"]
    traced = as_reader(venue, "history", "trace", "--order", order["order_id"])
    assert (traced["limit"], traced["book"]["asks"]) == (7_000, [[5_500, 1_000]])

    visitor = Visitor(chromium, venue, venue.wallet(), bypass_csp=True)
    page = visitor.page
    page.goto(as_reader(venue, "web", "login")["url"])
    page.get_by_label("Name, wallet, account, order or transaction hash").fill(name.upper())
    page.get_by_role("button", name="Find").click()
    expect(page.get_by_role("heading", name=f"({name})")).to_be_visible()
    expect(page.get_by_role("region", name="Counterparties")).to_contain_text("$10.00")
    expect(page.get_by_role("region", name="Deposits and withdrawals")).to_contain_text("credited")
    expect(page.get_by_role("region", name="Positions")).to_contain_text("$5.50")
    expect(page.get_by_role("region", name="Newest changes")).to_contain_text("$5.50")
    page.get_by_role("button", name="Owls <b>win</b>").click()
    expect(page.locator("support-order")).to_contain_text("Limit 70¢")
    expect(page.get_by_role("region", name="The book of YES")).to_contain_text("55¢")
    with page.expect_download() as download:
        page.get_by_role("button", name="Days as CSV").click()
    assert download.value.path().read_text("utf-8-sig").startswith("day_utc,volume_usdc,")
    # The sums of a busy exchange must fit too, whatever other tests have traded here.
    sums = page.locator("operator-revenue .totals dd")
    sums.evaluate_all("sums => sums.forEach(one => one.prepend('1,000,000,'))")
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") == width
        assert Axe().run(page).response["violations"] == []
    visitor.leave()
