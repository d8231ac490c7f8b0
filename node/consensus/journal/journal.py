"""The durable log of one replica.

Entries, term, vote and base as records of one append-only stream.
"""

from collections.abc import Callable
from pathlib import Path
from typing import Final

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.flush import Flush
from quorumbook.node.consensus.journal.journal_files import JournalFiles
from quorumbook.node.consensus.journal.journal_record import (
    BASE,
    COMMIT,
    ENTRY,
    MAX_PAYLOAD,
    RESET,
    TRUNCATE,
    VOTE,
    Record,
)
from quorumbook.node.consensus.journal.journal_recovery import (
    Entry,
    JournalEntry,
    SegmentInfo,
    read_entries,
    recover,
)
from quorumbook.node.consensus.journal.journal_segment import SegmentHeader
from quorumbook.node.consensus.journal.synced_position import PositionFile, SyncedPosition
from quorumbook.node.environment import Environment

__all__ = ["SEGMENT_BYTES", "Flush", "Journal", "JournalEntry", "read_entries"]

SEGMENT_BYTES: Final = 64 << 20


def _random_nonce() -> int:
    return int.from_bytes(Environment().random_bytes(4), "little")


def _harden(files: FileSystem, path: Path, start: int) -> None:
    """Write the last flush again, durably, before anything relies on it.

    If a process was killed between its write and its sync, the flush was left to the kernel. The
    kernel may also treat pages as clean that a failed sync never wrote, so a sync alone would not
    help. All earlier flushes were durable before the last one was written.
    """
    files.rewrite(path, start, files.read(path)[start:])


