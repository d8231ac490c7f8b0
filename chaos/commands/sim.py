"""`python -m quorumbook.chaos sim`: whole clusters from seeds."""

import os
import time
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import click

from quorumbook.chaos.commands.end_request import ShutdownRequest, interruptible
from quorumbook.chaos.commands.finite import FiniteRange
from quorumbook.chaos.commands.protected_coverage import add_protected_coverage
from quorumbook.chaos.commands.seeds import seeds_of
from quorumbook.chaos.invocation import invocation_given
from quorumbook.chaos.report.listener import tolerate_closed_pipe
from quorumbook.chaos.report.publish import publish
from quorumbook.chaos.report.run_report import Figure, RunReport
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.chaos.simulation.campaign import Tally, WorkerDiedError, run_cases
from quorumbook.chaos.simulation.cases import Cases
from quorumbook.chaos.simulation.faults.injection import FaultKind
from quorumbook.chaos.simulation.faults.members import COMPLETED, LEADER_FAULTS
from quorumbook.chaos.simulation.faults.registry import (
    FAULTS,
    MEMBER_CHANGES,
    NOT_WITH_SIGNATURES,
    ON_REQUEST,
    OUTAGES,
    PLANNED,
    WITH_SIGNATURES,
)
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.liar.registry import LAST_LIES, LIES, REFUSED_LIES
from quorumbook.chaos.simulation.quiet_logs import silence
from quorumbook.chaos.simulation.rolling_upgrade import FAULTS as UPGRADES
from quorumbook.chaos.simulation.scripts.registry import SCRIPTS
from quorumbook.chaos.simulation.seed_run import Case, kinds_named
from quorumbook.chaos.simulation.setting import Versions
from quorumbook.chaos.simulation.settlement import FAULTS as FAULTS_OF_CHAINS
from quorumbook.chaos.simulation.signed.crashing_cluster import FAULTS as LOSSES
from quorumbook.chaos.simulation.timeline import lines, run_recorded
from quorumbook.chaos.simulation.violation_report import ViolationReporter
from quorumbook.chaos.workloads.registry import EVERY
from quorumbook.cluster.runtime.output.source_commit import source_commit
from quorumbook.node.domain.entries import NEWEST_RULES

_MANY: Final = 500
"""Number of seeds from which on every fault and every invariant must have been exercised."""
_MANY_CHAINS: Final = 4 * _MANY
"""The same for the faults of chains: one seed in four has a chain."""
_USUAL_FAULTS: Final = (*PLANNED, *LEADER_FAULTS, *UPGRADES)
_MOST_SECONDS: Final = 600.0
_MOST_MINUTES: Final = 100_000.0
_LINES: Final = 60
"""Number of lines at the end of a violation's timeline that are printed at once."""


