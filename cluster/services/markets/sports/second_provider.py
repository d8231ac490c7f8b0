"""Asks the second provider of a table: once in a poll for each day that has a match in question."""

import asyncio
import time
from itertools import product
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import Line
from quorumbook.cluster.runtime.catalogue.team_names import names_digest
from quorumbook.cluster.services.markets.model import HOUR_NS, Match
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    NoAccessError,
    NotYetError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_requests import fixtures_around
from quorumbook.cluster.services.markets.sports.pairing import counterpart, not_paired, spellings
from quorumbook.cluster.services.markets.sports.payouts import yes_wins
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_DAY_NS: Final = 24 * HOUR_NS


class SecondProvider:
    """Its methods raise SourceFailedError if the provider fails."""

    def __init__(self, sources: Sources, table: Matches) -> None:
        """Serve a table that has a second provider."""
        assert table.provider.second is not None
        self._sources, self._table = sources, table
        self._first, self._second = table.provider, table.provider.second
        self._kept_s = 0.9 * table.poll_ns / NANOSECONDS_PER_SECOND  # The next poll asks again.
        self._days: dict[int, tuple[float, list[Fixture] | str]] = {}
        """When each day was asked for, and its matches or the failure."""
        self._turn = asyncio.Lock()

    async def verify_listed(self, fixture: Fixture) -> None:
        """Raise ContradictionError if this provider could not confirm a match."""
        others = await self._around(fixture)
        if not counterpart(fixture, self._second, others):
            raise self._lack(fixture, others)

    def _lack(self, fixture: Fixture, others: list[Fixture]) -> ContradictionError:
        faults = [other.fault for other in others if other.fault]
        return ContradictionError("; ".join([not_paired(fixture, self._second), *faults[:1]]))

    async def as_listed(self, match: Match, fixture: Fixture) -> Fixture:
        """Return a result with the start by which to find it here. Raises ContradictionError.

        The first provider must not choose which teams, or which of their matches, confirm it.
        """
        if not fixture.result or not fixture.has_teams(match.teams):
            return fixture
        about = f"{self._first.name} shows match {match.id}"
        names = {one.digest: spellings(one.name, self._second) for one in fixture.teams}
        pairs = product(*(names[one] for one in match.teams))
        if match.names_digest and all(names_digest(*one) != match.names_digest for one in pairs):
            raise ContradictionError(
                f"{about} with other names than when it was listed; if a team is only spelled "
                'otherwise, add `names = { "listed name" = "new name" }` to the second provider'
            )
        listed = fixture._replace(starts_ns=match.deadline_ns - self._table.wait_ns)
        other = counterpart(listed, self._second, await self._around(listed), _DAY_NS // 2)
        if other is not None and other.status not in {Status.POSTPONED, Status.CANCELLED}:
            return listed
        # A match that is no longer at its time may have been brought forward.
        earliest_ns = listed.starts_ns - (_DAY_NS // 2 if other else self._table.ahead_ns)
        if fixture.starts_ns < earliest_ns:
            raise ContradictionError(f"{about} as played too long before its listed start")
        return fixture

    async def confirm(
        self, fixture: Fixture, line: Line | None = None, *, is_past_deadline: bool
    ) -> None:
        """Raise ContradictionError or NotYetError unless both have the same result, or none.

        Until the deadline, a match may still be played unless both have cancelled it. A `line` is
        for the teams in the order of `fixture`, and must have the same result too.
        """
        others = await self._around(fixture)
        other = counterpart(fixture, self._second, others)
        if other is None and not any(one.fault for one in others):
            # Only one of them may have moved a late start.
            other = counterpart(fixture, self._second, others, _DAY_NS // 2)
        if other is None:
            if fixture.result or not is_past_deadline:
                raise self._lack(fixture, others)
        elif other.ends_before_start(time.time_ns()):
            raise NotYetError
        elif other.doubt:
            raise ContradictionError(other.doubt)
        elif other.status in {Status.UPCOMING, Status.PLAYING}:
            raise NotYetError
        elif other.result != fixture.result or not (
            is_past_deadline or other.status is fixture.status
        ):
            raise ContradictionError(
                f"the sources differ on match {fixture.id}: {self._first.name} says "
                f"{fixture.result or fixture.status.value}, and {self._second.name} says "
                f"{other.result or other.status.value}"
            )
        elif line and other.for_lines.doubt:
            raise ContradictionError(other.for_lines.doubt)
        elif line and yes_wins(line, other.for_lines) != yes_wins(line, fixture.for_lines):
            raise ContradictionError(
                f"{self._first.name} and {self._second.name} differ on the {line.kind} of match "
                f"{fixture.id}"
            )

    async def _around(self, fixture: Fixture) -> list[Fixture]:
        day_ns = fixture.starts_ns // _DAY_NS * _DAY_NS
        async with self._turn:
            now = time.monotonic()
            self._days = {
                day: one for day, one in self._days.items() if now - one[0] < self._kept_s
            }
            if day_ns not in self._days:
                try:
                    listed = await fixtures_around(self._sources, self._second, day_ns, 2 * _DAY_NS)
                    self._days[day_ns] = now, list(listed.values())
                except SourceFailedError as error:
                    self._days[day_ns] = time.monotonic(), str(error)
            _, found = self._days[day_ns]
        if isinstance(found, str):
            raise NoAccessError(found)
        return found
