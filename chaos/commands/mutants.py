"""`python -m quorumbook.chaos mutants`: checks that the simulator finds planted bugs."""

import os
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path
from shlex import quote
from statistics import median

import click

from quorumbook.chaos.commands.finite import FiniteRange
from quorumbook.chaos.commands.seeds import seeds_of
from quorumbook.chaos.disks.workplace import remove_leftovers
from quorumbook.chaos.invocation import invocation, invocation_given
from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.mutants.planting import plant
from quorumbook.chaos.mutants.registry import MUTANTS
from quorumbook.chaos.mutants.trial import Trials, Verdict
from quorumbook.chaos.report.publish import publish
from quorumbook.chaos.report.run_report import Figure, Moment, RunReport, Violation
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.chaos.shutdown import until_shutdown
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.runtime.output.source_commit import source_commit

_LEAST = 25
_CONTROL_SEEDS = 60
_MEDIAN_MOST = 50


@click.command()
@click.option("--only", help="Only these, by comma; `guards-off` for the core's own.")
@click.option(
    "--seeds",
    metavar="A:B",
    callback=seeds_of,
    default="0:200",
    show_default=True,
    help="A:B, at most.",
)
@click.option("--processes", type=click.IntRange(1), default=os.cpu_count, show_default="cores")
@click.option(
    "--seconds-each", type=FiniteRange(1), default=300.0, show_default=True, help="At most."
)
@click.option(
    "--keep-copy",
    type=click.Path(path_type=Path, file_okay=False),
    help="Plant the one bug of --only here, in a new folder that stays, with what to run there.",
)
@click.option("--list", "list_only", is_flag=True, help="Print what would be planted and stop.")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="And as a page.")
def command(
    only: str | None,
    seeds: range,
    processes: int,
    seconds_each: float,
    keep_copy: Path | None,
    list_only: bool,
    json_file: Path | None,
    html_file: Path | None,
) -> int:
    """Plant known bugs in a copy, one at a time, and count the seeds until each is detected.

    Example: .venv/bin/python -m quorumbook.chaos mutants --only fifo-broken,no-fdatasync
    """
    chosen = _chosen(only)
    if list_only:
        rows = [
            (one.name, one.area, one.what, ", ".join(one.breaks), " ".join(one.options))
            for one in chosen
        ]
        print_table("Planted bugs", ("name", "in", "what", "breaks", "with"), rows)
        return 0
    if keep_copy is not None:
        _require_new(keep_copy, chosen)
    for folder in remove_leftovers():
        click.echo(f"removed what an earlier run left behind: {folder}")
    began_at = datetime.now(UTC).isoformat()
    report = RunReport("Planted bugs", invocation_given(), source_commit(), began_at)
    began = time.monotonic()
    trials = Trials(seeds, seconds_each)
    verdicts: dict[str, Verdict] = {}
    with until_shutdown(report) as ending:
        if keep_copy is None:
            _try_all(chosen, trials, processes, verdicts, report.timeline)
            control = Trials(seeds[:_CONTROL_SEEDS], seconds_each)
            report.violations += _controls(chosen, control, processes)
        else:
            verdict = verdicts[chosen[0].name] = _kept(chosen[0], trials, keep_copy)
            report.timeline = [_moment(verdict, 0.0, time.monotonic() - began)]
    report.elapsed_seconds = time.monotonic() - began
    which = ("--only", only) if only else ()
    again = invocation("mutants", *which, "--seeds", f"{seeds.start}:{seeds.stop}")
    tried = [verdicts[mutant.name] for mutant in chosen if mutant.name in verdicts]
    _fill_in(report, tried, again, whole=not (only or report.interrupted))
    return publish(report, json_file, html_file, ending.code)


def _chosen(only: str | None) -> list[Mutant]:
    if only is None:
        return list(MUTANTS.values())
    if only == "guards-off":
        return [mutant for mutant in MUTANTS.values() if mutant.guards_off]
    try:
        return [MUTANTS[name] for name in only.split(",")]
    except KeyError as error:
        raise click.BadParameter(
            f"there is no bug {error}; --list shows all", param_hint="--only"
        ) from error


def _require_new(keep_copy: Path, chosen: Sequence[Mutant]) -> None:
    if len(chosen) != 1:
        raise click.UsageError("--keep-copy needs --only with one name")
    if keep_copy.exists() and any(keep_copy.iterdir()):
        raise click.UsageError(f"--keep-copy: {keep_copy} is not empty; name a new folder")


def _kept(mutant: Mutant, trials: Trials, folder: Path) -> Verdict:
    """Try one bug in a copy that is kept, and print the command that shows it there."""
    plant(mutant, folder)
    verdict = trials.run_in(folder, mutant)
    _print_progress(verdict)
    click.echo(f"the sources with {mutant.name} ({mutant.file}) stay in {folder}")
    if verdict.caught:
        there = quote(str(folder.absolute()))
        click.echo(f"line by line, what the bug does:\n  cd {there} && {verdict.reproduce}")
    return verdict


