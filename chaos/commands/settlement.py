"""`python -m quorumbook.chaos settlement`: kills nodes and settlers of a cluster with a vault."""

import sys
import time
from datetime import UTC, datetime
from pathlib import Path

import click

from quorumbook.chaos.invocation import invocation, invocation_given
from quorumbook.chaos.report.run_report import RunReport
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.chaos.shutdown import until_shutdown
from quorumbook.client import ClientError
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.flow_setup import FlowSetupError
from quorumbook.cluster.runtime.output.failure import DeploymentError


@click.command("settlement", short_help="kill nodes and settlers while batches settle")
@click.option("--kills", type=click.IntRange(1), default=10, show_default=True, help="In all.")
@click.option(
    "--chain",
    type=click.Choice(["dev", "anvil"]),
    default="dev",
    show_default=True,
    help="The chain that is built in, or anvil where it is.",
)
@click.option("--seed", type=int, default=1, show_default=True, help="Of what is drawn.")
@click.option("--json", "json_file", type=TARGET_FILE, help="Write the report.")
@click.option("--html", "html_file", type=TARGET_FILE, help="Write it as a page.")
def command(
    *, kills: int, chain: str, seed: int, json_file: Path | None, html_file: Path | None
) -> int:
    """Kill leaders and settlers while clients trade with money in a vault.

    Nodes, settlers and the chain are real. At the end, venue and vault must agree on every account.
    Faults of the chain itself are simulated: see `sim --list-faults`.
    """
    from quorumbook.chaos.measure.cluster import UnusableError
    from quorumbook.chaos.measure.options import Measurement
    from quorumbook.chaos.measure.settlement import EACH_SECONDS, RATE, soak
    from quorumbook.chaos.report.failure import report_failures
    from quorumbook.chaos.report.publish import publish
    from quorumbook.cluster.runtime.output.source_commit import source_commit

    started, began = datetime.now(UTC).isoformat("T", "seconds"), time.monotonic()
    report = RunReport("settlement", invocation_given(), source_commit(), started)
    again = invocation("settlement", "--kills", str(kills), "--chain", chain, "--seed", str(seed))
    measurement = Measurement(report, again, _print_progress, seed=seed)
    flow = generate_flow(round(RATE * EACH_SECONDS * (kills + 1)), runners=2, seed=seed)
    known = (UnusableError, FlowSetupError, ClientError, DeploymentError)
    with until_shutdown(report) as ending, report_failures(measurement.violation, *known):
        soak(measurement, flow, kills, chain)
    report.elapsed_seconds = time.monotonic() - began
    return publish(report, json_file, html_file, ending.code)


def _print_progress(text: str) -> None:
    click.echo(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr)
