"""The payer of rewards of a cluster on this machine.

DATA/payer/   wallet.key, or with play money an operator's payer.key, and the process's log
"""

from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.play import currency_of
from quorumbook.cluster.operations.deploy.programs import PAYER
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.settlement.bound_vault import (
    BoundVault,
    bound_vault,
    chain_failures_explained,
)
from quorumbook.node.domain.terms import Role
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

_DEVELOPMENT_USDC: Final = 100_000 * MICRO_USDC_PER_USDC


def wallet_file(root: Path) -> Path:
    """Return the file with the key that holds USDC for rewards, and ETH for gas."""
    return root / PAYER.folder / "wallet.key"


def key_file(root: Path) -> Path:
    """Return the file with the key that grants play money."""
    return root / PAYER.folder / "payer.key"


def maker_file(root: Path) -> Path:
    """Return the file with the address of the exchange's market maker, which earns nothing."""
    return root / "web" / "maker.address"


def start_payer(deployment: Deployment) -> None:
    """Start the payer, unless it runs. Somebody must lead. Raises DeploymentError."""
    from quorumbook.cluster.services.settlement.signers.key_signers import make_key, read_key

    root, vault = deployment.root, bound_vault(deployment.root)
    if vault is None and not currency_of(root):
        raise DeploymentError("--payer needs a vault or play money: add --chain dev or --play")
    make_folder(root / PAYER.folder)
    if vault is None:
        grant_role(root, Role.OPERATOR, bytes(ensure_key(key_file(root)).verify_key))
    else:
        file = wallet_file(root)
        key = read_key(file) if file.exists() else make_key(file)
        if vault.usdc:
            _give_test_money(vault, key)
    start_program(deployment, PAYER)


def _give_test_money(vault: BoundVault, key: bytes) -> None:
    from quorumbook.client.commands.depositing import Call
    from quorumbook.cluster.runtime.chain.relaying import usdc_interface
    from quorumbook.cluster.runtime.chain.vault_wallet import opened

    with chain_failures_explained(), opened(vault.url, vault.vault, key) as own:  # It gets ETH.
        mint = usdc_interface().call("mint", own.address, _DEVELOPMENT_USDC)
        own.send(Call(own.chain_id, bytes.fromhex(vault.usdc[2:]), mint))
