"""The page `way-out.html` with a real vault, in each state that the vault can have."""

import base64
import hashlib
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from msgspec.structs import replace
from playwright.sync_api import Browser as Chromium
from web3 import HTTPProvider, Web3
from web3.types import RPCEndpoint

from quorumbook.cluster.runtime.chain.deployment import deploy_vault
from quorumbook.cluster.runtime.chain.payload import Payload, PoolBegun
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.chain.withdrawal_queue import queued
from quorumbook.cluster.services.web.server import PAGES
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.published.test_signed_results import WON, with_signed_results
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    LATE,
    A,
    Exchange,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_vault_version_2 import balance, signed
from tests.cluster.services.web.test_page import chromium
from tests.support.settlement.development_chain import running
from tests.support.web import fetching_wallet
from tests.support.web.chain_wallet import ChainWallet
from tests.support.web.way_out import Phone, hosted, in_thread

__all__ = ["chromium"]
FILE = PAGES / "way-out.html"


@pytest.fixture(scope="module")
def anvil_url() -> Iterator[str]:
    with running("anvil", "--prune-history", "2000") as url:
        yield url


def link(address: str) -> str:
    return f"{FILE.as_uri()}#chain=31337&vault={address}"


def visit(browser: Chromium, vault: Exchange, owner: int) -> tuple[Phone, ChainWallet]:
    wallet = ChainWallet(vault.url, secret=development_keys()[owner])
    return Phone(browser, wallet), wallet


def test_policy_in_the_file_allows_only_its_own_script_and_encrypted_connections() -> None:
    page = FILE.read_text()
    (policy,) = re.findall(r'http-equiv="Content-Security-Policy" content="(.*?)"', page)
    (script,) = re.findall(r'<script type="module">(.*?)</script>', page, re.DOTALL)
    digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()

    assert policy.startswith(f"default-src 'none'; script-src 'sha256-{digest}';")
    assert "connect-src 'self' https: wss:;" in policy


