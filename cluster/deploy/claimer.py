"""The claimer of a cluster on this machine.

DATA/claimer/   gas.key, which pays the gas, budget.json, and the process's log
"""

from pathlib import Path
from typing import Final

from quorumbook.cluster.local.deployment import LOCAL_HOST, Deployment
from quorumbook.cluster.local.secret_files import make_folder
from quorumbook.cluster.local.side_processes import CLAIMER, SideProcess, start
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.settlement.bound_vault import BoundVault, bound_vault

METRICS_PORT: Final = 8
"""From the cluster's base port."""
LEAST: Final = "1"
"""USDC."""
DAILY_GAS: Final = "0.005"
"""ETH."""
_DEVELOPMENT_LEAST: Final = "0.01"
_DEVELOPMENT_DAILY_GAS: Final = "1"


def key_file(root: Path) -> Path:
    """Return the file with the key that pays the gas."""
    return root / CLAIMER / "gas.key"


def claimed_from(root: Path) -> str:
    """Return the least amount in USDC that the cluster's claimer claims; "" without one."""
    vault = bound_vault(root)
    if vault is None or not key_file(root).exists():
        return ""
    return _DEVELOPMENT_LEAST if vault.usdc else LEAST


def start_claimer(deployment: Deployment) -> None:
    """Start a claimer, unless it runs. Raises DeploymentError."""
    from quorumbook.cluster.settlement.signers.key_signers import make_key, read_key

    root, vault = deployment.root, bound_vault(deployment.root)
    if vault is None:
        raise DeploymentError("--claimer needs a vault: add --chain dev")
    file = key_file(root)
    make_folder(file.parent)
    key = read_key(file) if file.exists() else make_key(file)
    if vault.usdc:
        _give_ether(vault, key)
    port = deployment.base_port + METRICS_PORT
    daily = _DEVELOPMENT_DAILY_GAS if vault.usdc else DAILY_GAS
    limits = ("--least", claimed_from(root), "--daily-gas", daily)
    place = ("--metrics", f"{LOCAL_HOST}:{port}", "--data", str(root), "--json")
    start(SideProcess(file.parent, ("settlement", "claimer", *limits, *place)))


def _give_ether(vault: BoundVault, key: bytes) -> None:
    from quorumbook.cluster.settlement.chain.vault_wallet import opened
    from quorumbook.contracts.deploy import FAILURES

    try:
        with opened(vault.url, vault.vault, key):  # On a development chain, this gives it ETH.
            return
    except FAILURES as error:
        raise DeploymentError(f"the chain: {error}") from error
