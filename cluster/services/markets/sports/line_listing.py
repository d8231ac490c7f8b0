"""Gives the coming matches of one table their lines.

It runs beside the scheduler of matches, so that a slow source of odds delays no close.
"""

import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

import structlog

from quorumbook.client import Client, RejectedError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX, Line, line_of
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.markets.listing import is_unfinished
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.league_odds import LeagueOdds
from quorumbook.cluster.services.markets.sports.line_odds import fits_winner, nearest_to_even
from quorumbook.cluster.services.markets.sports.line_settings import is_uncertain
from quorumbook.cluster.services.markets.sports.match_listing import MatchLister
from quorumbook.cluster.services.markets.sports.match_odds import MatchOdds, pair
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

ASK_SECONDS: Final = 3_600.0
"""Between two looks at the odds for a match that lacks lines. Sources charge for each answer."""
_RETRY_SECONDS: Final = 5.0
_log = structlog.get_logger()


class ComingMatch(NamedTuple):
    """A match whose winner is on sale, and what its provider says about it."""

    match: Match
    fixture: Fixture


class LineLister:
    """It keeps nothing that the cluster does not have."""

    def __init__(self, table: Matches, sources: Sources, lister: MatchLister) -> None:
        """Serve a table that has `lines`."""
        self._table, self._lister = table, lister
        self._leagues = LeagueOdds(sources, table.odds, table.ahead_ns) if table.odds else None
        self._due: dict[str, float] = {}
        """When to look at each match again, by the name of its event."""
        self._ask_at = 0.0
        self._troubles: dict[str, str] = {}

    @property
    def trouble(self) -> str:
        """Why a match could not get its lines."""
        return next(iter(self._troubles.values()), "")

    async def round(
        self, client: Client, coming: Sequence[ComingMatch], fixtures: Iterable[Fixture]
    ) -> None:
        """List what is due. `fixtures` is the provider's whole list. Raises ClientError."""
        names = {match.event_name for match, _ in coming}
        self._due = {name: at for name, at in self._due.items() if name in names}
        self._troubles = {name: text for name, text in self._troubles.items() if name in names}
        now = time.monotonic()
        due = [listed for listed in coming if self._due.get(listed.match.event_name, 0) <= now]
        if not due or now < self._ask_at:
            return
        taken = {match.event_name: await _taken_slots(client, match) for match, _ in due}
        from_odds = set(self._table.lines.from_odds)
        asking = [fixture for match, fixture in due if from_odds - taken[match.event_name]]
        odds: Mapping[str, MatchOdds] = {}
        failure = ""
        try:
            odds = await self._odds(asking, fixtures) if asking else {}
        except SourceFailedError as error:
            failure = f"the odds for its lines: {error}"
        for match, fixture in due:
            name = match.event_name
            if await _is_stopped(client, match):
                continue
            lines = self._wanted(match, fixture, odds.get(match.id))
            try:
                for line in (line for line in lines if line.slot not in taken[name]):
                    await self._lister.sell(client, self._table.line_event(match, line, fixture))
                    _log.info("line_listed", name=name, title=fixture.title, line=line.code)
            except RejectedError as error:
                self._note(name, advised(error))
            except (DeploymentError, DatabaseError) as error:
                self._note(name, str(error))
            else:
                self._note(name, failure if fixture in asking else "")

    def _note(self, name: str, reason: str) -> None:
        if not reason:
            self._troubles.pop(name, None)
            # All matches share one time, so that one answer serves them.
            self._due[name] = (time.monotonic() // ASK_SECONDS + 1) * ASK_SECONDS
            return
        if self._troubles.get(name) != (text := f"{name}: {reason}"):
            _log.warning("scheduler_failed", subject=f"lines of {name}", reason=reason)
        self._troubles[name], self._due[name] = text, time.monotonic() + _RETRY_SECONDS

    async def _odds(
        self, asking: list[Fixture], fixtures: Iterable[Fixture]
    ) -> Mapping[str, MatchOdds]:
        """Return the odds by the IDs of matches. Raises SourceFailedError."""
        source = self._table.odds
        assert source is not None
        assert self._leagues is not None
        # Neither new matches nor failures make it ask more often than the maker does.
        self._ask_at = time.monotonic() + max(source.poll_ns, self._table.poll_ns) / (
            NANOSECONDS_PER_SECOND
        )
        answer = await self._leagues.read({fixture.league for fixture in asking}, AnswerNotes())
        pairings = pair(fixtures, answer, source)
        return {fixture.id: odds for fixture, odds, _ in pairings if odds}

    def _wanted(self, match: Match, fixture: Fixture, odds: MatchOdds | None) -> list[Line]:
        """Return the lines that a match should have, for its teams in the order of its listing."""
        table, chosen = self._table, []
        if odds is not None and table.odds is not None:
            odds = odds if fixture.teams[0].digest == match.teams[0] else odds.swapped()
            margin = table.odds.spread / 2 / PRICE_SCALE
            offered = nearest_to_even(
                line_odds
                for line_odds in odds.lines
                if is_uncertain(line_odds.line, fixture, table.provider)
                if not odds.chances or fits_winner(line_odds, odds.chances, margin)
            )
            chosen = [offered[kind] for kind in table.lines.from_odds if kind in offered]
        fixed = (line for line in table.lines.fixed if is_uncertain(line, fixture, table.provider))
        return [*chosen, *fixed]


async def _is_stopped(client: Client, match: Match) -> bool:
    """Return whether a match's winner is halted or closed: people may know it before the feed."""
    event = await client.queries.event_by_key(name_key(match.event_name))
    markets = await client.queries.markets(event.number) if event else []
    return any(market.state in {MarketState.HALTED, MarketState.CLOSED} for market in markets)


async def _taken_slots(client: Client, match: Match) -> set[str]:
    """Return the places that have a line, also a paid or voided one."""
    event = await client.queries.event_by_key(name_key(match.event_name + LINES_SUFFIX))
    taken = set()
    for record in await client.queries.markets(event.number) if event else ():
        name = MATCH_MARKET.fullmatch(record.name)
        if name and (line := line_of(name["outcome"])) and not await is_unfinished(client, record):
            taken.add(line.slot)
    return taken
