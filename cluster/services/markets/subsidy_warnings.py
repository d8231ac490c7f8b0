"""Warns of markets in which traders can take the maker's subsidy with little risk."""

from collections.abc import Iterable, Iterator

from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.log_terms import has_begun
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.cluster.services.markets.sports.odds_rules import OtherRulesError
from quorumbook.cluster.services.markets.sports.table import Matches


def subsidy_warnings(file: MarketsFile, new: Iterable[MarketPlan] = ()) -> Iterator[str]:
    """Yield warnings for a file's tables of matches, and for its new rows."""
    for market in new:
        if market.terms.liquidity and has_begun(market):
            yield f"{market.place.of('starts')}: the game has begun, so the maker does not quote"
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
