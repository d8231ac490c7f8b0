"""`quorumbook create`: write the files of a new cluster whose nodes run on several machines."""

import ipaddress
import re
from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.output_options import json_option
from quorumbook.cluster.local.deployment import (
    DEFAULT_BASE_PORT,
    Plan,
    create_deployment,
    holds_cluster,
)
from quorumbook.cluster.output.console import print_json, print_lines
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.config import profile_names

_SIZES: Final = (3, 5)
_NAME: Final = re.compile(r"(?=.{1,253}$)[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?")


@click.command("create", short_help="write the files of a new cluster for several machines")
@click.option(
    "--host",
    "hosts",
    multiple=True,
    required=True,
    help="For each node, in their order: the name or address at which the others reach it.",
)
@click.option(
    "--base-port",
    type=int,
    default=DEFAULT_BASE_PORT,
    show_default=True,
    help="Node N uses base + 10 N (clients), + 1 (peers) and + 2 (HTTP).",
)
@click.option(
    "--profile",
    type=click.Choice(profile_names()),
    default="production",
    show_default=True,
    help="Configuration profile.",
)
@click.option("--client-tls/--no-client-tls", default=True, help="Require TLS from clients.")
@data_option
@json_option
def command(
    hosts: tuple[str, ...],
    base_port: int,
    profile: str,
    *,
    client_tls: bool,
    data: Path,
    as_json: bool,
) -> None:
    """Write a folder for each node, with certificates, and the operator's key. Start nothing.

    Copy node-N to machine N, and keep operator.key and authority/ where no node runs.

    Example: quorumbook create --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3 --data new
    """
    with failures_explained():
        if len(hosts) not in _SIZES:
            raise DeploymentError(f"a cluster has 3 or 5 nodes, and {len(hosts)} hosts were given")
        if holds_cluster(data):
            raise DeploymentError(f"there is a cluster in {data} already; choose another --data")
        hosts = tuple(map(_checked, hosts))
        plan = Plan(len(hosts), base_port, profile, client_tls=client_tls, hosts=hosts)
        deployment = create_deployment(data, plan)
    if as_json:
        nodes = {member.number: str(member.client) for member in deployment.members}
        print_json({"cluster_id": deployment.cluster_id, "nodes": nodes})
        return
    if len(set(hosts)) < len(hosts):
        print_lines("warning: nodes on one machine fail together", err=True)
    for member in deployment.members:
        print_lines(f"copy {deployment.folder(member.number)} to {member.host}")


def _checked(host: str) -> str:
    """Return a host as it is written in settings. DeploymentError if it is none."""
    name = host.strip().removeprefix("[").removesuffix("]")
    try:
        return str(ipaddress.ip_address(name))
    except ValueError:
        if _NAME.fullmatch(name):
            return name
    raise DeploymentError(f"{host!r} is no host: give a name or an address, without a port")
