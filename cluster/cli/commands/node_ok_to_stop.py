"""`quorumbook node ok-to-stop`: waits until the exchange can do without a node's machine."""

import time
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.joined_server import is_joined_server
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.releases.turns import Turns

_STEADY_SECONDS: Final = 3.0
"""The others must be well for so long, because a node notices some faults only after seconds."""
_LOOK_SECONDS: Final = 0.5
_REPORT_SECONDS: Final = 5.0


@click.command("ok-to-stop", short_help="wait until the others can do without a node")
@click.argument("number", type=int, required=False)
@click.option(
    "--timeout",
    type=Seconds(),
    default=3_600,
    show_default=True,
    help="Seconds after which the command fails if another node or settler is still not well.",
)
@data_option
@prints_result
def command(number: int | None, *, timeout: int, data: Path) -> Result:
    """Wait until trading and settlement can do without node NUMBER and its settler.

    That is when all other nodes are up to date, and their settlers are ready. It stops nothing.
    Machines take turns, so stop the node at once when the command succeeds. On a server, NUMBER
    must be this machine's node, and may be left out.

    Example: quorumbook node ok-to-stop 2
    """
    with failures_explained():
        deployment = open_deployment(data)
        number = _own_number(deployment, number)
        _await_others(deployment, number, timeout)
    return Result({"node": number, "ok_to_stop": True}, f"node {number} can be stopped now")


def _own_number(deployment: Deployment, given: int | None) -> int:
    """Refuse another machine's node: the answer would not count the node that is stopped here."""
    here = [one.number for one in deployment.members_here()]
    names = " and ".join(f"node {one}" for one in here) or "no node"
    if not here and is_joined_server(deployment.root):
        raise DeploymentError("this machine has no node, so it need not wait for the nodes")
    if given is None:
        if len(here) != 1:
            raise DeploymentError(f"give the node's number, because this machine has {names}")
        return here[0]
    host = deployment.member(given).host
    if here and given not in here:  # An operator's computer may ask about any node.
        raise DeploymentError(f"node {given} is on {host}, and this machine has {names}")
    return given


def _await_others(deployment: Deployment, number: int, timeout: int) -> None:
    began = unwell_at = time.monotonic()
    told_at, turns = float("-inf"), None
    while True:
        turns = turns or _turns_of(deployment, number)
        troubles = "; ".join(turns.troubles()) if turns else "no node leads"
        now = time.monotonic()
        unwell_at = now if troubles else unwell_at
        has_turn = turns and (not deployment.is_spread or turns.open_turn(time.time()) is not None)
        if has_turn and now >= unwell_at + _STEADY_SECONDS:
            return
        if troubles and now >= began + timeout:
            raise DeploymentError(f"do not stop node {number}: {troubles}")
        if now >= told_at + _REPORT_SECONDS:
            told_at = now
            print_lines(f"waiting: {troubles or 'the others are well so far'}", err=True)
        time.sleep(_LOOK_SECONDS)


def _turns_of(deployment: Deployment, number: int) -> Turns | None:
    """Return None until a leader tells whether the exchange has a vault, and so settlers."""
    from quorumbook.cluster.operations.releases.turns import Turns

    for status in poll_status(deployment).values():
        if status and status.ready:
            has_vault = status.venue.setup.chain_id != 0
            programs = ("node", "settler") if has_vault else ("node",)
            return Turns(deployment, None, [f"quorumbook-{one}@{number}" for one in programs])
    return None
