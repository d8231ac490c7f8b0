"""Operations that everybody may call: events, markets, prices."""

import asyncio
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.history.paging import cursor_of
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.web.catalogue import Kind
from quorumbook.cluster.web.http.lists import LIMIT_DEFAULT, LIMIT_MAX, Page, PageQuery
from quorumbook.cluster.web.http.operations import Call, Operations
from quorumbook.cluster.web.http.problems import not_found
from quorumbook.cluster.web.services import Services
from quorumbook.cluster.web.views.amounts import money_text
from quorumbook.cluster.web.views.market_views import (
    SHAPES,
    Book,
    EventView,
    Known,
    MarketView,
    Trade,
    event_view,
    market_view,
    past_trade,
    state_name,
)
from quorumbook.cluster.web.views.order_views import Number
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import FeeShape, MarketState

operations: Final = Operations("Markets")
CLOSING_MAX: Final = 500
"""Of so many events, those with the most volume, the times are asked for."""
IN_ARCHIVE: Final = 1 << 32
"""A cursor from here on is this plus the number of the last archived event."""
ARCHIVE_SEARCHED: Final = 500
"""Archived events or markets that one request with a filter looks at."""
_NUMBER_MAX: Final = (1 << 31) - 1
_OPEN: Final = frozenset(
    {MarketState.OPEN, MarketState.AUCTION, MarketState.UNCROSSING, MarketState.HALTED}
)
_OVER: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})


class EventsQuery(PageQuery, frozen=True):
    """Which events. `search` looks for all its words in names, descriptions and categories."""

    search: str = ""
    category: str = ""
    series: str = ""
    state: Literal["open", "over", "all"] = "open"
    sort: Literal["volume", "closing", "new"] = "volume"


class MarketsQuery(PageQuery, frozen=True):
    """Markets of all events, of one, or those whose numbers are in `ids`, with commas."""

    event: Number | None = None
    state: str = ""
    ids: Annotated[str, Meta(pattern="^([0-9]{1,10}(,[0-9]{1,10}){0,499})?$")] = ""


class TradesQuery(msgspec.Struct, frozen=True):
    """Which page of the trades."""

    cursor: Annotated[str, Meta(pattern="^[0-9-]*$", max_length=100)] = ""
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


class DepthQuery(msgspec.Struct, frozen=True):
    """How many levels of each side."""

    depth: Annotated[int, Meta(ge=1, le=2_000)] = 50


class Category(msgspec.Struct, frozen=True):
    """A category, and how many events it has."""

    name: str
    events: int


class Schedule(msgspec.Struct, frozen=True):
    """A fee schedule. `cap` is the most that an order pays; makers get a share of the fee."""

    id: int
    shape: str
    taker_bps: int
    maker_bps: int
    rebate_bps: int
    cap: str | None


class Schedules(msgspec.Struct, frozen=True):
    """All fee schedules."""

    data: list[Schedule]


class Categories(msgspec.Struct, frozen=True):
    """All categories."""

    data: list[Category]


class Limits(msgspec.Struct, frozen=True):
    """What the exchange allows, and how many requests this server takes from one caller."""

    exchange: dict[str, int]
    requests: dict[str, float]


@operations.get("/v1/events")
async def list_events(call: Call, query: EventsQuery) -> Page[EventView]:
    """List events with their markets.

    Archived events follow the others, the newest first. A page of them can be short or empty
    although there are more: go on until `next_cursor` is null.
    """
    services = call.services
    await services.fresh()
    words = query.search.casefold().split()
    if query.cursor is not None and query.cursor >= IN_ARCHIVE:
        return await _archived_events(services, query, [], query.cursor - IN_ARCHIVE)
    current = services.markets.lists.current_events()
    found = [event for event in current if _matches(services, event, query, words)]
    found.sort(key=lambda one: (-_volume(services, one.number), -one.number))
    if query.sort == "new":
        found.sort(key=lambda one: -one.number)
    elif query.sort == "closing":
        found = found[:CLOSING_MAX]
        closing = {one.number: await services.markets.closing_at(one.number) for one in found}
        found.sort(key=lambda one: closing[one.number])
    begin = query.cursor or 0
    wanted = found[begin : begin + query.limit]
    end = begin + len(wanted)
    if query.state != "open" and end >= len(found):
        return await _archived_events(services, query, wanted, 0)
    return Page(
        list(await asyncio.gather(*(show_event(services, one) for one in wanted))),
        str(end) if end < len(found) else None,
    )


