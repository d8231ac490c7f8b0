"""Lists the coming matches of one table, moves their starts, and closes them when they are over.

It keeps nothing that the cluster and the catalogue do not have, so it may be killed at any time.
"""

import asyncio
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

import structlog

from quorumbook.client import Client, RejectedError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects, own_entry, write_entry
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets import listing as steps
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.false_matches import has_planned_rules, listed_rules
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_requests import (
    PastDays,
    coming_fixtures,
    fixtures_by_id,
)
from quorumbook.cluster.services.markets.sports.left_out import (
    LeftOut,
    NotComingError,
    verify_coming,
)
from quorumbook.cluster.services.markets.sports.line_listing import ComingMatch, LineLister
from quorumbook.cluster.services.markets.sports.make_ups import (
    Replacement,
    SeparateGames,
    may_be_replaced,
    replacement,
)
from quorumbook.cluster.services.markets.sports.match_listing import (
    CLOSED_EARLY,
    SETTLED,
    MatchLister,
    as_described,
)
from quorumbook.cluster.services.markets.sports.match_scores import MatchScores
from quorumbook.cluster.services.markets.sports.match_times import follow_match
from quorumbook.cluster.services.markets.sports.payout_trials import PayoutTrials
from quorumbook.cluster.services.markets.sports.stale_answers import BelievedFixtures
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_RECHECK_SECONDS: Final = 60.0
_RETRY_SECONDS: Final = 5.0
_AT_ONCE: Final = 16
_OVERTAKEN: Final = (Code.MARKET_SWEEPING, Code.MARKET_STATE_INVALID)
"""The engine is busy with other starts, or the market has just closed."""
_log = structlog.get_logger()


@dataclass(slots=True)
class _Known:
    """What this process knows about the markets on a match's winner, or about one line."""

    markets: list[Listed]
    is_own: bool = False
    """Whether it has been checked, and has its texts."""
    is_complete: bool = False
    is_closed: bool = False
    follows_marks: bool = False
    """Whether its rules count a game that the provider marks as its make-up game."""
    followed: Fixture | None = None
    """The last fixture that the markets were brought in line with."""
    shown_start: str | None = None


