"""`quorumbook members`: adds, removes and replaces the nodes of a running cluster."""

import ipaddress
import sys
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.operations.members import node_files
from quorumbook.cluster.operations.members.access import MemberAccess, NoLeaderError
from quorumbook.cluster.operations.members.changing import MemberChanges, require_new
from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.operations.members.wishes import Place, Wish
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.own_key import require_operator
from quorumbook.cluster.runtime.local.ownership import keep_owner
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.services.web.settings.settings_file import write_node_addresses
from quorumbook.config import Endpoint
from quorumbook.node.membership.requests import Change

_LEADER_SECONDS: Final = 3.0
_NUMBER: Final = click.IntRange(min=1)


class _PlaceType(click.ParamType[Place]):
    """HOST or HOST:PORT."""

    name = "host[:port]"

    def convert(
        self, value: object, param: click.Parameter | None, ctx: click.Context | None
    ) -> Place:
        text = str(value).strip()
        host, colon, port = text.rpartition(":")
        if not colon or text.endswith("]") or _is_ip_address(text):
            return Place(text.strip("[]"))
        if not host or not port.isdecimal() or not 0 < int(port) < 65_534:
            self.fail(f"{text!r} is neither HOST nor HOST:PORT", param, ctx)
        return Place(host.strip("[]"), int(port))


def _is_ip_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


_PLACE: Final = _PlaceType()


@click.group("members", short_help="add, remove and replace the nodes of a running cluster")
def command() -> None:
    """Add, remove and replace the nodes of a running cluster, while it trades.

    A change needs an operator's key, and the machine with the folder `authority`. After an
    interruption, run the same command again.

    Example: quorumbook members list
    """


@command.command("list", short_help="show the nodes, and how far a change is")
@click.option(
    "--node",
    type=_PLACE,
    metavar="HOST:PORT",
    help="Ask this node first: for a folder that knows none of the current nodes.",
)
@click.option(
    "--accept",
    "accepted",
    type=_PLACE,
    metavar="HOST:PORT",
    multiple=True,
    help="Save this address of a new node. Needed once commands are signed.",
)
@data_option
@prints_result
def list_members(node: Place | None, accepted: tuple[Place, ...], *, data: Path) -> Result:
    """Show the members, and save their addresses for the commands and programs on this machine.

    Exits with code 1 if no leader answers; it then shows the list of any node.

    Example: quorumbook members list
    """
    if node is not None and not node.port:
        raise click.BadParameter("give the port for clients too", param_hint="--node")
    if not all(one.port for one in accepted):
        raise click.BadParameter("give the port for clients too", param_hint="--accept")
    with failures_explained():
        named = [Endpoint(*one) for one in accepted]
        access = MemberAccess(open_deployment(data), Endpoint(*node) if node else None, named)
        try:
            report = access.read(seconds=_LEADER_SECONDS)
        except NoLeaderError:
            report = access.read(linearizable=False, seconds=_LEADER_SECONDS)
            return _result(report, "no leader answers: this list may be out of date", failed=True)
        write_node_addresses(open_deployment(data))
    return _result(report)


@command.command("add", short_help="add a node without a vote")
@click.argument("place", metavar="[HOST[:PORT]]", type=_PLACE, required=False)
@data_option
@prints_result
def add(place: Place | None, *, data: Path) -> Result:
    """Add a learner: a node that gets the log, and has no vote until `members promote`.

    PORT is for clients, and the next two are for peers and HTTP. In a cluster on one machine, leave
    HOST out: the node is started here.

    Example: quorumbook members add 10.0.0.4
    """
    return _change(data, Change.ADD, (), place)


@command.command("promote", short_help="give learners a vote")
@click.argument("numbers", type=_NUMBER, nargs=-1, required=True)
@data_option
@prints_result
def promote(numbers: tuple[int, ...], *, data: Path) -> Result:
    """Let the learners NUMBERS vote once they have caught up. It must end with 3 or 5 voters.

    Example: quorumbook members promote 4 5
    """
    return _change(data, Change.PROMOTE, numbers)


