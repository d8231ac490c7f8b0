"""Records how far the journal is synced, in a file outside the journal.

A journal that was cut short looks exactly like one whose last write was torn by a power loss. The
first has lost entries that the node acknowledged, and the second has not. This file tells them
apart: everything before the recorded position was durable, so a journal that ends earlier is
damaged.

The position is written after every flush, but that write is not synced, so an entry still costs one
sync. The kernel keeps it if the process is killed. It is synced about once a second, at a clean
stop, and before a new term or vote is used. So the recorded position may be too low after a power
loss, but it is never too high, and its term and vote are the last ones that the node has used.
"""

import struct
from pathlib import Path
from typing import Final, NamedTuple

import google_crc32c

from quorumbook.node.consensus.journal.file_system import FileSystem

POSITION_FILE: Final = "journal.synced"
_MAGIC: Final = b"QBSYNC01"
_FIELDS: Final = struct.Struct("<8sQQQQ")
_CRC: Final = struct.Struct("<I")
_SLOT_BYTES: Final = 4096
"""Each copy has a page of its own, so that a torn write cannot damage another copy."""
_SLOTS: Final = 3
"""Synced writes alternate between the first two slots. The last one takes the unsynced writes."""
_UNSYNCED_SLOT: Final = 2


class SyncedPosition(NamedTuple):
    """The end of the durable records in a segment, and the node's term and vote at that point."""

    segment: int
    offset: int
    term: int
    vote: int

    def is_before(self, other: SyncedPosition) -> bool:
        """Return whether a journal that ends here lacks records that end at `other`."""
        return (self.segment, self.offset) < (other.segment, other.offset)


def read_position(files: FileSystem, path: Path) -> SyncedPosition | None:
    """Return the newest position in the file at `path`, or None if it is missing or damaged."""
    data = files.read(path) if files.exists(path) else b""
    if len(data) != _SLOTS * _SLOT_BYTES:
        return None
    slots = (_decode(data, slot * _SLOT_BYTES) for slot in range(_SLOTS))
    return max((position for position in slots if position is not None), default=None)


class PositionFile:
    """Writes the file. The journal runs one flush at a time, so calls never overlap."""

    def __init__(self, files: FileSystem, path: Path, position: SyncedPosition) -> None:
        """Replace the file at `path` durably by one that holds `position`. Raises OSError."""
        files.write_whole(path, _encode(position).ljust(_SLOT_BYTES, b"\0") * _SLOTS)
        self._files = files
        self._descriptor = files.open_to_overwrite(path)
        self._next_slot = 0
        self._position = self._saved = position

    @property
    def is_saved(self) -> bool:
        """Whether the newest position would survive a power loss."""
        return self._position is self._saved

    def advance(self, position: SyncedPosition) -> None:
        """Write `position`, which must be durable in the journal, without waiting for the disk."""
        # A reader takes the highest of the three slots for the newest.
        assert self._position.is_before(position), "the synced position only advances"
        assert position.term >= self._position.term, "the synced term never falls"
        self._files.write_at(self._descriptor, _UNSYNCED_SLOT * _SLOT_BYTES, _encode(position))
        self._position = position

    def save(self) -> None:
        """Make the newest position durable, unless it is already."""
        if self.is_saved:
            return
        position = self._position
        self._files.write_at(self._descriptor, self._next_slot * _SLOT_BYTES, _encode(position))
        self._files.sync_data(self._descriptor)
        self._next_slot = 1 - self._next_slot
        self._saved = position

    def close(self) -> None:
        """Make the newest position durable, and close the file."""
        self.save()
        self._files.close(self._descriptor)


def _encode(position: SyncedPosition) -> bytes:
    fields = _FIELDS.pack(_MAGIC, position.segment, position.offset, position.term, position.vote)
    return fields + _CRC.pack(google_crc32c.value(fields))


def _decode(data: bytes, offset: int) -> SyncedPosition | None:
    position = SyncedPosition(*_FIELDS.unpack_from(data, offset)[1:])
    return position if data.startswith(_encode(position), offset) else None
