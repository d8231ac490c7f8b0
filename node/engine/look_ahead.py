"""Prefetches the records that the next commands of an entry will need. It changes no state.

The engine mostly waits for memory, because each record leads to the next. So a command passes six
steps while the commands before it run, and each step reads what the step before has asked for.
The commands are not checked yet, and the state changes meanwhile. A wrong guess only costs time.
"""

from __future__ import annotations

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
from quorumbook.node.engine.state.state import State

STEPS: Final = 6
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
        self.book_price: i64 = 0
        self.order_id: i64 = 0
        self.client_order_id: i64 = 0
        # In the account's table of client order ids.
        self.slot: i64 = 0

    def read(self, group: bytes, frame: i64, kind: i64) -> None:
        """Read the first 40 bytes of a frame, and ask for its account."""
        word = read_i64_le(group, frame + layout.ACCOUNT)
        self.account_number = word & 0xFFFFFFFF
        self.market = word >> 32
        first = read_i64_le(group, frame + layout.TARGET_ORDER_ID)
        second = read_i64_le(group, frame + layout.TARGET_CLIENT_ORDER_ID)
        self.is_new = kind == layout.PLACE or kind == layout.PLACE_WITH_TERMS
        if self.is_new:
            intent = (second >> 32) & 0xFFFF
            price = second & 0xFFFF
            self.client_order_id = first
            self.is_bid = intent == BUY_YES or intent == SELL_NO
            is_yes = intent == BUY_YES or intent == SELL_YES
            self.book_price = price if is_yes else PRICE_SCALE - price
        else:
            self.order_id = first
            self.client_order_id = second
        prefetch_item(self.state.accounts, self.account_number, 6)

    def fetch_tables(self) -> None:
        """Ask for the account's tables."""
        account = self.state.account(self.account_number)
        self.account = self.nobody if account is None else account
        prefetch(self.account.orders_by_client, 2)
        if self.is_new:
            prefetch(self.account.recent_positions, 1)
            market = self.state.market(self.market)
            if market is not None and 0 < self.book_price < PRICE_SCALE:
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
                prefetch(position.page, 1)
                if self.is_bid:
                    prefetch(position.last_bid, 2)
                else:
                    prefetch(position.last_ask, 2)
        elif self.order_id != 0:
            _fetch_links(self.state.orders.get(self.order_id))
        elif 0 <= self.slot < len(self.account.orders_by_client.orders):
            _fetch_links(self.account.orders_by_client.orders[self.slot])


def _fetch_links(order: Order | None) -> None:
    if order is not None:
        prefetch(order.position, 4)
        prefetch(order.level, 2)
        prefetch(order.page, 2)
        prefetch(order.ahead, 2)
        prefetch(order.behind, 2)
        prefetch(order.older, 2)
        prefetch(order.newer, 2)
        prefetch(order.older_of_key, 2)
        prefetch(order.newer_of_key, 2)


class LookAhead:
    """Stays `STEPS` commands ahead of the one that runs."""

    def __init__(self, state: State) -> None:
        """Look into `state`."""
        self.is_on: bool = can_prefetch()
        self.offset: i64 = 0
        self.count: i64 = 0
        self.ring: Final[list[Upcoming]] = [Upcoming(state) for _ in range(8)]

    def begin(self, group: bytes, offset: i64, end: i64) -> bool:
        """Start with the records at `offset`; return whether to `advance` before each of them."""
        if not self.is_on or end - offset < LEAST_BYTES:
            return False
        self.offset = offset
        for _ in range(STEPS):
            self.advance(group, end)
        return True

    def advance(self, group: bytes, end: i64) -> None:
        """Read one more record, and take the next step for each of those before it."""
        newest = (self.count + 1) & 7
        self.count = newest
        frame = self.offset + layout.RECORD_FRAME
        self.ring[(newest - 5) & 7].fetch_neighbours()
        self.ring[(newest - 4) & 7].fetch_order()
        self.ring[(newest - 3) & 7].fetch_references()
        self.ring[(newest - 2) & 7].fetch_slots()
        self.ring[(newest - 1) & 7].fetch_tables()
        if frame + layout.CANCEL_SIZE <= end:
            word = read_i64_le(group, frame)
            self.offset = frame + (word & 0xFFFFFFFF)
            self.ring[newest].read(group, frame, (word >> 32) & 0xFFFF)
