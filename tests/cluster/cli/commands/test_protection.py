"""Operators protect a cluster, vote, and replace stolen keys by following the docs."""

import asyncio
import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client import Client
from quorumbook.client.errors import QueryRefusedError
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.support.paths import ROOT
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

VOTED = 3
FIRST, SECOND = ("--as", "operator"), ("--as", "operator-2")


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """A protected cluster with a history, the open market 1 and the account 2 of alice."""
    terminal = Terminal(tmp_path_factory.mktemp("protected") / "cluster")
    try:
        port = str(free_base_port())
        terminal(
            "up", "--protect", "--history", "--detach", "--profile", "dev", "--base-port", port
        )
        terminal("account", "create", "alice", "--deposit", "100")
        terminal("event", "create", "sky", "--independent")
        terminal("market", "create", "1", "rain")
        terminal("market", "open", "1")
        yield terminal
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)


def id_in(output: str) -> str:
    (name,) = re.findall(r"quorumbook votes join ([0-9a-f]{16})", output)
    return str(name)


def grant(qb: Terminal, name: str, role: str) -> str:
    """Create a key, let two operators grant it, and return its public key."""
    public = qb("keys", "init", name)["public_key"]
    qb(*FIRST, "keys", "grant", name, role, code=VOTED)
    qb(*SECOND, "keys", "grant", name, role)
    return str(public)


def key_named(qb: Terminal, name: str) -> Any:
    return next(key for key in qb("keys", "roles") if key["name"] == name)


def follow(qb: Terminal, heading: str, words: dict[str, str]) -> None:
    """Type the commands of a section of the page on stolen keys, with `words` filled in."""
    page = (ROOT / "docs/on-call/stolen-keys.md").read_text()
    section = page.split(f"## {heading}\n")[1].split("\n## ")[0]
    steps = re.findall(r"^ +quorumbook ([^#\n]+)(?:# (\w+) operator)?", section, re.MULTILINE)
    assert len(steps) > 5
    for line, who in steps:
        command = [words.get(word, word) for word in line.split()]
        if who == "first":
            words["ID"] = id_in(qb(*FIRST, *command, code=VOTED))
        elif who == "second":
            qb(*SECOND, *command, "--yes")
        elif "init" in command:
            words["NEW"] = qb(*command)["public_key"]
        else:
            qb(*command)


def buy(qb: Terminal, account: str = "alice", code: int = 0, key: str = "operator") -> Any:
    order = ("--market", "1", "--buy", "yes", "--price", "0.4", "--shares", "1")
    return qb("--as", key, "order", "place", account, *order, code=code)


def test_owners_key_trades_and_the_operators_key_does_not(qb: Terminal) -> None:
    buy(qb)
    assert "NOT_PERMITTED" in buy(qb, "2", code=1)


def test_account_is_opened_only_once_and_only_by_a_deposit(qb: Terminal) -> None:
    assert "add --deposit" in qb("account", "create", "bob", code=1)
    assert "registered already" in qb("account", "create", "alice", "--deposit", "5", code=1)


def test_vote_is_counted_listed_and_joined(qb: Terminal) -> None:
    output = qb("config", "limit", "fee_bps", "500", code=VOTED)
    assert "Your vote for CONFIGURE limit fee_bps, value 500 is counted" in output
    (waiting,) = qb("votes", "list")["votes"]
    assert (waiting["id"], waiting["keys"], waiting["missing"]) == (id_in(output), [1], 1)
    assert "add --yes" in qb(*SECOND, "votes", "join", waiting["id"], code=1)
    qb("votes", "join", waiting["id"], "--yes", code=VOTED)
    assert qb("config", "limits")["fee_bps"] == 1_000

    qb(*SECOND, "votes", "join", waiting["id"], "--yes")

    assert qb("config", "limits")["fee_bps"] == 500
    assert "no command" in qb(*SECOND, "votes", "join", waiting["id"], "--yes", code=1)


def test_withdrawn_vote_does_not_count(qb: Terminal) -> None:
    qb("market", "close", "1", code=VOTED)
    qb("votes", "withdraw")
    assert qb("votes", "list") == {"protected": True, "operators": 2, "votes": []}


def test_recorder_records_with_a_readers_key(qb: Terminal) -> None:
    assert key_named(qb, "history")["role"] == "reader"
    assert "NOT_PERMITTED" in qb("--as", "history", "pause", "halted", code=1)
    wait_until(lambda: bool(qb("history", "orders", "2")))


