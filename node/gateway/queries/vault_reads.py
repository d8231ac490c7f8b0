"""Answers about the vault: what it has, what waits for it, and what replicas say of it."""

from collections.abc import Iterable, Sequence
from typing import Final

from quorumbook.node.domain import vault_records
from quorumbook.node.domain.records import PAGE_SHIFT, PAGE_SLOTS
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.records.pages import PageTable, Record
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_batch import Pieces
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.protocol import messages

SUBJECTS: Final = frozenset({*range(messages.VAULT, messages.REPLICAS + 1), messages.PIECE})
_MOST_PAGES: Final = 1_024
"""Pages of position changes that one answer reads."""


def find_of_vault(
    state: State, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return the records that a query about the vault asks for.

    None if the subject does not exist.
    """
    vault = state.vault
    if vault is None or cursor < 0:
        return None
    if subject == messages.VAULT:
        return QueryResult(vault_records.VAULT_SIZE, 1, record_bytes(vault), 0)
    if subject == messages.BATCH:
        return _batch(vault, identifier)
    if subject == messages.PIECE:
        return _piece(vault, identifier, number)
    if subject == messages.LANES:
        return _lanes(vault.lane_pages, vault.lanes_made, cursor, most_bytes)
    if subject == messages.HOLDERS:
        return _holder_of(state, number) if number else _holders(vault, cursor, most_bytes)
    if subject == messages.BATCHES:
        return _batches(vault, cursor, most_bytes)
    if subject == messages.SIGHTINGS:
        witness = vault.witnesses.get(number)
        sightings = {} if witness is None else witness.entries
        return _found(
            vault_records.SIGHTING_SIZE, [sightings[index] for index in sorted(sightings)], 0
        )
    witnesses = vault.witnesses
    return _found(vault_records.REPLICA_SIZE, [witnesses[key] for key in sorted(witnesses)], 0)


def _found(size: int, chosen: Sequence[Record], cursor: int) -> QueryResult:
    return QueryResult(size, len(chosen), _joined(chosen), cursor)


def _joined(chosen: Iterable[Record]) -> bytes:
    return b"".join(record_bytes(record) for record in chosen)


def _holder_of(state: State, number: int) -> QueryResult:
    """Return the vault account of one account, if it has one."""
    account = state.account(number)
    own = None if account is None else account.vault_account
    return _found(vault_records.HOLDER_SIZE, [] if own is None else [own], 0)


def _holders(vault: Vault, cursor: int, most_bytes: int) -> QueryResult:
    chosen = vault.accounts[cursor + 1 : cursor + 1 + most_bytes // vault_records.HOLDER_SIZE]
    after = cursor + len(chosen)
    holders = [holder for holder in chosen if holder is not None]
    more = after + 1 < len(vault.accounts)
    return _found(vault_records.HOLDER_SIZE, holders, after if more else 0)


def _batch(vault: Vault, sequence: int) -> QueryResult | None:
    """Return one record: the batch, its signatures, and its payload."""
    batch = vault.batches.get(sequence)
    if batch is None:
        return None
    whole = record_bytes(batch) + _joined(batch.signatures) + batch.payload.payload
    return QueryResult(len(whole), 1, whole, 0)


def _piece(vault: Vault, sequence: int, index: int) -> QueryResult | None:
    """Return one record: the pieces of a batch, also of the open one, and one that is stored."""
    if sequence not in vault.batches and sequence not in vault.pieces:
        return None
    pieces = vault.pieces.get(sequence) or Pieces(sequence)
    whole = record_bytes(pieces)
    if 0 <= index < len(pieces.stored):
        whole += pieces.stored[index].payload()
    return QueryResult(len(whole), 1, whole, 0)


def _batches(vault: Vault, cursor: int, most_bytes: int) -> QueryResult:
    first = max(cursor + 1, vault.oldest)
    after = min(first + most_bytes // vault_records.BATCH_SIZE, vault.sequence + 1)
    chosen = [vault.batches[sequence] for sequence in range(first, after)]
    return _found(vault_records.BATCH_SIZE, chosen, after - 1 if after <= vault.sequence else 0)


def _lanes(table: PageTable, made: int, cursor: int, most_bytes: int) -> QueryResult:
    """Return position changes with numbers above `cursor`, in whole pages.

    Many old ones are deleted.
    """
    most = max(most_bytes // vault_records.LANE_SIZE, PAGE_SLOTS)  # Rounds down: whole records.
    place, last = (cursor + 1) >> PAGE_SHIFT, made >> PAGE_SHIFT
    end = min(place + _MOST_PAGES, last + 1)
    chosen: list[Record] = []
    while place < end and len(chosen) + PAGE_SLOTS <= most:
        page = table.page(place)
        if page is not None:
            chosen.extend(record for record in page.records if record is not None)
        place += 1
    return _found(
        vault_records.LANE_SIZE, chosen, (place << PAGE_SHIFT) - 1 if place <= last else 0
    )
