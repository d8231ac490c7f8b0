"""Building the bytes of an entry from the records that wait (layout: `node.domain.entries`)."""

import struct
from collections.abc import Sequence
from typing import Final

from quorumbook.node.domain.entries import (
    ENTRY_HEADER_SIZE,
    ENTRY_STAMP,
    MAX_ENTRY_SIZE,
    RULES_VERSION,
)

_HEADER = struct.Struct("<ihhqii")
_STAMP = struct.Struct("<q")
assert _HEADER.size == ENTRY_HEADER_SIZE

EMPTY_ENTRY_SIZE: Final = ENTRY_HEADER_SIZE


def build_entry(
    records: Sequence[bytes],
    count: int,
    stamp_ns: int,
    *,
    shard: int = 0,
    rules_version: int = RULES_VERSION,
    trailer: bytes = b"",
) -> bytes:
    """Return an entry of `count` commands with one timestamp.

    `records` are byte strings of whole records, each with its session, in order; a string may
    contain several. An empty entry only advances time. Raises ValueError if the entry would exceed
    MAX_ENTRY_SIZE.
    """
    body = b"".join(records)
    length = ENTRY_HEADER_SIZE + len(body)
    if length + len(trailer) > MAX_ENTRY_SIZE:
        raise ValueError(f"an entry of {length + len(trailer)} bytes, at most {MAX_ENTRY_SIZE} fit")
    header = _HEADER.pack(length, rules_version, shard, stamp_ns, count, len(trailer))
    return header + body + trailer


def entry_stamp_ns(entry: bytes) -> int:
    """Return the timestamp of an entry, or 0 if it is too short to have one."""
    if len(entry) < ENTRY_HEADER_SIZE:
        return 0
    stamp: int = _STAMP.unpack_from(entry, ENTRY_STAMP)[0]
    return stamp
