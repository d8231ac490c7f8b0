"""Reads all lists in which a make-up game could be. That takes many requests, so it is rare."""

import asyncio
import time
from typing import Final

from quorumbook.cluster.services.markets.resolvers.reading import NoAccessError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.duplicates import by_id
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.fixture_requests import read_lists, urls_until
from quorumbook.cluster.services.markets.sports.table import Matches

_KEPT_POLLS: Final = 20


class PastLists:
    """Shares each answer among the matches of a table: a whole matchday may be postponed."""

    def __init__(self, sources: Sources, table: Matches) -> None:
        """Begin without an answer."""
        self._sources, self._table = sources, table
        self._answers: dict[str, tuple[int, list[Fixture]]] = {}
        """By address, when it was asked for, and its matches."""
        self._failure, self._failed_ns = "", 0
        self._turn = asyncio.Lock()

    async def until(self, deadline_ns: int, since_ns: int) -> dict[str, Fixture]:
        """Return the matches that could count for a deadline, as listed after `since_ns`.

        Raises NoAccessError.
        """
        async with self._turn:
            oldest_ns = time.time_ns() - _KEPT_POLLS * self._table.poll_ns
            self._answers = {url: one for url, one in self._answers.items() if one[0] > oldest_ns}
            found = []
            for url in urls_until(self._table, deadline_ns):
                if url not in self._answers or self._answers[url][0] < since_ns:
                    self._answers[url] = time.time_ns(), await self._read(url)
                found += self._answers[url][1]
        return by_id(found, self._table.provider.name)

    async def _read(self, url: str) -> list[Fixture]:
        if time.time_ns() >= self._failed_ns + self._table.poll_ns:
            try:
                listed = await read_lists(
                    self._sources, self._table.provider, [url], everywhere=True
                )
                return list(listed.values())
            except SourceFailedError as error:
                self._failure, self._failed_ns = str(error), time.time_ns()
        raise NoAccessError(f"in the search for a make-up game, {self._failure}")
