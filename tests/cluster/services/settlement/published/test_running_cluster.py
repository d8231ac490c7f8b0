"""A real cluster with a vault of version 3: a theft, its undo, and an exit without the cluster."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from msgspec.structs import astuple, replace

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.local.processes import stop_all, stop_nodes
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.account_check import compare_accounts
from quorumbook.cluster.services.settlement.bound_vault import await_settled, settler_file
from quorumbook.cluster.services.settlement.state_tree.root_payload import (
    Payment,
    RootPayload,
    write,
)
from quorumbook.node.wallet.keccak import keccak
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.support.exchanges import Operators
from tests.support.monitoring.background_trading import prepare
from tests.support.monitoring.settlement_faults import SETTLERS, BoundVault
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Terminal]:
    terminal = Operators(tmp_path / "cluster")
    try:
        terminal("up", "--kind", "real", "--base-port", str(free_base_port()), "--detach")
        terminal("config", "limit", "batch_seconds", "1")
        prepare(terminal)
        yield terminal
    finally:
        stop_side_processes(terminal.data)
        if (terminal.data / "node-1").exists():
            stop_all(terminal.deployment)


def run(*words: object, code: int = 0) -> Any:
    """Run a settlement command that takes no cluster's folder."""
    result = CliRunner().invoke(app, ["settlement", *map(str, words), "--json"])
    assert result.exit_code == code, (words, result.output)
    return result.output if code else json.loads(result.stdout.splitlines()[-1])


def trade(cluster: Terminal) -> None:
    order = ("order", "place", "--market", "1", "--shares", "10")
    cluster(*order, "alice", "--buy", "yes", "--price", "0.6")
    cluster(*order, "bob", "--buy", "no", "--price", "0.4")


def steal(vault: BoundVault) -> None:
    """Settle a batch of nonsense that withdraws 90 USDC."""
    payload = write(RootPayload(False, 3, (keccak(b"?"),), (Payment(3, 90 * USDC, False),)))
    header = replace(vault.next_header(), log_index=2**63)
    with opened(vault.url, vault.deployed.address, None) as own:
        own.transact("publish", b"?")
        own.transact("settle", astuple(header), payload, vault.sign(header, payload))


def signatures(group: str, file: Path, keys: list[Path]) -> list[str]:
    signed = [run(group, "sign", file, "--signer-key", f"file:{key}")["signature"] for key in keys]
    return [f"--signature={one}" for one in signed]


def replace_keys(cluster: Terminal, vault: BoundVault, after: int) -> list[Path]:
    """Follow the runbook up to the installation of new keys, and return their files."""
    old, new = (
        [cluster.data / one / name for one in SETTLERS] for name in ("signer.key", "next.key")
    )
    file, config = cluster.data / "keys.json", ("--config", settler_file(cluster.data))
    signers = [f"--signer={run('key', key)['address']}" for key in new]
    run("rotate", "prepare", file, "--by-guardian", *signers, *config)
    for name in SETTLERS:
        settings = cluster.data / name / "settler.toml"
        run("rotate", "announce", file, "--config", settings)
        settings.write_text('next_signer = "file:next.key"\n' + settings.read_text())
    cluster("settlement", "guardian", "propose", str(file), *signatures("rotate", file, old + new))
    cluster("settlement", "guardian", "return", "--after", str(after))
    stop_side_processes(cluster.data, set(SETTLERS))
    cluster("up", "--detach")
    wallet.pass_time(vault.web3, DAY)
    run("rotate", "finish", *config)
    return new


@pytest.mark.timeout(900)
def test_cluster_goes_on_after_an_undo_and_owners_leave_after_it_is_deleted(
    cluster: Terminal,
) -> None:
    trade(cluster)
    await_settled(cluster.data)
    vault, after = BoundVault(cluster), cluster("settlement", "status")["vault"]["posted"]
    steal(vault)
    steal(vault)
    trade(cluster)  # The exchange seals a batch with the thief's number.
    wait_until(
        lambda: "foreign_batch" in next((cluster.data / SETTLERS[0]).glob("*.log")).read_text()
    )
    assert "fails its audit" in run("reconcile", "--config", settler_file(cluster.data), code=1)
    cluster("settlement", "guardian", "pause")
    keys, file = replace_keys(cluster, vault, after), cluster.data / "undo.json"

    made = cluster("settlement", "undo", "prepare", str(file), "--after", str(after))
    cluster("settlement", "undo", "send", str(file), *signatures("undo", file, keys))

    assert (made["lost"], made["exchange_goes_on"]) == (0, True)
    cluster("settlement", "guardian", "resume")
    for _ in range(2):
        trade(cluster)
        await_settled(cluster.data)
    assert run("reconcile", "--config", settler_file(cluster.data)) == []
    assert compare_accounts(cluster.deployment).held == 200 * USDC

    deployment = cluster.deployment
    stop_side_processes(cluster.data, set(SETTLERS))
    stop_nodes(deployment, deployment.numbers_here())
    for folder in (*cluster.data.glob("node-?"), *cluster.data.glob("settler-?")):
        shutil.rmtree(folder)
    place = ("--rpc", vault.url, "--vault", vault.deployed.address, "--data", file.with_name("no"))
    alice, bob = (
        ("--wallet", cluster.data / "chain" / f"{one}.key", *place) for one in ("alice", "bob")
    )
    assert run("audit", *place)["findings"] == []
    run("exit", *alice)
    wallet.pass_time(vault.web3, 3 * DAY)
    run("freeze", *alice)
    assert [run("escape", *one)["paid"] for one in (alice, bob)] == [76 * USDC, 84 * USDC]
    wallet.pass_time(vault.web3, 6 * 365 * DAY)
    for owner in (alice, bob):
        run("redeem", *owner)
        assert run("escape", *owner) == {"paid": 20 * USDC}
    assert run("audit", *place)["held"] == 0
