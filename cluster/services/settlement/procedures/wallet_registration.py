"""Registers keys and approves brokers with the wallet of an account's owner."""

import asyncio
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.errors import LoginRefusedError, NotRegisteredError
from quorumbook.client.explanations import explanation_of
from quorumbook.client.wallet import KeyRegistry, Registered, Wallet
from quorumbook.cluster.runtime.local.deployment import ensure_key, open_deployment, read_key
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.settlement.bound_vault import bound_vault, deposit
from quorumbook.cluster.services.settlement.signers.key_signers import make_key
from quorumbook.cluster.services.settlement.signers.key_signers import read_key as read_wallet
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.terms import AccountMode
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.wallet.registration import NO_VAULT

_OWN_KEY_DAYS: Final = 3_650
_WHY_NOT_APPROVED: Final = {
    Code.INSUFFICIENT_FUNDS: "the account has less free cash than the subaccount is to get",
}


class KeyOptions(NamedTuple):
    """The rights of a key that a wallet registers."""

    rights: Rights
    days: int
    account: int
    nonce: int = 0
    """A number above all that the wallet has signed before; 0 uses the time."""


def register(data: Path, name: str, file: Path, wish: KeyOptions) -> Registered:
    """Register the key called `name` with the wallet whose key is in `file`.

    The key is created if it does not exist. Raises DeploymentError, ClientError.
    """
    deployment = open_deployment(data)
    wallet = Wallet(_secret(file))
    own = deployment.key_file(name)
    key = read_key(own) if wish.rights == Rights.REVOKED else ensure_key(own)
    public = bytes(key.verify_key)
    vault = _vault_of(deployment.root)

    async def run() -> Registered:
        registry = KeyRegistry.local(data)
        said = await registry.prepare(
            wallet.address,
            public,
            wish.rights,
            days=wish.days,
            account=wish.account,
            vault=vault,
            nonce=wish.nonce,
        )
        return await registry.register(said, wallet.sign(said))

    return asyncio.run(run())


def approve(data: Path, file: Path, terms: ApprovalTerms, account: int, nonce: int) -> Registered:
    """Approve a broker with the wallet whose key is in `file`.

    Raises DeploymentError, ClientError.
    """
    wallet, vault = Wallet(_secret(file)), _vault_of(open_deployment(data).root)

    async def run() -> Registered:
        registry = KeyRegistry.local(data)
        approval = await registry.prepare_approval(
            wallet.address, terms, account=account, vault=vault, nonce=nonce
        )
        return await registry.register(approval, wallet.sign(approval))

    try:
        return asyncio.run(run())
    except NotRegisteredError as error:
        why = (
            _WHY_NOT_APPROVED.get(error.code) or f"{error.code.name}: {explanation_of(error.code)}"
        )
        raise DeploymentError(why) from error


def _vault_of(root: Path) -> tuple[int, bytes]:
    """Return what a wallet signs for. Only the folder of `up` has the vault on record."""
    if bound := bound_vault(root):
        return bound.chain_id, bytes.fromhex(bound.vault[2:])
    with suppress(DeploymentError):  # Registering needs no key that may ask.
        if vault := read(root, lambda client: client.vault.state(linearizable=True)):
            return vault.chain_id, vault.address
    return 0, NO_VAULT


def open_by_wallet(data: Path, name: str, file: Path | None, amount: int, mode: AccountMode) -> int:
    """Open an account with a deposit on a development chain, and register the key called `name`.

    Return the account's number. Raises DeploymentError, ClientError.
    """
    if not amount:
        raise DeploymentError("in a protected exchange a deposit opens the account: add --deposit")
    if mode is not AccountMode.NET:
        raise DeploymentError(
            "a deposit opens an account in mode net; `quorumbook account subaccount --mode hold` "
            "adds one in mode hold"
        )
    if _is_known(data, name):
        raise DeploymentError(
            f"the key {name!r} is registered already. To open another account, choose another "
            f"NAME; `quorumbook account show {name}` shows this one"
        )
    file = file or data / "chain" / f"{name}.key"
    deposit(data, [wallet_address(file)], amount)
    return register(data, name, file, KeyOptions(Rights.WITHDRAW, _OWN_KEY_DAYS, 0)).account


def _is_known(data: Path, name: str) -> bool:
    """Return whether the exchange knows the key called `name`, even as a revoked one."""
    try:
        read(data, lambda client: client.queries.status(), name)
    except DeploymentError as error:
        if not isinstance(error.__cause__, LoginRefusedError):
            raise
        return error.__cause__.reason is not Refusal.KEY_UNKNOWN
    return True


def wallet_address(file: Path) -> bytes:
    """Return the address of the wallet whose key is in `file`.

    The key is created if it does not exist.
    """
    if not file.exists():
        make_key(file)
    return Wallet(_secret(file)).address


def _secret(file: Path) -> bytes:
    try:
        return read_wallet(file)
    except SignerError as error:
        raise DeploymentError(str(error)) from error
