"""Past order books and best prices, for backtests."""

from typing import Annotated, Final, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.client.history.books import Levels
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.past_books import books_before, created_ns, first_kept_ns
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, not_found
from quorumbook.cluster.services.web.views.amounts import optional_price, price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import MS, Level
from quorumbook.node.domain.terms import ASK, BID, MarketState

operations: Final = Operations("History")
_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)


class PastBookQuery(msgspec.Struct, frozen=True):
    """At which time, and how many levels of each side."""

    at: Annotated[int, Meta(ge=1, le=1 << 42, description="Milliseconds since 1970")]
    depth: Annotated[int, Meta(ge=1, le=2_000)] = 50


class PastBook(msgspec.Struct, frozen=True):
    """An order book after everything up to the millisecond `at`, the best prices first."""

    market: int
    at: int
    bids: list[Level]
    asks: list[Level]


class BestPrices(msgspec.Struct, frozen=True):
    """The best bid and offer of YES at the end of the interval that begins at `time`."""

    time: int
    bid: str | None
    ask: str | None


class Quoted(NamedTuple):
    """The best prices of some intervals."""

    prices: list[BestPrices]
    next_from: int | None
    """The first interval that was left out to bound the work."""


@operations.get("/v1/markets/{market}/past-book", for_play_money=True)
async def get_past_book(call: Call, query: PastBookQuery) -> PastBook:
    """Get the order book of a closed market at a past time, in YES prices."""
    services = call.services
    market = await services.find(Kind.MARKET, call.path["market"])
    record = services.markets.markets.get(market)
    if record is None:
        raise not_found("market")
    if (services.markets.tickers.get(market) or record).state not in _OVER:
        raise Problem(409, "market_not_closed", "past books are served once a market has closed")

    def read(transaction: Transaction) -> Levels:
        _require_kept(transaction, query.at, "at")
        return next(books_before(transaction, market, [(query.at + 1) * MS]))

    await services.history_lag.require_markets([market])
    found = await services.past.read(read)
    bids, asks = (
        sorted(
            ((price, lots) for (own, price), lots in found.items() if own == side),
            reverse=side == BID,
        )
        for side in (BID, ASK)
    )
    return PastBook(market, query.at, _levels(bids[: query.depth]), _levels(asks[: query.depth]))


def read_best_prices(
    transaction: Transaction, market: int, starts: range, *, is_start_given: bool
) -> Quoted:
    """Return the best prices of the intervals with these starts, from the market's creation on.

    The last interval ends where the range does.
    Raises Problem if the caller has asked for a time whose events were removed.
    """
    width, born_ns = starts.step, created_ns(transaction, market)
    ends = {start: min(start + width, starts.stop) for start in starts}
    wanted = [start for start in starts if born_ns is not None and ends[start] * MS > born_ns]
    if wanted and is_start_given:
        _require_kept(transaction, ends[wanted[0]], "from")
    kept_ns = first_kept_ns(transaction)
    wanted = [start for start in wanted if ends[start] * MS >= kept_ns]
    books = books_before(transaction, market, [ends[start] * MS for start in wanted])
    prices = [
        BestPrices(
            start,
            optional_price(max((price for side, price in levels if side == BID), default=0)),
            optional_price(min((price for side, price in levels if side == ASK), default=0)),
        )
        for start, levels in zip(wanted, books, strict=False)
    ]
    return Quoted(prices, wanted[len(prices)] if len(prices) < len(wanted) else None)


def _require_kept(transaction: Transaction, at_ms: int, field: str) -> None:
    if at_ms * MS < (kept_ns := first_kept_ns(transaction)):
        raise invalid(field, f"the operator has removed the books from before {-(-kept_ns // MS)}")


def _levels(side: list[tuple[int, int]]) -> list[Level]:
    return [(price_text(price), shares_text(lots)) for price, lots in side]
