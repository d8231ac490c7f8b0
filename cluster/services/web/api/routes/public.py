"""Operations that everybody may call: events, markets, prices."""

from bisect import bisect_left
from collections.abc import Iterable
from functools import partial
from heapq import merge, nlargest
from itertools import groupby, islice, takewhile
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.history.paging import cursor_of
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.client.search_words import words_of
from quorumbook.cluster.runtime.catalogue.external_ids import PATTERN, numbers_with_id
from quorumbook.cluster.runtime.catalogue.lines import LineKind
from quorumbook.cluster.runtime.catalogue.price_ranges import range_in
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Cache, Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.event_index import UNLISTED, Row
from quorumbook.cluster.services.web.exchange.venue.match_events import is_of_lines
from quorumbook.cluster.services.web.transport.fairness.long_work import (
    end_long_step,
    gather_in_parts,
    map_in_parts,
)
from quorumbook.cluster.services.web.transport.http.lists import (
    EVENTS_AT_ONCE,
    LIMIT_DEFAULT,
    LIMIT_MAX,
    Page,
    PageQuery,
    Search,
)
from quorumbook.cluster.services.web.transport.http.periods import PeriodQuery
from quorumbook.cluster.services.web.transport.http.problems import Problem, not_found
from quorumbook.cluster.services.web.views.about import About, with_correction
from quorumbook.cluster.services.web.views.amounts import money_text
from quorumbook.cluster.services.web.views.cards import Card, card_of
from quorumbook.cluster.services.web.views.endings import Ending
from quorumbook.cluster.services.web.views.market_views import (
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
from quorumbook.cluster.services.web.views.order_views import Number
from quorumbook.config import clocks
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import FeeShape, MarketState
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Markets")
IN_ARCHIVE: Final = 1 << 32
"""A cursor from here on is this plus the number of the last archived event."""
ARCHIVE_SEARCHED: Final = 500
"""Archived events or markets that one request with a filter looks at."""
PERIODS_SKIPPED: Final = 50_000
"""Archived periods of series that one request with `periods=current` passes over."""
SERIES_FIRST: Final = 4
"""So many series lead a list by volume: the period that has just begun has traded little."""
MATCHES_FIRST: Final = 4
"""So many matches in play stand beside them."""
_MATCH_NS: Final = 4 * 3_600 * 10**9
_LONGEST_MATCH_NS: Final = 3 * _MATCH_NS
"""An open match that should have begun earlier is probably postponed."""
_NUMBER_MAX: Final = (1 << 31) - 1
_OVER: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})
_ExternalId = Annotated[str, Meta(pattern=f"^{PATTERN}$")] | None


class EventsQuery(PageQuery, frozen=True):
    """Which events. `search` looks for all its words, in any order, and the best results lead.

    It looks in titles, descriptions and categories. If no event has all words, `match=most` lists
    those with some, except archived ones. A `closed` event waits for a result, and one that is
    `over` has it. With `periods=current` a series appears once, as its present period. `sports`
    lists only matches, and `sort=starts` puts those in play first. `external_id` finds the event
    that was listed with that ID, in any state, and then no other parameter counts.
    """

    search: Search = ""
    category: str = ""
    series: str = ""
    state: Literal["open", "closed", "over", "all"] = "open"
    periods: Literal["all", "current"] = "all"
    sort: Literal["volume", "closing", "new", "starts"] = "volume"
    match: Literal["all", "most"] = "all"
    sports: bool = False
    external_id: _ExternalId = None


class CardsQuery(EventsQuery, frozen=True):
    """Which events, as for `/v1/events`. People read cards, so `match` is `most` by default."""

    match: Literal["all", "most"] = "most"


class MarketsQuery(PageQuery, frozen=True):
    """Markets of all events, of one, or those whose numbers are in `ids`, with commas.

    `external_id` takes the place of `ids`, and finds the market that was listed with that ID.
    """

    event: Number | None = None
    state: str = ""
    ids: Annotated[str, Meta(pattern="^([0-9]{1,10}(,[0-9]{1,10}){0,499})?$")] = ""
    external_id: _ExternalId = None


class TradesQuery(PeriodQuery, frozen=True):
    """Which page of the trades, of all times or of a period."""

    cursor: Annotated[str, Meta(pattern="^[0-9-]*$", max_length=100)] = ""
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


