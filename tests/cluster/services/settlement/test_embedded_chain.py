"""`quorumbook up --chain dev` and `--chain anvil` start a cluster with a working vault."""

import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.settlement import ANVIL
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import found, stop_side_processes
from quorumbook.cluster.services.settlement.bound_vault import (
    DEVELOPMENT,
    await_settled,
    bound_vault,
    settler_file,
)
from quorumbook.contracts import deploy
from tests.support.exchanges import Operators
from tests.support.paths import ROOT
from tests.support.settlement.development_chain import CHAINS, need_anvil
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

SIDE_PROCESSES = ["chain", "settler-1", "settler-2", "settler-3"]


@pytest.fixture(params=[DEVELOPMENT, *([ANVIL] if ANVIL in CHAINS else [])])
def qb(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Terminal]:
    """Start a real exchange with a development chain, and stop all its processes afterwards."""
    if request.param == ANVIL:
        need_anvil()
    terminal = Operators(tmp_path / "cluster")
    base = str(free_base_port())
    try:
        chain = ("--kind", "real", "--chain", request.param)
        terminal("up", *chain, "--profile", "dev", "--base-port", base, "--detach")
        yield terminal
    finally:
        if terminal.data.exists():
            stop_all(terminal.deployment)
    assert not any(found(terminal.data).values())


def reconcile(qb: Terminal) -> object:
    """Return what differs between the vault, its batches and the venue."""
    words = ["settlement", "reconcile", "--config", str(settler_file(qb.data)), "--json"]
    result = CliRunner().invoke(app, words)
    return json.loads(result.stdout)


