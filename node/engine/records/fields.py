"""Reads and writes small fields in 64-bit words, and numbers subjects by scope or kind.

One 64-bit read or write costs as much as a 32-bit one, and mixes no types.
"""

from typing import Final

from librt.strings import BytesWriter, read_i16_le, read_i32_le, write_i64_le
from mypy_extensions import i64


def write_pair(out: BytesWriter, low: i64, high: i64) -> None:
    """Append two i32 fields, each in 0..2^31-1."""
    write_i64_le(out, low | (high << 32))


def i32_at(data: bytes, offset: i64) -> i64:
    """Return the i32 field at `at`."""
    return i64(read_i32_le(data, offset))


def i16_at(data: bytes, offset: i64) -> i64:
    """Return the i16 field at `at`."""
    return i64(read_i16_le(data, offset))


SUBJECT_BITS: Final = 32
SUBJECT_MASK: Final = (1 << SUBJECT_BITS) - 1


def number_in(scope: i64, subject: i64) -> i64:
    """Return `scope << 32 | subject`; the scope is in 0..2^31-1."""
    return (scope << SUBJECT_BITS) | subject


def scope_of(number: i64) -> i64:
    """Return the scope, or the kind."""
    return number >> SUBJECT_BITS


def subject_of(number: i64) -> i64:
    """Return the number of the account, key, market or other that it is about."""
    return number & SUBJECT_MASK
