"""The options with which commands find a vault. A cluster's folder may have it on record."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.key_options import signer_key_option, wallet_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.runtime.output.error_hints import advised_refusal
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.config.chain_providers import are_providers
from quorumbook.contracts.addresses import AddressError, parse_address

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
    from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet


class Access(NamedTuple):
    """How a command reaches a vault, and the key that signs."""

    data: Path
    key: Path | None
    rpc: str | None
    vault: str | None = None

    @property
    def place(self) -> tuple[str, str]:
        """Return the URL of a chain node and the vault's address. Raises DeploymentError."""
        bound = bound_vault(self.data)
        rpc = self.rpc or (bound.url if bound else None)
        vault = self.vault or (bound.vault if bound else None)
        if rpc is None or vault is None:
            raise DeploymentError(
                f"the folder {self.data} has no vault on record: give its address with --vault, "
                "and a node of its chain with --rpc or in QUORUMBOOK_RPC"
            )
        if not are_providers(rpc):
            raise DeploymentError(
                "the URL of a chain node, in --rpc or QUORUMBOOK_RPC, must begin with http:// "
                "or https://"
            )
        return rpc, vault

    @contextmanager
    def open_reader(self) -> Iterator[VaultReader]:
        """Open the vault for reading, without a key. A failure ends the program with its reason."""
        with _explained():
            from quorumbook.cluster.runtime.chain.vault_reader import open_vault

            with open_vault(*self.place) as vault:
                yield vault

    @contextmanager
    def opened(self, *, as_guardian: bool = False) -> Iterator[VaultWallet]:
        """Open the vault with the key that signs. A failure ends the program with its reason.

        On a development chain, no key is needed, also `as_guardian`.
        """
        with _explained():
            from quorumbook.cluster.runtime.chain.vault_wallet import opened
            from quorumbook.cluster.services.settlement.signers.key_signers import read_key

            key = read_key(self.key) if self.key else None
            with opened(*self.place, key, as_guardian=as_guardian) as own:
                yield own


def key_option[Command: Callable[..., Any]](command: Command) -> Command:
    """Add `--wallet FILE`, the wallet key that signs."""
    option = wallet_option(
        help="File with the key that signs and pays the gas, or with its recovery words. On a "
        "development chain, its first account does.",
    )
    return option(command)


def signer_option[Command: Callable[..., Any]](command: Command) -> Command:
    """Add `--signer-key file:PATH`, the key for signing by hand; the command gets it as `where`."""
    option = signer_key_option(
        required=True,
        help="Signing key: file:PATH or keystore:PATH?password=FILE.",
    )
    return option(command)


def joined_urls(
    _context: click.Context, _option: click.Parameter, urls: Iterable[str]
) -> str | None:
    """Return the values of a repeated `--rpc` as one list of providers."""
    return " ".join(urls) or None


def rpc_option[Command: Callable[..., Any]](command: Command) -> Command:
    """Add `--rpc URL`, a chain node."""
    option = click.option(
        "--rpc",
        envvar="QUORUMBOOK_RPC",
        multiple=True,
        callback=joined_urls,
        help="URL of a chain provider; repeat it for several. Default: those that the folder has "
        "on record. Put URLs with API keys in QUORUMBOOK_RPC, with spaces between them.",
    )
    return option(command)


def block_option[Command: Callable[..., Any]](command: Command) -> Command:
    """Add `--block N`, the first block to search for the vault's history."""
    option = click.option(
        "--block", type=click.IntRange(0), default=0, help="Block in which the vault was deployed."
    )
    return option(command)


def place_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that locate a vault; the command gets them as `access`."""

    @wraps(command)
    def run(*, data: Path, rpc: str | None, vault: str | None, **rest: object) -> None:
        command(access=Access(data, None, rpc, vault), **rest)

    vault_option = click.option(
        "--vault", help="Address of the vault. Default: the one that the folder has on record."
    )
    return data_option(vault_option(rpc_option(run)))


def access_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that locate a vault and name the signing key.

    The command gets them as `access`.
    """

    @wraps(command)
    def run(*, access: Access, key: Path | None, **rest: object) -> None:
        command(access=access._replace(key=key), **rest)

    return place_options(key_option(run))


def address(text: str) -> bytes:
    """Return the address that a user typed; a usage error if it is not valid."""
    try:
        return parse_address(text)
    except AddressError as error:
        raise click.UsageError(str(error)) from error


@contextmanager
def _explained() -> Iterator[None]:
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
    from quorumbook.cluster.services.settlement.signers.signers import SignerError
    from quorumbook.contracts.deploy import FAILURES

    with failures_explained(SignerError, ChainError, *FAILURES):
        try:
            yield
        except RefusedError as error:
            raise DeploymentError(advised_refusal(error.name)) from error


def prices_by_market(named: Iterable[tuple[int, int]]) -> dict[int, int]:
    """Return the values of a repeated `--price`. Two prices for one market are a usage error."""
    prices: dict[int, int] = {}
    for market, price in named:
        if prices.setdefault(market, price) != price:
            raise click.BadParameter(f"market {market} has two prices", param_hint="--price")
    return prices
