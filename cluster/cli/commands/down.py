"""`quorumbook down`: stops all nodes and the processes that run beside them."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.autostart import PAUSED, pause_autostart
from quorumbook.cluster.runtime.local.deployment import open_to_stop
from quorumbook.cluster.runtime.local.placement import machines_of
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.unreadable_nodes import warn_unreadable
from quorumbook.cluster.runtime.output.console import print_lines


@click.command("down", short_help="stop every node of the cluster")
@data_option
@prints_result
def command(*, data: Path) -> Result:
    """Stop all nodes of the cluster on this machine, and all programs that `up` has started.

    The data stays.

    Example: quorumbook down --data /tmp/book
    """
    with failures_explained():
        deployment = open_to_stop(data)
        warn_unreadable(deployment)
        if pause_autostart(data):
            print_lines(PAUSED, err=True)
        stopped = stop_all(deployment)
        deployment.require_a_node_here()
    if others := deployment.members_elsewhere():
        print_lines(f"not stopped, because on other machines: {machines_of(others)}", err=True)
    numbers = ", ".join(map(str, stopped))
    return Result(
        {"stopped": stopped}, f"stopped nodes {numbers}" if stopped else "no node was running"
    )
