"""The nodes whose files a command can read: those on this machine."""

from pathlib import Path

from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.placement import machines_of
from quorumbook.cluster.runtime.output.console import print_lines


def folder_here(data: Path, number: int) -> Path:
    """Return a node's folder. Raises DeploymentError, which names the machine that has it."""
    deployment = open_deployment(data)
    deployment.require_here(number)
    return deployment.folder(number)


def folders_here(deployment: Deployment) -> dict[int, Path]:
    """Return the folders on this machine by node, and say which nodes are left out.

    Raises DeploymentError if no node is here.
    """
    deployment.require_a_node_here()
    if others := deployment.members_elsewhere():
        print_lines(f"not checked, because on other machines: {machines_of(others)}", err=True)
    return {one.number: deployment.folder(one.number) for one in deployment.members_here()}
