"""A cluster with a web process for each worker, shared by its tests in this folder.

It stops after them: four idle clusters would take a third of two cores from the later tests.
"""

import secrets
from collections.abc import Container, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.settlement.bound_vault import deposit
from tests.support.exchanges import running_exchange
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.venue_kinds import kind_for, kind_of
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
        self._open_first_market()

    def _open_first_market(self) -> None:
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
        wait_until(lambda: browser("GET", f"/v1/markets/{market}").json.get("state") == "open")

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
        wait_until(lambda: browser("GET", "/v1/session").json["account"] is not None)
        return browser

    def trader(self) -> Browser:
        """Return a logged-in browser for a new account."""
        browser = Browser(self.url)
        browser.log_in(self.wallet())
        return browser


class SharedVenue(Venue):
    """An exchange of a named kind. In a real one, each wallet has approved the web process."""

    def __init__(self, terminal: Terminal, kind: Kind) -> None:
        """Use an exchange that runs."""
        self.terminal, self._wallets, self._kind = terminal, [], kind
        self._open_first_market()

    def account(self, name: str) -> Path:
        """Return the private key file of a named account, opening the account if needed."""
        key = super().account(name)
        self._approved(Wallet(bytes.fromhex(key.read_text().strip().removeprefix("0x"))))
        return key

    def wallet(self) -> Wallet:
        """Return a wallet that owns an account with 1,000 USDC and has not traded."""
        return self._approved(super().wallet())

    def _approved(self, wallet: Wallet) -> Wallet:
        if self._kind is Kind.REAL:
            answer = approve(self.await_account(wallet), wallet, budget="1000000")
            assert answer.status < 300, answer
        return wallet


class Venues:
    """Gives the exchange of a kind, and starts it at the first call."""

    def __init__(self, folders: pytest.TempPathFactory) -> None:
        self._folders = folders
        self._running: dict[Kind, tuple[Venue, ExitStack]] = {}

    def __call__(self, kind: Kind) -> Venue:
        if kind not in self._running:
            with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
                self._running[kind] = thread.submit(self._start, kind).result()
        return self._running[kind][0]

    def _start(self, kind: Kind) -> tuple[Venue, ExitStack]:
        with ExitStack() as ending:
            exchange = running_exchange(self._folders.mktemp(kind) / "cluster", kind, web=True)
            return SharedVenue(ending.enter_context(exchange), kind), ending.pop_all()

    def stop(self, keep: Container[str] = ()) -> None:
        """Stop the exchanges of all other kinds."""
        for kind in [one for one in self._running if one not in keep]:
            self._running.pop(kind)[1].close()


@pytest.fixture(scope="package")
def venues(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venues]:
    """Share exchanges between the files of this folder."""
    shared = Venues(tmp_path_factory)
    yield shared
    shared.stop()


@pytest.fixture(scope="module", autouse=True)
def _no_idle_venues(request: pytest.FixtureRequest, venues: Venues) -> None:
    """Stop the exchanges that a file with long tests does not use: each takes a fifth of a core."""
    tests = [one for one in request.session.items if one.path == request.path]
    if any(one.get_closest_marker(name) for one in tests for name in ("slow", "soak")):
        users = (one for one in tests if "venue" in getattr(one, "fixturenames", ()))
        venues.stop(set(map(kind_of, users)))


@pytest.fixture(scope="module")
def venue(request: pytest.FixtureRequest, venues: Venues) -> Venue:
    """Return the shared exchange of the kind that this file's tests use."""
    return venues(Kind(getattr(request, "param", kind_for(request.path))))


@pytest.fixture(params=["fast", "ordinary"])
def each_path(
    request: pytest.FixtureRequest, venue: Venue, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    """Run a test on each path of the server, and check that its orders took that one."""
    monkeypatch.setattr(Browser, "sends_origin", request.param == "ordinary")
    before = fast_requests(venue.url)
    yield
    assert (fast_requests(venue.url) > before) == (request.param == "fast")


@pytest.fixture(scope="module")
def protected_venue(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    """Start a second cluster that is protected. Only slow tests use it."""
    data = tmp_path_factory.mktemp("protected") / "cluster"
    try:
        with ThreadPoolExecutor(1) as thread:  # As in `Venues`.
            started = thread.submit(Venue, data, "--protect")
        yield started.result()
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)
