"""The report of a run."""

from datetime import datetime
from typing import Final

from quorumbook.chaos.real.campaign import RunState
from quorumbook.chaos.real.catalogue import CATALOGUE
from quorumbook.chaos.real.figures import figures_of
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.report.run_report import Figure, RunReport
from quorumbook.cluster.runtime.output.source_commit import source_commit
from quorumbook.node._pure import build_form

_ACKNOWLEDGED_GOAL: Final = 1_000_000
_KINDS_GOAL: Final = 25
_LONG_MINUTES: Final = 10.0
"""Runs shorter than this need not reach the figures of long ones."""
_SHORT_KINDS_GOAL: Final = 12
_SHORT_MINUTES: Final = 2.0


def report_of(
    run_state: RunState, command: str, started: datetime, elapsed_seconds: float
) -> RunReport:
    """Return the report of a finished run; `command` is its complete command line."""
    timeline = run_state.timeline
    report = RunReport(
        _title(run_state),
        command,
        source_commit(),
        started.isoformat(timespec="seconds"),
        elapsed_seconds,
        operations=run_state.operations,
        faults=dict(sorted(timeline.faults.items())),
        unfelt=dict(sorted(timeline.unfelt.items())),
        left_out=left_out(run_state),
        failovers_ms=run_state.failovers_ms,
        recoveries_ms=run_state.recoveries_ms,
        checks={
            "progress of a connected majority": run_state.list_checks,
            **run_state.checks,
            **timeline.checks,
            "rounds that converged and were judged": run_state.judged,
        },
        violations=timeline.violations,
        timeline=timeline.moments,
        interrupted=run_state.interrupted,
        core=build_form(),
    )
    report.figures = _figures(run_state, timeline.reproduce) + figures_of(run_state)
    return report


def _title(run_state: RunState) -> str:
    """Return a title with the extent of the run, so that a short one is recognised."""
    site = "on loopback, without root" if run_state.capabilities.rootless else "in namespaces"
    name = "real"
    if run_state.interrupted or run_state.failed:
        name += ", interrupted" if run_state.interrupted else ", ended by an error"
    rounds = f"{run_state.judged} round{'' if run_state.judged == 1 else 's'} judged"
    kinds = f"{len(run_state.timeline.faults)} of {len(run_state.kinds)} kinds of faults"
    return f"{name}: {run_state.campaign.nodes} nodes {site}, {rounds}, {kinds}"


def left_out(run_state: RunState) -> dict[str, str]:
    """Return the kinds that never took effect, and why."""
    chosen = {kind.name for kind in run_state.kinds}
    reasons = {}
    for name, kind in sorted(CATALOGUE.items()):
        lacking = run_state.capabilities.missing_reason(kind.needs)
        if lacking:
            reasons[name] = lacking
        elif name in chosen and name not in run_state.timeline.faults:
            reasons[name] = _why_not(run_state.timeline, name)
    return reasons


def _why_not(timeline: Timeline, name: str) -> str:
    if timeline.unfelt[name]:
        return f"tried, but without effect: {timeline.unfelt[name]}"
    if timeline.unsuitable[name]:
        return f"drawn, but the cluster was never in a state for it: {timeline.unsuitable[name]}"
    return "its turn did not come before the time was over"


def _figures(run_state: RunState, command: str) -> list[Figure]:
    """Return the goals; for an interrupted run, only those that must always hold."""
    if not run_state.judged:
        return []
    found = run_state.operations
    acknowledged = found.acknowledged + found.rejected
    kinds = len(run_state.timeline.faults)
    wrong = found.lost + found.duplicated + found.altered + found.diverged
    counted = run_state.campaign.times > 0
    long = (
        run_state.campaign.minutes >= _LONG_MINUTES
        and not run_state.capabilities.rootless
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
    if run_state.interrupted or run_state.failed:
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
    if run_state.kinds:  # A run that breaks nothing proves nothing.
        goal = 1
        if (
            not counted
            and run_state.campaign.minutes >= _SHORT_MINUTES
            and len(run_state.kinds) >= _SHORT_KINDS_GOAL
        ):
            goal = min(_KINDS_GOAL if long else _SHORT_KINDS_GOAL, len(run_state.kinds))
        figures.append(
            Figure("kinds of faults injected", f"{kinds}", f"{goal}", kinds >= goal, command)
        )
    return figures
