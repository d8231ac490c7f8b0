"""Variable-length integers (LEB128) and ascending lists of them. Each value has one encoding."""

from collections.abc import Collection, Iterator
from typing import Final

from quorumbook.cluster.services.settlement.state_tree.difference import NUMBER_MAX, DataError

_BYTES_MAX: Final = 10
"""Enough for the difference of two 64-bit numbers, with its sign."""


class Writer:
    """Appends numbers to `content`."""

    def __init__(self) -> None:
        self.content = bytearray()

    def unsigned(self, value: int) -> None:
        """Write seven bits a byte, lowest first. The top bit is set in all bytes but the last."""
        assert 0 <= value < 1 << 7 * _BYTES_MAX
        while value > 0x7F:
            self.content.append(value & 0x7F | 0x80)
            value >>= 7
        self.content.append(value)

    def signed(self, value: int) -> None:
        """Write 0, -1, 1, -2 and so on as 0, 1, 2, 3."""
        self.unsigned(2 * value if value >= 0 else -2 * value - 1)

    def keys(self, keys: Collection[int], first: int = 1) -> Iterator[int]:
        """Write a count and the keys in ascending order. Yields each, for its value to follow."""
        self.unsigned(len(keys))
        for key in sorted(keys):
            self.unsigned(key - first)
            first = key + 1
            yield key


class Reader:
    """Reads what `Writer` wrote, and raises DataError for all other bytes."""

    def __init__(self, content: bytes) -> None:
        self._content = content
        self._offset = 0
        self.section = ""
        """What is being read, for errors."""

    def error(self, problem: str) -> DataError:
        """Return an error that says where the reader is."""
        return DataError(f"{self.section}, after {self._offset} bytes: {problem}")

    def unsigned(self) -> int:
        """Read a number of at least 0."""
        value = 0
        for shift in range(0, 7 * _BYTES_MAX, 7):
            try:
                byte = self._content[self._offset]
            except IndexError:
                raise self.error("the data ends too early") from None
            self._offset += 1
            value |= (byte & 0x7F) << shift
            if byte < 0x80:
                if byte == 0 and shift:
                    raise self.error("a number is not in its shortest form")
                return value
        raise self.error(f"a number has more than {_BYTES_MAX} bytes")

    def signed(self) -> int:
        """Read a number with a sign."""
        value = self.unsigned()
        return -(value >> 1) - 1 if value & 1 else value >> 1

    def count(self) -> int:
        """Read the length of a list. Each item needs a byte, which bounds it."""
        count = self.unsigned()
        if count > len(self._content) - self._offset:
            raise self.error(f"the data is too short for {count} items")
        return count

    def keys(self, first: int = 1, last: int = NUMBER_MAX) -> Iterator[int]:
        """Read a count and that many ascending keys. Yields each, for its value to be read."""
        for _ in range(self.count()):
            key = first + self.unsigned()
            if key > last:
                raise self.error(f"number {key} is above {last}")
            first = key + 1
            yield key

    def end(self) -> None:
        """Refuse bytes that have not been read."""
        if self._offset != len(self._content):
            raise self.error(f"{len(self._content) - self._offset} bytes are left over")
