"""Finds the user as whom root must start a program, so that its files stay usable."""

import os
import pwd
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple


class FolderOwner(NamedTuple):
    """The user to whom a program's folder belongs."""

    folder: Path
    user: int
    group: int
    name: str
    home: str
    groups: list[int]

    def cannot_run(self, error: OSError) -> str:
        """Return what to do if this user cannot run the program."""
        return (
            f"{self.folder} belongs to {self.name}, who cannot run this installation "
            f"({error.strerror}: {error.filename}). As root it would leave files that {self.name} "
            f"cannot open: use an installation that {self.name} can read. If only root runs this "
            "cluster, give its folder to root with `chown -R`"
        )


def other_owner(lock_file: Path) -> FolderOwner | None:
    """Return the owner of a lock file's folder, if this process is root's and the folder is not.

    A lock file of root shows that the program has always run as root, and may go on like that.
    """
    folder = lock_file.parent
    if os.geteuid() != 0 or not folder.exists():
        return None
    # Anybody can make a symbolic link to a file of root.
    facts = folder.stat() if folder.stat().st_uid else folder.lstat()
    if facts.st_uid == 0:
        return None
    with suppress(FileNotFoundError):
        if lock_file.lstat().st_uid == 0 and folder.stat().st_uid != 0:
            return None
    user, group = facts.st_uid, facts.st_gid
    try:
        entry = pwd.getpwuid(user)
    except KeyError:  # The user of a container has only a number here.
        return FolderOwner(folder, user, group, f"user {user}", str(folder), [])
    groups = os.getgrouplist(entry.pw_name, entry.pw_gid)
    return FolderOwner(folder, user, entry.pw_gid, entry.pw_name, entry.pw_dir, groups)


@contextmanager
def acting_as(owner: FolderOwner | None) -> Iterator[None]:
    """Open files with the owner's rights, so that a symbolic link leads to no file of root.

    It changes the rights of all threads: keep the block short.
    """
    if owner is None:
        yield
        return
    group, groups = os.getegid(), os.getgroups()
    os.setgroups(owner.groups)
    try:
        os.setegid(owner.group)
        os.seteuid(owner.user)
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)
