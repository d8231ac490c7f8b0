"""The text of a new node's `node.toml`."""

from collections.abc import Iterable

from quorumbook.config import Member


def node_toml(
    number: int, members: tuple[Member, ...], profile: str, *, peer_tls: bool, client_tls: bool
) -> str:
    """Return the settings that a node of a new cluster begins with."""
    lines = [
        "# This node's own settings; anything that its profile sets can be set here instead.",
        f"number = {number}",
        'data = "."',
        f'profile = "{profile}"',
        "",
        "[tls]",
        f"peers = {str(peer_tls).lower()}",
        f"clients = {str(client_tls).lower()}",
    ]
    return "\n".join([*lines, *members_toml(members)]) + "\n"


def members_toml(members: Iterable[Member]) -> list[str]:
    """Return the lines of `node.toml` that list the members."""
    lines = []
    for member in members:
        lines += [
            "",
            "[[members]]",
            f"number = {member.number}",
            f'host = "{member.host}"',
            f"client_port = {member.client_port}",
            f"peer_port = {member.peer_port}",
            f"http_port = {member.http_port}",
        ]
    return lines
