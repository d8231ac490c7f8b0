"""Once commands are signed, neither an operator, the database nor one node trades for an owner."""

import secrets
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final, NamedTuple

import pytest

from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.node.protocol import messages
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program
from tests.support.node.lossy_relay import LossyRelay
from tests.support.node.lying_nodes import (
    denying_the_switch,
    is_answer,
    relays_to,
    require_signatures,
    swapping,
)
from tests.support.paths import ROOT
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet, approve
from tests.support.web.web_process import (
    OtherWeb,
    account_stream,
    at,
    closing_of,
    new_program,
    program,
    status_of,
)

pytestmark = [pytest.mark.integration, pytest.mark.slow]

ORDER: Final = {"side": "buy", "outcome": "yes", "price": "0.10", "shares": "10"}


class User(NamedTuple):
    """A wallet that has approved the web processes, and its browser."""

    wallet: Wallet
    browser: Browser
    account: int

    @property
    def address(self) -> bytes:
        """Return the wallet's address."""
        return bytes.fromhex(self.wallet.address[2:])


class Exchange(NamedTuple):
    """An exchange after the switch, and what was made before it."""

    venue: Venue
    early: User
    wallets_key: Browser
    operators_key: Browser
    closing_of_its_stream: tuple[int, str]

    def buy(self, who: Browser) -> Answer:
        """Place a small order."""
        return who("POST", "/v1/orders", {"market": self.venue.market, **ORDER})

    def change(self, statement: str, *values: object) -> None:
        """Change one row, as somebody with the database's login."""
        file = load_settings(self.venue.terminal.data / "web-1" / "web.toml").database
        with closing(sqlite3.connect(file, timeout=60)) as database, database:
            assert database.execute(statement, values).rowcount == 1


def new_user(venue: Venue) -> User:
    """Return an owner with 1,000 USDC."""
    wallet, browser = venue.wallet(), Browser(venue.url)
    account = browser.log_in(wallet)["account"]
    assert approve(browser, wallet).status < 300
    return User(wallet, browser, account)


def id_of(bot: Browser) -> str:
    """Return the id of a program's key."""
    assert bot.key is not None
    return bot.key[0]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Exchange]:
    """Start a protected exchange, make keys in both ways, and switch."""
    data = tmp_path_factory.mktemp("signed") / "cluster"
    try:
        venue = Venue(data, "--protect")
        early = new_user(venue)
        made = venue.terminal("web", "key", str(early.account))
        by_operator = program(venue.url, made["id"], made["secret"])
        assert by_operator("POST", "/v1/orders", {"market": venue.market, **ORDER}).status < 300
        by_wallet = new_program(early.browser)
        with account_stream(by_operator) as stream:
            require_signatures(venue.terminal)
            closed = closing_of(stream)
        yield Exchange(venue, early, by_wallet, by_operator, closed)
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


def test_switch_ends_an_operators_key_and_spares_what_the_wallet_has_made(
    exchange: Exchange,
) -> None:
    refused = exchange.buy(exchange.operators_key)
    assert (refused.status, exchange.closing_of_its_stream[0]) == (401, 1008)
    assert "log in with the wallet" in refused.json["message"]
    assert exchange.buy(exchange.wallets_key).status < 300
    assert exchange.buy(exchange.early.browser).status < 300
    listed = exchange.venue.terminal("web", "keys", str(exchange.early.account))["keys"]
    assert [one["id"] for one in listed] == [id_of(exchange.wallets_key)]


def test_commands_make_no_key_that_trades_and_say_what_to_do(exchange: Exchange) -> None:
    venue, account = exchange.venue, str(exchange.early.account)
    assert "POST /v1/api-keys" in venue.terminal("web", "key", account, code=1)
    venue.account("alice")
    refusal = venue.terminal("agent", "create", "alice", "scout", "--spend", "5", code=1)
    assert f"{venue.url}/agents" in refusal
    assert venue.terminal("agent", "report", "alice")["agents"] == []

    made = venue.terminal("web", "key", account, "--read-only")
    reader = program(venue.url, made["id"], made["secret"])
    assert (status_of(reader), exchange.buy(reader).status) == (200, 403)


@pytest.mark.parametrize(
    "change", ["access = 2", "networks = ''", "expires_at = 0", "created_at = 1", "access = 'x'"]
)
def test_key_that_was_widened_in_the_database_ends(exchange: Exchange, change: str) -> None:
    terms = {"scopes": ["read"], "networks": ["127.0.0.0/8"], "expires_at": 1 << 42}
    bot = new_program(new_user(exchange.venue).browser, **terms)
    assert status_of(bot) == 200
    exchange.change(f"UPDATE web_keys SET {change} WHERE id = ?", id_of(bot))  # noqa: S608
    wait_until(lambda: status_of(bot) == 401)


