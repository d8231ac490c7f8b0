"""An order request: the terms of an order before the order exists."""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.agent import sale_exposure
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.session import Key

KNOWN_FLAGS: Final = terms.REDUCE_ONLY | terms.CANCEL_ON_PAUSE


class OrderRequest:
    """The terms of an order as its command gives them. One object is reused for all commands."""

    def __init__(self) -> None:
        """Create an empty request."""
        self.entered_by: Key | None = None
        self.account: i64 = 0
        self.market: i64 = 0
        self.client_order_id: i64 = 0
        self.price: i64 = 0
        self.intent: i64 = 0
        self.time_in_force: i64 = 0
        self.lots: i64 = 0
        self.expiry_ns: i64 = 0
        self.accept_by_ns: i64 = 0
        self.spend: i64 = 0
        self.flags: i64 = 0
        self.group: i64 = 0
        self.self_trade: i64 = 0
        # Whether it may have more fields than a PLACE, for which only an expiry must be checked.
        self.has_terms: bool = True
        # Fees that a leg of a quote takes over from the order it replaces.
        self.paid: i64 = 0
        # Whether it takes the complete remainder of a position, which may be below the minimum
        # size.
        self.takes_rest: bool = False
        # Whether trading limits allow fewer lots than its budget could buy.
        self.is_cut: bool = False
        # Whether it states a size, also beside a budget.
        self.is_sized: bool = True
        # Derived from the fields above, in YES terms.
        self.is_buy: bool = False
        self.is_bid: bool = False
        self.book_price: i64 = 0

    def read(self, frame: bytes, offset: i64) -> None:
        """Read the fields of a PLACE; fields that it does not have are 0."""
        word = read_i64_le(frame, offset + layout.ACCOUNT)
        self.account = word & 0xFFFFFFFF
        self.market = (word >> 32) & 0xFFFFFFFF
        self.client_order_id = read_i64_le(frame, offset + layout.PLACE_CLIENT_ORDER_ID)
        word = read_i64_le(frame, offset + layout.PLACE_PRICE)
        self.set_intent((word >> 32) & 0xFFFF, word & 0xFFFFFFFF)
        self.time_in_force = (word >> 48) & 0xFFFF
        self.lots = read_i64_le(frame, offset + layout.PLACE_LOTS)
        self.expiry_ns = 0
        self.accept_by_ns = 0
        self.spend = 0
        self.flags = 0
        self.group = 0
        self.self_trade = 0
        self.has_terms = False

    def read_leg(self, account: i64, frame: bytes, offset: i64) -> None:
        """Read the fields of a QUOTE's leg, which is a post-only order of the account."""
        word = read_i64_le(frame, offset + layout.LEG_MARKET)
        self.account = account
        self.market = word & 0xFFFFFFFF
        self.client_order_id = read_i64_le(frame, offset + layout.LEG_CLIENT_ORDER_ID)
        self.lots = read_i64_le(frame, offset + layout.LEG_LOTS)
        self.time_in_force = terms.POST_ONLY
        price = (word >> 32) & 0xFFFFFFFF
        word = read_i64_le(frame, offset + layout.LEG_INTENT)
        self.set_intent(word & 0xFFFF, price)
        self.flags = (word >> 16) & 0xFFFF
        self.group = (word >> 32) & 0xFFFFFFFF

    def follow(self, order: Order) -> None:
        """Copy the terms of an open order, for a command that changes some of them."""
        self.account = order.account.number
        self.market = order.position.market.number
        self.client_order_id = order.client_order_id
        self.set_intent(i64(order.intent), order.price)
        self.time_in_force = i64(order.time_in_force)
        self.lots = order.lots
        self.expiry_ns = order.due_ns
        self.accept_by_ns = 0
        self.spend = 0
        self.flags = i64(order.flags)
        self.group = order.group_number()
        self.self_trade = 0
        self.has_terms = True

    @property
    def only_reduces(self) -> bool:
        """Return whether the order may only make a position smaller."""
        return self.flags & terms.REDUCE_ONLY != 0

    def value(self, lots: i64) -> i64:
        """Return the largest value that `lots` of the order can have.

        For a buy, it is its price or its notional amount. A sale may fill far above its price, so
        it is valued at the dearer outcome.
        """
        if not self.is_buy:
            return sale_exposure(self.price, lots)
        worth = self.price * lots
        return worth if self.spend == 0 else min(worth, self.spend)

    def change(self, price: i64, lots: i64) -> None:
        """Set another price and another total size; 0 keeps either as it is."""
        if price != 0:
            self.reprice(price)
        if lots != 0:
            self.lots = lots

    def set_intent(self, intent: i64, price: i64) -> None:
        """Set the intent of the order, and its price in the intent's own terms."""
        self.intent = intent
        self.is_buy = intent == terms.BUY_YES or intent == terms.BUY_NO
        self.is_bid = intent == terms.BUY_YES or intent == terms.SELL_NO
        self.reprice(price)

    def reprice(self, price: i64) -> None:
        """Set another price, in the intent's own terms."""
        self.price = price
        self.book_price = price if self.intent <= terms.SELL_YES else PRICE_SCALE - price

    def read_terms(self, frame: bytes, offset: i64) -> None:
        """Read the fields of a PLACE_WITH_TERMS."""
        self.read(frame, offset)
        self.has_terms = True
        self.expiry_ns = read_i64_le(frame, offset + layout.TERMS_EXPIRY)
        self.accept_by_ns = read_i64_le(frame, offset + layout.TERMS_ACCEPT_BY)
        self.spend = read_i64_le(frame, offset + layout.TERMS_SPEND)
        word = read_i64_le(frame, offset + layout.TERMS_FLAGS)
        self.flags = word & 0xFFFFFFFF
        self.group = (word >> 32) & 0xFFFFFFFF
        self.self_trade = read_i64_le(frame, offset + layout.TERMS_SELF_TRADE)
