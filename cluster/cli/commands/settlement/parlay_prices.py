"""The final prices of parlays for a frozen vault, which does not know their legs."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from math import prod
from pathlib import Path
from typing import TYPE_CHECKING

from quorumbook.client import Client, ClientError
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.terms import LegResult
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader


class ParlayPrices:
    """Computes prices from the legs. The venue's may follow a cash-out that the vault missed."""

    def __init__(self, data: Path, known: Mapping[int, int]) -> None:
        """Use the final prices in `known` before the results that are recorded with the legs."""
        self._data, self._known = data, known
        self.left: dict[str, list[int]] = {}
        """The parlays and legs that have no price, for JSON."""

    def derive(self, vault: VaultReader, parlays: set[int] | None) -> dict[int, int]:
        """Return the prices of the decided parlays, and warn of the others."""
        if parlays is None:
            _warn("this provider cannot list the vault's parlays: if it has any, use another one")
        wanted = (parlays or set()) - self._known.keys()
        if not wanted:
            return {}
        legs: dict[int, Sequence[ParlayLeg]] = {}
        with suppress(DeploymentError):
            legs = clients.read(self._data, partial(_legs_in_venue, wanted))
        if others := sorted(wanted - legs.keys()):
            legs.update(_legs_in_history(self._data, others))
        markets = sorted({leg.market for one in legs.values() for leg in one})
        in_vault = _winners_in(vault, markets)
        known = {**in_vault, **self._known}  # The vault's may be the fallback of a wrong proposal.
        if differing := [market for market, price in in_vault.items() if known[market] != price]:
            _warn(
                "the vault has settled these legs at other prices than those that count for "
                f"their parlays here: {', '.join(map(str, differing))}"
            )
        prices = {number: final_price(one, known) for number, one in legs.items()}
        if undecided := sorted(number for number, price in prices.items() if price is None):
            self.left["undecided_parlays"] = undecided
            waiting = (leg for number in undecided for leg in legs[number])
            missing = {leg.market for leg in waiting if leg.result == LegResult.OPEN} - known.keys()
            self.left["missing_legs"] = sorted(missing)
            _warn(
                f"parlays without a price: {len(undecided):,}. Repeat this with the results of all "
                f"their legs. These markets have none: {', '.join(map(str, sorted(missing)))}"
            )
        if unknown := sorted(wanted - legs.keys()):
            self.left["unknown_parlays"] = unknown
            _warn(
                "neither the venue nor its history gives the legs of these parlays; restore one of "
                f"them, or use --price: {', '.join(map(str, unknown))}"
            )
        return {number: price for number, price in prices.items() if price is not None}


def _winners_in(vault: VaultReader, markets: list[int]) -> dict[int, int]:
    """Return the vault's final prices of 0 and 1. Any other may be a fallback price."""
    stored = zip(markets, vault.call_each("markets", markets), strict=True)
    return {
        one: price
        for one, ((*_, price, settled),) in stored
        if settled and price in {0, PRICE_SCALE}
    }


def _warn(text: str) -> None:
    print_lines(f"warning: {text}", err=True)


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


def _legs_in_history(data: Path, wanted: list[int]) -> Mapping[int, Sequence[ParlayLeg]]:
    from quorumbook.cluster.operations.deploy.history import open_history

    try:
        with open_history(data) as history:
            legs = history.parlay_legs(wanted)
    except (ClientError, DeploymentError) as error:
        _warn(f"the history cannot be read: {error}")
        return {}
    if legs:
        _warn(
            f"parlays whose legs only the history gives: {len(legs):,}. If somebody may have "
            "changed that database, rebuild it from the backups first"
        )
    return legs
