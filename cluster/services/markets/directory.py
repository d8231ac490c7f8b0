"""Finds the numbers of a file's markets in a running cluster."""

from typing import Final, NamedTuple

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.identified_rows import row_of_key
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.node.domain.terms import MarketState

_SETTLED: Final = (MarketState.RESOLVED, MarketState.VOIDED)
_SINGLY_MAX: Final = 100
"""More new markets than this are read as one list."""


class Listed(NamedTuple):
    """A market of the file that exists."""

    number: int
    event_number: int
    plan: MarketPlan
    event: EventPlan
    record: MarketRecord
    """As it was when the market was found."""
    event_record: EventRecord


class Directory:
    """The markets of a file's rows, series and matches that were not settled when read.

    An event of staff never counts, whatever its name. Otherwise staff could get the file's
    liquidity for a market that they decide.
    """

    def __init__(self, file: MarketsFile) -> None:
        """Start empty; `refresh` reads."""
        self.listed: Final[dict[int, Listed]] = {}
        self._rows: dict[tuple[str, str], list[tuple[MarketPlan, EventPlan]]] = {}
        for event in file.events:
            for market in event.markets:
                names = name_key(event.name), name_key(market.name)
                self._rows.setdefault(names, []).append((market, event))
        self._series = {one.name: one for one in file.series}
        self._matches = {one.name: one for one in file.matches}
        self._newest: MarketRecord | None = None

    async def refresh(self, queries: Queries) -> None:
        """Add the markets that were created since the last call. Raises ClientError."""
        if self._newest is None or not _is_same(
            self._newest, await queries.market(self._newest.number)
        ):
            await self._read_all(queries)  # After a restore, numbers go to other markets.
            return
        new: list[tuple[MarketRecord, EventRecord]] = []
        while market := await queries.market(self._newest.number + len(new) + 1):
            if len(new) == _SINGLY_MAX:
                await self._read_all(queries)
                return
            if (event := await queries.event(market.event)) is None:
                break
            new.append((market, event))
        of_staff = await queries.staff_events() if new else ()
        for market, event in new:
            if event.number not in of_staff and (found := await self._find(queries, market, event)):
                self.listed[market.number] = found
            self._newest = market

    def forget(self, number: int) -> None:
        """Drop a market that is settled."""
        self.listed.pop(number, None)

    async def _read_all(self, queries: Queries) -> None:
        count = (await queries.treasury()).markets
        newest = await queries.market(count) if count else None
        markets = await queries.markets(archived=False)
        events = {one.number: one for one in await queries.events(archived=False)}
        of_staff = await queries.staff_events()
        found = [
            await self._find(queries, market, events[market.event])
            for market in markets
            if market.event in events and market.event not in of_staff
        ]
        self.listed.clear()
        self.listed.update({one.number: one for one in found if one})
        self._newest = newest

    async def _find(
        self, queries: Queries, market: MarketRecord, record: EventRecord
    ) -> Listed | None:
        if market.state in _SETTLED:
            return None
        rows = self._rows.get((name_key(record.name), name_key(market.name)), [])
        found = rows[0] if rows else None
        if any(plan.external_id or event.external_id for plan, event in rows):
            terms = await queries.market_terms(market.number)
            found = row_of_key(rows, terms.key if terms else 0)
        for templates in (self._series, self._matches):
            template = None if found else templates.get(record.name.partition(" ")[0])
            if template and (event := template.event_named(record.name, market.name)):
                found = next(one for one in event.markets if one.name == market.name), event
        return Listed(market.number, market.event, *found, market, record) if found else None


def _is_same(known: MarketRecord, found: MarketRecord | None) -> bool:
    return found is not None and (found.event, found.name) == (known.event, known.name)
