"""Checks that each parlay is held by its two parties only, and follows the results of its legs."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction
from math import floor, prod
from struct import iter_unpack

from quorumbook.node.audit.canonical import CanonicalState
from quorumbook.node.audit.canonical_records import MarketRecord, ParlayRecord
from quorumbook.node.audit.shares import SETTLED
from quorumbook.node.domain.terms import FIRST_PARLAY, LegResult, ParlayState
from quorumbook.node.domain.units import PRICE_SCALE

_RUNNING = (ParlayState.BID, ParlayState.OPEN)


def check_parlays(state: CanonicalState) -> Iterable[str]:
    """Yield what is wrong with the parlays. `check_shares` checks their collateral."""
    markets = {one.number: one for one in state.markets}
    parlays = {one.number: one for one in state.parlays}
    if alone := parlays.keys() ^ {number for number in markets if number >= FIRST_PARLAY}:
        yield f"parlay {min(alone)} lacks its market or its legs"
        return
    counted = state.house.open if state.house else 0
    running = sum(one.state in _RUNNING for one in state.parlays)
    if counted != running:
        yield f"the house counts {counted} open parlays, there are {running}"
    for parlay in state.parlays:
        yield from _check_legs(parlay, markets)
        yield from _check_price(parlay, markets[parlay.number])
    for position in state.positions:
        if held := parlays.get(position.market):
            shares = (
                position.yes_free + position.yes_locked,
                position.no_free + position.no_locked,
            )
            allowed = {held.account: (held.lots, 0), held.house: (0, held.lots)}
            if any(shares) and shares != allowed.get(position.account):
                yield f"account {position.account} has {shares} lots of parlay {held.number}"


def _legs(parlay: ParlayRecord) -> list[tuple[int, int, int]]:
    return [leg for leg in iter_unpack("<ihh", parlay.legs) if leg[0]]


def _check_legs(parlay: ParlayRecord, markets: dict[int, MarketRecord]) -> Iterable[str]:
    for outcome, _, result in _legs(parlay):
        market = markets.get(abs(outcome))  # None once it is archived.
        if result == LegResult.OPEN:
            is_over = market is None or (market.state in SETTLED and not market.sweeps)
            if is_over and parlay.state in _RUNNING:
                yield f"parlay {parlay.number} has missed the result of market {abs(outcome)}"
        elif market is not None:
            value = market.price if outcome > 0 else PRICE_SCALE - market.price
            real = {0: LegResult.LOST, PRICE_SCALE: LegResult.WON}.get(value, LegResult.DROPPED)
            if market.state not in SETTLED or result != real:
                yield f"parlay {parlay.number} has a wrong result for market {market.number}"


def _check_price(parlay: ParlayRecord, market: MarketRecord) -> Iterable[str]:
    if parlay.state in {ParlayState.BID, ParlayState.CASHED_OUT, ParlayState.UNSOLD}:
        if market.collateral:
            yield f"parlay {parlay.number} has no holder, but {market.collateral} of collateral"
        return
    legs = _legs(parlay)
    results = {result for _, _, result in legs}
    dropped = (
        Fraction(paid, PRICE_SCALE) for _, paid, result in legs if result == LegResult.DROPPED
    )
    due = None if LegResult.OPEN in results else floor(PRICE_SCALE * prod(dropped))
    due = 0 if LegResult.LOST in results else due
    price = market.price if market.state in SETTLED else None
    if price != due:
        yield f"parlay {parlay.number} has the final price {price}, but its legs give {due}"
