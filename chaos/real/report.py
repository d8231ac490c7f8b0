"""The report of a run."""

from datetime import datetime
from typing import Final

from quorumbook.chaos.real.campaign import RunState
from quorumbook.chaos.real.catalogue import CATALOGUE
from quorumbook.chaos.real.figures import figures_of
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.report.run_report import Figure, RunReport
from quorumbook.chaos.report.source_commit import source_commit
from quorumbook.node._pure import build_form

_ACKNOWLEDGED_GOAL: Final = 1_000_000
_KINDS_GOAL: Final = 25
_LONG_MINUTES: Final = 10.0
"""Runs shorter than this need not reach the figures of long ones."""
_SHORT_KINDS_GOAL: Final = 12
_SHORT_MINUTES: Final = 2.0


def report_of(
    course: RunState, command: str, started: datetime, elapsed_seconds: float
) -> RunReport:
    """Return the report of a finished run; `command` is its complete command line."""
    timeline = course.timeline
    report = RunReport(
        _title(course),
        command,
        source_commit(),
        started.isoformat(timespec="seconds"),
        elapsed_seconds,
        operations=course.operations,
        faults=dict(sorted(timeline.faults.items())),
        unfelt=dict(sorted(timeline.unfelt.items())),
        left_out=left_out(course),
        failovers_ms=course.failovers_ms,
        recoveries_ms=course.recoveries_ms,
        checks={
            "progress of a connected majority": course.list_checks,
            **course.checks,
            **timeline.checks,
            "rounds that converged and were judged": course.judged,
        },
        violations=timeline.violations,
        timeline=timeline.moments,
        interrupted=course.interrupted,
        core=build_form(),
    )
    report.figures = _figures(course, timeline.reproduce) + figures_of(course)
    return report


def _title(course: RunState) -> str:
    """Return a title with the extent of the run, so that a short one is recognised."""
    site = "on loopback, without root" if course.capabilities.rootless else "in namespaces"
    name = "real"
    if course.interrupted or course.failed:
        name += ", interrupted" if course.interrupted else ", ended by an error"
    rounds = f"{course.judged} round{'' if course.judged == 1 else 's'} judged"
    kinds = f"{len(course.timeline.faults)} of {len(course.kinds)} kinds of faults"
    return f"{name}: {course.campaign.nodes} nodes {site}, {rounds}, {kinds}"


def left_out(course: RunState) -> dict[str, str]:
    """Return the kinds that never took effect, and why."""
    chosen = {kind.name for kind in course.kinds}
    reasons = {}
    for name, kind in sorted(CATALOGUE.items()):
        lacking = course.capabilities.lack(kind.needs)
        if lacking:
            reasons[name] = lacking
        elif name in chosen and name not in course.timeline.faults:
            reasons[name] = _why_not(course.timeline, name)
    return reasons


def _why_not(timeline: Timeline, name: str) -> str:
    if timeline.unfelt[name]:
        return f"tried, but without effect: {timeline.unfelt[name]}"
    if timeline.unsuitable[name]:
        return f"drawn, but the cluster was never in a state for it: {timeline.unsuitable[name]}"
    return "its turn did not come before the time was over"


def _figures(course: RunState, command: str) -> list[Figure]:
    """Return the goals; for an interrupted run, only those that must always hold."""
    if not course.judged:
        return []
    found = course.operations
    acknowledged = found.acknowledged + found.rejected
    kinds = len(course.timeline.faults)
    wrong = found.lost + found.duplicated + found.altered + found.diverged
    counted = course.campaign.times > 0
    long = (
        course.campaign.minutes >= _LONG_MINUTES
        and not course.capabilities.rootless
        and not counted
    )
    broken = [
        Figure(
            "lost, duplicated, altered, diverged",
            f"{found.lost}, {found.duplicated}, {found.altered}, {found.diverged}",
            "0",
            wrong == 0,
            command,
        )
    ]
    if course.interrupted or course.failed:
        return broken
    figures = [
        *broken,
        Figure(
            "acknowledged commands",
            f"{acknowledged:,} ({found.rejected:,} of them rejected)",
            f"{_ACKNOWLEDGED_GOAL:,}" if long else "at least 1",
            acknowledged >= (_ACKNOWLEDGED_GOAL if long else 1),
            command,
        ),
    ]
    if course.kinds:  # A run that breaks nothing proves nothing.
        goal = 1
        if (
            not counted
            and course.campaign.minutes >= _SHORT_MINUTES
            and len(course.kinds) >= _SHORT_KINDS_GOAL
        ):
            goal = min(_KINDS_GOAL if long else _SHORT_KINDS_GOAL, len(course.kinds))
        figures.append(
            Figure("kinds of faults injected", f"{kinds}", f"{goal}", kinds >= goal, command)
        )
    return figures