def _moment(verdict: Verdict, from_seconds: float, until_seconds: float) -> Moment:
    """Return when a bug was tried, in the timeline of its part of the product."""
    mutant = verdict.mutant
    assert mutant is not None
    return Moment(
        1e3 * from_seconds,
        mutant.area,
        "seen" if verdict.caught else "not seen",
        f"{mutant.name}: {_finding(verdict)}",
        1e3 * until_seconds,
    )


def _print_progress(verdict: Verdict) -> None:
    assert verdict.mutant is not None
    click.echo(f"{verdict.mutant.name:38} {_finding(verdict)}")


def _finding(verdict: Verdict) -> str:
    """Return the result of a trial. A violation that does not belong to the bug is marked."""
    if verdict.caught:
        text = f'seed {verdict.seed} violates "{verdict.invariant}"'
    else:
        text = f"NOT SEEN in {verdict.seeds} seeds {verdict.what}".rstrip()
    if not verdict.others:
        return text
    return f"{text} (besides what it is not about: {'; '.join(verdict.others[:3])})"


def _try_all(
    chosen: Sequence[Mutant],
    trials: Trials,
    processes: int,
    verdicts: dict[str, Verdict],
    timeline: list[Moment],
) -> None:
    """Try all bugs, some at a time; store each verdict and report it at once."""
    began = time.monotonic()

    def attempt(mutant: Mutant) -> None:
        from_seconds = time.monotonic() - began
        verdicts[mutant.name] = verdict = trials.run(mutant)
        _print_progress(verdict)
        timeline.append(_moment(verdict, from_seconds, time.monotonic() - began))

    _at_once(attempt, chosen, trials, processes)


def _at_once[Tried, Came](
    attempt: Callable[[Tried], Came], tried: Iterable[Tried], trials: Trials, processes: int
) -> list[Came]:
    """Call `attempt` for each in threads; stop all if one fails or a signal arrives."""
    with ThreadPoolExecutor(processes) as pool:
        try:
            return list(pool.map(attempt, tried))
        except BaseException:
            trials.stop()
            raise


def _controls(chosen: Sequence[Mutant], trials: Trials, processes: int) -> list[Violation]:
    """Run copies without a bug with each set of options; return any errors."""

    def control(options: tuple[str, ...]) -> Verdict:
        verdict = trials.run(None, options)
        held = verdict.seeds > 0 and not verdict.caught
        text = " ".join(options) or "all faults"
        click.echo(f"{'no bug':38} {'holds' if held else 'BROKEN'} ({text})")
        return verdict

    options = dict.fromkeys(one.options for one in chosen)
    verdicts = _at_once(control, options, trials, processes)
    return [
        Violation("without a bug all seeds hold", verdict.what, verdict.reproduce)
        for verdict in verdicts
        if verdict.caught or not verdict.seeds
    ]


def _fill_in(report: RunReport, verdicts: list[Verdict], again: str, *, whole: bool) -> None:
    """Put figures, a row for each mutant, and survivors into the report."""
    caught = [verdict for verdict in verdicts if verdict.caught]
    report.seeds = sum(verdict.seeds for verdict in verdicts)
    report.seeds_per_minute = 60 * report.seeds / max(report.elapsed_seconds, 1e-9)
    enough = len(verdicts) >= _LEAST or not whole
    if verdicts:
        report.figures.append(
            Figure(
                "planted bugs caught",
                f"{len(caught)} of {len(verdicts)}",
                f"all of at least {_LEAST}" if whole else "all",
                len(caught) == len(verdicts) and enough,
                again,
            )
        )
    if caught:
        middle = median(verdict.seeds for verdict in caught)
        report.figures.append(
            Figure(
                "seeds to detection, median",
                f"{middle:g}",
                f"within {_MEDIAN_MOST}",
                middle <= _MEDIAN_MOST,
                again,
            )
        )
    for verdict in verdicts:
        _add_row(report, verdict)


def _add_row(report: RunReport, verdict: Verdict) -> None:
    mutant = verdict.mutant
    assert mutant is not None
    again = invocation("mutants", "--only", mutant.name)
    if verdict.caught:
        value = _finding(verdict)
        again += f" --seeds {verdict.seed} --keep-copy mutant-{mutant.name}"
    else:
        value = f"not in {verdict.seeds}"
        text = f"{mutant.name} ({mutant.what}): {_finding(verdict)}"
        report.violations.append(Violation("planted bugs are seen", text, again))
    name = f"{mutant.name} ({mutant.area})"
    report.figures.append(Figure(name, value, "seen", verdict.caught, again))
