"""Tells the maker until when it may quote in the markets of a match.

The maker asks the provider itself. So it also leaves while the scheduler is down, and a stolen
creator's key cannot keep it in a match that is over.
"""

import asyncio
import time
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.client import Client
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.false_matches import (
    ForeignMarketError,
    verify_listing,
)
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_requests import coming_fixtures
from quorumbook.cluster.services.markets.sports.line_settings import is_uncertain
from quorumbook.cluster.services.markets.sports.stale_answers import BelievedFixtures
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_POLLS_MISSED_MAX: Final = 5
_log = structlog.get_logger()


class MatchStarts:
    """The coming matches of each table."""

    def __init__(self, client: Client, sources: Sources, tables: tuple[Matches, ...]) -> None:
        """`run` does the reading."""
        self._client = client
        self._sources = sources
        self._tables = tables
        self._coming: dict[str, dict[str, Fixture]] = {one.name: {} for one in tables}
        self._answers = {one.name: BelievedFixtures() for one in tables}
        self._poll_at: dict[str, float] = {}
        self.troubles: Final[dict[str, str]] = {}
        """Why the maker has left all matches of a table."""

    async def run(self, changed: Callable[[str, set[str]], None]) -> None:
        """Read until cancelled. `changed` gets a table's name and the IDs that have news."""
        await asyncio.gather(*(self._watch(one, changed) for one in self._tables))

    async def start_of(self, listed: Listed) -> int:
        """Return when a match starts; 1 if the maker must stay out. Raises ClientError."""
        match = listed.plan.match
        assert match is not None
        fixture = self._coming[match.table].get(match.id)
        if fixture is None or not fixture.has_teams(match.teams):
            return 1
        if fixture.starts_ns >= match.deadline_ns:
            return 1
        provider = next(table.provider for table in self._tables if table.name == match.table)
        if match.line and not is_uncertain(match.line, fixture, provider):
            return 1
        try:
            await verify_listing(self._client, listed)
        except ForeignMarketError:
            return 1
        return fixture.starts_ns

    async def _watch(self, table: Matches, changed: Callable[[str, set[str]], None]) -> None:
        missed = 0
        while True:
            # Also after the maker has lost its connection, which starts this again.
            await asyncio.sleep(self._poll_at.get(table.name, 0) - time.monotonic())
            self._poll_at[table.name] = time.monotonic() + table.poll_ns / NANOSECONDS_PER_SECOND
            before = self._coming[table.name]
            try:
                found = await coming_fixtures(self._sources, table)
            except SourceFailedError as error:
                missed += 1
                if missed == 1:
                    _log.warning("maker_source_failed", reason=str(error))
                if missed >= _POLLS_MISSED_MAX or not before:
                    self._coming[table.name] = {}
                    self.troubles[table.name] = f"the list of {table.name}: {error}"
            else:
                self._coming[table.name] = self._upcoming(table, found)
                missed = 0
                self.troubles.pop(table.name, None)
            differences = before.items() ^ self._coming[table.name].items()
            changed(table.name, {name for name, _ in differences})

    def _upcoming(self, table: Matches, found: dict[str, Fixture]) -> dict[str, Fixture]:
        """Return the matches to quote in. The maker leaves at once, but no old copy recalls it."""
        answers, upcoming = self._answers[table.name], {}
        answers.take(found, time.time_ns())
        for name, new in found.items():
            believed = answers.believed.get(name, new)
            if new.status is believed.status is Status.UPCOMING:
                starts_ns = min(new.starts_ns, believed.starts_ns)
                upcoming[name] = (new if new.teams else believed)._replace(starts_ns=starts_ns)
        return upcoming
