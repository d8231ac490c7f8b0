"""Filters and sorts events and markets for Polymarket's Gamma API."""

import asyncio
import time
from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import UTC, datetime
from functools import cached_property
from typing import Final, NamedTuple
from zlib import crc32

from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.client.search_words import fold, words_of
from quorumbook.cluster.web.catalogue import Kind
from quorumbook.cluster.web.http.problems import invalid
from quorumbook.cluster.web.polymarket.cursors import read_numbers
from quorumbook.cluster.web.polymarket.gamma_queries import (
    ABSENT,
    EventsQuery,
    ListQuery,
    MarketsQuery,
    Range,
)
from quorumbook.cluster.web.polymarket.identifiers import read_condition, read_token, split_names
from quorumbook.cluster.web.polymarket.markets import OVER, SETTLED, SHARE
from quorumbook.cluster.web.services import Services
from quorumbook.cluster.web.venue.names import is_named
from quorumbook.cluster.web.venue.past import DAY_NS
from quorumbook.cluster.web.views.about import About
from quorumbook.cluster.web.views.market_details import Details
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_ROWS_AT_ONCE: Final = 100
_NEVER: Final = 1 << 62
_STAGES: Final[dict[int, str]] = {
    ResolutionStage.PROPOSED: "proposed",
    ResolutionStage.DISPUTED: "disputed",
}


class Tag(NamedTuple):
    """A category. Clients expect a number as its ID, so that is derived from the slug."""

    id: str
    label: str
    slug: str

    @classmethod
    def of(cls, category: str) -> "Tag":
        """Return the tag of a category."""
        letters = "".join(one if one.isascii() and one.isalnum() else " " for one in category)
        slug = "-".join(letters.lower().split())
        number = str(crc32((slug or category).encode()) >> 1)
        return cls(number, category, slug or number)


class Row:
    """An event or a market, with what lists filter and sort by."""

    def __init__(self, services: Services, record: EventRecord | MarketRecord) -> None:
        """Use what the process knows without a query. Times need `load_details`."""
        self._services = services
        self.record: Final = record
        self.number: Final = record.number
        is_event = isinstance(record, EventRecord)
        self.kind: Final = Kind.EVENT if is_event else Kind.MARKET
        self.markets: Final = (
            services.markets.of_event.get(record.number, []) if is_event else [record.number]
        )
        self.details: list[Details] = []
        self.day_lots: int | None = None
        """Known only if the list is sorted by it."""

    async def load_details(self) -> None:
        """Read times and proposed results. Raises ClientError."""
        self.details = await asyncio.gather(*map(self._services.markets.details, self.markets))

    @cached_property
    def about(self) -> About:
        """Return its texts."""
        return self._services.catalogue.about(self.kind, self.number, self.record.name)

    @cached_property
    def event(self) -> "Row | None":
        """Return the event of a market."""
        if isinstance(self.record, EventRecord):
            return None
        found = self._services.markets.events.get(self.record.event)
        return None if found is None else Row(self._services, found)

    @cached_property
    def tags(self) -> list[Tag]:
        """Return its category, and that of a market's event."""
        names = [self.about.category, self.event.about.category if self.event else ""]
        return list({Tag.of(one).id: Tag.of(one) for one in names if one}.values())

    @cached_property
    def states(self) -> list[int]:
        """Return the newest states of its markets."""
        known = self._services.markets
        return [(known.tickers.get(one) or known.markets[one]).state for one in self.markets]

    @property
    def is_active(self) -> bool:
        """Return whether it has opened. As at Polymarket, it stays active when it closes."""
        return any(one != MarketState.CREATED for one in self.states)

    @property
    def is_closed(self) -> bool:
        """Return whether trading has ended for good."""
        return bool(self.states) and all(one in OVER for one in self.states)

    @property
    def lots(self) -> int:
        """Return the volume."""
        known = self._services.markets
        return sum((known.tickers.get(one) or known.markets[one]).volume for one in self.markets)

    @property
    def liquidity(self) -> int:
        """Return the money in the best bids for YES and for NO, in millionths."""
        tickers = self._services.markets.tickers
        found = (tickers[one] for one in self.markets if one in tickers)
        return sum(one.bid * one.bid_lots + (PRICE_SCALE - one.ask) * one.ask_lots for one in found)

    @property
    def opens_at_ns(self) -> int:
        """Return the first scheduled opening; 0 for none."""
        return min(self._times("opens_at_ns"), default=0)

    @property
    def closes_at_ns(self) -> int:
        """Return the last close; 0 for none."""
        return max(self._times("closes_at_ns"), default=0)

    @property
    def starts_at_ns(self) -> int:
        """Return when the game starts; 0 for none."""
        known, about = self._services.markets.markets, self._services.catalogue.about
        planned = (about(Kind.MARKET, one, known[one].name).game_start_ns for one in self.markets)
        times = list(self._times("starts_at_ns")) or filter(None, planned)
        return min(times, default=0)

    @property
    def resolution_status(self) -> str:
        """Return how far the result of a market is."""
        if self.states[0] in SETTLED:
            return "resolved"
        resolution = self.details[0].resolution
        return _STAGES.get(resolution.stage, "") if resolution else ""

    def has_words(self, text: str) -> bool:
        """Return whether its texts and the names of its markets have all these words."""
        known, title = self._services.markets.markets, self._services.catalogue.title
        names = [title(known[one]) for one in self.markets]
        own = " ".join([self.about.title, self.about.category, self.about.description, *names])
        return all(map(fold(own).__contains__, words_of(text)))

    def _times(self, name: str) -> Iterable[int]:
        return filter(None, (getattr(one.times, name) for one in self.details if one.times))