@command.command("remove", short_help="remove nodes permanently")
@click.argument("numbers", type=_NUMBER, nargs=-1, required=True)
@data_option
@prints_result
def remove(numbers: tuple[int, ...], *, data: Path) -> Result:
    """Remove the nodes NUMBERS. It must end with 3 or 5 voters. A removed node never starts again.

    Example: quorumbook members remove 4 5
    """
    return _change(data, Change.REMOVE, numbers)


@command.command("replace", short_help="replace a node by a new one")
@click.argument("number", type=_NUMBER)
@click.argument("place", metavar="[HOST[:PORT]]", type=_PLACE, required=False)
@data_option
@prints_result
def replace(number: int, place: Place | None, *, data: Path) -> Result:
    """Add a node at HOST, and remove node NUMBER once the new one has caught up.

    Node NUMBER may be running or lost. In a cluster on one machine, leave HOST out.

    Example: quorumbook members replace 3 10.0.0.4
    """
    return _change(data, Change.REPLACE, (number,), place)


@command.command("move", short_help="give a node another address")
@click.argument("number", type=_NUMBER)
@click.argument("place", metavar="HOST[:PORT]", type=_PLACE)
@data_option
@prints_result
def move(number: int, place: Place, *, data: Path) -> Result:
    """Give node NUMBER another address. It keeps its number and its data, and must restart.

    Example: quorumbook members move 2 10.0.1.2
    """
    return _change(data, Change.MOVE, (number,), place)


@command.command("cancel", short_help="give up the change that is under way")
@data_option
@prints_result
def cancel(*, data: Path) -> Result:
    """Keep the voters that were to leave, and remove the learners that were to vote.

    Example: quorumbook members cancel
    """
    return _change(data, Change.CANCEL, ())


@command.command("wait", short_help="wait until a change has ended")
@data_option
@prints_result
def wait(*, data: Path) -> Result:
    """Show the progress of a change until it has ended. The change goes on without this command.

    Example: quorumbook members wait
    """
    with failures_explained():
        changes = MemberChanges(open_deployment(data), _tell)
        return _finished(changes, 0)


@command.command("export", short_help="print the folder of a new node, for its machine")
@click.argument("number", type=_NUMBER)
@data_option
@json_option
def export(number: int, *, data: Path, as_json: bool) -> None:
    """Print all files of the new node NUMBER, with its secrets. This machine keeps no copy.

    Give the output to `quorumbook members install` on the node's machine.

    Example: quorumbook members export 4 > node-4.json
    """
    del as_json  # The output is always JSON.
    if sys.stdout.isatty():
        raise click.UsageError("this prints secrets: pipe it to `quorumbook members install`")
    with failures_explained():
        deployment = open_deployment(data)
        node_files.require_authority(deployment)
        report = MemberAccess(deployment).read()
        require_new(report, number)
        print_json(msgspec.to_builtins(node_files.new_node(deployment, report.listed, number)))


@command.command("install", short_help="create a new node's folder from `members export`")
@data_option
@prints_result
def install(*, data: Path) -> Result:
    """Read the output of `quorumbook members export`, and create the node's folder here.

    Example: quorumbook members install --data /var/lib/quorumbook
    """
    if sys.stdin.isatty():
        raise click.UsageError("pipe the output of `quorumbook members export` to this command")
    with failures_explained():
        try:
            node = msgspec.json.decode(sys.stdin.buffer.read(), type=node_files.NewNode)
        except msgspec.DecodeError:
            raise DeploymentError(
                "the input is not the output of `quorumbook members export`; nothing was changed"
            ) from None
        with locked(data):
            keep_owner(data)
            node_files.write_node(data, node)
    number = node.node
    return Result(
        {"node": number},
        f"node {number} has its folder. Start it: systemctl enable --now quorumbook-node@{number}, "
        f"or without systemd: quorumbook node start {number} --data {data}",
    )


def _tell(line: str) -> None:
    print_lines(line, err=True)


