"""Durable files of a cluster's folder, which only their owner may read.

If root writes such a file, it goes to the user who runs the cluster's programs. That happens before
the folder is synced, because a running node may read the file at once.
"""

from pathlib import Path

from quorumbook.cluster.runtime.local.ownership import hand_over
from quorumbook.config.durable_files import make_folder, sync_folder, write_new, write_whole

__all__ = ["create", "make_folder", "replace", "sync_folder"]


def create(file: Path, content: bytes) -> None:
    """Write a new file. Raises FileExistsError if there is one."""
    write_new(file, content, when_named=hand_over)


def replace(file: Path, content: bytes) -> None:
    """Write or replace a file: after a power loss it has all old bytes or all new ones."""
    write_whole(file, content, when_named=hand_over)