class DepthQuery(msgspec.Struct, frozen=True):
    """How many levels of each side."""

    depth: Annotated[int, Meta(ge=1, le=2_000)] = 50


class Category(msgspec.Struct, frozen=True):
    """A category, and how many events it has. `matches` counts the open matches among them."""

    name: str
    events: int
    matches: int = 0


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


@operations.get("/v1/events", for_play_money=True, cache=Cache(follows_states=True))
async def list_events(call: Call, query: EventsQuery) -> Page[EventView]:
    """List events with their markets.

    Archived events follow the others, the newest first. A page of them can be short or empty
    although there are more: go on until `next_cursor` is null.
    """
    services = call.services
    await services.fresh()
    if query.external_id:
        found = await _with_external_id(services, Kind.EVENT, query.external_id)
        return Page(await _show_events(services, found))
    if query.cursor is not None and query.cursor >= IN_ARCHIVE:
        return await _archived_events(services, query, [], query.cursor - IN_ARCHIVE)
    listed = _listed(services, query)
    await end_long_step()  # That may have renewed the index.
    rows, words = _selected(listed, query), words_of(query.search)
    numbers = [row.number for row in (_by_start(rows) if query.sort == "starts" else rows)]
    found = await services.index.with_words(numbers, words)
    if found or query.match == "all" or not words:
        found = await _sorted(services, query, found)
        if words and query.sort == "volume":
            scores = await services.index.relevance(found, words)
            found.sort(key=lambda one: -scores.get(one, 0))
    else:
        if query.state in {"over", "all"}:  # An archived event with all words is a better result.
            archived = await _archived_events(services, query, [], 0)
            if archived.data:
                return archived
        scores = await services.index.relevance(numbers, words)
        found = await _sorted(services, query, [one for one in numbers if one in scores])
        found.sort(key=lambda one: -scores[one])
    begin = query.cursor or 0
    wanted = found[begin : begin + query.limit]
    end = begin + len(wanted)
    if query.state in {"over", "all"} and end >= len(found):
        return await _archived_events(services, query, wanted, 0)
    return Page(await _show_events(services, wanted), str(end) if end < len(found) else None)


@operations.get("/v1/cards", for_play_money=True, cache=Cache(follows_states=True))
async def list_cards(call: Call, query: CardsQuery) -> Page[Card]:
    """List events in a short form, with the parameters and pages of `/v1/events`."""
    events = await list_events(call, query)
    return Page(await map_in_parts(card_of, events.data), events.next_cursor)


async def _with_external_id(services: Services, kind: Kind, external_id: str) -> list[int]:
    """Ask the nodes, so that nobody who can write the catalogue decides what an ID finds."""
    # Only the operators' one if there are two, or a key of staff could draw its bets elsewhere.
    numbers = (await numbers_with_id(services.exchange.client.queries, kind, external_id))[:1]
    await services.load(kind, numbers)
    return numbers


def _listed(services: Services, query: EventsQuery) -> list[Row]:
    """Return the events that are not archived, by volume."""
    index = services.index
    if query.periods == "all":
        return index.rows()
    series = [index.current(periods) for periods in index.series().values()]
    others = [*series[SERIES_FIRST:], *(row for row in index.rows() if row.period is None)]
    matches = _in_play(others)
    # The page features the first two cards, and the shortest period moves the most.
    lead = sorted(series[:SERIES_FIRST], key=_period_length)
    first = [*lead[:1], *matches[:1], *lead[1:], *matches[1:]]
    return first + sorted(
        (row for row in others if row not in matches), key=lambda row: -row.volume
    )


def _period_length(row: Row) -> int:
    return row.period.ends_at - row.period.starts_at if row.period else 0


def _in_play(rows: Iterable[Row]) -> list[Row]:
    """Return the open matches that have begun most recently."""
    now_ns = clocks.time_ns()
    begun = (row for row in rows if now_ns - _MATCH_NS < row.starts_ns <= now_ns)
    trading = (row for row in begun if row.stage == "open" and row.period is None)
    return nlargest(MATCHES_FIRST, trading, key=lambda row: row.starts_ns)


def _by_start(rows: list[Row]) -> list[Row]:
    """Return the matches in play, then the coming ones, and then all other events."""
    oldest_ns = clocks.time_ns() - _LONGEST_MATCH_NS
    return sorted(rows, key=lambda row: (row.starts_ns < oldest_ns, row.starts_ns, row.number))


