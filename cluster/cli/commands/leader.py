"""`quorumbook leader`: which node leads."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.members.changing import MemberChanges
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.own_key import require_operator
from quorumbook.cluster.runtime.output.console import print_lines


@click.group("leader", short_help="let another node lead")
def command() -> None:
    """Choose the node that leads. `quorumbook status` shows it.

    Example: quorumbook leader transfer
    """


@command.command("transfer", short_help="hand the leadership over to another node")
@click.argument("number", type=click.IntRange(min=1), required=False)
@data_option
@prints_result
def transfer(number: int | None, *, data: Path) -> Result:
    """Let node NUMBER lead, or else the voter with the newest log. No order is lost.

    It needs an operator's key. Clients are sent to the new leader. The next election may choose
    another one.

    Example: quorumbook leader transfer 2
    """
    with failures_explained():
        deployment = open_deployment(data)
        require_operator(data)
        changes = MemberChanges(deployment, print_lines)
        before, leader = changes.transfer(number or 0)
    line = "leads already" if before == leader else f"leads now, instead of node {before}"
    return Result({"leader": leader, "before": before}, f"node {leader} {line}")
