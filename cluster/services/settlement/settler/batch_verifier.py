"""Whether a batch of this node is one that a vault of version 1 or 2 takes, and its digest."""

from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.vault_chain import Chain, Progress
from quorumbook.cluster.services.settlement.alarms import OtherBatchAlarm, OtherHistoryAlarm
from quorumbook.cluster.services.settlement.ledger.history import (
    complete,
    take_entries,
    take_settled,
)
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.saved_ledger import load, save
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import (
    VerifiedBatch,
    check_vault,
    header_of,
)

SAVE_EVERY: Final = 100
"""Batches between two savings of the ledger."""
_log = structlog.get_logger()


class BatchVerifier:
    """Keeps a ledger up to the last batch that this node has sealed.

    It uses the chain and the node alone. Batches that are final and deleted come from the chain,
    all others from the node. Any contradiction raises an alarm, and the ledger is rebuilt.
    """

    def __init__(self, chain: Chain, exchange: VenueClient, file: Path | None = None) -> None:
        """Read entries and old batches from `chain`, new batches from the node.

        The ledger is kept in `file`, if there is one: it saves reading all of the chain's history.
        """
        self._file = file
        self._saved = 0  # the last batch after which the ledger was saved
        self._chain = chain
        self._exchange = exchange
        self.ledger: Ledger | None = None
        self.verified: dict[int, VerifiedBatch] = {}
        """Batches by sequence, from the last that is final."""

    @property
    def sequence(self) -> int:
        """Return the last verified batch."""
        return self.ledger.sequence if self.ledger else 0

    @property
    def owed(self) -> int:
        """Return the cash of all accounts after that batch, in micro-USDC."""
        return self.ledger.totals.cash if self.ledger else 0

    async def follow(self, state: VaultRecord) -> None:
        """Verify the batches that the node has sealed. Raises Alarm, ChainError, ClientError."""
        if await self._is_restored():
            self.ledger = None
            self.verified.clear()
        try:
            ledger = self.ledger or await self._begin(state)
            await take_settled(self._chain, ledger, state.oldest - 1)
            while ledger.sequence < state.sequence and await self._judge_next(ledger):
                pass
        except (OtherHistoryAlarm, OtherBatchAlarm) as alarm:
            # A chain node's errors in new entries do not affect what is known of old ones.
            if isinstance(alarm, OtherBatchAlarm) or self._is_torn():
                self.ledger = None
                self.verified.clear()
            raise
        # The last final one stays, so that the vault's last batch can always be compared.
        for sequence in [known for known in self.verified if known < state.final]:
            del self.verified[sequence]

    def _is_torn(self) -> bool:
        """Return whether the ledger has entries that belong to no batch."""
        return self.ledger is not None and self.ledger.inbox_count != self.ledger.inbox_cursor

    async def _is_restored(self) -> bool:
        """Return whether the node now has another batch than the last verified one.

        The node had diverged and was given the state of the others, so its next batches do not
        follow this one.
        """
        judged = self.verified.get(self.sequence)
        batch = await self._exchange.batch(self.sequence) if judged else None
        if self.ledger is None or judged is None or batch is None:
            return False
        header = msgspec.structs.replace(
            header_of(batch.record, judged.header.previous),
            liabilities_root=judged.header.liabilities_root,
        )
        return self.ledger.digest(header, batch.payload) != judged.digest

    async def _begin(self, state: VaultRecord) -> Ledger:
        terms = await self._chain.terms()
        check_vault(state, terms)
        if self._file is not None:
            saved = load(terms, self._file)
            if saved is not None and await self._is_settled(saved):
                self._saved = saved.sequence
                self.ledger = saved
                return saved
        self.ledger = Ledger.of(terms)
        return self.ledger

    async def _is_settled(self, ledger: Ledger) -> bool:
        batches = await self._chain.batches(ledger.sequence, ledger.sequence)
        return [batch.digest for batch in batches] == [ledger.last_batch]

    async def _judge_next(self, ledger: Ledger) -> bool:
        """Verify one batch; return whether the node still had it."""
        sequence = ledger.sequence + 1
        batch = await self._exchange.batch(sequence)
        if batch is None:
            return False
        record = batch.record
        if ledger.inbox_count > record.inbox_cursor:
            # It had sealed another batch with that number, which was refused; its state was
            # replaced since.
            self.ledger = None
            self.verified.clear()
            return False
        await take_entries(self._chain, ledger, record.inbox_cursor, record.inbox_hash)
        header = complete(ledger, header_of(record, ledger.last_batch), batch.payload)
        self.verified[sequence] = VerifiedBatch(header, ledger.last_batch)
        return True

    def compare(self, progress: Progress) -> None:
        """Raise OtherBatchAlarm if the vault's last batch differs from this node's."""
        judged = self.verified.get(progress.sequence)
        if judged is not None and judged.digest != progress.last_batch:
            raise OtherBatchAlarm(progress.sequence, judged.digest, progress.last_batch)
        if judged is not None and progress.sequence >= self._saved + SAVE_EVERY:
            self._save(progress.sequence)

    def _save(self, sequence: int) -> None:
        """Save the ledger if it is at exactly this batch, which the vault has."""
        ledger = self.ledger
        if self._file is None or ledger is None or ledger.sequence != sequence:
            return
        if ledger.inbox_count != ledger.inbox_cursor:
            return  # The next batch is being verified.
        self._saved = sequence
        try:
            save(ledger, self._file)
        except OSError as error:
            _log.warning("ledger_not_saved", reason=str(error))
