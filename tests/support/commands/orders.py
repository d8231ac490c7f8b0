"""Commands for amendments, quotes and order groups. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from tests.support.commands.basic import Command


@dataclass(frozen=True)
class Amend(Command):
    """Change a resting order's price and total size. 0 leaves a field unchanged."""

    kind = 9
    account: int
    market: int
    price: int
    lots: int
    order_id: int = 0
    client_order_id: int = 0
    accept_by_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        ids = (self.account, self.market, self.order_id, self.client_order_id)
        return struct.pack("<iiqqiiqq", *ids, self.price, 0, self.lots, self.accept_by_ns)


@dataclass(frozen=True)
class AmendWithExpiry(Amend):
    """An amendment that also changes the expiry time. 0 leaves it unchanged."""

    kind = 12
    expiry_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return super().body() + struct.pack("<q", self.expiry_ns)


@dataclass(frozen=True)
class Replace(Amend):
    """Replace a resting order with a new one."""

    kind = 10
    new_client_order_id: int = 0
    expiry_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return super().body() + struct.pack("<qq", self.new_client_order_id, self.expiry_ns)


@dataclass(frozen=True)
class Leg:
    """One order of a quote."""

    market: int
    intent: int
    price: int
    lots: int
    client_order_id: int
    flags: int = 0
    old_client_order_id: int = 0
    group: int = 0

    def encoded(self) -> bytes:
        """Return its 40 bytes."""
        return struct.pack(
            "<iihhiqqq",
            self.market,
            self.price,
            self.intent,
            self.flags,
            self.group,
            self.lots,
            self.client_order_id,
            self.old_client_order_id,
        )


@dataclass(frozen=True)
class Quote(Command):
    """Place several post-only orders atomically."""

    kind = 11
    account: int
    legs: tuple[Leg, ...]
    claimed: int | None = None
    accept_by_ns: int = 0

    @property
    def count(self) -> int:
        """The number of legs that the command declares."""
        return len(self.legs) if self.claimed is None else self.claimed

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        legs = b"".join(leg.encoded() for leg in self.legs)
        head, tail = (
            struct.pack("<ii", self.account, self.count),
            struct.pack("<q", self.accept_by_ns),
        )
        return head + legs.ljust(8 * 40, b"\0") + tail


@dataclass(frozen=True)
class OrderGroupSet(Command):
    """Give a group of the account's orders a limit in lots; 0 deletes it."""

    kind = 13
    account: int
    group: int
    lots: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.account, self.group, self.lots)


@dataclass(frozen=True)
class OrderGroupReset(Command):
    """Reset an order group, so that it can fill up to its limit again."""

    kind = 14
    account: int
    group: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.account, self.group)


@dataclass(frozen=True)
class OrderGroupTrigger(OrderGroupReset):
    """Trigger an order group, as if it had reached its limit."""

    kind = 15
