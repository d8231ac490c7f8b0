"""Whether the files that a running node writes are still those that their names mean.

After `rm -rf`, or when a folder is moved away, a process goes on writing files that nobody will
find again: what it acknowledges then is lost with it.
"""

import os
from collections.abc import Callable
from pathlib import Path
from typing import Final, NamedTuple

LOOK_EVERY_SECONDS: Final = 0.5


class OpenFile(NamedTuple):
    """A descriptor, and the name under which its file was opened."""

    descriptor: int
    path: Path


class FolderWatch:
    """Compares open files with their names. A check costs two calls of stat per file."""

    def __init__(self, files: Callable[[], list[OpenFile]]) -> None:
        """Ask `files` for the open files at each check, because the journal starts new ones."""
        self._files = files
        self._suspected: OpenFile | None = None

    def check(self) -> Path | None:
        """Return the name of a file that is deleted or replaced, once two checks have found that.

        The first one may have run while the journal changed files.
        """
        suspected, self._suspected = self._suspected, None
        for file in self._files():
            if _is_lost(file):
                if file == suspected:
                    return file.path
                self._suspected = file
        return None


def _is_lost(file: OpenFile) -> bool:
    try:
        ours = os.fstat(file.descriptor)
        return not os.path.samestat(ours, os.stat(file.path))  # noqa: PTH116 - beside fstat
    except FileNotFoundError, NotADirectoryError:
        return True
    except OSError:
        return False  # The file may exist even if it cannot be read.