def test_key_and_login_that_were_moved_in_the_database_work_on_no_machine(
    exchange: Exchange, tmp_path: Path
) -> None:
    thief, victim = new_user(exchange.venue), new_user(exchange.venue)
    bot, victims = new_program(thief.browser), new_program(victim.browser)
    exchange.change(
        "UPDATE web_keys SET (account, owner) = (SELECT account, owner FROM web_keys WHERE id = ?) "
        "WHERE id = ?",
        *(id_of(victims), id_of(bot)),
    )
    exchange.change(
        "UPDATE web_logins SET address = ? WHERE address = ?", victim.address, thief.address
    )
    wait_until(lambda: status_of(bot) == status_of(thief.browser) == 401)
    other = OtherWeb(exchange.venue.terminal.data, tmp_path)
    with other.running():
        callers = (bot, thief.browser, victims, victim.browser)
        assert [status_of(at(other.url, one)) for one in callers] == [401, 401, 200, 200]


def test_login_cannot_be_made_the_operators(exchange: Exchange) -> None:
    thief = new_user(exchange.venue)
    exchange.change("UPDATE web_logins SET access = 3 WHERE address = ?", thief.address)
    wait_until(lambda: thief.browser("GET", "/v1/session").json["scopes"] == [])


def test_polymarkets_login_gives_no_secret_of_a_moved_key(exchange: Exchange) -> None:
    """The thief would move the row back, and trade with the secret."""
    thief, victims = Program(exchange.venue), new_program(new_user(exchange.venue).browser)
    own = thief.credentials["apiKey"]
    assert thief("GET", "/data/orders").status == 200
    exchange.change(
        "UPDATE web_keys SET (account, owner, label, created_at) = "
        "(SELECT account, owner, label, created_at + 1 FROM web_keys WHERE id = ?) WHERE id = ?",
        *(own, id_of(victims)),
    )
    assert thief.log_in().json["apiKey"] == own


def test_key_that_was_added_in_the_database_is_not_known(exchange: Exchange) -> None:
    thief = Program(exchange.venue)
    own = thief.credentials["apiKey"]
    for digits in (16, 32):
        exchange.change(
            "INSERT INTO web_keys (id, account, label, access, networks, created_at, expires_at, "
            "owner, revoked_at) SELECT ?, account, label, 2, '', created_at + 1, 0, owner, 0 "
            "FROM web_keys WHERE id = ?",
            *(secrets.token_hex(digits // 2), own),
        )
    assert thief("GET", "/auth/api-keys").json == {"apiKeys": [own]}
    assert thief.log_in().json["apiKey"] == own


@contextmanager
def relayed_web(exchange: Exchange, folder: Path) -> Iterator[tuple[OtherWeb, list[LossyRelay]]]:
    """Prepare a web process whose first node is the leader, and reaches all through relays."""
    terminal = exchange.venue.terminal
    with relays_to(terminal.deployment) as relays:
        relays.insert(0, relays.pop(terminal("status")["leader"] - 1))
        nodes = [f"127.0.0.1:{one.port}" for one in relays]
        yield OtherWeb(terminal.data, folder, nodes=nodes), relays


def test_node_that_swaps_two_owners_gets_no_order_for_the_victim(
    exchange: Exchange, tmp_path: Path
) -> None:
    thief, victim = new_user(exchange.venue), new_user(exchange.venue)
    with relayed_web(exchange, tmp_path) as (other, relays):
        relays[0].changes = denying_the_switch(swapping(thief.address, victim.address))
        with other.running():
            assert exchange.buy(at(other.url, thief.browser)).status < 300
    assert victim.browser("GET", "/v1/orders").json["data"] == []
    assert len(thief.browser("GET", "/v1/orders").json["data"]) == 1
    assert "false_owner" in (tmp_path / "output.log").read_text()


def test_node_cannot_name_another_vault(exchange: Exchange, tmp_path: Path) -> None:
    user = new_user(exchange.venue)

    def vault_of(browser: Browser) -> str:
        prepared = browser("POST", "/v1/approvals/prepare", {"budget": "5"}).json
        return str(prepared["typed_data"]["domain"]["verifyingContract"])

    vault = vault_of(user.browser)
    with relayed_web(exchange, tmp_path) as (other, relays):
        relays[0].changes = denying_the_switch(swapping(bytes.fromhex(vault[2:]), b"v" * 20))
        with other.running():
            assert vault_of(at(other.url, user.browser)) == vault


def test_only_an_accounts_first_order_needs_a_second_node(
    exchange: Exchange, tmp_path: Path
) -> None:
    bot = new_program(new_user(exchange.venue).browser)
    with relayed_web(exchange, tmp_path) as (other, relays):
        relays[2].loses = lambda _: True
        with other.running():
            assert exchange.buy(at(other.url, bot)).status < 300
            relays[1].loses = lambda frame: is_answer(frame, messages.ACCOUNT)
            assert exchange.buy(at(other.url, bot)).status < 300
            assert relays[1].lost == 0


def test_example_creates_a_key_that_trades(exchange: Exchange, tmp_path: Path) -> None:
    (file := tmp_path / "wallet.key").write_text(new_user(exchange.venue).wallet.secret.hex())
    example = ROOT / "docs" / "examples" / "api_key.py"
    command = [sys.executable, str(example), exchange.venue.url, str(file)]
    name, secret = subprocess.check_output(command, text=True).split()
    assert exchange.buy(program(exchange.venue.url, name, secret)).status < 300
