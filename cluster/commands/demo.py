"""`quorumbook demo`: the demonstration that `make run` starts."""

import sys
import time
from contextlib import ExitStack
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.output_options import json_option
from quorumbook.cluster.commands.reporting.result import Result, Table
from quorumbook.cluster.history.embedded import start_history
from quorumbook.cluster.load.demonstration import ROWS, DemoReport, free_base_port, run_demo
from quorumbook.cluster.load.flow import FlowError, read_flow
from quorumbook.cluster.load.flow_generator import generate_flow
from quorumbook.cluster.load.flow_setup import FlowSetupError
from quorumbook.cluster.local.deployment import (
    Deployment,
    Plan,
    create_deployment,
    holds_cluster,
    open_deployment,
    remove_deployment,
)
from quorumbook.cluster.local.folder_lock import locked
from quorumbook.cluster.local.processes import (
    Watch,
    await_leader,
    end_on_sigterm,
    start_node,
    stop_all,
)
from quorumbook.cluster.output.console import FAILED, print_lines, shares, usdc
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.settlement.embedded import DEVELOPMENT, SettlementOptions, begin, complete
from quorumbook.node._pure import build_form

_LOOK_EVERY_SECONDS = 0.25
_DATA = Path(".quorumbook-demo")
_NODES = 3
_WISH = SettlementOptions(DEVELOPMENT)


@click.command(
    "demo", short_help="start a cluster, trade, kill the leader and check that nothing is lost"
)
@click.option(
    "--flow",
    "file",
    type=click.Path(path_type=Path),
    help="File with recorded orders. Default: generated orders.",
)
@click.option(
    "--rows",
    type=click.IntRange(min=1_000),
    help=f"Number of generated commands.  [default: {ROWS['compiled']}; pure: {ROWS['pure']}]",
)
@click.option(
    "--seed", type=int, default=1, show_default=True, help="Seed of the generated commands."
)
@click.option(
    "--once", is_flag=True, help="End after the report, with code 0 only if all checks passed."
)
@click.option(
    "--data",
    type=click.Path(file_okay=False, path_type=Path),
    default=_DATA,
    show_default=True,
    help="Folder of the demonstration. Files of an earlier one are removed.",
)
@json_option
def command(
    file: Path | None, rows: int | None, seed: int, *, once: bool, data: Path, as_json: bool
) -> None:
    """Start three nodes, trade, kill the leader and check that no order is lost.

    Deposits go through a vault on a development chain, and the report compares its ledger with the
    venue's. Afterwards the cluster keeps running until Ctrl-C.

    Example: quorumbook demo --flow race.csv.gz --once
    """
    tell = (lambda _text: None) if as_json else _tell
    with failures_explained(FlowError, FlowSetupError, ClientError), ExitStack() as ending:
        recorded = read_flow(file) if file else None
        end_on_sigterm()
        # Held until the nodes run: another demonstration does not touch a running cluster.
        with locked(data):
            deployment = _fresh(data)
            ending.callback(stop_all, deployment)
            tell(f"starting {_NODES} nodes and a development chain in {data}")
            begin(deployment, _WISH)
            for member in deployment.members:
                start_node(deployment, member.number)
        await_leader(deployment)
        tell("deploying USDC and the vault; starting a settler beside each node")
        complete(deployment, _WISH)
        # Generated while the settlers load.
        flow = recorded or generate_flow(rows or ROWS[build_form()], seed=seed)
        story = run_demo(deployment, flow, tell)
        _report(story).show(as_json=as_json)
        if not once:
            _serve(deployment, story)
    if not all(claim.held for claim in story.claims()):
        sys.exit(FAILED)


