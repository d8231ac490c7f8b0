"""Operations about series: events that repeat, period after period."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.price_ranges import range_in
from quorumbook.cluster.runtime.catalogue.recent_prices import prices_between
from quorumbook.cluster.services.web.api.routes.public import show_event
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Cache, Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.venue.market_lists import SETTLED_STATES
from quorumbook.cluster.services.web.transport.http.periods import Time
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.amounts import price_text
from quorumbook.cluster.services.web.views.choices import row_of
from quorumbook.cluster.services.web.views.market_views import EventView
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Markets")


class SeriesQuery(msgspec.Struct, frozen=True):
    """How many past periods."""

    past: Annotated[int, Meta(ge=0, le=100)] = 12


class PastPeriod(msgspec.Struct, frozen=True):
    """A period, and what YES pays in each of its markets; null until that is final.

    Of ranges, `winner` is the title of the one that has won.
    """

    event: int
    slug: str
    starts_at: int
    ends_at: int
    results: list[str | None]
    winner: str | None = None


class SeriesView(msgspec.Struct, frozen=True):
    """A series. `current` is the open period that ends first, or else the next or the last one."""

    name: str
    current: EventView
    past: list[PastPeriod]
    """The newest first."""


class SourcePricesQuery(msgspec.Struct, frozen=True, rename={"since": "from", "until": "to"}):
    """The times of the first and the last value that are wanted."""

    since: Time = 0
    until: Time = 1 << 42


class SourcePrices(msgspec.Struct, frozen=True):
    """Up to 750 values of a source, the oldest first."""

    data: list[Annotated[tuple[int | str, ...], row_of("Time, value", "integer", "string")]]


@operations.get("/v1/series/{name}/prices", for_play_money=True, cache=Cache())
async def list_source_prices(call: Call, query: SourcePricesQuery) -> SourcePrices:
    """List the recent values of a series' source, such as the price of a coin.

    They are for charts, and decide no result. Older values are further apart.
    """
    services, name = call.services, call.path["name"]
    if not await current_period(services, name):
        raise not_found("series")
    rows = await services.store.read(
        lambda one: prices_between(one, name, query.since * MS, query.until * MS)
    )
    return SourcePrices([(at_ns // MS, value) for at_ns, value in rows])


@operations.get("/v1/series/{name}", for_play_money=True, cache=Cache(follows_states=True))
async def get_series(call: Call, query: SeriesQuery) -> SeriesView:
    """Get the present period of a series, and the results of those before it."""
    services, name = call.services, call.path["name"]
    number = await current_period(services, name)
    if not number:
        raise not_found("series")
    earlier = await services.catalogue.periods(name, number, query.past)
    await services.load(Kind.EVENT, [number, *earlier])
    past = [one for event in earlier if (one := _past_period(services, name, event))]
    return SeriesView(name, await show_event(services, services.markets.events[number]), past)


async def current_period(services: Services, name: str) -> int:
    """Return the event that stands for a series now, and hold it; 0 if there is no such series."""
    await services.fresh()
    if periods := services.index.series().get(name):
        numbers = [services.index.current(periods).number]
    else:
        numbers = await services.catalogue.periods(name, services.markets.last_event + 1, 1)
    await services.load(Kind.EVENT, numbers)
    return next((one for one in numbers if _past_period(services, name, one)), 0)


def _past_period(services: Services, series: str, number: int) -> PastPeriod | None:
    """Return a period; None if a restore has given its number to another event."""
    known = services.markets
    event = known.events.get(number)
    about = services.catalogue.about(Kind.EVENT, number, event.name) if event else None
    if about is None or about.series is None or about.series.name != series:
        return None
    markets = [known.markets[one] for one in known.of_event[number]]
    results = [price_text(one.price) if one.state in SETTLED_STATES else None for one in markets]
    won = (one for one in markets if one.state in SETTLED_STATES and one.price == PRICE_SCALE)
    winner = next((prices.title for one in won if (prices := range_in(one.name))), None)
    times = about.series.starts_at, about.series.ends_at
    return PastPeriod(number, about.slug, *times, results, winner)
