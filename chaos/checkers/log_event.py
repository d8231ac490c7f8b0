"""Decodes the events of a log entry without the engine."""

from collections.abc import Iterator
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.node.domain.events import EVENT_HEADER_SIZE, FIRST_PUBLIC_EVENT, FIRST_VENUE_EVENT
from quorumbook.node.protocol.fields import field_i32, field_i64
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

_HEADER: Final = Struct("<ihhqiiqq")

assert _HEADER.size == EVENT_HEADER_SIZE


class LogEvent(NamedTuple):
    """One event. `i32` and `i64` read the fields that only its kind has."""

    kind: int
    log_index: int
    ordinal: int
    stream: int
    """The account or the market; 0 for the venue."""
    sequence: int
    stamp_ns: int
    frame: bytes

    @property
    def feed(self) -> int:
        """The feed that its stream is of."""
        if self.kind >= FIRST_VENUE_EVENT:
            return VENUE
        return MARKET_DATA if self.kind >= FIRST_PUBLIC_EVENT else EXECUTIONS

    def i32(self, offset: int) -> int:
        """Return the 32-bit field at an offset."""
        return field_i32(self.frame, offset)

    def i64(self, offset: int) -> int:
        """Return the 64-bit field at an offset."""
        return field_i64(self.frame, offset)


def events_of(frames: bytes) -> Iterator[LogEvent]:
    """Yield the events among `frames`, which are whole, in order."""
    offset = 0
    while offset < len(frames):
        length, kind, _, index, ordinal, stream, sequence, stamp_ns = _HEADER.unpack_from(
            frames, offset
        )
        frame = frames[offset : offset + length]
        yield LogEvent(kind, index, ordinal, stream, sequence, stamp_ns, frame)
        offset += length
