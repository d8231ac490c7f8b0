"""Deposits USDC in the exchange's vault: the transactions that a wallet has to sign and send."""

from typing import Final, NamedTuple

from quorumbook.client.arguments import rule_of
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.node.wallet.keccak import keccak

_SELECTOR_SIZE: Final = 4
_WORD: Final = 32


class Call(NamedTuple):
    """Recipient and data of a transaction. The wallet adds nonce, gas and signature."""

    chain_id: int
    to: bytes
    data: bytes


def deposit_calls(
    vault: VaultRecord, usdc: bytes, owner: bytes, micro_usdc: int
) -> tuple[Call, Call]:
    """Return the two transactions that approve and deposit USDC for `owner`.

    Send the second one when the first is in a block. `usdc` is the token's address, which the
    vault's function `usdc` returns. Raises ArgumentError.
    """
    for name, address in (("usdc", usdc), ("owner", owner)):
        rule_of("address", "bytes").check(name, address)
    rule_of("micro_usdc", "int").check("micro_usdc", micro_usdc)
    allow = _encoded("approve(address,uint256)", vault.address, micro_usdc)
    pay = _encoded("deposit(address,uint64)", owner, micro_usdc)
    return Call(vault.chain_id, usdc, allow), Call(vault.chain_id, vault.address, pay)


def bind_call(vault: VaultRecord, public_key: bytes) -> Call:
    """Return the transaction that binds a key, or an approval's hash, to its sender's account."""
    rule_of("public_key", "bytes").check("public_key", public_key)
    selector = keccak(b"bindKey(bytes32)")[:_SELECTOR_SIZE]
    return Call(vault.chain_id, vault.address, selector + public_key)


def _encoded(function: str, address: bytes, amount: int) -> bytes:
    selector = keccak(function.encode())[:_SELECTOR_SIZE]
    return selector + address.rjust(_WORD, b"\0") + amount.to_bytes(_WORD, "big")
