"""Moves the orders and the recent ids to wide pages, after the switch to rules 10.

A snapshot costs time for each page, however little is on it. Digests cover the pages, so all nodes
must move the same records in the same log entry. Each entry moves a few, from the highest numbers
down. So new records go to wide pages at once, and the pages in the order of their keys always have
the orders oldest first, as the loader needs them.
"""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.pages import Pages, PageTable, Record

LOOKS_PER_ITEM: Final = 16
"""Empty slots or missing pages that can be passed in the time of moving one order."""


class PageMove(Record):
    """The progress of the move. It is on a page only while the move runs."""

    def __init__(self, pages: Pages, orders: PageTable, recent_ids: PageTable) -> None:
        """Begin with narrow pages in both tables."""
        self.table: PageTable = PageTable(pages, records.PAGE_MOVE)
        self.orders: Final[PageTable] = orders
        self.recent_ids: Final[PageTable] = recent_ids

    @property
    def is_running(self) -> bool:
        """Return whether the next log entry will move records."""
        return self.table.count != 0

    def set(self, order_id: i64, account: i64) -> None:
        """Put the records from these numbers on onto wide pages. With 0 and 0, no move remains."""
        self.orders.wide_from = order_id
        self.recent_ids.wide_from = account
        if order_id != 0 or account != 0:
            self.table.put(0, self)

    def step(self, items: i64, id_base: i64) -> None:
        """Move up to `items` records of each table. All order ids are above `id_base`."""
        self.table.drop(0)
        _widen(self.orders, id_base, items, items * LOOKS_PER_ITEM)
        # Only the looks count here: a node that has loaded a snapshot lacks the empty records.
        _widen(self.recent_ids, 0, items, items)
        self.set(self.orders.wide_from, self.recent_ids.wide_from)

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.orders.wide_from)
        write_i64_le(out, self.recent_ids.wide_from)


def _widen(table: PageTable, lowest: i64, moves: i64, looks: i64) -> None:
    """Lower `table.wide_from`, and move the records that it passes. Past `lowest`, it becomes 0."""
    while table.wide_from > lowest and moves > 0 and looks > 0:
        looks -= 1
        number = table.wide_from - 1
        page = table.page(number >> table.shift)
        # An empty page stays until the next snapshot, which ends at another time on each node.
        if page is None or page.live == 0:
            table.wide_from = number >> table.shift << table.shift
            continue
        table.wide_from = number
        record = page.records[number - page.first]
        if record is not None:
            table.take_off(page, number)
            record.moved_to(table.put(number, record))
            moves -= 1
    if table.wide_from <= lowest:
        table.wide_from = 0
