"""The report of one run, as data: every command of `python -m quorumbook.chaos` fills one in.

`quorumbook.chaos.report.table` shows it to people, `to_json` to programs.
"""

from collections.abc import Iterable, Mapping

import msgspec


class Figure(msgspec.Struct):
    """A number with a goal, the command that prints it, and whether the goal was met."""

    name: str
    value: str
    goal: str
    met: bool
    command: str


class Moment(msgspec.Struct):
    """A point or a span on the timeline."""

    at_ms: float
    lane: str
    """Who it happened to: "node 1", "clients", "network", "disk"."""
    kind: str
    """What happened, in one word: "kill", "leader", "partition", "violation", ..."""
    text: str
    until_ms: float = -1.0
    """The end of a span; -1 for a point."""


class Violation(msgspec.Struct):
    """A violated invariant, and the command that shows it again."""

    invariant: str
    what: str
    reproduce: str
    seed: int = -1
    """The seed of a simulation; -1 for a real run."""
    timeline: list[str] = msgspec.field(default_factory=list)


class Operations(msgspec.Struct):
    """The clients' commands by result, and the checkers' findings about them."""

    acknowledged: int = 0
    rejected: int = 0
    unknown: int = 0
    reads: int = 0
    lost: int = 0
    duplicated: int = 0
    altered: int = 0
    diverged: int = 0

    def add(self, more: Operations) -> None:
        """Count those of another run, too."""
        for name in self.__struct_fields__:
            setattr(self, name, getattr(self, name) + getattr(more, name))


class RunReport(msgspec.Struct):
    """The results of one run. Lists of times are in ms."""

    title: str
    command: str
    """The command line that ran it."""
    commit: str
    """The git commit of the sources, or "unknown"."""
    started: str
    """UTC, ISO 8601."""
    elapsed_seconds: float = 0.0
    seeds: int = 0
    seeds_per_minute: float = 0.0
    simulated_seconds: float = 0.0
    work: dict[str, int] = msgspec.field(default_factory=dict)
    """Further amounts by name: steps of virtual time, segments, elections, ..."""
    operations: Operations = msgspec.field(default_factory=Operations)
    commands: dict[str, int] = msgspec.field(default_factory=dict)
    """The number of executed commands by type, if counted."""
    faults: dict[str, int] = msgspec.field(default_factory=dict)
    """How often each kind was injected."""
    unfelt: dict[str, int] = msgspec.field(default_factory=dict)
    """How often each kind was injected without taking effect."""
    left_out: dict[str, str] = msgspec.field(default_factory=dict)
    """Kinds that are not possible on this machine, and why."""
    failovers_ms: list[float] = msgspec.field(default_factory=list)
    """From the last old acknowledgement to the first new one."""
    recoveries_ms: list[float] = msgspec.field(default_factory=list)
    """From the start of a node to having caught up."""
    checks: dict[str, int] = msgspec.field(default_factory=dict)
    """How often each invariant was checked."""
    figures: list[Figure] = msgspec.field(default_factory=list)
    violations: list[Violation] = msgspec.field(default_factory=list)
    timeline: list[Moment] = msgspec.field(default_factory=list)
    trace: str = ""
    """A hash over the traces of all seeds, in order: equal for equal simulations."""
    interrupted: bool = False
    """Whether the run was interrupted."""
    core: str = ""
    """The form of the core, compiled or pure, if speed is measured; else empty."""
    member_changes: dict[str, int] = msgspec.field(default_factory=dict)
    """The number of completed member changes by kind."""
    lies: dict[str, int] = msgspec.field(default_factory=dict)
    """The number of lies that reached an honest node, by kind."""

    @property
    def held(self) -> bool:
        """Whether nothing was violated."""
        return not self.violations


def to_json(report: RunReport) -> bytes:
    """Return the report as one JSON object."""
    return msgspec.json.format(msgspec.json.encode(report), indent=1)


def from_json(content: bytes) -> RunReport:
    """Return the report that `to_json` wrote. Raises msgspec.ValidationError for anything else."""
    return msgspec.json.decode(content, type=RunReport)


def merge(reports: list[RunReport]) -> RunReport:
    """Return one report over several runs. Counts are added, lists and times are joined.

    Fields that identify the runs are joined if they differ.
    """
    assert reports, "nothing to merge"
    total = RunReport(
        _joined(report.title for report in reports),
        _joined(report.command for report in reports),
        _joined(report.commit for report in reports),
        min(report.started for report in reports),
        core=_joined(report.core for report in reports),
    )
    for report in reports:
        total.elapsed_seconds += report.elapsed_seconds
        total.seeds += report.seeds
        total.simulated_seconds += report.simulated_seconds
        total.operations.add(report.operations)
        add_counts(total.work, report.work)
        add_counts(total.commands, report.commands)
        add_counts(total.faults, report.faults)
        add_counts(total.unfelt, report.unfelt)
        add_counts(total.member_changes, report.member_changes)
        add_counts(total.lies, report.lies)
        add_counts(total.checks, report.checks)
        total.left_out.update(report.left_out)
        total.failovers_ms += report.failovers_ms
        total.recoveries_ms += report.recoveries_ms
        total.figures += report.figures
        total.violations += report.violations
        total.interrupted |= report.interrupted
        total.timeline += report.timeline
    if total.elapsed_seconds > 0:
        total.seeds_per_minute = 60 * total.seeds / total.elapsed_seconds
    return total


def add_counts(total: dict[str, int], more: Mapping[str, int]) -> None:
    """Add each count of `more` to the one of that name in `total`."""
    for name, count in more.items():
        total[name] = total.get(name, 0) + count


def _joined(words: Iterable[str]) -> str:
    """Return the different texts, each once, in their order."""
    return "; ".join(dict.fromkeys(filter(None, words)))
