"""What a resolver tells Prometheus."""

import time
from collections.abc import Callable, Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.cluster.services.markets.resolvers.resolver import ResolverStatus
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

PREFIX: Final = "quorumbook_resolver"


def _waiting(cases: list[Case]) -> Iterator[Case]:
    """Yield the markets that still need a proposal.

    The winner's payout settles the other outcomes of an exclusive event, so they need none. Its
    proposal shows that even before the source has answered, as after a restart.
    """
    won = {one.listed.event_number for one in cases if one.is_proposed_winner}
    for one in cases:
        has_lost = one.listed.event.exclusive and one.listed.event_number in won
        if not (one.is_proposed or one.is_loser or has_lost):
            yield one


class ResolverMetrics:
    """Reads the status of a resolver whenever Prometheus asks."""

    def __init__(self, status: ResolverStatus, unpublished: Callable[[], str] = str) -> None:
        """Read `status`. `unpublished` returns why evidence cannot be saved, if so."""
        self._unpublished = unpublished
        self._status = status
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        cases = list(self._status.cases.values())
        failures = (f"market {one.listed.number}: {one.failure}" for one in cases if one.failure)
        return self._status.trouble or next(failures, "") or self._unpublished()

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now, now_ns = self._status, time.time_ns()
        cases = list(now.cases.values())
        oldest_ns = min([now_ns, *(one.rule.end_ns for one in _waiting(cases))])
        yield from gauges(
            PREFIX,
            ("ready", "1 while the resolver has a session", not now.trouble),
            ("publishing", "0 while evidence cannot be saved", not self._unpublished()),
            ("markets", "Markets with a source that are not settled", len(cases)),
            (
                "failing_markets",
                "Those whose source fails, or whose result is rejected",
                sum(bool(one.failure) for one in cases),
            ),
            (
                "contested_markets",
                "Those that are disputed, or decided against this resolver",
                sum(one.is_contested for one in cases),
            ),
            (
                "waiting_seconds",
                "The longest that a market has been without a proposal since its end",
                (now_ns - oldest_ns) // NANOSECONDS_PER_SECOND,
            ),
        )
        yield from counters(
            PREFIX,
            ("attestations", "Attestations sent", now.attestations),
            ("disputes", "Disputes raised", now.disputes),
        )
        yield from self._process.collect()
