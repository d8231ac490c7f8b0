"""The legs of a parlay, and the price that follows from them."""

from collections.abc import Iterable
from math import prod
from typing import NamedTuple

from quorumbook.client.formats import records as formats
from quorumbook.node.domain.terms import FIRST_PARLAY, MOST_PARLAY_LEGS, LegResult
from quorumbook.node.domain.units import PRICE_SCALE


class ParlayLeg(NamedTuple):
    """One outcome that a parlay bets on."""

    market: int
    """The number of the market."""
    is_yes: bool
    """Whether the bet is on YES."""
    price: int
    """The price of that outcome, at which the leg counts if it drops out."""
    result: LegResult = LegResult.OPEN
    """How the leg has ended."""


def is_parlay(market: int) -> bool:
    """Return whether the number of a market is that of a parlay."""
    return market >= FIRST_PARLAY


def parlay_price(legs: Iterable[ParlayLeg]) -> int:
    """Return the product of the legs' prices, rounded up."""
    prices = [one.price for one in legs]
    return -(-PRICE_SCALE * prod(prices) // prod(PRICE_SCALE for _ in prices))


def pack_legs(legs: Iterable[ParlayLeg]) -> bytes:
    """Return up to eight legs as commands and records have them."""
    packed = b"".join(
        formats.PARLAY_LEG.pack(one.market if one.is_yes else -one.market, one.price, one.result)
        for one in legs
    )
    return packed.ljust(MOST_PARLAY_LEGS * formats.PARLAY_LEG.size, b"\0")


def unpack_legs(packed: bytes) -> tuple[ParlayLeg, ...]:
    """Return the legs of an event or a record."""
    return tuple(
        ParlayLeg(abs(outcome), outcome > 0, price, LegResult(result))
        for outcome, price, result in formats.PARLAY_LEG.iter_unpack(packed)
        if outcome
    )
