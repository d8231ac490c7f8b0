"""`quorumbook top`: a live view of a cluster in the terminal."""

import sys
import time
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.live_figures import Figures, Report, compare, report
from quorumbook.cluster.runtime.output.console import print_json


@click.command("top", short_help="watch nodes, latency, markets, settlement and alerts")
@click.option(
    "--every",
    type=click.FloatRange(0.2, 60),
    default=2.0,
    show_default=True,
    help="Seconds between two updates.",
)
@click.option(
    "--prometheus",
    default="",
    envvar="QUORUMBOOK_PROMETHEUS",
    help="URL of a Prometheus whose alerts to show, e.g. http://127.0.0.1:9090.",
)
@data_option
@json_option
def command(every: float, prometheus: str, *, data: Path, as_json: bool) -> None:
    """Show nodes, latency by stage, the busiest markets, settlement and alerts, until you press q.

    Latencies and rates are those since the last update. With --json, print the nodes' figures once.

    Example: quorumbook top --every 1
    """
    with failures_explained():
        deployment = open_deployment(data)
        if prometheus and not prometheus.startswith(("http://", "https://")):
            raise click.UsageError("--prometheus is an address with http:// or https://")
        if as_json:
            before = report(deployment)
            time.sleep(every)
            now = report(deployment)
            print_json(_as_dict(now, compare(before, now)))
            return
        if not sys.stdout.isatty():
            raise click.UsageError("this needs a terminal; --json prints the figures once")
    from quorumbook.cluster.operations.monitoring.top_screen import TopScreen

    read(data, lambda client: TopScreen(deployment, client, prometheus, every).run_async())


def _as_dict(now: Report, figures: Figures) -> dict[str, object]:
    """Return the figures as JSON types; latencies are in seconds."""
    leader = now.leader
    lag = leader.status.consensus.lag if leader is not None else {}
    return {
        "leader": leader.status.node if leader is not None else 0,
        "restrictions": list(leader.status.venue.restrictions) if leader is not None else [],
        "commands_per_second": round(figures.commands_per_second, 1),
        "latency": {stage: one._asdict() for stage, one in figures.stages.items()},
        "nodes": [
            {"node": number, "answers": False}
            if one is None
            else {
                "node": number,
                "answers": True,
                "role": one.status.role,
                "applied_index": one.status.applied_index,
                "behind": lag.get(number, 0),
                "connections": one.status.gateway.connections,
                "disk_sync": figures.syncs[number]._asdict(),
                "clock_offset_ns": one.status.consensus.clock_offset_ns,
            }
            for number, one in now.nodes.items()
        ],
    }
