"""How commands name the results of an event, for the engine and for those who vote on them."""

from typing import Final

from quorumbook.node.domain.units import PRICE_SCALE

WINNERS_SIZE: Final = 128
"""Bytes, for the 1,024 markets that an event can have."""
LISTED_SIZE: Final = 160
"""Bytes, for the 40 markets that a MARKETS_PROPOSE can give a result."""
WITHDRAWN_SIZE: Final = 48


def market_list(markets: list[int], size: int) -> bytes:
    """Return a field of `size` bytes that lists markets, as in MARKETS_PROPOSE."""
    listed = b"".join([market.to_bytes(4, "little") for market in sorted(markets)])
    return listed + bytes(max(0, size - len(listed)))


def listed_markets(field: bytes) -> list[int]:
    """Return the numbers in such a field, without the zeros that fill it."""
    numbers = [int.from_bytes(field[at : at + 4], "little") for at in range(0, len(field), 4)]
    return [number for number in numbers if number != 0]


def winner_bits(places: list[int]) -> bytes:
    """Return the field `winners` for these places among the unsettled markets, counted from 0."""
    bits = bytearray(WINNERS_SIZE)
    for place in places:
        bits[place // 8] |= (1, 2, 4, 8, 16, 32, 64, 128)[place % 8]
    return bytes(bits)


def winner_places(bits: bytes) -> list[int]:
    """Return the places that the field `winners` names, in rising order."""
    return [place for place in range(8 * len(bits)) if bits[place // 8] >> (place % 8) & 1]


def void_prices(is_exclusive: bool, settled_sum: int, are_named: list[bool]) -> list[int]:
    """Return the price of each unsettled market of an event that has no winner.

    In an exclusive event, the named outcomes share what the settled ones have left. The first get
    one unit more, so that the sum is exact.
    """
    if not is_exclusive:
        return [PRICE_SCALE // 2] * len(are_named)
    prices: list[int] = []
    left, sharing = PRICE_SCALE - settled_sum, sum(are_named)
    for is_named in are_named:
        price = -(-left // sharing) if is_named else 0  # Rounds up.
        prices.append(price)
        left -= price
        sharing -= int(is_named)
    return prices


def event_prices(
    is_exclusive: bool, settled_sum: int, are_named: list[bool], voids: bool, bits: bytes
) -> list[int]:
    """Return the price that an EVENT_PROPOSE gives each unsettled market.

    Its field `winners` has the `bits`. In a void, they mark the outcomes that are out instead.
    """
    are_marked = [False] * len(are_named)
    for place in winner_places(bits):
        if place < len(are_marked):
            are_marked[place] = True
    if not voids:
        return [PRICE_SCALE if is_marked else 0 for is_marked in are_marked]
    shares = [is_named and not are_marked[place] for place, is_named in enumerate(are_named)]
    return void_prices(is_exclusive, settled_sum, shares)
