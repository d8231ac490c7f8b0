"""A node's whole log: journal segments that were copied before the node deleted them.

A node deletes a segment when a snapshot covers its entries. Copies of closed segments, and those
that the node still has, are the log since genesis, whatever the node's own journal begins with.
"""

import os
import shutil
from collections import deque
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from quorumbook.node.audit.directory import AuditError
from quorumbook.node.audit.replay import COMMANDS_KIND
from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_record import COMMIT, ENTRY, RESET, TRUNCATE, Record
from quorumbook.node.consensus.journal.journal_recovery import Entry, JournalEntry
from quorumbook.node.consensus.journal.journal_segment import (
    SegmentReader,
    decode_header,
    mark_number,
    segment_number,
)
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.snapshot.format import NewerRulesError
from quorumbook.node.engine.state.invariants import InvariantError
from quorumbook.node.engine.venue import Venue
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import StorageError

LOG_ERRORS: Final = (AuditError, InvariantError, JournalDamageError, StorageError)
"""What can be wrong with a saved log."""
_GENESIS: Final = "genesis.bin"


def archive_segments(node: Path, archive: Path, first: int = 0) -> int:
    """Copy the closed segments of the node at `node` that `archive` lacks; return how many.

    The node may run. It never writes to a closed segment again, so on the same file system the copy
    is a second name for it. Segments with a number below `first` are left out.
    """
    journal = node / "journal"
    archive.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not (archive / _GENESIS).exists():
        _copy(node / _GENESIS, archive)
    begun = [number for path in journal.iterdir() if (number := mark_number(path.name)) is not None]
    newest = max(begun, default=0)
    count = 0
    for number, path in sorted(segments_in(journal).items()):
        if first <= number < newest and not (archive / path.name).exists():
            try:
                _copy(path, archive)
            except FileNotFoundError:
                continue  # The node deleted it: the next one that is read names the gap.
            count += 1
    return count


def _copy(path: Path, archive: Path) -> None:
    target = archive / path.name
    draft = archive / f".{path.name}.new"
    draft.unlink(missing_ok=True)
    try:
        draft.hardlink_to(path)
    except FileNotFoundError:
        raise
    except OSError:  # Another file system.
        shutil.copyfile(path, draft)
        with draft.open("rb") as copied:
            os.fsync(copied.fileno())
    draft.replace(target)


def read_genesis(folders: Sequence[Path]) -> Genesis:
    """Return the genesis in the first of `folders` that has one. Raises AuditError."""
    for folder in folders:
        if (folder / _GENESIS).exists():
            return DataDirectory(folder).read_genesis()
    raise AuditError(f"there is no {_GENESIS} in {', '.join(map(str, folders))}")


def committed_entries(folders: Sequence[Path]) -> Iterator[JournalEntry]:
    """Yield all committed entries since genesis from the segments of one node, oldest first.

    `folders` are archives, and the data directory of the node if it is there. One segment at a time
    is in memory. Raises AuditError if something is missing, JournalDamageError if it is damaged.
    """
    segments: dict[int, Path] = {}
    for folder in folders:
        journal = folder / "journal"
        segments |= segments_in(journal if journal.is_dir() else folder)
    log = _Log()
    for number in sorted(segments):
        path = segments[number]
        data = FileSystem().read(path)
        header = decode_header(path, data)
        log.commit = max(log.commit, header.commit)
        for stored in SegmentReader(path, data, header, last=number == max(segments)):
            missing = log.apply(stored.record)
            if missing:
                raise AuditError(f"{path}: {missing}")
        yield from log.take_committed()


class _Log:
    """Entries that were read, and may yet be replaced by those of another leader."""

    def __init__(self) -> None:
        self.commit = 0
        self._next_index = 1
        self._waiting: deque[Entry] = deque()

    def apply(self, record: Record) -> str:
        """Apply a record; return what is missing before it, "" if nothing is."""
        kind, index, term, payload = record
        expected = self._expected
        if kind == ENTRY and index == expected:
            self._waiting.append((payload, index, term))
        elif kind == ENTRY and index > expected:
            return f"entries {expected} to {index - 1} are missing before it"
        elif kind == RESET:
            # The snapshot disagrees with this log: only what is committed is still valid.
            self._remove_from(self.commit + 1)
            if index >= self._expected:
                return (
                    f"the node took a snapshot from another one at index {index}, and has no "
                    f"entries from {self._expected} on: use the segments of another node"
                )
        elif kind == TRUNCATE:
            self._remove_from(index)
        elif kind == COMMIT:
            self.commit = max(self.commit, index)
        return ""

    @property
    def _expected(self) -> int:
        return self._waiting[-1][1] + 1 if self._waiting else self._next_index

    def _remove_from(self, index: int) -> None:
        while self._waiting and self._waiting[-1][1] >= index:
            self._waiting.pop()

    def take_committed(self) -> Iterator[JournalEntry]:
        """Yield the entries that no leader can replace any more."""
        while self._waiting and self._waiting[0][1] <= self.commit:
            payload, index, term = self._waiting.popleft()
            self._next_index = index + 1
            if payload:
                yield JournalEntry(index, term, payload[0], payload[1:])


def replay_events(folders: Sequence[Path]) -> Iterator[tuple[int, bytes]]:
    """Replay the log in `folders` and yield the events of each entry, with its log index.

    Raises what `committed_entries` does, and InvariantError when the log contradicts the rules.
    """
    venue = Venue(read_genesis(folders))
    for entry in committed_entries(folders):
        if entry.kind == COMMANDS_KIND:
            venue.apply(entry.index, entry.payload)
            if venue.state.unknown_rules:
                raise NewerRulesError(venue.state.unknown_rules)
            yield entry.index, venue.events


def segments_in(folder: Path) -> dict[int, Path]:
    """Return the segments in a folder, by their numbers."""
    return {
        number: path
        for path in folder.iterdir()
        if (number := segment_number(path.name)) is not None
    }
