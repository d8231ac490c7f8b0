"""Decodes the commands and replies of a log entry without the engine."""

from collections.abc import Iterator
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, ENTRY_LENGTH
from quorumbook.node.domain.replies import REPLY_SIZE

_LENGTH: Final = Struct("<i")
_RECORD: Final = Struct("<iiihhq")
"""session, reserved, then the frame: length, type, flags, sequence."""
_FRAME: Final = 8
_SMALLEST_FRAME: Final = 16
_REPLY: Final = Struct("<8xiiqqqq")

assert _REPLY.size == REPLY_SIZE


class LogRecord(NamedTuple):
    """One command in the log; `offset` is the offset of its session number in the entry."""

    session: int
    sequence: int
    frame: bytes
    offset: int

    @property
    def kind(self) -> int:
        """Return the type of the command."""
        return int.from_bytes(self.frame[4:6], "little")


class LogReply(NamedTuple):
    """One reply as the venue wrote it."""

    session: int
    code: int
    sequence: int
    log_index: int
    result: int
    filled: int


def records_of(entry: bytes) -> Iterator[LogRecord]:
    """Yield the records of `entry` in order; one that does not fit ends it, as for the venue."""
    end = len(entry)
    if end < ENTRY_HEADER_SIZE:
        return
    length = _LENGTH.unpack_from(entry, ENTRY_LENGTH)[0]
    if ENTRY_HEADER_SIZE <= length <= end:
        end = length
    offset = ENTRY_HEADER_SIZE
    while offset + _RECORD.size <= end:
        session, _, size, _, _, sequence = _RECORD.unpack_from(entry, offset)
        start = offset + _FRAME
        if size < _SMALLEST_FRAME or start + size > end:
            return
        yield LogRecord(session, sequence, entry[start : start + size], offset)
        offset = start + size


def replies_of(replies: bytes) -> Iterator[LogReply]:
    """Yield the reply frames that a venue wrote for one entry."""
    return map(LogReply._make, _REPLY.iter_unpack(replies))
