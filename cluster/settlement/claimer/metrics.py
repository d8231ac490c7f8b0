"""What the claimer tells Prometheus."""

import time
from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric

from quorumbook.cluster.settlement.claimer.budget import Budget
from quorumbook.cluster.settlement.claimer.claimer import RETRY_SECONDS, ClaimerStatus

PREFIX: Final = "quorumbook_claimer"
_WEI: Final = 10**18


class ClaimerMetrics:
    """Reads the status of a claimer whenever Prometheus asks."""

    def __init__(self, status: ClaimerStatus, budget: Budget) -> None:
        """Read `status` and `budget`."""
        self._status, self._budget = status, budget
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        return self._status.trouble

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; docs/on-call/metrics.md has the same list."""
        now, budget = self._status, self._budget
        gauges = (
            ("ready", "1 while the claimer can claim", not now.trouble),
            ("balance_eth", "ETH of the account that pays the gas", now.balance / _WEI),
            ("budget_eth", "ETH that it may spend in a day", budget.daily / _WEI),
            ("spent_eth", "ETH spent since 00:00 UTC", budget.spent(time.time()) / _WEI),
            ("claims_left", "Claims that budget and balance still pay today", now.claims_left),
            ("claims_open", "Withdrawals that it is to claim", now.claims_open),
            ("late_seconds", "How long the oldest withdrawal has been due", now.late_seconds),
        )
        for name, text, value in gauges:
            yield GaugeMetricFamily(f"{PREFIX}_{name}", text, value=value)
        waiting = GaugeMetricFamily(
            f"{PREFIX}_waiting", "Payable withdrawals that are not paid", labels=["reason"]
        )
        for reason in ("due", "too_small", *RETRY_SECONDS):
            waiting.add_metric([reason], now.waiting[reason])
        yield waiting
        claims = CounterMetricFamily(f"{PREFIX}_claims", "Claims in a block", labels=["outcome"])
        for outcome, count in now.claims.items():
            claims.add_metric([outcome], count)
        yield claims
        yield CounterMetricFamily(f"{PREFIX}_paid_micro_usdc", "Paid to owners", value=now.paid)
        yield from self._process.collect()
