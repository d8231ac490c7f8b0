"""One batch of journal records that a single sync makes durable."""

from quorumbook.node.consensus.journal.journal_files import JournalFiles
from quorumbook.node.consensus.journal.journal_record import (
    COMMIT,
    END_OF_FLUSH,
    HEADER_SIZE,
    Record,
    encode,
)
from quorumbook.node.consensus.journal.journal_segment import SegmentHeader
from quorumbook.node.consensus.journal.synced_position import PositionFile, SyncedPosition


class Flush:
    """Records on their way to the disk. `run` may be called in a thread.

    It uses nothing of the journal but its files.
    """

    def __init__(
        self,
        disk: JournalFiles,
        records: list[Record],
        number: int,
        header: SegmentHeader | None,
        position_file: PositionFile | None = None,
    ) -> None:
        """Take over `records`. With a `header`, start a new segment with it first."""
        assert records, "only a record can mark the end of a flush"
        assert header is None or header.first_flush == number, "a header names its first flush"
        self._disk = disk
        self._position_file = position_file
        self._records = records
        self._header = header
        self.number = number
        self.position = 0
        """Number of durable records after this flush."""
        self.last_index = 0
        """The last entry that will be durable, lowered by a truncation while the flush runs."""
        self.state = (0, 0, 0, 0)
        """Base, term, vote and commit hint after this flush."""
        self.removable: list[int] = []
        """Segments that an earlier flush made unnecessary."""
        self.size = 0
        self.has_promises: bool = any(record.kind != COMMIT for record in records)
        """Whether it has more than commit hints, whose loss would do no harm."""
        self.saves_position = False
        """Whether the position file must be synced too, before this flush counts as durable."""
        self._has_recorded_position = False

    def run(self) -> None:
        """Write and sync the records. After an OSError, the process must end."""
        files = self._disk
        if self._header is not None:
            files.begin(self._header)
        files.write(self._encode())
        self.record_position()
        for number in self.removable:
            files.remove(number)

    def record_position(self) -> None:
        """Write to the position file, once, that the records are synced. Raises OSError."""
        position_file = self._position_file
        if position_file is None or self._has_recorded_position:
            return
        self._has_recorded_position = True
        if self.has_promises:
            segment, offset = self._disk.end
            position_file.advance(SyncedPosition(segment, offset, self.state[1], self.state[2]))
        if self.saves_position:
            position_file.save()

    def _encode(self) -> list[bytes]:
        assert self.size == 0, "a flush is written once, also after an error"
        parts: list[bytes] = []
        last = len(self._records) - 1
        nonce = self._disk.nonce
        for number, record in enumerate(self._records):
            flags = END_OF_FLUSH if number == last else 0
            parts += encode(record, flags, self.number, nonce)
        self.size = sum(map(len, parts))
        return parts

    @property
    def is_short(self) -> bool:
        """Whether it only adds a little to the open segment, so that `write` takes microseconds."""
        if self._header is not None or self.removable or self.saves_position:
            return False
        size = sum([HEADER_SIZE + len(record.payload) for record in self._records])
        return self._disk.can_write_quickly(size)

    def write(self) -> int:
        """Write the records of a short flush, in place of `run`.

        They are durable once the returned descriptor is synced.
        """
        return self._disk.overwrite(self._encode())

    def make_room(self) -> None:
        """Allocate the journal's next segment, after this flush is reported. Raises OSError."""
        self._disk.make_room()
