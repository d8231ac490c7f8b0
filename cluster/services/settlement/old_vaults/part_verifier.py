"""Compares the parts in which the vault has settled batches with the batches of this node.

The vault takes a quorum's word that parts belong to a batch. Afterwards its last digest is that of
the batch, whatever the parts did. So digests alone do not show a theft in parts.
"""

from typing import Final

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.payload import Payload, read
from quorumbook.cluster.runtime.chain.vault_chain import Chain, ChainError, Depth, Progress
from quorumbook.cluster.services.settlement.alarms import BatchInPartsAlarm, ForeignPartsAlarm
from quorumbook.cluster.services.settlement.ledger.history import settled_parts
from quorumbook.cluster.services.settlement.old_vaults.remainder import NotInBatchError, remainder
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import Verifier

_BEFORE_FIRST_BATCH: Final = bytes(32)


class PartVerifier:
    """Checks each batch for parts when it settles, and again when it is final."""

    def __init__(self, chain: Chain, exchange: VenueClient, verifier: Verifier) -> None:
        """Compare with the batches that `verifier` has verified."""
        self._chain: Final = chain
        self._exchange: Final = exchange
        self._verifier: Final = verifier
        self._checked: Final[dict[Depth, int]] = {"latest": 0, "finalized": 0}

    async def check_next(self, progress: Progress) -> Payload | None:
        """Return what is left of the vault's next batch; None if no part of it has settled.

        Raises Alarm, ChainError, ClientError.
        """
        own = self._verifier.verified.get(progress.sequence)
        if progress.last_batch == (own.digest if own else _BEFORE_FIRST_BATCH):
            return None
        return await self._check(progress.sequence + 1)

    async def check_settled(self, state: VaultRecord, seen: dict[Depth, Progress]) -> None:
        """Check the batches that have settled since the last call, as far as the node has them.

        Raises Alarm, ChainError, ClientError.
        """
        for depth, checked in self._checked.items():
            last = min(seen[depth].sequence, state.sequence)
            for sequence in range(max(checked, state.final) + 1, last + 1):
                await self._check(sequence)
                self._checked[depth] = sequence
            self._checked[depth] = last  # Also lower, if the chain has dropped batches.

    async def _check(self, sequence: int) -> Payload | None:
        """Return what is left of a batch after its parts; None if it has none."""
        numbers = await self._chain.part_numbers(sequence)
        if not numbers:
            return None
        own = self._verifier.verified.get(sequence)
        batch = await self._exchange.batch(sequence) if own else None
        if own is None or batch is None:
            if sequence > await self._exchange.last_sealed_batch():
                raise ForeignPartsAlarm(sequence, "it has not sealed that batch")
            raise BatchInPartsAlarm(sequence, "this settler has not verified that batch yet")
        try:
            parts = await settled_parts(self._chain, numbers)
        except ChainError as error:
            raise BatchInPartsAlarm(sequence, f"they cannot be read: {error}") from error
        if parts[0].previous != own.header.previous:
            raise ForeignPartsAlarm(sequence, "they follow another batch")
        if any(part.batch != own.digest for part in parts):
            raise ForeignPartsAlarm(sequence, "they name another batch")
        try:
            left = remainder(read(batch.payload), [read(part.payload) for part in parts])
        except NotInBatchError as error:
            raise ForeignPartsAlarm(sequence, f"they have {error}") from error
        if parts[-1].is_last and left != Payload():
            raise ForeignPartsAlarm(sequence, "they do not add up to the batch")
        return left
