"""What the claimer tells Prometheus."""

import time
from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.claimer import RETRY_SECONDS, ClaimerStatus
from quorumbook.cluster.services.settlement.claimer.relayer import Relayer

PREFIX: Final = "quorumbook_claimer"
_WEI: Final = 10**18


class ClaimerMetrics:
    """Reads the status of a claimer whenever Prometheus asks."""

    def __init__(
        self, status: ClaimerStatus, budget: Budget, relayer: Relayer | None = None
    ) -> None:
        """Read `status` and `budget`, and those of the relayer if there is one."""
        self._status, self._budget, self._relayer = status, budget, relayer
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        return self._status.trouble or (self._relayer.status.trouble if self._relayer else "")

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now, budget = self._status, self._budget
        yield from gauges(
            PREFIX,
            ("ready", "1 while the claimer can claim", not self.trouble()),
            ("balance_eth", "ETH of the account that pays the gas", now.balance / _WEI),
            (
                "gas_days_left",
                "Days that the ETH for gas lasts, at the spending of the last day",
                now.reserve.days,
            ),
            ("budget_eth", "ETH that it may spend in a day", budget.daily / _WEI),
            ("spent_eth", "ETH spent since 00:00 UTC", budget.spent(time.time()) / _WEI),
            ("claims_left", "Claims of 100,000 gas that it can still pay today", now.claims_left),
            ("claims_open", "Withdrawals that it is to claim", now.claims_open),
            (
                "late_seconds",
                "How long the oldest claimable withdrawal has been due",
                now.late_seconds,
            ),
            (
                "waiting",
                "Payable withdrawals that are not paid",
                "reason",
                {reason: now.waiting[reason] for reason in ("due", "too_small", *RETRY_SECONDS)},
            ),
        )
        yield from counters(
            PREFIX,
            ("claims", "Claims in a block", "outcome", now.claims),
            ("paid_micro_usdc", "Paid to owners", now.paid),
            ("gas_spent_eth", "ETH spent on claims and relays", now.reserve.spent_wei / _WEI),
        )
        if self._relayer is not None:
            yield from _of_relayer(self._relayer)
        yield from self._process.collect()


def _of_relayer(relayer: Relayer) -> Iterator[Metric]:
    spent, left = relayer.budget.spent(time.time()) / _WEI, relayer.status.relays_left
    yield from gauges(
        PREFIX,
        ("relay_spent_eth", "ETH spent on relayed payments since 00:00 UTC", spent),
        ("relays_left", "Deposits of 200,000 gas that it can still relay today", left),
    )
    yield from counters(
        PREFIX, ("relays", "Payments for wallets", "outcome", relayer.status.relays)
    )
