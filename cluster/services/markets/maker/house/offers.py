"""The house's prices for a leg: its fair value from outside odds, with a margin."""

from typing import Final

from quorumbook.cluster.runtime.catalogue.parlay_legs import OfferedLeg
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.sports.parlay_settings import ParlaySettings
from quorumbook.node.domain.units import BPS_SCALE, PRICE_SCALE

_PRICE_MAX: Final = 9_900


def offered_leg(value: LegValue, settings: ParlaySettings, exposure: Exposure) -> OfferedLeg:
    """Return a market's row of the offer. All prices round in the house's favour."""
    row = OfferedLeg(value.market, value.market_name, value.match, starts_ns=value.starts_ns)
    if (fair := value.fair) is None:
        return row
    # The margin grows with the maker's spread as the odds age.
    factor = BPS_SCALE + settings.margin_bps * fair.spread // value.usual_spread
    yes = fair.price - fair.tie // 2
    no = PRICE_SCALE - fair.tie - yes
    half = value.half_width  # It sells by an exchange's ask, and buys back by its bid.
    # One score can win a match's winner and all its lines, so they share the limit.
    room = settings.leg_payout - exposure.of_bets(value.beside)
    return row._replace(
        yes_price=_price(yes + half, no - half, factor),
        no_price=_price(no + half, yes - half, factor),
        yes_bid=max(0, yes - half) * BPS_SCALE // factor,
        no_bid=max(0, no - half) * BPS_SCALE // factor,
        tie_bid=fair.tie * BPS_SCALE // factor,
        yes_room=max(0, room - exposure.of_leg(value.market, is_yes=True)),
        no_room=max(0, room - exposure.of_leg(value.market, is_yes=False)),
        expires_ns=fair.until_ns,
    )


def _price(wins: int, loses: int, factor: int) -> int:
    """Return the price of a side with these chances; 0 if no price would leave a margin.

    In a draw that pays both sides, a leg drops out. So it is worth its chance among the other two
    results. For a favourite, that is more than the market's own fair value.
    """
    if wins <= 0 or wins * PRICE_SCALE >= _PRICE_MAX * (wins + loses):
        return 0
    return min(_PRICE_MAX, -(-wins * PRICE_SCALE * factor // ((wins + loses) * BPS_SCALE)))
