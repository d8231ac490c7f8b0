"""What the house tells Prometheus."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final

from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges

_PREFIX: Final = "quorumbook_maker_house"


@dataclass(slots=True)
class HouseStatus:
    """All figures are 0 while the house is off."""

    trouble: str = ""
    legs: int = 0
    parlays: int = 0
    cash_free: int = 0
    payout: int = 0
    at_risk: int = 0
    possible_loss: int = 0
    largest_leg: int = 0
    used: float = 0.0
    sold: int = 0
    bought_back: int = 0
    refusals: Counter[str] = field(default_factory=Counter)

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        yield from gauges(
            _PREFIX,
            ("failing", "1 while the house is switched on and needs help", bool(self.trouble)),
            ("legs", "Markets that the house offers as legs of parlays", self.legs),
            ("parlays", "Open parlays", self.parlays),
            ("free_micro_usdc", "The house's cash that backs no parlay", self.cash_free),
            ("payout_micro_usdc", "What the open parlays pay if all win", self.payout),
            ("at_risk_micro_usdc", "That payout, less the bettors' stakes", self.at_risk),
            (
                "possible_loss_micro_usdc",
                "The most that any results can cost it",
                self.possible_loss,
            ),
            (
                "leg_payout_micro_usdc",
                "The highest payout that waits for one leg",
                self.largest_leg,
            ),
            (
                "used_ratio",
                "The highest share that is in use of `cash`, `total_loss` or `open_parlays`",
                self.used,
            ),
        )
        yield from counters(
            _PREFIX,
            ("bets", "Parlays sold", self.sold),
            ("cash_outs", "Parlays bought back", self.bought_back),
            ("refusals", "Bets and cash-outs that the house declined", "reason", self.refusals),
        )
