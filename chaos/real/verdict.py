"""Checks a round: the clients' histories against the data of the stopped nodes."""

from collections.abc import Iterable
from pathlib import Path
from typing import Final

from quorumbook.chaos.checkers.judgement import Judgement, judge
from quorumbook.chaos.failover_gap import of_all
from quorumbook.chaos.history import write_history
from quorumbook.chaos.real.clients.recording import failover_gaps, operations, recordings
from quorumbook.chaos.real.losses import KEPT, LOSSES, LossCheck
from quorumbook.chaos.real.timeline import Timeline

_COMPLAINTS_MOST: Final = 20
"""Of one session."""


def judge_round(
    folders: list[Path], recorded: Path, scratch: Path, timeline: Timeline, lost: int = 0
) -> Judgement:
    """Check stopped nodes by their `folders` and the clients by their recordings.

    `lost` is how many commands the clients have counted as lost. The histories are written to
    `scratch` and kept.
    """
    histories = scratch / "histories"
    histories.mkdir()
    files, declared = [], 0
    for recording in recordings(recorded):
        files.append(histories / f"{recording.name}.jsonl")
        check = LossCheck(recording)
        write_history(files[-1], check.watch(operations(recording)))
        declared += check.declared
        timeline.checks[LOSSES] += check.looked
        timeline.checks[KEPT] += check.looked > 0  # Readers have no session.
        for forgotten in check.forgotten:
            timeline.violate(KEPT, forgotten)
        for wrong in check.wrong[:_COMPLAINTS_MOST]:
            timeline.violate(LOSSES, wrong)
    if lost > declared:
        timeline.violate(LOSSES, f"{lost} commands were counted as lost, {declared} are recorded")
    judgement = judge(files, folders, complete=True)
    for finding in judgement.findings:
        timeline.violate(finding.invariant, finding.what)
    return judgement


def failovers_ms(recorded: Path, killed_ns: Iterable[int]) -> list[float]:
    """Return, for each kill of a leader, the gap in the clients' view.

    It lasts from the last acknowledgement on any old connection to the first on any new one.
    """
    every = [failover_gaps(recording) for recording in recordings(recorded)]
    found = []
    for at_ns in killed_ns:
        across = [next((one for one in session if one.until_ns > at_ns), None) for session in every]
        crossed = [one for one in across if one is not None and one.from_ns <= at_ns + 100_000_000]
        if crossed:
            found.append(max(0.0, of_all(crossed).ms))
    return found
