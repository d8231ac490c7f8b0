"""Asks a provider for matches, with few requests: providers allow about ten in a minute."""

import asyncio
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import AsyncExitStack, contextmanager
from typing import Final

from quorumbook.cluster.markets.matches.addresses import DAY_NS, urls_around
from quorumbook.cluster.markets.matches.duplicates import by_id
from quorumbook.cluster.markets.matches.fixture import Fixture
from quorumbook.cluster.markets.matches.pairing import counterpart, not_paired
from quorumbook.cluster.markets.matches.provider import Provider
from quorumbook.cluster.markets.matches.table import Matches
from quorumbook.cluster.markets.model import HOUR_NS, EventPlan
from quorumbook.cluster.markets.resolvers.fixture_fields import read_fixtures
from quorumbook.cluster.markets.resolvers.list_entries import pages_of
from quorumbook.cluster.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.markets.resolvers.sources import Sources
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

IDS_AT_ONCE: Final = 50
_LOOK_BACK_NS: Final = 30 * DAY_NS
"""So long after its deadline, a match is still looked for in the lists of past days."""
_GATHER_SECONDS: Final = 0.5
"""So long the first who asks waits for others."""


async def coming_fixtures(sources: Sources, table: Matches) -> dict[str, Fixture]:
    """Return all pages of a provider's list, by ID. Raises SourceFailedError."""
    return await fixtures_around(sources, table.provider, time.time_ns(), table.ahead_ns)


async def fixtures_around(
    sources: Sources, provider: Provider, at_ns: int, ahead_ns: int
) -> dict[str, Fixture]:
    """Return the matches from a day before a time until `ahead_ns` after it."""
    return await _read_lists(sources, provider, urls_around(provider.list_url, at_ns, ahead_ns))


async def fixtures_by_id(
    sources: Sources,
    table: Matches,
    ids: Iterable[str],
    deadlines: Mapping[str, int] | None = None,
    current: Mapping[str, Fixture] | None = None,
) -> dict[str, Fixture]:
    """Return some matches, except those that the provider has deleted. Raises SourceFailedError.

    Only a filter by ID can show that. Without one, a match is looked for in the `current` list, and
    then on the days before its deadline. If it is not there either, it is returned as unlisted.
    """
    provider, wanted = table.provider, sorted(ids)
    found: dict[str, Fixture] = {}
    unsure = [] if provider.by_id_url else wanted
    size = min(IDS_AT_ONCE, provider.page_size or IDS_AT_ONCE)
    for start in range(0, len(wanted), size) if provider.by_id_url else ():
        asked = wanted[start : start + size]
        with _named(provider):
            document = await sources.document(provider.address_of(asked))
            answer = by_id(read_fixtures(document, provider, everywhere=True), provider.name)
        found |= {one: answer[one] for one in asked if one in answer}
        if answer.keys() - asked:  # It has ignored the IDs, or an entry has lost its ID.
            unsure += [one for one in asked if one not in answer]
    if unsure:
        listed = await coming_fixtures(sources, table) if current is None else current
        ends = [at for one, at in (deadlines or {}).items() if one in unsure and one not in listed]
        past = await _read_lists(sources, provider, _past_urls(table, ends), everywhere=True)
        for one in unsure:
            fault = f"{provider.name} no longer lists match {one}: decide it if it does not return"
            unlisted = Fixture(one, fault=fault, is_unlisted=True)
            found[one] = listed.get(one) or past.get(one, unlisted)
    return found


def _past_urls(table: Matches, deadlines: Iterable[int]) -> list[str]:
    """Return the lists of all past days on which matches with these deadlines would count.

    Each is as long as the current list, because providers refuse long ranges.
    """
    now_ns, url = time.time_ns(), table.provider.list_url
    step_ns = table.ahead_ns // HOUR_NS * HOUR_NS + DAY_NS
    steps = {
        step
        for deadline_ns in deadlines
        if deadline_ns > now_ns - _LOOK_BACK_NS
        for step in range(
            (deadline_ns - table.wait_ns - DAY_NS) // step_ns,
            min(deadline_ns, now_ns) // step_ns + 1,
        )
    }
    urls = {one for at in steps for one in urls_around(url, at * step_ns + DAY_NS, table.ahead_ns)}
    return sorted(urls.difference(urls_around(url, now_ns, table.ahead_ns)))


async def preview(tables: Iterable[Matches]) -> tuple[list[EventPlan], list[str]]:
    """Return the events that would be listed now, and notes. Raises MarketsFileError."""
    # The trials use this module's requests.
    from quorumbook.cluster.markets.resolvers.payout_trials import PayoutTrials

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


async def _read_lists(
    sources: Sources, provider: Provider, urls: list[str], *, everywhere: bool = False
) -> dict[str, Fixture]:
    with _named(provider):
        pages = [one async for one in pages_of(sources, provider, urls)]
        found = [
            one for page in pages for one in read_fixtures(page, provider, everywhere=everywhere)
        ]
    return by_id(found, provider.name)


@contextmanager
def _named(provider: Provider) -> Iterator[None]:
    """Put the provider's name before the text of a failure."""
    try:
        yield
    except SourceFailedError as error:
        raise type(error)(f"{provider.name} {error}") from error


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
            found = await fixtures_by_id(self._sources, self._table, ids, deadlines)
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
