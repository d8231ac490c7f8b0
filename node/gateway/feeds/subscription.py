"""What a SUBSCRIBE asks for."""

from dataclasses import dataclass
from typing import Final

from quorumbook.node.protocol import messages
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64

_WITHOUT_PAST: Final = frozenset({messages.TICKERS, messages.ORDERS})
"""Feeds that begin with the state as it is."""


@dataclass(frozen=True, slots=True)
class Subscription:
    """The fields of a SUBSCRIBE."""

    request: int
    feed: int
    stream: int
    options: int
    from_log_index: int
    from_sequence: int

    @classmethod
    def parse(cls, frame: bytes) -> Subscription:
        """Read the fields of a SUBSCRIBE."""
        return cls(
            field_i64(frame, messages.SUBSCRIBE_REQUEST),
            field_i16(frame, messages.SUBSCRIBE_FEED),
            field_i32(frame, messages.SUBSCRIBE_STREAM),
            field_i16(frame, messages.SUBSCRIBE_OPTIONS),
            field_i64(frame, messages.SUBSCRIBE_FROM_LOG_INDEX),
            field_i64(frame, messages.SUBSCRIBE_FROM_SEQUENCE),
        )

    @property
    def is_from_the_past(self) -> bool:
        """Return whether it names a starting position."""
        return self.from_log_index != 0 or self.from_sequence != 0

    @property
    def is_well_formed(self) -> bool:
        """Return whether the fields are consistent, whatever the venue's state."""
        with_depth = self.options == messages.WITH_DEPTH
        return (
            self.from_log_index >= 0
            and self.from_sequence >= 0
            and self.stream >= 0
            and self.options in {0, messages.WITH_DEPTH}
            and not (self.stream == 0 and self.from_sequence and self.feed != messages.VENUE)
            and not (self.feed in _WITHOUT_PAST and self.is_from_the_past)
            and not (self.feed == messages.ORDERS and self.stream == 0)
            and not (with_depth and (self.stream == 0 or self.feed != messages.MARKET_DATA))
        )
