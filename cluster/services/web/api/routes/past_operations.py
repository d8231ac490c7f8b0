"""Operations about the past: candles, and what an account has done."""

from collections.abc import Collection
from functools import partial
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.history import History
from quorumbook.client.history.candles import Chart
from quorumbook.client.history.records import Candle, FillRecord
from quorumbook.cluster.services.web.api.routes.past_books import BestPrices, read_best_prices
from quorumbook.cluster.services.web.api.serving.operations import Access, Cache, Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts, next_turn
from quorumbook.cluster.services.web.transport.http.lists import LIMIT_DEFAULT, LIMIT_MAX, Page
from quorumbook.cluster.services.web.transport.http.periods import PeriodQuery, Time
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found
from quorumbook.cluster.services.web.views.amounts import (
    money_text,
    price_text,
    shares_text,
)
from quorumbook.cluster.services.web.views.choices import row_of
from quorumbook.cluster.services.web.views.market_details import CLOSED_STATES
from quorumbook.cluster.services.web.views.market_views import MS
from quorumbook.cluster.services.web.views.order_views import (
    SIDES,
    Number,
    Outcome,
    Side,
    liquidity_name,
)
from quorumbook.cluster.services.web.views.without_parlays import without_parlays
from quorumbook.config import clocks

operations: Final = Operations("History")
CANDLES_MAX: Final = 5_000
CANDLES_DEFAULT: Final = 500
MARKETS_MAX: Final = 200
_MINUTE_MS: Final = 60_000
_WIDTHS: Final = {
    "1s": 1_000,
    "10s": 10_000,
    "1m": _MINUTE_MS,
    "5m": 5 * _MINUTE_MS,
    "15m": 15 * _MINUTE_MS,
    "1h": 60 * _MINUTE_MS,
    "6h": 360 * _MINUTE_MS,
    "1d": 1_440 * _MINUTE_MS,
}
_SPARKLINE_MS: Final = 30 * _WIDTHS["1d"]
_SPARKLINE_STEPS: Final = 47
_QUOTES: Final = "With `quotes`: the best prices of each interval, also before the first trade"
_NEXT_FROM: Final = "If the answer ends early to bound its work: the `from` of the next request"
Interval = Literal["1s", "10s", "1m", "5m", "15m", "1h", "6h", "1d"]
CandleView = Annotated[
    tuple[int | str, ...],
    row_of("Time, open, high, low, close, shares", "integer", *5 * ["string"]),
]


class PastQuery(PeriodQuery, frozen=True):
    """Which page, of all markets or of one, of all times or of a period."""

    market: Number | None = None
    cursor: Annotated[str, Meta(pattern="^[0-9-]*$", max_length=100)] = ""
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


class CandlesQuery(msgspec.Struct, frozen=True, rename={"since": "from", "until": "to"}):
    """Candles of an interval, by default the last 500 up to now. None has anything from `to` on."""

    interval: Interval = "1h"
    since: Time | None = None
    until: Time | None = None


class MarketCandlesQuery(CandlesQuery, frozen=True, rename={"since": "from", "until": "to"}):
    """The same, and with `quotes` the best bid and offer of each interval."""

    quotes: bool = False


class ManyCandlesQuery(
    CandlesQuery, frozen=True, kw_only=True, rename={"since": "from", "until": "to"}
):
    """The same for several markets, whose numbers have commas between them."""

    markets: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10})*$")]


class Candles(msgspec.Struct, frozen=True):
    """Time, open, high, low, close and shares of each interval, the oldest first, in YES prices."""

    market: int
    interval: str
    data: list[CandleView]
    quotes: Annotated[list[BestPrices], Meta(description=_QUOTES)] | msgspec.UnsetType = (
        msgspec.UNSET
    )
    next_from: Annotated[int, Meta(description=_NEXT_FROM)] | msgspec.UnsetType = msgspec.UNSET


class ManyCandles(msgspec.Struct, frozen=True):
    """Candles by market."""

    interval: str
    data: dict[str, list[CandleView]]


