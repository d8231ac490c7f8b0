"""Creates the folders of a fresh cluster, with the addresses of the site."""

from dataclasses import replace
from pathlib import Path
from typing import Final

from quorumbook.chaos.real.cluster_nodes import ARCHIVIST
from quorumbook.chaos.real.network.site import Site
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.config import Member

PROFILE: Final = "default"
_ANY_PORT: Final = 20_000
_SEGMENT_BYTES: Final = 4 << 20
"""Small, so that a journal soon has several."""
_MARGIN_BYTES: Final = 24 << 20
"""Of a node that is no witness: one that was rebuilt late in a round gets a snapshot, not the log,
while no outage is so long that a node that was merely away does."""
_WHOLE_MARGIN_BYTES: Final = 1 << 40


def describe(kind: Kind, nodes: int, profile: str = PROFILE) -> Description:
    """Return the exchange of a round. Its site chooses the ports."""
    return Description(Plan(nodes, _ANY_PORT, profile), kind).completed()


def make_deployment(root: Path, site: Site, plan: Plan) -> Deployment:
    """Create a new cluster in `root`, which must not exist, on the hosts of `site`."""
    made, nodes = create_deployment(root, plan), plan.nodes
    members = tuple(site.member(number) for number in range(1, nodes + 1))
    deployment = replace(made, members=members)
    for number in range(1, nodes + 1):
        deployment.config_file(number).write_text(_settings(number, members, plan.profile))
    return deployment


def _settings(number: int, members: tuple[Member, ...], profile: str) -> str:
    margin = _WHOLE_MARGIN_BYTES if number == ARCHIVIST else _MARGIN_BYTES
    lines = [
        f"number = {number}",
        'data = "."',
        f'profile = "{profile}"',
        "[storage]",
        f"journal_segment_bytes = {_SEGMENT_BYTES}",
        f"journal_margin_bytes = {margin}",
    ]
    for member in members:
        lines += [
            "[[members]]",
            f"number = {member.number}",
            f'host = "{member.host}"',
            f"client_port = {member.client_port}",
            f"peer_port = {member.peer_port}",
            f"http_port = {member.http_port}",
        ]
    return "\n".join(lines) + "\n"
