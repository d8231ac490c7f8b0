"""The clock of challenge windows: the log's time without the outages.

One number moves the end of every window, however many there are.
"""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.records.pages import Pages, PageTable, Record

PULSE_NS: Final[i64] = NANOSECONDS_PER_SECOND
"""While a result is pending, the leader writes an entry this often, also without commands."""


class WindowClock(Record):
    """How far challenge windows are behind the log. It is on no page before the first outage."""

    def __init__(self, pages: Pages) -> None:
        """Start at the log's time."""
        self.behind_ns: i64 = 0
        self.recovery_end_ns: i64 = 0
        self.table: PageTable = PageTable(pages, records.WINDOW_CLOCK)

    def set(self, behind_ns: i64, recovery_end_ns: i64) -> None:
        """Store both fields."""
        if self.table.get(0) is not None:
            self.table.drop(0)
        self.table.put(0, self)
        self.behind_ns = behind_ns
        self.recovery_end_ns = recovery_end_ns

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.behind_ns)
        write_i64_le(out, self.recovery_end_ns)
