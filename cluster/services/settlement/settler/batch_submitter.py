"""Sending the next batch to the vault, once enough replicas have signed what this one came to."""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final, NamedTuple, cast

from quorumbook.client.record_types.vault_records import WholeBatch
from quorumbook.cluster.runtime.chain.vault_chain import (
    Chain,
    ChainError,
    RefusedError,
    RootChain,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.alarms import (
    DissentAlarm,
    OutvotedAlarm,
    VaultRefusesAlarm,
)
from quorumbook.cluster.services.settlement.settler.lateness import Lateness
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import VerifiedBatch, Verifier
from quorumbook.cluster.services.settlement.signers.signatures import SignatureError, signer
from quorumbook.node.wallet.keccak import keccak

_OVERTAKEN: Final = ("BadSequence", "BadQuorum", "NotPublished")
"""Errors that mean that another settler has sent the batch.

Or the keys have changed, and the current ones will sign it. Or the chain has dropped a chunk,
which the next time slot publishes again.
"""
_HEAD_START: Final = 1 / 3
"""The part of the first time slot that is left to the sender of the batch before."""
_RECEIPT_PAUSE: Final = 1 / 60
"""The part of a time slot before a receipt is first asked for: by default, one Arbitrum block."""
_RECEIPT_PAUSE_MAX: Final = 1 / 15
"""The longest pause between two requests for it, which is well within the head start."""


class _Publishing(NamedTuple):
    """How many chunks of a batch were missing when a time slot began, and whose turn it is."""

    digest: bytes = b""
    slot: int = 0
    turn: int = 0
    missing: int = 0


class BatchSubmitter:
    """Sends the batches that the vault lacks.

    Any settler may, at any time: a batch settles only once.

    Time slots by sequence make it rare that two settlers pay for one batch. If one is late, the
    next one sends.

    While batches wait, the settler whose transaction has succeeded sends the next one at once, so
    no other settler's time slot delays it. Only one transaction for a batch can succeed, so only
    one settler continues. It never has two in flight: each batch is first tried on the state that
    the one before has left, and a lost transaction leaves no gap in the nonces.

    With version 3 of the vault, the sender first publishes the chunks that the vault lacks. It gets
    one more time slot for as long as the last one has brought a chunk.
    """

    def __init__(
        self,
        chain: Chain,
        exchange: VenueClient,
        verifier: Verifier,
        addresses: Sequence[bytes],
        turn_s: float,
        on_sent: Callable[[int, bytes], None],
    ) -> None:
        """Use the time slots of the signer at one of `addresses`; each lasts `turn_s` seconds.

        `on_sent` gets the number of each batch that is sent, and the hash of its transaction.
        """
        self._turn_s: Final = turn_s
        self._chain: Final = cast("RootChain", chain)  # Only a batch with chunks needs that.
        self._exchange: Final = exchange
        self._verifier: Final = verifier
        self._addresses: Final = addresses
        self._last = (0, -1)  # a batch, and the time slot in which it was sent
        self._refused = 0  # a batch that the vault rejected: tried again in every time slot
        self._failure = ""  # why the next batch could not be sent
        self._posted = 0  # the last batch that the chain has shown
        self._queued = 0  # a batch that was already sealed when the one before it settled
        self._continues = 0  # the batch after one that this settler's transaction has settled
        self._awaited: bytes | None = None  # the transaction of `_last`, until it has a receipt
        self._threshold = 1
        self._publishing = _Publishing()
        self.has_more = False
        """Whether the last step has settled a batch, and the next one is waiting."""
        self.late: Final = Lateness()
        """How long the next batch has been signed and is not on the chain."""
        self._on_sent: Final = on_sent
        self.sent = 0
        """How many batches were sent."""
        self.published_bytes = 0
        """The size of all chunks that were sent."""

    async def step(self) -> None:
        """Send the next batch if it is ready and this is our time slot.

        Raises Alarm, ChainError, ClientError.
        """
        clock = asyncio.get_running_loop().time
        self.has_more = False
        try:
            ready = await self.ready()
        except ChainError as error:
            self.late.update(await self._next_at_venue(), clock(), str(error))
            raise
        if ready is None:
            waiting = 0 if self._verifier.verified else await self._next_at_venue()
            self.late.update(waiting, clock(), "this settler has not judged it yet")
            return
        sequence = ready.judged.header.sequence
        self.late.update(sequence, clock(), self._failure)
        slot = int(self.late.seconds // self._turn_s)
        turn = await self._turn(ready.judged, slot)
        if self._is_due(sequence, turn, ready.terms) and self._last != (sequence, slot):
            transaction = await self._try(ready)
            self._last = sequence, slot  # sent again, it costs a higher fee
            if transaction is not None and self._verifier.sequence > sequence:
                rest = self._turn_s - self.late.seconds % self._turn_s
                self.has_more = await self._succeeds(transaction, rest)
            self._continues = sequence + 1 if self.has_more else 0
            self._awaited = None if self.has_more else transaction
        elif self._last == (sequence, slot):
            await self._follow_transaction()
        if ready.dissent:
            raise DissentAlarm(sequence, ready.dissent)

    async def _follow_transaction(self) -> None:
        """Ask for the missing receipt, which also sends a dropped transaction again."""
        with suppress(ChainError):  # If it lasts, the next time slot reports it.
            if self._awaited and await self._chain.succeeded(self._awaited) is not None:
                self._awaited = None

    async def _turn(self, batch: VerifiedBatch, slot: int) -> int:
        """Return how many settlers have had their time for a batch."""
        if len(batch.chunks) <= 1:
            return slot
        known = self._publishing
        if known.digest != batch.digest or slot < known.slot:
            known = self._publishing = _Publishing(batch.digest, missing=len(batch.chunks))
        if slot > known.slot:
            missing = len(await self._chain.missing_chunks([keccak(one) for one in batch.chunks]))
            turn = known.turn if missing < known.missing else known.turn + 1
            known = self._publishing = _Publishing(batch.digest, slot, turn, missing)
        return known.turn

    def _is_due(self, sequence: int, turn: int, terms: VaultSettings) -> bool:
        """Return whether this settler is the one to send a batch now."""
        if self._refused == sequence:
            return True  # An alarm must not end because another settler's time slot begins.
        if self._continues == sequence and turn == 0:
            return True
        if self._queued == sequence and self.late.seconds < _HEAD_START * self._turn_s:
            return False
        return (sequence + turn) % len(terms.signers) == self._rank(terms)

    async def _try(self, ready: Ready) -> bytes | None:
        """Send a batch as `send` does, and store the reason if that fails."""
        try:
            transaction = await self.send(ready)
        except (VaultRefusesAlarm, ChainError) as error:
            if isinstance(error, VaultRefusesAlarm):
                self._refused = ready.judged.header.sequence
            self._failure = str(error)
            raise
        self._refused, self._failure = 0, ""
        return transaction

    async def _succeeds(self, transaction: bytes, seconds: float) -> bool:
        """Wait some seconds for a transaction's receipt; return whether it succeeded.

        The answer only decides what is sent next. What has settled is read from the vault.
        """
        clock = asyncio.get_running_loop().time
        end = clock() + seconds
        pause = _RECEIPT_PAUSE * self._turn_s
        while clock() + pause < end:
            await asyncio.sleep(pause)
            with suppress(ChainError):  # If it lasts, the next step reports it.
                outcome = await self._chain.succeeded(transaction)
                if outcome is not None:
                    return outcome
            pause = min(1.5 * pause, _RECEIPT_PAUSE_MAX * self._turn_s)
        return False

    async def _next_at_venue(self) -> int:
        """Return the next batch if enough have signed it; 0 if not. The chain need not answer."""
        state = await self._exchange.state()
        sequence = max(self._posted, state.posted) + 1 if state else 0
        if state is None or sequence > state.sequence:
            return 0
        batch = await self._exchange.batch(sequence)
        return sequence if batch and len(batch.signatures) >= self._threshold else 0

    async def ready(self) -> Ready | None:
        """Return the next batch that the vault lacks, if enough replicas have signed it.

        Raises OutvotedAlarm if enough have signed something else.
        """
        if not self._verifier.verified:
            return None
        before = self._posted
        self._posted = (await self._chain.progress("latest")).sequence
        sequence = self._posted + 1
        if self._posted != before:
            await self._note_queued(sequence, has_advanced=self._posted > before)
        self.late.pass_to(sequence)
        if self._last[0] < sequence:
            self._last = (0, -1)  # If the chain drops it, time slots begin again.
        judged = self._verifier.verified.get(sequence)
        batch = await self._exchange.batch(sequence) if judged else None
        if judged is None or batch is None:
            return None
        terms = await self._chain.terms()
        self._threshold = terms.threshold
        signatures, others = _counted(batch, judged, terms)
        if len(others) >= terms.threshold:
            raise OutvotedAlarm(sequence, len(others))
        if len(signatures) < terms.threshold:
            if others:
                raise DissentAlarm(sequence, others)
            return None
        together = b"".join(signatures[: terms.threshold])
        return Ready(judged, judged.payload or batch.payload, together, terms, others)

    async def _note_queued(self, sequence: int, *, has_advanced: bool) -> None:
        """Note whether the sender of the batch before may be about to send this one.

        After a reorganisation nobody is.
        """
        state = await self._exchange.state() if has_advanced else None
        self._queued = sequence if state is not None and sequence <= state.sequence else 0

    async def send(self, ready: Ready) -> bytes | None:
        """Send a batch, in any time slot; return the transaction's hash, or None if it is too late.

        Raises VaultRefusesAlarm, ChainError.
        """
        header = ready.judged.header
        try:
            await self._publish(ready.judged.chunks)
            transaction = await self._chain.settle(header, ready.payload, ready.signatures)
        except RefusedError as error:
            if error.name not in _OVERTAKEN:
                raise VaultRefusesAlarm(header.sequence, error.name) from error
            return None
        self.sent += 1
        self._on_sent(header.sequence, transaction)
        return transaction

    async def _publish(self, chunks: Sequence[bytes]) -> None:
        """Publish the chunks that the vault lacks, one after the other. Raises ChainError."""
        for number, chunk in enumerate(chunks, 1):
            # Asked for each: another settler may be sending them too.
            if await self._chain.missing_chunks([keccak(chunk)]):
                transaction = await self._chain.publish(chunk)
                self.published_bytes += len(chunk)
                if not await self._succeeds(transaction, self._turn_s):
                    raise ChainError(
                        f"chunk {number} of {len(chunks)} was sent, and is in no block"
                    )

    def _rank(self, terms: VaultSettings) -> int:
        ranks = [terms.signers.index(one) for one in self._addresses if one in terms.signers]
        return ranks[0] if ranks else 0


class Ready(NamedTuple):
    """A batch that can be sent, and the keys of replicas that have signed another."""

    judged: VerifiedBatch
    payload: bytes
    signatures: bytes
    terms: VaultSettings
    dissent: list[int]


def _counted(
    batch: WholeBatch, judged: VerifiedBatch, terms: VaultSettings
) -> tuple[list[bytes], list[int]]:
    """Return the signatures of the vault's signers, and the keys that signed another batch.

    Signatures are in ascending order of their signers. The venue stores whatever replicas send, so
    the signer is derived from the signature itself.
    """
    found: dict[bytes, bytes] = {}
    others: dict[bytes, int] = {}
    for one in batch.signatures:
        try:
            address = signer(one.digest, one.signature)
        except SignatureError:
            continue
        if address not in terms.signers:
            continue
        if one.digest == judged.digest:
            found[address] = one.signature
        else:
            others[address] = one.key
    return [found[address] for address in sorted(found)], sorted(others.values())
