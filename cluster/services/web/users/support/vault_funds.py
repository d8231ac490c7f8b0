"""Reads from the chain where an owner's USDC are at the vault."""

from typing import Final

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.vault_events import VaultEvent, find_events
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued, WithdrawalReader
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.exchange.venue.stray_transfers import find_stray
from quorumbook.cluster.services.web.users.support.transfers import AtVault, Transfer, VaultEntry

_ENTRY_KINDS: Final = {1: "deposit", 4: "returned withdrawal"}
"""Entries of the vault's inbox that bring cash."""


async def read_vault(
    chain: Chain, vault: VaultRecord, address: bytes, warnings: list[str]
) -> AtVault:
    """Return a wallet's money at the vault. Whatever could not be seen is added to `warnings`."""
    try:
        return await _read_vault(chain, vault, address, warnings)
    except ChainError as error:
        warnings.append(f"money at the vault is not shown: {error}")
        return AtVault()


async def _read_vault(
    chain: Chain, vault: VaultRecord, address: bytes, warnings: list[str]
) -> AtVault:
    interface = vault_interface()
    questions = [interface.call("accountOf", address), interface.call("paused")]
    holder, is_paused = (
        int.from_bytes(one, "big") for one in await chain.call(vault.address, questions)
    )
    place, token = "0x" + vault.address.hex(), await chain.usdc(vault.address)
    balance_of = Interface("MockUsdc").call("balanceOf", address)
    (balance,) = await chain.call(bytes.fromhex(token[2:]), [balance_of])
    in_wallet = int.from_bytes(balance, "big")
    strays = await chain.run(find_stray(token, place, address))
    if strays.first_block:
        warnings.append(
            "USDC that were sent straight to the vault were searched only from block "
            f"{strays.first_block} on. For a deposit that is missing for longer, look at the "
            "wallet's transfers in a block explorer"
        )
    for name, amount in strays.transfers:
        warnings.append(
            f"{usdc(amount)} USDC were sent straight to the vault, in {name}. That is not a "
            "deposit: the money is lost, because nobody can credit or return it"
        )
    if not holder:
        return AtVault(in_wallet)
    block = await chain.ask("eth_blockNumber")
    blocks, reader = range(int(block, 16) + 1), WithdrawalReader(place, vault.version, block)
    entries, first = await chain.run(find_events(place, ["Entered"], [None, None, holder], blocks))
    names = ["WithdrawalQueued", "WithdrawalPaid"]
    events, _ = await chain.run(find_events(place, names, [None, holder], blocks))
    batch, _, _ = await chain.run(reader.totals())
    queue = await chain.run(reader.waiting(holder))
    if first:
        warnings.append(f"the chain's node has searched only from block {first} on")
    if is_paused:
        warnings.append("the guardian has paused the vault: it pays nothing now")
    cancelled = await _cancelled(chain, vault)
    paid = [
        Transfer("withdrawal", one.fields[1], "paid", False, one.transaction)  # noqa: FBT003
        for one in events
        if one.name == "WithdrawalPaid"
    ]
    queued_in = {one.number: one.transaction for one in events if one.name == "WithdrawalQueued"}
    waiting = [_waiting(one, queued_in.get(one.number), cancelled, blocks[-1]) for one in queue]
    with_cash = tuple(_entry(one) for one in entries if one.topics[0] in _ENTRY_KINDS)
    return AtVault(in_wallet, holder, batch, with_cash, (*paid, *waiting))


def _entry(event: VaultEvent) -> VaultEntry:
    what, amount = _ENTRY_KINDS[event.topics[0]], int.from_bytes(event.fields[1], "big")
    return VaultEntry(event.number, what, amount, event.transaction)


def _waiting(one: Queued, transaction: str | None, cancelled: range, block: int) -> Transfer:
    unpaid = "payable" if one.is_payable(block) else "queued"
    stage = "cancelled" if one.number in cancelled else unpaid
    return Transfer("withdrawal", one.amount, stage, True, transaction, one.payable_at)  # noqa: FBT003


async def _cancelled(chain: Chain, vault: VaultRecord) -> range:
    if not contract_of(vault.version).cancels_withdrawals:
        return range(0)
    questions = [vault_interface().call(name) for name in ("cancelledAfter", "cancelledUpTo")]
    after, last = (int.from_bytes(one, "big") for one in await chain.call(vault.address, questions))
    return range(after + 1, last + 1)