async def _archived_events(
    services: Services, query: EventsQuery, page: list[EventRecord], before: int
) -> Page[EventView]:
    """Fill a page with the archived events below a number, or with 0 the newest."""
    words, room = query.search.casefold().split(), query.limit - len(page)
    asked = ARCHIVE_SEARCHED if words or query.category or query.series else room
    archived = await services.markets.archived_events(min(before, _NUMBER_MAX), asked + 1)
    await services.fresh()
    has_more, shown = False, {one.number for one in page}
    for place, event in enumerate(archived):
        if place == asked or len(page) == query.limit:
            has_more = True
            break
        before = event.number
        if event.number not in shown and _matches(services, event, query, words):
            page.append(event)
    views = await asyncio.gather(*(show_event(services, one) for one in page))
    return Page(list(views), str(IN_ARCHIVE + before) if has_more else None)


@operations.get("/v1/events/{event}")
async def get_event(call: Call) -> EventView:
    """Get an event by its number or slug."""
    services = call.services
    event = services.markets.events.get(await services.find(Kind.EVENT, call.path["event"]))
    if event is None:
        raise not_found("event")
    return await show_event(services, event)


@operations.get("/v1/categories")
async def list_categories(call: Call) -> Categories:
    """List the categories of the events that are not archived."""
    services = call.services
    await services.fresh()
    counted: dict[str, int] = {}
    for event in services.markets.lists.current_events():
        name = services.catalogue.about(Kind.EVENT, event.number, event.name).category
        if name:
            counted[name] = counted.get(name, 0) + 1
    return Categories([Category(*one) for one in sorted(counted.items())])


@operations.get("/v1/markets")
async def list_markets(call: Call, query: MarketsQuery) -> Page[MarketView]:
    """List markets, the newest first.

    A page for one `state` can be short or empty although there are more: go on until `next_cursor`
    is null.
    """
    services = call.services
    before = _NUMBER_MAX if query.cursor is None else min(query.cursor, _NUMBER_MAX)
    records, lowest = await _markets_to_list(services, query, before)
    states = {one.number: services.markets.state(one.number) or one.state for one in records}
    numbers = [
        one.number
        for one in records
        if lowest <= one.number < before
        and (query.event is None or one.event == query.event)
        and (not query.state or state_name(states[one.number]) == query.state)
    ]
    numbers = sorted(set(numbers), reverse=True)
    wanted = numbers[: query.limit]
    await services.load(Kind.MARKET, wanted)
    last = wanted[-1] if len(numbers) > len(wanted) else lowest
    return Page(
        list(await asyncio.gather(*(show_market(services, one) for one in wanted))),
        str(last) if last else None,
    )


async def _markets_to_list(
    services: Services, query: MarketsQuery, before: int
) -> tuple[list[MarketRecord], int]:
    """Return the markets that a page is chosen from, and from which number on none is missing."""
    known = services.markets
    if query.ids:
        named = {int(one) for one in query.ids.split(",")}
        await known.load_markets(named)
        return [known.markets[one] for one in named if one in known.markets], 0
    if query.event is not None:
        await known.load_events([query.event])
        return [known.markets[one] for one in known.of_event.get(query.event, ())], 0
    await known.fresh()
    archived = []
    asked = 1 + (ARCHIVE_SEARCHED if query.state else query.limit)
    if before and query.state in {"", *map(state_name, _OVER)}:
        archived = await known.archived_markets(before, asked)
    return [*known.markets.values(), *archived], archived[-2].number if len(
        archived
    ) == asked else 0


@operations.get("/v1/markets/{market}")
async def get_market(call: Call) -> MarketView:
    """Get a market by its number or slug."""
    return await show_market(call.services, await _market(call))


