"""The traced commands in each settlement batch, linked to it once the vault has it."""

from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.node.telemetry.otlp import INTERNAL, TRACE_ID_SIZE, Link, Span
from quorumbook.node.telemetry.traced_fills import TracedFills, span_of_batch

if TYPE_CHECKING:
    from quorumbook.node.engine.records.vault import Vault
    from quorumbook.node.engine.venue import Venue
    from quorumbook.node.environment import Environment
    from quorumbook.node.telemetry.trace_exporter import TraceExporter

MOST_LINKS: Final = 128
"""Links of one batch, as many as receivers usually take."""
_BATCHES_KEPT: Final = 64


class _SealedBatch(NamedTuple):
    """A batch on its way to the vault. It covers the log after `after_index` to `log_index`."""

    sequence: int
    after_index: int
    log_index: int
    sealed_ns: int
    links: tuple[Link, ...]


class BatchTrace(NamedTuple):
    """A batch from its sealing until most nodes have seen it in the vault."""

    batch: _SealedBatch
    ids: bytes
    posted_ns: int

    def spans(self) -> Iterator[Span]:
        """Yield the span of the batch, which is a trace of its own."""
        batch = self.batch
        yield Span(
            self.ids[:TRACE_ID_SIZE],
            self.ids[TRACE_ID_SIZE:],
            b"",
            "settlement batch",
            INTERNAL,
            batch.sealed_ns,
            max(batch.sealed_ns, self.posted_ns),
            {
                "quorumbook.batch": batch.sequence,
                "quorumbook.first_log_index": batch.after_index + 1,
                "quorumbook.last_log_index": batch.log_index,
            },
            batch.links,
        )


class TracedBatches:
    """Collects the traced commands since the last batch, and waits for batches to be posted."""

    def __init__(self, exporter: TraceExporter, surroundings: Environment) -> None:
        """Start with the next batch that is sealed."""
        self._exporter = exporter
        self._surroundings = surroundings
        self._commands: list[Link] = []
        self._sealed: deque[_SealedBatch] = deque(maxlen=_BATCHES_KEPT)
        self._fills = TracedFills(surroundings)
        self._last = -1
        """The last batch that was seen sealed; -1 before the first look."""

    def add(self, command: Link, order_id: int = 0) -> None:
        """Note a traced command that was executed. An order belongs to the batches of its fills."""
        if order_id:
            self._fills.add(order_id, command)
        elif len(self._commands) < MOST_LINKS:
            self._commands.append(command)

    def applied(self, venue: Venue) -> None:
        """Look whether the last log entry has sealed a batch, or shown that some are posted."""
        vault = venue.state.vault
        for span in self._fills.spans(venue):
            if vault and self._last != vault.sequence < int(span.attributes["quorumbook.batch"]):
                self._seal(vault)  # This log entry has sealed a batch before the fill.
            self._exporter.put(span)
            self.add(Link(span.trace_id, span.parent))
        if vault is None:
            self._commands.clear()
            return
        if vault.sequence != self._last:
            self._seal(vault)
        while self._sealed and self._sealed[0].sequence <= vault.posted:
            ids = b"".join(span_of_batch(vault.chain_id, vault.address, self._sealed[0].sequence))
            now_ns = self._surroundings.wall_ns()
            self._exporter.put(BatchTrace(self._sealed.popleft(), ids, now_ns))

    def _seal(self, vault: Vault) -> None:
        """Give the commands to the batch that was just sealed. Without any it has no trace."""
        last, self._last = self._last, vault.sequence
        if last < 0 or not self._commands:
            return
        before = vault.batches.get(last)
        self._sealed.append(
            _SealedBatch(
                vault.sequence,
                0 if before is None else before.log_index,
                vault.batches[vault.sequence].log_index,
                self._surroundings.wall_ns(),
                tuple(self._commands),
            )
        )
        self._commands.clear()
