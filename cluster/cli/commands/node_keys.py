"""The commands of `quorumbook keys` for the nodes' certificates and their shared key."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.console import print_json
from quorumbook.cluster.runtime.output.failure import DeploymentError

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.local.certificates import Certificates

_DONE: Final = {
    "certificates": "every node on this machine has new certificates.",
    "announce": "both authorities are trusted.",
    "switch": "the new authority signs for all nodes.",
    "drop": "only the new authority is trusted.",
}
_NEXT: Final = {
    "announce": "Clients on other machines need {data}/authority/authorities.pem. Then run: "
    "quorumbook keys rotate --authority switch",
    "switch": "Then run: quorumbook keys rotate --authority drop",
    "drop": "Clients on other machines may need {data}/authority/authorities.pem again.",
}


@click.command("issue-certificates", short_help="create missing certificates")
@data_option
@prints_result
def make(*, data: Path) -> Result:
    """Create the missing certificates: the cluster's own authority, and one for each node here.

    A new cluster has them all. An older cluster uses them once `[tls]` in each node.toml turns them
    on. For a node on another machine, use `quorumbook keys export`.

    Example: quorumbook keys issue-certificates
    """
    with failures_explained():
        deployment = open_deployment(data)
        with locked(data):
            made = [str(path) for path in _authority(deployment).make()]
    lines = made or ["no certificate was missing"]
    if deployment.members_elsewhere():
        lines = [*lines, "nodes on other machines get theirs with `quorumbook keys export`"]
    return Result({"made": made}, *lines)


@click.command("rotate", short_help="replace keys and certificates")
@click.option(
    "--authority",
    "step",
    type=click.Choice(["announce", "switch", "drop"]),
    help="Replace the certificate authority instead, in three steps.",
)
@data_option
@prints_result
def rotate(step: str | None, *, data: Path) -> Result:
    """Give every node a new key and certificate, which new connections use.

    With --authority, replace the certificate authority without stopping a node: `announce` creates
    the next one and trusts it beside the old one, `switch` lets it sign for all nodes, `drop` stops
    trusting the old one. The key that all nodes share (cluster.key) changes with it.

    For each node on another machine, it prints a command that you must run afterwards.

    Example: quorumbook keys rotate --authority announce
    """
    from quorumbook.cluster.runtime.local import key_transfer
    from quorumbook.cluster.runtime.local.cluster_key import ClusterKey

    with failures_explained():
        deployment = open_deployment(data)
        with locked(data):
            certificates = _authority(deployment)
            if step is None:
                certificates.renew()
            else:
                _require_turn(deployment, certificates, step)
                getattr(ClusterKey(deployment.root, deployment.members), step)()
                getattr(certificates, step)()
            key_transfer.mark_waiting(deployment)
    waiting, done = key_transfer.waiting_nodes(deployment), step or "certificates"
    lines = [_DONE[done]] if deployment.members_here() or step else []
    if waiting:
        lines.append("Nothing has changed yet for the nodes on other machines. Run:")
        lines += [f"  {key_transfer.transfer_command(deployment, one)}" for one in waiting]
    if step:
        lines.append(_NEXT[step].format(data=data))
    return Result({"rotated": done, **({"waiting": waiting} if waiting else {})}, *lines)


def _require_turn(deployment: Deployment, certificates: Certificates, step: str) -> None:
    """Raise DeploymentError if a step would cut off a node that is on another machine."""
    from quorumbook.cluster.runtime.local.key_transfer import transfer_command, waiting_nodes

    if not deployment.members_elsewhere():
        return
    last = certificates.last_step()
    if step == "drop" and last == "announce":
        raise DeploymentError("the old authority still signs; `switch` comes first")
    if last != "drop" and (waiting := waiting_nodes(deployment)):
        commands = "; ".join(transfer_command(deployment, number) for number in waiting)
        raise DeploymentError(f"not every node has taken the step `{last}`. Run: {commands}")


@click.command("export", short_help="print new keys for a node on another machine")
@click.argument("number", type=int)
@data_option
@json_option
def export(number: int, *, data: Path, as_json: bool) -> None:
    """Print a new key and certificate for node NUMBER, and the key that all nodes share.

    Run it on the operator's machine, and give the output to `quorumbook keys install` on the
    node's machine. Keep no copy.

    Example: quorumbook keys export 2 > keys-2.json
    """
    from quorumbook.cluster.runtime.local.key_transfer import export_keys, mark_exported

    del as_json  # The output is always JSON.
    with failures_explained():
        deployment = open_deployment(data)
        _authority(deployment)
        if sys.stdout.isatty():
            raise click.UsageError("this prints secrets: pipe it to `quorumbook keys install`")
        with locked(data):
            print_json(msgspec.to_builtins(export_keys(deployment, number)))
            mark_exported(deployment, number)


@click.command("install", short_help="give a node the keys from `keys export`")
@data_option
@prints_result
def install(*, data: Path) -> Result:
    """Read the output of `quorumbook keys export`, and write it into the node's folder.

    Run it on the node's machine. A running node uses the keys for its next connections.

    Example: quorumbook keys install --data /var/lib/quorumbook
    """
    from quorumbook.cluster.runtime.local.key_transfer import install_keys

    with failures_explained():
        deployment = open_deployment(data)
        if sys.stdin.isatty():
            raise click.UsageError("pipe the output of `quorumbook keys export` to this command")
        content = sys.stdin.buffer.read()
        with locked(data):
            number = install_keys(deployment, content)
    return Result({"node": number}, f"node {number} has its new keys")


def _authority(deployment: Deployment) -> Certificates:
    """Return the certificates. Raises DeploymentError on any machine but the operator's."""
    from quorumbook.cluster.runtime.local.certificates import Certificates

    certificates = Certificates(deployment.root, deployment.members)
    is_operator = certificates.can_sign() or (deployment.root / "operator.key").exists()
    if deployment.members_elsewhere() and not is_operator:
        raise DeploymentError(
            f"the certificate authority is not in {deployment.root}: run this command on the "
            "operator's machine"
        )
    return certificates
