"""The final prices of parlays for a frozen vault, which does not know their legs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from math import prod
from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.venue import clients
from quorumbook.node.domain.terms import LegResult
from quorumbook.node.domain.units import PRICE_SCALE


class ParlayPrices:
    """Computes prices from the legs. The venue's may follow a cash-out that the vault missed."""

    def __init__(self, data: Path, known: Mapping[int, int]) -> None:
        """Use the final prices in `known` before the results that are recorded with the legs."""
        self._data, self._known = data, known
        self.left: dict[str, list[int]] = {}
        """The parlays that get no price, by the reason."""

    def derive(self, parlays: set[int] | None) -> dict[int, int]:
        """Return the prices of the decided parlays, and warn of the others."""
        if parlays is None:
            _warn("this provider cannot list the vault's parlays: if it has any, use another one")
        wanted = (parlays or set()) - self._known.keys()
        if not wanted:
            return {}
        legs: dict[int, Sequence[ParlayLeg]] = {}
        with suppress(DeploymentError):
            legs = clients.read(self._data, partial(_legs_in_venue, wanted))
        prices = {number: final_price(one, self._known) for number, one in legs.items()}
        if undecided := sorted(number for number, price in prices.items() if price is None):
            self.left["undecided_parlays"] = undecided
            _warn(f"parlays that wait for a leg: {len(undecided):,}; repeat this when it has ended")
        if unknown := sorted(wanted - legs.keys()):
            self.left["unknown_parlays"] = unknown
            _warn(
                "neither the venue nor its history gives the legs of these parlays; restore one of "
                f"them, or use --price: {', '.join(map(str, unknown))}"
            )
        return {number: price for number, price in prices.items() if price is not None}


def _warn(text: str) -> None:
    click.echo(f"warning: {text}", err=True)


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


async def _legs_in_venue(wanted: set[int], client: Client) -> dict[int, Sequence[ParlayLeg]]:
    return {one: found.legs for one in wanted if (found := await client.queries.parlay(one))}
