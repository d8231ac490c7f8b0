"""Compares each answer to a query with a replay of the log up to the answer's index."""

from collections.abc import Iterable
from typing import Final

from quorumbook.chaos.checkers.finding import ANSWERED, Findings
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.history import Operation, Outcome
from quorumbook.node.audit.answers import ANSWERABLE, answer_of
from quorumbook.node.protocol.fields import field_i16, field_i32
from quorumbook.node.protocol.messages import QUERY_NUMBER, QUERY_SIZE, QUERY_SUBJECT, Subject


class AnswerCheck:
    """Compares answers with the replayed venue when it reaches their index.

    Only queries for one record are compared: of an account, a market, the treasury.
    """

    def __init__(self, operations: Iterable[Operation], start_index: int) -> None:
        """Look for reads among `operations`; the replay starts as of `start_index`."""
        self.findings: Final = Findings()
        self.findings.add_checked("answers compared", 0)
        reads = [one for one in operations if _is_comparable(one)]
        self._owed = sorted(
            (one for one in reads if one.log_index >= start_index),
            key=lambda one: one.log_index,
            reverse=True,
        )
        self.findings.add_checked("answers before the log", len(reads) - len(self._owed))

    def before(self, index: int, replay: LogReplay) -> None:
        """Compare the answers with indexes below `index`, which `replay` has reached."""
        while self._owed and self._owed[-1].log_index < index:
            self._compare(self._owed.pop(), replay)

    def _compare(self, read: Operation, replay: LogReplay) -> None:
        self.findings.add_checked("answers compared")
        subject = field_i16(read.frame, QUERY_SUBJECT)
        number = field_i32(read.frame, QUERY_NUMBER)
        owed = answer_of(replay.audit.venue, subject, number)
        if read.answer != owed:
            self.findings.add(
                ANSWERED,
                f"client {read.client} read that {Subject(subject).name} {number} as of index "
                f"{read.log_index} is {read.answer.hex()}, the log says {owed.hex() or 'nothing'}",
            )


def _is_comparable(operation: Operation) -> bool:
    return (
        operation.sequence == 0
        and operation.outcome == Outcome.OK
        and operation.log_index > 0
        and len(operation.frame) == QUERY_SIZE
        and field_i16(operation.frame, QUERY_SUBJECT) in ANSWERABLE
    )
