"""Hints that tell the processor which memory is needed soon. They change no result.

The build replaces each call by the function in `node/_prefetch.h`. A cache line has 64 bytes, and
an index may be out of range.
"""

from typing import Any

from librt.vecs import vec
from mypy_extensions import i64


def can_prefetch() -> bool:
    """Return whether the hints have an effect, which is so in compiled callers."""
    return False


def prefetch(value: object, lines: i64, /) -> None:
    """Ask for the first cache lines of an object."""


def prefetch_word(words: vec[i64], index: i64, /) -> None:
    """Ask for one integer. At -2 is the header, which `append` reads."""


def prefetch_slot(items: list[Any], index: i64, /) -> None:
    """Ask for a list's reference to an item."""


def prefetch_item(items: list[Any], index: i64, lines: i64, /) -> None:
    """Ask for the first cache lines of a list's item."""
