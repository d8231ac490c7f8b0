"""Prices and checks a parlay. Web processes do so by the published offer, and the house by its own.

Prices are in units of 0.0001, and money is in micro-USDC.
"""

from collections.abc import Iterable, Sequence
from enum import StrEnum, auto
from math import prod
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer, OfferedLeg
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC, PRICE_SCALE

LEGS_LEAST: Final = 2
LEGS_MOST: Final = 8
LEAST_STAKE: Final = MICRO_USDC_PER_USDC
LEAST_PRICE: Final = 50
"""A parlay pays at most 200 times its stake."""
_LONG_ODDS: Final = 1_000
"""Below this price, tiny stakes could use up the limits, so a part of them is reserved."""
_RISE_MAX: Final = 1_000
"""In a cash-out, an open leg counts at most so much more than it has cost. A source may move a
cancelled match to 0.50, while its leg will drop out at the price that was paid."""


class Reason(StrEnum):
    """Why the house does not sell a parlay, or does not buy it back."""

    OFF = auto()
    LEG_COUNT = auto()
    NOT_OFFERED = auto()
    STALE = auto()
    STARTED = auto()
    SAME_MATCH = auto()
    PRICE_CHANGED = auto()
    ODDS_TOO_LONG = auto()
    STAKE_TOO_SMALL = auto()
    BET_LIMIT = auto()
    OWNER_LIMIT = auto()
    OWNER_PARLAYS = auto()
    LEG_LIMIT = auto()
    HOUSE_FULL = auto()
    WORTHLESS = auto()


_TEXTS: Final = {
    Reason.OFF: "parlays are not available now",
    Reason.LEG_COUNT: f"a parlay has {LEGS_LEAST} to {LEGS_MOST} legs",
    Reason.NOT_OFFERED: "{leg} is not offered for parlays",
    Reason.STALE: "there is no current price for {leg}",
    Reason.STARTED: "the match of {leg} has started",
    Reason.SAME_MATCH: "{leg} is in the same match as another leg",
    Reason.PRICE_CHANGED: "the price of {leg} has changed",
    Reason.ODDS_TOO_LONG: "a parlay pays at most 200 times its stake: remove a leg",
    Reason.STAKE_TOO_SMALL: "the stake must be at least 1",
    Reason.BET_LIMIT: "one parlay may pay at most {most}",
    Reason.OWNER_LIMIT: "with your open parlays, a new one may pay at most {most}",
    Reason.OWNER_PARLAYS: "you have as many open parlays as one person may have",
    Reason.LEG_LIMIT: "a new parlay with {leg} may pay at most {most}",
    Reason.HOUSE_FULL: "the house cannot back this parlay now",
    Reason.WORTHLESS: "this parlay is worth too little to cash out",
}


class ParlayRefusedError(Exception):
    """A refusal. `market` is the leg at fault or 0, and `most` the payout that a limit leaves."""

    def __init__(self, reason: Reason, market: int = 0, most: int = 0) -> None:
        self.reason, self.market, self.most = reason, market, max(0, most)
        super().__init__(self.naming(f"market {market}" if market else "the parlay"))

    def naming(self, title: str) -> str:
        """Return the message with a title for the leg."""
        return _TEXTS[self.reason].format(leg=title, most=usdc(self.most))


class Leg(NamedTuple):
    """One side of a market, in a parlay."""

    market: int
    is_yes: bool
    price: int = 0
    """What was paid for it. Once it is final, what it counts."""
    is_final: bool = False


class Held(NamedTuple):
    """The open parlays of all accounts of one owner."""

    payout: int = 0
    parlays: int = 0


class Bet(NamedTuple):
    """A bid for a parlay."""

    legs: tuple[Leg, ...]
    price: int
    lots: int

    @property
    def stake(self) -> int:
        """What it costs."""
        return self.price * self.lots

    @property
    def payout(self) -> int:
        """What it pays if all legs win."""
        return PRICE_SCALE * self.lots


_NOTHING: Final = Held()


