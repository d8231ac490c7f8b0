"""An exchange with play money, through its commands and its web API."""

import asyncio
import json
import secrets
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx2
import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.client.agent.exchange import Exchange
from quorumbook.cluster.operations.deploy.play import key_file, start_granter
from quorumbook.cluster.operations.deploy.programs import GRANTER
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.process_table import signal_lock_holder
from quorumbook.cluster.runtime.local.processes import start_nodes, stop_nodes
from quorumbook.cluster.runtime.local.side_processes import lock_file, running, stop_side_processes
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, OK
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.deposits import open_account
from quorumbook.cluster.runtime.venue.play_money import mark_address
from quorumbook.cluster.services.play.granter import grant_once
from quorumbook.node.domain.terms import Role
from tests.cluster.services.backups.test_lost_exchange import commit_index, restored
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet
from tests.support.web.play_exchange import CURRENCY, PlayExchange, await_grant, play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.slow]

GRANT = 1_000_000_000
BIND = (
    *("settlement", "bind", "--chain-id", "1"),
    *("--vault", "0x" + "11" * 20, "--fee-owner", "0x" + "22" * 20),
)
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.9", "shares": "10"}


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("play"), markets=True) as running_exchange:
        yield running_exchange


@pytest.fixture
def exchange(shared: PlayExchange) -> PlayExchange:
    shared.terminal("play", "set", "--everybody", "--grant", "1,000")
    return shared


def new_wallet() -> Wallet:
    return Wallet(secrets.token_bytes(32))


def deposits(terminal: Terminal) -> int:
    with SyncClient(lambda: Client.local(terminal.data)) as operator:
        return operator.queries.treasury().deposits


def require_engine_refuses_a_vault(terminal: Terminal) -> None:
    with pytest.raises(DeploymentError, match="ALREADY_FUNDED"):
        trade(terminal.data, lambda client: client.vault.bind(1, b"\x11" * 20, b"\x22" * 20))


def cash(browser: Browser) -> str:
    wait_until(lambda: browser("GET", "/v1/balances").status == 200)
    return str(browser("GET", "/v1/balances").json["cash"])


def test_new_user_gets_one_grant_however_often_they_ask(exchange: PlayExchange) -> None:
    before, alice = deposits(exchange.terminal), exchange.visitor()
    assert Browser(exchange.url)("POST", "/v1/play/join", {}).status == 401

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(await_grant, [alice] * 4))
    balances = alice("GET", "/v1/balances").json
    assert (balances["cash"], balances["play_currency"]) == ("1000", CURRENCY)
    assert alice("POST", "/v1/orders", {**ORDER, "price": "0.01", "shares": "100000"}).status == 200
    await_grant(alice)

    assert (cash(alice), deposits(exchange.terminal)) == ("0", before + GRANT)
    exchange.terminal("play", "set", "--grant", "2.5")
    assert cash(exchange.user()) == "2.5"


def test_granters_that_race_or_continue_after_a_crash_credit_once(exchange: PlayExchange) -> None:
    addresses = [secrets.token_bytes(20) for _ in range(5)]
    before = deposits(exchange.terminal)

    async def work(client: Client) -> list[bool]:
        await open_account(client, addresses[0])  # A granter was killed after this step.
        return await asyncio.gather(*(grant_once(client, one, 7) for one in addresses * 4))

    assert sum(trade(exchange.terminal.data, work)) == len(addresses)
    assert not trade(exchange.terminal.data, lambda client: grant_once(client, addresses[0], 7))
    assert deposits(exchange.terminal) == before + 7 * len(addresses)


