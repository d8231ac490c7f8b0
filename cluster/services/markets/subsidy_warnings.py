"""Warns of markets in which traders can take the maker's subsidy with little risk."""

import time
from collections.abc import Iterable, Iterator

from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.listing import RULES_WITH_DELAY
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.cluster.services.markets.sports.odds_rules import OtherRulesError
from quorumbook.cluster.services.markets.sports.table import Matches


def subsidy_warnings(file: MarketsFile, new: Iterable[MarketPlan], rules: int) -> Iterator[str]:
    """Yield warnings for a file's templates and its new rows, on an exchange with these rules."""
    now_ns = time.time_ns()
    delays = [(market.place, market.taker_delay_ns(now_ns)) for market in new]
    delays += [(series.place, series.terms.taker_delay_ns) for series in file.series]
    delays += [(table.place, table.terms.taker_delay_ns) for table in file.matches]
    for place, delay_ns in delays:
        if delay_ns and rules < RULES_WITH_DELAY:
            yield (
                f"{place.of('taker_delay')}: markets get NO delay until you run `quorumbook config "
                f"rules {RULES_WITH_DELAY}`"
            )
    for table in file.matches:
        if table.terms.liquidity and (warning := _of_matches(table)):
            yield f"{table.place.of('liquidity')}: {warning}"


def _of_matches(table: Matches) -> str:
    if table.odds is None:
        if table.has_odds:
            return "the maker keeps the odds of the listing. Add [matches.odds] to follow them"
        return (
            "the maker has no starting odds, so whoever knows the favourite takes the subsidy. Add "
            "the table [matches.odds]"
        )
    try:
        table.verify_odds()
    except OtherRulesError as error:
        return f"the maker quotes no match: {error}"
    if not table.odds.in_play:
        return ""
    if not (table.terms.taker_delay_ns and table.provider.live_scores):
        return (
            "the maker leaves at the start: during a match it needs a `taker_delay` and the score"
        )
    if table.terms.taker_delay_ns <= table.odds.poll_ns:
        return (
            "during a match, a trader can take the maker's quotes before it reads new odds. Make "
            "`taker_delay` longer than the `poll` of the odds, or write in_play = false"
        )
    return ""