@click.command()
@click.option(
    "--seeds",
    metavar="A:B",
    callback=seeds_of,
    default="0:100",
    show_default=True,
    help="A:B, or one.",
)
@click.option("--nodes", type=click.Choice(["3", "5"]), default="3", show_default=True)
@click.option("--faults", help="Only these kinds, by comma; `none` for none.")
@click.option(
    "--seconds",
    type=FiniteRange(0, _MOST_SECONDS),
    default=0.0,
    help="Virtual seconds of faults; 0: drawn.",
)
@click.option("--keep", help="Only these faults of one seed's plan, by number; `none` for none.")
@click.option(
    "--script",
    type=click.Choice(list(SCRIPTS)),
    help="Play a known schedule instead of faults; the seed draws the rest.",
)
@click.option("--signed", is_flag=True, help="Protect the exchange, and require signatures.")
@click.option(
    "--liar", is_flag=True, help="Give one node to a thief. Without --signed, it takes the money."
)
@click.option(
    "--rules",
    type=click.IntRange(1, NEWEST_RULES),
    help="Keep these trading rules. Otherwise most seeds draw the newest.",
)
@click.option(
    "--vault",
    type=click.Choice(["1", "3"]),
    help="The vault's version in seeds with a chain. Otherwise most draw 3.",
)
@click.option("--timeline", is_flag=True, help="Print what happened in one seed, line by line.")
@click.option("--shrink", is_flag=True, help="Make each failing case as small as possible.")
@click.option("--first", is_flag=True, help="Stop at the first violation.")
@click.option(
    "--processes", type=click.IntRange(1, 1_024), default=os.cpu_count, show_default="cores"
)
@click.option(
    "--minutes",
    type=FiniteRange(0, _MOST_MINUTES),
    default=0.0,
    help="Stop after so long; 0: at the last seed.",
)
@click.option("--list-faults", is_flag=True, help="Print what can break and stop.")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="And as a page.")
def command(
    seeds: range,
    nodes: str,
    faults: str | None,
    seconds: float,
    keep: str | None,
    script: str | None,
    signed: bool,
    liar: bool,
    rules: int | None,
    vault: str | None,
    timeline: bool,
    shrink: bool,
    first: bool,
    processes: int,
    minutes: float,
    list_faults: bool,
    json_file: Path | None,
    html_file: Path | None,
) -> int:
    """Simulate whole clusters, one per seed. The same seed gives the same run, byte for byte.

    Ctrl-C and SIGTERM end it with the results so far: code 130 or 143, or 1 if they include a
    violation.
    """
    if list_faults:
        _list_faults()
        return 0
    if len(seeds) > 1 and (timeline or keep is not None):
        raise click.UsageError("--timeline and --keep are about one seed: write --seeds 4711")
    _check_script(script, nodes, others=faults is not None or keep is not None or seconds > 0)
    case = Case(seeds.start, int(nodes), seconds, _kinds(faults), None, script or "", signed, liar)
    case = case._replace(versions=Versions(rules or 0, int(vault or 0)))
    _check_protection(case)
    case = case._replace(kept=_kept(keep, case))
    silence()
    title = f"Simulation of {nodes} nodes"
    report = RunReport(title, invocation_given(), source_commit(), datetime.now(UTC).isoformat())
    cases = Cases(seeds, case)
    tally = Tally(report)
    with interruptible() as interruption:
        wanted = _wanted(report, interruption, 60 * minutes, first=first)
        reporter = ViolationReporter(
            report, _print_progress, shrink=shrink, wanted=lambda: not interruption.asked
        )
        died = ""
        if timeline:
            _show(case, tally, reporter)
        else:
            died = _run(cases, tally, reporter, processes, wanted)
            asked = interruption.asked or bool(died)
            report.interrupted = asked and report.seeds < len(cases)
            if case.is_whole and case.is_protected:
                add_protected_coverage(report, case)
            elif case.is_whole and report.seeds >= _MANY and not report.interrupted:
                report.figures = _figures(report)
            elif case.is_whole and report.seeds < _MANY:
                report.left_out |= _untouched(report)
        code = publish(report, json_file, html_file, interruption.code)
    if died:
        raise click.ClickException(died)
    return code


def _list_faults() -> None:
    groups = {
        "": _described(FAULTS),
        "\nin every fifth seed, or in all if --faults names one:\n": _described(MEMBER_CHANGES),
        "\nonly if --faults names it:\n": _described(ON_REQUEST),
        "\nwith --signed:\n": _described(OUTAGES) | LOSSES,
        "\nnot with --signed, because:\n": NOT_WITH_SIGNATURES,
        "\nwith --liar:\n": _described(REFUSED_LIES),
        "\nwith --liar, one of these at the end:\n": _described(LAST_LIES),
        "\nin most of these changes:\n": LEADER_FAULTS,
        "\nof their own accord, in every fourth seed:\n": {**UPGRADES, **FAULTS_OF_CHAINS},
    }
    for title, faults in groups.items():
        click.echo(title + "\n".join(f"{name:22} {what}" for name, what in faults.items()))


def _described(faults: dict[str, FaultKind]) -> dict[str, str]:
    return {name: (kind.inject.__doc__ or "").split("\n")[0] for name, kind in faults.items()}


def _check_script(script: str | None, nodes: str, *, others: bool) -> None:
    if script is None:
        return
    if others:
        raise click.UsageError("--script plays its own schedule: no --faults, --keep or --seconds")
    if SCRIPTS[script].nodes != int(nodes):
        raise click.UsageError(f"--script {script} needs --nodes {SCRIPTS[script].nodes}")


def _check_protection(case: Case) -> None:
    """Refuse a script or a fault that does not go with `--signed` and `--liar` as they are."""
    if case.is_protected and case.script:
        raise click.UsageError("--script plays its own schedule: no --signed or --liar")
    if case.versions.rules and (case.is_protected or case.changes_members):
        raise click.UsageError(
            "--signed, --liar and member changes need the newest rules: no --rules"
        )
    for kind in case.kinds or ():
        if kind in LIES and not case.has_liar:
            raise click.UsageError(f"--faults {kind} needs --liar")
        if kind in OUTAGES and not case.is_signed:
            raise click.UsageError(f"--faults {kind} needs --signed")
        if kind in MEMBER_CHANGES and case.has_liar:
            raise click.UsageError(f"--faults {kind} is not simulated with --liar")
        if case.is_protected and kind not in LIES and kind not in WITH_SIGNATURES:
            raise click.UsageError(f"--faults {kind} is not simulated with --signed or --liar")


