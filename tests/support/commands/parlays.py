"""Commands about parlays. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from tests.support.commands.basic import Command

FIRST = 2**29


@dataclass(frozen=True)
class ParlayPlace(Command):
    """Bid for a parlay. A leg is a market's number, negated for NO, and a price."""

    kind = 111
    account: int
    legs: tuple[tuple[int, int], ...]
    price: int
    lots: int
    client_order_id: int
    accept_by_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        legs = b"".join(struct.pack("<ii", *leg) for leg in self.legs)
        bid = (self.account, self.price, self.client_order_id, self.lots, self.accept_by_ns)
        return struct.pack("<iiqqq64s", *bid, legs)


@dataclass(frozen=True)
class ParlayCashOut(Command):
    """Offer a parlay back to its house."""

    kind = 112
    account: int
    parlay: int
    price: int
    client_order_id: int
    accept_by_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        sale = (self.client_order_id, self.price, self.accept_by_ns)
        return struct.pack("<iiqi4xq", self.account, self.parlay, *sale)


@dataclass(frozen=True)
class ParlayAccept(Command):
    """Fill a bid or a sale as the house."""

    kind = 113
    account: int
    parlay: int
    order_id: int
    client_order_id: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiqq", self.account, self.parlay, self.order_id, self.client_order_id)


@dataclass(frozen=True)
class ParlayDecline(Command):
    """End a bid or a sale as the house."""

    kind = 114
    account: int
    parlay: int
    order_id: int
    reason: int = 1
    leg: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack(
            "<iiqii", self.account, self.parlay, self.order_id, self.reason, self.leg
        )


@dataclass(frozen=True)
class HouseSet(Command):
    """Name the house."""

    kind = 115
    address: bytes
    most_open: int = 10_000
    schedule: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<20sii4x", self.address, self.most_open, self.schedule)
