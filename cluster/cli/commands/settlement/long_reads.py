"""What commands have in common that rebuild the state of a vault of version 3."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.settlement.vault_options import address
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader


@contextmanager
def rebuilding() -> Iterator[Progress]:
    """Show progress, and explain published data that does not lead to the vault's root."""
    from quorumbook.cluster.services.settlement.state_tree.difference import DataError

    try:
        with Progress() as progress:
            yield progress
    except DataError as error:
        raise click.ClickException(
            f"the vault's signers have published data that cannot be used: {error}. "
            "`quorumbook settlement audit` names the first bad batch"
        ) from error


def root_proof(vault: VaultReader, account: str, first_block: int) -> dict[str, object]:
    """Return the proof for an account's number or an owner's address, as JSON types."""
    from quorumbook.cluster.services.settlement.published.proving import account_proof

    number = int(account) if account.isdigit() else vault.call("accountOf", address(account))
    with rebuilding() as show:
        found = vault.read_history(lambda chain: account_proof(chain, number, show), first_block)
    if found is None:
        raise DeploymentError(f"the vault's last batch has no account {account}")
    return {**found, "owner": vault.call("accounts", number)[0]}