_KEYS: Final[dict[str, Callable[[Row], int]]] = {
    **dict.fromkeys(("id", "createdat", "creationdate"), lambda one: one.number),
    **dict.fromkeys(("volume", "volumenum", "volumeclob"), lambda one: one.lots),
    **dict.fromkeys(("liquidity", "liquiditynum", "liquidityclob"), lambda one: one.liquidity),
    "volume24hr": lambda one: one.day_lots or 0,
    "startdate": lambda one: one.opens_at_ns,
    "enddate": lambda one: one.closes_at_ns or _NEVER,
}
"""Clients write these names in camel case or with underscores."""


class Order(NamedTuple):
    """The fields that a list is sorted by. The ID decides between equal rows."""

    fields: tuple[str, ...]
    ascending: bool

    @classmethod
    def of(cls, text: str, *, ascending: bool) -> "Order":
        """Read field names with commas. Raises Problem."""
        fields = tuple(dict.fromkeys(one.replace("_", "").lower() for one in split_names([text])))
        if not set(fields) <= _KEYS.keys():
            names = "id, createdAt, volume, volume24hr, liquidity, startDate or endDate"
            raise invalid("order", f"lists are sorted by {names}")
        return cls(fields, ascending)

    def key(self, row: Row) -> tuple[int, ...]:
        """Return the place of a row."""
        return (*(_KEYS[one](row) for one in self.fields), row.number)

    async def sort(self, services: Services, rows: Sequence[Row], cursor: str = "") -> list[Row]:
        """Return the rows after a cursor in this order. Raises Problem, ClientError."""
        if {"startdate", "enddate"} & set(self.fields):
            await load_details(rows)
        if "volume24hr" in self.fields:
            since_ns = time.time_ns() - DAY_NS
            found = await services.past.ask_if_recorded(
                lambda past: past.markets(since_ns=since_ns)
            )
            if found is None:
                raise invalid("order", "volume24hr needs a history, and this exchange has none")
            lots = {one.market: one.lots for one in found}
            for row in rows:
                row.day_lots = sum(lots.get(one, 0) for one in row.markets)
        if last := read_numbers(cursor, len(self.fields) + 1):
            rows = [
                one
                for one in rows
                if (self.key(one) > last if self.ascending else self.key(one) < last)
            ]
        return sorted(rows, key=self.key, reverse=not self.ascending)


async def load_details(rows: Sequence[Row]) -> None:
    """Read the details of rows that have none yet. Raises ClientError."""
    wanted = [one for one in rows if not one.details]
    for begin in range(0, len(wanted), _ROWS_AT_ONCE):
        await asyncio.gather(*(one.load_details() for one in wanted[begin : begin + _ROWS_AT_ONCE]))


def find_row(services: Services, kind: Kind, name: str) -> Row | None:
    """Return the event or market with this ID or slug."""
    records = services.markets.events if kind is Kind.EVENT else services.markets.markets
    record = records.get(services.catalogue.number(kind, name))
    if record is None or not is_named(services.catalogue, kind, record, name):
        return None
    return Row(services, record)


async def find_events(services: Services, query: EventsQuery) -> list[Row]:
    """Return the events that pass all filters. Raises Problem, ClientError."""
    await _load(services, Kind.EVENT, query)
    records, named = services.markets.events, _named(services, Kind.EVENT, query)
    rows = [Row(services, records[one]) for one in _chosen(records, named)]
    if query.active is None and query.closed is not True and not named:
        rows = [one for one in rows if one.is_active]
    title = query.title_search.casefold()
    rows = [one for one in rows if title in one.about.title.casefold()]
    ranges = ((query.volume_min, query.volume_max), (query.liquidity_min, query.liquidity_max))
    return await _filter(rows, query, *ranges, is_lookup=bool(named))


