"""Events, markets and tags with their texts, as Polymarket's Gamma API has them."""

from collections.abc import Sequence
from itertools import islice
from typing import Final

from msgspec import Raw
from msgspec.json import encode

from quorumbook.client.history.paging import cursor_of
from quorumbook.client.search_words import words_of
from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import write_cursor
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_lists import (
    Wanted,
    find_events,
    find_markets,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_order import Order
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_queries import (
    EventsQuery,
    ListQuery,
    MarketsQuery,
    Options,
    SearchQuery,
    TagsQuery,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_rows import (
    ROWS_AT_ONCE,
    Row,
    Tag,
    find_row,
    held,
    tag_names,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_views import (
    Json,
    event_view,
    load_days,
    market_view,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import (
    AT_ONCE,
    gather_in_parts,
    map_in_parts,
    next_turn,
    parts_of,
)
from quorumbook.cluster.services.web.transport.http.lists import EVENTS_AT_ONCE
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found

operations: Final = Operations("Polymarket: events")
OFFSET_LIMIT: Final = 100
KEYSET_LIMIT: Final = 20


@operations.get("/polymarket/gamma/status")
async def get_status(call: Call) -> bytes:
    """Get a sign of life: two letters, which are no JSON."""
    del call
    return b"OK"


@operations.get("/polymarket/gamma/events")
async def list_events(call: Call, query: EventsQuery) -> list[Raw]:
    """List events with their markets, those with the most volume first."""
    rows = await find_events(call.services, query, _up_to_offset(query, "volume"))
    return await _views(call.services, rows[query.offset :])


@operations.get("/polymarket/gamma/markets")
async def list_markets(call: Call, query: MarketsQuery) -> list[Raw]:
    """List markets, the newest first."""
    rows = await find_markets(call.services, query, _up_to_offset(query, "id"))
    return await _views(call.services, rows[query.offset :])


@operations.get("/polymarket/gamma/events/keyset")
async def list_events_by_cursor(call: Call, query: EventsQuery) -> Json:
    """List events with their markets, the oldest first."""
    rows = await find_events(call.services, query, _after_cursor(query))
    return await _with_cursor(call.services, rows, query, "events")


@operations.get("/polymarket/gamma/markets/keyset")
async def list_markets_by_cursor(call: Call, query: MarketsQuery) -> Json:
    """List markets, the oldest first."""
    rows = await find_markets(call.services, query, _after_cursor(query))
    return await _with_cursor(call.services, rows, query, "markets")


@operations.get("/polymarket/gamma/events/{name}")
@operations.get("/polymarket/gamma/events/slug/{name}")
async def get_event(call: Call, query: Options) -> Json:
    """Get an event by its ID or slug."""
    del query
    row = await _row(call, Kind.EVENT)
    await load_days(call.services, [row])
    return await event_view(call.services, row)


@operations.get("/polymarket/gamma/markets/{name}")
@operations.get("/polymarket/gamma/markets/slug/{name}")
async def get_market(call: Call, query: Options) -> Json:
    """Get a market by its ID or slug."""
    del query
    row = await _row(call, Kind.MARKET)
    await load_days(call.services, [row])
    return await market_view(call.services, row)


@operations.get("/polymarket/gamma/events/{name}/tags")
async def list_event_tags(call: Call) -> list[Json]:
    """List the tags of an event."""
    return [one._asdict() for one in (await _row(call, Kind.EVENT)).tags]


@operations.get("/polymarket/gamma/markets/{name}/tags")
async def list_market_tags(call: Call) -> list[Json]:
    """List the tags of a market."""
    return [one._asdict() for one in (await _row(call, Kind.MARKET)).tags]


@operations.get("/polymarket/gamma/tags")
async def list_tags(call: Call, query: TagsQuery) -> list[Json]:
    """List the categories of events and markets."""
    found = [] if query.is_carousel else await _tags(call.services)
    found.sort(
        key=lambda one: one.id.zfill(10) if query.order == "id" else getattr(one, query.order),
        reverse=not query.ascending,
    )
    return [one._asdict() for one in found[query.offset :][: query.limit]]


@operations.get("/polymarket/gamma/tags/{name}")
@operations.get("/polymarket/gamma/tags/slug/{name}")
async def get_tag(call: Call, query: Options) -> Json:
    """Get a tag by its ID or slug."""
    del query
    for one in await _tags(call.services):
        if call.path["name"].lower() in {one.id, one.slug}:
            return one._asdict()
    raise not_found("tag")


@operations.get("/polymarket/gamma/public-search")
async def search(call: Call, query: SearchQuery) -> Json:
    """Search events by all words in their names, descriptions and markets."""
    services, order = call.services, Order.of(query.sort, ascending=query.ascending)
    await (services.fresh() if query.events_status == "active" else services.load_recent())
    known, words = services.markets.events, words_of(query.q)
    services.index.rows()  # This drops outdated texts.
    await next_turn()
    events = await services.index.with_words([] if query.recurrence else list(known), words)
    tags, excluded = tag_names(query.events_tag), tag_names(query.exclude_tag_id)
    rows = [
        row
        async for some in parts_of(events, ROWS_AT_ONCE)
        for one in some
        if one in known and _has_status(row := Row(services, known[one]), query)
        if (not tags or row.has_tag_in(tags)) and not row.has_tag_in(excluded)
    ]
    begin = (query.page - 1) * query.limit_per_type
    end = begin + query.limit_per_type
    places = await order.places(services, Kind.EVENT, [one.number for one in rows])
    page = islice(order.rows(services, Kind.EVENT, places), begin, end)
    await next_turn()
    found = await _views(services, list(page), with_closed=query.keep_closed_markets)
    labels = await _tags(services) if query.search_tags else []
    return {
        "events": found,
        "tags": [one._asdict() for one in labels if query.q.casefold() in one.label.casefold()],
        "profiles": [],
        "pagination": {"hasMore": end < len(rows), "totalResults": len(rows)},
    }


def _has_status(row: Row, query: SearchQuery) -> bool:
    is_open = row.is_active and not row.is_closed
    return {"all": True, "active": is_open}.get(query.events_status, row.is_closed)


def _up_to_offset(query: ListQuery, default_order: str) -> Wanted:
    """Ask for all up to the end of the page. Unless the query says so, only `endDate` ascends."""
    if query.after_cursor:
        raise invalid("after_cursor", "this list takes offset; after_cursor is for /keyset")
    ascending = query.order == "endDate" if query.ascending is None else query.ascending
    order = Order.of(query.order or default_order, ascending=ascending)
    return Wanted(order, query.offset + (query.limit or OFFSET_LIMIT))


def _after_cursor(query: ListQuery) -> Wanted:
    """Ask for a page, and for one more row that shows whether another page follows."""
    if query.offset:
        raise invalid("offset", "this list takes after_cursor instead of offset")
    order = Order.of(query.order, ascending=query.ascending is not False)
    return Wanted(order, (query.limit or KEYSET_LIMIT) + 1)


async def _with_cursor(services: Services, rows: list[Row], query: ListQuery, name: str) -> Json:
    page = rows[: query.limit or KEYSET_LIMIT]
    cursor = write_cursor(cursor_of(page[-1].place)) if len(rows) > len(page) else None
    return {name: await _views(services, page), **({"next_cursor": cursor} if cursor else {})}


async def _views(services: Services, rows: Sequence[Row], *, with_closed: bool = True) -> list[Raw]:
    """Return each row as JSON. Encoding 500 events at once would hold the event loop."""

    async def encoded(row: Row) -> Raw:
        view = await (event_view if row.kind is Kind.EVENT else market_view)(services, row)
        if not with_closed:
            view["markets"] = [one for one in view["markets"] if not one["closed"]]
        return Raw(encode(view))

    await load_days(services, rows)  # For the whole page at once.
    are_events = rows and rows[0].kind is Kind.EVENT
    return await gather_in_parts(encoded, rows, EVENTS_AT_ONCE if are_events else AT_ONCE)


async def _row(call: Call, kind: Kind) -> Row:
    await call.services.find(kind, call.path["name"])
    found = find_row(call.services, kind, call.path["name"])
    if found is None:
        raise not_found(kind.value)
    return found


async def _tags(services: Services) -> list[Tag]:
    async def collect() -> list[Tag]:
        records = [one for kind in Kind for one in held(services, kind).values()]
        categories = await map_in_parts(lambda one: Row(services, one).about.category, records)
        tags = map(Tag.of, sorted(set(categories) - {""}))
        return list({one.id: one for one in tags}.values())

    await services.fresh()
    return list(await services.kept_lists.get("tags", collect))
