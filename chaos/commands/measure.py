"""`python -m quorumbook.chaos measure`: the figures of `real`, and recovery times."""

import sys
import time
from datetime import UTC, datetime
from pathlib import Path
from typing import Final, NamedTuple

import click

from quorumbook.chaos.commands.real import RunOptions, run_faults
from quorumbook.chaos.invocation import invocation, invocation_given
from quorumbook.chaos.report.run_report import RunReport, merge
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.cluster.operations.deploy.kinds import Kind


class MeasuredFault(NamedTuple):
    """The fault that `real` injects for a figure, and how often."""

    faults: str
    times: int
    quick: int
    is_launch: bool = False
    """Whether the exchange has a launch's election timeouts, signed commands and a vault."""


BROKEN: Final = {
    "failover": MeasuredFault("kill-leader", 50, 5),
    "launch-failover": MeasuredFault("kill-leader,pause-leader-long", 50, 5, is_launch=True),
    "pauses": MeasuredFault("pause-leader-short,pause-follower-short,pause-leader", 50, 5),
    "damage": MeasuredFault("damage", 100, 10),
    "limping": MeasuredFault("slow-disk,starved", 14, 3),
}
RECOVERY: Final = "recovery"


@click.command("measure", short_help="print the figures, each against its goal")
@click.argument(
    "figure", metavar="[FIGURE]", type=click.Choice([*BROKEN, RECOVERY, "all"]), default="all"
)
@click.option("--quick", is_flag=True, help="Few repetitions: does it work, not how well.")
@click.option("--times", type=click.IntRange(min=1), help="How often each fault is injected.")
@click.option("--seed", type=click.IntRange(0), default=1, show_default=True, help="Of the faults.")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="Write it as a page.")
def command(
    figure: str,
    *,
    quick: bool,
    times: int | None,
    seed: int,
    json_file: Path | None,
    html_file: Path | None,
) -> int:
    """Measure FIGURE (failover, launch-failover, pauses, damage, limping, recovery), or all.

    All but `recovery` are short for `real --faults ... --times N --rate 1000`. `launch-failover`
    kills and suspends the leader of an exchange with a launch's settings, at 400 commands a second.

    Example: .venv/bin/python -m quorumbook.chaos measure failover --times 50 --json failover.json
    """
    from quorumbook.chaos.report.publish import publish

    reports, asked = [], 0
    for name in (*BROKEN, RECOVERY) if figure == "all" else (figure,):
        if name == RECOVERY:
            report, asked = _recovery(quick=quick, times=times, seed=seed)
        else:
            broken = BROKEN[name]
            often = times or (broken.quick if quick else broken.times)
            options = RunOptions(seed=seed, rate=1_000, faults=broken.faults, times=often)
            if broken.is_launch:
                options = options._replace(rate=400, exchange=Kind.REAL, profile="production")
            report, asked = run_faults(options, only_possible=True)
        reports.append(report)
        if asked:
            break
    return publish(merge(reports), json_file, html_file, asked)


def _recovery(*, quick: bool, times: int | None, seed: int) -> tuple[RunReport, int]:
    from quorumbook.chaos.measure import recovery
    from quorumbook.chaos.measure.cluster import UnusableError
    from quorumbook.chaos.measure.options import Measurement
    from quorumbook.chaos.report.failure import report_failures
    from quorumbook.chaos.shutdown import until_shutdown
    from quorumbook.client import ClientError
    from quorumbook.cluster.demo.load.flow_setup import FlowSetupError
    from quorumbook.cluster.runtime.output.failure import DeploymentError
    from quorumbook.cluster.runtime.output.source_commit import source_commit
    from quorumbook.node._pure import build_form

    began = time.monotonic()
    started = datetime.now(UTC).isoformat("T", "seconds")
    report = RunReport("recovery", invocation_given(), source_commit(), started)
    report.core = build_form()
    if report.core == "pure":
        report.left_out["compiled core"] = "this is the core in pure Python: run `make build`"
    words = ["--quick"] if quick else []
    words += ["--times", str(times)] if times is not None else []
    measurement = Measurement(
        report, invocation("measure", RECOVERY, *words), _print_progress, quick, times, seed
    )
    with until_shutdown(report) as ending:
        known = (UnusableError, FlowSetupError, ClientError, DeploymentError)
        with report_failures(measurement.violation, *known):
            recovery.measure(measurement)
    report.elapsed_seconds = time.monotonic() - began
    return report, ending.code


def _print_progress(text: str) -> None:
    click.echo(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr)
