"""Chooses the events and markets of a page of Polymarket's Gamma API."""

from collections.abc import Awaitable, Callable, Iterator
from datetime import UTC, datetime
from functools import partial
from itertools import islice
from typing import NamedTuple

from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_order import Order
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_queries import (
    ABSENT,
    EventsQuery,
    ListQuery,
    MarketsQuery,
    Range,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_rows import (
    ROWS_AT_ONCE,
    Row,
    find_row,
    held,
    load_details,
    load_times,
    tag_names,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    read_condition,
    read_token,
    split_names,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import SHARE
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts, next_turn
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE


class Wanted(NamedTuple):
    """The first rows in an order, after the query's cursor."""

    order: Order
    rows: int


async def find_events(services: Services, query: EventsQuery, wanted: Wanted) -> list[Row]:
    """Return events that pass all filters. Raises Problem, ClientError."""
    await _load(services, Kind.EVENT, query)
    named, title = await _named(services, Kind.EVENT, query), query.title_search.casefold()
    only_active = query.active is None and True not in query.closed_states and not named
    ranges = ((query.volume_min, query.volume_max), (query.liquidity_min, query.liquidity_max))

    async def passing(rows: list[Row]) -> list[Row]:
        rows = [one for one in rows if one.is_active or not only_active]
        rows = [one for one in rows if title in one.about.title.casefold()]
        return await _filter(services, rows, query, *ranges, is_lookup=bool(named))

    rows = await _in_order(services, Kind.EVENT, query, named, wanted.order)
    return await _first(rows, passing, wanted.rows)


async def find_markets(services: Services, query: MarketsQuery, wanted: Wanted) -> list[Row]:
    """Return markets that pass all filters. Raises Problem, ClientError."""
    await _load(services, Kind.MARKET, query)
    named = await _named(services, Kind.MARKET, query)
    for conditions in (query.condition_ids, query.question_ids):
        if conditions:
            named.append(set(map(read_condition, split_names(conditions))))
    if query.clob_token_ids:
        tokens = split_names(query.clob_token_ids)
        named.append({read_token(services.key, one).market for one in tokens})
    await services.load(Kind.MARKET, set().union(*named))
    volume = query.volume_num_min, query.volume_num_max
    liquidity = query.liquidity_num_min, query.liquidity_num_max

    async def passing(rows: list[Row]) -> list[Row]:
        rows = await _filter(services, rows, query, volume, liquidity, is_lookup=bool(named))
        if not query.uma_resolution_status:
            return rows
        await load_details(rows)
        return [one for one in rows if one.resolution_status == query.uma_resolution_status]

    rows = await _in_order(services, Kind.MARKET, query, named, wanted.order)
    return await _first(rows, passing, wanted.rows)


async def _load(services: Services, kind: Kind, query: ListQuery) -> None:
    """Hold the archived events or markets that a query names, or the newest if it wants any."""
    await services.fresh()
    if names := split_names((*query.id, *query.slug)):
        await services.load(
            kind, await map_in_parts(partial(services.catalogue.number, kind), names)
        )
    elif True in query.closed_states:
        await services.load_recent()


async def _in_order(
    services: Services, kind: Kind, query: ListQuery, named: list[set[int]], order: Order
) -> Iterator[Row]:
    """Return the rows that all filters by name allow."""
    if query.rewards_min_size:
        named = [*named, _with_rewards(services, kind, query.rewards_min_size)]
    if named:
        places = await order.places(services, kind, set.intersection(*named))
    else:
        places = await services.kept_lists.get(
            (kind, order.fields, True in query.closed_states),
            lambda: order.places(services, kind, held(services, kind)),
        )
    is_absent = "v1" not in query.version or any(getattr(query, one) for one in ABSENT)
    if is_absent or query.offset >= len(places):
        places = []
    return order.rows(services, kind, places, query.after_cursor)


async def _first(
    rows: Iterator[Row], passing: Callable[[list[Row]], Awaitable[list[Row]]], count: int
) -> list[Row]:
    """Return the first rows that pass."""
    found: list[Row] = []
    step = min(count, ROWS_AT_ONCE)
    while True:
        some = list(islice(rows, step))
        found += await passing(some)  # Also without rows: it refuses wrong filters.
        if len(found) >= count or len(some) < step:
            return found[:count]
        step = ROWS_AT_ONCE
        await next_turn()


def _with_rewards(services: Services, kind: Kind, least_shares: float) -> set[int]:
    """Return the markets whose rewards need orders of at least this size, or their events."""
    pools, known = services.rewards.terms.pools.values(), services.markets.markets
    found = {one.market for one in pools if one.min_lots >= least_shares * SHARE} & known.keys()
    return found if kind is Kind.MARKET else {known[one].event for one in found}


async def _named(services: Services, kind: Kind, query: ListQuery) -> list[set[int]]:
    """Return the numbers that `id` allows, and those that `slug` allows."""
    find = partial(find_row, services, kind)
    return [
        {row.number for row in await map_in_parts(find, split_names(names)) if row}
        for names in (query.id, query.slug)
        if names
    ]


async def _filter(
    services: Services,
    rows: list[Row],
    query: ListQuery,
    volume: Range,
    liquidity: Range,
    *,
    is_lookup: bool,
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
    closed = query.closed_states or {False, is_lookup}
    # ccxt asks for closed events with `active=false&closed=true`.
    active = None if query.closed_states == {True} and not query.active else query.active
    passes_tags = _tag_filter(query)
    rows = [
        one
        for one in rows
        if one.is_closed in closed
        and active in {None, one.is_active}
        and _is_within(one.lots / SHARE, volume)
        and _is_within(one.liquidity / (SHARE * PRICE_SCALE), liquidity)
        and passes_tags(one)
    ]
    for name, period in periods.items():
        if period != (None, None):
            await load_times(services, rows)
            seconds = ((one, getattr(one, name) // NANOSECONDS_PER_SECOND) for one in rows)
            rows = [one for one, at in seconds if at and _is_within(at, period)]
    return rows


def _tag_filter(query: ListQuery) -> Callable[[Row], bool]:
    wanted, excluded = tag_names(query.tag_id), tag_names(query.exclude_tag_id)
    required = tag_names(filter(None, [query.tag_slug]))
    if query.tag_match == "all":
        required, wanted = required | wanted, set()
    return lambda row: (
        (not required or required <= row.names_of_tags)
        and (not wanted or row.has_tag_in(wanted))
        and not row.has_tag_in(excluded)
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
