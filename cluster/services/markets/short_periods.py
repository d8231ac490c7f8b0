"""Warns of markets that are too short for their source.

A source that seldom changes often has the same value at the start and at the end. Traders also see
the real price move before the source does.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from quorumbook.cluster.services.markets.model import HOUR_NS, MarketPlan
from quorumbook.cluster.services.markets.safeguards import span_words
from quorumbook.cluster.services.markets.second_source import second_table
from quorumbook.cluster.services.markets.source import (
    TOLERANCE_SECONDS,
    Chainlink,
    JsonAddress,
    Source,
    source_in_use,
)
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_UPDATES: Final = 10
"""A market should last for so many updates of its source."""


def short_periods(markets: Iterable[MarketPlan]) -> Iterator[str]:
    """Yield a warning for each market that is too short. Give one market of each series."""
    for market in markets:
        rule = market.rule
        if rule is None:
            continue
        from_ns = rule.start_ns if rule.above is None else market.opens_ns
        least_ns, cause = max(
            _least_period(source_in_use(one))
            for one in (rule.source, second_table(rule.source))
            if one
        )
        if not from_ns or rule.end_ns - from_ns >= least_ns:
            continue
        effect = "Traders can often know the result early"
        if rule.above is None and rule.is_tie_given and rule.tie_price != PRICE_SCALE // 2:
            side = "YES" if rule.tie_price else "NO"
            effect = f"With these `ties`, {side} wins each time that the source has not moved"
        elif rule.above is None:
            effect += ", and many markets end in a tie"
        yield (
            f"{market.place.of('source')}: the period is too short for this source: {cause}. "
            f"{effect}. Use at least {span_words(least_ns)}, or a source with a value each second"
        )


def _least_period(source: Source) -> tuple[int, str]:
    """Return the shortest period that a source fits, and why; 0 if nothing limits it."""
    if isinstance(source, Chainlink):
        least_ns = min(HOUR_NS, _UPDATES * source.heartbeat_s * NANOSECONDS_PER_SECOND)
        return least_ns, "a Chainlink feed moves only past a threshold or at its heartbeat"
    if isinstance(source, JsonAddress) and source.has_time and not source.has_time_of_day:
        return 24 * HOUR_NS, "it has one value a day"
    if isinstance(source, JsonAddress) and source.tolerance_s > TOLERANCE_SECONDS:
        span_ns = source.tolerance_s * NANOSECONDS_PER_SECOND
        return span_ns, f"its values may be {span_words(span_ns)} apart from the time asked for"
    return 0, ""
