"""Whether a vault is frozen. That stops an exchange, so one provider's word is not enough."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps, result_of
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.config.chain_providers import company, provider_urls
from quorumbook.contracts.devchain.accounts import DEVELOPMENT_CHAINS


class Freeze(NamedTuple):
    """When a vault was frozen, and when its last batch settled, in seconds since 1970."""

    frozen_at: int
    last_batch_at: int | None
    """None without any batch, and for vaults before version 3."""
    successor: bytes | None = None
    """The vault to which cash moves, if the freeze was a planned end."""


def confirming_urls(urls: Sequence[str], chain_id: int) -> tuple[str, ...]:
    """Return one provider of each company, if there are two. A development chain needs only one."""
    by_company: dict[str, str] = {}
    for url in provider_urls(" ".join(urls)):
        by_company.setdefault(company(url), url)
    are_enough = len(by_company) > 1 or chain_id in DEVELOPMENT_CHAINS
    return tuple(by_company.values()) if are_enough else ()


def read_freeze(vault: bytes, version: int = 1) -> Steps[Freeze | None]:
    """Return None unless the vault is frozen in the newest block. Ask providers that must agree."""
    if not (frozen_at := (yield from _read(vault, "frozenAt"))):
        return None
    contract, last_batch_at, successor = contract_of(version), 0, b""
    if contract.has_root:
        last_batch_at = yield from _read(vault, "lastBatchAt", contract.number)
    if contract.moves_balances:
        successor = bytes.fromhex((yield from _read(vault, "successor", contract.number))[2:])
    return Freeze(frozen_at, last_batch_at or None, successor if any(successor) else None)


def _read(vault: bytes, function: str, version: int = 1) -> Steps[Any]:
    interface = vault_interface(version)
    call = {"to": "0x" + vault.hex(), "data": "0x" + interface.call(function).hex()}
    (answer,) = yield [("eth_call", [call, "latest"])]
    return interface.result(function, bytes.fromhex(result_of(answer)[2:]))[0]
