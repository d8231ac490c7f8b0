"""Commands that set fees, tick sizes and price bands, as values with their frames."""

import struct
from dataclasses import dataclass

from quorumbook.node.domain.terms import FeeShape
from tests.support.commands.basic import Command


@dataclass(frozen=True)
class ScheduleCreate(Command):
    """Create a fee schedule, or return an existing one with the same terms."""

    kind = 45
    taker_bps: int = 0
    maker_bps: int = 0
    shape: int = FeeShape.SHAPED
    rebate_bps: int = 0
    cap: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        rates = (self.rebate_bps, self.taker_bps, self.maker_bps)
        return struct.pack("<iiiiq", self.shape, *rates, self.cap)


@dataclass(frozen=True)
class ScheduleAssign(Command):
    """Give a market a fee schedule."""

    kind = 46
    market: int
    schedule: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.market, self.schedule)


@dataclass(frozen=True)
class FeeAccountName(Command):
    """Set the account that receives fees."""

    kind = 47
    account: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4x", self.account)


@dataclass(frozen=True)
class RulesSet(Command):
    """Switch to newer rules."""

    kind = 31
    version: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4x", self.version)


@dataclass(frozen=True)
class GridSet(Command):
    """Set which prices and sizes a market's orders may have."""

    kind = 48
    market: int
    tick: int
    edge: int = 0
    edge_tick: int = 0
    min_lots: int = 0
    min_value: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        grid = (self.market, self.tick, self.edge, self.edge_tick)
        return struct.pack("<iiiiqq", *grid, self.min_lots, self.min_value)


@dataclass(frozen=True)
class GuardsSet(Command):
    """Set a market's price band and circuit breaker."""

    kind = 49
    market: int
    reference: int = 0
    band: int = 0
    move: int = 0
    window_ns: int = 0
    pause_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        prices = (self.market, self.reference, self.band, self.move)
        return struct.pack("<iiiiqq", *prices, self.window_ns, self.pause_ns)


@dataclass(frozen=True)
class Protect(Command):
    """Vote to protect the exchange with a quorum of operators."""

    kind = 84
    operators: int = 2

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4x", self.operators)


@dataclass(frozen=True)
class SignaturesRequire(Command):
    """Vote to require a signature on every write."""

    kind = 106

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return b""


@dataclass(frozen=True)
class VotesWithdraw(Command):
    """Withdraw the sender's waiting votes."""

    kind = 85

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return b""


@dataclass(frozen=True)
class TakerDelaySet(Command):
    """Set how long orders wait before they take."""

    kind = 108
    market: int
    delay_ns: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4xq", self.market, self.delay_ns)


@dataclass(frozen=True)
class LateLimitSet(Command):
    """Set the value of late fills and cancels that nodes confirm by themselves."""

    kind = 110
    amount: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<q", self.amount)
