"""Prefetches the records that the next commands of an entry will need. It changes no state.

The engine mostly waits for memory, because each record leads to the next. So a command passes some
steps while the commands before it run, and each step reads what the step before has asked for.
A large state gets more steps, because even its markets do not stay in the processor's caches.
The commands are not checked yet, and the state changes meanwhile. A wrong guess only costs time.

C code only issues the prefetch instructions. A prefetcher in C would parse clients' frames without
bounds checks.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.limits import RECENT_IDS_PER_ACCOUNT
from quorumbook.node.domain.terms import BUY_YES, NET, SELL_NO, SELL_YES
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.prefetch import (
    can_prefetch,
    prefetch,
    prefetch_item,
    prefetch_slot,
    prefetch_word,
)
from quorumbook.node.engine.records.account import RECENT_POSITIONS, Account
from quorumbook.node.engine.records.client_order_ids import hash_client_id
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import SPAN, BookSide
from quorumbook.node.engine.records.pages import RecordPage
from quorumbook.node.engine.state.state import State

STEPS: Final = 6
EARLY_STEPS: Final = 4
LATE_STEPS: Final = 3
"""A large state adds steps for the market before the others, and for an old order after them."""
LARGE_ORDERS: Final = 50_000
"""A state with so many open orders is large."""
LEAST_BYTES: Final = 1_024
"""Fewer records are over before the steps gain anything."""


class Upcoming:
    """What is known about one command. Its methods are the steps, in order."""

    def __init__(self, state: State) -> None:
        """Stand for no command."""
        self.state: Final[State] = state
        self.nobody: Final[Account] = Account(0, NET, b"")
        self.account: Account = self.nobody
        self.side: BookSide = BookSide(True)
        self.account_number: i64 = 0
        self.market: i64 = 0
        self.is_new: bool = False
        # Of a new order.
        self.is_bid: bool = False
        self.is_buy: bool = False
        self.book_price: i64 = 0
        self.order_id: i64 = 0
        self.client_order_id: i64 = 0
        # In the account's table of client order ids.
        self.slot: i64 = 0
        self.old_order: Order | None = None

    def read(self, entry: bytes, frame: i64, kind: i64) -> None:
        """Read the first 40 bytes of a frame."""
        word = read_i64_le(entry, frame + layout.ACCOUNT)
        self.account_number = word & 0xFFFFFFFF
        self.market = word >> 32
        self.old_order = None
        first = read_i64_le(entry, frame + layout.TARGET_ORDER_ID)
        second = read_i64_le(entry, frame + layout.TARGET_CLIENT_ORDER_ID)
        self.is_new = kind == layout.PLACE or kind == layout.PLACE_WITH_TERMS
        if self.is_new:
            intent = (second >> 32) & 0xFFFF
            price = second & 0xFFFF
            self.client_order_id = first
            self.is_bid = intent == BUY_YES or intent == SELL_NO
            self.is_buy = intent != SELL_YES and intent != SELL_NO
            is_yes = intent == BUY_YES or intent == SELL_YES
            price = price if is_yes else PRICE_SCALE - price
            # Every step must be safe by itself: some are skipped when the number of steps changes.
            self.book_price = price if 0 < price < PRICE_SCALE else 0
        else:
            self.order_id = first
            self.client_order_id = second

    def fetch_account(self) -> None:
        """Ask for the account."""
        prefetch_item(self.state.accounts, self.account_number, 6)

    def fetch_market(self) -> None:
        """Ask for the market, and for the reference to the account."""
        prefetch_slot(self.state.accounts, self.account_number)
        prefetch_item(self.state.markets, self.market, 6)

    def fetch_book(self) -> None:
        """Ask for the market's book and rules."""
        market = self.state.market(self.market)
        if market is not None:
            prefetch(market.book, 1)
            prefetch(market.rules, 2)
            prefetch(market.page, 1)

    def fetch_sides(self) -> None:
        """Ask for both sides of the book."""
        market = self.state.market(self.market)
        if market is not None:
            prefetch(market.book.bids, 2)
            prefetch(market.book.asks, 2)

    def fetch_page_list(self) -> None:
        """Ask for the list of pages on a new order's side, and the mask of the occupied ones."""
        market = self.state.market(self.market) if self.is_new else None
        if market is not None:
            self.side = market.book.side(self.is_bid)
            prefetch(self.side.pages, 1)
            prefetch_word(self.side.words, 0)

    def fetch_page_slot(self) -> None:
        """Ask for that list's reference to the page with the order's price."""
        if self.is_new:
            prefetch_slot(self.side.pages, self.book_price // SPAN)

    def fetch_tables(self) -> None:
        """Ask for the account's tables."""
        account = self.state.account(self.account_number)
        self.account = self.nobody if account is None else account
        prefetch(self.account.orders_by_client, 2)
        if self.is_new:
            prefetch(self.account.recent_positions, 1)
            market = self.state.market(self.market)
            if market is not None and self.book_price != 0:
                self.side = market.book.side(self.is_bid)
                prefetch_item(self.side.pages, self.book_price // SPAN, 1)
            else:
                self.book_price = 0
        else:
            prefetch(self.account.recent_ids, 2)

    def fetch_slots(self) -> None:
        """Ask for the command's places in these tables."""
        ids = self.account.orders_by_client
        self.slot = hash_client_id(self.client_order_id) & (len(ids.ids) - 1)
        prefetch_word(ids.ids, self.slot)
        prefetch(ids.orders, 1)
        if self.is_new:
            prefetch_slot(self.account.recent_positions, self.market & (RECENT_POSITIONS - 1))
            page = self.side.pages[self.book_price // SPAN]
            if page is not None:
                prefetch(page.levels, 1)
            return
        recent = self.account.recent_ids
        if recent is not None:
            prefetch(recent.page, 2)
            prefetch_word(recent.ids, -2)
            prefetch_word(recent.ids, recent.forgotten)
            prefetch_word(recent.ids, len(recent.ids))

    def fetch_references(self) -> None:
        """Ask for a new order's position, or for the reference to an old order."""
        ids = self.account.orders_by_client
        if self.is_new:
            prefetch_item(self.account.recent_positions, self.market & (RECENT_POSITIONS - 1), 4)
            page = self.side.pages[self.book_price // SPAN]
            if page is not None:
                prefetch_slot(page.levels, self.book_price % SPAN - page.first_offset)
        elif ids.count != 0:
            self.slot = ids.probe(self.client_order_id, self.slot)
            recent = self.account.recent_ids
            most: i64 = self.state.limits[RECENT_IDS_PER_ACCOUNT]
            if recent is not None and len(recent.ids) - recent.forgotten >= most > 0:
                oldest = hash_client_id(recent.ids[recent.forgotten]) & (len(ids.ids) - 1)
                prefetch_word(ids.ids, oldest)
                prefetch_slot(ids.orders, oldest)
        prefetch_slot(ids.orders, self.slot)

    def fetch_order(self) -> None:
        """Ask for a new order's price level, or for an old order."""
        if self.is_new:
            page = self.side.pages[self.book_price // SPAN]
            if page is not None:
                prefetch_item(page.levels, self.book_price % SPAN - page.first_offset, 2)
        else:
            prefetch_item(self.account.orders_by_client.orders, self.slot, 5)

    def fetch_neighbours(self) -> None:
        """Ask for the orders that are linked to it, or will be."""
        if self.is_new:
            level = self.side.level(self.book_price)
            if level is not None:
                prefetch(level.tail, 2)
            position = self.account.recent_positions[self.market & (RECENT_POSITIONS - 1)]
            if position is not None:
                if not self.is_buy:
                    prefetch(position.page, 1)
                prefetch(position.tiny, 1)
                if self.is_bid:
                    prefetch(position.last_bid, 2)
                else:
                    prefetch(position.last_ask, 2)
            return
        if self.order_id != 0:
            self.old_order = self.state.orders.get(self.order_id)
        elif 0 <= self.slot < len(self.account.orders_by_client.orders):
            self.old_order = self.account.orders_by_client.orders[self.slot]
        _fetch_links(self.old_order)

    def fetch_snapshot_pages(self) -> None:
        """Ask for what marks an old order and its position as changed, and what counts it."""
        order = self.old_order
        if order is not None:
            if not order.is_buy:
                prefetch(order.position.page, 2)
            prefetch(order.position.tiny, 1)
            _fetch_lists(order.page)

    def fetch_snapshot_lists(self) -> None:
        """Ask for the order's slot, and for the position's lists if a snapshot has frozen them."""
        order = self.old_order
        if order is not None:
            _fetch_slots(order.page, order.id)
            page = order.position.page
            if not order.is_buy and isinstance(page, RecordPage) and page.old_records is not None:
                _fetch_lists(page)

    def fetch_snapshot_slots(self) -> None:
        """Ask for the position's slots in those lists."""
        order = self.old_order
        if order is not None and not order.is_buy:
            page = order.position.page
            if isinstance(page, RecordPage) and page.old_records is not None:
                _fetch_slots(page, order.position.number)


def _fetch_lists(page: RecordPage | None) -> None:
    if page is not None:
        prefetch(page.records, 1)
        prefetch(page.old_records, 1)


def _fetch_slots(page: RecordPage | None, number: i64) -> None:
    if page is not None:
        prefetch_slot(page.records, number - page.first)
        old_records = page.old_records
        if old_records is not None:
            prefetch_slot(old_records, number - page.first)


def _fetch_links(order: Order | None) -> None:
    if order is not None:
        prefetch(order.position, 4)
        prefetch(order.level, 2)
        prefetch(order.page, 2)
        prefetch(order.ahead, 2)
        prefetch(order.behind, 2)
        prefetch(order.older, 2)
        prefetch(order.newer, 2)
        prefetch(order.older_of_key, 3)
        prefetch(order.newer_of_key, 3)


class LookAhead:
    """Stays as many commands ahead of the one that runs as there are steps."""

    def __init__(self, state: State) -> None:
        """Look into `state`."""
        self.is_on: bool = can_prefetch()
        self.state: Final[State] = state
        self.large_orders: i64 = LARGE_ORDERS
        self.is_large: bool = False
        self.offset: i64 = 0
        self.count: i64 = 0
        self.ring: Final[list[Upcoming]] = [Upcoming(state) for _ in range(16)]

    def begin(self, entry: bytes, offset: i64, end: i64) -> bool:
        """Start with the records at `offset`; return whether to `advance` before each of them."""
        if not self.is_on or end - offset < LEAST_BYTES:
            return False
        self.offset = offset
        self.is_large = self.state.orders.table.count >= self.large_orders
        for _ in range(EARLY_STEPS + STEPS + LATE_STEPS if self.is_large else STEPS):
            self.advance(entry, end)
        return True

    def advance(self, entry: bytes, end: i64) -> None:
        """Read one more record, and take the next step for each of those before it."""
        ring = self.ring
        newest = (self.count + 1) & 15
        self.count = newest
        frame = self.offset + layout.RECORD_FRAME
        first = newest - EARLY_STEPS if self.is_large else newest
        ring[(first - 5) & 15].fetch_neighbours()
        ring[(first - 4) & 15].fetch_order()
        ring[(first - 3) & 15].fetch_references()
        ring[(first - 2) & 15].fetch_slots()
        ring[(first - 1) & 15].fetch_tables()
        if frame + layout.CANCEL_SIZE <= end:
            word = read_i64_le(entry, frame)
            self.offset = frame + (word & 0xFFFFFFFF)
            ring[newest].read(entry, frame, (word >> 32) & 0xFFFF)
        ring[first & 15].fetch_account()
        if self.is_large:
            ring[newest].fetch_market()
            ring[(newest - 1) & 15].fetch_book()
            ring[(newest - 2) & 15].fetch_sides()
            ring[(newest - 3) & 15].fetch_page_list()
            ring[(newest - 4) & 15].fetch_page_slot()
            ring[(first - 6) & 15].fetch_snapshot_pages()
            ring[(first - 7) & 15].fetch_snapshot_lists()
            ring[(first - 8) & 15].fetch_snapshot_slots()
