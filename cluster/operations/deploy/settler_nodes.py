"""Gives the settlers of this machine other nodes when theirs leave the cluster.

A settler belongs to its keys. It keeps its folder, whichever node it reads from.
"""

import re
from collections import Counter
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.programs import running_program
from quorumbook.cluster.runtime.local.settings_files import read_values, write_settings
from quorumbook.cluster.runtime.local.side_processes import (
    lock_file,
    start_again,
    stop_side_processes,
)

_NODE: Final = re.compile(r"\.\./node-(\d+)/node\.toml")


def settler_numbers(deployment: Deployment) -> list[int]:
    """Return the N of each `settler-N`. They are the nodes' numbers until the members change."""
    names = (folder.name.removeprefix("settler-") for folder in deployment.root.glob("settler-*"))
    known = sorted(int(name) for name in names if name.isdecimal())
    return known if known and deployment.members_version else deployment.voters


def follow_nodes(deployment: Deployment, moved: int = 0) -> list[str]:
    """Restart the settlers whose nodes have left or `moved`; return a line about each.

    A node can be gone without a change of the members: a restored cluster has new numbers.
    """
    if deployment.is_spread:
        return []
    files = sorted(deployment.root.glob("settler-*/settler.toml"))
    named = {file: _NODE.fullmatch(read_values(file).get("node", "")) for file in files}
    nodes = {file: int(found[1]) for file, found in named.items() if found}
    members = {member.number for member in deployment.members}
    lines = []
    for file, node in nodes.items():
        if node not in members:
            used = Counter(nodes.values())
            nodes[file] = min(deployment.voters, key=used.__getitem__)
            write_settings(file, {}, {"node": f"../node-{nodes[file]}/node.toml"})
            lines.append(f"{file.parent.name} reads from node {nodes[file]} now")
        if node not in members or node == moved:
            _restart(deployment.root, file.parent.name)
    return lines


def _restart(root: Path, name: str) -> None:
    before = running_program(lock_file(root, name))
    if before is not None:
        stop_side_processes(root, [name])
        start_again(root / name, before, before.program)
