"""`quorumbook bench`: measures a cluster of three nodes on this machine."""

from pathlib import Path
from typing import Any

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table
from quorumbook.cluster.demo.load.benchmark import machine, measure_cluster
from quorumbook.cluster.demo.load.flow import FlowError, read_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.flow_setup import FlowSetupError
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.node._pure import build_form

COLUMNS = ("what", "median a second", "p50 ms", "p99 ms", "most ms", "core", "commands", "all runs")


@click.command("bench", short_help="measure throughput and latency")
@click.option(
    "--flow",
    "file",
    type=click.Path(path_type=Path),
    help="File with recorded orders. Default: generated orders.",
)
@click.option(
    "--rows",
    type=click.IntRange(min=1_000),
    default=300_000,
    show_default=True,
    help="Number of generated commands.",
)
@click.option(
    "--runs", type=click.IntRange(min=1), default=3, show_default=True, help="Runs of each load."
)
@click.option(
    "--vault",
    is_flag=True,
    help="Settle every fill on a development chain, with a settler beside each node.",
)
@wide_option
@json_option
def command(file: Path | None, rows: int, runs: int, *, as_json: bool, vault: bool = False) -> None:
    """Measure the throughput and latency of three nodes on this machine.

    The cluster gets a folder of its own and writes every command to disk. The load generator runs
    on the same machine.

    Loads: as fast as possible through one connection and through many, and at a fixed rate of 5,000
    commands a second. At the fixed rate, latency counts from the time at which a command was due.
    In a checkout, `make bench` also measures the engine alone, failover and the other parts.

    Example: quorumbook bench --vault --runs 5 --json
    """
    with failures_explained(FlowError, FlowSetupError, ClientError):
        flow = read_flow(file) if file is not None else generate_flow(rows)
        measured = measure_cluster(
            flow, runs, lambda text: None if as_json else print_lines(text), vault=vault
        )
    figures = [one.as_dict() for one in measured]
    Result(
        {"machine": machine(), "core": build_form(), "flow": flow.name, "cluster": figures},
        Table(COLUMNS, [row(build_form(), one) for one in figures], describe(machine())),
    ).show(as_json=as_json)


def describe(facts: dict[str, Any]) -> str:
    """Return a description of the machine on one line."""
    return (
        f"{facts['processor']}, {facts['cores']} cores, {facts['memory_gib']} GiB, "
        f"{facts['system']}, Python {facts['python']}"
    )


def row(form: str, figures: dict[str, Any]) -> tuple[object, ...]:
    """Return the figures of one load as a row under COLUMNS."""
    return (
        f"cluster of three{' with a vault' if figures.get('vault') else ''}, {figures['load']}",
        f"{figures['median_per_second']:,}",
        *(
            f"{figures[name] / 1e6:.2f}"
            for name in ("median_p50_ns", "median_p99_ns", "median_most_ns")
        ),
        form,
        f"{figures['commands']:,}",
        ", ".join(f"{speed:,}" for speed in figures["per_second"]),
    )
