"""Who will be paid how much. It needs only the records of an event, and reads no account."""

from collections.abc import Mapping
from typing import NamedTuple

from quorumbook.cluster.services.markets.life.questions import Question
from quorumbook.node.domain.units import PRICE_SCALE


class Payout(NamedTuple):
    """What a result pays in one market, in micro-USDC, as of now."""

    market: int
    title: str
    price: int
    """Of YES."""
    to_yes: int
    """To all holders of YES together."""
    to_no: int
    sides: tuple[str, ...] = ()
    """The names of YES and NO, if they have any."""


def payouts_of(question: Question, prices: Mapping[int, int]) -> list[Payout]:
    """Return what these prices of YES pay."""
    surplus = _converted_lots(question)
    return [
        Payout(
            number,
            question.title_of(number),
            price,
            question.markets[number].open_interest * price,
            (question.markets[number].open_interest - surplus) * (PRICE_SCALE - price),
            question.sides_of(number),
        )
        for number, price in prices.items()
    ]


def _converted_lots(question: Question) -> int:
    """Return how many more lots of YES than of NO each unsettled outcome has.

    A conversion raises that by the same amount in all outcomes. The event's collateral is all
    their NO, and that amount of what is left for YES.
    """
    event, markets = question.event, question.unsettled
    divisor = len(markets) * PRICE_SCALE - (PRICE_SCALE - event.price_sum)
    if not event.exclusive or divisor <= 0:
        return 0
    yes_lots = sum(market.open_interest for market in markets)
    return (yes_lots * PRICE_SCALE - event.collateral) // divisor
