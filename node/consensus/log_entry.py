"""Building the bytes of a group from the records that wait (layout: `node.domain.groups`)."""

import struct
from collections.abc import Sequence
from typing import Final

from quorumbook.node.domain.groups import (
    GROUP_HEADER_SIZE,
    GROUP_STAMP,
    MAX_GROUP_SIZE,
    RULES_VERSION,
)

_HEADER = struct.Struct("<ihhqii")
_STAMP = struct.Struct("<q")
assert _HEADER.size == GROUP_HEADER_SIZE

EMPTY_GROUP_SIZE: Final = GROUP_HEADER_SIZE


def build_group(
    records: Sequence[bytes],
    count: int,
    stamp_ns: int,
    *,
    shard: int = 0,
    rules_version: int = RULES_VERSION,
    trailer: bytes = b"",
) -> bytes:
    """Return a group of `count` commands with one timestamp.

    `records` are byte strings of whole records, each with its session, in order; a string may
    contain several. An empty group only advances time. Raises ValueError if the group would exceed
    MAX_GROUP_SIZE.
    """
    body = b"".join(records)
    length = GROUP_HEADER_SIZE + len(body)
    if length + len(trailer) > MAX_GROUP_SIZE:
        raise ValueError(f"a group of {length + len(trailer)} bytes, at most {MAX_GROUP_SIZE} fit")
    header = _HEADER.pack(length, rules_version, shard, stamp_ns, count, len(trailer))
    return header + body + trailer


def group_stamp_ns(group: bytes) -> int:
    """Return the timestamp of a group, or 0 if it is too short to have one."""
    if len(group) < GROUP_HEADER_SIZE:
        return 0
    stamp: int = _STAMP.unpack_from(group, GROUP_STAMP)[0]
    return stamp
