"""Making the vault's ledger anew from the chain: its inbox, and the batches that it has settled."""

from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from typing import Final

from quorumbook.cluster.runtime.chain.payload import Payload, read
from quorumbook.cluster.runtime.chain.vault_chain import (
    Batch,
    Chain,
    ChainError,
    Entry,
    Header,
    RefusedError,
    SettledPart,
)
from quorumbook.cluster.services.settlement.alarms import (
    BatchRefusedAlarm,
    OtherBatchAlarm,
    OtherHistoryAlarm,
)
from quorumbook.cluster.services.settlement.ledger.ledger import EntryError, Ledger
from quorumbook.cluster.services.settlement.old_vaults.restoring import settle_and_redeem

ENTRIES_AT_ONCE: Final = 1_000
BATCHES_AT_ONCE: Final = 100


async def new_ledger(chain: Chain) -> Ledger:
    """Return the ledger of a vault to which nothing has happened yet."""
    return Ledger.of(await chain.terms())


async def settled_ledger(chain: Chain) -> Ledger:
    """Return the vault's ledger after its last batch."""
    last = (await chain.progress("latest")).sequence
    return await advanced(chain, await new_ledger(chain), last)


async def advanced(chain: Chain, ledger: Ledger, last: int) -> Ledger:
    """Return the ledger after batch `last`, also if earlier batches are not the exchange's.

    `ledger` is that of an earlier batch, and must not be used afterwards. Raises ChainError, and
    OtherBatchAlarm if the last batch does not commit to the balances.
    """
    try:
        await take_settled(chain, ledger, last)
    except OtherBatchAlarm:
        with suppress(RefusedError):
            if found := await _after_foreign_batches(chain, last):
                return found
        raise
    return ledger


async def _after_foreign_batches(chain: Chain, last: int) -> Ledger | None:
    """Return the ledger as `undo` calculates it, or None if the last batch has another root.

    The vault accepts more than the exchange makes: any root, parts that differ from their batch,
    and batches that spend newer deposits or redeemed positions.
    """
    (batch,), ledger = await _next_batches(chain, last, last), await new_ledger(chain)
    header = batch.header
    await take_entries(chain, ledger, header.inbox_cursor, header.inbox_hash)
    async for payload in applied_payloads(chain, 1, last):
        settle_and_redeem(ledger, payload)
    ledger.sequence, ledger.log_index = header.sequence, header.log_index
    ledger.inbox_cursor, ledger.last_batch = header.inbox_cursor, batch.digest
    return ledger if ledger.liabilities().root == header.liabilities_root else None


async def settled_batches(chain: Chain, first: int, last: int) -> AsyncIterator[Batch]:
    """Yield batches that the vault has settled, in order. Raises ChainError if one is missing."""
    while first <= last:
        batches = await _next_batches(chain, first, last)
        for batch in batches:
            yield batch
        first += len(batches)


async def settled_parts(chain: Chain, numbers: range) -> list[SettledPart]:
    """Return parts that the vault has settled, in order. Raises ChainError if one is missing."""
    parts: list[SettledPart] = []
    while missing := numbers[len(parts) :]:
        more = await chain.parts(missing[0], missing[-1])
        if not more:
            raise ChainError(f"the chain does not show part {missing[0]}, which is settled")
        parts += more
    return parts


async def applied_payloads(chain: Chain, first: int, last: int) -> AsyncIterator[Payload]:
    """Yield what the vault has applied for some batches: their parts, themselves, or both.

    The vault never reads the payload of a batch whose parts are complete, so it may be anything.
    Raises ChainError.
    """
    async for batch in settled_batches(chain, first, last):
        parts = await settled_parts(chain, await chain.part_numbers(batch.header.sequence))
        for part in parts:
            yield read(part.payload)
        if not (parts and parts[-1].is_last and parts[-1].batch == batch.digest):
            yield read(batch.payload)


async def applied_since(chain: Chain, after: int, last: int) -> AsyncIterator[Payload]:
    """Yield the same for the batches from `after` + 1 to the `last` one, and parts of the next."""
    async for payload in applied_payloads(chain, after + 1, last):
        yield payload
    for part in await settled_parts(chain, await chain.part_numbers(last + 1)):
        yield read(part.payload)


async def take_settled(chain: Chain, ledger: Ledger, last: int) -> None:
    """Apply the batches up to `last`, as the vault has settled them.

    Raises ChainError while the chain does not show them, OtherBatchAlarm if one does not match its
    digest.
    """
    while ledger.sequence < last:
        batches = await _next_batches(chain, ledger.sequence + 1, last)
        for batch in batches:
            await take_entries(chain, ledger, batch.header.inbox_cursor, batch.header.inbox_hash)
            _settle(ledger, batch)
        # The root covers all cash, so that of the last one will do: it is most of the work.
        last_header = batches[-1].header
        if ledger.liabilities().root != last_header.liabilities_root:
            raise OtherBatchAlarm(last_header.sequence, None, batches[-1].digest)
        ledger.forget_entries()


async def _next_batches(chain: Chain, first: int, last: int) -> list[Batch]:
    """Return settled batches from the first on, as many as the chain returns at once."""
    batches = await chain.batches(first, min(last, first + BATCHES_AT_ONCE - 1))
    if not batches:
        raise ChainError(f"the chain does not show batch {first}, which is settled")
    return batches


def _settle(ledger: Ledger, batch: Batch) -> None:
    sequence = batch.header.sequence
    try:
        digest = ledger.settle(batch.header, batch.payload)
    except RefusedError as error:
        # The vault has accepted it, so this ledger differs from the vault's since an earlier batch.
        raise OtherBatchAlarm(sequence, None, batch.digest) from error
    if digest != batch.digest:
        raise OtherBatchAlarm(sequence, digest, batch.digest)


async def take_entries(
    chain: Chain,
    ledger: Ledger,
    cursor: int,
    cursor_hash: bytes,
    apply: Callable[[Entry], None] | None = None,
) -> None:
    """Enter the inbox up to a cursor, if the chain has the history that ends with this hash.

    `apply` passes an entry to the ledger, for callers that must see it too.

    Raises ChainError while the chain does not show them, OtherHistoryAlarm if they are others:
    then nothing was entered, and the ledger is as good as before.
    """
    entries = await next_entries(chain, ledger, cursor)
    if entries and entries[-1].hash != cursor_hash:
        raise OtherHistoryAlarm(cursor)
    for entry in entries:
        try:
            (apply or ledger.apply_entry)(entry)
        except (EntryError, RefusedError) as error:  # or an amount that nobody can have
            raise OtherHistoryAlarm(entry.index) from error
    if ledger.inbox[cursor] != cursor_hash:
        raise OtherHistoryAlarm(cursor)


async def next_entries(chain: Chain, ledger: Ledger, last: int) -> list[Entry]:
    """Return the entries that a ledger lacks up to `last`, with as many requests as needed.

    Raises ChainError while the chain does not show them.
    """
    entries: list[Entry] = []
    while (first := ledger.inbox_count + len(entries) + 1) <= last:
        more = await chain.entries(first, min(last, first + ENTRIES_AT_ONCE - 1))
        if not more:
            raise ChainError(f"the chain does not show entry {first} yet, which others saw")
        entries += more
    return entries


def complete(ledger: Ledger, header: Header, payload: bytes) -> Header:
    """Settle a batch, and return its header with the liabilities root. Raises BatchRefusedAlarm."""
    try:
        return ledger.complete(header, payload)
    except RefusedError as error:
        raise BatchRefusedAlarm(header.sequence, error.name) from error
