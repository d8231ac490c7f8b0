"""Turns this node's pieces into batches for version 3 of the vault, or finds them elsewhere."""

from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any, Final, NamedTuple

import structlog

from quorumbook.client.record_types.vault_records import VaultRecord, WholeBatch
from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.cluster.runtime.chain.vault_chain import (
    Batch,
    ChainError,
    Header,
    Progress,
    RefusedError,
    RootChain,
)
from quorumbook.cluster.services.settlement.alarms import (
    Alarm,
    BadDataAlarm,
    BatchLostAlarm,
    BatchNotSavedAlarm,
    BatchRefusedAlarm,
    OtherBatchAlarm,
)
from quorumbook.cluster.services.settlement.ledger.history import settled_batches, take_entries
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles, SavedBatch
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import (
    VerifiedBatch,
    check_vault,
    header_of,
)
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.root_ledger import RootLedger, SealedBatch
from quorumbook.cluster.services.settlement.state_tree.solvency import SolvencyError
from quorumbook.cluster.services.settlement.state_tree.tree import Proof, StateTree

_LOOK_BACK: Final = 50
"""Batches in one step of the search for the last whole state."""
STATE_EVERY: Final = 32
"""Batches between two saved states. Whole states are days apart in a large exchange."""
_log = structlog.get_logger()


async def _at_once(work: Callable[[], Any]) -> Any:  # noqa: ANN401 - whatever the work returns
    return work()


class Resources(NamedTuple):
    """Where batches are saved, and what runs work that takes seconds."""

    files: BatchFiles | None = None
    """Without them, nothing may be signed for a chain that can drop blocks."""
    compute: Callable[[Callable[[], Any]], Awaitable[Any]] = _at_once


