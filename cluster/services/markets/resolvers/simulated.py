"""A price for examples that depends only on its name and the time."""

from decimal import Decimal
from math import isqrt
from typing import Final

from blake3 import blake3

from quorumbook.cluster.services.markets.source import Simulated
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_WAVES: Final = 21
"""Wave n has a new height each 2**n seconds, the last one each 24 days."""
_SCALE: Final = 10**9
_HEIGHT: Final = 70_000
"""Of the shortest wave, in parts of _SCALE. The price then moves about 0.05% in a minute."""
_DIGITS: Final = 7


def simulated_price(source: Simulated, at_ns: int) -> Decimal:
    """Return the price at a time. It looks like a random walk, and stays near `around`.

    The arithmetic is exact, so all resolvers agree on every machine.
    """
    second = at_ns // NANOSECONDS_PER_SECOND
    change = 0
    for wave in range(_WAVES):
        length = 1 << wave
        place, passed = divmod(second, length)
        before, after = (_noise(source.name, wave, one) for one in (place, place + 1))
        level = (before * (length - passed) + after * passed) // length
        change += level * isqrt(_HEIGHT * _HEIGHT * length) // _SCALE
    places = max(0, _DIGITS - source.around.adjusted() - 1)
    return round(source.around * (_SCALE + change) / _SCALE, places)


def _noise(name: str, wave: int, place: int) -> int:
    """Return a number from -_SCALE to _SCALE."""
    digest = blake3(f"{name}/{wave}/{place}".encode()).digest(length=8)
    return int.from_bytes(digest) % (2 * _SCALE + 1) - _SCALE
