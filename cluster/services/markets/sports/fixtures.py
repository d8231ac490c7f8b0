"""Asks a provider for matches, with few requests: providers allow about ten in a minute."""

import asyncio
import time
from collections.abc import Iterable
from contextlib import AsyncExitStack
from typing import Final

from quorumbook.cluster.services.markets.model import EventPlan
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.fixture_requests import (
    IDS_AT_ONCE,
    PastDays,
    coming_fixtures,
    fixtures_around,
    fixtures_by_id,
)
from quorumbook.cluster.services.markets.sports.pairing import counterpart, not_paired
from quorumbook.cluster.services.markets.sports.payout_trials import PayoutTrials
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_GATHER_SECONDS: Final = 0.5
"""So long the first who asks waits for others."""


async def preview(tables: Iterable[Matches]) -> tuple[list[EventPlan], list[str]]:
    """Return the events that would be listed now, and notes. Raises MarketsFileError."""
    events: list[EventPlan] = []
    notes: list[str] = []
    async with AsyncExitStack() as ending:
        sources = Sources()
        ending.push_async_callback(sources.close)
        for table in tables:
            try:
                listed = await coming_fixtures(sources, table)
                second, now_ns = table.provider.second, time.time_ns()
                others = second and await fixtures_around(sources, second, now_ns, table.ahead_ns)
            except SourceFailedError as error:
                raise table.place.error("source", str(error)) from error
            coming: list[Fixture] = []
            found, trials = listed.values(), PayoutTrials(sources, table)
            await trials.run([one.id for one in table.coming(found, now_ns)], listed)
            for one in table.coming(found, now_ns):
                if obstacle := trials.obstacles.get(one.id):
                    notes.append(f"match {one.id}, {one.title}, is not listed: {obstacle}")
                elif second and not counterpart(one, second, (others or {}).values()):
                    notes.append(not_paired(one, second))
                elif len(coming) < table.most:
                    coming.append(one)
            events += map(table.event, coming)
            notes += filter(None, (one.fault or one.doubt for one in found))
            notes.append(
                f"{table.name}: {len(coming)} of {len(found)} matches would be listed; "
                f"{sum(not one.teams and not one.fault for one in found)} have no teams yet, and "
                f"{sum(bool(one.result) for one in found)} have a result"
            )
    return events, notes


class FixtureRounds:
    """Asks once in each poll, for all matches that somebody waits for.

    IDs that the provider has never confirmed get one request of their own in each round. So false
    markets neither use up its rate limit, nor make it refuse the request for real matches.
    """

    def __init__(self, sources: Sources, table: Matches) -> None:
        """`run` does the work."""
        self._sources = sources
        self._table = table
        self._waiting: dict[str, list[asyncio.Future[Fixture | None]]] = {}
        self._wanted = asyncio.Event()
        self._confirmed: set[str] = set()
        self._past_days = PastDays()
        self._deadlines: dict[str, int] = {}
        self._unconfirmed_at_once = IDS_AT_ONCE

    async def fresh(self, name: str, deadline_ns: int = 0) -> Fixture | None:
        """Return what the provider says after this call. Raises SourceFailedError."""
        future = asyncio.get_running_loop().create_future()
        self._waiting.setdefault(name, []).append(future)
        self._deadlines[name] = deadline_ns
        self._wanted.set()
        found: Fixture | None = await future
        return found

    def keep(self, ids: set[str]) -> None:
        """Forget all other matches."""
        self._confirmed &= ids

    async def run(self) -> None:
        """Answer until cancelled."""
        while True:
            await self._wanted.wait()
            await asyncio.sleep(_GATHER_SECONDS)
            began = time.monotonic()
            if not self._table.provider.by_id_url:  # No request has an ID, so one serves all.
                self._confirmed |= self._waiting.keys()
            new = [one for one in self._waiting if one not in self._confirmed]
            await self._ask([one for one in self._waiting if one in self._confirmed])
            if new:  # Those who have waited longest come first. Halving finds a refused ID.
                size = self._unconfirmed_at_once
                failure = await self._ask(new[:size])
                is_refused = type(failure) is SourceFailedError
                size = min(size, len(new)) // 2 if is_refused else 2 * size
                self._unconfirmed_at_once = max(1, min(IDS_AT_ONCE, size))
            if not self._waiting:
                self._wanted.clear()
            poll_s = self._table.poll_ns / NANOSECONDS_PER_SECOND
            await asyncio.sleep(began + poll_s - _GATHER_SECONDS - time.monotonic())

    async def _ask(self, ids: list[str]) -> SourceFailedError | None:
        waiting = {one: self._waiting.pop(one) for one in ids}
        deadlines = {one: self._deadlines.pop(one) for one in ids}
        found, failure = {}, None
        try:
            found = await fixtures_by_id(
                self._sources, self._table, ids, deadlines, past_days=self._past_days
            )
        except SourceFailedError as error:
            failure = error
        self._confirmed |= {name for name, one in found.items() if not one.is_unlisted}
        for name, futures in waiting.items():
            for future in (one for one in futures if not one.done()):
                if failure is None:
                    future.set_result(found.get(name))
                else:
                    future.set_exception(type(failure)(str(failure)))
        return failure
