"""`quorumbook restart`: restarts a running cluster while it trades."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.markets import require_unedited_file
from quorumbook.cluster.operations.deploy.upgrade_record import FOLDER
from quorumbook.cluster.operations.deploy.upgrading import Upgrade
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_lines


@click.command("restart", short_help="restart a running cluster, node by node")
@data_option
@prints_result
def command(*, data: Path) -> Result:
    """Restart the nodes of this machine one by one, then the programs beside them.

    Each keeps its version, and reads its settings again. A node is stopped only while all others
    have the same state. The leader is last, and hands its leadership over before it stops.

    After an interruption, run it again.

    Example: quorumbook restart
    """
    end_on_sigterm()
    with failures_explained():
        deployment = open_deployment(data)
        deployment.require_a_node_here()
        require_unedited_file(deployment.root)
        with locked(data / FOLDER):
            moved = Upgrade(
                deployment, lambda line: print_lines(line, err=True), require_unedited_file
            ).restart()
    return Result({"restarted": moved}, f"restarted: {', '.join(moved)}")
