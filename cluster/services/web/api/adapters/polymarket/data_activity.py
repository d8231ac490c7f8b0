"""Public trades and an account's activity, as Polymarket's Data API has them."""

import heapq
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby, islice
from typing import Final, NamedTuple

from quorumbook.client.event_types.public_events import Fill
from quorumbook.client.history import History
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.paging import all_items
from quorumbook.client.history.records import EntryType, StatementEntry, TradeRecord
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.services.web.api.adapters.polymarket.data_positions import (
    Json,
    market_labels,
    token_labels,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.fills import wait_for_recorder
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    side_of,
    token_of,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import SHARE, USDC
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.terms import BID, Liquidity, MatchKind
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

SCANNED_MAX: Final = 50_000
"""Rows of an account that one request reads."""
OF_MARKETS_MAX: Final = 8_000
"""The same for markets, beyond those that it returns. Their rows are far apart on the disk."""
MARKETS_MAX: Final = 500
KEY_SIZE: Final = 4
_TYPES: Final[dict[int, str]] = {
    EntryType.FILL: "TRADE",
    EntryType.SPLIT: "SPLIT",
    EntryType.MERGE: "MERGE",
    EntryType.MERGE_OUTCOMES: "MERGE",
    EntryType.REDEEM: "REDEEM",
    EntryType.CONVERT: "CONVERSION",
    EntryType.DEPOSIT: "DEPOSIT",
    EntryType.WITHDRAWAL: "WITHDRAWAL",
}


class Activity(NamedTuple):
    """One side of a trade, or another change of an account."""

    key: tuple[int, ...]
    """Its place in time: timestamp, log index, ordinal, part."""
    type: str
    """Empty for a change that this API does not show."""
    market: int
    lots: int
    money: int
    token: Token | None = None
    side: str = ""
    price: int = 0
    fill_id: int = 0
    is_taker: bool = False

    def view(self, services: Services, wallet: str) -> Json:
        """Return it for version 2.

        No transaction belongs to a single trade. But @polymarket/client requires a hash, and
        programs tell rows apart by it, so it is made of the row's place in the log.
        """
        place = "".join(f"{one:016x}" for one in self.key)
        labels = market_labels(services, self.market) if self.market else {}
        return {
            **(token_labels(services, self.token) if self.token else labels),
            **({"id": str(self.fill_id)} if self.fill_id else {}),
            "type": self.type,
            "proxy_wallet": wallet,
            "side": self.side,
            "size": self.lots / SHARE,
            "usdc_size": self.money / USDC,
            "price": self.price / PRICE_SCALE,
            "timestamp": self.key[0] // NANOSECONDS_PER_SECOND,
            "transaction_hash": f"0x{place:0>64}",
        }


@dataclass(frozen=True)
class Search:
    """Which rows to find, and how many at most."""

    count: int
    markets: frozenset[int] | None
    """None for all."""
    start: int
    end: int
    """In seconds, both included; an end of 0 is none."""
    accepts: Callable[[Activity], bool]
    after: tuple[int, ...] = ()
    oldest_first: bool = False

    @property
    def period(self) -> tuple[int, int]:
        """Return from and until when to read, in ns."""
        since = min(self.start * NANOSECONDS_PER_SECOND, FOREVER_NS)
        until = min((self.end + 1) * NANOSECONDS_PER_SECOND, FOREVER_NS) if self.end else FOREVER_NS
        if not self.after:
            return since, until
        at = min(self.after[0], FOREVER_NS - 1)
        return (max(since, at), until) if self.oldest_first else (since, min(until, at + 1))

    def take(self, rows: Iterable[Activity], *, of_markets: bool = True) -> list[Activity]:
        """Return the first rows that match. Raises Problem rather than leave one out."""
        most = OF_MARKETS_MAX + 2 * self.count if of_markets else SCANNED_MAX
        return list(islice(self._matching(rows, most), self.count))

    def _matching(self, rows: Iterable[Activity], most: int) -> Iterator[Activity]:
        since, until = self.period
        for number, one in enumerate(rows):
            if number == most:
                raise Problem(400, "search_too_long", "narrow this search with start and end")
            is_next = not self.after or (
                one.key > self.after if self.oldest_first else one.key < self.after
            )
            is_there = not is_parlay(one.market) and (
                self.markets is None or one.market in self.markets
            )
            is_shown = one.type and is_there and since <= one.key[0] < until
            if is_next and is_shown and self.accepts(one):
                yield one


async def own_activity(services: Services, account: int, search: Search) -> list[Activity]:
    """Return what has happened to an account. Raises Problem without a history."""
    since, until = search.period
    only = next(iter(search.markets)) if search.markets and len(search.markets) == 1 else 0

    def read(history: History) -> list[Activity]:
        options = {"since_ns": since, "until_ns": until, "oldest_first": search.oldest_first}
        entries = all_items(history.entries, account, market=only, **options)
        return search.take(map(_of_entry, entries), of_markets=bool(only))

    await services.history_lag.require_account(account)
    return await services.past.ask(read)


async def public_trades(services: Services, search: Search) -> list[Activity]:
    """Return both sides of the trades of markets, the newest first. Old ones need the history."""
    if search.markets is None or len(search.markets) > MARKETS_MAX:
        raise Problem(
            400, "market_invalid", f"name a user, an event or up to {MARKETS_MAX} markets"
        )
    markets, (since, until) = search.markets & services.markets.markets.keys(), search.period

    def read(history: History) -> list[Activity]:
        options = {"since_ns": since, "until_ns": until, "limit": max(10, 1_000 // len(markets))}
        recorded = [_sides(all_items(history.trades, one, **options)) for one in markets]
        merged = heapq.merge(newest, *recorded, key=lambda one: one.key, reverse=True)
        return search.take(next(same) for _, same in groupby(merged, lambda one: one.key))

    if not markets:
        return []
    if len(markets) > 1:
        newest: list[Activity] = []
        tickers = services.markets.tickers
        changed = max((tickers[one].log_index for one in markets if one in tickers), default=0)
        await wait_for_recorder(services, changed)
        await services.history_lag.require_markets(markets)
        return await services.past.ask(read)
    feed = await services.current_book(next(iter(markets)))
    await feed.load_trades()
    newest = list(_sides(map(_record_of, reversed(feed.fills))))
    found = search.take(newest)
    if len(found) == search.count:
        return found
    await services.history_lag.require_markets(markets)
    return await services.past.ask_if_recorded(read) or found


def _sides(trades: Iterable[TradeRecord]) -> Iterator[Activity]:
    """Yield the taker's and the maker's side of each trade.

    Whether shares of YES or of NO changed hands is not public: such a trade is shown for YES.
    """
    for one in trades:
        for is_taker in (True, False):
            bids = (one.taker_side == BID) is is_taker
            buys = bids if one.kind == MatchKind.TRANSFER else one.kind == MatchKind.MINT
            token = Token(one.market, is_yes=bids is buys)
            key, price = (
                (one.stamp_ns, one.log_index, one.ordinal, int(is_taker)),
                token.price(one.price),
            )
            terms = (token, "BUY" if buys else "SELL", price, one.fill_id, is_taker)
            yield Activity(key, "TRADE", one.market, one.lots, price * one.lots, *terms)


def _record_of(fill: Fill) -> TradeRecord:
    header = fill.header
    return TradeRecord(
        *(header.stream, header.stamp_ns, header.log_index, header.ordinal, fill.fill_id),
        *(fill.price, fill.lots, fill.kind, fill.taker_side),
        *(fill.maker_order_id, fill.taker_order_id),
    )


def _of_entry(one: StatementEntry) -> Activity:
    key = (one.stamp_ns, one.log_index, one.ordinal, one.part)
    if one.kind != EntryType.FILL:
        # This API has no signs, so a withdrawal that comes back must not look like a second one.
        is_returned = one.kind == EntryType.WITHDRAWAL and one.amount > 0
        kind = "DEPOSIT" if is_returned else _TYPES.get(one.kind, "")
        return Activity(key, kind, one.market, abs(one.lots), abs(one.amount))
    token, is_taker = token_of(one.intent, one.market), one.liquidity == Liquidity.TAKER
    terms = (token, side_of(one.intent), one.price, one.fill_id, is_taker)
    return Activity(key, "TRADE", one.market, one.lots, one.price * one.lots, *terms)
