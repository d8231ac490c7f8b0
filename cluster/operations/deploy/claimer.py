"""The claimer of a cluster on this machine.

DATA/claimer/   gas.key, which pays the gas, budget.json, and the process's log
"""

import re
from contextlib import suppress
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.plan import least_claimed
from quorumbook.cluster.operations.deploy.programs import CLAIMER
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.process_table import listening_addresses
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.bound_vault import BoundVault, bound_vault
from quorumbook.config.outgoing.blocking import fetch_internal

RELAY_LEAST: Final = "5"
"""USDC."""
DAILY_GAS: Final = "0.005"
"""ETH."""
_DEVELOPMENT_DAILY_GAS: Final = "1"


def key_file(root: Path) -> Path:
    """Return the file with the key that pays the gas."""
    return root / CLAIMER.folder / "gas.key"


def claims_left(process: int | None) -> int | None:
    """Return how many claims a claimer can still pay today; None if it does not say."""
    for address in listening_addresses(process) if process else ():
        with suppress(OSError):
            page = fetch_internal(*address, "/metrics", TIMEOUT_SECONDS).content
            if found := re.search(rb"^quorumbook_claimer_claims_left (\S+)$", page, re.MULTILINE):
                return int(float(found[1]))
    return None


def start_claimer(deployment: Deployment) -> None:
    """Start a claimer, unless it runs. Raises DeploymentError."""
    from quorumbook.cluster.services.settlement.signers.key_signers import make_key, read_key

    root, vault = deployment.root, bound_vault(deployment.root)
    if vault is None:
        raise DeploymentError("--claimer needs a vault: add --chain dev")
    file = key_file(root)
    make_folder(file.parent)
    key = read_key(file) if file.exists() else make_key(file)
    if vault.usdc:
        _give_ether(vault, key)
    least, daily = least_claimed(vault), _DEVELOPMENT_DAILY_GAS if vault.usdc else DAILY_GAS
    limits = ("--least", least, "--daily-gas", daily, "--relay-daily-gas", daily)
    start_program(deployment, CLAIMER, *limits)


def _give_ether(vault: BoundVault, key: bytes) -> None:
    from quorumbook.cluster.runtime.chain.vault_wallet import opened
    from quorumbook.contracts.deploy import FAILURES

    try:
        with opened(vault.url, vault.vault, key):  # On a development chain, this gives it ETH.
            return
    except FAILURES as error:
        raise DeploymentError(f"the chain: {error}") from error
