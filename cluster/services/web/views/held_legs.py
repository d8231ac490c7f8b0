"""The legs of a parlay that was bought, as the API shows them."""

from typing import Annotated

import msgspec

from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.cluster.services.web.views.amounts import price_text
from quorumbook.cluster.services.web.views.choices import one_of
from quorumbook.cluster.services.web.views.order_views import Outcome
from quorumbook.node.domain.terms import LegResult


class HeldLeg(msgspec.Struct, frozen=True):
    """A leg at the price that was paid. It is `dropped` if it has neither won nor lost."""

    market: int
    outcome: Outcome
    price: str
    state: Annotated[str, one_of(("open", "won", "lost", "dropped"))]


def held_leg(leg: ParlayLeg) -> HeldLeg:
    """Return a leg of a parlay that was bought."""
    outcome = Outcome.YES if leg.is_yes else Outcome.NO
    return HeldLeg(leg.market, outcome, price_text(leg.price), LegResult(leg.result).name.lower())
