"""A cluster with a web process for each worker, shared by its tests in this folder.

It stops after them: four idle clusters would take a third of two cores from the later tests.
"""

import secrets
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.load.demonstration import free_base_port
from quorumbook.cluster.local.processes import stop_all
from quorumbook.cluster.settlement.bound_vault import deposit
from tests.support.terminal import Terminal, settle
from tests.support.web.browser import Browser, Wallet
from tests.support.web.web_process import fast_requests

WALLETS: Final = 30
"""All deposit in one block, which takes no longer than one deposit."""


class Venue:
    """A running exchange with one open market, and funded accounts with their wallets."""

    def __init__(self, data: Path, *options: str) -> None:
        """Start the cluster, with more options of `up`."""
        self.terminal = Terminal(data)
        self._wallets: list[Wallet] = []
        self.terminal(
            *("up", "--web", "--profile", "dev", "--detach", *options),
            *("--base-port", str(free_base_port())),
        )
        self.url: str = self.terminal("status")["web"][0]["url"]
        event = self.terminal("event", "create", "Weather", "--independent")["event"]
        self.event: int = event
        self.market = self.open_market("Rain tomorrow")
        self.reader = self.trader()
        """For tests that change nothing."""

    def open_market(self, name: str) -> int:
        """Open a market, wait until the web process shows it as open, and return its ID."""
        with SyncClient(lambda: Client.local(self.terminal.data)) as operator:
            market: int = operator.admin.create_market(self.event, name).result
            operator.admin.open_market(market)
        self.await_open(market)
        return market

    def await_open(self, market: int) -> None:
        """Wait until the web process shows a market as open. It may list it before that."""
        browser = Browser(self.url)
        settle(lambda: browser("GET", f"/v1/markets/{market}").json.get("state") == "open")

    def account(self, name: str) -> Path:
        """Return the private key file of a named account, opening the account if needed."""
        key = self.terminal.data / "chain" / f"{name}.key"
        if not key.exists():
            self.terminal("account", "create", name, "--deposit", "1000")
        return key

    def wallet(self) -> Wallet:
        """Return a wallet that owns an account with 1,000 USDC and was not used before."""
        if not self._wallets:
            self._wallets = [Wallet(secrets.token_bytes(32)) for _ in range(WALLETS)]
            owners = [bytes.fromhex(one.address[2:]) for one in self._wallets]
            with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
                thread.submit(deposit, self.terminal.data, owners, 1_000_000_000).result()
            self.await_account(self._wallets.pop())  # The last, so the others are known too.
        return self._wallets.pop()

    def await_account(self, wallet: Wallet) -> Browser:
        """Log in, and wait until the web process knows the account that a deposit has opened."""
        browser = Browser(self.url)
        browser.log_in(wallet)
        settle(lambda: browser("GET", "/v1/session").json["account"] is not None)
        return browser

    def trader(self) -> Browser:
        """Return a logged-in browser for a new account."""
        browser = Browser(self.url)
        browser.log_in(self.wallet())
        return browser


@pytest.fixture(scope="package")
def venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Start a cluster with a web process, and remove it afterwards."""
    data = tmp_path_factory.mktemp("web") / "cluster"
    try:
        yield Venue(data)
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


@pytest.fixture(params=["fast", "ordinary"])
def each_path(
    request: pytest.FixtureRequest, venue: Venue, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    """Run a test on each path of the server, and check that its orders took that one."""
    monkeypatch.setattr(Browser, "sends_origin", request.param == "ordinary")
    before = fast_requests(venue.url)
    yield
    assert (fast_requests(venue.url) > before) == (request.param == "fast")


@pytest.fixture(scope="package")
def protected_venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Start a second cluster that is protected. Only slow tests use it."""
    data = tmp_path_factory.mktemp("protected") / "cluster"
    try:
        yield Venue(data, "--protect")
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)