def test_everybody_gets_one_grant_while_programs_are_killed(exchange: PlayExchange) -> None:
    terminal, root = exchange.terminal, exchange.terminal.data
    code = terminal("play", "invite", "--places", "30")["codes"][0]
    visitors = [exchange.visitor() for _ in range(30)]
    total = deposits(terminal) + len(visitors) * GRANT
    wait_until(lambda: terminal("play", "show")["waiting"] == 0)
    stop_side_processes(root, [GRANTER.folder])

    def ask(visitor: Browser) -> None:
        wait_until(lambda: visitor("POST", "/v1/play/join", {"invitation": code}).status == 200)

    def kill_after_next_grant(*victims: str) -> None:
        credited = operator.queries.treasury().deposits
        start_granter(terminal.deployment)
        wait_until(lambda: running(root / GRANTER.folder) is not None)
        wait_until(lambda: operator.queries.treasury().deposits >= min(credited + 1, total))
        for name in victims:
            assert signal_lock_holder(lock_file(root, name), signal.SIGKILL)
        wait_until(lambda: not any(running(root / name) for name in victims))

    with ThreadPoolExecutor(len(visitors)) as pool:
        list(pool.map(ask, visitors))
    assert terminal("play", "show")["waiting"] == len(visitors)
    with SyncClient(lambda: Client.local(root)) as operator:
        kill_after_next_grant(GRANTER.folder)
        kill_after_next_grant(GRANTER.folder, "web-1")
    terminal("up", "--detach")

    wait_until(lambda: terminal("play", "show")["waiting"] == 0)
    assert {cash(one) for one in visitors} == {"1000"}
    assert deposits(terminal) == total


def test_invitation_limits_who_joins_until_it_is_revoked(exchange: PlayExchange) -> None:
    terminal, late = exchange.terminal, exchange.visitor()
    made = terminal("play", "invite", "--links", "2", "--lasts", "7d", "--label", "May")
    first, second = made["links"]
    assert first == f"{exchange.url}/?invitation={made['codes'][0]}"
    assert late("GET", "/v1/play").json["invitation_only"] is True

    await_grant(exchange.visitor(), first)
    terminal("play", "revoke", second)

    answers = [late("POST", "/v1/play/join", {"invitation": one}) for one in ("", first, second)]
    assert [(one.status, one.json["code"]) for one in answers] == [
        (403, f"invitation_{reason}") for reason in ("required", "used", "ended")
    ]
    shown = [one for one in terminal("play", "show")["invitations"] if one["label"] == "May"]
    assert {one["code"]: one["used"] for one in shown} == dict(
        zip(made["codes"], (1, 0), strict=True)
    )
    assert "there is no invitation" in terminal("play", "revoke", "nonsense", code=1)


def test_leaderboard_has_seasons(exchange: PlayExchange) -> None:
    alice = exchange.user()
    alice("PUT", "/v1/leaderboard/me", {"name": "Alice"})

    def volume(query: str) -> float:
        rows = alice("GET", f"/v1/leaderboard?{query}").json["data"]
        return sum(float(one["volume"]) for one in rows)

    wait_until(lambda: bool(alice("GET", "/v1/markets/1/book").json["asks"]))
    alice("POST", "/v1/orders", ORDER)
    wait_until(lambda: volume("") > 0)
    number = exchange.terminal("play", "season", "Spring")["number"]
    (season,) = alice("GET", "/v1/play/seasons").json["data"]
    assert (season["id"], season["name"], season["ended_at"]) == (number, "Spring", None)
    assert volume(f"season={number}") == 0

    alice("POST", "/v1/orders", ORDER)
    wait_until(lambda: 0 < volume(f"season={number}") < volume(""))
    assert alice("GET", "/v1/leaderboard?season=99").status == 404


def test_api_and_link_previews_never_call_it_usdc(exchange: PlayExchange) -> None:
    alice = exchange.user()
    status = alice("GET", "/v1/status").json
    assert (status["play"], status["vault"], status["passkeys"]) == (
        {"currency": CURRENCY},
        None,
        True,
    )

    for path in ("/v1/openapi.json", "/docs", "/", "/events/1"):
        text = alice("GET", path).content.decode()
        assert "USDC" not in text, path
        assert "play money" in text.lower(), path
    assert "USDC" not in alice("POST", "/v1/orders", {**ORDER, "price": "2"}).content.decode()
    for request in (
        ("POST", "/v1/withdrawals", {"amount": "10"}),
        ("POST", "/v1/deposits/prepare", {"amount": "10"}),
        ("POST", "/v1/relays", {}),
        ("GET", "/polymarket/markets", None),
        ("POST", "/forkast/rpc", {}),
    ):
        assert b"this exchange has play money" in alice(*request).content, request
    upgrade = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13"}
    upgrade["Sec-WebSocket-Key"] = "A" * 22 + "=="
    assert alice.send("GET", "/polymarket/ws/market", b"", upgrade).status == 404


