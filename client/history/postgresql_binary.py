"""Rows of integers in PostgreSQL's binary formats, so that neither side converts digits.

Rows come out sorted by their first columns. Those are the key, so the server finds the pages of
its index in the cache. Each value has its length before it, which slices fill in for all rows.
"""

from __future__ import annotations

import struct
from array import array
from collections.abc import Sequence
from itertools import starmap
from typing import Final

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


def copied_integers(rows: Rows) -> bytes | None:
    """Return rows as a binary COPY into BIGINT columns; None unless there are only integers."""
    if (parts := _packed(rows, "2x", "4xq")) is None:
        return None
    packed, size = bytearray().join(parts), len(parts[0])
    packed[1::size] = bytes([len(rows[0])]) * len(rows)
    for at in range(5, size, len(_EMPTY_VALUE)):
        packed[at::size] = b"\x08" * len(rows)
    return b"".join((_COPY_BEGINS, packed, _COPY_ENDS))


def integer_arrays(rows: Rows) -> list[IntegerArray] | None:
    """Return each column as an array; None unless there are only integers."""
    if (parts := _packed(rows, "", "q")) is None:
        return None
    # In words of four bytes, a value has two here, and three with its length in an array.
    words, step = array("I", b"".join(parts)), 2 * len(rows[0])
    column, arrays = array("I", _EMPTY_VALUE) * len(rows), []
    begins = _ARRAY_BEGINS.pack(1, 0, _BIGINT.oid, len(rows), 1)
    for at in range(0, step, 2):
        column[1::3], column[2::3] = words[at::step], words[at + 1 :: step]
        arrays.append(IntegerArray(begins + column.tobytes()))
    return arrays


def _packed(rows: Rows, head: str, value: str) -> list[bytes] | None:
    if not rows or not all(type(one) is int for one in rows[0]):
        return None
    try:
        return sorted(starmap(struct.Struct(f">{head}{value * len(rows[0])}").pack, rows))
    except struct.error:  # A later row has something else.
        return None
