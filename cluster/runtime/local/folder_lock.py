"""One command at a time creates or changes a cluster's folder.

The folder itself is locked, so that no file is left behind. Commands that only read, stop nodes or
talk to them take no lock: they must work while another command hangs.
"""

import fcntl
import os
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.process_table import describe, lock_owner
from quorumbook.cluster.runtime.local.secret_files import sync_folder
from quorumbook.cluster.runtime.output.console import print_lines

_held: Final[set[tuple[int, int, int]]] = set()
"""Thread, device and inode of the folders that this process has locked."""


@contextmanager
def locked(folder: Path) -> Iterator[None]:
    """Keep other commands from changing `folder`. If one is doing so, print that and wait.

    A missing folder is created, and deleted afterwards if it is still empty. Raises OSError if it
    cannot be created.
    """
    made = [path for path in (folder, *folder.parents) if not path.exists()]
    try:
        descriptor = _lock(folder)
    except BaseException:
        _remove_empty(made)
        raise
    with ExitStack() as ending:
        ending.callback(os.close, descriptor)
        ending.callback(_remove_empty, made)
        for path in made:
            sync_folder(path.parent)
        facts = os.fstat(descriptor)
        key = (threading.get_ident(), facts.st_dev, facts.st_ino)
        if key not in _held:
            _held.add(key)
            ending.callback(_held.discard, key)
        yield


def _remove_empty(folders: list[Path]) -> None:
    for folder in folders:
        with suppress(OSError):  # A folder that is not empty stays.
            folder.rmdir()


def _lock(folder: Path) -> int:
    """Return an open descriptor of the folder that has the lock, unless this thread has it."""
    while True:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        try:
            descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
        except FileNotFoundError:
            continue  # The command that created it has just deleted it.
        try:
            facts = os.fstat(descriptor)
            if (threading.get_ident(), facts.st_dev, facts.st_ino) in _held:
                return descriptor
            _wait(descriptor, folder)
            if os.path.samestat(facts, folder.stat()):
                return descriptor
        except FileNotFoundError:
            pass  # It was removed while we waited: the path has no folder now, or another one.
        except BaseException:
            os.close(descriptor)
            raise
        os.close(descriptor)


def _wait(descriptor: int, folder: Path) -> None:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        owner = lock_owner(folder)
        who = describe(owner) if owner else "another command"
        print_lines(f"waiting: {who} is changing {folder}", err=True)
        fcntl.flock(descriptor, fcntl.LOCK_EX)
