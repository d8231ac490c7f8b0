"""`quorumbook create`: write the folders of bare nodes that run on several machines."""

from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.public_file.placement import checked_host
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    Plan,
    create_deployment,
    holds_cluster,
)
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, wants_json
from quorumbook.config import profile_names

_SIZES: Final = (3, 5)


@click.command("create", short_help="write the folders of bare nodes for several machines")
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
@prints_result
def command(
    hosts: tuple[str, ...], base_port: int, profile: str, *, client_tls: bool, data: Path
) -> Result:
    """Write the settings, keys and certificates of the nodes of a new cluster. Start nothing.

    Copy node-N to machine N, and keep operator.key and authority/ where no node runs. For a whole
    exchange, with its site and its backups, use `quorumbook launch`.

    Example: quorumbook create --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3 --data new
    """
    with failures_explained():
        if len(hosts) not in _SIZES:
            raise DeploymentError(f"a cluster has 3 or 5 nodes, and {len(hosts)} hosts were given")
        if holds_cluster(data):
            raise DeploymentError(f"there is a cluster in {data} already; choose another --data")
        hosts = tuple(map(checked_host, hosts))
        plan = Plan(len(hosts), base_port, profile, client_tls=client_tls, hosts=hosts)
        cluster = create_deployment(data, plan)
    if len(set(hosts)) < len(hosts) and not wants_json():
        print_lines("warning: nodes on one machine fail together", err=True)
    nodes = {member.number: str(member.client) for member in cluster.members}
    return Result(
        {"cluster_id": cluster.cluster_id, "nodes": nodes},
        *(f"copy {cluster.folder(member.number)} to {member.host}" for member in cluster.members),
    )
