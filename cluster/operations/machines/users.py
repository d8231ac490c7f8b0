"""Lets root handle another user's files with that user's rights, because it can plant links."""

import os
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def acting_as(owner: os.stat_result) -> Iterator[None]:
    """Have the rights of a file's owner during a block, in all threads."""
    user, group = os.geteuid(), os.getegid()
    if owner.st_uid == user:
        yield
        return
    groups = os.getgroups()
    try:
        os.setgroups([])
        os.setegid(owner.st_gid)
        os.seteuid(owner.st_uid)
        yield
    finally:
        os.seteuid(user)
        os.setegid(group)
        os.setgroups(groups)
