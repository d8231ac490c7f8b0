"""Checks the terms that a vault or a binding keeps permanently, before they are made."""

from collections.abc import Iterator
from typing import Final

from web3 import Web3

from quorumbook.cluster.runtime.chain.steps import Steps, result_of, run
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.contracts import deploy
from quorumbook.contracts.deploy import DeploymentRefusedError, Terms
from quorumbook.contracts.providers.answers import is_revert

_DECIMALS: Final = "0x313ce567"
_USDC_DECIMALS: Final = 6
_DELEGATED: Final = bytes.fromhex("ef0100")
"""The code of an account that still has a key (EIP-7702)."""


def mistakes(web3: Web3, terms: Terms) -> Iterator[str]:
    """Yield why no vault should have these terms."""
    yield from token_mistakes(web3, terms.usdc)
    for role, address in (("guardian", terms.guardian), ("fee owner", terms.fee_owner)):
        if address == terms.usdc:
            yield f"the {role} {address} is the token itself"
    if terms.guardian in terms.signers and web3.eth.chain_id not in deploy.DEVELOPMENT_CHAINS:
        yield f"the guardian {terms.guardian} is also a signer, whose theft it should stop"


def token_mistakes(web3: Web3, usdc: str) -> Iterator[str]:
    """Yield why a token is not the USDC of this chain."""
    chain_id = web3.eth.chain_id
    circle = deploy.USDC.get(chain_id, usdc)
    if circle.lower() != usdc.lower():
        yield f"{usdc} is not Circle's USDC, which is {circle} on chain {chain_id}"
    elif run(_decimals(usdc), web3) != _USDC_DECIMALS:
        yield f"{usdc} is not USDC: chain {chain_id} has no token with 6 decimals there"


def _decimals(token: str) -> Steps[int]:
    (answer,) = yield [("eth_call", [{"to": token, "data": _DECIMALS}, "latest"])]
    return 0 if is_revert(answer) else int.from_bytes(bytes.fromhex(result_of(answer)[2:]))


def doubts(web3: Web3, guardian: str, fee_owner: str) -> Iterator[str]:
    """Yield what is probably a mistake, but may be meant."""
    if web3.eth.chain_id in deploy.DEVELOPMENT_CHAINS:
        return
    for role, text in (("guardian", guardian), ("fee owner", fee_owner)):
        address = deploy.address(text)
        code = bytes(web3.eth.get_code(address))
        if not code and not web3.eth.get_transaction_count(address):
            yield (
                f"the {role} {address} has no code and is unused on this chain. It may be "
                "mistyped, or a Safe of another chain"
            )
        elif role == "guardian" and (not code or code.startswith(_DELEGATED)):
            yield f"the guardian {address} is one key, and nobody can replace it if it is lost"


def version_doubts(web3: Web3, version: int) -> Iterator[str]:
    """Yield a warning about an old version of the vault, unless the chain is for development."""
    weakness = contract_of(version).weakness
    if weakness and web3.eth.chain_id not in deploy.DEVELOPMENT_CHAINS:
        yield f"version {version} of the vault {weakness}: see docs/operate/old-vaults.md"


def check_binding(
    urls: str, chain_id: int, vault: str, fee_owner: str, *, agree: bool = False
) -> deploy.Code | None:
    """Return the vault's code. Raises DeploymentRefusedError unless a new exchange can use it."""
    with open_vault(urls, vault, needs_two=True, agree=agree) as found:
        owner = deploy.address(found.call("accounts", 1)[0])
        if found.chain_id != chain_id:
            reason = f"the vault is on chain {found.chain_id}, not {chain_id}"
        elif owner != deploy.address(fee_owner):
            reason = f"the vault's fee owner is {owner}, not {fee_owner}"
        elif found.call("frozenAt"):
            reason = "the vault is frozen"
        elif found.call("progress")[0]:
            reason = "the vault has settled batches of another exchange"
        else:
            return found.code
    raise DeploymentRefusedError(f"nothing is bound: {reason}")