def test_nodes_machine_stops_the_venue_with_a_stoppers_key(qb: Terminal, tmp_path: Path) -> None:
    machine = Terminal(tmp_path)
    (tmp_path / "node-2").mkdir()
    for name in ("node.toml", "genesis.bin"):
        shutil.copy(qb.data / "node-2" / name, tmp_path / "node-2")
    assert "keys/stopper.key" in machine("risk", "stop", "venue", code=1)
    public = machine("keys", "init", "stopper")["public_key"]
    name = id_in(qb("keys", "grant", public, "stopper", code=VOTED))
    qb(*SECOND, "votes", "join", name, "--yes")

    machine("risk", "stop", "venue", "--reason", "security")

    assert "VENUE_STOPPED" in buy(qb, code=1)
    assert len(machine("risk", "show")["stops"]) == 1
    assert "NOT_PERMITTED" in machine("risk", "lift", "venue", code=1)
    qb(*FIRST, "risk", "lift", "venue", code=VOTED)
    qb(*SECOND, "risk", "lift", "venue")


def test_creator_opens_a_market_and_reads_no_account(qb: Terminal) -> None:
    grant(qb, "importer", "creator")
    market = qb("--as", "importer", "market", "create", "1", "snow")["market"]
    qb("--as", "importer", "market", "open", str(market))

    async def read_account() -> None:
        async with Client.local(qb.data, key="importer") as client:
            await client.queries.account(2)

    with pytest.raises(QueryRefusedError, match="NOT_PERMITTED"):
        asyncio.run(read_account())


def test_stolen_operators_key_is_replaced_by_following_the_page(qb: Terminal) -> None:
    thief = ("--as", "operator-3")
    qb(*thief, "risk", "stop", "venue")
    qb(*thief, "pause", "halted")
    qb(*thief, "keys", "revoke", "operator-2", code=VOTED)

    follow(qb, "A stolen operator's key", {"STOLEN": key_named(qb, "operator-3")["public_key"]})
    grant(qb, "next", "operator")  # The page does this with `apply`, which needs a launch.

    assert "KEY_REVOKED" in qb(*thief, "pause", "halted", code=1)
    assert qb("votes", "list")["votes"] == []
    buy(qb)
    qb("--as", "next", "config", "limit", "fee_bps", "400", code=VOTED)
    qb(*SECOND, "config", "limit", "fee_bps", "400")


def test_stolen_brokers_key_is_replaced_by_following_the_page(qb: Terminal) -> None:
    stolen = grant(qb, "broker-1", "broker")
    approval = ("--wallet", str(qb.data / "chain" / "alice.key"), "--spend", "1")
    qb("keys", "approve", "broker-1", *approval)
    buy(qb, "2", key="broker-1")
    buy(qb, "2", key="broker-1")
    assert "AGENT_SPEND_EXCEEDED" in buy(qb, "2", code=1, key="broker-1")
    orders = qb("account", "show", "alice")["orders"]

    words = {"STOLEN": stolen, "NUMBER": str(key_named(qb, "broker-1")["key"])}
    follow(qb, "A stolen broker's key", words)

    assert "KEY_REVOKED" in buy(qb, "2", code=1, key="broker-1")
    assert qb("account", "show", "alice")["orders"] == orders - 2
    assert "APPROVAL_MISSING" in buy(qb, "2", code=1, key="broker-2")
    qb("keys", "approve", "broker-2", *approval)
    buy(qb, "2", key="broker-2")


def test_protection_and_waiting_votes_survive_a_restart(qb: Terminal) -> None:
    name = id_in(qb("config", "limit", "fee_bps", "300", code=VOTED))
    qb("down")
    qb("up", "--detach")

    qb(*SECOND, "votes", "join", name, "--yes")
    assert qb("protect")["protected"]
    assert qb("account", "create", "bob", "--deposit", "5")["deposited"] == 5_000_000


def test_two_operators_require_signatures(qb: Terminal) -> None:
    """It is the last test of this cluster, because it cannot be undone."""
    assert not qb("require-signatures", "--show")["required"]
    name = id_in(qb(*FIRST, "require-signatures", code=VOTED))
    assert not qb("require-signatures", "--show")["required"]
    assert "SIGNATURES_REQUIRE" in str(qb("votes", "list"))

    qb(*SECOND, "votes", "join", name, "--yes")

    assert qb("require-signatures")["required"]
    assert qb("account", "create", "carol", "--deposit", "5")["deposited"] == 5_000_000