@pytest.mark.slow
def test_withdrawals_are_found_without_events_and_the_daily_limit_is_explained(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    def prepare() -> Exchange:
        vault = Exchange(anvil_url, tmp_path)
        vault.settle(trade(1), Payload(withdrawals=((A, USDC // 2),)))
        return vault

    vault = in_thread(prepare)
    phone, wallet = visit(chromium, vault, ALICE)
    wallet.refuses = {"eth_getLogs", "eth_sendTransaction"}
    phone.connect(link(vault.deployed.address))
    phone.sees("Ask for an exit", "Payable from", picture="withdrawal-later")
    pass_time(vault.web3, 601)
    phone.tap("Check again")
    phone.sees("Claim 0.50", picture="claim")
    assert Axe().run(phone.page).violations_count == 0
    phone.tap("Claim")
    phone.sees("You refused in your wallet")
    wallet.refuses = {"eth_getLogs"}
    phone.tap("Claim")
    phone.sees("has paid your wallet")
    assert balance(vault, ALICE) == USDC // 2

    def cancel_and_freeze() -> None:
        vault.settle(Payload(prices=((1, 10_000),), withdrawals=((A, 10 * USDC),)))
        vault.owner(GUARDIAN)("guardian pause")
        vault.do(GUARDIAN, vault.vault.functions.cancelWithdrawals(1))
        vault.freeze(wait_days=3)
        vault.owner(BOB)("rescue", str(tmp_path / "out"))

    in_thread(cancel_and_freeze)
    with hosted(tmp_path / "out") as url:
        phone.connect(url)
        phone.sees("Put 10.00", "It has its result", picture="cancelled")
        phone.tap("Put it back")
        phone.sees("Take out 99.10", "daily limit allows", "no limit from", picture="limit")
        phone.tap("Take it out")
        phone.sees("Redeem positions for 1.00", picture="redeem")
        phone.tap("Redeem")
        phone.sees("daily limit is used up", picture="limit-used")
        pass_time(vault.web3, 11 * DAY)
        phone.connect()
        phone.tap("Take it out")
        phone.sees("Nothing is left in the vault")
    assert balance(vault, ALICE) == 100_600_000


@pytest.mark.slow
def test_wallet_that_fetches_from_the_page_exits_and_learns_that_its_money_has_arrived(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    vault = in_thread(Exchange, anvil_url, tmp_path)
    in_thread(vault.settle, trade(1))
    wallet, phone = ChainWallet(vault.url, secret=development_keys()[ALICE]), Phone(chromium, None)
    fetching_wallet.install(phone.page.context, wallet.request)
    phone.page.goto(link(vault.deployed.address))
    phone.tap("Phone")

    phone.tap("Ask for an exit")
    phone.sees("Wait until", "Your exit waits", picture="exit-waits")
    assert phone.page.get_by_role("button", name="Freeze the vault").count() == 0

    # The honest ledger of these tests serves no exits.
    in_thread(lambda: vault.steal({A: -USDC}, {A: USDC}, ends_exit=True))
    pass_time(vault.web3, 601)
    phone.tap("Check again")
    phone.tap("Claim")
    phone.sees("Your money has arrived", picture="arrived")
    assert phone.page.locator("button.main").count() == 0
    assert balance(vault, ALICE) == USDC


@pytest.mark.slow
@pytest.mark.parametrize("reports_drops", [False, True])
def test_exit_that_others_outbid_is_sent_again_with_its_nonce_and_a_higher_tip(
    chromium: Chromium, anvil_url: str, tmp_path: Path, *, reports_drops: bool
) -> None:
    vault = in_thread(Exchange, anvil_url, tmp_path)
    phone, wallet = visit(chromium, vault, ALICE)
    wallet.others_tip, wallet.reports_drops = 10**8, reports_drops
    nonce = hex(vault.web3.eth.get_transaction_count(vault.accounts[ALICE].address))
    phone.page.clock.install()
    phone.connect(link(vault.deployed.address))
    phone.tap("Ask for an exit")
    if not reports_drops:
        phone.page.get_by_text("Waiting for the network").wait_for()
        phone.page.clock.fast_forward(15_000)
    phone.sees("Your exit waits")

    offers = [(int(one["maxPriorityFeePerGas"], 16), one.get("nonce")) for one in wallet.sent]
    assert offers == [(10**8, None), (10**9, nonce)]


@pytest.mark.slow
def test_wallets_own_error_raises_no_tip_and_the_highest_tip_ends_in_a_hint(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    vault = in_thread(Exchange, anvil_url, tmp_path)
    phone, wallet = visit(chromium, vault, ALICE)
    wallet.failure = "The device is locked"
    phone.page.clock.install()
    phone.connect(link(vault.deployed.address))
    phone.tap("Ask for an exit")
    phone.sees("Your wallet or its network has failed")
    assert len(wallet.sent) == 1

    wallet.failure, wallet.others_tip = "context deadline exceeded", 10**9
    phone.tap("Ask for an exit")
    phone.page.get_by_text("Waiting for the network").wait_for()
    phone.page.clock.fast_forward(15_000)
    phone.page.get_by_text("speed the transaction up").wait_for()
    assert [int(one["maxPriorityFeePerGas"], 16) for one in wallet.sent] == [10**8, 10**8, 10**9]


@pytest.mark.slow
def test_withdrawal_on_arbitrum_is_not_payable_before_its_block(
    chromium: Chromium, tmp_path: Path
) -> None:
    def prepare(url: str) -> Exchange:
        # In place of ArbSys, this code answers every call with the block's number.
        code = (f"0x{100:040x}", "0x435f5260205ff3")
        Web3(HTTPProvider(url)).provider.make_request(RPCEndpoint("anvil_setCode"), code)
        vault = Exchange(url, tmp_path)
        vault.settle(Payload(withdrawals=((A, USDC),)))
        pass_time(vault.web3, 601)
        return vault

    with running("anvil", "--prune-history", "2000") as url:
        vault = in_thread(prepare, url)
        with open_vault(url, vault.deployed.address) as reader:
            (waiting,) = queued(reader)
        overdue = waiting._replace(payable_at=0)
        assert not overdue.is_payable(vault.web3.eth.block_number)
        assert overdue.is_payable(vault.web3.eth.block_number + 2_400)
        phone, wallet = visit(chromium, vault, ALICE)
        phone.connect(link(vault.deployed.address))
        phone.sees("Claim 1.00", "too few blocks")
        assert phone.page.get_by_role("button", name="Claim", exact=True).is_disabled()
        assert wallet.sent == []


@pytest.mark.slow
@pytest.mark.parametrize("revision", [2, 3])
def test_page_makes_a_signed_result_final(
    chromium: Chromium, anvil_url: str, tmp_path: Path, revision: int
) -> None:
    vault = in_thread(with_signed_results, anvil_url, tmp_path, revision)
    in_thread(vault.owner(BOB), "rescue", str(tmp_path / "out"))
    phone, wallet = visit(chromium, vault, ALICE)
    wallet.refuses = {"eth_getLogs"}
    with hosted(tmp_path / "out") as url:
        phone.connect(url)
        phone.tap("Take it out")
        if revision == 2:  # Only its events have the result.
            phone.sees("may have a signed result that this page cannot use")
            wallet.refuses = set()
            phone.tap("Check again")
        phone.sees("Redeem positions for 1.00", "signers have proposed", picture="signed-later")
        pass_time(vault.web3, 3 * DAY)
        phone.tap("Check again")
        phone.tap("Make them final")
        phone.tap("Redeem")
        phone.tap("Take it out")
        phone.sees("Nothing is left in the vault")
    assert balance(vault, ALICE) == WON


@pytest.mark.slow
def test_result_of_another_outcome_comes_before_the_fallback_price(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    def prepare() -> Exchange:
        vault, prices = Exchange(anvil_url, tmp_path), ((1, 2_000), (2, 6_000), (3, 2_000))
        vault.settle(replace(trade(1), begun=(PoolBegun(0, (1, 2, 3)),), fallbacks=prices))
        vault.freeze()
        vault.propose({2: "0"})
        vault.owner(BOB)("rescue", str(tmp_path / "out"))
        pass_time(vault.web3, 31 * DAY)
        return vault

    vault = in_thread(prepare)
    phone, _ = visit(chromium, vault, ALICE)
    with hosted(tmp_path / "out") as url:
        phone.connect(url)
        for button in ("Take it out", "Make them final", "Redeem at these prices", "Take it out"):
            phone.tap(button)
        phone.sees("Nothing is left in the vault")
    assert balance(vault, ALICE) == 100 * USDC - 400_000 + 500_000


@pytest.mark.slow
def test_no_way_out_pays_a_price_whose_correction_waits(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    def prepare() -> Exchange:
        vault = Exchange(anvil_url, tmp_path)
        vault.settle(replace(trade(1), fallbacks=((1, 5_000),)))
        vault.freeze()
        vault.propose({1: "0"})
        pass_time(vault.web3, 2 * DAY)
        vault.propose({1: "1"})
        pass_time(vault.web3, DAY + 60)
        vault.owner(BOB)("escape")
        assert [(row["paid"], "price_at" in row) for row in vault.owner(BOB)("redeem")] == [
            (0, True)
        ]
        vault.owner(BOB)("rescue", str(tmp_path / "out"))
        return vault

    vault = in_thread(prepare)
    phone, _ = visit(chromium, vault, ALICE)
    with hosted(tmp_path / "out") as url:
        phone.connect(url)
        phone.tap("Take it out")
        phone.sees("Redeem positions for 1.00", "signers have proposed")
        pass_time(vault.web3, 2 * DAY)
        for button in ("Check again", "Make them final", "Redeem", "Take it out"):
            phone.tap(button)
        phone.sees("Nothing is left in the vault")
    assert balance(vault, ALICE) == 100 * USDC - 400_000 + USDC


@pytest.mark.slow
def test_page_shows_what_the_vault_takes_of_a_list_that_does_not_add_up(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    def prepare() -> Exchange:
        vault, prices = Exchange(anvil_url, tmp_path), ((1, 2_000), (2, 6_000), (3, 2_000))
        vault.settle(replace(trade(1), begun=(PoolBegun(0, (1, 2, 3)),), fallbacks=prices))
        vault.freeze()
        vault.propose({2: "0.5", 3: "0.6"})
        pass_time(vault.web3, 31 * DAY)
        vault.owner(BOB)("escape")  # It loads the pool, and the vault refuses the list.
        vault.owner(BOB)("rescue", str(tmp_path / "out"))
        return vault

    vault = in_thread(prepare)
    phone, _ = visit(chromium, vault, ALICE)
    with hosted(tmp_path / "out") as url:
        phone.connect(url)
        phone.tap("Take it out")
        phone.sees("Redeem open positions for 0.25")
        for button in ("Redeem at these prices", "Take it out"):
            phone.tap(button)
        phone.sees("Nothing is left in the vault")
    assert balance(vault, ALICE) == 100 * USDC - 400_000 + 250_000


@pytest.mark.slow
def test_safe_takes_its_cash_out_of_a_vault_that_has_ended_for_a_move(
    chromium: Chromium, anvil_url: str, tmp_path: Path
) -> None:
    safe = ChainWallet(anvil_url, "safe")

    def move() -> Any:
        vault, file = Exchange(anvil_url, tmp_path), str(tmp_path / "move.json")
        vault.give(LATE, 5 * USDC)
        vault.do(LATE, vault.vault.functions.deposit(safe.address, 5 * USDC))
        successor = deploy_vault(vault.web3, vault.accounts[0], vault.terms).address
        guardian = vault.owner(GUARDIAN)
        guardian.look("move prepare", file, "--to", successor)
        guardian("move announce", file, *signed(file, "move", tmp_path))
        guardian("move begin", "--now")
        assert "move finish" in guardian("rescue", str(tmp_path / "out"), "--pay", code=1)
        return vault, successor

    vault, successor = in_thread(move)
    phone = Phone(chromium, safe)
    phone.connect(link(vault.deployed.address))
    phone.sees("ended for a planned move", "Take out 5.00", picture="move")
    phone.tap("Take it out")
    phone.sees("Nothing is left in the vault")
    assert vault.usdc.functions.balanceOf(safe.address).call() == 5 * USDC

    with phone.page.expect_event("load"):
        phone.page.get_by_role("link", name="in the next vault").click()
    phone.tap("Example")
    phone.sees(successor.lower(), "no account for this address", picture="no-account")
    for address, text in (
        (vault.usdc.address, "does not know the contract"),
        (vault.accounts[0].address, "has no vault at this address"),
    ):
        phone.connect(link(address))
        phone.sees(text, picture="wrong-address")
    assert len(safe.sent) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("locale", "question", "advice"),
    [
        ("en-US", "Which vault", "has no wallet"),
        ("es-MX", "Qué bóveda", "no tiene billetera"),
        ("pt-BR", "Qual cofre", "não tem carteira"),
        ("ko-KR", "어느 볼트", "지갑이 없습니다"),
    ],
)
def test_page_without_a_link_asks_for_the_vault_in_the_browsers_language(
    chromium: Chromium, locale: str, question: str, advice: str
) -> None:
    phone = Phone(chromium, None, locale)
    phone.page.goto(FILE.as_uri())
    phone.sees(question, picture=f"form-{locale}")
    phone.page.locator("[name=vault]").fill(f" 0x{'ab' * 20} ")
    with phone.page.expect_event("load"):
        phone.page.locator("form button").click()
    phone.sees("Arbitrum One", advice, picture=f"no-wallet-{locale}")
