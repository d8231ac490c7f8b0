"""Wallets with code on the trading page, and the page after a freeze, with a vault on anvil."""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Page, Route, expect

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.settlement import ANVIL, SettlementOptions
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.settlement.bound_vault import BoundVault, bound_vault
from tests.cluster.services.web.test_page import chromium
from tests.support.exchanges import running_exchange
from tests.support.settlement.development_chain import need_anvil
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web import chain_wallet
from tests.support.web.chain_wallet import ChainWallet
from tests.support.web.way_out import Phone, in_thread

__all__ = ["chromium"]
pytestmark = pytest.mark.slow


class Site:
    """A protected exchange with one open market."""

    def __init__(self, qb: Terminal) -> None:
        self.data, self.url = qb.data, qb("status")["web"][0]["url"]
        vault = bound_vault(qb.data)
        assert vault is not None
        self.vault: BoundVault = vault
        qb("event", "create", "Weather", "--independent")
        qb("market", "create", "1", "Rain", "--open")

    def visitor(self, browser: Chromium, kind: chain_wallet.Kind) -> tuple[Phone, ChainWallet]:
        """Return a phone whose wallet holds 100 USDC, and has logged in on the portfolio."""
        wallet = ChainWallet(self.vault.url, kind)
        minting = Interface("MockUsdc").call("mint", wallet.address, 10**8)
        wallet.send({"to": self.vault.usdc, "data": "0x" + minting.hex()})
        phone = Phone(browser, wallet)
        phone.page.goto(f"{self.url}/portfolio")
        phone.page.get_by_role("button", name="Connect wallet").first.click()
        phone.page.get_by_role("button", name="Example").click()
        expect(phone.page.locator("dialog.connect")).to_be_hidden()
        return phone, wallet

    @contextmanager
    def without_settlers(self) -> Iterator[None]:
        """Keep the exchange from learning anything from the chain."""
        settlers = [*filter(None, found(self.data, ["settler-*"]).values())]
        try:
            for one in settlers:
                os.kill(one, signal.SIGSTOP)
            yield
        finally:
            for one in settlers:
                os.kill(one, signal.SIGCONT)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    need_anvil()
    data = tmp_path_factory.mktemp("smart") / "cluster"
    running = running_exchange(data, Kind.REAL, web=True, settlement=SettlementOptions(ANVIL))
    qb = in_thread(running.__enter__)
    try:
        yield in_thread(Site, qb)
    finally:
        running.__exit__(None, None, None)


def deposit(page: Page) -> None:
    page.fill("#usdc", "50")
    page.get_by_role("button", name="Deposit $50").click()
    expect(page.locator("header")).to_contain_text("Cash $50")


@pytest.mark.parametrize("kind", ["delegated", "safe"])
def test_wallet_with_code_deposits_approves_across_a_reload_and_withdraws(
    chromium: Chromium, site: Site, kind: chain_wallet.Kind
) -> None:
    phone, wallet = site.visitor(chromium, kind)
    page = phone.page
    phone.sees("it needs a little ETH", picture=f"{kind}-deposit")
    deposit(page)
    assert not wallet.unknown_hashes, "nobody has waited for the receipt of a Safe's own hash"

    with site.without_settlers():
        phone.tap("Set a limit")
        expect(page.locator("approval-dialog")).to_contain_text("costs a small network fee in ETH")
        phone.sees(picture=f"{kind}-dialog")
        phone.tap("Approve in your wallet")
        expect(page.locator("approval-dialog")).to_contain_text("Your approval is on its way")
        page.reload()
        phone.sees("Your approval is on its way", picture=f"{kind}-waiting")
    phone.sees("Change or renew")

    page.get_by_role("tab", name="Withdraw").click()
    page.fill("#usdc", "20")
    page.get_by_role("button", name="Withdraw $20").click()
    phone.sees("$20.00 will be paid out")
    assert len(wallet.sent) == 3


def test_page_warns_of_late_settlement_and_shows_the_way_out_after_a_freeze(
    chromium: Chromium, site: Site, tmp_path: Path
) -> None:
    phone, wallet = site.visitor(chromium, "key")
    page = phone.page
    deposit(page)
    page.get_by_text("If this exchange is ever gone").click()
    phone.sees(site.vault.vault, picture="portfolio")
    with page.expect_download() as saving:
        page.get_by_role("link", name="Save that page").click()
    saving.value.save_as(saved := tmp_path / saving.value.suggested_filename)

    def late(route: Route) -> None:
        status: Any = route.fetch().json()
        status["vault"]["late_since"] = status["time"] - 2 * 3_600_000
        route.fulfill(json=status)

    page.route("**/v1/status*", late)
    page.reload()
    phone.sees("have not reached the vault", "Amount in USDC", picture="late")
    page.unroute("**/v1/status*")

    with site.without_settlers():
        phone.connect(saved.as_uri())
        phone.tap("Ask for an exit")
        phone.sees("Your exit waits")
        pass_time(wallet.web3, 4 * 86_400)
        phone.connect(f"{site.url}/way-out.html#chain=31337&vault={site.vault.vault}")
        phone.tap("Freeze the vault")
        phone.sees("has been frozen")
        status = f"{site.url}/v1/status?max_age=5"  # As the page asks.
        wait_until(lambda: page.request.get(status).json()["vault"]["frozen_at"])
        page.goto(f"{site.url}/portfolio")
        phone.sees("The vault is frozen, and this exchange has ended", picture="frozen-portfolio")
        expect(page.locator("#usdc")).to_be_hidden()
        page.set_viewport_size({"width": 1_280, "height": 760})
        page.goto(f"{site.url}/events/1")
        ticket = page.locator("order-ticket")
        expect(ticket).to_contain_text("nobody can trade")
        phone.photograph("frozen-ticket")
        with page.expect_popup() as opening:
            ticket.get_by_role("link", name="Take your money out").click()
        expect(opening.value.locator("main")).to_contain_text(site.vault.vault)
