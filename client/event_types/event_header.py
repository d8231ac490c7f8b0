"""The fields that every event begins with."""

from typing import NamedTuple

from quorumbook.client.formats.events import HEADER_FIELDS


class Header(NamedTuple):
    """The fields that every event begins with.

    `log_index` and `ordinal` identify the event. `stream_sequence` numbers the events of a stream
    without gaps.
    """

    kind: int
    log_index: int
    ordinal: int
    stream: int
    stream_sequence: int
    stamp_ns: int


def parse_header(frames: bytes, offset: int = 0) -> Header:
    """Read the header of the event at `offset`."""
    return tuple.__new__(Header, HEADER_FIELDS.unpack_from(frames, offset))  # Faster than _make.
