"""Finds the results of matches for a resolver.

A provider that cannot be read is no reason to dispute: a quorum has read the result already, and
free feeds fail often. A match that a list merely lacks is never taken for a deleted one, because
paying half is final.
"""

import asyncio
import time
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from typing import Final

from quorumbook.client import Client
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import HOUR_NS, MarketsFileError, Match, Rule
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.cluster.services.markets.resolvers.findings import Finding, match_finding
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    NoAccessError,
    NotYetError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.false_matches import (
    ForeignMarketError,
    has_planned_rules,
    listed_rules,
    verify_listing,
)
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixtures import FixtureRounds
from quorumbook.cluster.services.markets.sports.listed_meetings import listed_meetings
from quorumbook.cluster.services.markets.sports.make_ups import may_be_replaced, replacement
from quorumbook.cluster.services.markets.sports.past_lists import PastLists
from quorumbook.cluster.services.markets.sports.payouts import Payout, payout, without_result
from quorumbook.cluster.services.markets.sports.second_provider import SecondProvider
from quorumbook.cluster.services.markets.sports.stale_answers import REPEATS, is_overdue
from quorumbook.cluster.services.markets.sports.table import last_reading_ns
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.terms import ResolutionStage

_LONGEST_MATCH_NS: Final = 6 * HOUR_NS


