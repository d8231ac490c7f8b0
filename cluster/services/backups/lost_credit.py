"""Finds in the backups the first credit of a deposit that the chain has removed."""

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.replaying import Start, Tell, entries_after, newest_start
from quorumbook.cluster.services.backups.store import Store
from quorumbook.node.audit.past_state import PastState

IsOnChain = Callable[[int, bytes], bool]
"""Gets the index and the hash of an inbox entry."""


class LostCredit(NamedTuple):
    """The log entry with the first lost credit."""

    log_index: int
    stamp_ns: int
    posted: int
    """The last batch that counted as posted before it."""
    valid_batch: int
    """A batch that the same log entry sealed before the credit, so that it can settle; or 0."""


def first_lost_credit(
    store: Store, scratch: Path, tell: Tell, warn: Tell, is_on_chain: IsOnChain
) -> LostCredit:
    """Replay the log until its inbox leaves the chain's. Raises StoreError."""
    start = _start_before(store, scratch, tell, warn, is_on_chain)
    state = start.state
    for entry in entries_after(store, start, tell, warn):
        sealed, posted = (state.vault.sequence, state.vault.posted) if state.vault else (0, 0)
        state.apply(entry)
        if state.vault and not _agrees(state, is_on_chain):
            batch = state.vault.batches.get(sealed + 1)
            is_valid = batch is not None and is_on_chain(batch.inbox_cursor, batch.inbox_hash)
            return LostCredit(entry.index, state.stamp_ns, posted, sealed + 1 if is_valid else 0)
    raise StoreError(
        f"the log in {store.address} ends at index {state.index}, before the lost deposit. Check "
        "that these are the current backups, wait for `backup run`, and repeat this command"
    )


def _start_before(
    store: Store, scratch: Path, tell: Tell, warn: Tell, is_on_chain: IsOnChain
) -> Start:
    index = None
    while start := newest_start(store, scratch, tell, warn, index=index, time_ns=None):
        if _agrees(start.state, is_on_chain):
            return start
        index = start.state.index - 1
    raise StoreError(f"all backups in {store.address} are newer than the lost deposit")


def _agrees(state: PastState, is_on_chain: IsOnChain) -> bool:
    return state.vault is None or is_on_chain(state.vault.inbox_cursor, state.vault.inbox_hash)
