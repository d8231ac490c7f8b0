"""Gives a program's user the files that root has put into its folder with cp, sed or an editor."""

import os
import pwd
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

_PROGRAMS: Final = ("node-[1-9]*", "settler-[1-9]*", "web-[1-9]*", "web", "history")
"""Not `keys` or `authority`, where root may keep keys that no program should read."""
_OTHERS: Final = ("keys", "authority", "operator.key")
_LOCKS: Final = ("node.lock", "process.lock")
_SERVICE_USERS: Final = ("quorumbook", "quorumbook-signer")
"""As in config/deployment/sysusers.conf."""
_MOVED_NS: Final = 2 * 10**9
"""An entry whose inode has changed so long after its content may have been moved here."""


def give_to_programs(cluster: Path) -> list[Path]:
    """Change the owner of root's files in the folders of another user's programs.

    Return the folders that had some. A program that has run as root keeps its files.
    """
    changed = []
    for folder in sorted(one for name in _PROGRAMS for one in cluster.glob(name)):
        with suppress(OSError):  # It is gone, or the disk has no owners.
            owner = _owner_of(folder)
            if owner is not None and _give(str(folder), None, owner, is_exposed=True):
                changed.append(folder)
    return changed


def is_service_user(user: int) -> bool:
    """Return whether a user runs our systemd units."""
    try:
        return pwd.getpwuid(user).pw_name in _SERVICE_USERS
    except KeyError:
        return False


def _owner_of(folder: Path) -> os.stat_result | None:
    """Return the facts of a folder of the user who runs the program, unless that is root."""
    locks = (folder / name for name in _LOCKS)
    if not folder.is_dir() or any(one.exists() and one.lstat().st_uid == 0 for one in locks):
        return None
    if folder.lstat().st_uid:
        return folder.lstat()
    # Root may also have made a cluster of its own in somebody's folder.
    above = folder.parent.stat()
    beside = (one for name in (*_PROGRAMS, *_OTHERS) for one in folder.parent.glob(name))
    is_users = any(one.lstat().st_uid == above.st_uid for one in beside)
    return above if above.st_uid and (is_users or is_service_user(above.st_uid)) else None


def _give(name: str, parent: int | None, owner: os.stat_result, *, is_exposed: bool) -> bool:
    """Hand over an entry and all below it; return whether any was root's.

    `is_exposed` says that the user may write to its folder, and so could have linked or moved a
    secret of root there.
    """
    facts = os.stat(name, dir_fd=parent, follow_symlinks=False)
    is_folder = stat.S_ISDIR(facts.st_mode)
    is_candidate = is_folder or (stat.S_ISREG(facts.st_mode) and facts.st_uid == 0)
    if not is_candidate or name == "lost+found":
        return False
    with _opened(name, parent) as descriptor:
        facts = os.fstat(descriptor)
        is_roots, is_folder = facts.st_uid == 0, stat.S_ISDIR(facts.st_mode)
        is_linked = facts.st_nlink > 1 and not is_folder
        is_moved = is_exposed and facts.st_ctime_ns - facts.st_mtime_ns > _MOVED_NS
        if is_roots and (is_linked or is_moved):
            return False
        has_changed = is_roots
        for inner in os.listdir(descriptor) if is_folder else ():  # noqa: PTH208 - no path
            with suppress(FileNotFoundError):
                has_changed |= _give(inner, descriptor, owner, is_exposed=not is_roots)
        if is_roots:
            os.fchown(descriptor, owner.st_uid, owner.st_gid)
        return has_changed


@contextmanager
def _opened(name: str, parent: int | None) -> Iterator[int]:
    descriptor = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=parent)
    try:
        yield descriptor
    finally:
        os.close(descriptor)
