"""Rows of integers in PostgreSQL's binary formats, so that neither side converts digits.

Rows come out sorted by their first columns. Those are the key, so the server finds the pages of
its index in the cache. Each value has its length before it, which slices fill in for all rows.
"""

import struct
from array import array
from collections.abc import Sequence
from itertools import starmap
from typing import Any, Final

from psycopg.adapt import Dumper
from psycopg.postgres import types
from psycopg.pq import Format

_COPY_BEGINS: Final = b"PGCOPY\n\xff\r\n\0" + bytes(8)
_COPY_ENDS: Final = b"\xff\xff"
_ARRAY_BEGINS: Final = struct.Struct(">5i")
_BIGINT: Final = types["int8"]
_EMPTY_VALUE: Final = struct.pack(">iq", 8, 0)
Rows = Sequence[Sequence[object]]


class IntegerArray(bytes):
    """A BIGINT[] as the server reads it."""

    __slots__ = ()


class IntegerArrayDumper(Dumper):  # type: ignore[misc, unused-ignore]
    """Passes such an array on as a parameter."""

    format = Format.BINARY
    oid = _BIGINT.array_oid

    def dump(self, obj: IntegerArray) -> IntegerArray:
        """Return it unchanged."""
        return obj


class IntegerRows(Sequence[Sequence[object]]):
    """Rows that are packed and sorted already."""

    def __init__(self, rows: Rows) -> None:
        """Take at least one row. Raises struct.error unless all values are 64-bit integers."""
        self._columns = len(rows[0])
        self._row = struct.Struct(">" + "4xq" * self._columns)
        self._packed = sorted(starmap(self._row.pack, rows))

    def __len__(self) -> int:
        """Return the number of rows."""
        return len(self._packed)

    def __getitem__(self, at: Any) -> Any:  # noqa: ANN401 - nobody asks for slices
        """Return a row."""
        return self._row.unpack(self._packed[at])

    def for_copy(self) -> bytes:
        """Return the rows as a binary COPY into BIGINT columns."""
        head = self._columns.to_bytes(2)
        rows, size = bytearray(head).join([b"", *self._packed]), len(head) + self._row.size
        for at in range(len(head) + 3, size, len(_EMPTY_VALUE)):
            rows[at::size] = b"\x08" * len(self)
        return b"".join((_COPY_BEGINS, rows, _COPY_ENDS))

    def arrays(self) -> list[IntegerArray]:
        """Return each column as an array."""
        # A value has three words of four bytes, and the first is for its length.
        words, step = array("I", b"".join(self._packed)), 3 * self._columns
        column, arrays = array("I", _EMPTY_VALUE) * len(self), []
        begins = _ARRAY_BEGINS.pack(1, 0, _BIGINT.oid, len(self), 1)
        for at in range(0, step, 3):
            column[1::3], column[2::3] = words[at + 1 :: step], words[at + 2 :: step]
            arrays.append(IntegerArray(begins + column.tobytes()))
        return arrays


def integer_rows(rows: Rows) -> IntegerRows | None:
    """Return rows in their packed form; None unless there are only integers."""
    if isinstance(rows, IntegerRows):
        return rows
    if not rows or not all(type(one) is int for one in rows[0]):
        return None
    try:
        return IntegerRows(rows)
    except struct.error:  # A later row has something else.
        return None
