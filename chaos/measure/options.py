"""The options, report and clock of one measurement."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field

from quorumbook.chaos.report.run_report import Figure, Moment, RunReport, Violation


@dataclass(slots=True)
class Measurement:
    """One running measurement: its size, its report, and its clock."""

    report: RunReport
    command: str
    """The command that prints the same figures again."""
    say: Callable[[str], None]
    quick: bool = False
    wanted: int | None = None
    """The requested number of repetitions, if any."""
    seed: int = 1
    began_ns: int = field(default_factory=time.perf_counter_ns)

    def times(self, full: int, quick: int) -> int:
        """Return the number of repetitions: as requested, or the default for the kind of run."""
        if self.wanted is not None:
            return self.wanted
        return quick if self.quick else full

    def figure(self, name: str, value: str, goal: str, *, met: bool) -> None:
        """Add a figure to the report, and print it."""
        self.report.figures.append(Figure(name, value, goal, met, self.command))
        self.say(f"{'met   ' if met else 'MISSED'} {name}: {value} (goal: {goal})")

    def violation(self, invariant: str, what: str) -> None:
        """Add a violation to the report, and print it."""
        self.report.violations.append(Violation(invariant, what, self.command))
        self.say(f"VIOLATED {invariant}: {what}")

    def count(self, fault: str) -> None:
        """Count an injected fault."""
        self.report.faults[fault] = self.report.faults.get(fault, 0) + 1

    def checked(self, invariant: str, number: int = 1) -> None:
        """Count checks of an invariant."""
        self.report.checks[invariant] = self.report.checks.get(invariant, 0) + number

    def moment(self, lane: str, kind: str, text: str, at_ns: int, until_ns: int) -> None:
        """Put a span on the timeline; times are of `time.perf_counter_ns`."""
        at_ms, until_ms = ((one - self.began_ns) / 1e6 for one in (at_ns, until_ns))
        self.report.timeline.append(Moment(at_ms, lane, kind, text, until_ms))
