"""The check of query answers against a replay of the log."""

from collections.abc import Callable

import pytest

from quorumbook.chaos.checkers.answers import AnswerCheck
from quorumbook.chaos.checkers.finding import ANSWERED, Findings
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.history import Operation, Outcome
from quorumbook.node.audit.answers import answer_of
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_query
from tests.support.chaos.checked_history import Log, busy_run
from tests.support.node.data_directories import GENESIS

SUBJECTS = ((messages.ACCOUNT, 1), (messages.MARKET, 1), (messages.TREASURY, 0))
Responder = Callable[[int, int, int, bytes], tuple[int, bytes]]


def reads_of(log: Log, respond: Responder) -> list[Operation]:
    """Return a read of each subject after each log entry.

    `respond` makes index and records of the answer from subject, number, and the true ones.
    """
    replay = LogReplay(GENESIS)
    reads = []
    for index, group in log:
        replay.apply(index, group)
        for subject, number in SUBJECTS:
            truth = answer_of(replay.audit.venue, subject, number)
            if not truth:
                continue
            reported_index, reported = respond(subject, number, index, truth)
            query = encode_query(0, subject, number, 0, messages.LINEARIZABLE, 0, 0)
            reads.append(
                Operation(
                    9, 0, 0, query, 1, 2, Outcome.OK, log_index=reported_index, answer=reported
                )
            )
    return reads


def judged(log: Log, reads: list[Operation], start: int = 0) -> Findings:
    """Return what the check finds, in a replay of the whole log."""
    replay = LogReplay(GENESIS)
    check = AnswerCheck(reads, start)
    for index, group in log:
        check.before(index, replay)
        replay.apply(index, group)
    check.before(log[-1][0] + 1, replay)
    return check.findings


def test_correct_answers_are_all_checked_in_any_order() -> None:
    _, log = busy_run()
    reads = reads_of(log, lambda _subject, _number, index, truth: (index, truth))

    findings = judged(log, reads[::-1])

    assert findings.ok
    assert findings.counts["answers compared"] == len(reads) > 2 * len(log)


@pytest.mark.parametrize("wanted", SUBJECTS)
def test_answer_with_one_wrong_bit_is_detected(wanted: tuple[int, int]) -> None:
    _, log = busy_run()
    last = log[-1][0]

    def respond(subject: int, number: int, index: int, truth: bytes) -> tuple[int, bytes]:
        wrong = (subject, number) == wanted and index == last
        return index, bytes([truth[0] ^ 1]) + truth[1:] if wrong else truth

    findings = judged(log, reads_of(log, respond))

    (finding,) = findings.examples
    assert finding.invariant == ANSWERED
    assert f"as of index {last}" in finding.what


def test_checker_detects_a_stale_read_that_claims_a_later_log_index() -> None:
    """A deposed leader would answer with stale data."""
    _, log = busy_run()
    reads = reads_of(log, lambda _subject, _number, index, truth: (index + 1, truth))

    assert judged(log, reads).found[ANSWERED] > 0


def test_answers_that_cannot_be_compared_are_not_counted() -> None:
    """The checker skips unanswered reads, other query types, and reads older than the log."""
    _, log = busy_run()
    reads = reads_of(log, lambda _subject, _number, index, _truth: (index, b"wrong"))
    depth = encode_query(0, messages.DEPTH, 1, 0, messages.LINEARIZABLE, 0, 0)
    others = [
        Operation(9, 0, 0, reads[0].frame, 1, 0, Outcome.UNKNOWN),
        Operation(9, 0, 0, depth, 1, 2, Outcome.OK, log_index=3, answer=b"wrong"),
    ]

    findings = judged(log, others)
    assert (findings.ok, findings.counts["answers compared"]) == (True, 0)
    findings = judged(log, reads, start=log[-1][0] + 1)
    assert (findings.ok, findings.counts["answers before the log"]) == (True, len(reads))
