"""Deploys the vault of a new exchange to its development chain."""

from quorumbook.cluster.runtime.local.side_processes import call_where_imported
from quorumbook.cluster.services.settlement.bound_vault import chain_failures_explained


def deploy(url: str, signers: list[str], version: int, delay: int | None) -> list[str]:
    """Return the addresses of the vault, its USDC and its fees' owner, and a gas key per signer.

    Importing web3 takes longer than the deployment, and the fork server has done that for the
    settlers. It may do this work, because the keys of a development chain are public.
    """
    imports = [
        "quorumbook.cluster.runtime.chain.wallet",
        "quorumbook.cluster.runtime.chain.deployment",
    ]
    return call_where_imported(_deploy, imports, url, signers, version, delay)


def _deploy(url: str, signers: list[str], version: int, delay: int | None) -> list[str]:
    from quorumbook.cluster.runtime.chain.wallet import deploy_development_vault
    from quorumbook.contracts.devchain.accounts import development_keys

    with chain_failures_explained():
        addresses = deploy_development_vault(url, signers, version, delay)
    return [*addresses, *(key.hex() for key in development_keys()[1 : len(signers) + 1])]
