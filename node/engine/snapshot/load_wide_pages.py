"""Loads what has both narrow and wide pages, and checks that each record is on the right one."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records, since
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.pages import NEVER_WIDE, PageTable
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State


class Widths:
    """The numbers of the last record on a narrow page of a table, and of the first on a wide one.

    The snapshot says only at its end where the wide pages begin.
    """

    def __init__(self, table: PageTable) -> None:
        """Start before the table's first page."""
        self.table: PageTable = table
        self.last_narrow: i64 = -1
        self.first_wide: i64 = NEVER_WIDE

    def expect(self, page: i64, first: i64, last: i64) -> None:
        """Let the records with the numbers from `first` to `last` go to this page."""
        if page >= records.WIDE_PAGE:
            self.table.wide_from = 0
            self.first_wide = min(self.first_wide, first)
        else:
            self.table.wide_from = NEVER_WIDE
            self.last_narrow = last
        if first < 0 or self.table.place_of(first) != page or self.table.place_of(last) != page:
            raise SnapshotError(f"page {page} of kind {self.table.kind} has another page's records")

    def begin_wide_at(self, wide_from: i64) -> None:
        """Set where the wide pages begin, if the loaded ones agree."""
        if not self.last_narrow < wide_from <= self.first_wide:
            raise SnapshotError(f"a page of kind {self.table.kind} has the wrong width")
        self.table.wide_from = wide_from


class WidePages:
    """Loads the recent ids and the progress of the move."""

    def __init__(self, state: State) -> None:
        """Load into an empty state."""
        self.state: State = state
        self.orders: Widths = Widths(state.orders.table)
        self.recent_ids: Widths = Widths(state.recent_id_pages)
        self.move: bytes = b""

    def expect_orders(self, page: i64, value: bytes) -> None:
        """Prepare for the ORDER records of a page."""
        last = read_i64_le(value, len(value) - records.ORDER_SIZE + records.ORDER_ID)
        self.orders.expect(page, read_i64_le(value, records.ORDER_ID), last)

    def load_recent_ids(self, page: i64, value: bytes) -> None:
        """Load a page of RECENT_IDS."""
        if page < records.WIDE_PAGE:
            self.load_ids_of(page, page, value)
            return
        end: i64 = 0
        while end < len(value):
            account = i32_at(value, end)
            start = end + records.RECENT_IDS_SIZE
            end = start + records.RECENT_IDS_SIZE * i32_at(value, end + 4)
            if not start < end <= len(value):
                raise SnapshotError("an account's recent ids do not fit their page")
            self.load_ids_of(account, page, value[start:end])

    def load_ids_of(self, number: i64, page: i64, ids: bytes) -> None:
        """Load the recent ids of one account."""
        account = self.state.account(number)
        if account is None or account.recent_ids is not None:
            raise SnapshotError("an account is missing whose orders are over")
        self.recent_ids.expect(page, number, number)
        recent = self.state.add_recent_ids(account)
        offset: i64 = 0
        while offset < len(ids):
            recent.keep(read_i64_le(ids, offset))
            offset += records.RECENT_IDS_SIZE

    def finish(self) -> None:
        """Set where the wide pages begin, after all pages are loaded."""
        has_wide_pages = self.state.rules_version >= since.WIDE_PAGES
        order_id: i64 = 0 if has_wide_pages else NEVER_WIDE
        account = order_id
        if len(self.move) > 0:
            order_id = read_i64_le(self.move, records.PAGE_MOVE_ORDER)
            account = read_i64_le(self.move, records.PAGE_MOVE_ACCOUNT)
            if not has_wide_pages:
                raise SnapshotError("records move to wide pages under rules that have none")
            self.state.page_move.set(order_id, account)
        self.orders.begin_wide_at(order_id)
        self.recent_ids.begin_wide_at(account)