class MatchScheduler:
    """Does the work of one table, a round at a time."""

    def __init__(
        self,
        table: Matches,
        file: MarketsFile,
        sources: Sources,
        catalogue: CatalogueAccess,
        describe: Callable[[Listing], None],
    ) -> None:
        """`describe` writes the texts of new markets; it blocks, and raises DatabaseError."""
        self.table: Final = table
        self._directory = Directory(replace(file, events=(), series=(), matches=(table,)))
        self._sources = sources
        self._catalogue = catalogue
        self._known: dict[str, _Known] = {}
        """By how messages name them, such as "event 7"."""
        self._fixtures: dict[str, Fixture] = {}
        self._answers = BelievedFixtures()
        self._separate = SeparateGames()
        self._left_out = LeftOut(table.name)
        self._lister = MatchLister(table, sources, self._answers, self._left_out, describe)
        self.lines: Final = LineLister(table, sources, self._lister)
        self._past_days = PastDays()
        self._trials = PayoutTrials(sources, table)
        self._scores = MatchScores(catalogue, table.poll_ns)
        self._read_ns = 0
        """When the last list that has arrived was asked for."""
        self._had_markets: set[str] = set()
        self._poll_at = 0.0
        self._done: dict[str, tuple[Fixture | None, float]] = {}
        """By such a name, or that of a new match: what was handled, and until when that holds."""
        self._troubles: dict[str, str] = {}
        self._source_trouble = ""
        self.trouble = "the scheduler is starting"
        """What was wrong in the last round."""

    @property
    def created(self) -> int:
        """The number of markets that this process has created."""
        return self._lister.created

    async def round(self, client: Client) -> None:
        """Do what is due. Raises ClientError."""
        await self._refresh(client)
        read_before_ns = self._read_ns
        if time.monotonic() >= self._poll_at:
            self._poll_at = time.monotonic() + self.table.poll_ns / NANOSECONDS_PER_SECOND
            await self._recognize(client)
            self._source_trouble = await self._read()
        # First those that trade: a late close costs traders money, and a late listing does not.
        await _some_at_once(
            self._try(key, self._fixture_of(known), partial(self._keep, client, known))
            for key, known in list(self._known.items())
        )
        if self._read_ns != read_before_ns:
            await self._publish_scores()
            await self._try_payouts()
        new = [] if self._source_trouble else self._new()
        await _some_at_once(
            self._try(f"match {one.id}", one, partial(self._lister.list_match, client, one))
            for one in new
        )
        self._note_trouble()

    async def list_lines(self, client: Client) -> None:
        """Give the matches on sale the lines that they lack. Raises ClientError."""
        due = {fixture.id for fixture in self.table.coming(self._fixtures.values(), time.time_ns())}
        coming = [
            ComingMatch(match, fixture)
            for known in self._winners()
            if known.is_complete and not known.is_closed and (match := _match(known)).id in due
            if (fixture := self._fixtures[match.id]).has_teams(match.teams)
            if fixture.starts_ns < match.deadline_ns
            if (self._answers.believed.get(match.id) or fixture).status is Status.UPCOMING
        ]
        await self.lines.round(client, coming, list(self._fixtures.values()))

    def _winners(self) -> list[_Known]:
        """Return what this scheduler has listed, apart from lines."""
        return [known for known in self._known.values() if known.is_own and not _match(known).line]

    async def _publish_scores(self) -> None:
        """Publish what the last answer says, unless it is not believed, such as an old copy."""
        own = {known.markets[0].event_number: _match(known) for known in self._winners()}
        counting = {_match(one).id: self._fixture_of(one) for one in self._known.values()}
        fresh = {
            name: one for name, one in counting.items() if one and one == self._fixtures.get(one.id)
        }
        await self._scores.publish(own, fresh, self._read_ns)

    async def _try_payouts(self) -> None:
        own = {_match(known).id for known in self._winners()}
        coming = self.table.coming(self._fixtures.values(), time.time_ns())
        await self._trials.run([one.id for one in coming if one.id not in own], self._fixtures)

    def _note_trouble(self) -> None:
        faults = [*(one.fault for one in self._fixtures.values()), *self._left_out.troubles()]
        obstacles = self._trials.obstacles.items()
        faults += [f"match {name} is not listed: {why}" for name, why in obstacles if why]
        found = list(filter(None, (self._source_trouble, *self._troubles.values(), *faults)))
        trouble = found[0] + f" (and {len(found) - 1} more)" * (len(found) > 1) if found else ""
        if trouble and trouble != self.trouble:
            _log.warning("scheduler_failed", subject=f"matches {self.table.name}", reason=trouble)
        self.trouble = trouble

    async def _refresh(self, client: Client) -> None:
        await self._directory.refresh(client.queries)
        groups: dict[str, list[Listed]] = defaultdict(list)
        for market in self._directory.listed.values():
            # Each line is checked alone, because a false one may stand beside true ones.
            is_line = market.plan.match and market.plan.match.line
            key = f"market {market.number}" if is_line else f"event {market.event_number}"
            groups[key].append(market)
        before, self._known = self._known, {}
        for key, markets in groups.items():
            if key in before and before[key].markets == markets:
                self._known[key] = before[key]
            else:
                self._known[key] = _Known(markets)
                self._done.pop(key, None)
        new = self._fixtures.keys() - {_match(known).id for known in self._winners()}
        current = self._known.keys() | {f"match {name}" for name in new}
        self._done = {key: one for key, one in self._done.items() if key in current}
        self._troubles = {key: one for key, one in self._troubles.items() if key in current}

    async def _recognize(self, client: Client) -> None:
        """Find the matches that an earlier process has listed."""
        others = [one for one in self._known.values() if not one.is_own]
        try:
            first = [one.markets[0] for one in others]
            rules = await listed_rules(client.cluster_id, first, self._catalogue)
        except DatabaseError:
            return  # `_keep` reports it, and still closes their markets.
        for one in others:
            one.is_own = one.markets[0].number in rules

    async def _read(self) -> str:
        """Ask the provider; return why that has failed, if so."""
        asked_ns = time.time_ns()
        try:
            self._fixtures = await coming_fixtures(self._sources, self.table)
        except SourceFailedError as error:
            return str(error)
        self._read_ns = asked_ns
        try:
            trading = (one for one in self._known.values() if one.is_own and not one.is_closed)
            # Matches drop out of the list when they are moved far, or have ended long ago.
            deadlines = {one.id: one.deadline_ns for one in map(_match, trading)}
            missing = deadlines.keys() - self._fixtures.keys()
            self._fixtures |= await fixtures_by_id(
                self._sources, self.table, missing, deadlines, self._fixtures, self._past_days
            )
        except SourceFailedError as error:
            return str(error)
        finally:
            self._answers.take(self._fixtures, time.time_ns())
            kept = {*self._answers.believed, *(_match(one).id for one in self._known.values())}
            self._separate.take(self._fixtures, kept, time.time_ns())
        self._left_out.keep(self._fixtures)
        self._had_markets &= self._fixtures.keys()
        return ""

    def _fixture_of(self, known: _Known) -> Fixture | None:
        """Return what the markets follow. A game that may be the make-up game ends trading."""
        name = _match(known).id
        make_up, unclear = self._replacement(known)
        if unclear is not None:
            return Fixture(name, Status.FINISHED)
        return make_up or self._answers.believed.get(name)

    def _replacement(self, known: _Known) -> Replacement:
        match, believed, now_ns = _match(known), self._answers.believed, time.time_ns()
        own = believed.get(match.id)
        # Without a believed entry, it may also be false, or this process may have just started.
        is_deleted = known.is_own and self._read_ns and not _is_listed(self._fixtures.get(match.id))
        if not (may_be_replaced(self.table, own, now_ns) if own else is_deleted):
            return Replacement()
        return replacement(
            self.table,
            match,
            believed,
            now_ns,
            follows_marks=known.follows_marks,
            separate=self._separate.beside(match.id),
            listed=[_match(winner) for winner in self._winners()],
        )

    def _new(self) -> list[Fixture]:
        """Return the matches to list, the earliest first."""
        own = {_match(known).id: known for known in self._winners()}
        now_ns = time.time_ns()
        self._had_markets |= own.keys()
        for fixture in self._fixtures.values():
            try:
                if fixture.id not in self._had_markets:
                    verify_coming(fixture, now_ns)
            except NotComingError as error:
                self._left_out.say(fixture, str(error))
        for one in self.table.coming(self._answers.believed.values(), now_ns):
            if one.id in own and own[one.id].is_closed:
                self._left_out.say(one, CLOSED_EARLY, alerts=True)
        unpaid = {_match(known).id for known in self._known.values() if known.is_own}
        new, room = [], self.table.most - len(unpaid)
        for one in self.table.coming(self._fixtures.values(), now_ns):
            if obstacle := self._trials.obstacles.get(one.id):
                self._left_out.say(one, obstacle)
            elif one.id not in own and room > 0:
                new += [one] if one.id in self._trials.obstacles else []  # Else it is tried next.
                room -= not self._left_out.is_refused(one.id)
            elif one.id not in own:
                self._left_out.say(one, f"`most` allows only {self.table.most} unpaid matches")
        return new

    async def _try(
        self, key: str, fixture: Fixture | None, work: Callable[[], Awaitable[None]]
    ) -> None:
        """Do the work for one match if it has news or is due. Its failure delays no other."""
        last, until = self._done.get(key, (None, 0.0))
        if last == fixture and time.monotonic() < until:
            return
        seconds, reason = _RETRY_SECONDS, ""
        try:
            await work()
            seconds = _RECHECK_SECONDS
        except NotYetError:
            pass
        except RejectedError as error:
            seconds, reason = (0, "") if error.code in _OVERTAKEN else (seconds, advised(error))
        except (DeploymentError, DatabaseError, SourceFailedError) as error:
            reason = str(error)
        self._done[key] = fixture, time.monotonic() + seconds
        self._troubles[key] = reason and f"{key}: {reason}"

    async def _keep(self, client: Client, known: _Known) -> None:
        """Bring the markets of a match in line with its fixture."""
        records = await client.queries.markets(known.markets[0].event_number)
        if _match(known).line:
            records = [record for record in records if record.number == known.markets[0].number]
        if records[0].state in SETTLED:  # The others are paid with it, or are false.
            for one in known.markets:
                self._directory.forget(one.number)
            return
        known.is_closed = all(one.state in {MarketState.CLOSED, *SETTLED} for one in records)
        if known.is_closed:
            return
        if known.is_own and not known.is_complete:
            first = known.markets[0]
            listing = await steps.survey(client, first.event)
            if listing.unfinished:  # A complete market must close even without the database.
                listing.plan = await as_described(
                    self.table, client.cluster_id, first, self._catalogue
                )
            await steps.finish(client, listing)
            known.is_complete = True
        known.follows_marks = await has_planned_rules(client, known.markets[0])
        match, fixture = _match(known), self._fixture_of(known)
        unclear = self._replacement(known).unclear
        if unclear is not None and fixture != known.followed:
            _log.warning("make_up_game_unclear", name=match.event_name, other=unclear.id)
        if fixture is not None:
            moved = [
                await follow_match(client, one.number, match, fixture, known.followed)
                for one in known.markets
            ]
            if any(moved):
                _log.info(
                    "match_followed", name=known.markets[0].event.name, status=fixture.status.value
                )
            known.followed = fixture
        if not known.is_own:
            known.is_own = bool(
                await listed_rules(client.cluster_id, known.markets, self._catalogue)
            )
        if known.is_own and fixture is not None and unclear is None:
            await asyncio.to_thread(self._show_start, client.cluster_id, known, fixture)
        elif not known.is_own and any(one.state != MarketState.CREATED for one in records):
            raise DeploymentError("it IS OPEN, and this scheduler has not listed it, so halt it")

    def _show_start(self, cluster_id: bytes, known: _Known, fixture: Fixture) -> None:
        """Keep the start in the catalogue, because the engine deletes it once it has passed."""
        start = "" if fixture.status is Status.POSTPONED else str(fixture.starts_ns or "")
        if start == known.shown_start:
            return
        events = {one.event_number: one.event_record for one in known.markets}
        subjects = Subjects(cluster_id, events, {one.number: one.record for one in known.markets})
        with self._catalogue.writing() as transaction:
            for number in subjects.markets:
                entry = own_entry(transaction, Kind.MARKET, number, subjects)
                if entry and entry["game_start"] != start:
                    write_entry(transaction, Kind.MARKET, number, {"game_start": start}, subjects)
        known.shown_start = start


def _match(known: _Known) -> Match:
    match = known.markets[0].plan.match
    assert match is not None
    return match


def _is_listed(fixture: Fixture | None) -> bool:
    return fixture is not None and not fixture.is_unlisted


async def _some_at_once(work: Iterable[Awaitable[None]]) -> None:
    waiting = iter(work)

    async def worker() -> None:
        for one in waiting:
            await one

    # All end before an error is raised: none may send commands during the next round.
    for error in await asyncio.gather(*(worker() for _ in range(_AT_ONCE)), return_exceptions=True):
        if error is not None:
            raise error
