"""Invariants of the clients' replies, checked at the end of a run."""

from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.acknowledgement import AcknowledgementCheck
from quorumbook.chaos.checkers.execution_table import ExecutionTable
from quorumbook.chaos.checkers.gaplessness import StreamCheck
from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.checkers.retry_effect import RetryEffect
from quorumbook.chaos.checkers.sequence_order import conclude
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain.events import FIRST_PRIVATE_EVENT
from quorumbook.node.protocol.messages import FIRST_MESSAGE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class ExactlyOnce(Invariant):
    """Every acknowledged command is in the log once, with the reply that its client got.

    The order respects real time: a command that was acknowledged before another one was sent comes
    before it. A retry changes nothing, whatever reply it gets.
    """

    name = "exactly once"

    def ended(self) -> None:
        """Compare every history with the log."""
        cluster = self.cluster
        table = ExecutionTable(0)
        effect = RetryEffect(LogReplay(cluster.setting.genesis))
        for applied in cluster.log.in_order():
            records, replies = list(records_of(applied.entry)), list(replies_of(applied.replies))
            table.feed_records(applied.index, records, replies)
            effect.feed_records(applied.index, applied.entry, records, replies, applied.events)
        check = AcknowledgementCheck(table)
        for client in cluster.clients:
            check.take(client.history)
            check.take(client.unknown())
        findings = conclude(check, table)
        findings.take(effect.findings)
        if not any(client.history for client in cluster.clients):
            return  # Nobody was served, which `EveryCommandIsAnswered` judges.
        self.checked += findings.counts["operations"]
        message = "; ".join(f"{one.invariant}: {one.what}" for one in findings.examples[:3])
        self.require(findings.ok, message)
        for client in cluster.clients:
            self.require(not client.lost, f"client {client.number} lost {client.lost}")
            sequences = [one.sequence for one in client.history]
            self.require(
                sequences == list(range(1, len(sequences) + 1)),
                f"client {client.number} was answered out of order",
            )


class StreamsAreGapless(Invariant):
    """Every stream's events are numbered from 1 without a gap, in the order of the log."""

    name = "streams are gapless"

    def __init__(self, cluster: Cluster) -> None:
        """Start before the first event."""
        super().__init__(cluster)
        self._check = StreamCheck(from_start=True)

    @on_event(*range(FIRST_PRIVATE_EVENT, FIRST_MESSAGE))
    def follow(self, event: LogEvent) -> None:
        """Follow every stream."""
        self._check.take(event)
        findings = self._check.findings
        self.require(findings.ok, findings.examples[0].what if findings.examples else "")


class EveryCommandIsAnswered(Invariant):
    """Once a majority is connected, every command gets its reply within a time limit."""

    name = "everything ends"

    def ended(self) -> None:
        """Look for clients that still wait."""
        for client in self.cluster.clients:
            if client.started:
                self.require(
                    client.is_idle,
                    f"client {client.number} still waits for {client.outstanding} replies, "
                    f"session open: {client.opened}",
                )
        for reader in self.cluster.readers:
            self.require(reader.is_idle, f"a reader still waits, following {reader.following}")
        self.require(self.cluster.converged, f"no convergence: {self.cluster.describe()}")
