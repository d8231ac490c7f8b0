"""Takes back what batches have done that the exchange did not make."""

from collections import Counter
from collections.abc import Mapping, Sequence
from copy import deepcopy
from typing import Final

import msgspec

from quorumbook.cluster.settlement.chain.typed_data import batch_digest
from quorumbook.cluster.settlement.chain.vault_chain import (
    EXIT_REQUESTED,
    RETURNED,
    Chain,
    Entry,
    Header,
    RefusedError,
    SettledPart,
)
from quorumbook.cluster.settlement.chain.vault_reader import VaultReader
from quorumbook.cluster.settlement.chain.vault_wallet import VaultWallet
from quorumbook.cluster.settlement.chain.withdrawal_queue import cancelled, queued, queued_after
from quorumbook.cluster.settlement.commands.exits import LEFT
from quorumbook.cluster.settlement.commands.multisig_message import (
    MessageFileError,
    MessageSeries,
    MultisigMessage,
    from_hex,
    quorum,
)
from quorumbook.cluster.settlement.ledger.batch_parts import divide, estimated_gas
from quorumbook.cluster.settlement.ledger.history import (
    complete,
    new_ledger,
    next_entries,
    settled_batches,
    settled_parts,
)
from quorumbook.cluster.settlement.ledger.ledger import Ledger
from quorumbook.cluster.settlement.ledger.payload import Payload, read, write
from quorumbook.cluster.settlement.ledger.restoring import PricesNeededError, Restoration, listed

GAS_MAX: Final = 8_000_000
"""Of one batch: a quarter of what Arbitrum allows for a transaction."""
_UNDIVIDED_GAS_MAX: Final = 24_000_000
"""Of a change that cannot be divided. Within it, a batch also has few enough bytes."""


class SignedBatch(MultisigMessage, frozen=True, forbid_unknown_fields=True):
    """A batch that operators make by themselves."""

    header: Header
    payload: bytes

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        return batch_digest(self.domain, self.header, self.payload)


class Undo(MessageSeries, frozen=True, forbid_unknown_fields=True):
    """Batches that restore the balances after an earlier one."""

    after: int
    """The last batch that the exchange has made."""
    lost: int
    """What was paid out and is missing, in micro-USDC. All owners share it."""
    batches: tuple[tuple[Header, bytes], ...]

    @property
    def inbox(self) -> int:
        """Return the last entry of the vault's inbox that the batches take into account."""
        return self.batches[0][0].inbox_cursor

    @property
    def messages(self) -> Sequence[SignedBatch]:
        """Return the batches in order."""
        return [
            SignedBatch(self.chain_id, self.vault, header, payload)
            for header, payload in self.batches
        ]


def give_back(own: VaultWallet) -> int:
    """Return cancelled withdrawals to their owners' cash; return how many these were."""
    numbers = cancelled(own)
    found = [one for one in queued(own) if one.number in numbers]
    for one in found:
        own.transact("returnWithdrawal", one.number)
    return len(found)


def prepare(
    vault: VaultReader,
    after: int,
    first_block: int,
    *,
    prices: Mapping[int, int],
    without_queued: bool,
    inbox: int | None = None,
) -> Undo:
    """Return the batches that restore the balances as of batch `after`, to be signed.

    Deposits since then are kept. Owners who have asked for an exit get their withdrawal, so that
    nobody can freeze the vault because of them. Positions in the markets of `prices` become cash.
    `without_queued` counts withdrawals of later batches as paid that are still queued. `inbox` is
    the last entry to take into account, by default the newest. Raises MessageFileError, ChainError.
    """
    waiting = [one.number for one in queued_after(vault, after, first_block)]
    if waiting and not without_queued:
        raise MessageFileError(
            f"later batches have queued {len(waiting)} withdrawals, from {waiting[0]} on: return "
            "them first with `quorumbook settlement guardian return` and `quorumbook settlement "
            "undo return`. With --without-queued, they count as paid"
        )
    # Before the exits are read: each one up to this entry must be among them.
    last_entry = vault.call("progress")[3] if inbox is None else inbox
    _, _, _, count = vault.call("totals")
    accounts = range(1, count + 1)
    told = vault.call_each("accounts", accounts)
    leaving = [
        account
        for account, ((_, exit_at),) in zip(accounts, told, strict=True)
        if exit_at not in {0, LEFT}
    ]
    lost, batches = vault.read_history(
        lambda chain: _undo(chain, after, prices, set(leaving), last_entry), first_block
    )
    return Undo(vault.chain_id, vault.vault, after, lost, batches)


