"""Which settlement batch contains an event, and when that batch reached each stage."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.vault_events import BatchCut, BatchesSettled
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.records import FillRecord
from quorumbook.node.protocol.messages import VENUE


class BatchTimes(NamedTuple):
    """When most settlers had reported each stage of a batch, in ns; 0 if they have not."""

    posted: int = 0
    safe: int = 0
    final: int = 0


def read_batches(
    transaction: Transaction, fills: Sequence[FillRecord]
) -> dict[FillRecord, BatchCut | None]:
    """Return the first batch that was sealed after each fill, with one search for each batch."""
    found: dict[FillRecord, BatchCut | None] = {}
    batch = None
    for place, fill in sorted(((one.log_index, one.ordinal), one) for one in fills):
        if not found or (batch and (batch.header.log_index, batch.header.ordinal) < place):
            events = _events_after(transaction, *place)
            batch = next((one for one in events if isinstance(one, BatchCut)), None)
        found[fill] = batch
    return found


def read_batch_times(transaction: Transaction, batch: BatchCut) -> BatchTimes:
    """Return the times of a batch. A stage that the chain took back counts from its return."""
    times = BatchTimes()
    for event in _events_after(transaction, batch.header.log_index, batch.header.ordinal):
        if isinstance(event, BatchesSettled):
            stages = zip(times, (event.posted, event.safe, event.final), strict=True)
            now_ns = event.header.stamp_ns
            times = BatchTimes(
                *((at or now_ns) if last >= batch.sequence else 0 for at, last in stages)
            )
        if times.final:
            break
    return times


def _events_after(transaction: Transaction, log_index: int, ordinal: int) -> Iterator[Event]:
    for frames in frames_after(transaction, VENUE, log_index, ordinal):
        yield from iterate_events(frames)