def _wanted(
    report: RunReport, interruption: ShutdownRequest, seconds: float, *, first: bool
) -> Callable[[], bool]:
    """Return whether to continue: until interrupted or out of time, and for at least one seed."""
    deadline = time.monotonic() + seconds if seconds else float("inf")

    def wanted() -> bool:
        if interruption.asked or (first and report.violations):
            return False
        return report.seeds == 0 or time.monotonic() < deadline

    return wanted


def _kinds(faults: str | None) -> tuple[str, ...] | None:
    if faults is None:
        return None
    if not faults:
        raise click.BadParameter("names no kind; `none` is for no faults", param_hint="--faults")
    names = [] if faults == "none" else faults.split(",")
    try:
        return kinds_named(names)
    except KeyError as error:
        raise click.BadParameter(
            f"there is no fault {error}; --list-faults shows all", param_hint="--faults"
        ) from error


def _kept(keep: str | None, case: Case) -> tuple[int, ...] | None:
    """Return the numbers that `keep` names, each of which `case` has planned."""
    if keep is None:
        return None
    planned = [one.number for one in case.plan()]
    try:
        kept = () if keep == "none" else tuple(int(number) for number in keep.split(","))
    except ValueError as error:
        message = "numbers of planned faults, by comma, or `none`"
        raise click.BadParameter(message, param_hint="--keep") from error
    strange = [str(number) for number in kept if number not in planned]
    if strange:
        message = f"this run plans {len(planned)} faults, numbered from 0: no {', '.join(strange)}"
        raise click.BadParameter(message, param_hint="--keep")
    return kept


def _run(
    cases: Cases,
    tally: Tally,
    reporter: ViolationReporter,
    processes: int,
    wanted: Callable[[], bool],
) -> str:
    """Run all cases, count them, and report each violation at once.

    Returns how a worker died, if one did.
    """
    died = ""
    try:
        for result in run_cases(cases, processes, wanted):
            violation = tally.add(result)
            if violation is not None:
                shown = reporter.report(result, violation)
                _print_progress(
                    "\n".join([f"  {violation.reproduce}", *lines(shown.timeline)[-_LINES:]])
                )
    except WorkerDiedError as error:
        died = str(error)
    return died


def _show(case: Case, tally: Tally, reporter: ViolationReporter) -> None:
    """Run one case with its timeline; a failing one as `reporter` shows it best."""
    result = run_recorded(case)
    violation = tally.add(result)
    if violation is not None:
        result = reporter.report(result, violation)
    tally.report.timeline = result.timeline
    _print_progress("\n".join([*lines(result.timeline), f"trace {result.trace_hash}"]))


def _print_progress(text: str) -> None:
    with tolerate_closed_pipe():
        click.echo(text)


def _figures(report: RunReport) -> list[Figure]:
    """Return the figures that many seeds must reach: a check that never runs proves nothing."""
    kinds = [*_USUAL_FAULTS, *(FAULTS_OF_CHAINS if report.seeds >= _MANY_CHAINS else ())]
    injected = [kind for kind in kinds if report.faults.get(kind)]
    missing = sorted(EVERY - report.commands.keys())
    looked = [one.name for one in INVARIANTS if report.checks.get(one.name)]
    completed = [kind for kind in COMPLETED if report.member_changes.get(kind)]
    return [
        Figure(
            "kinds of faults that struck",
            f"{len(injected)} of {len(kinds)}",
            "all",
            len(injected) == len(kinds),
            report.command,
        ),
        Figure(
            "kinds of member changes that were completed",
            f"{len(completed)} of {len(COMPLETED)}",
            "all",
            len(completed) == len(COMPLETED),
            report.command,
        ),
        Figure(
            "types of commands that were carried out",
            f"{len(EVERY) - len(missing)} of {len(EVERY)}"
            + (f"; never {', '.join(missing)}" if missing else ""),
            "all",
            not missing,
            report.command,
        ),
        Figure(
            "invariants that looked at something",
            f"{len(looked)} of {len(INVARIANTS)}",
            "all",
            len(looked) == len(INVARIANTS),
            report.command,
        ),
    ]


def _untouched(report: RunReport) -> dict[str, str]:
    """Return what a short run has not covered."""
    found = {
        "faults that never struck": [
            kind for kind in (*_USUAL_FAULTS, *FAULTS_OF_CHAINS) if not report.faults.get(kind)
        ],
        "commands that were never carried out": sorted(EVERY - report.commands.keys()),
        "invariants that never looked": [
            one.name for one in INVARIANTS if not report.checks.get(one.name)
        ],
    }
    return {what: ", ".join(names) for what, names in found.items() if names}
