"""Gives the files that root's commands create in another user's cluster to that user.

Otherwise one command with sudo would keep the service from starting. The command itself stays
root's, because it may need root's keys and destinations.
"""

import os
import stat
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.root_files import give_to_programs, is_service_user
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.folder_owner import FolderOwner, other_owner

_SIGNS: Final = ("node-[1-9]*", "settler-[1-9]*", "node.toml", "settler.toml", "web.toml")
"""A folder with one of these is that of a cluster or of one of its programs."""
_DEPTH_MAX: Final = 4
_watched: Final[dict[Path, dict[Path, os.stat_result]]] = {}
"""The entries below each folder before the command."""


@contextmanager
def owners_kept(paths: Iterable[Path]) -> Iterator[None]:
    """Hand over what root creates meanwhile in the clusters that `paths` are in, or name."""
    if os.geteuid() == 0:
        for folder in {folder for path in paths for folder in _cluster_folders(path)}:
            _take_over(folder)
            keep_owner(folder)
    try:
        yield
    finally:
        hand_over()
        _watched.clear()


def _take_over(cluster: Path) -> None:
    """Correct what root has done there with other tools, before a program is started."""
    for folder in give_to_programs(cluster):
        print_lines(f"note: root's files in {folder} now belong to the program's user", err=True)


def keep_owner_of_store(store: Path, writer: Path | None = None) -> None:
    """Hand over what root adds to a folder with backups, if another user's program fills it.

    Such a folder is a store of that user already, or belongs to the owner of the folder `writer`.
    """
    with suppress(OSError):
        signs = [one for one in (store / "store.json", writer) if one and one.exists()]
        if signs and signs[0].stat().st_uid == store.stat().st_uid:
            keep_owner(store)


def keep_owner(folder: Path) -> None:
    """Hand over what root creates in `folder` from now on, if another user runs programs there."""
    with suppress(OSError):
        if os.geteuid() == 0 and folder.resolve() not in _watched and _is_foreign(folder):
            _watched[folder.resolve()] = {
                path: facts for path, facts, _ in _entries(folder.resolve())
            }


def keep_owner_of_new_cluster(folder: Path) -> None:
    """Give a new cluster to the owner of its empty folder, if that user can run it.

    Otherwise it stays root's, as in a container with a folder of the host.
    """
    owner = other_owner(folder / "node.lock")
    if owner is None:
        return
    words = [sys.executable, "-P", "-c", "import os, sys, quorumbook.node; os.chdir(sys.argv[1])"]
    with suppress(OSError, subprocess.CalledProcessError):
        subprocess.run(
            [*words, folder.resolve()],
            user=owner.user,
            group=owner.group,
            extra_groups=owner.groups,
            capture_output=True,
            check=True,
        )
        keep_owner(folder)


@contextmanager
def program_owner(lock_file: Path) -> Iterator[FolderOwner | None]:
    """Return the user as whom root starts the program with this lock; None for no other user.

    Raises DeploymentError if the block fails for lack of that user's rights.
    """
    hand_over()
    owner = other_owner(lock_file)
    try:
        yield owner
    except PermissionError as error:
        if owner is None:
            raise
        raise DeploymentError(owner.cannot_run(error)) from error


def hand_over() -> None:
    """Give each new entry of root the owner of the one that it replaces, or else of its folder."""
    for folder, before in _watched.items():
        roots = {(one.st_dev, one.st_ino) for one in before.values() if one.st_uid == 0}
        for path, facts, parent in _entries(folder):
            old = before.get(path)
            if facts.st_uid == 0 and (old is None or old.st_uid != 0):
                with suppress(OSError):  # It is gone, or the disk has no owners.
                    _give(path.name, parent, old or os.fstat(parent), roots)


def _give(name: str, parent: int, model: os.stat_result, roots: set[tuple[int, int]]) -> None:
    """Change an entry's owner, unless it is a link to an older file, or such a file renamed."""
    descriptor = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=parent)
    try:
        facts = os.fstat(descriptor)
        is_linked = facts.st_nlink > 1 and not stat.S_ISDIR(facts.st_mode)
        was_roots = (facts.st_dev, facts.st_ino) in roots
        if model.st_uid != 0 and not is_linked and not was_roots:
            os.fchown(descriptor, model.st_uid, model.st_gid)
    finally:
        os.close(descriptor)


def _cluster_folders(path: Path) -> list[Path]:
    """Return the folders of a cluster that `path` names or is in.

    A folder that is only a destination does not count: its owner must not get root's backups.
    """
    with suppress(OSError, ValueError, RuntimeError):  # Most words of a command are no paths.
        path = path.resolve()
        return [one for one in (path, *path.parents[:2]) if _has_cluster(one)]
    return []


def _has_cluster(folder: Path) -> bool:
    """Return False for a folder such as /tmp, where anybody can leave a file with any name."""
    is_shared = folder.is_dir() and folder.stat().st_mode & stat.S_ISVTX
    is_services = folder.is_dir() and is_service_user(folder.stat().st_uid)
    return not is_shared and (is_services or any(any(folder.glob(sign)) for sign in _SIGNS))


def _is_foreign(folder: Path) -> bool:
    """Return whether another user runs the programs here, judging by locks and folders."""
    for pattern in ("node.lock", "node-[1-9]*/node.lock", "node-[1-9]*", "settler-[1-9]"):
        if found := list(folder.glob(pattern)):
            return any(one.stat().st_uid != 0 for one in found)
    return folder.stat().st_uid != 0


def _entries(folder: Path) -> Iterator[tuple[Path, os.stat_result, int]]:
    """Yield each entry with the descriptor of its folder, folders before their content."""
    with suppress(OSError):  # The command may have deleted the folder.
        for place, folders, files, parent in os.fwalk(folder):
            for name in (*folders, *files):
                with suppress(FileNotFoundError):
                    facts = os.stat(name, dir_fd=parent, follow_symlinks=False)
                    yield Path(place, name), facts, parent
            if len(Path(place).relative_to(folder).parts) >= _DEPTH_MAX:
                folders.clear()
