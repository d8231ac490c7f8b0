"""An index from keys to numbers that needs 12 bytes for an entry.

A dict needs ten times as much, and this index has entries for every market that ever existed.
"""

from typing import Final

from librt.strings import BytesWriter, write_i32_le, write_i64_le
from mypy_extensions import i32, i64

from quorumbook.node.engine.records.fields import i32_at

BUCKETS: Final = 16_381
"""A prime, so that keys with a pattern are spread evenly too."""
KEY_SIZE: Final = 8
ENTRY_SIZE: Final = 12


class NumberIndex:
    """Numbers of markets or events by a key other than 0. A key may have several."""

    def __init__(self) -> None:
        """Start empty."""
        self.buckets: dict[int, bytes] = {}

    def add(self, key: i64, number: i64) -> None:
        """Add a number under a key."""
        out = BytesWriter()
        write_i64_le(out, key)
        write_i32_le(out, i32(number))
        self.buckets[key % BUCKETS] = self.buckets.get(key % BUCKETS, b"") + out.getvalue()

    def numbers(self, key: i64) -> list[int]:
        """Return the numbers under a key, in ascending order."""
        out = BytesWriter()
        write_i64_le(out, key)
        wanted = out.getvalue()
        bucket = self.buckets.get(key % BUCKETS, b"")
        found: list[int] = []
        offset: i64 = bucket.find(wanted)
        while offset >= 0:
            if offset % ENTRY_SIZE == 0:
                found.append(i32_at(bucket, offset + KEY_SIZE))
            offset = bucket.find(wanted, offset + 1)
        return sorted(found)

    def first(self, key: i64) -> i64:
        """Return the smallest number under a key, 0 if it has none."""
        found = self.numbers(key)
        return found[0] if len(found) > 0 else 0