class Journal:
    """The log in memory and on disk.

    Records become durable by a flush, in order, or not at all.

    Use `begin_flush`, `Flush.run` (possibly in a thread) and `end_flush` for pipelining, or `sync`
    for a simple write. At most one flush runs at a time; later records wait for the next one. After
    an error in a flush the process must end: the kernel may have dropped the pages, and a retry
    could report a false success.
    """

    def __init__(
        self,
        directory: Path,
        *,
        files: FileSystem | None = None,
        segment_bytes: int = SEGMENT_BYTES,
        nonce: Callable[[], int] = _random_nonce,
        reserved_bytes: int = 0,
    ) -> None:
        """Open or create the journal in `directory`.

        `reserved_bytes` are zeroed at a time, ahead of short flushes: see `JournalFiles`.

        Raises JournalDamageError when it cannot be trusted, OSError when the disk fails.
        """
        files = files or FileSystem()
        self._next_nonce = nonce
        files.make_directory(directory)
        recovered = recover(files, directory)
        self.entries: list[Entry] = recovered.entries
        """The log. entries[i] has the index base_index + i, and terms never decrease along it."""
        self.base_index = recovered.base_index
        """The first index in the log. A durable snapshot covers all entries before it."""
        self.term = recovered.term
        """Raft's current term. It never decreases."""
        self.vote = recovered.vote
        """Whom this node has voted for in `term`, or 0. Once cast, it stays until a later term.

        No vote leaves the node before `term_is_durable`.
        """
        self.commit = recovered.commit
        """The highest index known to be committed. The disk's copy may lag: it is only a hint."""
        self._commit_recorded = recovered.commit
        self._exposed = recovered.exposed
        self._vote_position = 0
        self.dropped_bytes = recovered.dropped_bytes
        """Bytes truncated at opening: never durable, or damage in the last flush."""
        self._end_at_opening = recovered.end
        self._position_file: PositionFile | None = None
        self._must_save_position = False
        self._segments = recovered.segments
        self._number = recovered.last_number
        self._flush_number = recovered.last_flush
        self._pending: list[Record] = []
        self._running: Flush | None = None
        self.position = 0
        """Records added since opening."""
        self.synced_position = 0
        """Records made durable since opening: synced_position <= position."""
        self.synced_index = self.last_index
        """The last entry that is durable: synced_index <= last_index.

        This node counts towards a commit only up to here. Truncation lowers it, also in a flush
        that is running, so that an entry never counts as durable because the one it replaced was.
        """
        self.bytes = sum(len(entry[0]) for entry in self.entries)
        """Payload bytes in memory."""
        self._durable = self._state()
        self.disk: Final = JournalFiles(
            files, directory, segment_bytes, recovered.marks, reserved_bytes
        )
        # Truncate durably what was never durable, before anything is written after it.
        if recovered.torn is not None:
            files.truncate(*recovered.torn)
        if recovered.empty_segment is not None:
            last = self._number - 1 if self._segments else None
            self.disk.remove_empty_segment(recovered.empty_segment, self._number, last)
            self._number -= 1
        if recovered.last_flush_at is not None:
            _harden(files, *recovered.last_flush_at)
        self._assert_consistent()  # `recover` has refused a journal for which this would fail.

    def _assert_consistent(self) -> None:
        last = self.last_index
        assert self.base_index + len(self.entries) == last + 1, "the log has no gap"
        assert self.synced_index <= last, "only entries of the log count as durable"
        in_flushes = self.synced_position if self._running is None else self._running.position
        assert self.synced_position <= in_flushes, "a running flush follows all durable records"
        assert in_flushes + len(self._pending) == self.position, "no record skips its flush"

    @property
    def end(self) -> SyncedPosition:
        """Where the written records end, with term and vote. Exact only after `sync`."""
        segment, offset = self._end_at_opening if self.disk.open_segment is None else self.disk.end
        return SyncedPosition(segment, offset, self.term, self.vote)

    def keep_position_in(self, files: FileSystem, path: Path) -> None:
        """Record from now on in the file at `path` how far the journal is synced.

        This replaces the file, so compare its old position with `end` first.
        """
        self.sync()
        self._position_file = PositionFile(files, path, self.end)

    # Reading the log.

    @property
    def last_index(self) -> int:
        """The index of the last entry, or one before the base when there is none."""
        return self.entries[-1][1] if self.entries else self.base_index - 1

    @property
    def last_term(self) -> int:
        """The term of the last entry, or 0."""
        return self.entries[-1][2] if self.entries else 0

    @property
    def dirty(self) -> bool:
        """Whether something recorded is not in any flush yet."""
        return bool(self._pending)

    @property
    def term_is_durable(self) -> bool:
        """Return whether the current term and vote would survive a power loss."""
        return self.synced_position >= self._vote_position

    @property
    def flushing(self) -> bool:
        """Whether a flush is on its way."""
        return self._running is not None

    def term_at(self, index: int) -> int:
        """Return the term of the entry at `index`, which must be in the log."""
        entry = self.entries[index - self.base_index]
        assert entry[1] == index
        return entry[2]

    def holds(self, index: int) -> bool:
        """Return whether the log has an entry, or its base, at `index`."""
        return self.base_index <= index <= self.last_index

    # Recording.

    def _record(self, record: Record) -> None:
        self._pending.append(record)
        self.position += 1

    def append(self, payload: bytes, index: int, term: int) -> None:
        """Record an entry after the last one."""
        assert index == self.last_index + 1, f"entry {index} behind {self.last_index}"
        assert len(payload) <= MAX_PAYLOAD, "a longer record could not be read back"
        self.entries.append((payload, index, term))
        self.bytes += len(payload)
        self._record(Record(ENTRY, index, term, payload))

    def save_vote(self, term: int, vote: int) -> None:
        """Record the current term and this node's vote in it (0: no vote yet)."""
        assert term >= self.term, f"term {term} after {self.term}"
        assert term > self.term or self.vote in {0, vote}, f"a second vote in term {term}"
        self.term, self.vote = term, vote
        self._record(Record(VOTE, vote, term))
        self._vote_position = self.position
        self._must_save_position = True

    def truncate_from(self, index: int) -> None:
        """Record that the entries from `index` on are removed."""
        assert index > self.base_index, f"cut at {index}, base {self.base_index}"
        if index > self.last_index:
            return
        at = index - self.base_index
        self.bytes -= sum(len(entry[0]) for entry in self.entries[at:])
        del self.entries[at:]
        self._lower_synced(index - 1)
        self._record(Record(TRUNCATE, index, 0))
        assert self.last_index == index - 1, "a cut keeps all entries before it"
        self._assert_consistent()

    def _lower_synced(self, index: int) -> None:
        self.synced_index = min(self.synced_index, index)
        if self._running is not None:
            self._running.last_index = min(self._running.last_index, index)

    def drop_before(self, index: int) -> None:
        """Record that entries before `index` are not needed: a durable snapshot covers them."""
        if index <= self.base_index:
            return
        at = index - self.base_index
        assert at < len(self.entries), f"base {index} behind the log's end {self.last_index}"
        self.bytes -= sum(len(entry[0]) for entry in self.entries[:at])
        del self.entries[:at]
        self.base_index = index
        self._record(Record(BASE, index, self.entries[0][2]))
        self._assert_consistent()

    def reset(self, index: int, term: int) -> None:
        """Record that the log starts after an installed snapshot that ends at (index, term)."""
        assert index >= self.base_index, f"snapshot {index} before the base {self.base_index}"
        self._lower_synced(self.base_index - 1)
        self.entries = [(b"", index, term)]
        self.base_index = index
        self.bytes = 0
        self.commit = max(self.commit, index)
        self._record(Record(RESET, index, term))
        assert self.synced_index < index, "the new base is not durable before its record"
        self._assert_consistent()

    def hint_commit(self) -> None:
        """Record the commit index even if nothing else has to be written."""
        if self.commit > self._commit_recorded:
            self._commit_recorded = self.commit
            self._record(Record(COMMIT, self.commit, 0))

    def cover(self) -> None:
        """Record the commit index if nothing follows the last flush. Call it about once a second.

        Only a later flush proves that an unreadable one is damaged and not just incomplete. So the
        last flush with any content, even a single vote, gets one after it that may be lost.

        The next flush also syncs the position file, if that has changed.
        """
        self.hint_commit()
        is_unsaved = self._position_file is not None and not self._position_file.is_saved
        self._must_save_position |= is_unsaved
        if (self._exposed or is_unsaved) and not self._pending and self._running is None:
            self._record(Record(COMMIT, self.commit, 0))

    # Making it durable.

    def begin_flush(self) -> Flush | None:
        """Return a flush of everything recorded so far; None when there is nothing or one runs."""
        if not self._pending or self._running is not None:
            return None
        self.hint_commit()
        self._flush_number += 1
        header = None
        if self.disk.is_full:
            header = self._next_header()
        flush = Flush(self.disk, self._pending, self._flush_number, header, self._position_file)
        flush.saves_position = self._must_save_position and self._position_file is not None
        self._must_save_position = False
        segment = self._segments[-1]
        self._exposed = flush.has_promises
        for record in self._pending:
            if record.kind in {ENTRY, RESET}:
                segment.max_index = max(segment.max_index, record.index)
        flush.position = self.position
        flush.last_index = self.last_index
        flush.state = self._state()
        flush.removable = self._take_removable()
        self._pending = []
        self._running = flush
        return flush

    def _state(self) -> tuple[int, int, int, int]:
        return (self.base_index, self.term, self.vote, self._commit_recorded)

    def _take_removable(self) -> list[int]:
        numbers = []
        while len(self._segments) > 1 and self._segments[0].max_index < self._durable[0]:
            segment = self._segments.pop(0)
            assert segment.max_index < self.base_index, "no segment goes with an entry of the log"
            numbers.append(segment.number)
        return numbers

    def _next_header(self) -> SegmentHeader:
        self._number += 1
        self._segments.append(SegmentInfo(self._number))
        # Use only what is durable already: the flush that starts the segment may still be lost.
        base_index, term, vote, commit = self._durable
        return SegmentHeader(
            self._number, self._next_nonce(), self._flush_number, base_index, term, vote, commit
        )

    def end_flush(self, flush: Flush) -> None:
        """Record that `flush` has run.

        Its records are durable, and segments before the base may be deleted.
        """
        assert flush is self._running
        assert flush.last_index >= self.synced_index, "a flush takes nothing durable away"
        assert flush.state[0] >= self._durable[0], "the durable base never falls"
        assert flush.state[1] >= self._durable[1], "the durable term never falls"
        flush.record_position()  # For a short flush, which the kernel has synced without `run`.
        self._running = None
        self.synced_position = flush.position
        self.synced_index = flush.last_index
        self._durable = flush.state
        self._assert_consistent()

    def sync(self) -> None:
        """Make all records durable before returning."""
        assert self._running is None, "a flush is running in a thread"
        flush = self.begin_flush()
        if flush is not None:
            flush.run()
            self.end_flush(flush)
        assert self.synced_index == self.last_index, "a sync makes every entry durable"
        assert self.term_is_durable, "a sync makes term and vote durable"

    def close(self) -> None:
        """Make all records durable, with a flush after them, and close the files."""
        self.sync()
        self.cover()
        self.sync()
        self.disk.close()
        if self._position_file is not None:
            self._position_file.close()
            self._position_file = None
