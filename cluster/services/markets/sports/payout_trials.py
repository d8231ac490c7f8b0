"""Tries the requests that the payout of a match will need, before the match is sold."""

import time
from collections.abc import Collection, Mapping
from typing import Final

from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_requests import (
    IDS_AT_ONCE,
    fixtures_around,
    fixtures_by_id,
)
from quorumbook.cluster.services.markets.sports.table import Matches

_UNREADABLE_RESULTS: Final = 3
"""So many finished matches without one result show wrong settings. Fewer may be odd entries."""


class PayoutTrials:
    """Knows which coming matches of a table resolvers will find."""

    def __init__(self, sources: Sources, table: Matches) -> None:
        """Know of none yet."""
        self._sources, self._table = sources, table
        self.obstacles: dict[str, str] = {}
        """For each match that was tried, why it could not be paid; "" if it could."""
        self._has_past = False
        self._at_once = table.most

    async def run(self, ids: Collection[str], listed: Mapping[str, Fixture]) -> None:
        """Try the coming matches `ids` that have not passed. `listed` is the whole list."""
        if reason := _unreadable_results(listed.values()):
            self.obstacles = dict.fromkeys(ids, reason)
            return
        self.obstacles = {name: one for name, one in self.obstacles.items() if name in ids}
        new = [one for one in ids if one not in self.obstacles]
        asked = [*new, *(name for name, one in self.obstacles.items() if one)][: self._at_once]
        if not asked:
            return
        try:
            found = await self._ask(asked, listed)
            results = {one: _difference(listed[one], found.get(one)) for one in asked}
            self._at_once = min(max(IDS_AT_ONCE, self._table.most), 2 * self._at_once)
        except SourceFailedError as error:
            key = "`by_id`" if self._table.provider.by_id_url else "the list of past days"
            results = dict.fromkeys(asked, f"its payout needs {key}, where {error}")
            if type(error) is SourceFailedError:  # One ID may be refused. Halving finds it.
                self._at_once = max(1, len(asked) // 2)
        # Those that were just tried go to the end, so that each gets its turn.
        self.obstacles = {key: one for key, one in self.obstacles.items() if key not in results}
        self.obstacles |= results

    async def _ask(self, ids: list[str], listed: Mapping[str, Fixture]) -> Mapping[str, Fixture]:
        table = self._table
        if table.provider.by_id_url:
            return await fixtures_by_id(self._sources, table, ids, current=listed)
        if not self._has_past:
            past_ns = time.time_ns() - table.wait_ns
            await fixtures_around(self._sources, table.provider, past_ns, table.ahead_ns)
            self._has_past = True
        return listed


def _difference(listed: Fixture, found: Fixture | None) -> str:
    if found is None:
        return "`by_id` does not find it; leave that key out if the provider has no filter by ID"
    if found.fault:
        return f"in the answer of `by_id`, {found.fault}"
    is_same = {one.id for one in found.teams} == {one.id for one in listed.teams}
    return "" if is_same else "`by_id` shows it with other teams"


def _unreadable_results(fixtures: Collection[Fixture]) -> str:
    now_ns = time.time_ns()
    over = (one for one in fixtures if one.status is Status.FINISHED and one.starts_ns <= now_ns)
    reasons = list(filter(None, (one.fault or one.doubt for one in over)))
    if len(reasons) < _UNREADABLE_RESULTS or any(one.result for one in fixtures):
        return ""
    return f"no result in the list can be read; for example, {reasons[0]}"
