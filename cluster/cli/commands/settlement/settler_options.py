"""The option `--config`, with which commands use a settler's chain, node and key for gas."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.runtime.output.error_hints import advised_refusal
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.procedures.settler_chain import answering, payer
from quorumbook.config import load_settler

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_chain import Chain
    from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
    from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient


config_option = click.option(
    "--config",
    "file",
    type=click.Path(dir_okay=False, path_type=Path),
    required=True,
    envvar="QUORUMBOOK_SETTLER",
    help="Configuration file of a settler. It names the vault, a chain node and the key that "
    "pays the gas.",
)


def with_chain[T](file: Path, work: Callable[[Chain, VenueClient], Awaitable[T]]) -> T:
    """Run `work` with the chain and the node from a settler's configuration."""
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.cluster.services.settlement.alarms import Alarm
    from quorumbook.cluster.services.settlement.settler import running
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    async def run() -> T:
        async with running.opened(load_settler(file)) as (chain, exchange):
            return await work(chain, exchange)

    with failures_explained(Alarm, ChainError, ClientError, SignerError):
        return asyncio.run(run())


@contextmanager
def opened_by_settler(file: Path) -> Iterator[VaultWallet]:
    """Open the vault with the key that pays a settler's gas. Explains failures."""
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
    from quorumbook.cluster.runtime.chain.vault_wallet import opened
    from quorumbook.cluster.services.settlement.signers.signers import SignerError
    from quorumbook.contracts.deploy import FAILURES

    with failures_explained(ChainError, SignerError, *FAILURES):
        config = load_settler(file)
        try:
            with opened(answering(config.chain), config.chain.vault, payer(config)) as own:
                yield own
        except RefusedError as error:
            raise DeploymentError(advised_refusal(error.name)) from error
