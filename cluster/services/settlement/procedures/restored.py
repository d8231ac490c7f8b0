"""Whether a restored exchange has every batch of its vault, so that it can settle again."""

import math
from typing import Final, NamedTuple, Protocol

from quorumbook.client.record_types.vault_records import VaultRecord, WholeBatch
from quorumbook.cluster.runtime.chain.vault_chain import Chain, ChainError
from quorumbook.cluster.services.settlement.alarms import FrozenAlarm
from quorumbook.cluster.services.settlement.settler.verifier import check_vault

_CLOCKS_DIFFER_S: Final = 60


class SealedBatches(Protocol):
    """The batches of an exchange. Every call may raise ClientError."""

    async def state(self) -> VaultRecord | None:
        """Return the state of the vault; None if there is none."""

    async def batch(self, sequence: int) -> WholeBatch | None:
        """Return a batch; None when it is not there."""


class UnknownBatch(NamedTuple):
    """The vault's last batch, which the exchange has not sealed."""

    sequence: int
    last_sealed: int

    def __str__(self) -> str:
        """Return both numbers in a sentence."""
        if self.sequence > self.last_sealed:
            return f"the vault has batch {self.sequence}, and the exchange only {self.last_sealed}"
        return f"the vault has another batch {self.sequence} than the exchange"


async def unknown_batch(
    chain: Chain, exchange: SealedBatches, restored_at: float = math.inf
) -> UnknownBatch | None:
    """Return the vault's last batch unless it is the exchange's. Raises ChainError, ClientError.

    A batch names the digest of the whole log before it, so the last one stands for all. Whether its
    balances follow from that log is for the settlers to check. Parts of the next batch are the
    exchange's only if it had sealed that batch by the log index `restored_at`.
    """
    sequence = (await chain.progress("latest")).sequence  # First: the exchange is not behind it.
    has_parts = bool(await chain.part_numbers(sequence + 1))  # Only version 2 of the vault can.
    state = await exchange.state()
    if state is not None and has_parts:
        begun = await exchange.batch(sequence + 1)
        if begun is None or begun.record.log_index > restored_at:
            return UnknownBatch(sequence + 1, state.sequence)
    if state is None or sequence == 0:
        return None
    own = await exchange.batch(sequence)
    if own is None:  # Or it is deleted, because a later one of this exchange is final.
        return UnknownBatch(sequence, state.sequence) if sequence > state.sequence else None
    found = await chain.batches(sequence, sequence)
    if not found:
        raise ChainError(f"the chain no longer shows batch {sequence}; try again")
    header, record = found[0].header, own.record
    is_same = (header.log_index, header.state_digest) == (record.log_index, record.state_digest)
    return None if is_same else UnknownBatch(sequence, state.sequence)


def require_current(block_time: int, restored_ns: int) -> None:
    """Raise ChainError if a node's newest block is older than a restore: it may lack batches."""
    age = restored_ns // 10**9 - block_time
    if age > _CLOCKS_DIFFER_S:
        raise ChainError(
            f"the chain node's newest block is {age} s older than the restore: it is behind, or "
            "the clock was wrong at the restore"
        )


async def compare_with_vault(
    chain: Chain, exchange: SealedBatches, restored_at: float = math.inf
) -> UnknownBatch | None:
    """Return what `unknown_batch` does, from a chain node that is current enough to tell.

    Raises Alarm for another vault or a frozen one, ChainError, ClientError.
    """
    state = await exchange.state()
    if state is None:
        return None
    check_vault(state, await chain.terms())
    progress = await chain.progress("latest")
    if progress.frozen:
        raise FrozenAlarm
    if progress.sequence < state.posted or progress.inbox_count < state.inbox_cursor:
        raise ChainError(
            f"the chain node shows batch {progress.sequence} and {progress.inbox_count} entries, "
            f"but settlers have seen batch {state.posted} and {state.inbox_cursor}: it is behind"
        )
    return await unknown_batch(chain, exchange, restored_at)
