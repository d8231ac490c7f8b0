"""Gives a program's user the files that root has put into its folder with cp, sed or an editor.

That user can rename, link and replace all in the folder at any moment. So each entry is judged and
changed through one descriptor.
"""

import os
import pwd
import stat
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Final

from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, PEERS

_PROGRAMS: Final = ("node-[1-9]*", "settler-[1-9]*", "web-[1-9]*", "web", "history")
_SETTINGS: Final = ("node.toml", "genesis.bin", "settler.toml", "web.toml")
_KEYS: Final = ("cluster.key", "settler.key", "gas.key", "broker.key", "server.key")
_TLS: Final = "tls"
_SECRETS: Final = ("keys", "authority", "*.key")
"""Root may keep these from a program on purpose, unless they are among `_KEYS`."""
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
    with suppress(OSError), _opened(str(cluster), None) as parent:
        for name in sorted(_names(parent, _PROGRAMS)):
            # It may be gone or a link, or the disk has no owners.
            with suppress(OSError), _opened(name, parent) as folder:
                if _give_program(folder, parent):
                    changed.append(cluster / name)
    return changed


def is_service_user(user: int) -> bool:
    """Return whether a user runs our systemd units."""
    try:
        return pwd.getpwuid(user).pw_name in _SERVICE_USERS
    except KeyError:
        return False


def _give_program(folder: int, cluster: int) -> bool:
    if 0 in _owners(folder, _LOCKS):
        return False
    if (owner := os.fstat(folder)).st_uid:
        return _give_named(folder, (*_SETTINGS, *_KEYS, _TLS), owner)
    owner = os.fstat(cluster)
    # Root may also have made a cluster of its own in somebody's folder.
    is_users = is_service_user(owner.st_uid) or owner.st_uid in _owners(
        cluster, (*_PROGRAMS, *_SECRETS)
    )
    # The user can give any folder of root a program's name, and cannot put settings into it.
    is_programs = _names(folder, _SETTINGS) or not _names(folder)
    return bool(owner.st_uid and is_users and is_programs) and _give_whole(folder, owner)


def _give_named(folder: int, patterns: Iterable[str], owner: os.stat_result) -> bool:
    """Hand over what a program reads in a folder of its user. Its data is never searched."""
    has_changed = False
    for name in _names(folder, patterns):
        with suppress(OSError), _opened(name, folder) as entry:
            facts = os.fstat(entry)
            if name == _TLS and facts.st_uid:
                has_changed |= _give_named(entry, (PEERS, CLIENTS, AUTHORITIES), owner)
            elif name == _TLS:
                has_changed |= bool(_names(entry, [PEERS])) and _give_whole(entry, owner)
            elif abs(facts.st_ctime_ns - facts.st_mtime_ns) <= _MOVED_NS:
                has_changed |= _give_file(entry, owner)
    return has_changed


def _give_whole(folder: int, owner: os.stat_result) -> bool:
    """Hand over a folder that only root can have filled; its content first."""
    facts = os.fstat(folder)
    is_groups = facts.st_gid and facts.st_mode & stat.S_IWGRP
    if facts.st_uid or is_groups or facts.st_mode & stat.S_IWOTH:
        return False
    kept = _names(folder, (*_SECRETS, "lost+found")) - {*_KEYS}
    for name in _names(folder) - kept:
        with suppress(OSError), _opened(name, folder) as entry:
            is_folder = stat.S_ISDIR(os.fstat(entry).st_mode)
            (_give_whole if is_folder else _give_file)(entry, owner)
    os.fchown(folder, owner.st_uid, owner.st_gid)
    return True


def _give_file(file: int, owner: os.stat_result) -> bool:
    facts = os.fstat(file)
    if facts.st_uid or not stat.S_ISREG(facts.st_mode) or facts.st_nlink != 1:
        return False
    os.fchown(file, owner.st_uid, owner.st_gid)
    return True


def _names(folder: int, patterns: Iterable[str] = ("*",)) -> set[str]:
    names = os.listdir(folder)
    return {name for pattern in patterns for name in names if fnmatchcase(name, pattern)}


def _owners(folder: int, patterns: Iterable[str]) -> set[int]:
    return {os.lstat(name, dir_fd=folder).st_uid for name in _names(folder, patterns)}


@contextmanager
def _opened(name: str, parent: int | None) -> Iterator[int]:
    descriptor = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=parent)
    try:
        yield descriptor
    finally:
        os.close(descriptor)
