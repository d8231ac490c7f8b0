"""The files from which settlers learn how far the backups of their machine reach.

DATA/node-N/backup/progress.json   written by `backup run`, and first by `join`
DATA/node-N/backup/skip-wait       written by `backup skip-wait`: a time in nanoseconds
"""

import time
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.secret_files import make_folder, replace

FOLDER: Final = "backup"
PROGRESS_FILE: Final = "progress.json"
SKIP_FILE: Final = "skip-wait"


class BackupProgress(msgspec.Struct, frozen=True):
    """What a restore from the store would have."""

    log_index: int
    copied_ns: int
    """When the store last had all of the node's log, by this machine's clock; 0 for never."""
    trouble: str = ""


def write_progress(folder: Path, progress: BackupProgress) -> None:
    """Write the file into the backup program's folder."""
    replace(folder / PROGRESS_FILE, msgspec.json.encode(progress) + b"\n")


def expect_backups(node: Path) -> None:
    """Make settlers wait for a new node's backups, also if `backup run` never gets to start."""
    make_folder(node / FOLDER)
    write_progress(node / FOLDER, BackupProgress(0, 0, "`backup run` has never run"))


def read_progress(folder: Path) -> BackupProgress | None:
    """Return None if no backups run in a folder. A file that cannot be read confirms nothing."""
    file = folder / PROGRESS_FILE
    try:
        return msgspec.json.decode(file.read_bytes(), type=BackupProgress)
    except FileNotFoundError, NotADirectoryError:
        return None
    except (OSError, msgspec.DecodeError) as error:
        return BackupProgress(0, time.time_ns(), f"{file} cannot be read: {error}")


def backup_folders(root: Path) -> list[Path]:
    """Return the folders in which `backup run` works, or has worked, for the nodes in `root`."""
    folders = (node / FOLDER for node in sorted(root.glob("node-*")))
    return [one for one in folders if read_progress(one) is not None]


def skip_wait(folder: Path, until_ns: int) -> None:
    """Let settlers sign without these backups until a time."""
    replace(folder / SKIP_FILE, b"%d\n" % until_ns)


def skipped_until_ns(folder: Path) -> int:
    """Return the time that `skip_wait` has set; 0 if there is none."""
    with suppress(OSError, ValueError):
        return int((folder / SKIP_FILE).read_bytes())
    return 0
