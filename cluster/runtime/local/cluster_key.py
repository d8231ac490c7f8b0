"""The key that all nodes of a cluster share, changed in three steps while they run.

    DATA/authority/next-cluster.key   the one that will take its place, during a change
    DATA/node-N/cluster.key           what one node has: its own, then the other that it believes
    DATA/authority/cluster.key        the same, on an operator's machine without nodes

A step that was interrupted is taken again.
"""

import secrets
from collections.abc import Sequence
from pathlib import Path
from typing import Final, Literal

from quorumbook.cluster.runtime.local.certificates import AUTHORITY_FOLDER
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY, CLUSTER_KEY_SIZE, IDENTITY_SEAL
from quorumbook.cluster.runtime.local.placement import nodes_elsewhere
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Member
from quorumbook.config.sealed_files import read_unsealed

Step = Literal["announce", "switch", "drop"]


class ClusterKey:
    """Changes the key of the cluster in `root`."""

    def __init__(self, root: Path, members: Sequence[Member]) -> None:
        """Name the files of the nodes whose folders are here; nothing is read or written yet."""
        self._next: Final = root / AUTHORITY_FOLDER / f"next-{CLUSTER_KEY}"
        self._kept: Final = root / AUTHORITY_FOLDER / CLUSTER_KEY
        self._others: Final = nodes_elsewhere(root, members)
        folders = [root / f"node-{one.number}" for one in members if one not in self._others]
        self._folders: Final = [folder for folder in folders if folder.exists()]
        if self._kept.exists():
            self._folders.append(self._kept.parent)

    def announce(self) -> None:
        """Create the next key, and let all nodes accept both."""
        if not self._next.exists():
            make_folder(self._next.parent)
            replace(self._next, secrets.token_bytes(CLUSTER_KEY_SIZE))
        for folder in self._folders:
            take_step(folder, "announce", self._announced())

    def switch(self) -> None:
        """Let all nodes use the next key. The old one is still accepted."""
        following = self._announced()
        for folder in self._folders:
            take_step(folder, "switch", following)

    def drop(self) -> None:
        """Stop accepting the old key, if there is one."""
        if not self._next.exists():
            return
        following = self._announced()
        if any(_own(folder) != following for folder in self._folders):
            raise DeploymentError("nodes still use the old cluster key; `switch` comes first")
        for folder in self._folders:
            take_step(folder, "drop", following)
        if self._others:  # They take this step later.
            replace(self._kept, following)
        self._next.unlink()

    def newest(self) -> bytes:
        """Return the key that the last step was about; empty if `authority/` has none."""
        file = self._next if self._next.exists() else self._kept
        return read_unsealed(file)[:CLUSTER_KEY_SIZE] if file.exists() else b""

    def _announced(self) -> bytes:
        try:
            return read_unsealed(self._next)
        except FileNotFoundError:
            raise DeploymentError("there is no next cluster key; `announce` makes one") from None


def take_step(folder: Path, step: Step, following: bytes) -> None:
    """Take one step towards the key `following` in a folder, also after missed steps."""
    if step == "drop":
        if not (file := folder / CLUSTER_KEY).exists() or read_unsealed(file) != following:
            _give(folder, following)
    elif (own := _own(folder)) != following:
        _give(folder, own + following if step == "announce" else following + own)


def _own(folder: Path) -> bytes:
    return read_unsealed(folder / CLUSTER_KEY)[:CLUSTER_KEY_SIZE]


def _give(folder: Path, keys: bytes) -> None:
    """Give a node another file, and delete the checksum of the old one.

    A running node might write the checksum of the old file again at that moment, and would then
    refuse to start.
    """
    (folder / IDENTITY_SEAL).unlink(missing_ok=True)
    replace(folder / CLUSTER_KEY, keys)
    (folder / IDENTITY_SEAL).unlink(missing_ok=True)
