"""The way out of the vaults of versions 1 and 2, from the stored data of 0.1 and 0.2.

It types the commands of "Move to another vault" in docs/operate/settlement.md, and those
that `settlement move status` names for version 1. The amounts are read from the USDC contract.
"""

import json
import os
import signal
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.settlement.bound_vault import (
    BoundVault,
    await_settled,
    bound_vault,
)
from quorumbook.contracts import deploy
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.released import comparison
from tests.released.installed import SECONDS_MAX, Cluster, Installed, unpack_cluster
from tests.released.release import Release
from tests.released.report import Report
from tests.released.whole_upgrade.balances import query
from tests.support.waiting import wait_until

VAULT_VERSIONS: Final = {"fc3a754": 1, "12dd9f1": 2}
"""The releases whose vaults are old, and the versions of those."""
_WITHDRAWN: Final = 5_000_000
_EXIT_SECONDS: Final = 3 * 86_400
_BALANCE_OF: Final = bytes.fromhex("70a08231")


def check_way_out(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Settle once more under the newest rules, and take all cash out of the release's vault."""
    version = VAULT_VERSIONS[release.name]
    cluster = Cluster(installed, work / "way-out")
    unpack_cluster(release.archive("vault-data"), cluster.data)
    leave = _freeze_and_pay if version == 1 else _move
    with cluster:
        if report.check(
            f"way out: vault {version} settles a new withdrawal under the newest rules",
            lambda: _settle_once_more(cluster, release.read("expected")["made_ns"], version),
        ):
            report.check(f"way out: all cash leaves vault {version}", lambda: leave(cluster))


def _settle_once_more(cluster: Cluster, made_ns: int, version: int) -> Iterator[str]:
    cluster.start(made_ns)
    cluster.quorumbook("config", "rules", str(NEWEST_RULES))
    cluster.quorumbook("config", "limit", "batch_seconds", "2")
    await_settled(cluster.data)
    before = _status(cluster)
    cluster.quorumbook("account", "withdraw", "bob", str(_WITHDRAWN // 10**6))
    await_settled(cluster.data)
    cluster.quorumbook("pause", "halted")
    expected = {"version": version, "cash": before["cash"] - _WITHDRAWN}
    yield from comparison.state(expected, _status(cluster))


def _move(cluster: Cluster) -> Iterator[str]:
    """The cash arrives in a vault of version 3, and the collateral of open positions stays."""
    old, before, file = _vault(cluster), _status(cluster), cluster.data / "move.json"
    cash = sum(_cash_by_owner(cluster).values())
    people = ("--signer", old.fee_owner, "--guardian", old.fee_owner, "--fee-owner", old.fee_owner)
    successor = _ask(cluster, "deploy", "--rpc", old.url, "--usdc", old.usdc, *people)["vault"]
    cluster.quorumbook("settlement", "move", "prepare", file, "--to", successor)
    signatures = [
        "--signature="
        + _ask(cluster, "move", "sign", file, f"--signer-key=file:{key}")["signature"]
        for key in sorted(cluster.data.glob("settler-[12]/signer.key"))
    ]
    cluster.quorumbook("settlement", "move", "announce", file, *signatures)
    cluster.quorumbook("settlement", "move", "begin", "--with-positions", "--now")
    finished = cluster.ask("settlement", "move", "finish")
    yield from comparison.state(
        {"failed": [], "moved": cash, "in the next vault": cash, "left": before["locked"]},
        finished | {"in the next vault": _usdc(old, successor), "left": _usdc(old, old.vault)},
    )


def _freeze_and_pay(cluster: Cluster) -> Iterator[str]:
    """Each owner's wallet gets that owner's cash, and the collateral of open positions stays."""
    old, before, owed = _vault(cluster), _status(cluster), _cash_by_owner(cluster)
    had = {owner: _usdc(old, owner) for owner in owed}
    for process in filter(None, found(cluster.data, ["settler-*"]).values()):
        os.kill(process, signal.SIGTERM)  # Or they would serve the exit.
    wait_until(lambda: not any(found(cluster.data, ["settler-*"]).values()), SECONDS_MAX)
    wallet = ("--wallet", cluster.data / "chain" / "alice.key")
    cluster.quorumbook("settlement", "exit", *wallet)
    with deploy.connect(old.url) as web3:
        pass_time(web3, _EXIT_SECONDS)
    cluster.quorumbook("settlement", "freeze", *wallet)
    finished = cluster.ask("settlement", "move", "finish")
    gains = {owner: _usdc(old, owner) - had[owner] for owner in owed}
    yield from (
        f"{owner} got less than {owed[owner]}" for owner in owed if gains[owner] < owed[owner]
    )
    yield from comparison.state(
        {"failed": [], "gained": sum(owed.values()) + before["pending"], "left": before["locked"]},
        finished | {"gained": sum(gains.values()), "left": _usdc(old, old.vault)},
    )


def _cash_by_owner(cluster: Cluster) -> dict[str, int]:
    """Return the cash that the exchange owes to each wallet. The fee owner's includes the fees."""
    owed = {
        _vault(cluster).fee_owner.lower(): query(
            cluster, lambda client: client.queries.treasury()
        ).fees
    }
    for account in query(cluster, lambda client: client.queries.accounts()):
        owner = f"0x{account.address.hex()}"
        owed[owner] = owed.get(owner, 0) + account.cash_free + account.cash_locked
    return owed


def _vault(cluster: Cluster) -> BoundVault:
    vault = bound_vault(cluster.data)
    assert vault is not None
    return vault


def _status(cluster: Cluster) -> dict[str, Any]:
    status: dict[str, Any] = cluster.ask("settlement", "move", "status")
    return status


def _ask(cluster: Cluster, *words: str | Path) -> Any:
    """Run a command of `settlement` that takes no data folder."""
    return json.loads(cluster.installed.quorumbook("settlement", *words, "--json"))


def _usdc(vault: BoundVault, owner: str) -> int:
    with deploy.connect(vault.url) as web3:
        call = _BALANCE_OF + bytes.fromhex(owner[2:]).rjust(32, b"\0")
        return int.from_bytes(web3.eth.call({"to": deploy.address(vault.usdc), "data": call}))