def _selected(rows: list[Row], query: EventsQuery) -> list[Row]:
    if query.sports:
        rows = [row for row in rows if row.is_match]
    if query.state != "all":
        rows = [row for row in rows if row.stage == query.state]
    if category := query.category.casefold():
        rows = [row for row in rows if row.category.casefold() == category]
    else:
        rows = [row for row in rows if row.category != UNLISTED]
    if query.series:
        rows = [row for row in rows if row.period and row.period.name == query.series]
    return rows


async def _sorted(services: Services, query: EventsQuery, events: list[int]) -> list[int]:
    if query.sort == "new":
        return sorted(events, reverse=True)
    if query.sort == "closing":
        return sorted(events, key=(await services.markets.closing_times(events)).__getitem__)
    return events


async def _show_events(services: Services, numbers: list[int]) -> list[EventView]:
    known = services.markets
    events = [known.events[one] for one in numbers if one in known.events]
    await services.past.changes([one for event in events for one in known.of_event[event.number]])
    return await gather_in_parts(partial(show_event, services), events, EVENTS_AT_ONCE)


async def _archived_events(
    services: Services, query: EventsQuery, page: list[int], before: int
) -> Page[EventView]:
    """Fill a page with the archived events below a number, or with 0 the newest."""
    room = query.limit - len(page)
    has_filter = query.search or query.category or query.series or query.sports
    asked = ARCHIVE_SEARCHED if has_filter else room
    archived, rest = await _archive(services, query, min(before, _NUMBER_MAX), asked)
    rows = [
        services.index.row(one)
        for one in archived
        if one.number not in page and not is_of_lines(one)
    ]
    numbers = [row.number for row in _selected(rows, query)]
    found = await services.index.with_words(numbers, words_of(query.search))
    if len(found) > room:
        rest = found[room] + 1
    views = await _show_events(services, [*page, *found[:room]])
    return Page(views, str(IN_ARCHIVE + rest) if rest else None)


async def _archive(
    services: Services, query: EventsQuery, before: int, count: int
) -> tuple[list[EventRecord], int]:
    """Return archived events below a number, and below which number more follow; 0 at the end."""
    known = services.markets
    if query.periods == "all":
        found = await known.archived_events(before, count + 1)
        await services.fresh()
        return found[:count], found[count].number + 1 if len(found) > count else 0
    # The nodes would list a day of a one-minute series before the event of yesterday.
    before = min(before or _NUMBER_MAX, known.last_event + 1)
    lowest = max(1, before - PERIODS_SKIPPED)
    periods = await services.catalogue.periods_between(lowest, before)
    numbers = [
        one
        for one in range(before - 1, lowest - 1, -1)
        if one not in periods and (one not in known.events or one in known.lists.archived_events)
    ]
    await services.load(Kind.EVENT, numbers[:count])
    found = [known.events[one] for one in numbers[:count] if one in known.events]
    if len(numbers) > count:
        return found, numbers[count] + 1
    return found, lowest if lowest > 1 else 0


@operations.get(
    "/v1/events/{event}", for_play_money=True, cache=Cache(follows_states=True, for_trading=True)
)
async def get_event(call: Call) -> EventView:
    """Get an event by its number or slug."""
    services = call.services
    event = services.markets.events.get(await services.find(Kind.EVENT, call.path["event"]))
    if event is None:
        raise not_found("event")
    return await show_event(services, event)


@operations.get("/v1/categories", for_play_money=True, cache=Cache(follows_states=True))
async def list_categories(call: Call) -> Categories:
    """List the categories of the events that are not archived."""
    services = call.services
    await services.fresh()
    counts, matches = sorted(services.index.categories().items()), services.index.open_matches()
    return Categories([Category(name, count, matches.get(name, 0)) for name, count in counts])


