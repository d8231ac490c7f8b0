"""Random IDs and pauses of the web process and the client. A test exchange gives them a seed.

Secrets never come from here.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from random import Random, SystemRandom
from uuid import UUID

_source: Random = SystemRandom()


def source() -> Random:
    """Return the source of random numbers."""
    return _source


def new_uuid() -> UUID:
    """Return a random UUID."""
    return UUID(int=_source.getrandbits(128), version=4)


@contextmanager
def replaced(other: Random) -> Iterator[None]:
    """Draw from another source within this block."""
    global _source
    before, _source = _source, other
    try:
        yield
    finally:
        _source = before
