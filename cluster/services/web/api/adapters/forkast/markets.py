"""Events, markets and prices for Forkast's client."""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Annotated, Any, Final, Literal, get_args

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.adapters.forkast.times import NEVER, UNKNOWN_START, moment
from quorumbook.cluster.services.web.api.routes.public import show_event
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.venue.market_feed import MarketFeed
from quorumbook.cluster.services.web.exchange.venue.names import is_named
from quorumbook.cluster.services.web.exchange.venue.tokens import token_of
from quorumbook.cluster.services.web.transport.fairness.long_work import (
    gather_in_parts,
    map_in_parts,
)
from quorumbook.cluster.services.web.transport.http.lists import EVENTS_AT_ONCE
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found
from quorumbook.cluster.services.web.views.amounts import price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import MS, EventView, MarketView, state_name
from quorumbook.cluster.services.web.views.order_views import Number, Outcome
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Forkast: markets")
DEPTH: Final = 500
_STATUSES: Final = {"created": "PENDING", "resolved": "RESOLVED", "voided": "CANCELLED"}
"""All other states are ACTIVE."""
Status = Literal["ACTIVE", "RESOLVED", "CANCELLED", "PENDING"]
_Fields = dict[str, Any]


class EventsQuery(msgspec.Struct, frozen=True):
    """Events that have a market in one of these states."""

    page: Annotated[int, Meta(ge=1)] = 1
    limit: Annotated[int, Meta(ge=1, le=100)] = 100
    status: tuple[Status, ...] = msgspec.field(default=("ACTIVE",), name="status[]")


class BookQuery(msgspec.Struct, frozen=True, rename="camel"):
    """An outcome: 0 for NO, 1 for YES."""

    market_id: Number
    outcome_type: Literal["0", "1"]
    outcome_id: Number | None = None


class PricesQuery(msgspec.Struct, frozen=True, rename="camel"):
    """0 for prices at which somebody can buy, 1 for those at which they can sell."""

    market_id: Number
    side: Literal["0", "1"] = "0"


class Level(msgspec.Struct, frozen=True):
    """Shares at a price."""

    price: str
    size: str


class BookView(msgspec.Struct, frozen=True):
    """The order book of an outcome, the best prices first."""

    asks: list[Level]
    bids: list[Level]


class TokenPrice(msgspec.Struct, frozen=True, rename="camel"):
    """The best price of an outcome."""

    outcome_id: int
    price: str
    side: str


class Listed(msgspec.Struct, frozen=True):
    """What the client looks for in `data`."""

    data: Any


@operations.get("/forkast/v1/markets/get-by-slug/{event}")
async def get_event(call: Call) -> Listed:
    """Get an event by its number or slug."""
    services = call.services
    name = call.path["event"]
    event = services.markets.events.get(await services.find(Kind.EVENT, name))
    if event is None or not is_named(services.catalogue, Kind.EVENT, event, name):
        raise not_found("event")
    return Listed(_event(services, await show_event(services, event)))


@operations.get("/forkast/v1/markets")
async def list_events(call: Call, query: EventsQuery) -> Listed:
    """List events, the newest first."""
    services = call.services
    has_past = _status(MarketState.RESOLVED) in query.status
    await (services.load_recent() if has_past else services.fresh())
    known, statuses = services.markets, frozenset(query.status)

    def is_wanted(event: int) -> bool:
        markets = known.of_event.get(event, ())
        return any(_status(known.state(one)) in statuses for one in markets)

    async def choose() -> list[int]:
        return list(filter(is_wanted, sorted(known.events, reverse=True)))

    found = await services.kept_lists.get(("forkast", statuses), choose)
    begin = (query.page - 1) * query.limit
    page = found[begin : begin + query.limit]
    wanted = [known.events[one] for one in page if is_wanted(one)]
    views = await gather_in_parts(partial(show_event, services), wanted, EVENTS_AT_ONCE)
    return Listed(await map_in_parts(partial(_event, services), views, EVENTS_AT_ONCE))


@operations.get("/forkast/v1/category")
async def list_categories(call: Call) -> Listed:
    """List the categories of events."""
    services = call.services
    await services.fresh()
    names = sorted(services.index.categories())
    return Listed([{"id": one, "name": one, "isActive": True} for one in names])