class MatchResults:
    """Reads the providers of all tables of a file."""

    def __init__(
        self, client: Client, file: MarketsFile, sources: Sources, catalogue: CatalogueAccess | None
    ) -> None:
        """`run` must run for the other methods to return."""
        self._client = client
        self._catalogue = catalogue
        self._tables = {one.name: one for one in file.matches}
        self._rounds = {one.name: FixtureRounds(sources, one) for one in file.matches}
        self._lists = {one.name: PastLists(sources, one) for one in file.matches}
        self._seconds = {
            one.name: SecondProvider(sources, one) for one in file.matches if one.provider.second
        }

    async def run(self) -> None:
        """Ask the providers until cancelled."""
        await asyncio.gather(*(one.run() for one in self._rounds.values()))

    def case(self, listed: Listed) -> Case:
        """Return a new case. Of its rule, only the end counts."""
        match = _match(listed)
        poll_ns = self._tables[match.table].poll_ns
        rule = Rule({}, None, 0, 0, match.deadline_ns)
        return Case(listed, rule, poll_ns=poll_ns, least_margin_ns=last_reading_ns(poll_ns))

    def keep(self, listed: Iterable[Listed]) -> None:
        """Forget the matches that are paid out."""
        ids = {one.plan.match.id for one in listed if one.plan.match}
        for rounds in self._rounds.values():
            rounds.keep(ids)

    async def verify(self, case: Case) -> None:
        """Raise MarketsFileError for a market that may be false, or DatabaseError."""
        try:
            await verify_listing(self._client, case.listed)
            await self._verify_in_catalogue(case)
        except ForeignMarketError as error:
            raise MarketsFileError(f"this scheduler may not have listed it: {error}") from error
        case.is_verified, case.failure, case.tries = True, "", 0

    async def _verify_in_catalogue(self, case: Case) -> None:
        if self._catalogue is None:
            return
        rules = await listed_rules(self._client.cluster_id, [case.listed], self._catalogue)
        case.is_real_match = bool(rules)
        if not rules:
            raise ForeignMarketError("the catalogue lacks it")

    async def confirm(self, case: Case) -> None:
        """Note that the provider has a match. Raises SourceFailedError if it does not."""
        await self._fixture(case)
        case.failure, case.tries = "", 0

    async def note_close(self, case: Case) -> None:
        """Count the wait for a result from the close, which is mostly before the deadline."""
        if terms := await self._client.queries.market_terms(case.listed.number):
            case.rule = replace(case.rule, end_ns=terms.closed_at_ns or case.rule.end_ns)

    async def find(
        self, case: Case, resolution: ResolutionRecord | None, clock: Callable[[], int]
    ) -> tuple[Finding, bool]:
        """Return the result, and whether it only says that the provider has dropped the match.

        Raises NotYetError or SourceFailedError.
        """
        repeats, case.repeats = case.repeats, 0
        match, fixture = _match(case.listed), await self._counting(case, clock)
        source, is_gone = self._tables[match.table].provider.name, False
        now_ns = clock()
        if fixture is not None and fixture.ends_before_start(now_ns) and now_ns < match.deadline_ns:
            raise NotYetError
        if fixture is not None and fixture.has_teams(match.teams):
            found = payout(match, fixture, now_ns)
            if found is None and fixture.doubt:
                raise SourceFailedError(fixture.doubt)
            if _is_disbelieved(case, fixture):
                raise SourceFailedError(
                    f"{source} shows match {match.id} as finished at 0:0, but the scheduler did "
                    "not close it: check that it was played, and decide it"
                )
            void = without_result(match, "").price
            if is_overdue(fixture, now_ns) and await self._was_played(case, resolution, void):
                raise SourceFailedError(f"{source} shows match {match.id} as not started again")
        elif fixture is not None and fixture.teams and fixture.status is Status.FINISHED:
            found = without_result(match, "another team has played the match")
        elif fixture is not None and fixture.status is Status.CANCELLED:
            found = payout(match, fixture, now_ns)
        else:
            found, is_gone = without_result(match, "the match was not played by the deadline"), True
            # The scheduler closes a market early when it sees an end, which resolvers may miss.
            was_missed = fixture is None and not resolution and case.rule.end_ns < match.deadline_ns
            if was_missed or await self._was_played(case, resolution, found.price):
                raise SourceFailedError(f"{source} no longer has the result of match {match.id}")
        if found is None or (is_gone and now_ns < match.deadline_ns):
            raise NotYetError
        if second := self._tables[match.table].provider.second:
            source = f"{source} and {second.name}"
            found = await self._confirmed(match, fixture, found, now_ns)
        is_disputed = resolution is not None and resolution.stage == ResolutionStage.DISPUTED
        if resolution and is_disputed and resolution.price == found.price:
            case.repeats = repeats + 1
            if case.repeats < REPEATS:  # It gets no new window, so one old copy could pay it.
                raise NotYetError
        return match_finding(source, (fixture or match).id, found), is_gone

    async def _counting(self, case: Case, clock: Callable[[], int]) -> Fixture | None:
        """Return the market's match or its make-up game. Raises NotYetError, SourceFailedError."""
        match, now_ns = _match(case.listed), clock()
        table = self._tables[match.table]
        # Both in one round, or the last reading before the payout would come too late.
        own, fresh = await asyncio.gather(self._fixture(case), self._fresh(match, case.make_up))
        if not may_be_replaced(table, own, clock()):
            return own
        since_ns = match.deadline_ns if now_ns >= match.deadline_ns else case.rule.end_ns
        listed = await self._lists[match.table].until(match.deadline_ns, since_ns)
        fixtures = listed | {one.id: one for one in (own, fresh) if one}
        follows_marks = await has_planned_rules(self._client, case.listed)
        search = partial(replacement, table, match, fixtures, clock(), follows_marks=follows_marks)
        make_up, unclear = search()
        if make_up is not None:
            make_up, unclear = search(listed=await self._meetings(case, make_up))
        if unclear is not None and unclear.fault:
            raise SourceFailedError(
                f"an entry that cannot be read may make up for match {match.id}: {unclear.fault}"
            )
        if unclear is not None:
            verb = "played" if unclear.starts_ns <= now_ns else "will play"
            raise SourceFailedError(
                f"{table.provider.name} has no result for match {match.id}, but the same teams "
                f"{verb} its match {unclear.id} at {at_text(unclear.starts_ns)}: check whether "
                "that is the make-up game, and decide the market"
            )
        case.make_up = make_up.id if make_up else ""
        # The lists may be some polls old. Only those from after the deadline show that none counts.
        if make_up is not fresh or now_ns < match.deadline_ns <= clock():
            raise NotYetError
        return make_up or own

    async def _meetings(self, case: Case, make_up: Fixture) -> list[Match]:
        """Return the teams' listed matches. That reads many markets, so only news repeats it."""
        match, news = _match(case.listed), (make_up.id, make_up.status)
        if case.meetings is None or case.meetings[0] != news:
            table = self._tables[match.table]
            case.meetings = news, await listed_meetings(self._client.queries, table, match)
        return case.meetings[1]

    async def _confirmed(
        self, match: Match, fixture: Fixture | None, found: Payout, now_ns: int
    ) -> Payout:
        """Return the payout with two providers. Raises NotYetError or SourceFailedError."""
        is_late = now_ns >= match.deadline_ns
        try:
            if fixture is not None and not (is_late and fixture.starts_ns > match.deadline_ns):
                second, line = self._seconds[match.table], match.line
                if line and fixture.teams and fixture.teams[0].digest != match.teams[0]:
                    line = line.swapped()
                listed = await second.as_listed(match, fixture)
                await second.confirm(listed, line, is_past_deadline=is_late)
        except ContradictionError, NotYetError:
            if now_ns < match.deadline_ns + self._tables[match.table].agree_within_ns:
                raise
            return without_result(match, "the two sources do not agree")
        return found

    async def _fresh(self, match: Match, name: str) -> Fixture | None:
        if not name:
            return None
        try:
            fixture = await self._rounds[match.table].fresh(name, match.deadline_ns)
        except SourceFailedError as error:
            raise NoAccessError(str(error)) from error
        if fixture is not None and fixture.fault:
            raise (NoAccessError if fixture.is_unlisted else SourceFailedError)(fixture.fault)
        return fixture

    async def _fixture(self, case: Case) -> Fixture | None:
        match = _match(case.listed)
        fixture = await self._fresh(match, match.id)
        if fixture is not None and fixture.has_teams(match.teams):
            case.is_real_match = True
            if not is_overdue(fixture, time.time_ns()):  # That may be an old copy.
                case.had_end = fixture.status in {Status.PLAYING, Status.FINISHED}
        if not case.is_real_match:
            source = self._tables[match.table].provider.name
            raise SourceFailedError(f"{source} has no match {match.id} with this market's teams")
        return fixture

    async def _was_played(self, case: Case, resolution: ResolutionRecord | None, void: int) -> bool:
        """Return whether this resolver has seen the match played, or anybody has its result."""
        if case.had_end:
            return True
        resolutions = [resolution]
        if case.listed.event.exclusive:  # The winner's market may be the only one with a result.
            queries = self._client.queries
            markets = await queries.markets(case.listed.event_number)
            resolutions = [await queries.resolution(one.number) for one in markets]
        prices = [each.price for one in resolutions if one for each in one.attestations]
        prices += [
            one.price for one in resolutions if one and one.stage != ResolutionStage.ATTESTING
        ]
        return any(abs(price - void) > 1 for price in prices)  # One third is rounded up.


def _is_disbelieved(case: Case, fixture: Fixture) -> bool:
    """Return whether a 0:0 has stayed open until its deadline, long after it was played."""
    deadline_ns = _match(case.listed).deadline_ns
    was_over = fixture.starts_ns + _LONGEST_MATCH_NS < deadline_ns
    return fixture.may_be_placeholder and was_over and case.rule.end_ns >= deadline_ns


def _match(listed: Listed) -> Match:
    assert listed.plan.match is not None
    return listed.plan.match
