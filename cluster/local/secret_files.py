"""Files that hold secrets: only their owner may read them, and a power loss leaves them whole.

The bytes are on the disk before the file has its name, and the name is before anybody hears of it.
"""

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.local.ownership import hand_over

_FILE_MODE: Final = 0o600
_FOLDER_MODE: Final = 0o700


def create(file: Path, content: bytes) -> None:
    """Write a new file. Raises FileExistsError if there is one, also if another process was faster.

    After a power loss there is the whole file or none.
    """
    with _written(file, content) as draft:
        try:
            file.hardlink_to(draft)  # Unlike a rename, this never replaces a file.
        except FileExistsError as error:  # It names the draft.
            raise FileExistsError(error.errno, error.strerror, str(file)) from None
        except OSError:  # A file system without hard links, such as a USB stick's.
            file.touch(_FILE_MODE, exist_ok=False)
            draft.replace(file)
    hand_over()
    sync_folder(file.parent)


def replace(file: Path, content: bytes) -> None:
    """Write or replace a file: after a power loss it has all old bytes or all new ones."""
    with _written(file, content) as draft:
        draft.replace(file)
    hand_over()  # At once, because a running node may read the file.
    sync_folder(file.parent)


def make_folder(folder: Path) -> None:
    """Create a folder that only its owner may open, unless it exists."""
    try:
        folder.mkdir(mode=_FOLDER_MODE)
    except FileExistsError:
        return
    sync_folder(folder.parent)


def sync_folder(folder: Path) -> None:
    """Make the names in a folder durable: files that were created, renamed or deleted there."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


@contextmanager
def _written(file: Path, content: bytes) -> Iterator[Path]:
    """Create a temporary file with the content on the disk; delete it if it remains."""
    try:
        descriptor, name = tempfile.mkstemp(f".{file.name}.new", ".", file.parent)
    except OSError as error:
        raise OSError(error.errno, error.strerror, str(file)) from None
    draft = Path(name)
    try:
        with os.fdopen(descriptor, "wb") as opened:
            opened.write(content)
            opened.flush()
            os.fsync(opened.fileno())
        yield draft
    finally:
        draft.unlink(missing_ok=True)
