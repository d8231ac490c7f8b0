"""Parlays as the API reads and writes them."""

from contextlib import suppress
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.records import PastParlay
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer, OfferedLeg
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    LEGS_LEAST,
    LEGS_MOST,
    Bet,
    Leg,
    ParlayRefusedError,
    Reason,
    cash_out_price,
)
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.amounts import (
    PRICE_PLACES,
    Amount,
    Price,
    money_text,
    optional_price,
    price_text,
)
from quorumbook.cluster.services.web.views.choices import one_of
from quorumbook.cluster.services.web.views.held_legs import HeldLeg, held_leg
from quorumbook.cluster.services.web.views.order_views import Number, Outcome, read_units
from quorumbook.config import clocks
from quorumbook.node.domain.terms import LegResult, ParlayState
from quorumbook.node.domain.units import PRICE_SCALE

_COUNT: Final = Meta(min_length=LEGS_LEAST, max_length=LEGS_MOST)
_FINAL_VALUES: Final = {LegResult.WON: PRICE_SCALE, LegResult.LOST: 0}


class LegOnOffer(msgspec.Struct, frozen=True):
    """A market in which the house sells legs. A parlay takes one leg from each `match`.

    A side without a price is not for sale. A new parlay with a side may pay up to its `max_payout`.
    """

    market: int
    match: int
    starts_at: int
    yes_price: str | None
    no_price: str | None
    yes_max_payout: str
    no_max_payout: str


class LegsOnOffer(msgspec.Struct, frozen=True):
    """The legs, the earliest match first, and the limits of one parlay."""

    data: list[LegOnOffer]
    max_legs: int
    min_stake: str
    min_price: str
    max_payout: str


class ChosenLeg(msgspec.Struct, forbid_unknown_fields=True):
    """An outcome for a parlay."""

    market: Number
    outcome: Outcome


class PricedLeg(ChosenLeg):
    """An outcome with its price. In a request, that is the most that you accept."""

    price: Price

    def read(self, place: int) -> Leg:
        """Return the leg at a place of a request. Raises Problem."""
        field = f"legs[{place}].price"
        price = read_units(field, self.price, PRICE_PLACES)
        if not 0 < price < PRICE_SCALE:
            raise invalid(field, "a price is above 0 and below 1")
        return Leg(self.market, self.outcome is Outcome.YES, price)


class ParlayChoice(msgspec.Struct, forbid_unknown_fields=True):
    """Outcomes of different matches, and the amount to bet on all of them."""

    legs: Annotated[list[ChosenLeg], _COUNT]
    stake: Amount


class ParlayRequest(msgspec.Struct, forbid_unknown_fields=True):
    """A parlay at these prices or better, or not at all.

    With `last_edit`, it is rejected if the texts of a leg were edited after that time.
    """

    legs: Annotated[list[PricedLeg], _COUNT]
    stake: Amount
    last_edit: Annotated[int, Meta(ge=0)] | None = None


class ParlayPreview(msgspec.Struct, frozen=True):
    """What a parlay would cost now, and pay if all legs win. The payout is in whole cents."""

    legs: list[PricedLeg]
    price: str
    stake: str
    payout: str


class CashOutRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The least that you accept for the whole parlay."""

    amount: Amount


class ParlayTrade(msgspec.Struct, frozen=True):
    """A parlay that the house has sold or bought back. `total` is what you paid or received."""

    parlay: int
    price: str
    payout: str
    fee: str
    total: str
    repeated: bool = False
    status: str = "accepted"


class Parlay(msgspec.Struct, frozen=True):
    """A parlay of the account. `payout` is what it pays if all legs win that have not dropped out.

    `cash_out` is what the house offers for it now, if anything. `returned` is what it has paid.
    """

    id: int
    state: Annotated[str, one_of(("open", "won", "lost", "cashed_out", "refunded"))]
    placed_at: int
    price: str
    stake: str
    payout: str
    legs: list[HeldLeg]
    cash_out: str | None = None
    returned: str = "0"


def leg_on_offer(one: OfferedLeg) -> LegOnOffer:
    """Return a row of the house's table."""
    prices = optional_price(one.yes_price), optional_price(one.no_price)
    rooms = money_text(max(0, one.yes_room)), money_text(max(0, one.no_room))
    return LegOnOffer(one.market, one.match, one.starts_ns // MS, *prices, *rooms)


def preview_of(bet: Bet, chosen: list[ChosenLeg]) -> ParlayPreview:
    """Return a bet, with its legs in the order of the request."""
    prices = {one.market: price_text(one.price) for one in bet.legs}
    legs = [PricedLeg(one.market, one.outcome, prices[one.market]) for one in chosen]
    return ParlayPreview(legs, price_text(bet.price), money_text(bet.stake), money_text(bet.payout))


def house_bid(offer: Offer, parlay: ParlayRecord) -> int:
    """Return the price at which the house buys a parlay back now. Raises ParlayRefusedError."""
    if offer.terms and offer.terms.account != parlay.house:  # Its house has been replaced.
        raise ParlayRefusedError(Reason.OFF)
    legs = [
        Leg(one.market, one.is_yes, _FINAL_VALUES.get(one.result, one.price), bool(one.result))
        for one in parlay.legs
    ]
    return cash_out_price(offer, legs, clocks.time_ns())


def open_parlay(offer: Offer, one: ParlayRecord) -> Parlay:
    """Return a parlay as the nodes have it."""
    cash_out = None
    with suppress(ParlayRefusedError):
        cash_out = money_text(house_bid(offer, one) * one.lots)
    shown = _parlay(one.parlay, one)
    return msgspec.structs.replace(shown, cash_out=cash_out)


def past_parlay(one: PastParlay) -> Parlay:
    """Return a parlay as the history has it."""
    shown = _parlay(one.market, one)
    is_refund = all(leg.result == LegResult.DROPPED for leg in one.legs)
    state = "refunded" if is_refund else ParlayState(one.state).name.lower()
    return msgspec.structs.replace(shown, state=state, returned=money_text(one.returned))


def _parlay(number: int, one: ParlayRecord | PastParlay) -> Parlay:
    legs, value, scale = [held_leg(leg) for leg in one.legs], PRICE_SCALE, 1
    for leg in one.legs:
        if leg.result == LegResult.DROPPED:
            value, scale = value * leg.price, scale * PRICE_SCALE
    payout = value // scale * one.lots  # Rounds down once, as the engine does.
    money = money_text(one.price * one.lots), money_text(payout)
    return Parlay(number, "open", one.placed_ns // MS, price_text(one.price), *money, legs)
