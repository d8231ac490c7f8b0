"""Past prices of tokens."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Final, Literal, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.client.history.candles import Chart, Closes
from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import data_page, read_number
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import Token, read_token
from quorumbook.cluster.services.web.api.adapters.polymarket.market_routes import state_of
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import OVER, known_market
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    Quota,
    Weight,
)
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.config import clocks
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

operations: Final = Operations("Polymarket: history")
POINTS_MAX: Final = 5_000
_FIDELITY: Final = b"quorumbook-fidelity"
_NS: Final = NANOSECONDS_PER_SECOND
_MINUTE: Final = 60
_DAY: Final = 86_400
_PERIODS: Final = {"1h": 3_600, "6h": 21_600, "1d": _DAY, "1w": 7 * _DAY, "1m": 30 * _DAY}
Interval = Literal["1h", "6h", "1d", "1w", "1m", "max", "all"]
Seconds = Annotated[float, Meta(ge=0, le=1 << 38)]
Minutes = Annotated[int, Meta(ge=1, le=1 << 20)]


class HistoryQuery(msgspec.Struct, frozen=True, rename="camel"):
    """A token, a period, and with `fidelity` the minutes between two prices."""

    market: str
    interval: Interval = "1d"
    start_ts: Seconds | None = None
    end_ts: Seconds | None = None
    fidelity: Minutes = 1


class BatchBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The same for several tokens."""

    markets: Annotated[list[str], Meta(max_length=20)]
    interval: Interval = "1d"
    start_ts: Seconds | None = None
    end_ts: Seconds | None = None
    fidelity: Minutes = 1


class DataQuery(msgspec.Struct, frozen=True):
    """The same for the Data API. `as_of` asks for the price at one moment."""

    token_id: str
    interval: Interval = "1d"
    start: Seconds | None = None
    end: Seconds | None = None
    as_of: Seconds | None = None
    bucket_seconds: Annotated[int, Meta(ge=_MINUTE, le=_DAY)] = _MINUTE
    limit: Annotated[int, Meta(ge=1, le=10_000)] = 10_000
    cursor: str = ""


class Point(msgspec.Struct, frozen=True):
    """A price at a time in seconds."""

    t: int
    p: float


class PriceHistory(msgspec.Struct, frozen=True):
    """Prices, the oldest first."""

    history: list[Point]


class _Prices(NamedTuple):
    points: list[Point]
    step: int
    """Seconds between two points."""


class _Period(NamedTuple):
    """In seconds, with its end."""

    start: int
    end: int
    is_over: bool = False
    """Whether the prices end with the last trade."""


@operations.get("/polymarket/prices-history")
async def get_history(call: Call, query: HistoryQuery) -> PriceHistory:
    """Get past prices of a token: the last one of each interval, from the first trade on.

    The header `Quorumbook-Fidelity` has the minutes between two prices. They are more than
    `fidelity` if there would be over 5,000 prices, or over 2,000 of a busy market.
    """
    period = (query.interval, query.start_ts, query.end_ts)
    (found,) = await _prices(call.services, [query.market], period, query.fidelity * _MINUTE)
    call.response_headers.append((_FIDELITY, b"%d" % (found.step // _MINUTE)))
    return PriceHistory(found.points)


@operations.post("/polymarket/batch-prices-history", Access.PUBLIC, Weight.READ)
async def get_histories(call: Call, body: BatchBody) -> dict[str, dict[str, list[Point]]]:
    """Get the same for several tokens. `Quorumbook-Fidelity` has the highest of them.

    Busy markets share the 2,000 prices.
    """
    call.use(Quota.READS, len(body.markets))
    period, step = (body.interval, body.start_ts, body.end_ts), body.fidelity * _MINUTE
    lines = await _prices(call.services, body.markets, period, step)
    found = dict(zip(body.markets, lines, strict=True))
    step = max((one.step for one in found.values()), default=step)
    call.response_headers.append((_FIDELITY, b"%d" % (step // _MINUTE)))
    return {"history": {one: prices.points for one, prices in found.items()}}


@operations.get("/polymarket/data-api/v2/prices-history")
async def list_prices(call: Call, query: DataQuery) -> dict[str, Any]:
    """List the same in pages."""
    if query.as_of is not None and (query.start, query.end) != (None, None):
        raise invalid("as_of", "name a moment or a period, not both")
    start, end = query.start, query.end
    if query.as_of is not None:
        start = end = min(query.as_of, clocks.time())
    period = (query.interval, start, end)
    ((points, step),) = await _prices(call.services, [query.token_id], period, query.bucket_seconds)
    after = read_number(query.cursor)
    points = [one for one in points if one.t > after]
    shown = points[: query.limit]
    return data_page(
        [{"timestamp": one.t, "price": one.p, "resolution_seconds": step} for one in shown],
        str(shown[-1].t) if len(points) > len(shown) else "",
    )


async def _prices(
    services: Services,
    names: Sequence[str],
    period: tuple[str, float | None, float | None],
    step: int,
) -> list[_Prices]:
    """Return the prices of each token in an interval, or between a start and an end."""
    (interval, start, until), now = period, int(clocks.time())
    end = now if until is None else int(min(until, now))
    is_whole_life = start is None and interval not in _PERIODS
    begin = end - _PERIODS.get(interval, end) if start is None else int(start)
    tokens, periods = [read_token(services.key, name) for name in names], {}
    if not tokens:
        return []
    for token in tokens:
        is_over = state_of(services, await known_market(services, token.market)) in OVER
        periods[token.market] = _Period(begin, end, is_over and is_whole_life)
    await services.history_lag.require_markets([*periods])
    return await services.past.ask(lambda history: _read(history, tokens, periods, step))


def _read(
    history: History, tokens: Sequence[Token], periods: Mapping[int, _Period], step: int
) -> list[_Prices]:
    """Return no price from before the first trade or outside the period of a token's market."""
    charts, last_prices = {}, {}
    for market, first_ns in history.first_trades_ns(periods).items():
        start, end, is_over = periods[market]
        if max(start, first_ns // _NS) > end:
            continue
        if last := history.last_trade(market, (end + 1) * _NS):
            last_prices[market] = last[1]
        since = max(start, first_ns // (_MINUTE * _NS) * _MINUTE)
        charts[market] = _chart(since, last[0] // _NS if is_over and last else end, step)
    lines = history.many_closes(charts)
    return [
        _points(one, charts[one.market], lines[one.market], last_prices.get(one.market))
        if one.market in lines
        else _Prices([], step)
        for one in tokens
    ]


def _chart(start: int, end: int, step: int) -> Chart:
    # Longer than was asked for if the points would be too many.
    step = max(step, -(-(end - start) // (_MINUTE * POINTS_MAX)) * _MINUTE)
    step += -step % _MINUTE  # The history keeps minutes also for months that were moved.
    return Chart(step * _NS, start * _NS, (end + 1) * _NS)


def _points(token: Token, chart: Chart, line: Closes, last_price: int | None) -> _Prices:
    start, end, step = chart.since_ns // _NS, chart.until_ns // _NS - 1, line.width_ns // _NS
    prices = {max(start, at // _NS): one for at, one in line.by_start.items()}
    if last_price is not None:  # The candles of a moved month lack the unfinished minute.
        prices[max(start, end - end % step)] = last_price
    return _Prices([Point(at, token.price(one) / PRICE_SCALE) for at, one in prices.items()], step)
