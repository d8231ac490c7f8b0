"""Commands about staff, whole events, notes and the maker. See `tests.support.commands.basic`."""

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


@dataclass(frozen=True)
class EventHalt(Command):
    """Halt an event, or one of its markets, in any phase."""

    kind = 75
    event: int
    market: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.event, self.market)


@dataclass(frozen=True)
class ResultsWithdraw(Command):
    """Delete the results of some markets of an event, or of all."""

    kind = 76
    event: int
    markets: tuple[int, ...] = ()
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        listed = struct.pack(f"<{len(self.markets)}i", *self.markets)
        return struct.pack("<i4x32s160s", self.event, self.evidence, listed)


@dataclass(frozen=True)
class VoteEnd(Command):
    """Withdraw or refuse a vote."""

    kind = 77
    vote: int
    command_id: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<qq", self.vote, self.command_id)


@dataclass(frozen=True)
class EventStep(Command):
    """Execute several commands about events as one."""

    kind = 78
    parts: tuple[Command, ...] = ()
    rest: bytes = b""
    """What follows the parts, to make a malformed step."""

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        bodies = [(part.kind, part.body().rstrip(b"\0")) for part in self.parts]
        packed = b"".join(bytes([kind, len(body)]) + body for kind, body in bodies)
        return struct.pack("<256s", packed + self.rest)
