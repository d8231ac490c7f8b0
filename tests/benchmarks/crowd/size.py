"""How large the benchmark's exchange is, and what is the same at every size."""

import time
from dataclasses import dataclass, field
from typing import Final

from quorumbook.client.history.revenue import DAY_NS

CARDS: Final = 24
"""Events on the front page. They have the first numbers, and the market maker quotes them."""
ANSWERS: Final = 10
"""Markets of each of these, the most likely one first."""
FRONT_MARKETS: Final = CARDS * ANSWERS
OTHER_ANSWERS: Final = 4


def markets_of(event: int) -> range:
    """Return the markets of an event on the front page."""
    return range((event - 1) * ANSWERS + 1, event * ANSWERS + 1)


def event_of(market: int) -> int:
    """Return the event of any market."""
    if market <= FRONT_MARKETS:
        return (market - 1) // ANSWERS + 1
    return CARDS + (market - FRONT_MARKETS - 1) // OTHER_ANSWERS + 1


def price_of(market: int) -> int:
    """Return the price of YES, in units of 0.0001 USDC."""
    return 8_000 - 700 * ((market - 1) % ANSWERS)


@dataclass(frozen=True)
class Size:
    """A share of the full size."""

    share: float
    withdrawals: int = 100
    """That wait on the chain. The development chain would need hours for 10,000."""
    today_ns: int = field(default_factory=lambda: time.time_ns() // DAY_NS * DAY_NS)

    @property
    def wallets(self) -> int:
        """Return how many have deposited."""
        return round(1_000_000 * self.share)

    @property
    def logins(self) -> int:
        """Return how many have logged in within a week."""
        return self.wallets // 2

    @property
    def traders(self) -> int:
        """Return how many trade often, and are on the leaderboard."""
        return self.wallets // 20

    @property
    def markets(self) -> int:
        """Return how many are open."""
        return max(FRONT_MARKETS + OTHER_ANSWERS, round(20_000 * self.share))

    @property
    def days(self) -> int:
        """Return the length of the history. A chart of a shorter one needs candles of minutes."""
        return max(10, round(365 * self.share))

    @property
    def began_ns(self) -> int:
        """Return the time of the first trade."""
        return self.today_ns - self.days * DAY_NS

    def __str__(self) -> str:
        """Name the main figures."""
        return f"{self.wallets:,} wallets, {self.markets:,} markets, {self.days} days"
