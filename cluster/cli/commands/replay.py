"""`quorumbook replay`: sends recorded orders to a running cluster."""

from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import BinaryIO

import click
import uvloop

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.log import damage_explained
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.demo.load.bulk_session import WINDOW
from quorumbook.cluster.demo.load.flow import Flow, FlowError, read_flow
from quorumbook.cluster.demo.load.flow_rejections import (
    Rejection,
    explain_rejections,
    orders_in_question,
)
from quorumbook.cluster.demo.load.flow_setup import FlowSetupError
from quorumbook.cluster.demo.load.replaying import (
    CONNECTIONS_MAX,
    LoadOptions,
    ReplayResult,
    replay_flow,
)
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.own_key import require_operator
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress


@click.command("replay", short_help="send recorded orders to the cluster")
@click.argument("file", type=click.Path(path_type=Path))
@click.option(
    "--connections",
    type=click.IntRange(1, CONNECTIONS_MAX),
    default=1,
    show_default=True,
    help="Number of sessions. Several sessions share the participants, and only the order "
    "within each session is kept.",
)
@click.option(
    "--window",
    type=click.IntRange(16, WINDOW),
    default=WINDOW,
    show_default=True,
    help="Largest number of unanswered commands in a session.",
)
@click.option(
    "--rate",
    type=click.IntRange(min=0),
    default=0,
    help="Commands per second; 0, the default, means as fast as possible.",
)
@click.option(
    "--save-replies",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Save all replies, for `verify --acknowledgements`.",
)
@data_option
@prints_result
def command(
    file: Path,
    connections: int,
    window: int,
    rate: int,
    save_replies: Path | None,
    *,
    data: Path,
) -> Result:
    """Send the recorded orders in FILE to the cluster.

    FILE is CSV, plain or compressed with gzip. The command first creates its event, markets and
    accounts. One session sends all rows in the order of the file, so two new clusters end with
    equal ledgers.

    The report counts the rejections and explains them from the log. It exits with code 1 if a
    rejection cannot be explained, or if the log no longer contains it.

    Example: quorumbook replay race.csv.gz --save-replies replies.bin && quorumbook verify
    --acknowledgements replies.bin
    """
    with failures_explained(FlowError, FlowSetupError, ClientError), ExitStack() as stack:
        flow = read_flow(file)
        deployment = open_deployment(data)
        require_operator(data)
        # Opened before anything is sent, because the replies arrive only once.
        kept = stack.enter_context(_opened(save_replies)) if save_replies is not None else None
        result = uvloop.run(replay_flow(deployment, flow, LoadOptions(connections, rate, window)))
        if kept is not None:
            kept.write(b"".join(result.replies))
            kept.flush()
        rejections = _explained(deployment, result)
    return Result(
        as_dict(flow, result, rejections),
        *_text(flow, result, rejections),
        failed=not all(one.why for one in rejections),
    )


def _opened(file: Path) -> BinaryIO:
    try:
        return file.open("wb")
    except OSError as error:
        raise DeploymentError(f"{file} cannot be written: {error.strerror}") from error


def _explained(deployment: Deployment, result: ReplayResult) -> list[Rejection]:
    """Explain the rejections by replaying the leader's log offline."""
    from quorumbook.node.audit.executions import Executions
    from quorumbook.node.audit.verify import replay_log

    accounts = result.stage.accounts
    executions = Executions(orders_in_question(result.sent, accounts))
    if executions:
        node = await_leader(deployment).node
        if deployment.is_elsewhere(node):
            print_lines(
                "warning: the leader's log is not here, so rejections are not explained", err=True
            )
            return explain_rejections(result.sent, accounts, executions)
        with damage_explained(), Progress(quiet=True) as progress:
            progress(f"explaining rejections: replaying the log of node {node}")
            replay_log(deployment.folder(node), executions.observe)
    return explain_rejections(result.sent, accounts, executions)


def as_dict(flow: Flow, result: ReplayResult, rejections: Sequence[Rejection]) -> dict[str, object]:
    """Return the result of a replay as JSON types."""
    return {
        "flow": flow.name,
        "event": result.stage.event,
        "markets": list(result.stage.markets),
        "commands": result.commands,
        "seconds": round(result.seconds, 4),
        "per_second": result.per_second,
        "latency_ns": result.latency._asdict(),
        "reconnections": result.reconnections,
        "codes": dict(result.codes),
        "rejections": [one._asdict() for one in rejections],
        "unexplained": [one.code for one in rejections if not one.why],
    }


def _text(flow: Flow, result: ReplayResult, rejections: Sequence[Rejection]) -> list[str | Table]:
    latency = result.latency
    summary = (
        f"{flow.name}: event {result.stage.event} with {len(result.stage.markets)} markets; "
        f"{result.commands} commands in {result.seconds:.2f} s, {result.per_second} a second; "
        f"latency p50 {latency.p50_ns / 1e6:.2f} ms, p99 {latency.p99_ns / 1e6:.2f} ms, "
        f"max {latency.most_ns / 1e6:.2f} ms"
    )
    rows = [(one.code, one.commands, one.why or "NOT EXPLAINED") for one in rejections]
    return [
        summary,
        Table(("code", "commands", "why"), rows, "rejections") if rows else "no rejections",
    ]
