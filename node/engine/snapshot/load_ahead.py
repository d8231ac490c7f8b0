"""Prefetches the records that the next orders of a snapshot will need. It changes no state.

Loading an order mostly waits for memory, like placing one. So the steps of `Upcoming` run here too,
each for a whole batch of orders before the next step begins.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.look_ahead import Upcoming
from quorumbook.node.engine.prefetch import can_prefetch, prefetch
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.state.state import State

BATCH: Final = 64
"""Orders that are prefetched together."""


class LoadAhead:
    """Prefetches for the two passes of the loader over all orders."""

    def __init__(self, state: State) -> None:
        """Look into the state that is being loaded."""
        self.batch: Final[list[Upcoming]] = [Upcoming(state) for _ in range(BATCH)]
        self.is_on: bool = can_prefetch()

    def fetch_owners(self, page: bytes, offset: i64) -> None:
        """Ask for the accounts and positions of up to `BATCH` ORDER records from `offset` on."""
        batch = self.batch[: (len(page) - offset) // records.ORDER_SIZE if self.is_on else 0]
        for upcoming in batch:
            upcoming.is_new = True
            upcoming.book_price = 0
            upcoming.account_number = i32_at(page, offset + records.ORDER_ACCOUNT)
            upcoming.market = i32_at(page, offset + records.ORDER_MARKET)
            upcoming.client_order_id = read_i64_le(page, offset + records.ORDER_CLIENT_ORDER_ID)
            upcoming.fetch_market()
            offset += records.ORDER_SIZE
        for upcoming in batch:
            upcoming.fetch_account()
            upcoming.fetch_book()
        for upcoming in batch:
            upcoming.fetch_tables()
        for upcoming in batch:
            upcoming.fetch_slots()
        for upcoming in batch:
            upcoming.fetch_references()

    def fetch_levels(self, orders: list[Order]) -> None:
        """Ask for the price levels that up to `BATCH` loaded orders are about to join."""
        batch = self.batch[: len(orders) if self.is_on else 0]
        for order in orders:
            prefetch(order.position, 4)
            prefetch(order.account, 3)
        for order in orders:
            prefetch(order.position.market, 6)
        for place, upcoming in enumerate(batch):
            order = orders[place]
            upcoming.account_number = 0
            upcoming.is_new = True
            upcoming.market = order.position.market.number
            upcoming.is_bid = order.is_bid
            upcoming.book_price = order.book_price
            upcoming.fetch_book()
        for upcoming in batch:
            upcoming.fetch_sides()
        for upcoming in batch:
            upcoming.fetch_page_list()
        for upcoming in batch:
            upcoming.fetch_page_slot()
        for upcoming in batch:
            upcoming.fetch_tables()
        for upcoming in batch:
            upcoming.fetch_slots()
        for upcoming in batch:
            upcoming.fetch_references()
        for upcoming in batch:
            upcoming.fetch_order()
        for upcoming in batch:
            upcoming.fetch_neighbours()
