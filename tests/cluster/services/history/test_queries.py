"""History queries match the engine's state at the time."""

from collections.abc import Callable, Iterator
from functools import partial
from random import Random
from typing import Any

import pytest

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.history.paging import Page
from quorumbook.client.history.queries import History
from quorumbook.client.history.records import Candle, OrderState, TradeRecord
from quorumbook.cluster.services.history import writer as history_writer
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import ASK, BID
from quorumbook.node.engine.queries import depth_bytes
from tests.support.flows.values import ACCOUNTS
from tests.support.history.venue_log import Holdings, VenueLog, feeds_of, holdings_of

pytestmark = pytest.mark.integration

SECOND_NS = 10**9
MARKETS = (1, 2, 3)


class Past:
    """The engine's state at each log index."""

    def __init__(self) -> None:
        self.holdings: dict[int, dict[int, Holdings]] = {}
        self.depths: dict[tuple[int, int], bytes] = {}
        self.stamps: dict[int, int] = {}


@pytest.fixture(scope="module")
def past(shared_address: str) -> Iterator[tuple[History, Past]]:
    """Return the history of a busy exchange, and the engine's states to compare with."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(history_writer, "BOOKS_EVERY", 50)
        patch.setattr(history_writer, "LOG_ROW_BYTES", 2_000)
        yield from recorded_past(shared_address)


def recorded_past(address: str) -> Iterator[tuple[History, Past]]:
    """Record a busy exchange in transactions of random size."""
    database = open_database(address)
    writer = HistoryWriter(database)
    random, past = Random(7), Past()
    waiting: dict[int, bytes] = {}
    for index, events, venue in VenueLog(7, 500).replay():
        past.holdings[index] = holdings_of(venue)
        past.stamps[index] = venue.stamp_ns
        for market in MARKETS:
            found = venue.market(market)
            past.depths[index, market] = depth_bytes(found, 20_000) if found else b""
        for feed, frames in feeds_of(events).items():
            waiting[feed] = waiting.get(feed, b"") + frames
        if random.random() < 0.1:
            writer.write(waiting, dict.fromkeys(waiting, index))
            waiting = {}
    writer.write(waiting, dict.fromkeys((1, 2, 3), index))
    yield History(database), past
    database.close()


def all_pages(ask: Callable[..., Page[Any]], **options: Any) -> list[Any]:
    """Return the items of all pages."""
    items: list[Any] = []
    cursor = ""
    while True:
        page = ask(cursor=cursor, limit=7, **options)
        items += page.items
        cursor = page.cursor
        if not cursor:
            return items
        assert len(page.items) == 7


def test_past_balances_and_positions_match_the_engine_by_log_index_and_time(
    past: tuple[History, Past],
) -> None:
    history, engine = past
    for index in sorted(engine.holdings)[::37]:
        for account, expected in engine.holdings[index].items():
            for moment in ({"log_index": index}, {"at_ns": engine.stamps[index]}):
                positions = history.positions(account, with_closed=True, **moment)
                shares = {one.market: (one.yes, one.no) for one in positions if one.yes + one.no}
                assert history.balance(account, **moment).cash == expected.cash
                assert shares == expected.shares


def test_past_order_books_match_the_engine(past: tuple[History, Past]) -> None:
    history, engine = past
    for index, market in sorted(engine.depths)[::29]:
        book = history.book(market, index)
        levels = [(price, BID, lots) for price, lots in book.bids]
        levels += [(price, ASK, lots) for price, lots in book.asks]
        packed = b"".join(
            price.to_bytes(4, "little") + side.to_bytes(4, "little") + lots.to_bytes(8, "little")
            for price, side, lots in levels
        )
        assert packed == engine.depths[index, market], (index, market)
    with pytest.raises(DatabaseError, match="not recorded yet"):
        history.book(1, 10**9)


def test_pagination_returns_each_item_once_in_both_directions(past: tuple[History, Past]) -> None:
    history, _ = past
    for account in range(1, ACCOUNTS + 1):
        for method in (history.fills, history.entries, history.orders):
            ask = partial(method, account)
            items = all_pages(ask)
            assert len(items) == len(set(items)) > 7
            assert all_pages(ask, oldest_first=True) == items[::-1]
    with pytest.raises(ArgumentError, match="cursor"):
        history.fills(1, cursor="7; DROP TABLE history_entries")
    with pytest.raises(ArgumentError, match="limit"):
        history.fills(1, limit=0)


def test_order_totals_equal_the_sums_of_their_fills(past: tuple[History, Past]) -> None:
    history, _ = past
    for account in range(1, ACCOUNTS + 1):
        sums: dict[int, tuple[int, int, int]] = {}
        for one in all_pages(partial(history.fills, account)):
            lots, value, fee = sums.get(one.order_id, (0, 0, 0))
            sums[one.order_id] = lots + one.lots, value + one.price * one.lots, fee + one.fee
        orders = all_pages(partial(history.orders, account))
        filled = {one.order_id: (one.filled, one.value, one.fee) for one in orders if one.filled}
        assert filled == sums
        assert all(one.leaves == 0 for one in orders if one.state == OrderState.FILLED)


@pytest.mark.parametrize("width_s", [7, 60, 180, 3_600])
def test_candles_match_the_trades_and_gaps_carry_the_last_price(
    past: tuple[History, Past], width_s: int
) -> None:
    history, engine = past
    width, end = width_s * SECOND_NS, max(engine.stamps.values()) + 1
    trades: list[TradeRecord] = all_pages(partial(history.trades, 1), oldest_first=True)
    expected: list[Candle] = []
    for start in range(trades[0].stamp_ns // width * width, end, width):
        own = [one for one in trades if start <= one.stamp_ns < start + width]
        prices = [one.price for one in own] or [expected[-1].close]
        sums = sum(one.lots for one in own), sum(one.price * one.lots for one in own), len(own)
        expected.append(Candle(start, prices[0], max(prices), min(prices), prices[-1], *sums))
    assert history.candles(1, width, since_ns=0, until_ns=1 << 62) == expected
    later = expected[len(expected) // 2 :]
    assert history.candles(1, width, since_ns=later[0].start_ns + 1, until_ns=1 << 62) == later


def test_market_statistics_match_the_trades_and_leaders_are_sorted(
    past: tuple[History, Past],
) -> None:
    history, engine = past
    for one in history.markets():
        trades = all_pages(partial(history.trades, one.market))
        assert (one.lots, one.trades) == (sum(trade.lots for trade in trades), len(trades))
        prices = [trade.price for trade in trades]  # The newest is first.
        since_first = {one.market: prices[0] - prices[-1]} if prices else {}
        assert history.price_changes([one.market, 999], 0) == since_first
        for moment in trades[len(trades) // 2 :][:1]:
            before = [trade.price for trade in trades if trade.stamp_ns < moment.stamp_ns]
            change = history.price_changes([one.market], moment.stamp_ns)[one.market]
            assert change == prices[0] - (before or prices[-1:])[0]
        newest = engine.holdings[max(engine.holdings)].values()
        assert one.open_interest == sum(has.shares.get(one.market, (0, 0))[0] for has in newest)
    traded = {one.market: one.lots for one in history.markets() if one.lots}
    assert history.volumes(range(1_000, 0, -1), 0) == traded
    assert history.volumes([*traded], 1 << 62) == {}
    volumes = [one.volume for one in history.leaders(by="volume")]
    assert volumes == sorted(volumes, reverse=True)
    with pytest.raises(ArgumentError, match="profit, volume, fees"):
        history.leaders(by="luck")


def test_course_of_profit_goes_from_zero_to_the_standing(past: tuple[History, Past]) -> None:
    history, _ = past
    leaders = history.leaders()
    assert sorted(history.standings([one.account for one in leaders])) == sorted(leaders)
    for one in leaders:
        course = history.profits(one.account)
        assert (course[0][1], course[-1][1]) == (0, one.profit)
        middle = len(course) // 2
        if middle:
            at_ns, total = course[middle]
            assert history.profits(one.account, since_ns=at_ns + 1)[0] == (at_ns + 1, total)


def test_empty_database_error_explains_how_to_start_recording(empty_address: str) -> None:
    open_database(empty_address).close()
    with pytest.raises(DatabaseError, match="quorumbook up --history"):
        History.open(empty_address)
