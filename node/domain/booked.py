# Generated from node/schema/records/book_orders.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of an order in a market's feed of orders."""

from enum import IntEnum
from typing import Final

# BOOKED: A change of one order in a book, without its owner.
BOOKED_ORDER: Final = 0  # i64
BOOKED_PRICE: Final = 8  # i32
BOOKED_WHAT: Final = 12  # i16
BOOKED_SIDE: Final = 14  # i16
BOOKED_LEAVES: Final = 16  # i64
BOOKED_SIZE: Final = 24

ADDED: Final = 1
EXECUTED: Final = 2
REDUCED: Final = 3
REMOVED: Final = 4


class Booked(IntEnum):
    """The change to an order: it joined as the last at its price, lost lots, or left the book."""

    ADDED = ADDED
    EXECUTED = EXECUTED
    REDUCED = REDUCED
    REMOVED = REMOVED
