"""The check of the commands that sessions report as lost."""

import asyncio
from pathlib import Path
from random import Random

import pytest
from nacl.signing import SigningKey

from quorumbook.chaos.history import write_history
from quorumbook.chaos.real.clients.progress import ProgressFile
from quorumbook.chaos.real.clients.recorded_session import RecordedSession
from quorumbook.chaos.real.clients.recording import SessionRecorder, operations, recordings
from quorumbook.chaos.real.losses import LossCheck
from quorumbook.client.transport.connection import Address
from quorumbook.node.domain.codes import Code
from tests.chaos.real.test_recording import SESSION, frames_from, reply


def checked(
    folder: Path, lost: list[tuple[int, int]], *, answered: int = 3, ended: bool = True
) -> LossCheck:
    """Record five commands, of which the first ones are answered; declare `lost`, and check."""
    recorder = SessionRecorder(folder, "trader", 7)
    recorder.sent(SESSION, 1, 5, frames_from(1, 5))
    for sequence in range(1, answered + 1):
        recorder.received(0, reply(sequence, Code.OK, 40))
    for first, last in lost:
        recorder.lost(first, last)
    if ended:
        recorder.close()
    (recording,) = recordings(folder)
    check = LossCheck(recording)
    write_history(folder / "history", check.watch(operations(recording)))
    return check


def test_unanswered_commands_reported_as_lost_are_accepted(tmp_path: Path) -> None:
    check = checked(tmp_path, [(4, 5), (4, 5)])

    assert check.wrong == []
    assert (check.looked, check.declared) == (5, 4)


@pytest.mark.parametrize(
    ("lost", "sequence", "message"),
    [
        ([(3, 5)], 3, "was declared lost, and ended OK at index 40"),
        ([(5, 5)], 4, "has no outcome, and was not reported as lost"),
        ([(4, 6)], 6, "was declared lost, and never sent"),
    ],
)
def test_wrong_or_missing_loss_report_is_detected(
    lost: list[tuple[int, int]], sequence: int, message: str, tmp_path: Path
) -> None:
    (wrong,) = checked(tmp_path, lost).wrong

    assert wrong == f"session of 0007-trader: sequence {sequence} {message}"


def test_session_lost_by_the_cluster_is_a_violation(tmp_path: Path) -> None:
    async def forget() -> None:
        recorder, progress = SessionRecorder(tmp_path, "trader", 7), ProgressFile(tmp_path / "p")
        session = RecordedSession(
            [Address("127.0.0.1", 1)],
            SigningKey.generate(),
            recorder,
            (progress, 0),
            window=16,
            random=Random(1),
        )
        session.send(lambda out: out.split(1, 1, 5))
        session.session.take_replies(reply(1, Code.UNKNOWN_SESSION, 0))
        await session.close()

    asyncio.run(forget())
    (recording,) = recordings(tmp_path)
    check = LossCheck(recording)

    assert list(check.watch(operations(recording)))
    assert check.wrong == []
    assert check.forgotten == ["session of 0007-trader: the cluster does not know the session"]


def test_commands_abandoned_by_a_closing_client_are_no_violation(tmp_path: Path) -> None:
    assert checked(tmp_path, [(4, 5)]).forgotten == []


def test_killed_client_need_not_report_its_losses(tmp_path: Path) -> None:
    assert checked(tmp_path, [], ended=False).wrong == []


def test_loss_reports_of_a_killed_client_are_still_checked(tmp_path: Path) -> None:
    assert len(checked(tmp_path, [(2, 3)], ended=False).wrong) == 2
