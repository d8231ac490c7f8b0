"""One option gives a founder an exchange with signed commands, and later commands keep it so."""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from quorumbook.node.confirmation.replica_keys import FILE, read_replica_keys
from tests.support.terminal import Terminal

VOTED: Final = 3
SECOND, THIRD = ("--as", "operator-2"), ("--as", "operator-3")


@pytest.fixture
def qb(tmp_path: Path) -> Iterator[Terminal]:
    terminal = Terminal(tmp_path / "cluster")
    try:
        yield terminal
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)


def up(qb: Terminal, option: str) -> None:
    qb("up", option, "--detach", "--base-port", str(free_base_port()))


def buy(qb: Terminal, name: str, side: str) -> None:
    qb("order", "place", name, "--market", "1", "--buy", side, "--price", "0.5", "--shares", "10")


@pytest.mark.soak
def test_up_gives_an_exchange_that_trades_and_settles_also_after_a_restart(qb: Terminal) -> None:
    up(qb, "--signed-commands")
    assert qb("require-signatures", "--show")["required"]
    assert len(read_replica_keys(qb.data / FILE)) == 3
    qb("event", "create", "sky", "--independent")
    qb("market", "create", "1", "rain", "--open")
    for name, side in (("alice", "yes"), ("bob", "no")):
        qb("account", "create", name, "--deposit", "100")
        buy(qb, name, side)
    await_settled(qb.data)
    before = qb("settlement", "status")

    qb("down")
    qb("up", "--detach")
    buy(qb, "alice", "yes")
    buy(qb, "bob", "no")
    await_settled(qb.data)

    assert qb("settlement", "status")["vault"]["final"] > before["vault"]["final"]


@pytest.mark.soak
def test_later_switch_keeps_the_quorum_and_grant_all_takes_a_vote(qb: Terminal) -> None:
    up(qb, "--protect")
    qb("keys", "init", "operator-4")
    qb("keys", "grant", "operator-4", "operator", code=VOTED)
    qb(*SECOND, "keys", "grant", "operator-4", "operator")
    for voter, code in (((), VOTED), (SECOND, VOTED), (THIRD, 0)):
        qb(*voter, "protect", "--operators", "3", code=code)

    assert "in turns" in qb("protect", "--signed-commands", code=VOTED)
    assert not (qb.data / FILE).exists()
    qb(*SECOND, "protect", "--signed-commands", code=VOTED)
    assert qb(*THIRD, "protect", "--signed-commands")["operators"] == 3
    replicas = read_replica_keys(qb.data / FILE)

    for name in ("operator-2", "operator-3"):  # As on an operator's own machine.
        (qb.data / "keys" / f"{name}.key").unlink()
    public = qb("keys", "init", "stranger")["public_key"]
    qb("keys", "grant", public, "replica", code=VOTED)
    assert public not in {one["public_key"] for one in qb("keys", "roles")}
    assert read_replica_keys(qb.data / FILE) == replicas


@pytest.mark.parametrize(
    ("options", "reason"),
    [(("--rules", "3"), "not in the range 9<="), (("--chain", "none"), "needs a vault")],
)
def test_options_that_cannot_give_signed_commands_start_nothing(
    qb: Terminal, options: tuple[str, ...], reason: str
) -> None:
    assert reason in qb("up", "--signed-commands", *options, code=2)
    assert not holds_cluster(qb.data)