def send(own: VaultWallet, undo: Undo, signatures: Sequence[str]) -> int:
    """Settle the batches that have not settled; return how many these were.

    Any account can send them; it only pays the gas. Raises MessageFileError, RefusedError,
    InsufficientGasFundsError.
    """
    if (undo.chain_id, from_hex(undo.vault)) != (own.chain_id, from_hex(own.vault)):
        raise MessageFileError(f"these batches are for {undo.vault} on chain {undo.chain_id}")
    settled: int = own.call("progress")[0]
    count = 0
    for batch, signed in zip(undo.messages, undo.signed_each(signatures), strict=True):
        if batch.header.sequence > settled:
            together = quorum(own.web3, own.vault, signed)
            own.transact("settle", msgspec.structs.astuple(batch.header), batch.payload, together)
            count += 1
    return count


async def _undo(
    chain: Chain, after: int, prices: Mapping[int, int], leaving: set[int], inbox: int
) -> tuple[int, tuple[tuple[Header, bytes], ...]]:
    progress, ledger = await chain.progress("latest"), await new_ledger(chain)
    later = await _settled(chain, after + 1, progress.sequence)
    later += [read(part.payload) for part in await _parts(chain, progress.sequence + 1)]
    if after > progress.sequence or not later:
        raise MessageFileError(
            f"nothing has settled after batch {after}; the last one is {progress.sequence}"
        )
    entries = await next_entries(chain, ledger, progress.inbox_count)
    _check_inbox(inbox, entries, progress.inbox_cursor)
    # Entries only add cash, and a thief's batch can spend that of entries after its cursor.
    for entry in entries[:inbox]:
        ledger.apply_entry(entry)
    try:
        restoration = Restoration(ledger, await _settled(chain, 1, after), later, prices)
    except RefusedError as error:
        raise MessageFileError(
            f"batches have spent money of inbox entries after {inbox}: choose a higher --inbox"
        ) from error
    leaving -= {entry.account for entry in entries[inbox:] if entry.kind == EXIT_REQUESTED}
    returned = await _returned_after(chain, after, entries)
    try:
        lost, payloads = restoration.changes(returned, leaving)
    except PricesNeededError as error:
        raise MessageFileError(str(error)) from error
    now = restoration.now
    now.sequence, now.log_index = progress.sequence, progress.log_index
    now.last_batch = progress.last_batch
    return lost, _batches(now, payloads)


def _check_inbox(inbox: int, entries: Sequence[Entry], cursor: int) -> None:
    """Check the last entry to take into account. A returned withdrawal must not count as paid."""
    least = max([cursor, *(entry.index for entry in entries if entry.kind == RETURNED)])
    if not least <= inbox <= len(entries):
        raise MessageFileError(f"--inbox must be from {least} to {len(entries)}")


async def _parts(chain: Chain, sequence: int) -> list[SettledPart]:
    return await settled_parts(chain, await chain.part_numbers(sequence))


async def _settled(chain: Chain, first: int, last: int) -> list[Payload]:
    """Return what the vault has applied for some batches: their parts, themselves, or both."""
    payloads = []
    async for batch in settled_batches(chain, first, last):
        parts = await _parts(chain, batch.header.sequence)
        payloads += [read(part.payload) for part in parts]
        if not (parts and parts[-1].is_last and parts[-1].batch == batch.digest):
            payloads.append(read(batch.payload))
    return payloads


async def _returned_after(chain: Chain, after: int, entries: Sequence[Entry]) -> Counter[int]:
    """Return the withdrawals that went back into cash after a batch, by account."""
    cursor = 0
    async for batch in settled_batches(chain, max(after, 1), after):
        cursor = batch.header.inbox_cursor
    returned: Counter[int] = Counter()
    for entry in entries[cursor:]:
        if entry.kind == RETURNED:
            returned[entry.account] += int.from_bytes(entry.value, "big")
    return returned


def _batches(ledger: Ledger, payloads: Sequence[Payload]) -> tuple[tuple[Header, bytes], ...]:
    """Return batches that each fit into a transaction, at least one, and follow the ledger."""
    trial = deepcopy(ledger)
    parts = [part for payload in payloads for part in divide(trial, payload, GAS_MAX)]
    large = [part for part in parts if estimated_gas(part) > _UNDIVIDED_GAS_MAX]
    if large:
        markets = (one.market for part in large for pool in part.moved for one in pool.markets)
        raise MessageFileError(
            "too many positions have changed in these markets to bring them back in one "
            f"transaction. They become cash at prices that you name with --price: {listed(markets)}"
        )
    batches = []
    for part in parts or [Payload()]:
        header = Header(
            sequence=ledger.sequence + 1,
            log_index=ledger.log_index,
            inbox_cursor=ledger.inbox_count,
            inbox_hash=ledger.inbox_hash,
            previous=ledger.last_batch,
            state_digest=bytes(32),
            liabilities_root=bytes(32),
        )
        content = write(part)
        batches.append((complete(ledger, header, content), content))
    return tuple(batches)