def price_of(prices: Iterable[int]) -> int:
    """Return the product of the legs' prices, rounded up once."""
    factors = list(prices)
    return -(-PRICE_SCALE * prod(factors) // prod(PRICE_SCALE for _ in factors))


def lots_for(stake: int, price: int) -> int:
    """Return the lots that a stake buys. They round down, but not below the least stake."""
    return max(stake // price, -(-LEAST_STAKE // price) if stake >= LEAST_STAKE else 0)


def quote_bet(
    offer: Offer, legs: Sequence[Leg], stake: int, now_ns: int, held: Held = _NOTHING
) -> Bet:
    """Return the bet at the offer's prices. Raises ParlayRefusedError.

    If a leg has a price, that is the most that the bettor accepts.
    """
    _terms(offer, now_ns)
    priced = _priced(offer, [one._replace(price=one.price or PRICE_SCALE) for one in legs], now_ns)
    price = price_of(one.price for one in priced)
    bet = Bet(tuple(sorted(priced)), price, lots_for(stake, price))
    check_bet(offer, bet, now_ns, held)
    return bet


def check_bet(offer: Offer, bet: Bet, now_ns: int, held: Held = _NOTHING) -> None:
    """Raise ParlayRefusedError unless the house takes a bet."""
    terms = _terms(offer, now_ns)
    _priced(offer, bet.legs, now_ns)
    # The bet's own prices count here, because a leg that drops out is paid at its price.
    if bet.price < price_of(one.price for one in bet.legs):
        raise ParlayRefusedError(Reason.PRICE_CHANGED)
    if bet.price < LEAST_PRICE:
        raise ParlayRefusedError(Reason.ODDS_TOO_LONG)
    if bet.stake < LEAST_STAKE:
        raise ParlayRefusedError(Reason.STAKE_TOO_SMALL)
    if held.parlays >= terms.owner_parlays:
        raise ParlayRefusedError(Reason.OWNER_PARLAYS)
    is_long = bet.price < _LONG_ODDS
    limits = [
        (Reason.BET_LIMIT, 0, terms.bet_payout),
        (Reason.OWNER_LIMIT, 0, terms.owner_payout - held.payout),
    ]
    for leg in bet.legs:
        row = offer.legs[leg.market]
        room = row.yes_room if leg.is_yes else row.no_room
        limits.append((Reason.LEG_LIMIT, leg.market, room - is_long * terms.reserved_room))
    reason, market, most = min(limits, key=lambda one: one[2])
    if bet.payout > most:
        raise ParlayRefusedError(reason, market, most)
    if terms.places < 1 or bet.payout - bet.stake > terms.cash - is_long * terms.reserved_cash:
        raise ParlayRefusedError(Reason.HOUSE_FULL)


def cash_out_price(offer: Offer, legs: Sequence[Leg], now_ns: int) -> int:
    """Return the price at which the house buys a parlay back. Raises ParlayRefusedError."""
    _terms(offer, now_ns)
    values = [one.price for one in legs if one.is_final]
    for leg in (one for one in legs if not one.is_final):
        row = _current(offer, leg.market, now_ns)
        if_tied = row.tie_bid * leg.price // PRICE_SCALE  # Rounds down, as does the product.
        value = (row.yes_bid if leg.is_yes else row.no_bid) + if_tied
        values.append(min(value, leg.price + _RISE_MAX))
    price = PRICE_SCALE * prod(values) // prod(PRICE_SCALE for _ in values)
    if price < 1:
        raise ParlayRefusedError(Reason.WORTHLESS)
    return min(price, PRICE_SCALE - 1)


def _terms(offer: Offer, now_ns: int) -> HouseTerms:
    if offer.terms is None or now_ns >= offer.terms.expires_ns:
        raise ParlayRefusedError(Reason.OFF)
    return offer.terms


def _current(offer: Offer, market: int, now_ns: int) -> OfferedLeg:
    row = offer.legs.get(market)
    if row is None:
        raise ParlayRefusedError(Reason.NOT_OFFERED, market)
    if 0 < row.starts_ns <= now_ns:
        raise ParlayRefusedError(Reason.STARTED, market)
    if now_ns >= row.expires_ns:
        raise ParlayRefusedError(Reason.STALE, market)
    return row


def _priced(offer: Offer, legs: Sequence[Leg], now_ns: int) -> list[Leg]:
    """Return the legs at the offer's prices, which must not be above their own."""
    if not LEGS_LEAST <= len(legs) <= LEGS_MOST:
        raise ParlayRefusedError(Reason.LEG_COUNT)
    by_match: dict[int, Leg] = {}
    for leg in legs:
        row = _current(offer, leg.market, now_ns)
        price = row.yes_price if leg.is_yes else row.no_price
        if not 0 < price < PRICE_SCALE:
            raise ParlayRefusedError(Reason.NOT_OFFERED, leg.market)
        if row.match in by_match:
            raise ParlayRefusedError(Reason.SAME_MATCH, leg.market)
        if leg.price < price:
            raise ParlayRefusedError(Reason.PRICE_CHANGED, leg.market)
        by_match[row.match] = leg._replace(price=price)
    return list(by_match.values())