@operations.get(
    "/v1/markets", for_play_money=True, cache=Cache(follows_states=True, for_trading=True)
)
async def list_markets(call: Call, query: MarketsQuery) -> Page[MarketView]:
    """List markets, the newest first.

    A page for one `state` can be short or empty although there are more: go on until `next_cursor`
    is null.
    """
    services = call.services
    before = _NUMBER_MAX if query.cursor is None else min(query.cursor, _NUMBER_MAX)
    records, lowest = await _markets_to_list(services, query, before)
    chosen = (
        one.number
        for one in takewhile(lambda one: one.number >= lowest, records)
        if one.number < before
        and (query.event is None or one.event == query.event)
        and query.state in {"", state_name(services.markets.state(one.number) or one.state)}
    )
    numbers = [number for number, _ in islice(groupby(chosen), query.limit + 1)]
    wanted = numbers[: query.limit]
    await services.load(Kind.MARKET, wanted)
    last = wanted[-1] if len(numbers) > len(wanted) else lowest
    return Page(
        await gather_in_parts(partial(show_market, services), wanted),
        str(last) if last else None,
    )


async def _markets_to_list(
    services: Services, query: MarketsQuery, before: int
) -> tuple[Iterable[MarketRecord], int]:
    """Return markets to choose from, the newest first, and from which number on none is missing."""
    known = services.markets

    def held(numbers: Iterable[int]) -> Iterable[MarketRecord]:
        return filter(None, map(known.markets.get, numbers))

    if query.external_id:
        numbers = await _with_external_id(services, Kind.MARKET, query.external_id)
        return held(numbers), 0
    if query.ids:
        named = {int(one) for one in query.ids.split(",")}
        await known.load_markets(named)
        return held(sorted(named, reverse=True)), 0
    if query.event is not None:
        await known.load_events([query.event])
        return held(reversed(known.of_event.get(query.event, []))), 0
    await known.fresh()
    archived = []
    asked = 1 + (ARCHIVE_SEARCHED if query.state else query.limit)
    if before and query.state in {"", *map(state_name, _OVER)}:
        archived = await known.archived_markets(before, asked)
    numbers = known.lists.numbers
    current = held(map(numbers.__getitem__, reversed(range(bisect_left(numbers, before)))))
    lowest = archived[-2].number if len(archived) == asked else 0
    return merge(current, archived, key=lambda one: one.number, reverse=True), lowest


@operations.get(
    "/v1/markets/{market}", for_play_money=True, cache=Cache(follows_states=True, for_trading=True)
)
async def get_market(call: Call) -> MarketView:
    """Get a market by its number or slug."""
    return await show_market(call.services, await _market(call))


@operations.get("/v1/markets/{market}/book", for_play_money=True, cache=Cache(for_trading=True))
async def get_book(call: Call, query: DepthQuery) -> Book:
    """Get an order book, in YES prices."""
    feed = await call.services.current_book(await _market(call))
    return feed.book(query.depth)


@operations.get("/v1/markets/{market}/trades", for_play_money=True, cache=Cache())
async def list_trades(call: Call, query: TradesQuery) -> Page[Trade]:
    """List the trades of a market, the newest first. Old ones need the history."""
    market = await _market(call)
    if query.since is not None or query.until is not None:
        return await _trades_in_period(call.services, market, query)
    newest, cursor = [], query.cursor
    if not cursor:
        feed = await call.services.current_book(market)
        await feed.load_trades()
        newest = feed.trades(query.limit)
        if newest:
            last = feed.fills[-len(newest)].header
            cursor = cursor_of([last.stamp_ns, last.log_index, last.ordinal])
    missing = query.limit - len(newest)
    if not missing:
        return Page(newest, cursor)
    try:
        await call.services.history_lag.require_markets([market])
    except Problem as problem:
        if not newest or problem.code != "history_behind":
            raise
        return Page(newest, cursor)  # The next page says that the history is behind.
    older = await call.services.past.ask_if_recorded(
        lambda history: history.trades(market, cursor=cursor, limit=missing)
    )
    if older is None:
        return Page(newest)
    return Page([*newest, *map(past_trade, older.items)], older.cursor or None)


async def _trades_in_period(services: Services, market: int, query: TradesQuery) -> Page[Trade]:
    since_ns, until_ns = query.period()
    await services.history_lag.require_markets([market])
    found = await services.past.ask(
        lambda history: history.trades(
            market, since_ns=since_ns, until_ns=until_ns, cursor=query.cursor, limit=query.limit
        )
    )
    return Page([*map(past_trade, found.items)], found.cursor or None)


@operations.get("/v1/fees", for_play_money=True, cache=Cache())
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


@operations.get("/v1/limits", for_play_money=True)
async def get_limits(call: Call) -> Limits:
    """Get the limits of the exchange and of this server."""
    status = await call.services.exchange.client.queries.status()
    allowed = {one.name.lower(): status.limits[one] for one in Limit}
    rates = call.services.settings.rates
    return Limits(allowed, {"reads_a_second": rates.reads, "writes_a_second": rates.writes})