@operations.get("/v1/markets/{market}/book")
async def get_book(call: Call, query: DepthQuery) -> Book:
    """Get an order book, in YES prices."""
    feed = await call.services.market_feeds.of(await _market(call))
    return feed.book(query.depth)


@operations.get("/v1/markets/{market}/trades")
async def list_trades(call: Call, query: TradesQuery) -> Page[Trade]:
    """List the trades of a market, the newest first. Old ones need the history."""
    market = await _market(call)
    newest, cursor = [], query.cursor
    if not cursor:
        feed = await call.services.market_feeds.of(market)
        await feed.load_trades()
        newest = feed.trades(query.limit)
        if newest:
            last = feed.fills[-len(newest)].header
            cursor = cursor_of([last.stamp_ns, last.log_index, last.ordinal])
    missing = query.limit - len(newest)
    if not missing:
        return Page(newest, cursor)
    older = await call.services.past.ask_if_recorded(
        lambda history: history.trades(market, cursor=cursor, limit=missing)
    )
    if older is None:
        return Page(newest)
    return Page([*newest, *map(past_trade, older.items)], older.cursor or None)


@operations.get("/v1/fees")
async def list_fees(call: Call) -> Schedules:
    """List the fee schedules."""
    await call.services.markets.fresh()
    return Schedules(
        [
            Schedule(
                one.number,
                SHAPES[FeeShape(one.shape)],
                one.taker_bps,
                one.maker_bps,
                one.rebate_bps,
                money_text(one.cap) if one.cap else None,
            )
            for one in call.services.markets.schedules.values()
        ]
    )


@operations.get("/v1/limits")
async def get_limits(call: Call) -> Limits:
    """Get the limits of the exchange and of this server."""
    status = await call.services.exchange.client.queries.status()
    allowed = {one.name.lower(): status.limits[one] for one in Limit}
    return Limits(allowed, call.services.rates.allowed())


async def show_event(services: Services, event: EventRecord) -> EventView:
    """Return an event with all its markets."""
    numbers = services.markets.of_event.get(event.number, [])
    about = services.catalogue.about(Kind.EVENT, event.number, event.name)
    await services.past.changes(numbers)  # All at once.
    markets = await asyncio.gather(*(show_market(services, one) for one in numbers))
    return event_view(event, about, markets, _volume(services, event.number))


async def show_market(services: Services, number: int) -> MarketView:
    """Return a market that exists."""
    markets = services.markets
    record, details = markets.markets[number], await markets.details(number)
    change = (await services.past.changes([number]))[number]
    schedule = markets.schedules.get(details.rules.schedule) if details.rules else None
    about = services.catalogue.about(Kind.MARKET, number, record.name)
    ticker = markets.tickers.get(number)
    event = markets.events.get(record.event)
    parent = services.catalogue.about(Kind.EVENT, record.event, event.name if event else "")
    return market_view(Known(record, event, ticker, details, schedule, about, change, parent))


async def _market(call: Call) -> int:
    """Return the number of the market in the address. Raises Problem."""
    number = await call.services.find(Kind.MARKET, call.path["market"])
    if not number:
        raise not_found("market")
    return number


def _matches(services: Services, event: EventRecord, query: EventsQuery, words: list[str]) -> bool:
    about = services.catalogue.about(Kind.EVENT, event.number, event.name)
    if query.category and about.category.casefold() != query.category.casefold():
        return False
    if query.series and (about.series is None or about.series.name != query.series):
        return False
    markets = services.markets.of_event.get(event.number, [])
    if query.state != "all":
        states = [services.markets.state(one) for one in markets]
        wanted = _OPEN if query.state == "open" else _OVER
        if query.state == "open" and not any(one in wanted for one in states):
            return False
        if query.state == "over" and not (states and all(one in wanted for one in states)):
            return False
    if not words:
        return True
    names = [services.catalogue.title(services.markets.markets[one]) for one in markets]
    text = " ".join([about.title, about.category, about.description, *names]).casefold()
    return all(word in text for word in words)


def _volume(services: Services, event: int) -> int:
    markets = services.markets
    return sum(
        markets.tickers[one].volume if one in markets.tickers else markets.markets[one].volume
        for one in markets.of_event.get(event, [])
    )
