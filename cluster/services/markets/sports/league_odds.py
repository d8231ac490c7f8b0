"""Asks a source of odds once for each league. One that fails costs no other its quotes."""

from collections.abc import Collection

from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.match_odds import MatchOdds, fetch_odds
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource


class LeagueOdds:
    """A source without `leagues` counts as one league."""

    def __init__(self, sources: Sources, odds: OddsSource, ahead_ns: int) -> None:
        """Read the odds of the matches until `ahead_ns` from now."""
        self._sources, self._odds, self._ahead_ns = sources, odds, ahead_ns
        self._all_odds: list[MatchOdds] = []
        self.failures: dict[str, str] = {}
        """By league, why its last request has failed."""

    async def read(self, wanted: Collection[str] | None, notes: AnswerNotes) -> list[MatchOdds]:
        """Return the odds of some leagues, or of all. Raises SourceFailedError if all fail."""
        leagues = self._odds.leagues
        asked = [one for one in leagues if wanted is None or one in wanted] if leagues else [""]
        all_odds, failures = [], {}
        for league in asked:
            try:
                all_odds += await fetch_odds(
                    self._sources, self._odds, self._ahead_ns, notes, league
                )
            except SourceFailedError as error:
                failures[league] = str(error)
                # Only odds that say when they were valid can grow old beside fresh ones.
                all_odds += [
                    one for one in self._all_odds if one.league == league and one.updated_ns
                ]
        self.failures = failures
        if asked and len(failures) == len(asked):
            raise SourceFailedError(failures[asked[0]])
        self._all_odds = all_odds
        return all_odds
