"""`python -m quorumbook.chaos attack`: fuzzes decoders, and overloads a node with clients."""

import time
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from secrets import randbelow
from typing import TYPE_CHECKING

import click

from quorumbook.chaos.commands.finite import FiniteRange
from quorumbook.chaos.report.target import TARGET_FILE

if TYPE_CHECKING:
    from quorumbook.chaos.report.run_report import RunReport

_PARTS = ("fuzz", "overload")


@click.command("attack")
@click.argument("part", metavar="[PART]", type=click.Choice([*_PARTS, "all"]), default="all")
@click.option("--seconds", type=FiniteRange(1), help="For fuzzing: 60; quick: 10.")
@click.option(
    "--state",
    type=click.Path(file_okay=False, path_type=Path),
    default=Path(".quorumbook-attack"),
    show_default=True,
    help="Where findings of fuzzing are kept; later runs feed them again.",
)
@click.option("--seed", help="Of the inputs. [default: new]")
@click.option("--jobs", type=click.IntRange(1), default=1, show_default=True, help="Processes.")
@click.option("--target", "targets", multiple=True, help="Fuzz this decoder only; repeatable.")
@click.option(
    "--engine",
    type=click.Choice(["mutation", "atheris"]),
    default="mutation",
    show_default=True,
    help="What makes inputs; atheris follows coverage, where it is installed.",
)
@click.option(
    "--replay",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Feed one saved input to --target, and nothing else.",
)
@click.option("--quick", is_flag=True, help="Small numbers, for a look.")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="And as a page.")
def command(
    *,
    part: str,
    seconds: float | None,
    state: Path,
    seed: str | None,
    jobs: int,
    targets: tuple[str, ...],
    engine: str,
    replay: Path | None,
    quick: bool,
    json_file: Path | None,
    html_file: Path | None,
) -> int:
    """Fuzz the decoders, or overload a node with clients.

    PART is fuzz, or overload, which is short for `real --faults crowd --times 3`; both unless
    named.

    Example: .venv/bin/python -m quorumbook.chaos attack fuzz --seconds 60 --jobs 2
    """
    from quorumbook.chaos.attack.targets import all_targets
    from quorumbook.chaos.commands.real import RunOptions, run_faults
    from quorumbook.chaos.report.publish import publish
    from quorumbook.chaos.report.run_report import merge

    known = all_targets()
    for name in targets:
        if name not in known:
            raise click.UsageError(f"no target {name!r}; there are {', '.join(known)}")
    if replay is not None:
        return _replay(targets, replay)
    reports, asked = [], 0
    if part != "overload":
        drawn = seed or str(randbelow(1_000_000))
        names = targets or tuple(known)
        report, asked = _fuzz(names, drawn, seconds or (10 if quick else 60), jobs, engine, state)
        reports.append(report)
    if part != "fuzz" and not asked:
        report, asked = run_faults(RunOptions(rate=1_000, faults="crowd", times=1 if quick else 3))
        reports.append(report)
    return publish(merge(reports), json_file, html_file, asked)


def _fuzz(
    names: Sequence[str], seed: str, seconds: float, jobs: int, engine: str, folder: Path
) -> tuple[RunReport, int]:
    from quorumbook.chaos.attack import coverage_guided
    from quorumbook.chaos.attack.both_forms import compare
    from quorumbook.chaos.attack.fuzz import fuzz
    from quorumbook.chaos.attack.targets import all_targets
    from quorumbook.chaos.invocation import invocation, invocation_given
    from quorumbook.chaos.report.failure import report_failures
    from quorumbook.chaos.report.run_report import RunReport, Violation
    from quorumbook.chaos.shutdown import until_shutdown
    from quorumbook.cluster.runtime.output.source_commit import source_commit

    started, begun = datetime.now(UTC).isoformat(timespec="seconds"), time.monotonic()
    report = RunReport("fuzzing", invocation_given(), source_commit(), started)

    def violate(what: str, how: str, *words: str) -> None:
        report.violations.append(Violation(what, how, invocation("attack", "fuzz", *words)))

    with until_shutdown(report) as ending, report_failures(violate):
        if engine == "atheris":
            if not coverage_guided.is_installed():
                raise click.ClickException("--engine atheris needs atheris: `pip install atheris`")
            each = max(1, round(seconds / len(names)))
            for name in names:
                for done in coverage_guided.follow([name] * jobs, folder, each):
                    check = f"{name}, atheris"
                    report.checks[check] = report.checks.get(check, 0) + done.executions
                    report.violations += done.violations
        else:
            for fed in fuzz(names, seed, seconds, jobs, folder):
                click.echo(f"{fed.name}: {fed.executions:,} inputs")
                report.checks[fed.name] = fed.executions
                for how, file in fed.findings:
                    again = ("--target", fed.name, "--replay", str(file))
                    violate(f"the decoder {fed.name} keeps its promises", how, *again)
            targets = all_targets()
            compared = compare([targets[name] for name in names], seed, 2)
            if compared is not None:
                report.checks["compiled against pure"] = compared[0]
                report.violations += compared[1]
    report.elapsed_seconds = time.monotonic() - begun
    return report, ending.code


def _replay(targets: tuple[str, ...], file: Path) -> int:
    from quorumbook.chaos.attack.findings import read_inputs
    from quorumbook.chaos.attack.targets import all_targets

    if len(targets) != 1:
        raise click.UsageError("--replay needs one --target, the decoder that the input is for")
    try:
        inputs = read_inputs(file)
    except ValueError as error:
        raise click.UsageError(f"--replay: {error}") from error
    all_targets()[targets[0]].judge(inputs)
    click.echo(f"{targets[0]} kept its promises with {file}")
    return 0
