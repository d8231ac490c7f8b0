"""Which nodes of a cluster are on this machine, judged by the files in its folder.

Host names cannot tell: a machine may not know the address under which others reach it.
"""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from quorumbook.config import Member

_OWN_FILES: Final = ("cluster.key", "journal", "state.lmdb", "node.lock")
"""Only the machine that runs a node has any of these."""
_DESCRIPTION: Final = ("node.toml", "genesis.bin")
"""By these, the command line finds a cluster."""


def is_spread(root: Path, members: Sequence[Member]) -> bool:
    """Return whether the cluster was made for several machines, or is distributed over folders."""
    if len({member.host for member in members}) > 1:
        return True
    folders = [root / f"node-{member.number}" for member in members]
    described = [one for one in folders if all(is_there(one / name) for name in _DESCRIPTION)]
    if not all(map(has_own_files, described)):
        return True
    return sum(map(is_there, folders)) == 1 and not is_there(root / "operator.key")


def nodes_elsewhere(root: Path, members: Sequence[Member]) -> list[Member]:
    """Return the nodes on other machines. In a cluster on one machine, a missing node is lost."""
    if not is_spread(root, members):
        return []
    return [one for one in members if not has_own_files(root / f"node-{one.number}")]


def has_own_files(folder: Path) -> bool:
    """Return whether a node's folder has more than the description of the cluster."""
    return any(is_there(folder / name) for name in _OWN_FILES)


def is_there(path: Path) -> bool:
    """Return whether there is such a file; one on a disk that fails counts as there."""
    try:
        return path.exists()
    except OSError:
        return True


def machines_of(members: Iterable[Member]) -> str:
    """Return text such as "node 1 on 10.0.0.1, node 3 on 10.0.0.3"."""
    return ", ".join(f"node {member.number} on {member.host}" for member in members)
