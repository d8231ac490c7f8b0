"""Invariants of what readers receive: answers to queries, and the events of feeds."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.checkers.finding import Findings
from quorumbook.chaos.checkers.log_event import events_of
from quorumbook.chaos.checkers.model import Call
from quorumbook.chaos.checkers.register_model import CompareAndSet, ReadValue, Register
from quorumbook.chaos.checkers.wgl import check_calls
from quorumbook.chaos.history import Operation, Outcome
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.following import Following
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.world import Answered
from quorumbook.node.domain.commands import DEPOSIT, DEPOSIT_CURSOR
from quorumbook.node.domain.records import TREASURY_DEPOSIT_CURSOR
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.fields import field_i16, field_i64

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_DIGEST_SIZE = 32
_READER: Final = 0
_Records = dict[tuple[int, int], bytes]


class ReadsAreLinearizable(Invariant):
    """An answer matches the log, and includes all that was acknowledged before its query.

    That holds for commands acknowledged to any client, and for linearizable answers themselves. The
    records are compared with those of a replay of the log up to the index that the answer names.
    And whatever indexes say: some order of all deposits explains which were done when each question
    was asked.
    """

    name = "reads are linearizable"

    def __init__(self, cluster: Cluster) -> None:
        """Start with nothing applied."""
        super().__init__(cluster)
        self._records: dict[int, _Records] = {}
        self._cursors: list[Call] = []
        """The treasury's counts, as answers gave them."""

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Store the records that are queried, at this index."""
        del host
        if not first or not self.cluster.readers:
            return
        state = self.cluster.replay.venue.state
        kept: _Records = {(messages.TREASURY, 0): record_bytes(state.treasury)}
        for account in state.accounts:
            if account is not None:
                kept[messages.ACCOUNT, account.number] = record_bytes(account)
        self._records[applied.index] = kept

    def answered(self, answer: Answered) -> None:
        """Compare an answer with what was known when the query was sent, and with the log."""
        self.require(
            answer.log_index >= answer.floor,
            f"an answer as of {answer.log_index} was asked when {answer.floor} was known",
        )
        last = self.cluster.log.last_index
        self.require(
            answer.log_index <= last,
            f"an answer is as of {answer.log_index}, and nobody has applied more than {last}",
        )
        if answer.linearizable and answer.subject == messages.TREASURY:
            cursor = field_i64(answer.records, TREASURY_DEPOSIT_CURSOR)
            now_ns = self.cluster.scheduler.now_ns
            self._cursors.append(Call(_READER, ReadValue(), cursor, answer.asked_ns, now_ns))
        applied = self.cluster.log.by_index.get(answer.log_index)
        if applied is None:
            return
        if answer.subject == messages.STATUS:
            truth: bytes | None = applied.digest
            reported = answer.records[:_DIGEST_SIZE]
        else:
            kept = self._records.get(answer.log_index, {})
            truth = kept.get((answer.subject, answer.number))
            reported = answer.records
        if truth is not None:
            self.require(
                reported == truth,
                f"{messages.Subject(answer.subject).name} {answer.number} as of "
                f"{answer.log_index} is {reported.hex()}, the log says {truth.hex()}",
            )

    def ended(self) -> None:
        """Look for an order of deposits and questions: the cursor is a register that goes up.

        Where a vault is bound, no single command makes it do so.
        """
        if self._cursors and not self.cluster.setting.has_vault:
            findings = Findings()
            deposits = _deposits(self.cluster.clients[0].history)
            check_calls([*deposits, *self._cursors], Register(0), findings)
            self.require(findings.ok, findings.examples[0].what if findings.examples else "")


def _deposits(history: Iterable[Operation]) -> Iterator[Call]:
    """Yield the deposits that were counted: each has the number after the last one."""
    for one in history:
        if one.outcome == Outcome.OK and field_i16(one.frame, 4) == DEPOSIT:
            number = field_i64(one.frame, DEPOSIT_CURSOR)
            step = CompareAndSet(number - 1, number)
            yield Call(
                one.client,
                step,
                answer=True,
                invoked_ns=one.invoked_ns,
                returned_ns=one.returned_ns,
            )


class FeedsAreExact(Invariant):
    """A subscriber gets every event of its stream once, in order, byte for byte as the log has it.

    Through failovers and restarts: a subscription that a node cannot resume ends, and says so.
    """

    name = "feeds are exact"

    def received_events(self, following: Following, frames: bytes) -> None:
        """Compare the received events with the next expected ones."""
        for event in events_of(frames):
            owed = following.take()
            if owed is None:
                last = self.cluster.log.last_index
                expectation = f"the log, up to {last}, has no such event of {event.log_index}"
            else:
                expectation = f"{owed.hex()} is next"
            self.require(
                event.frame == owed,
                f"{following}: {event.frame.hex()} of {event.log_index} came, {expectation}",
            )

    def ended(self) -> None:
        """Require that no event is missing."""
        for reader in self.cluster.readers:
            following = reader.following
            if following is not None:
                self.require(
                    not following.has_missing_events, f"{following} did not come to the log's end"
                )
