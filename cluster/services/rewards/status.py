"""What a payer tells Prometheus and health checks."""

import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.chain.gas_reserve import GasReserve
from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

PREFIX: Final = "quorumbook_payer"
LATE_SECONDS: Final = 900


@dataclass(slots=True, eq=False)
class PayerStatus:
    """Amounts are in micro-USDC."""

    failures: dict[str, str] = field(
        default_factory=lambda: dict.fromkeys(("calculating", "paying"), "it is starting")
    )
    calculated_ns: int = 0
    """0 while rewards are off."""
    due: int = 0
    usdc: int = 0
    wei: int = 0
    payments: int = 0
    reserve: GasReserve = field(default_factory=GasReserve)

    @property
    def behind_seconds(self) -> float:
        """How old the newest earnings are."""
        return max(0, time.time_ns() - self.calculated_ns) / 1e9 if self.calculated_ns else 0

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        late = f"earnings are {self.behind_seconds // 60:.0f} minutes old: does the recorder run?"
        failure = next(filter(None, self.failures.values()), "")
        return failure or (late if self.behind_seconds > LATE_SECONDS else "")

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        yield from gauges(
            PREFIX,
            ("ready", "1 while it calculates and can pay", not self.trouble()),
            ("behind_seconds", "Age of the newest earnings", self.behind_seconds),
            ("due_usdc", "Rewards that wait to be paid", self.due / MICRO_USDC_PER_USDC),
            ("wallet_usdc", "USDC in its wallet", self.usdc / MICRO_USDC_PER_USDC),
            ("wallet_eth", "ETH in its wallet", self.wei / 1e18),
            (
                "gas_days_left",
                "Days that its ETH lasts, at the spending of the last day",
                self.reserve.days,
            ),
        )
        yield from counters(PREFIX, ("payments", "Payments sent", self.payments))
        yield from ProcessCollector(registry=None).collect()