def _fresh(data: Path) -> Deployment:
    """Return a new cluster. Only an earlier demonstration in the same folder is removed."""
    if holds_cluster(data):
        earlier = open_deployment(data)
        running = [
            member.number
            for member in earlier.members
            if earlier.running(member.number) is not None
        ]
        if running:
            raise DeploymentError(
                f"nodes {running} still run in {data}; `quorumbook down --data {data}` stops them"
            )
        if not (data / _MARKER).exists():
            raise DeploymentError(
                f"{data} contains a cluster that is not a demonstration; choose another --data"
            )
        remove_deployment(data)
    deployment = create_deployment(data, Plan(_NODES, free_base_port(), "default"))
    (data / _MARKER).touch()
    return deployment


_MARKER = "demonstration"


def _report(story: DemoReport) -> Result:
    said = story.as_dict()
    latency = story.result.latency
    seen = story.audit.acknowledgements
    rows = [
        (
            "commands",
            f"{said['commands']:,}, {said['per_second']:,} a second, one session, {said['core']}",
        ),
        ("fills", f"{said['fills']:,}" if said["fills"] is not None else "unknown"),
        ("volume", f"{shares(story.volume_lots)} shares"),
        (
            "rejections",
            "; ".join(
                f"{one.commands:,} {one.code}: {one.why or 'NOT EXPLAINED'}"
                for one in story.rejections
            )
            or "none",
        ),
        (
            "acknowledged after",
            f"p50 {_ms(latency.p50_ns)}, p99 {_ms(latency.p99_ns)}, at most {_ms(latency.most_ns)}",
        ),
        (
            "failover gap",
            f"{_ms(story.result.gap_ns)} from the old leader's last reply to the new one's first",
        ),
        (
            "acknowledged / found in the log",
            f"{seen.total:,} / {seen.found:,}" if seen else "not looked for",
        ),
        *[
            (
                f"digest of node {one['node']}",
                f"{one['chain_digest'][:32]} at {one['applied_index']}",
            )
            for one in said["nodes"]
        ],
        ("conservation", _conservation(story)),
        ("settlement", _settlement(story)),
    ]
    return Result(
        said,
        Table(("what", "found"), rows),
        *(f"{'ok    ' if claim.held else 'FAILED'} {claim.text}" for claim in story.claims()),
        *(f"finding: {finding}" for finding in story.audit.all_findings()),
    )


def _ms(nanoseconds: int) -> str:
    return f"{nanoseconds / 1e6:.1f} ms"


def _conservation(story: DemoReport) -> str:
    kept = story.audit.nodes[0].conservation
    if kept is None:
        return "unknown"
    totals = ", ".join(f"{name} {value:,}" for name, value in kept.totals._asdict().items())
    return ("exact: " if not kept.findings else "BROKEN: ") + totals


def _settlement(story: DemoReport) -> str:
    found = story.settlement
    return f"{found.batches} final batches; the vault owes {usdc(found.held)} USDC"


def _serve(deployment: Deployment, story: DemoReport) -> None:
    data = deployment.root
    start_history(deployment)  # Not earlier: it would take its part of the processor.
    market = story.result.stage.markets[0]
    tool = sys.argv[0]
    commands = (
        "--help",
        f"status --data {data}",
        f"depth {market} --data {data}",
        f"account create alice --deposit 1000 --data {data}",
        f"order place alice --market {market} --buy yes --price 0.4 --shares 10 --data {data}",
        f"history trades {market} --limit 10 --data {data}",
        f"settlement status --data {data}",
        f"account withdraw alice 100 --data {data}",
        f"settlement claim alice --now --data {data}",
        f"node kill {story.leader_after.node} --data {data}",
    )
    print_lines(
        "",
        "The cluster keeps running until Ctrl-C. Trade by hand in another terminal:",
        *(f"  {tool} {one}" for one in commands),
        "",
    )
    watch = Watch(deployment, print_lines)
    try:
        while watch.check():
            time.sleep(_LOOK_EVERY_SECONDS)
    except KeyboardInterrupt:
        print_lines("stopping")


def _tell(text: str) -> None:
    print_lines(f"{time.strftime('%H:%M:%S')} {text}")