def _change(
    data: Path, change: Change, numbers: tuple[int, ...], place: Place | None = None
) -> Result:
    end_on_sigterm()
    with failures_explained():
        deployment = open_deployment(data)
        require_operator(data)
        changes = MemberChanges(deployment, _tell)
        if change in {Change.ADD, Change.REPLACE, Change.MOVE}:
            place = _checked_place(deployment, place)
        with locked(data):
            report, new = changes.request(Wish(change, tuple(sorted(set(numbers))), place))
            if new:
                changes.prepare(report, new)
            elif change is Change.MOVE and changes.is_local:
                changes.restart_moved(numbers[0])
        if not changes.is_local and new and report.is_new(new):
            return _result(report, *_steps_for_new(data, report, new), node=new)
        if not changes.is_local and change is Change.MOVE:
            return _result(report, *_steps_for_move(data, numbers[0]))
        return _finished(changes, numbers[0] if change is Change.MOVE else new, node=new)


def _checked_place(deployment: Deployment, place: Place | None) -> Place:
    """Return the place, by default this machine. Raises an error for one that cannot work."""
    if deployment.is_spread:
        if place is None:
            raise click.UsageError("the cluster runs on several machines: name the new node's HOST")
        return place
    host = deployment.members[0].host
    if place is not None and place.host != host:
        raise DeploymentError(
            f"all nodes of this cluster run on one machine, at {host}. For several machines, "
            "make a cluster with `quorumbook create`"
        )
    return place or Place(host)


def _finished(changes: MemberChanges, awaited: int, node: int = 0) -> Result:
    try:
        with Progress() as progress:
            report = changes.wait(progress, awaited)
    except KeyboardInterrupt, SystemExit:
        _tell("the change goes on; `quorumbook members wait` follows it")
        raise
    if changes.is_local or not report.listed.version:
        return _result(report, node=node)
    nodes = " ".join(str(one.address.client) for one in report.listed.members if one.votes)
    return _result(
        report,
        "Running programs have learned the addresses. For their next start:",
        "  run `quorumbook members list` on each machine without a node",
        f"  give bots these addresses: {nodes}",
        "If commands are signed, run it on the nodes' machines too, with --accept for a new node.",
        "Then restart web processes, resolvers, schedulers and makers.",
        "Update Prometheus' targets and the firewalls, too.",
        node=node,
    )


def _steps_for_new(data: Path, report: Report, number: int) -> list[str]:
    host, file = report.records[number].host, f"node-{number}.json"
    return [
        f"Prepare {host} as docs/operate/bare-nodes.md says. Then start node {number} there:",
        f"  here:  (umask 077; quorumbook members export {number} --data {data} > {file})",
        f"  there: quorumbook members install --data /var/lib/quorumbook < {file}",
        f"  there: systemctl enable --now quorumbook-node@{number}",
        f"  here:  quorumbook members wait --data {data}",
    ]


def _steps_for_move(data: Path, number: int) -> list[str]:
    from quorumbook.cluster.runtime.local.key_transfer import transfer_command

    deployment = open_deployment(data)
    host, client, peer, http = msgspec.structs.astuple(deployment.member(number))[1:]
    steps = (
        f"Stop node {number} now, and take its folder to the new machine if there is one. In its "
        f'node.toml, give member {number} host = "{host}", client_port = {client}, peer_port = '
        f"{peer} and http_port = {http}. Then give it a certificate for that host, and start it:"
    )
    return [steps, f"  {transfer_command(deployment, number)}"]


def _result(report: Report, *lines: str, node: int = 0, failed: bool = False) -> Result:
    members = [
        {
            "node": number,
            "role": report.role(number),
            "address": str(address.client),
            "peer": str(address.peer),
            "http": str(address.http),
            "wanted": wanted.name.lower(),
            "behind": behind if (behind := report.records[number].behind) >= 0 else None,
            "state": report.state(number),
        }
        for number, address, _, wanted in report.listed.members
    ]
    columns = ("node", "role", "address", "behind", "state")
    rows = [["-" if one[name] is None else one[name] for name in columns] for one in members]
    facts = {"version": report.listed.version, "leader": report.leader, "members": members}
    facts |= {"changing": not report.listed.is_settled, **({"node": node} if node else {})}
    return Result(facts, Table(columns, rows), *lines, failed=failed)
