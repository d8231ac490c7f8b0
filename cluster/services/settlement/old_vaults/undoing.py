"""Prepares the batches that take back a theft from a vault of version 1 or 2."""

from collections.abc import Sequence
from copy import deepcopy
from typing import Final

from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.vault_chain import (
    EXIT_REQUESTED,
    RETURNED,
    Chain,
    Entry,
    Header,
    RefusedError,
)
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_versions import LEFT
from quorumbook.cluster.runtime.chain.withdrawal_queue import queued_after
from quorumbook.cluster.services.settlement.ledger.history import (
    applied_payloads,
    applied_since,
    complete,
    new_ledger,
    next_entries,
    settled_batches,
)
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import divide, estimated_gas
from quorumbook.cluster.services.settlement.old_vaults.restoring import (
    PricesNeededError,
    Restoration,
    listed,
)
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
)
from quorumbook.cluster.services.settlement.procedures.undoing import (
    Choices,
    Deposit,
    Undo,
    check_returned,
    listed_deposits,
)
from quorumbook.cluster.services.settlement.published.credits import credits_of

GAS_MAX: Final = 8_000_000
"""Of one batch: a quarter of what Arbitrum allows for a transaction."""
_UNDIVIDED_GAS_MAX: Final = 24_000_000
"""Of a change that cannot be divided. Within it, a batch also has few enough bytes."""


def prepare(
    vault: VaultReader, choices: Choices, first_block: int, calls: tuple[bytes, ...] = ()
) -> tuple[Undo, list[Deposit]]:
    """Return the batches that restore the balances as of a correct batch, and the later deposits.

    These deposits are kept, unless they are excluded. Owners who have asked for an exit get their
    withdrawal, so that nobody can freeze the vault because of them. `calls` is the calldata of
    batches that the chain node does not show. Raises MessageFileError, ChainError.
    """
    waiting = [one.number for one in queued_after(vault, choices.after, first_block)]
    check_returned(waiting, choices)
    # Before the exits are read: each one up to this entry must be among them.
    last_entry = vault.call("progress")[3] if choices.inbox is None else choices.inbox
    _, _, _, count = vault.call("totals")
    accounts = range(1, count + 1)
    records = vault.call_each("accounts", accounts)
    leaving = {
        account
        for account, ((_, exit_at),) in zip(accounts, records, strict=True)
        if exit_at not in {0, LEFT}
    }
    lost, batches, deposits = vault.read_history(
        lambda chain: _undo(chain, choices, leaving, last_entry), first_block, calls
    )
    excluded = tuple(one.entry for one in deposits if one.excluded)
    return Undo(vault.chain_id, vault.vault, choices.after, lost, batches, excluded), deposits


async def _undo(
    chain: Chain, choices: Choices, leaving: set[int], inbox: int
) -> tuple[int, tuple[tuple[Header, bytes], ...], list[Deposit]]:
    after = choices.after
    progress, ledger = await chain.progress("latest"), await new_ledger(chain)
    later = [one async for one in applied_since(chain, after, progress.sequence)]
    if after > progress.sequence or not later:
        raise MessageFileError(
            f"nothing has settled after batch {after}; the last one is {progress.sequence}"
        )
    entries = await next_entries(chain, ledger, progress.inbox_count)
    _check_inbox(inbox, entries, progress.inbox_cursor)
    # Entries only add cash, and a thief's batch can spend that of entries after its cursor.
    for entry in entries[:inbox]:
        ledger.apply_entry(entry)
    cursor = await _inbox_cursor(chain, after)
    deposits = listed_deposits(entries[cursor:inbox], choices.excluded)
    correct = [one async for one in applied_payloads(chain, 1, after)]
    try:
        restoration = Restoration(ledger, correct, later, choices.prices)
    except RefusedError as error:
        raise MessageFileError(
            f"batches have spent money of inbox entries after {inbox}: choose a higher --inbox"
        ) from error
    leaving -= {entry.account for entry in entries[inbox:] if entry.kind == EXIT_REQUESTED}
    returned = credits_of(entry for entry in entries[cursor:] if entry.kind == RETURNED)
    excluded = credits_of(entries[one.entry - 1] for one in deposits if one.excluded)
    try:
        lost, payloads = restoration.changes(returned, leaving, excluded)
    except PricesNeededError as error:
        raise MessageFileError(str(error)) from error
    now = restoration.now
    now.sequence, now.log_index = progress.sequence, progress.log_index
    now.last_batch = progress.last_batch
    return lost, _batches(now, payloads), deposits


def _check_inbox(inbox: int, entries: Sequence[Entry], cursor: int) -> None:
    """Check the last entry to take into account. A returned withdrawal must not count as paid."""
    least = max([cursor, *(entry.index for entry in entries if entry.kind == RETURNED)])
    if not least <= inbox <= len(entries):
        raise MessageFileError(f"--inbox must be from {least} to {len(entries)}")


async def _inbox_cursor(chain: Chain, sequence: int) -> int:
    """Return the last inbox entry that a batch includes; 0 before the first batch."""
    async for batch in settled_batches(chain, max(sequence, 1), sequence):
        return batch.header.inbox_cursor
    return 0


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