async def find_markets(services: Services, query: MarketsQuery) -> list[Row]:
    """Return the markets that pass all filters. Raises Problem, ClientError."""
    await _load(services, Kind.MARKET, query)
    records, named = services.markets.markets, _named(services, Kind.MARKET, query)
    for conditions in (query.condition_ids, query.question_ids):
        if conditions:
            named.append(set(map(read_condition, split_names(conditions))))
    if query.clob_token_ids:
        tokens = split_names(query.clob_token_ids)
        named.append({read_token(services.key, one).market for one in tokens})
    await services.load(Kind.MARKET, set().union(*named))
    rows = await _filter(
        [Row(services, records[one]) for one in _chosen(records, named)],
        query,
        (query.volume_num_min, query.volume_num_max),
        (query.liquidity_num_min, query.liquidity_num_max),
        is_lookup=bool(named),
    )
    if not query.uma_resolution_status:
        return rows
    await load_details(rows)
    return [one for one in rows if one.resolution_status == query.uma_resolution_status]


def has_tag(row: Row, name: str) -> bool:
    """Return whether a row has the tag with this ID or slug."""
    return any(name.lower() in {one.id, one.slug} for one in row.tags)


async def _load(services: Services, kind: Kind, query: ListQuery) -> None:
    """Hold the archived events or markets that a query names, or the newest if it wants any."""
    await services.fresh()
    if names := split_names((*query.id, *query.slug)):
        await services.load(kind, [services.catalogue.number(kind, one) for one in names])
    elif query.closed:
        await services.load_recent()


def _chosen(held: Collection[int], named: list[set[int]]) -> Iterable[int]:
    """Return the numbers that all filters by name allow, without a look at the others."""
    return [one for one in set.intersection(*named) if one in held] if named else held


def _named(services: Services, kind: Kind, query: ListQuery) -> list[set[int]]:
    """Return the numbers that `id` allows, and those that `slug` allows."""
    return [
        {row.number for one in split_names(names) if (row := find_row(services, kind, one))}
        for names in (query.id, query.slug)
        if names
    ]


async def _filter(
    rows: list[Row], query: ListQuery, volume: Range, liquidity: Range, *, is_lookup: bool
) -> list[Row]:
    """Apply the filters of both lists. Only a lookup by name finds closed rows unasked."""
    periods = {
        name: (_read_time(query, f"{field}_min"), _read_time(query, f"{field}_max"))
        for name, field in (
            ("opens_at_ns", "start_date"),
            ("closes_at_ns", "end_date"),
            ("starts_at_ns", "start_time"),
        )
    }
    if "v1" not in query.version or any(getattr(query, one) for one in ABSENT):
        return []
    closed = False if query.closed is None and not is_lookup else query.closed
    # ccxt asks for closed events with `active=false&closed=true`.
    active = None if query.closed and not query.active else query.active
    rows = [
        one
        for one in rows
        if closed in {None, one.is_closed}
        and active in {None, one.is_active}
        and _is_within(one.lots / SHARE, volume)
        and _is_within(one.liquidity / (SHARE * PRICE_SCALE), liquidity)
        and _passes_tags(one, query)
    ]
    for name, period in periods.items():
        if period != (None, None):
            await load_details(rows)
            seconds = ((one, getattr(one, name) // NANOSECONDS_PER_SECOND) for one in rows)
            rows = [one for one, at in seconds if at and _is_within(at, period)]
    return rows


def _passes_tags(row: Row, query: ListQuery) -> bool:
    wanted = [has_tag(row, one) for one in query.tag_id]
    return (
        (not wanted or (all(wanted) if query.tag_match == "all" else any(wanted)))
        and (not query.tag_slug or has_tag(row, query.tag_slug))
        and not any(has_tag(row, one) for one in query.exclude_tag_id)
    )


def _is_within(value: float, bounds: Range) -> bool:
    low, high = bounds
    return (low is None or low <= value) and (high is None or value <= high)


def _read_time(query: ListQuery, field: str) -> float | None:
    """Return a time in seconds; one without a zone is in UTC. Raises Problem."""
    text = getattr(query, field)
    if not text:
        return None
    try:
        moment = datetime.fromisoformat(text)
        return (moment if moment.tzinfo else moment.replace(tzinfo=UTC)).timestamp()
    except (ValueError, OverflowError) as error:
        raise invalid(field, "a time is written like 2027-01-31T12:00:00Z") from error
