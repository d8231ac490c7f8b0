"""Formats the timeline of a run as lines of text."""

from typing import Any

from quorumbook.chaos.report.run_report import Moment
from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.seed_run import Case, SeedResult, run_case

_OMITTED = frozenset({"gateway_started"})


def run_recorded(case: Case) -> SeedResult:
    """Run `case` and return a timeline of its faults, roles, logs and violations."""
    running: list[Cluster] = []

    def take(event: str, facts: dict[str, Any]) -> None:
        if event in _OMITTED or not running:
            return
        level = facts.pop("level")
        text = " ".join(f"{key}={_short(value)}" for key, value in facts.items())
        running[0].note("log", level, f"{event} {text}")

    quiet_logs.redirect(take)
    try:
        return run_case(case, record=True, on_cluster=running.append)
    finally:
        quiet_logs.silence()


def lines(moments: list[Moment]) -> list[str]:
    """Return one line per event: milliseconds, source, description."""
    return [
        f"{moment.at_ms:10.3f} ms  {moment.lane:8} {moment.kind:14} {moment.text}"
        for moment in moments
    ]


def _short(value: object) -> str:
    text = str(value)
    return text if len(text) <= 40 else text[:37] + "..."
