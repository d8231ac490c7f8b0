"""Commands about the lifecycle of markets and events. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from blake3 import blake3
from nacl.signing import SigningKey

from tests.support.commands.basic import Command, EventCreate, MarketCreate


@dataclass(frozen=True)
class AuctionCall(Command):
    """Schedule a market's call auction. Time 0 starts it now, and a negative time cancels it."""

    kind = 50
    market: int
    begins_at_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<i4xq", self.market, self.begins_at_ns)


@dataclass(frozen=True)
class MarketTimes(Command):
    """Set a market's opening time, closing time and game start."""

    kind = 51
    market: int
    opens_at_ns: int = 0
    closes_at_ns: int = 0
    starts_at_ns: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        times = (self.opens_at_ns, self.closes_at_ns, self.starts_at_ns)
        return struct.pack("<i4xqqq", self.market, *times)


@dataclass(frozen=True)
class Pause(Command):
    """Set the pause level of the venue, an event, a market or an account."""

    kind = 52
    scope: int
    subject: int = 0
    level: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiii", self.scope, self.subject, self.level, 0)


@dataclass(frozen=True)
class EventResolve(Command):
    """Resolve an exclusive event by naming the winning market."""

    kind = 53
    event: int
    winner: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.event, self.winner)


@dataclass(frozen=True)
class OutcomeName(Command):
    """Name a placeholder."""

    kind = 54
    market: int
    name: bytes

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii64s", self.market, 0, self.name)


@dataclass(frozen=True)
class Convert(Command):
    """Turn NO of some outcomes, named by their ordinals, into cash and YES of the others."""

    kind = 24
    account: int
    event: int
    lots: int
    ordinals: tuple[int, ...]

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        bits = sum(1 << ordinal for ordinal in set(self.ordinals))
        return struct.pack("<iiq", self.account, self.event, self.lots) + bits.to_bytes(
            128, "little"
        )


@dataclass(frozen=True)
class MergeOutcomes(Command):
    """Turn YES of all outcomes of an event into cash."""

    kind = 25
    account: int
    event: int
    lots: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.account, self.event, self.lots)


@dataclass(frozen=True)
class Propose(Command):
    """Propose the resolution price of a closed market."""

    kind = 55
    market: int
    price: int
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii32s", self.market, self.price, self.evidence)


@dataclass(frozen=True)
class EventClose(Command):
    """Close all markets of an event."""

    kind = 118
    event: int
    last_market: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.event, self.last_market)


@dataclass(frozen=True)
class EventPropose(Command):
    """Propose all results of an event. `winners` are places among its unsettled markets."""

    kind = 119
    event: int
    last_market: int
    unsettled: int
    winners: tuple[int, ...] = ()
    voids: int = 0
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        bits = sum(1 << place for place in set(self.winners)).to_bytes(128, "little")
        numbers = (self.event, self.last_market, self.unsettled, self.voids)
        return struct.pack("<iiii32s128s", *numbers, self.evidence, bits)


@dataclass(frozen=True)
class Decide(Propose):
    """Decide a dispute."""

    kind = 56


@dataclass(frozen=True)
class Dispute(Command):
    """Dispute a proposal."""

    kind = 26
    market: int
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii32s", self.market, 0, self.evidence)


@dataclass(frozen=True)
class Attest(Command):
    """A resolver's attestation. The engine does not check the signature."""

    kind = 27
    market: int
    price: int
    public_key: bytes
    turn: int = 0
    evidence: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        head = struct.pack("<iiii", self.market, self.turn, self.price, 0)
        return head + self.evidence + self.public_key + bytes(64)


@dataclass(frozen=True)
class EventCreateOnce(EventCreate):
    """Create an event unless one has the key."""

    kind = 72
    key: int = 1

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return super().body() + struct.pack("<q", self.key)


@dataclass(frozen=True)
class MarketCreateOnce(MarketCreate):
    """Create a market unless one has the key."""

    kind = 73
    key: int = 1

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return super().body() + struct.pack("<q", self.key)


@dataclass(frozen=True)
class MarketTerms(Command):
    """Set a market's challenge window, quorum and hash of its rules."""

    kind = 74
    market: int
    challenge_seconds: int = -1
    quorum: int = 0
    rules_hash: bytes = bytes(32)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        numbers = (self.market, self.challenge_seconds, self.quorum)
        return struct.pack("<iii4x32s", *numbers, self.rules_hash)


@dataclass(frozen=True)
class AttestWithTerms(Command):
    """An attestation for a market that has its event's name, and neither rules nor a key."""

    kind = 109
    market: int
    price: int
    resolver: SigningKey
    name: bytes
    closed_at_ns: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        terms = blake3(struct.pack("<64s64s40xq", self.name, self.name, self.closed_at_ns)).digest()
        fields = struct.pack("<i4xi36x", self.market, self.price) + bytes(self.resolver.verify_key)
        signed = self.resolver.sign(b"quorumbook attestation" + bytes(18) + fields + terms)
        return fields + signed.signature + terms
