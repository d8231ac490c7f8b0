"""The vault that a cluster on this machine has on record: deposit there, and wait for it."""

import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import ConfigError, load_settler
from quorumbook.config.chain_providers import independent, must_agree, provider_urls

if TYPE_CHECKING:
    from quorumbook.client import Client

DEVELOPMENT: Final = "dev"
REACHED_SECONDS_MAX: Final = 180.0
_ASK_SECONDS: Final = 0.1


class BoundVault(msgspec.Struct, frozen=True):
    """The vault that a cluster settles with."""

    url: str
    chain_id: int
    vault: str
    fee_owner: str
    usdc: str = ""
    """Of a development chain: anybody may mint it."""
    chain: str = DEVELOPMENT
    """Which one that is: `dev` or `anvil`."""
    version: int = 0
    """Of the contract, if it is known."""
    deposits: str = "final"
    """What the settings of new settlers and web processes get."""
    revision: int = 0
    """Of the contract's version, if it is known."""


def bound_vault(root: Path) -> BoundVault | None:
    """Return the vault of the cluster in `root`; None when it has none on record."""
    file = vault_file(root)
    return msgspec.json.decode(file.read_bytes(), type=BoundVault) if file.exists() else None


def vault_file(root: Path) -> Path:
    """Return the file with the record of the vault."""
    return root / "chain" / "vault.json"


def settler_file(root: Path) -> Path:
    """Return the configuration of a settler of this machine, to look at the chain with."""
    return root / "settler-1" / "settler.toml"


def settlers_providers(root: Path) -> tuple[str, bool]:
    """Return the providers of a settler in a folder, if any, and whether two of them must agree."""
    for file in (
        *sorted(root.glob("settler-*/settler.toml")),
        *sorted(root.glob("machines/*/settler-*/settler.toml")),
    ):
        with suppress(ConfigError):
            chain = load_settler(file).chain
            urls = " ".join(chain.urls)
            return urls, must_agree(len(independent(provider_urls(urls))), is_wanted=chain.agree)
    return "", False


def deposit(root: Path, owners: Sequence[bytes], amount: int) -> None:
    """Mint USDC on the development chain, deposit `amount` for each owner, and await the credit."""
    from quorumbook.cluster.runtime.chain import wallet

    vault = bound_vault(root)
    if vault is None:
        raise DeploymentError(f"the cluster in {root} has no vault on record")
    if not vault.usdc:
        raise DeploymentError(
            "only USDC of a development chain can be made here: `quorumbook account deposit "
            f"--wallet` deposits a wallet's in the vault {vault.vault} for 0x{owners[0].hex()}"
        )
    with deposit_lock(root), chain_failures_explained():
        count = wallet.deposit(vault.url, (vault.vault, vault.usdc), owners, amount)

    async def is_credited(client: Client) -> bool:
        state = await client.vault.state(linearizable=True)
        return state is not None and state.inbox_cursor >= count

    await_vault(root, is_credited)


def deposit_lock(root: Path) -> AbstractContextManager[None]:
    """Let one command at a time send deposits to the chain.

    Two that pay from one address would take the same nonce, and the chain would keep only one.
    """
    folder = vault_file(root).parent
    return locked(folder if folder.is_dir() else root)


def owner_address(root: Path, name: str) -> bytes:
    """Return the chain address of a local wallet key, which is created if there is none."""
    from quorumbook.cluster.services.settlement.signers.key_signers import (
        KeySigner,
        make_key,
        read_key,
    )

    file = root / "chain" / f"{name}.key"
    with locked(root):  # Two commands that need it at the same time get the same key.
        return KeySigner(read_key(file) if file.exists() else make_key(file)).address


def await_settled(root: Path) -> None:
    """Wait until all changes are final on the chain, and every settler has reported that."""

    async def is_settled(client: Client) -> bool:
        # First, because a withdrawal that is no longer pending is in a batch of the state below.
        if (await client.queries.treasury()).pending:
            return False
        state = await client.vault.state(linearizable=True)
        if state is None or state.lanes or state.gas or state.sequence != state.final:
            return False
        return all(one.final == state.final for one in await client.vault.replicas())

    await_vault(root, is_settled)


def await_vault(root: Path, reached: Callable[[Client], Awaitable[bool]]) -> None:
    """Wait until settlers and chain have reached a state."""
    import asyncio

    from quorumbook.cluster.runtime.venue.clients import read

    async def work(client: Client) -> None:
        deadline = time.monotonic() + REACHED_SECONDS_MAX
        while not await reached(client):
            if time.monotonic() > deadline:
                raise DeploymentError(
                    f"{REACHED_SECONDS_MAX:.0f} s were not enough for settlers and chain: see "
                    f"{root}/settler-*/output.log and `quorumbook settlement status`"
                )
            await asyncio.sleep(_ASK_SECONDS)

    read(root, work)


@contextmanager
def chain_failures_explained() -> Iterator[None]:
    """Turn a failure of the chain into a DeploymentError."""
    from quorumbook.contracts.deploy import FAILURES

    try:
        yield
    except FAILURES as error:
        raise DeploymentError(f"the chain: {error}") from error
