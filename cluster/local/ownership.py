"""Gives the files that root's commands create in another user's cluster to that user.

Otherwise one command with sudo would keep the service from starting. The command itself stays
root's, because it may need root's keys and destinations.
"""

import os
import stat
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

_SIGNS: Final = ("node-[1-9]*", "settler-[1-9]*", "node.toml", "settler.toml", "web.toml")
"""A folder with one of these is that of a cluster or of one of its programs."""
_DEPTH_MAX: Final = 4
_watched: "Final[dict[Path, dict[Path, os.stat_result]]]" = {}
"""The entries below each folder before the command."""


@contextmanager
def owners_kept(paths: Iterable[Path]) -> Iterator[None]:
    """Hand over what root creates meanwhile in the folders that `paths` are in, or name."""
    if os.geteuid() == 0:
        for folder in {folder for path in paths for folder in _foreign_folders(path)}:
            _watched[folder] = {path: facts for path, facts, _ in _entries(folder)}
    try:
        yield
    finally:
        hand_over()
        _watched.clear()


def hand_over() -> None:
    """Give each new entry of root the owner of the one that it replaces, or else of its folder."""
    for folder, before in _watched.items():
        for path, facts, parent in _entries(folder):
            old = before.get(path)
            if facts.st_uid == 0 and (old is None or old.st_uid != 0):
                with suppress(OSError):  # It is gone, or the disk has no owners.
                    _give(path.name, parent, old or os.fstat(parent), before.values())


def _give(name: str, parent: int, model: os.stat_result, old: Iterable[os.stat_result]) -> None:
    """Change an entry's owner, unless it is a link to an older file, or such a file renamed."""
    descriptor = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=parent)
    try:
        facts = os.fstat(descriptor)
        is_linked = facts.st_nlink > 1 and not stat.S_ISDIR(facts.st_mode)
        was_roots = any(one.st_uid == 0 and os.path.samestat(one, facts) for one in old)
        if model.st_uid != 0 and not is_linked and not was_roots:
            os.fchown(descriptor, model.st_uid, model.st_gid)
    finally:
        os.close(descriptor)


def _foreign_folders(path: Path) -> list[Path]:
    """Return the folder that `path` names, and those of a cluster above it, if others use them."""
    with suppress(OSError, ValueError, RuntimeError):  # Most words of a command are no paths.
        path = path.resolve()
        ours = [one for one in path.parents[:2] if any(any(one.glob(sign)) for sign in _SIGNS)]
        ours += [path.parent] if path.match("node-[1-9]") else []  # The target of a restore.
        return [one for one in (path, *ours) if one.is_dir() and _is_foreign(one)]
    return []


def _is_foreign(folder: Path) -> bool:
    """Return whether another user runs the programs here, judging by locks and folders."""
    for pattern in ("node.lock", "node-[1-9]/node.lock", "node-[1-9]", "settler-[1-9]"):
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
