"""Commands of rules 9 about staff, notes and the maker. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from tests.support.commands.basic import Command
from tests.support.commands.lifecycle import OutcomeName


@dataclass(frozen=True)
class StaffAppoint(Command):
    """Give a named person's key the role of staff."""

    kind = 120
    public_key: bytes
    name: bytes = b"somebody"

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<32s64s", self.public_key, self.name)


@dataclass(frozen=True)
class StaffLimitsSet(Command):
    """Set what staff may decide, and give to the maker, in 24 hours."""

    kind = 121
    collateral: int
    maker_budget: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<qq", self.collateral, self.maker_budget)


@dataclass(frozen=True)
class MakerSet(Command):
    """Name the wallet of the exchange's maker."""

    kind = 122
    address: bytes

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<20s4x", self.address)


@dataclass(frozen=True)
class MakerFund(Command):
    """Set the maker's starting price and liquidity in a market."""

    kind = 123
    market: int
    liquidity: int
    price: int = 5_000

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.market, self.price, self.liquidity)


@dataclass(frozen=True)
class MakerPause(Command):
    """Take the maker out of an event or one of its markets, or let it quote."""

    kind = 124
    event: int
    paused: int = 1
    market: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iii4x", self.event, self.market, self.paused)


@dataclass(frozen=True)
class MarketsPropose(Command):
    """Propose one price for some markets of an event, and withdraw eliminations."""

    kind = 125
    event: int
    markets: tuple[int, ...] = ()
    withdrawn: tuple[int, ...] = ()
    price: int = 0
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        lists = (
            struct.pack(f"<{len(listed)}i", *listed) for listed in (self.markets, self.withdrawn)
        )
        return struct.pack("<ii32s160s48s", self.event, self.price, self.evidence, *lists)


@dataclass(frozen=True)
class EventClarify(Command):
    """Add a note to the rules of an event or one of its markets."""

    kind = 126
    event: int
    text_hash: bytes = b"note"
    market: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii32s", self.event, self.market, self.text_hash)


@dataclass(frozen=True)
class EventReopen(Command):
    """Open the halted markets of an event."""

    kind = 100
    event: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4x", self.event)


@dataclass(frozen=True)
class EventTimes(Command):
    """Move the close and the start of all markets of an event."""

    kind = 101
    event: int
    last_market: int
    closes_at_ns: int = 0
    starts_at_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack(
            "<iiqq", self.event, self.last_market, self.closes_at_ns, self.starts_at_ns
        )


@dataclass(frozen=True)
class OutcomeAdd(OutcomeName):
    """Name a placeholder, and open it."""

    kind = 102
