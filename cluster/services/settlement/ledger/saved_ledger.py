"""A settler's ledger in a file, so that it need not read years of the chain at each start.

It may be deleted at any time: the chain has all that is in it, and says whether it is right.
"""

from pathlib import Path
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.cluster.runtime.chain.vault_chain import VaultSettings
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.services.settlement.ledger.ledger import Contents, Ledger

_SEAL_SIZE: Final = 32


class Saved(msgspec.Struct, frozen=True, array_like=True):
    """A ledger after a batch, and its position in the inbox."""

    domain: bytes
    sequence: int
    log_index: int
    inbox_cursor: int
    inbox_hash: bytes
    last_batch: bytes
    owners: list[bytes]
    contents: Contents


def save(ledger: Ledger, file: Path) -> None:
    """Write a ledger that has no entries after its last batch. Raises OSError."""
    assert ledger.inbox_count == ledger.inbox_cursor
    content = msgspec.msgpack.encode(
        Saved(
            domain=ledger.domain,
            sequence=ledger.sequence,
            log_index=ledger.log_index,
            inbox_cursor=ledger.inbox_cursor,
            inbox_hash=ledger.inbox_hash,
            last_batch=ledger.last_batch,
            owners=ledger.owners,
            contents=ledger.contents(),
        )
    )
    replace(file, blake3(content).digest() + content)


def load(terms: VaultSettings, file: Path) -> Ledger | None:
    """Return the ledger in a file; None if it is missing, incomplete, or of another vault.

    The caller must check whether the vault has settled its last batch.
    """
    try:
        sealed = file.read_bytes()
    except FileNotFoundError:
        return None
    seal, content = sealed[:_SEAL_SIZE], sealed[_SEAL_SIZE:]
    if blake3(content).digest() != seal:
        return None
    try:
        saved = msgspec.msgpack.decode(content, type=Saved)
    except msgspec.ValidationError:
        return None  # of another version
    ledger = Ledger.of(terms)
    if saved.domain != ledger.domain:
        return None
    ledger.sequence, ledger.log_index = saved.sequence, saved.log_index
    ledger.inbox_cursor = ledger.inbox_count = saved.inbox_cursor
    ledger.inbox = {saved.inbox_cursor: saved.inbox_hash}
    ledger.last_batch = saved.last_batch
    for owner in saved.owners:
        ledger.open(owner)
    ledger.restore(saved.contents)
    return ledger