class RootVerifier:
    """Implements `Verifier` for version 3 of the vault.

    A batch comes from the node's pieces. Once those are deleted, it comes from this settler's file
    or from the chain. It counts as verified only when it is saved.
    """

    def __init__(
        self, chain: RootChain, exchange: VenueClient, resources: Resources | None = None
    ) -> None:
        """Read entries and posted batches from `chain`, and pieces from the node."""
        self._chain: Final = chain
        self._exchange: Final = exchange
        self._files, self._compute = resources or Resources()
        self._books: RootLedger | None = None
        self._first = 1  # the batch with which the ledger begins
        self._source: WholeBatch | None = None  # the node's record of the last verified batch
        self._starts: list[int] = []  # whole and saved states that may have files before them
        self._wrong_dump = 0  # the batch whose file must be written again
        self._final = 0  # the last batch that a start could begin with
        self.verified: Final[dict[int, VerifiedBatch]] = {}
        """Batches by sequence, from the last that is final."""
        self.sequence = 0
        """The last verified batch."""
        self.owed = 0
        """The cash of all accounts after that batch, in micro-USDC."""

    @property
    def ledger(self) -> Ledger | None:
        """Return the ledger, which is another object after each rebuild."""
        return self._books.ledger if self._books else None

    async def follow(self, state: VaultRecord) -> None:
        """Verify the batches that the node has sealed. Raises Alarm, ChainError, ClientError."""
        if await self._is_restored():
            self._forget()
        self._final = min(state.oldest, state.final)
        books = self._books or await self._begin(state)
        first = max(self._first, books.ledger.sequence + 1)
        # The first one is a whole or saved state that is final, or batch 1.
        last = max(state.oldest - 1, min(self._first, state.final))
        async for settled in settled_batches(self._chain, first, last):
            await self._take(books, await self._with_chunks(settled))
        while books.ledger.sequence < state.sequence and await self._verify_next(books):
            pass
        # The last final one stays, so that the vault's last batch can always be compared.
        for sequence in [known for known in self.verified if known < state.final]:
            del self.verified[sequence]
        self._delete_files(self._final)

    def compare(self, progress: Progress) -> None:
        """Raise OtherBatchAlarm if the vault's last batch differs from this node's."""
        own = self.verified.get(progress.sequence)
        if own is not None and own.digest != progress.last_batch:
            raise OtherBatchAlarm(progress.sequence, own.digest, progress.last_batch)

    def _forget(self) -> None:
        self._books = self._source = None
        self.verified.clear()
        self.sequence = 0

    async def _is_restored(self) -> bool:
        """Return whether the node now has another batch than the last one that came from it."""
        source = self._source
        batch = await self._exchange.batch(source.record.sequence) if source else None
        if source is None or batch is None:
            return False
        record = batch.record._replace(signatures=source.record.signatures)
        return (record, batch.payload) != (source.record, source.payload)

    async def _begin(self, state: VaultRecord, *, uses_dumps: bool = True) -> RootLedger:
        """Start a ledger with the last final state that is whole or saved, or with batch 1."""
        terms = await self._chain.terms()
        check_vault(state, terms)
        self._first, saved = await self._last_start(self._final, uses_dumps=uses_dumps)
        self._books = books = RootLedger(terms, saved.inbox if saved else None)
        if self._files is not None:  # Commands have no files, and print only their result.
            _log.info("state_rebuild_started", first_batch=self._first, last_batch=state.sequence)
        if uses_dumps and saved is not None and saved.state is not None:
            try:
                await self._advance(partial(_take, books, saved.batch, saved.state), books)
            except OtherBatchAlarm as alarm:
                _log.warning("saved_state_wrong", batch=self._first, reason=str(alarm.__cause__))
                self._wrong_dump = self._first
                return await self._begin(state, uses_dumps=False)
        return books

    async def _last_start(self, last: int, *, uses_dumps: bool) -> tuple[int, SavedBatch | None]:
        """Return the last batch that a ledger can begin with, and its file if that is right."""
        for end in range(last, 0, -_LOOK_BACK):
            batches = settled_batches(self._chain, max(1, end - _LOOK_BACK + 1), end)
            for batch in reversed([one async for one in batches]):
                sequence, is_whole = (
                    batch.header.sequence,
                    root_payload.read(batch.payload).is_whole,
                )
                may_start = is_whole or (uses_dumps and sequence % STATE_EVERY == 0)
                saved = self._load(sequence) if may_start else None
                if saved is not None and saved.batch.digest != batch.digest:
                    saved = None
                if is_whole or (saved is not None and saved.state is not None):
                    return sequence, saved
        return 1, None

    async def _verify_next(self, books: RootLedger) -> bool:
        """Verify one batch; return whether the node still had it."""
        sequence = books.ledger.sequence + 1
        batch = await self._exchange.batch(sequence)
        if batch is None:
            return False
        pieces = await self._exchange.pieces(sequence)
        if pieces is None:
            state = await self._exchange.state()
            if state is None or sequence < state.oldest:
                return False
            await self._take(books, await self._find_posted(batch, state.posted))
        else:
            header = header_of(batch.record, books.ledger.last_batch)
            await self._enter(books, header)
            await self._advance(partial(_seal, books, header, [*pieces, batch.payload]), books)
        self._source = batch
        return True

    async def _find_posted(self, batch: WholeBatch, posted: int) -> SealedBatch:
        """Return a batch whose pieces are deleted, as most replicas have signed it.

        A majority has verified it, or the node would still have the pieces.
        """
        record = batch.record
        signed = Counter(one.digest for one in batch.signatures).most_common(1)

        def is_it(found: SealedBatch) -> bool:
            is_signed = not signed or found.last_batch == signed[0][0]
            return is_signed and found.header.state_digest == record.state_digest

        saved = self._load(record.sequence)
        if saved is not None and is_it(saved.batch):
            return saved.batch
        for settled in await self._chain.batches(record.sequence, record.sequence):
            found = await self._with_chunks(settled)
            if not is_it(found):
                ours = signed[0][0] if signed else None
                raise OtherBatchAlarm(record.sequence, ours, found.digest)
            return found
        if record.sequence <= posted:
            raise ChainError(f"the chain does not show batch {record.sequence}, which others saw")
        raise BatchLostAlarm(record.sequence)

    async def _with_chunks(self, settled: Batch) -> SealedBatch:
        saved = self._load(settled.header.sequence)
        if saved is not None and saved.batch.digest == settled.digest:
            return saved.batch
        chunks = await self._chain.chunks(root_payload.read(settled.payload).chunks)
        return SealedBatch(settled.header, settled.payload, settled.digest, tuple(chunks))

    async def _take(self, books: RootLedger, batch: SealedBatch) -> None:
        await self._enter(books, batch.header)
        await self._advance(partial(_take, books, batch), books)

    async def _enter(self, books: RootLedger, header: Header) -> None:
        """Apply the inbox up to a batch's cursor."""
        ledger = books.ledger
        count = ledger.inbox_count
        try:
            if count > header.inbox_cursor:
                raise BatchRefusedAlarm(header.sequence, "BadInbox")
            cursor = (header.inbox_cursor, header.inbox_hash)
            await take_entries(self._chain, ledger, *cursor, books.apply_entry)
        except Alarm:
            if ledger.inbox_count != ledger.inbox_cursor:
                self._books = None  # It has entries that belong to no batch.
            raise

    async def _advance(self, step: Callable[[], SealedBatch], books: RootLedger) -> None:
        """Run a step that moves the ledger to the next batch, and save that batch."""

        def work() -> tuple[SealedBatch, bool, tuple[Proof, ...]]:
            batch = step()
            return batch, self._save(batch, books), _samples(books.tree, batch.digest)

        try:
            batch, is_start, proofs = await self._compute(work)
        except Alarm:
            self._books = None
            raise
        header = batch.header
        self.verified[header.sequence] = VerifiedBatch(
            header, batch.last_batch, batch.payload, batch.chunks, proofs
        )
        self.sequence, self.owed = header.sequence, books.ledger.totals.cash
        if is_start:
            self._starts.append(header.sequence)

    def _load(self, sequence: int) -> SavedBatch | None:
        return self._files.load(sequence) if self._files else None

    def _save(self, batch: SealedBatch, books: RootLedger) -> bool:
        """Save a batch; return whether a later start can begin with its file."""
        if self._files is None:
            return False
        sequence, is_whole = batch.header.sequence, root_payload.read(batch.payload).is_whole
        saved = self._load(sequence)
        if saved is None or saved.batch != batch or sequence == self._wrong_dump:
            # While a settler catches up, only the last of the final states is worth its time.
            is_due = sequence % STATE_EVERY == 0 and sequence + STATE_EVERY > self._final
            inbox = books.inbox() if is_whole or is_due else None
            saved = SavedBatch(batch, inbox, books.tree.state.dump() if is_due else None)
            try:
                self._files.save(saved)
            except OSError as error:
                raise BatchNotSavedAlarm(sequence, self._files.folder, error) from error
        return is_whole or saved.state is not None

    def _delete_files(self, final: int) -> None:
        """Delete the files before the last final batch that a start can begin with."""
        last = max((one for one in self._starts if one <= final), default=0)
        self._starts = [one for one in self._starts if one > final]
        if last and self._files is not None:
            try:
                self._files.delete_before(last)
            except OSError as error:
                _log.warning("old_batches_not_deleted", reason=str(error))


def _seal(books: RootLedger, header: Header, payloads: list[bytes]) -> SealedBatch:
    try:
        return books.seal(header, map(read, payloads))
    except RefusedError as error:
        raise BatchRefusedAlarm(header.sequence, error.name) from error
    except (DataError, SolvencyError) as error:
        raise BadDataAlarm(header.sequence, str(error)) from error


def _take(books: RootLedger, batch: SealedBatch, dumped: bytes | None = None) -> SealedBatch:
    try:
        if dumped is None:
            books.take(batch)
        else:
            books.resume(batch, dumped)
    except (DataError, RefusedError) as error:
        raise OtherBatchAlarm(batch.header.sequence, None, batch.digest) from error
    return batch


def _samples(tree: StateTree, digest: bytes) -> tuple[Proof, ...]:
    """Return the proofs of an account's leaf and of a pool, which the digest picks at random."""
    chance, state = int.from_bytes(digest), tree.state
    leaves = tree.prove_account(1 + chance % len(state.accounts))
    pools = [tree.prove_pool(list(state.pools)[chance % len(state.pools)])] if state.pools else []
    return (leaves[(chance >> 128) % len(leaves)], *pools)
