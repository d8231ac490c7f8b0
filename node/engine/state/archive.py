"""The archive: markets and events that are over, as packed records without any objects.

A page of 64 records is one `bytes` object, which is also its image in a snapshot.
"""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.records import PAGE_SHIFT
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record
from quorumbook.node.engine.state.number_index import NumberIndex


class PackedPage(Page):
    """Up to 64 records in ascending order. Each begins with its number."""

    def __init__(self, kind: i64, number: i64) -> None:
        """Create an empty page."""
        super().__init__(kind, number)
        self.packed: bytes = b""

    def encode(self) -> bytes:
        """Return the records."""
        return self.packed


class PackedTable:
    """The packed records of one kind, by number."""

    def __init__(self, pages: Pages, kind: i64, size: i64) -> None:
        """Start without records of `size` bytes, and report changes to `pages`."""
        self.pages: Pages = pages
        self.kind: i64 = kind
        self.size: i64 = size
        self.count: i64 = 0
        self.by_number: dict[int, PackedPage] = {}

    def get(self, number: i64) -> bytes:
        """Return the record with this number, b"" if there is none."""
        page = self.by_number.get(number >> PAGE_SHIFT)
        if page is None:
            return b""
        offset = self.offset_of(page, number)
        if offset == len(page.packed) or i32_at(page.packed, offset) != number:
            return b""
        return page.packed[offset : offset + self.size]

    def put(self, number: i64, packed: bytes) -> None:
        """Insert a record, or a whole page from a snapshot that begins with this number."""
        page = self.change(number)
        offset = self.offset_of(page, number)
        page.packed = page.packed[:offset] + packed + page.packed[offset:]
        self.count += len(packed) // self.size

    def drop(self, number: i64) -> None:
        """Remove a record that exists."""
        page = self.change(number)
        offset = self.offset_of(page, number)
        page.packed = page.packed[:offset] + page.packed[offset + self.size :]
        self.count -= 1

    def change(self, number: i64) -> PackedPage:
        """Return the page for a record, marked as changed."""
        page = self.by_number.get(number >> PAGE_SHIFT)
        if page is None:
            page = PackedPage(self.kind, number >> PAGE_SHIFT)
            self.by_number[page.number] = page
        if page.era != self.pages.era:
            self.pages.touch(page)
        return page

    def offset_of(self, page: PackedPage, number: i64) -> i64:
        """Return where in its page a record is, or belongs."""
        offset: i64 = 0
        while offset < len(page.packed) and i32_at(page.packed, offset) < number:
            offset += self.size
        return offset


class Archive(Record):
    """The archived markets and events, and the numbers of those that are not."""

    def __init__(self, pages: Pages) -> None:
        """Start empty."""
        self.markets: PackedTable = PackedTable(
            pages, records.ARCHIVED_MARKET, records.ARCHIVED_MARKET_SIZE
        )
        self.events: PackedTable = PackedTable(
            pages, records.ARCHIVED_EVENT, records.ARCHIVED_EVENT_SIZE
        )
        # The size of batches depends on it, and it cannot be derived from archived events.
        self.widest_event: i64 = 0
        self.table: PageTable = PageTable(pages, records.ARCHIVE)
        # None until the first market is archived, so that older rules have no such record.
        self.page: Page | None = None
        # Derived: the archived markets of each event, and how many events their streams had.
        self.markets_by_event: NumberIndex = NumberIndex()
        self.stream_events: i64 = 0
        # Derived: the numbers that are not archived, in ascending order.
        self.current_markets: list[int] = []
        self.current_events: list[int] = []

    def encode(self, out: BytesWriter) -> None:
        """Append the ARCHIVE record's bytes."""
        write_i64_le(out, self.widest_event)

    def note_widest(self, widest_event: i64) -> None:
        """Store the most markets that an event has had."""
        if self.page is not None:
            self.table.drop(0)
        self.page = self.table.put(0, self)
        self.widest_event = widest_event