class SparklinesQuery(msgspec.Struct, frozen=True):
    """Up to 200 markets, whose numbers have commas between them."""

    markets: Annotated[str, Meta(pattern="^[0-9]{1,10}(,[0-9]{1,10}){0,199}$")]


class Sparklines(msgspec.Struct, frozen=True):
    """Prices of YES at equal distances in time, the oldest first, by market."""

    data: dict[str, list[str]]


class ProfitQuery(msgspec.Struct, frozen=True, rename={"since": "from"}):
    """Since when; by default since the account was opened."""

    since: Time = 0


class Profit(msgspec.Struct, frozen=True):
    """Realized profit after fees, by average cost: now, and after each time in `data`."""

    realized: str
    data: list[Annotated[tuple[int | str, ...], row_of("Time, sum", "integer", "string")]]


class OwnFill(msgspec.Struct, frozen=True):
    """A fill of an order of the account, at the price of the order's outcome."""

    id: str
    order_id: str
    client_order_id: str
    market: int
    side: Side
    outcome: Outcome
    price: str
    shares: str
    fee: str
    liquidity: str
    time: int


@operations.get("/v1/markets/{market}/candles", for_play_money=True, cache=Cache())
async def get_candles(call: Call, query: MarketCandlesQuery) -> Candles:
    """Get candles of a market.

    They end at the market's close. Without `from`, they are the last 500 before that.

    An interval without a trade has the last price before it.
    """
    market = await call.services.find(Kind.MARKET, call.path["market"])
    if not market:
        raise not_found("market")
    if call.services.markets.state(market) in CLOSED_STATES:
        query = await _until_close(call, market, query)
    (found,) = (await _candles(call, [market], query)).values()
    if not query.quotes:
        return Candles(market, query.interval, found)
    width, (since, until) = _WIDTHS[query.interval], _period(query)
    starts = range(since - since % width, min(until, clocks.time_ns() // MS), width)
    prices, next_from = await call.services.past.read(
        lambda one: read_best_prices(one, market, starts, is_start_given=query.since is not None)
    )
    if next_from is None:
        return Candles(market, query.interval, found, prices)
    earlier = [one for one in found if int(one[0]) < next_from]
    return Candles(market, query.interval, earlier, prices, next_from)


@operations.get("/v1/candles", for_play_money=True, cache=Cache())
async def list_candles(call: Call, query: ManyCandlesQuery) -> ManyCandles:
    """Get candles of up to 200 markets, for small charts."""
    markets = [int(one) for one in query.markets.split(",", MARKETS_MAX + 1)[: MARKETS_MAX + 1]]
    if len(markets) > MARKETS_MAX:
        raise invalid("markets", f"ask for up to {MARKETS_MAX} markets at once")
    found = await _candles(call, markets, query)
    return ManyCandles(query.interval, {str(number): one for number, one in found.items()})


@operations.get("/v1/sparklines", for_play_money=True, cache=Cache())
async def list_sparklines(call: Call, query: SparklinesQuery) -> Sparklines:
    """Get up to 50 prices of each market, from its first trade or for its last 30 days."""
    markets = {int(one) for one in query.markets.split(",")}
    await call.services.history_lag.require_markets(markets)
    found = await call.services.past.ask(
        lambda history: _sparklines(history, markets, clocks.time_ns())
    )
    return Sparklines(found)


@operations.get("/v1/profit", Access.READ, for_play_money=True)
async def get_profit(call: Call, query: ProfitQuery) -> Profit:
    """Get the account's realized profit, and how it came about."""
    await call.services.history_lag.require_account(call.account)
    course = await call.services.past.ask(
        lambda history: history.profits(call.account, since_ns=query.since * MS)
    )
    points: list[tuple[int | str, ...]] = [(at // MS, money_text(total)) for at, total in course]
    return Profit(money_text(course[-1][1] if course else 0), points)


@operations.get("/v1/fills", Access.READ, for_play_money=True)
async def list_fills(call: Call, query: PastQuery) -> Page[OwnFill]:
    """List the account's fills, the newest first.

    `from` and `to` select a period, which includes `from` and excludes `to`.
    """
    since_ns, until_ns = query.period()
    await call.services.history_lag.require_account(call.account)
    page = await call.services.past.ask(
        lambda history: without_parlays(
            partial(
                history.fills,
                call.account,
                market=query.market or 0,
                since_ns=since_ns,
                until_ns=until_ns,
            ),
            query.cursor,
            query.limit,
        )
    )
    return Page([fill_view(one) for one in page.items], page.cursor or None)


async def _until_close(call: Call, market: int, query: MarketCandlesQuery) -> MarketCandlesQuery:
    """Return a query that ends no later than the interval in which its market has closed."""
    await call.services.history_lag.require_markets([market])
    closed = await call.services.past.ask(lambda history: history.closing_times(market))
    if market not in closed:
        return query
    width, (_, until) = _WIDTHS[query.interval], _period(query)
    end = (closed[market] // MS // width + 1) * width
    return msgspec.structs.replace(query, until=min(until, end))


def _period(query: CandlesQuery) -> tuple[int, int]:
    width = _WIDTHS[query.interval]
    until = query.until if query.until is not None else clocks.time_ns() // MS
    since = query.since if query.since is not None else max(0, until - CANDLES_DEFAULT * width)
    if (until - since) // width > CANDLES_MAX:
        raise invalid("from", f"ask for up to {CANDLES_MAX} intervals at once")
    return since, until


async def _candles(
    call: Call, markets: list[int], query: CandlesQuery
) -> dict[int, list[CandleView]]:
    width, (since, until) = _WIDTHS[query.interval], _period(query)
    charts = dict.fromkeys(markets, Chart(width * MS, since * MS, max(since, until) * MS))
    await call.services.history_lag.require_markets(markets)
    found = await call.services.past.ask(lambda history: history.many_candles(charts))
    shown = {}
    for number, candles in found.items():
        await next_turn()
        shown[number] = await map_in_parts(_candle, candles)
    return shown


def _sparklines(history: History, markets: Collection[int], now_ns: int) -> dict[str, list[str]]:
    closed_ns = history.many_closing_times([*markets])
    charts = {
        market: _small_chart(first_ns, closed_ns.get(market, now_ns), now_ns)
        for market, first_ns in history.first_trades_ns(markets).items()
    }
    return {str(market): [] for market in markets} | {
        str(market): [price_text(one) for one in (line.open, *line.by_start.values()) if one]
        for market, line in history.many_closes(charts).items()
    }


def _small_chart(first_ns: int, last_ns: int, now_ns: int) -> Chart:
    since_ns = max(first_ns, last_ns - _SPARKLINE_MS * MS)
    age = (last_ns - since_ns) // MS
    # The history keeps candles of a minute and of an hour. Their multiples need no trades.
    unit = next((one for one in (_WIDTHS["1h"], _MINUTE_MS) if age > 10 * one), 1_000)
    width = unit * (1 + age // (unit * _SPARKLINE_STEPS))
    return Chart(width * MS, since_ns, now_ns)


def _candle(one: Candle) -> CandleView:
    prices = (
        price_text(one.open),
        price_text(one.high),
        price_text(one.low),
        price_text(one.close),
    )
    return (one.start_ns // MS, *prices, shares_text(one.lots))


def fill_view(one: FillRecord) -> OwnFill:
    """Return a fill of the history as the API shows it."""
    side, outcome = SIDES[one.intent]
    return OwnFill(
        str(one.fill_id),
        str(one.order_id),
        str(one.client_order_id),
        one.market,
        side,
        outcome,
        price_text(one.price),
        shares_text(one.lots),
        money_text(one.fee),
        liquidity_name(one.liquidity),
        one.stamp_ns // MS,
    )
