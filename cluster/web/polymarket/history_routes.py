"""Past prices of tokens."""

import time
from typing import Annotated, Any, Final, Literal, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.cluster.web.http.problems import invalid
from quorumbook.cluster.web.polymarket.cursors import data_page, read_number
from quorumbook.cluster.web.polymarket.identifiers import Token, read_token
from quorumbook.cluster.web.polymarket.market_routes import state_of
from quorumbook.cluster.web.polymarket.markets import OVER, known_market
from quorumbook.cluster.web.services import Services
from quorumbook.cluster.web.serving.operations import Access, Call, Operations, Quota, Weight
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


@operations.get("/polymarket/prices-history")
async def get_history(call: Call, query: HistoryQuery) -> PriceHistory:
    """Get past prices of a token: the last one of each interval, from the first trade on.

    The header `Quorumbook-Fidelity` has the minutes between two prices. They are more than
    `fidelity` if there would be over 5,000 prices, or over 2,000 of a busy market.
    """
    period = (query.interval, query.start_ts, query.end_ts)
    found = await _prices(call.services, query.market, period, query.fidelity * _MINUTE)
    call.response_headers.append((_FIDELITY, b"%d" % (found.step // _MINUTE)))
    return PriceHistory(found.points)


@operations.post("/polymarket/batch-prices-history", Access.PUBLIC, Weight.READ)
async def get_histories(call: Call, body: BatchBody) -> dict[str, dict[str, list[Point]]]:
    """Get the same for several tokens. `Quorumbook-Fidelity` has the highest of them."""
    call.use(Quota.READS, len(body.markets))
    period, step = (body.interval, body.start_ts, body.end_ts), body.fidelity * _MINUTE
    found = {one: await _prices(call.services, one, period, step) for one in body.markets}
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
        start = end = min(query.as_of, time.time())
    period = (query.interval, start, end)
    points, step = await _prices(call.services, query.token_id, period, query.bucket_seconds)
    after = read_number(query.cursor)
    points = [one for one in points if one.t > after]
    shown = points[: query.limit]
    return data_page(
        [{"timestamp": one.t, "price": one.p, "resolution_seconds": step} for one in shown],
        str(shown[-1].t) if len(points) > len(shown) else "",
    )


async def _prices(
    services: Services, name: str, period: tuple[str, float | None, float | None], step: int
) -> _Prices:
    """Return the prices of a token in an interval, or between a start and an end."""
    token, now = read_token(services.key, name), int(time.time())
    is_over = state_of(services, await known_market(services, token.market)) in OVER
    interval, start, until = period
    end = now if until is None else int(min(until, now))
    is_whole_life = start is None and interval not in _PERIODS
    begin = end - _PERIODS.get(interval, end) if start is None else int(start)
    await services.history_lag.require_markets([token.market])
    return await services.past.ask(
        lambda history: _read(history, token, (begin, end), step, is_over=is_over and is_whole_life)
    )


def _read(
    history: History, token: Token, period: tuple[int, int], step: int, *, is_over: bool
) -> _Prices:
    """Return no price from before the first trade or outside the period.

    With `is_over`, the prices end with the last trade.
    """
    start, end = period
    first_ns = history.first_trade_ns(token.market)
    if first_ns is None or max(start, first_ns // _NS) > end:
        return _Prices([], step)
    last = history.last_trade(token.market, (end + 1) * _NS)
    start = max(start, first_ns // (_MINUTE * _NS) * _MINUTE)
    if is_over and last:
        end = last[0] // _NS
    # Longer than was asked for if the points would be too many.
    step = max(step, -(-(end - start) // (_MINUTE * POINTS_MAX)) * _MINUTE)
    step += -step % _MINUTE  # The history keeps minutes also for months that were moved.
    width_ns, _, closes = history.closes(
        token.market, step * _NS, since_ns=start * _NS, until_ns=(end + 1) * _NS
    )
    step, prices = width_ns // _NS, {max(start, at // _NS): one for at, one in closes.items()}
    if last:  # The last candle may have trades from after the end.
        prices[max(start, end - end % step)] = last[1]
    return _Prices([Point(at, token.price(one) / PRICE_SCALE) for at, one in prices.items()], step)