def test_agent_needs_no_switch_for_real_money(exchange: PlayExchange) -> None:
    async def has_real_money() -> bool:
        async with httpx2.AsyncClient(base_url=exchange.url, trust_env=False, timeout=60) as http:
            return await Exchange(http, None).has_real_money()

    assert not asyncio.run(has_real_money())


def test_only_the_granter_has_an_operators_key(exchange: PlayExchange) -> None:
    root = exchange.terminal.data
    with SyncClient(lambda: Client.local(root)) as operator:
        keys = operator.queries.keys()
    roles = {one.public_key: one.role for one in keys}

    assert roles[bytes(read_key(root / "web-1" / "broker.key").verify_key)] == Role.BROKER
    assert roles[bytes(read_key(key_file(root)).verify_key)] == Role.OPERATOR
    assert not (root / "chain").exists()


def test_it_keeps_its_currency_and_never_gets_a_vault(exchange: PlayExchange) -> None:
    terminal = exchange.terminal

    require_engine_refuses_a_vault(terminal)
    assert "has play money" in terminal("up", "--chain", "dev", "--detach", code=1)
    assert f"is {CURRENCY} permanently" in terminal("up", "--play", "beans", "--detach", code=1)
    assert terminal("up", "--play", "--detach")["play"] == {"currency": CURRENCY}


def test_granter_is_not_ready_without_a_leader_and_recovers(exchange: PlayExchange) -> None:
    deployment = exchange.terminal.deployment
    wait_until(lambda: exchange.granter_health() == OK)

    stop_nodes(deployment, [1, 2, 3])
    wait_until(lambda: exchange.granter_health() not in {OK, NO_ANSWER})
    start_nodes(deployment, [1, 2, 3])
    wait_until(lambda: exchange.granter_health() == OK)

    wait_until(lambda: Browser(exchange.url)("GET", "/readyz").status == 200)
    assert cash(exchange.user()) == "1000"
    log = (deployment.root / GRANTER.folder / "output.log").read_text()
    assert "granted" in {json.loads(line)["event"] for line in log.splitlines()}


def test_exchange_with_other_money_gets_no_play_money(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "other") as other:
        other("account", "create", "alice", "--deposit", "70")
        key = ("--role-key", str(other.data / "operator.key"))
        other("up", "--history", "--detach")

        assert "--play needs a new cluster" in other("up", "--play", "--detach", code=1)
        assert "has no play money" in other("play", "invite", code=1)
        assert "has no play money" in other("play", "run", *key, code=1)


def test_start_that_was_interrupted_is_completed(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "half") as half:
        trade(half.data, lambda client: open_account(client, mark_address(CURRENCY)))
        assert "has play money" in half(*BIND, code=1)

        started = half("up", "--web", "--detach")
        assert started["play"] == {"currency": CURRENCY}
        assert started["markets"]["report"][0].startswith("everybody may join")
        require_engine_refuses_a_vault(half)


@pytest.mark.soak
def test_restored_exchange_has_play_money_and_grants_what_it_has_lost(tmp_path: Path) -> None:
    early, late, store = new_wallet(), new_wallet(), tmp_path / "store"
    with play_exchange(tmp_path) as old:
        code = old.terminal("play", "invite", "--places", "2")["codes"][0]
        await_grant(old.visitor(early), code)
        wait_until(lambda: old.terminal("play", "show")["waiting"] == 0)
        point = commit_index(old.terminal)
        await_grant(old.visitor(late), code)
        newest = commit_index(old.terminal)
        wait_until(
            lambda: all(one["commit_index"] >= newest for one in old.terminal("status")["nodes"])
        )
        old.terminal("backup", "run", "1", str(store), "--once")

    with restored(old.terminal.data, store, "--to-index", point) as terminal:
        terminal("backup", "restore-database", str(store))
        assert "has play money" in terminal("up", "--chain", "dev", "--detach", code=1)
        terminal("up", "--web", "--detach")
        new = PlayExchange(terminal)

        require_engine_refuses_a_vault(terminal)
        assert [cash(new.user(one)) for one in (early, late)] == ["1000", "1000"]
        assert deposits(terminal) == 2 * GRANT + 1
        assert new.visitor()("POST", "/v1/play/join", {"invitation": code}).status == 403
