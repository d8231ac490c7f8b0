"""A running exchange with play money."""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.programs import GRANTER
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.service.probe import ask_health
from quorumbook.config import Endpoint
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet

CURRENCY: Final = "acorns"
MARKETS: Final = """\
event,market,price,liquidity
Will it snow on Friday?,Will it snow on Friday?,40%,100000
Will we ship in May?,Will we ship in May?,70%,100000
"""


class PlayExchange:
    """Its commands, and people who use its web API."""

    def __init__(self, terminal: Terminal) -> None:
        """Use an exchange that runs."""
        self.terminal = terminal
        self.url: str = terminal("status")["web"][0]["url"]
        self.granter = Endpoint(LOCAL_HOST, GRANTER.port_of(terminal.deployment.base_port))

    def visitor(self, wallet: Wallet | None = None) -> Browser:
        """Return a browser in which a wallet has logged in, by default a new one."""
        browser = Browser(self.url)
        browser.log_in(wallet or Wallet(secrets.token_bytes(32)))
        return browser

    def user(self, wallet: Wallet | None = None) -> Browser:
        """Return the same with its grant."""
        browser = self.visitor(wallet)
        await_grant(browser)
        return browser

    def granter_health(self) -> str:
        """Return the answer of the granter's health check."""
        return ask_health(self.granter, GRANTER.health)


def await_grant(browser: Browser, invitation: str = "") -> None:
    """Ask as the page does, until the account has had its grant."""

    def has_joined() -> bool:
        answer = browser("POST", "/v1/play/join", {"invitation": invitation})
        assert answer.status in {200, 503}, answer
        return bool(answer.json.get("account"))

    wait_until(has_joined)


def play_file(folder: Path, currency: str) -> Path:
    """Write the file of an exchange whose markets may have a challenge window of seconds."""
    folder.mkdir(parents=True, exist_ok=True)
    (file := folder / "play.toml").write_text(
        f'kind = "play"\ncurrency = "{currency}"\nprofile = "dev"\n'
        f"base_port = {free_base_port()}\nlimits = {{ challenge_seconds = 0 }}\n"
    )
    return file


@contextmanager
def play_exchange(folder: Path, *options: str, markets: bool = False) -> Iterator[PlayExchange]:
    """Run a new exchange in `folder`, with more options of `up`."""
    terminal = Terminal(folder / "cluster")
    if markets:
        (folder / "markets.csv").write_text(MARKETS)
        options = (*options, "--markets", str(folder / "markets.csv"))
    try:
        terminal("up", str(play_file(folder, CURRENCY)), "--detach", *options)
        yield PlayExchange(terminal)
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)
