"""Asks a provider for its list of matches, or for certain ones."""

import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Final

from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.addresses import DAY_NS, urls_around
from quorumbook.cluster.services.markets.sports.duplicates import by_id
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.cluster.services.markets.sports.list_entries import pages_of
from quorumbook.cluster.services.markets.sports.provider import Provider
from quorumbook.cluster.services.markets.sports.table import Matches

IDS_AT_ONCE: Final = 50
_POLLS_AFTER_A_MISS: Final = 20
_LOOK_BACK_NS: Final = 30 * DAY_NS
"""So long after its deadline, a match is still looked for in the lists of past days."""


class PastDays:
    """Searches the lists of past days. That takes many requests, so it seldom repeats a failure."""

    def __init__(self) -> None:
        """Begin without a failed search."""
        self._missed: dict[str, tuple[float, Fixture]] = {}
        """For each match that was not found, when to search again, and what to say until then."""

    async def search(
        self, sources: Sources, table: Matches, deadlines: Mapping[str, int]
    ) -> dict[str, Fixture]:
        """Return the matches with these deadlines. A failure makes only them unlisted."""
        now, provider = time.monotonic(), table.provider
        self._missed = {name: one for name, one in self._missed.items() if now < one[0]}
        due = {name: at for name, at in deadlines.items() if name not in self._missed}
        found, failure = {}, ""
        try:
            found = await read_lists(
                sources, provider, _past_urls(table, due.values()), everywhere=True
            )
        except SourceFailedError as error:
            failure = str(error)
        again = now + _POLLS_AFTER_A_MISS * table.poll_ns / 1e9
        for name in due.keys() - found.keys():
            self._missed[name] = again, _unlisted(provider, name, failure)
        return found | {name: one for name, (_, one) in self._missed.items()}


async def coming_fixtures(sources: Sources, table: Matches) -> dict[str, Fixture]:
    """Return all pages of a provider's list, by ID. Raises SourceFailedError."""
    return await fixtures_around(sources, table.provider, time.time_ns(), table.ahead_ns)


async def fixtures_around(
    sources: Sources, provider: Provider, at_ns: int, ahead_ns: int
) -> dict[str, Fixture]:
    """Return the matches from a day before a time until `ahead_ns` after it."""
    return await read_lists(sources, provider, urls_around(provider.list_url, at_ns, ahead_ns))


async def fixtures_by_id(
    sources: Sources,
    table: Matches,
    ids: Iterable[str],
    deadlines: Mapping[str, int] | None = None,
    current: Mapping[str, Fixture] | None = None,
    past_days: PastDays | None = None,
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
        ends = {
            one: at for one, at in (deadlines or {}).items() if one in unsure and one not in listed
        }
        past = await (past_days or PastDays()).search(sources, table, ends)
        for one in unsure:
            found[one] = listed.get(one) or past.get(one) or _unlisted(provider, one)
    return found


def _unlisted(provider: Provider, name: str, failure: str = "") -> Fixture:
    reason = f"for past days, {failure}" if failure else "decide it if it does not return"
    fault = f"{provider.name} no longer lists match {name}: {reason}"
    return Fixture(name, fault=fault, is_unlisted=True)


def urls_until(table: Matches, deadline_ns: int) -> list[str]:
    """Return the current lists, and the past ones in which a match with this deadline may be."""
    current = urls_around(table.provider.list_url, time.time_ns(), table.ahead_ns)
    return [*_past_urls(table, [deadline_ns]), *current]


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


async def read_lists(
    sources: Sources, provider: Provider, urls: list[str], *, everywhere: bool = False
) -> dict[str, Fixture]:
    """Return the matches on all pages of some addresses. Raises SourceFailedError."""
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