@pytest.mark.timeout(600)
def test_new_cluster_settles_automatically_before_and_after_a_restart(qb: Terminal) -> None:
    for name in ("alice", "bob"):
        qb("account", "create", name, "--deposit", "50")
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain tomorrow", "--open")["market"])
    order = ("order", "place", "--market", market, "--shares", "10")
    qb(*order, "alice", "--buy", "yes", "--price", "0.6")
    qb("keys", "register", "phone", "--wallet", str(qb.data / "chain" / "bob.key"))
    qb(*order, "phone", "--buy", "no", "--price", "0.4")
    example = subprocess.run(
        [sys.executable, ROOT / "docs" / "examples" / "wallet.py", qb.data / "chain" / "bob.key"],
        env={"PYTHONPATH": str(ROOT), "QUORUMBOOK_DATA": str(qb.data)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert example.stdout.startswith("free USDC: 46\norder "), example.stderr
    qb("order", "cancel", "bob", "--all")
    qb("account", "withdraw", "alice", "20")
    await_settled(qb.data)

    assert reconcile(qb) == []
    assert qb("settlement", "claim", "alice")["left"][0]["amount"] == 20_000_000
    assert qb("down")["stopped"] == [1, 2, 3]
    assert qb("up", "--detach")["settlement"].keys() == set(SIDE_PROCESSES)
    assert all(qb("status")["settlement"].values())
    wait_until(lambda: list(qb("status")["settler_health"].values()) == ["ok"] * 3)
    assert qb("settlement", "claim", "alice", "--now") == {"paid": 20_000_000, "left": []}
    qb("account", "deposit", "bob", "1")
    assert qb("account", "show", "bob")["cash_free"] == 47_000_000
    qb("account", "withdraw", "bob", "7")
    await_settled(qb.data)
    assert qb("settlement", "claim", "bob", "--now")["paid"] == 7_000_000
    wallet = ("--wallet", str(qb.data / "chain" / "bob.key"))
    assert "has 7000000 micro-USDC" in qb("account", "deposit", "bob", "8", *wallet, code=1)
    qb("account", "deposit", "bob", "7", *wallet)
    qb("settlement", "exit", *wallet)
    wait_until(lambda: qb("account", "show", "bob")["cash_free"] == 0)
    await_settled(qb.data)
    assert qb("settlement", "claim", "bob", "--now")["paid"] == 47_000_000
    assert reconcile(qb) == []


@pytest.mark.timeout(600)
@pytest.mark.parametrize("qb", [DEVELOPMENT], indirect=True)
def test_winner_is_paid_after_a_freeze_at_the_prices_that_operators_sign(qb: Terminal) -> None:
    """The settlers are stopped, so the vault gets the prices only from the operators."""
    for name in ("alice", "bob"):
        qb("account", "create", name, "--deposit", "50")
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain", "--open")["market"])
    order = ("order", "place", "--market", market, "--shares", "10")
    qb(*order, "alice", "--buy", "yes", "--price", "0.6")
    qb(*order, "bob", "--buy", "no", "--price", "0.4")
    await_settled(qb.data)
    for name, process in found(qb.data).items():
        if name != "chain" and process is not None:
            os.kill(process, signal.SIGTERM)
    wallet = ("--wallet", str(qb.data / "chain" / "alice.key"))
    qb("settlement", "exit", *wallet)
    vault = bound_vault(qb.data)
    assert vault is not None
    with deploy.connect(vault.url) as web3:
        pass_time(web3, 3 * 86_400)
    qb("settlement", "freeze", *wallet)
    qb("market", "close", market)
    qb("resolution", "propose", market, "1")

    file = str(qb.data / "prices.json")
    assert qb("settlement", "prices", "prepare", file)["prices"] == [[int(market), 10_000]]
    signatures = []
    for number in (1, 3):
        key = f"file:{qb.data}/settler-{number}/signer.key"
        words = ["settlement", "prices", "sign", file, "--signer-key", key, "--json"]
        signature = json.loads(CliRunner().invoke(app, words).stdout)["signature"]
        signatures += ["--signature", signature]
    qb("settlement", "prices", "settle", file, *signatures)
    assert qb("settlement", "redeem", market, *wallet)[0]["paid"] == 0  # Prices not final yet.
    with deploy.connect(vault.url) as web3:
        pass_time(web3, 3 * 86_400)
    qb("settlement", "prices", "settle", file)

    assert qb("settlement", "redeem", market, *wallet)[0]["paid"] == 10_000_000
    assert qb("settlement", "escape", *wallet)["paid"] == 54_000_000


@pytest.mark.parametrize("qb", [DEVELOPMENT], indirect=True)
def test_up_fails_but_leaves_the_rest_running_for_a_settler_that_cannot_start(qb: Terminal) -> None:
    stop_side_processes(qb.data, ["settler-2"])
    (qb.data / "settler-2" / "signer.key").unlink()

    result = CliRunner().invoke(app, ["up", "--detach", "--data", str(qb.data)])

    assert result.exit_code == 1
    assert re.search(r"settler-2 has ended: [^{]*signer.key", result.stderr)
    assert qb("status")["leader"]
    assert [name for name, process in found(qb.data).items() if not process] == ["settler-2"]


@pytest.mark.timeout(300)
def test_cluster_that_already_holds_funds_refuses_to_bind_a_vault_and_still_restarts(
    make_cluster: Callable[[str], Terminal],
) -> None:
    cluster = make_cluster("funded")
    cluster("account", "create", "alice", "--deposit", "50")

    assert "before the first deposit" in cluster("up", "--chain", "dev", "--detach", code=1)

    assert not any(found(cluster.data).values())
    assert not (cluster.data / "chain").exists()
    cluster("down")
    cluster("up", "--detach")
    cluster("account", "deposit", "alice", "1")
    assert cluster("account", "show", "alice")["cash_free"] == 51_000_000


@pytest.mark.timeout(300)
def test_cluster_with_a_vault_refuses_accounts_that_the_vault_could_not_pay(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """With a manually bound vault, owners open accounts by depositing.

    Deposits to older placeholder accounts and to subaccounts are refused.
    """
    cluster = make_cluster("bound")
    cluster("account", "create", "bob")
    side = str(cluster("account", "subaccount", "bob")["account"])
    addresses = ("--vault", "0x" + 40 * "1", "--fee-owner", "0x" + 40 * "2")
    cluster("settlement", "bind", "--chain-id", "31337", *addresses)

    assert "first deposit" in cluster("account", "create", "alice", code=1)
    for account, reason in (("bob", "placeholder address"), (side, "is a subaccount")):
        wallet = ("--wallet", "wallet.key", "--rpc", "http://127.0.0.1:1")
        assert reason in cluster("account", "deposit", account, "1", *wallet, code=1)
