"""The final prices of parlays for a frozen vault, which does not know their legs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from math import prod
from pathlib import Path

from quorumbook.client import Client
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.venue import clients
from quorumbook.node.domain.terms import FIRST_PARLAY, LegResult
from quorumbook.node.domain.units import PRICE_SCALE


class ParlayPrices:
    """Computes prices from the legs. The venue's own may follow a cash-out that the vault missed."""

    def __init__(self, data: Path, known: Mapping[int, int], *, venue_answers: bool) -> None:
        """Use the final prices in `known` before the results that are recorded with the legs."""
        self._data, self._known, self._venue_answers = data, known, venue_answers
        self.undecided: list[int] = []
        self.unknown: list[int] = []

    def derive(self, open_markets: set[int] | None) -> dict[int, int]:
        """Return the prices of the decided parlays among these markets; with None, of all."""
        wanted = None
        if open_markets is not None:
            wanted = set(filter(is_parlay, open_markets)) - self._known.keys()
            if not wanted:
                return {}
        legs: dict[int, Sequence[ParlayLeg]] = {}
        if wanted or self._venue_answers:
            with suppress(DeploymentError):
                legs = clients.read(self._data, partial(_legs_in_venue, wanted))
        prices = {number: final_price(one, self._known) for number, one in legs.items()}
        if wanted:
            self.unknown = sorted(wanted - legs.keys())
            self.undecided = sorted(number for number, price in prices.items() if price is None)
        return {number: price for number, price in prices.items() if price is not None}


def final_price(legs: Iterable[ParlayLeg], known: Mapping[int, int]) -> int | None:
    """Return what a lot pays, rounded down once, or None while a result is missing."""
    results = [(_result(one, known.get(one.market)), one.price) for one in legs]
    if any(result == LegResult.LOST for result, _ in results):
        return 0
    if any(result == LegResult.OPEN for result, _ in results):
        return None
    dropped = [price for result, price in results if result == LegResult.DROPPED]
    return PRICE_SCALE * prod(dropped) // prod(PRICE_SCALE for _ in dropped)


def _result(leg: ParlayLeg, yes_price: int | None) -> LegResult:
    if yes_price is None:
        return leg.result
    if 0 < yes_price < PRICE_SCALE:
        return LegResult.DROPPED
    return LegResult.WON if (yes_price == PRICE_SCALE) == leg.is_yes else LegResult.LOST


async def _legs_in_venue(wanted: set[int] | None, client: Client) -> dict[int, Sequence[ParlayLeg]]:
    house = await client.queries.house()
    numbers = wanted or range(FIRST_PARLAY, FIRST_PARLAY + (house.created if house else 0))
    return {one: found.legs for one in numbers if (found := await client.queries.parlay(one))}
