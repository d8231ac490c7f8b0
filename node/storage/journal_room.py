"""Whether a node that starts has room for its journal: else it would end with its first commands.

Past events are the first to go for it.

The journal has a reserve on the disk. LMDB never shrinks its file, and all nodes take snapshots at
the same log index, so one full disk would usually mean three.
"""

import shutil
from typing import Final

from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import DiskFullError
from quorumbook.node.storage.event_archive import archived_files
from quorumbook.node.telemetry.disk_reserve import segment_room

_BESIDE_IT: Final = 1 << 20
"""Bytes for the small files that a start writes."""


def require_journal_room(directory: DataDirectory, segment_bytes: int) -> None:
    """Return if the disk of `directory` has space for the journal's next segment.

    Past events are deleted for it, the oldest first. Raises DiskFullError.
    """
    root = directory.root
    existing = next(path for path in (root, *root.parents) if path.exists())
    needed = segment_room(existing, segment_bytes) + _BESIDE_IT
    past = archived_files(directory.events)
    while (free := shutil.disk_usage(existing).free) < needed:
        if not past:
            raise DiskFullError(root, free, needed)
        past.pop(0).unlink()