@operations.get("/forkast/v1/orderbook")
async def get_book(call: Call, query: BookQuery) -> BookView:
    """Get the order book of an outcome."""
    outcome = Outcome.YES if query.outcome_type == "1" else Outcome.NO
    if query.outcome_id not in {None, token_of(query.market_id, outcome)}:
        raise invalid("outcomeId", "this is the id of another outcome")
    bids, asks = _sides(await _feed(call, query.market_id), outcome)
    return BookView(_levels(sorted(asks.items())), _levels(sorted(bids.items(), reverse=True)))


@operations.get("/forkast/v1/token-price")
async def list_prices(call: Call, query: PricesQuery) -> Listed:
    """List the best price of each outcome that has one."""
    feed, buys = await _feed(call, query.market_id), query.side == "0"
    found = []
    for outcome in (Outcome.YES, Outcome.NO):
        bids, asks = _sides(feed, outcome)
        best = min(asks, default=0) if buys else max(bids, default=0)
        if best:
            token = token_of(query.market_id, outcome)
            found.append(TokenPrice(token, price_text(best), "Buy" if buys else "Sell"))
    return Listed(found)


async def _feed(call: Call, market: int) -> MarketFeed:
    await call.services.markets.load_markets([market])
    if market not in call.services.markets.markets:
        raise not_found("market")
    return await call.services.current_book(market)


def _sides(feed: MarketFeed, outcome: Outcome) -> tuple[Mapping[int, int], Mapping[int, int]]:
    """Return bids and asks in the prices of an outcome."""
    if outcome is Outcome.YES:
        return feed.bids, feed.asks
    return _mirrored(feed.asks), _mirrored(feed.bids)


def _mirrored(side: Mapping[int, int]) -> dict[int, int]:
    return {PRICE_SCALE - price: lots for price, lots in side.items()}


def _levels(levels: Iterable[tuple[int, int]]) -> list[Level]:
    return [Level(price_text(price), shares_text(lots)) for price, lots in levels][:DEPTH]


def _status(state: int | str) -> str:
    return _STATUSES.get(state if isinstance(state, str) else state_name(state), "ACTIVE")


def _event(services: Services, event: EventView) -> _Fields:
    states = {_status(one.state) for one in event.markets}
    opened = [one.opens_at for one in event.markets if one.opens_at]
    return {
        "id": event.id,
        "createdAt": UNKNOWN_START,
        "title": event.name,
        "description": event.description,
        "status": next((one for one in get_args(Status) if one in states), "PENDING"),
        "startDate": moment(min(opened) * MS) if opened else UNKNOWN_START,
        "endDate": moment(event.closes_at * MS) if event.closes_at else NEVER,
        "image": _picture(services, event.picture),
        "resolutionSource": event.source or event.source_url,
        "volume": event.volume,
        "isFavorite": 0,
        "markets": [_market(services, one) for one in event.markets],
    }


def _market(services: Services, market: MarketView) -> _Fields:
    name = "0x" + market.id.to_bytes(32, "big").hex()
    winner = {"1": Outcome.YES, "0": Outcome.NO}.get(market.result or "")
    return {
        "id": market.id,
        "title": market.name,
        "question": market.name,
        "questionId": name,
        "image": _picture(services, market.picture),
        "rules": market.rules,
        "volume": market.volume,
        "status": _status(market.state),
        "resolvedAddress": None,
        "resolvedOutcome": winner and winner.name.title(),
        "resolvedOutcomeId": winner and str(token_of(market.id, winner)),
        "resolvedOn": None,
        "openOrderNumber": services.markets.markets[market.id].orders,
        "conditionId": name,
        "outcomes": [_outcome(market, one) for one in (Outcome.YES, Outcome.NO)],
    }


def _outcome(market: MarketView, outcome: Outcome) -> _Fields:
    token, last = token_of(market.id, outcome), market.result or market.last_price
    price = None if last is None else float(last)
    if price is not None and outcome is Outcome.NO:
        price = round(1 - price, 4)
    return {
        "id": token,
        "title": outcome.name.title(),
        "price": price,
        "tokenId": str(token),
        "outcomeType": token % 2,
    }


def _picture(services: Services, path: str | None) -> str:
    return services.settings.url + path if path else ""