def about_event(services: Services, event: EventRecord) -> About:
    """Return an event's texts. Its title follows a correction of that of its only market."""
    catalogue, numbers = services.catalogue, services.markets.of_event.get(event.number, [])
    about = catalogue.about(Kind.EVENT, event.number, event.name)
    if len(numbers) != 1:
        return about
    name = services.markets.markets[numbers[0]].name
    return with_correction(about, catalogue.about(Kind.MARKET, numbers[0], name))


async def event_of_link(services: Services, number: int, market: int = 0) -> int:
    """Return the event that a link to an event shows, and hold it.

    The lines of a match are shown with the match. A `market` of another period of the same series
    takes the link to that period.
    """
    known = services.markets
    await services.load(Kind.MARKET, [market] if market else [])
    own = known.markets[market].event if market in known.markets else number
    await services.load(Kind.EVENT, [number, own])
    linked, chosen = (about_event(services, known.events[one]).series for one in (number, own))
    if linked and chosen and linked.name == chosen.name:
        return own
    event = known.events[number]
    if is_of_lines(event) and (match := await known.matches.other(event, known.last_event)):
        await services.load(Kind.EVENT, [match])
        return match
    return number


async def show_event(services: Services, event: EventRecord) -> EventView:
    """Return an event with all its markets."""
    numbers = services.markets.of_event.get(event.number, [])
    about = about_event(services, event)
    await services.past.changes(numbers)  # All at once.
    markets = await gather_in_parts(partial(show_market, services), list(numbers))
    view = event_view(event, about, markets, services.index.volume(event.number))
    if not (other := await services.markets.matches.other(event, services.markets.last_event)):
        return view
    if is_of_lines(event):
        return msgspec.structs.replace(view, match_event=other)
    await services.load(Kind.EVENT, [other])
    numbers = list(services.markets.of_event.get(other, ()))
    lines = await gather_in_parts(partial(show_market, services), numbers)
    # Only the scheduler can write the catalogue's teams, so a creator's false market has none.
    confirmed = sorted((line for line in lines if line.line), key=_place_of_line)
    return msgspec.structs.replace(view, lines=tuple(confirmed))


def _place_of_line(market: MarketView) -> tuple[int, str]:
    assert market.line is not None
    return [*LineKind].index(LineKind(market.line.kind)), market.line.number


async def show_market(services: Services, number: int) -> MarketView:
    """Return a market that exists."""
    markets = services.markets
    record, standing = markets.markets[number], await markets.standing(number)
    details = await markets.details(number)
    await services.past.changes([number])
    schedule = markets.schedules.get(details.rules.schedule) if details.rules else None
    about = services.catalogue.about(Kind.MARKET, number, record.name)
    ticker = markets.tickers.get(number)
    event = markets.events.get(record.event)
    parent = about_event(services, event) if event else About("", "")
    about = with_correction(about, parent)
    change = services.past.change_to(number, (ticker or record).last_price)
    notes = markets.notes.of_event(record.event)
    known = Known(record, event, ticker, details, schedule, about, change, parent, standing, notes)
    if standing.price is not None:
        known = known._replace(ending=await _ending(services, known, standing.price))
    if about.line and event:
        known = known._replace(match_event=await markets.matches.other(event, markets.last_event))
    return market_view(known)


async def _ending(services: Services, known: Known, price: int) -> Ending:
    """Return why a market pays a price. Where one outcome wins, the others end as that one did."""
    markets, name = services.markets, known.record.name
    is_read_once = MATCH_MARKET.fullmatch(name) or range_in(name)
    if not (is_read_once and known.event and known.event.exclusive) or price:
        return known.about.endings.get(price, Ending())
    for number in list(markets.of_event.get(known.record.event, ())):
        rival = services.catalogue.about(Kind.MARKET, number, markets.markets[number].name)
        if PRICE_SCALE in rival.endings and (await markets.standing(number)).price == PRICE_SCALE:
            return rival.endings[PRICE_SCALE]
    return Ending()


async def _market(call: Call) -> int:
    """Return the number of the market in the address. Raises Problem."""
    number = await call.services.find(Kind.MARKET, call.path["market"])
    if not number:
        raise not_found("market")
    return number
