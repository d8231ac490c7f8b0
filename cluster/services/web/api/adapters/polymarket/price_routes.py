"""Order books and prices of tokens."""

from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from functools import partial
from hashlib import sha1
from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    read_token,
    split_names,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    KnownMarket,
    known_market,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    Quota,
    Weight,
)
from quorumbook.cluster.services.web.exchange.venue.market_feed import MarketFeed
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts, next_turn
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.views.amounts import price_text, shares_text, write_amount
from quorumbook.config import clocks
from quorumbook.node.domain.terms import BID
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Polymarket: prices")
TOKENS_MAX: Final = 500
TOKENS_A_READ: Final = 10
"""So many tokens of a list count as one request more."""
SIDES: Final = ("BUY", "SELL")


class TokenQuery(msgspec.Struct, frozen=True):
    """A token."""

    token_id: str


class PriceQuery(msgspec.Struct, frozen=True):
    """A token, and a side of its book."""

    token_id: str
    side: str


class TokensQuery(msgspec.Struct, frozen=True):
    """Tokens, with commas."""

    token_ids: tuple[str, ...]


class PricesQuery(TokensQuery, frozen=True):
    """Tokens, and a side for each."""

    sides: tuple[str, ...]


class BookParams(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One token of several; `side` matters for prices only."""

    token_id: str
    side: str | None = ""


Tokens = Annotated[list[BookParams], Meta(max_length=TOKENS_MAX)]


class Level(msgspec.Struct, frozen=True):
    """A price, and the shares that are there."""

    price: str
    size: str


class BookSummary(msgspec.Struct, frozen=True):
    """An order book, the best prices last. Its hash is made of these fields in this order."""

    market: str
    asset_id: str
    timestamp: str
    hash: str
    bids: list[Level]
    asks: list[Level]
    min_order_size: str
    tick_size: str
    neg_risk: bool
    last_trade_price: str


class TickSize(msgspec.Struct, frozen=True):
    """The smallest step of prices."""

    minimum_tick_size: float


class NegRisk(msgspec.Struct, frozen=True):
    """For which contract clients sign their orders."""

    neg_risk: bool


class FeeRate(msgspec.Struct, frozen=True):
    """What takers pay, in basis points."""

    base_fee: int


class Midpoint(msgspec.Struct, frozen=True):
    """The middle of bid and ask."""

    mid: str


class Price(msgspec.Struct, frozen=True):
    """The best price of a side."""

    price: str


class Spread(msgspec.Struct, frozen=True):
    """The difference of ask and bid."""

    spread: str


class LastTrade(msgspec.Struct, frozen=True):
    """The price of the last trade, 0 before the first; the side is the taker's."""

    price: str
    side: str


class LastTradeOf(msgspec.Struct, frozen=True):
    """The same of one token among several."""

    token_id: str
    price: str
    side: str


@operations.get("/polymarket/book")
async def get_book(call: Call, query: TokenQuery) -> BookSummary:
    """Get an order book."""
    return await book_of(call.services, query.token_id)


@operations.post("/polymarket/books", Access.PUBLIC, Weight.READ)
async def get_books(call: Call, body: Tokens) -> list[BookSummary]:
    """Get several order books. Unknown tokens are left out, as in all answers for several."""
    call.use(Quota.READS, len(body) // TOKENS_A_READ)
    known = await _only_known(call.services, body)
    return await gather_in_parts(lambda one: book_of(call.services, one.token_id), known, 1)


@operations.get("/polymarket/tick-size", skips_queue=True)
async def get_tick_size(call: Call, query: TokenQuery) -> TickSize:
    """Get the tick size."""
    _, known = await _known(call.services, query.token_id)
    return TickSize(known.tick / PRICE_SCALE)


@operations.get("/polymarket/tick-size/{token}", skips_queue=True)
async def get_tick_size_by_path(call: Call) -> TickSize:
    """Get the same."""
    return await get_tick_size(call, TokenQuery(call.path["token"]))


@operations.get("/polymarket/neg-risk", skips_queue=True)
async def get_neg_risk(call: Call, query: TokenQuery) -> NegRisk:
    """Get whether the market is one of several that exclude each other: clients need not know."""
    await _known(call.services, query.token_id)
    return NegRisk(neg_risk=False)


@operations.get("/polymarket/neg-risk/{token}", skips_queue=True)
async def get_neg_risk_by_path(call: Call) -> NegRisk:
    """Get the same."""
    return await get_neg_risk(call, TokenQuery(call.path["token"]))


@operations.get("/polymarket/fee-rate", skips_queue=True)
async def get_fee_rate(call: Call, query: TokenQuery) -> FeeRate:
    """Get what takers pay."""
    _, known = await _known(call.services, query.token_id)
    return FeeRate(known.fee_bps)


@operations.get("/polymarket/fee-rate/{token}", skips_queue=True)
async def get_fee_rate_by_path(call: Call) -> FeeRate:
    """Get the same."""
    return await get_fee_rate(call, TokenQuery(call.path["token"]))


@operations.get("/polymarket/midpoint")
async def get_midpoint(call: Call, query: TokenQuery) -> Midpoint:
    """Get the middle of bid and ask."""
    return Midpoint(await _midpoint(call.services, query.token_id))


@operations.post("/polymarket/midpoints", Access.PUBLIC, Weight.READ)
async def get_midpoints(call: Call, body: Tokens) -> dict[str, str]:
    """Get the same for several tokens."""
    return await _each(call, body, _midpoint)


@operations.get("/polymarket/midpoints")
async def get_midpoints_by_query(call: Call, query: TokensQuery) -> dict[str, str]:
    """Get the same."""
    return await get_midpoints(call, _tokens(query))


@operations.get("/polymarket/price")
async def get_price(call: Call, query: PriceQuery) -> Price:
    """Get the best price of a side: BUY for the bid, SELL for the ask."""
    return Price(await _price(call.services, query.token_id, query.side))


@operations.post("/polymarket/prices", Access.PUBLIC, Weight.READ)
async def get_prices(call: Call, body: Tokens) -> dict[str, dict[str, str]]:
    """Get the same for several tokens and sides. Without a side, a token has both."""
    found: dict[str, dict[str, str]] = {}
    for one in await _only_known(call.services, body):
        await next_turn()
        for side in [one.side] if one.side else SIDES:
            price = await _price(call.services, one.token_id, side)
            found.setdefault(one.token_id, {})[side.upper()] = price
    return found


@operations.get("/polymarket/prices")
async def get_prices_by_query(call: Call, query: PricesQuery) -> dict[str, dict[str, str]]:
    """Get the same."""
    tokens, sides = _tokens(query), split_names(query.sides)
    if len(tokens) != len(sides):
        raise invalid("sides", "name one side for each token")
    pairs = zip(tokens, sides, strict=True)
    return await get_prices(call, [BookParams(one.token_id, side) for one, side in pairs])


@operations.get("/polymarket/spread")
async def get_spread(call: Call, query: TokenQuery) -> Spread:
    """Get the difference of ask and bid."""
    return Spread(await _spread(call.services, query.token_id))


@operations.post("/polymarket/spreads", Access.PUBLIC, Weight.READ)
async def get_spreads(call: Call, body: Tokens) -> dict[str, str]:
    """Get the same for several tokens."""
    return await _each(call, body, _spread)


@operations.get("/polymarket/last-trade-price")
async def get_last_trade_price(call: Call, query: TokenQuery) -> LastTrade:
    """Get the price of the last trade."""
    return LastTrade(*await _last_trade(call.services, query.token_id))


@operations.post("/polymarket/last-trades-prices", Access.PUBLIC, Weight.READ)
async def get_last_trades_prices(call: Call, body: Tokens) -> list[LastTradeOf]:
    """Get the same for several tokens. Those that have not traded are left out."""
    found = await _each(call, body, _last_trade)
    return [LastTradeOf(name, price, side) for name, (price, side) in found.items() if side]


@operations.get("/polymarket/last-trades-prices")
async def get_last_trades_prices_by_query(call: Call, query: TokensQuery) -> list[LastTradeOf]:
    """Get the same."""
    return await get_last_trades_prices(call, _tokens(query))


async def book_of(services: Services, token_id: str) -> BookSummary:
    """Return the order book of a token with its hash. Raises Problem, ClientError."""
    token, known = await _known(services, token_id)
    return summarize(services, known, token, await services.current_book(token.market))


def summarize(
    services: Services, known: KnownMarket, token: Token, feed: MarketFeed
) -> BookSummary:
    """Return the order book of a token as it is now, with its hash."""
    bids, asks = (feed.bids, feed.asks) if token.is_yes else (feed.asks, feed.bids)
    price, _ = last_trade(services, known, token)
    summary = BookSummary(
        condition_text(token.market),
        token_text(services.key, token),
        str(clocks.time_ns() // 1_000_000),
        "",
        _levels(token, bids, falls=False),
        _levels(token, asks, falls=True),
        shares_text(known.least_lots),
        known.tick_text,
        neg_risk=False,
        last_trade_price=price,
    )
    content = msgspec.json.encode(summary)
    return msgspec.structs.replace(summary, hash=sha1(content, usedforsecurity=False).hexdigest())


def last_trade(services: Services, known: KnownMarket, token: Token) -> tuple[str, str]:
    """Return price and side of a token's last trade: 0 and nothing before the first."""
    newest: Any = services.markets.tickers.get(token.market) or known.record
    if not newest.last_price:
        return "0", ""
    buys = (newest.last_side == BID) is token.is_yes
    return price_text(token.price(newest.last_price)), "BUY" if buys else "SELL"


def best_prices(services: Services, token: Token) -> tuple[int, int]:
    """Return bid and ask of a token; 0 and 1 USDC where nobody bids or asks."""
    ticker = services.markets.tickers.get(token.market)
    bid, ask = (ticker.bid, ticker.ask or PRICE_SCALE) if ticker else (0, PRICE_SCALE)
    return (bid, ask) if token.is_yes else (PRICE_SCALE - ask, PRICE_SCALE - bid)


def _tokens(query: TokensQuery) -> list[BookParams]:
    names = split_names(query.token_ids)
    if len(names) > TOKENS_MAX:
        raise invalid("token_ids", f"name up to {TOKENS_MAX} tokens")
    return [BookParams(one) for one in names]


async def _each[Answer](
    call: Call, tokens: list[BookParams], one: Callable[[Services, str], Awaitable[Answer]]
) -> dict[str, Answer]:
    names = list(dict.fromkeys(each.token_id for each in await _only_known(call.services, tokens)))
    found = await gather_in_parts(partial(one, call.services), names, 1)
    return dict(zip(names, found, strict=True))


async def _only_known(services: Services, asked: list[BookParams]) -> list[BookParams]:
    """Leave out the tokens without a market, so that they do not fail the answer for the others."""
    markets: dict[str, int] = {}
    for params in asked:
        with suppress(Problem):
            markets[params.token_id] = read_token(services.key, params.token_id).market
    await services.markets.load_markets(set(markets.values()))
    return [params for params in asked if markets.get(params.token_id) in services.markets.markets]


async def _known(services: Services, token_id: str) -> tuple[Token, KnownMarket]:
    token = read_token(services.key, token_id)
    return token, await known_market(services, token.market)


async def _midpoint(services: Services, token_id: str) -> str:
    token, _ = await _known(services, token_id)
    return write_amount(sum(best_prices(services, token)) * 5, 5)


async def _price(services: Services, token_id: str, side: str) -> str:
    if side.upper() not in SIDES:
        raise invalid("side", "Invalid side")
    token, _ = await _known(services, token_id)
    return price_text(best_prices(services, token)[side.upper() == "SELL"])


async def _spread(services: Services, token_id: str) -> str:
    token, _ = await _known(services, token_id)
    bid, ask = best_prices(services, token)
    return price_text(ask - bid)


async def _last_trade(services: Services, token_id: str) -> tuple[str, str]:
    token, known = await _known(services, token_id)
    return last_trade(services, known, token)


def _levels(token: Token, side: Mapping[int, int], *, falls: bool) -> list[Level]:
    found = sorted(((token.price(one), lots) for one, lots in side.items()), reverse=falls)
    return [Level(price_text(price), shares_text(lots)) for price, lots in found]
