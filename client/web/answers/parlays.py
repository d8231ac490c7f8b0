# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about parlays."""

from dataclasses import dataclass
from decimal import Decimal

from quorumbook.client.web.values import Time


@dataclass(frozen=True, slots=True, kw_only=True)
class LegOnOffer:
    """A market in which the house sells legs. A parlay takes one leg from each `match`."""

    market: int
    match: int
    starts_at: Time
    yes_price: Decimal | None
    no_price: Decimal | None
    yes_max_payout: Decimal
    no_max_payout: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class LegsOnOffer:
    """The legs, the earliest match first, and the limits of one parlay."""

    data: list[LegOnOffer]
    max_legs: int
    min_stake: Decimal
    min_price: Decimal
    max_payout: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldLeg:
    """A leg at the price that was paid. It is `dropped` if it has neither won nor lost."""

    market: int
    outcome: str
    price: Decimal
    state: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Parlay:
    """A parlay of the account."""

    id: int
    state: str
    placed_at: Time
    price: Decimal
    stake: Decimal
    payout: Decimal
    legs: list[HeldLeg]
    cash_out: Decimal | None = None
    returned: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PricedLeg:
    """An outcome with its price. In a request, that is the most that you accept."""

    market: int
    outcome: str
    price: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ParlayPreview:
    """What a parlay would cost now, and pay if all legs win. The payout is in whole cents."""

    legs: list[PricedLeg]
    price: Decimal
    stake: Decimal
    payout: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ParlayTrade:
    """A parlay that the house has sold or bought back. `total` is what you paid or received."""

    parlay: int
    price: Decimal
    payout: Decimal
    fee: Decimal
    total: Decimal
    repeated: bool = False
    status: str = "accepted"
