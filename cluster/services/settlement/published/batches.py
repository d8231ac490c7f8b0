"""The settled batches of a vault of version 3."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.vault_chain import Batch, Chain, ChainError, Header
from quorumbook.cluster.services.settlement.ledger.history import BATCHES_AT_ONCE, settled_batches
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload, read

Show = Callable[[str], None]
"""Takes the current step of long work."""
_BAR: Final = 20
_PAUSES_S: Final = (1, 4, 15)


class ChangedError(ChainError):
    """Batches or inbox entries that were read before are no longer those of the vault."""


class PublishedBatch(NamedTuple):
    """A settled batch. Its payload names the chunks that have its data."""

    header: Header
    payload: RootPayload
    digest: bytes

    @classmethod
    def of(cls, batch: Batch) -> PublishedBatch:
        """Decode the payload. The vault has settled it, so it is well-formed."""
        return cls(batch.header, read(batch.payload), batch.digest)

    @property
    def sequence(self) -> int:
        """Return the batch's number."""
        return self.header.sequence

    @property
    def continued_as(self) -> bytes:
        """Return the digest that the next batch names. An undo may stand for an older batch."""
        undo = self.payload.undo
        return undo.resumes if undo and any(undo.resumes) else self.digest

    def follows(self, before: PublishedBatch) -> bool:
        """Return whether this batch is next. An undo names the last batch that it has replaced."""
        return self.payload.undo is not None or self.header.previous == before.continued_as


def show_nothing(_step: str) -> None:
    """Ignore a step."""


def progress_bar(work: str, done: int, total: int) -> str:
    """Return a line such as `[#####...............] reading batches: 5 of 20`."""
    return f"[{'#' * (_BAR * done // total):.<{_BAR}}] {work}: {done:,} of {total:,}"


async def patiently[T](read: Callable[[], Awaitable[T]], show: Show) -> T:
    """Repeat a read after pauses, so that a node's short outage does not end a long rebuild."""
    for pause_s in _PAUSES_S:
        try:
            return await read()
        except ChainError as error:
            show(f"trying again in {pause_s} s: {error}")
            await asyncio.sleep(pause_s)
    return await read()


async def batch_at(chain: Chain, sequence: int) -> PublishedBatch:
    """Return one batch that has settled. Raises ChainError."""
    (batch,) = await batches_between(chain, sequence, sequence)
    return batch


async def batches_between(chain: Chain, first: int, last: int) -> list[PublishedBatch]:
    """Return settled batches in order. Raises ChainError."""
    return [PublishedBatch.of(batch) async for batch in settled_batches(chain, first, last)]


async def since_whole_state(chain: Chain, last: int, show: Show) -> list[PublishedBatch]:
    """Return the batches from the last whole state, or from batch 1, up to `last`, in order."""
    found: list[PublishedBatch] = []  # newest first
    while (end := last - len(found)) > 0:
        show(f"looking for the last whole state, at batch {end:,}")
        first = max(1, end - BATCHES_AT_ONCE + 1)
        for batch in reversed(await patiently(partial(batches_between, chain, first, end), show)):
            if found:
                check_order(batch, found[-1])
            found.append(batch)
            if batch.payload.is_whole:
                return found[::-1]
    return found[::-1]


def check_order(before: PublishedBatch, batch: PublishedBatch) -> None:
    """Raise ChangedError unless a batch follows another one."""
    if not batch.follows(before):
        raise ChangedError(
            f"batch {batch.sequence} does not follow the batch {before.sequence} that was read "
            "before: the chain was reorganised, or its node is wrong. Try again"
        )
