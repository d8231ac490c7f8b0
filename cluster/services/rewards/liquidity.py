"""Polymarket's formula for liquidity rewards, in integers."""

import hmac
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import Final

from quorumbook.client.history.candles import MINUTE_NS
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool
from quorumbook.cluster.services.rewards.book import Order
from quorumbook.node.domain.units import PRICE_SCALE

SAMPLES: Final = 1_440
_ONE_SIDE_DIVISOR: Final = 3
_EDGE: Final = PRICE_SCALE // 10
"""With the middle closer to 0 or 1, only orders on both sides score."""
_WHOLE: Final = 1 << 128
"""The unit of fractions. It is so fine that amounts equal those from exact fractions."""


def moments(secret: bytes, day_ns: int) -> list[int]:
    """Return the sampled moment in each minute of a day."""
    draws = (hmac.digest(secret, minute.to_bytes(2), "sha256") for minute in range(SAMPLES))
    return [
        day_ns + minute * MINUTE_NS + int.from_bytes(draw) % MINUTE_NS
        for minute, draw in enumerate(draws)
    ]


def fillable(
    orders: Iterable[Order], room_of: Callable[[int], int | None], min_lots: int
) -> list[Order]:
    """Return the orders of one side, given best first, cut to what order groups let them fill."""
    found = []
    rooms: dict[int, int | None] = {}
    for order in orders:
        account = order.account
        room = rooms[account] if account in rooms else rooms.setdefault(account, room_of(account))
        if room is None:
            found.append(order)
        else:
            lots = min(order.lots, room)
            rooms[account] = room - lots
            if lots >= min_lots:
                found.append(order._replace(lots=lots))
    return found


def scores(
    bids: list[Order], asks: list[Order], max_spread: int, earner_of: Callable[[int], bytes | None]
) -> dict[bytes, int]:
    """Return each owner's score at one moment. Only its share of the sum matters.

    Both sides are given best first. Orders of accounts without an earner only set the middle.
    """
    if not bids or not asks:
        return {}
    # All is doubled, because the middle may lie between two prices.
    middle, most = bids[0].price + asks[0].price, 2 * max_spread
    sums: defaultdict[bytes, list[int]] = defaultdict(lambda: [0, 0])
    for side, orders in enumerate((bids, asks)):
        for order in orders:
            closeness = most - abs(2 * order.price - middle)
            if closeness <= 0:
                break
            if earner := earner_of(order.account):
                sums[earner][side] += order.lots * closeness * closeness
    takes_one_side = 2 * _EDGE <= middle <= 2 * (PRICE_SCALE - _EDGE)
    found = {
        earner: max(_ONE_SIDE_DIVISOR * min(both), max(both) if takes_one_side else 0)
        for earner, both in sums.items()
    }
    return {earner: score for earner, score in found.items() if score}


class MarketDay:
    """The samples of one market in one day."""

    def __init__(self, *, pays_by_minute: bool = True) -> None:
        """Begin without any. `DayTerms` explains `pays_by_minute`."""
        self._pays_by_minute = pays_by_minute
        self._dailies = 0
        self._scored = 0
        self._fractions: Counter[bytes] = Counter()

    def add(self, pool: Pool, found: dict[bytes, int]) -> None:
        """Add a sample at which the market traded."""
        self._dailies += pool.daily
        self._scored += bool(found)
        total, weight = sum(found.values()), pool.daily if self._pays_by_minute else 1
        for earner, score in found.items():
            # Rounds up, or a third of 3 USDC would be less than 1.
            self._fractions[earner] += -(-weight * score * _WHOLE // total)

    def earnings(self, market: int) -> Iterator[Earning]:
        """Yield each owner's part of the pool. It rounds down."""
        for earner, fractions in self._fractions.items():
            if self._pays_by_minute:
                amount = fractions // (SAMPLES * _WHOLE)
            else:
                amount = self._dailies * fractions // (SAMPLES * self._scored * _WHOLE)
            yield Earning(earner, "liquidity", market, amount, self._dailies // SAMPLES)
