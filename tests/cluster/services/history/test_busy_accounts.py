"""Answers that read a limited part of an account's past are right, and their pages miss nothing."""

from collections.abc import Iterator
from contextlib import closing
from itertools import pairwise
from pathlib import Path

import pytest

from quorumbook.client.history import (
    History,
    all_items,
    candles,
    own_trading,
    profits,
    record_lists,
)
from quorumbook.client.history.candles import HOUR_NS, MINUTE_NS, Chart
from quorumbook.client.history.database import Database, open_database
from quorumbook.client.history.own_trading import ClosedPosition, ClosedQuery, Place
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history import day_candles
from quorumbook.cluster.services.markets.maker.report import read_report
from quorumbook.cluster.services.web.api.adapters.polymarket import history_routes
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import Token
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of
from tests.support.history.exchange import MAKER, ME, SHARE, USDC, Exchange

pytestmark = pytest.mark.integration

PROFITS = {1: 3, 2: -2, 3: 5, 4: 1, 5: -4, 6: 2}
"""In cents a share, by market. Twice as many shares as the market's number are bought and sold."""
CLOSED = [
    ClosedPosition(
        market, True, 2 * market * SHARE, market * USDC, 2 * market * cents * USDC // 100
    )
    for market, cents in PROFITS.items()
]


@pytest.fixture(scope="module")
def database(shared_address: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Database]:
    exchange = Exchange(tmp_path_factory.mktemp("busy"), markets=7, step_ns=DAY_NS // 8)
    for market, cents in PROFITS.items():
        exchange.trade(Intent.BUY_YES, market, 0.50, market=market)
        exchange.trade(Intent.BUY_YES, market, 0.50, market=market)
        exchange.trade(Intent.SELL_YES, 2 * market, 0.50 + cents / 100, market=market)
    exchange.trade(Intent.BUY_YES, 1, 0.40, market=7)
    exchange.trade(Intent.BUY_YES, 1, 0.50, market=7)
    exchange.history(shared_address).close()
    with closing(open_database(shared_address)) as found:
        yield found


def test_search_for_a_rare_kind_goes_on_in_the_next_page(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(record_lists, "ROWS_A_PAGE_MAX", 4)
    history = History(database)
    *fills, deposit = history.entries(ME).items

    first = history.entries(ME, kind=EntryType.DEPOSIT, limit=1)

    assert (first.items, bool(first.cursor)) == ([], True)
    for oldest_first in (False, True):
        for kind, expected in ((EntryType.DEPOSIT, [deposit]), (EntryType.FILL, fills)):
            found = all_items(history.entries, ME, kind=kind, limit=1, oldest_first=oldest_first)
            assert list(found) == (expected[::-1] if oldest_first else expected)


def test_each_trade_is_found_by_its_id_in_its_own_market_only(database: Database) -> None:
    history = History(database)
    for trade in history.trades(3).items:
        found = [history.find_trade(trade.fill_id, market=market) for market in (0, 2, 3, 4)]
        assert found == [trade, None, trade, None]
    trades = [one for market in range(1, 8) for one in history.trades(market).items]
    assert [history.find_trade(one.fill_id) for one in trades] == trades
    assert history.find_trade(trades[-1].fill_id + 99) is None


def pages(database: Database, query: ClosedQuery) -> list[list[ClosedPosition]]:
    """Return all pages of closed positions."""
    found = []
    place: Place | None = Place()
    with database.transaction(read_only=True) as transaction:
        while place is not None:
            page, place = query.page(place, transaction)
            found.append(page)
    return found


def numbers(found: list[list[ClosedPosition]]) -> list[list[int]]:
    """Return the markets of each page."""
    return [[one.market for one in page] for page in found]


def test_closed_positions_are_sorted_over_all_pages(database: Database) -> None:
    by_profit = sorted(CLOSED, key=lambda one: one.profit, reverse=True)

    assert pages(database, ClosedQuery(ME, limit=4)) == [by_profit[:4], by_profit[4:]]
    assert pages(database, ClosedQuery(ME, by_lots=True, descending=False)) == [CLOSED]
    assert numbers(pages(database, ClosedQuery(ME, {2, 3, 7}))) == [[3, 2]]


def test_many_closed_positions_are_sorted_in_groups_and_none_is_missing(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(own_trading, "MARKETS_SORTED", 4)
    monkeypatch.setattr(own_trading, "ENTRIES_A_PAGE_MAX", 7)

    assert numbers(pages(database, ClosedQuery(ME))) == [[6, 4], [5], [3, 1], [2]]
    assert numbers(pages(database, ClosedQuery(ME, by_lots=True))) == [[6, 5], [4, 3], [2, 1]]


def test_purchases_say_when_they_count_only_the_first_entries(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(own_trading, "ENTRIES_A_PAGE_MAX", 1)

    ((found,),) = pages(database, ClosedQuery(ME, {3}))

    assert (found.lots, found.profit, found.is_partial) == (3 * SHARE, CLOSED[2].profit, True)


@pytest.mark.parametrize("limit", ["ENTRIES_MOST", "EARLIER_MOST"])
def test_profit_of_a_busy_account_is_exact_at_the_start_and_at_the_ends_of_days(
    database: Database, monkeypatch: pytest.MonkeyPatch, limit: str
) -> None:
    history = History(database)
    exact = history.profits(ME)
    starts = [at_ns + shift for at_ns, _ in exact[1:] for shift in (-1, 0, 1)]
    expected = {since_ns: history.profits(ME, since_ns=since_ns)[0] for since_ns in starts}
    monkeypatch.setattr(profits, limit, 0)

    for since_ns in starts:
        daily = history.profits(ME, since_ns=since_ns)

        assert daily[0] == expected[since_ns]
        assert daily[-1][1] == exact[-1][1]
        for at_ns, total in daily[1:]:
            assert total == [one for when, one in exact if when <= at_ns][-1]


@pytest.mark.parametrize("seconds", [10, 60, 600, 7_200, 86_400])
def test_candles_and_closes_have_no_trade_from_their_end_on(
    database: Database, monkeypatch: pytest.MonkeyPatch, seconds: int
) -> None:
    history, width_ns = History(database), seconds * 10**9
    trades = history.trades(3, oldest_first=True).items
    for until_ns in (trade.stamp_ns + shift for trade in trades for shift in (0, 1, 61 * 10**9)):
        period = {"since_ns": max(0, until_ns - 50 * width_ns), "until_ns": until_ns}
        first_ns = Chart(width_ns, **period).first_ns
        known = [trade for trade in trades if trade.stamp_ns < until_ns]

        found = history.candles(3, width_ns, **period)

        assert [candle.close for candle in found[-1:]] == [trade.price for trade in known[-1:]]
        lots = sum(trade.lots for trade in known if trade.stamp_ns >= first_ns)
        assert sum(candle.lots for candle in found) == lots
        for most in (0, 6_000):
            monkeypatch.setattr(candles, "STORED_READ_MOST", most)
            line = history.closes(3, width_ns, **period)
            assert line.by_start == {candle.start_ns: candle.close for candle in found}
            assert bool(line.open) == bool(known)


@pytest.mark.parametrize("step", [60, 90, 600, 7_200])
def test_prices_of_a_busy_market_have_the_step_that_was_asked_for_or_name_a_longer_one(
    database: Database, monkeypatch: pytest.MonkeyPatch, step: int
) -> None:
    def prices(seconds: int) -> history_routes._Prices:
        token, periods = Token(1, is_yes=True), {1: history_routes._Period(0, 4 * 86_400)}
        return history_routes._read(History(database), [token], periods, seconds)[0]

    quiet = prices(step)
    assert (quiet.step, {one.p for one in quiet.points}) == (step + -step % 60, {0.5, 0.53})
    monkeypatch.setattr(candles, "STORED_READ_MOST", 1)
    monkeypatch.setattr(candles, "LOOK_UPS_MOST", 5_000)
    assert prices(step) == quiet

    monkeypatch.setattr(candles, "LOOK_UPS_MOST", 10)
    few = prices(step)
    assert len(few.points) <= 11
    assert few.step > step
    assert {b.t - a.t for a, b in pairwise(few.points[1:])} == {few.step}


@pytest.mark.parametrize("seconds", [1_000, 600, 7_200, 86_400])
def test_closes_of_a_busy_market_are_those_of_its_candles(
    database: Database, monkeypatch: pytest.MonkeyPatch, seconds: int
) -> None:
    monkeypatch.setattr(candles, "STORED_READ_MOST", 0)
    history, width_ns = History(database), seconds * 10**9
    first, *_, last = history.trades(3, oldest_first=True).items
    for since_ns in (0, first.stamp_ns, first.stamp_ns + HOUR_NS, last.stamp_ns - HOUR_NS):
        period = {"since_ns": since_ns, "until_ns": last.stamp_ns + DAY_NS}
        found = history.candles(3, width_ns, **period)
        closes = {one.start_ns: one.close for one in found}
        assert history.closes(3, width_ns, **period) == (width_ns, found[0].open, closes)


@pytest.mark.parametrize("seconds", [1_000, 600, 7_200, 86_400, 2 * 86_400])
def test_candles_of_several_markets_are_those_of_each_ones_trades(
    database: Database, seconds: int
) -> None:
    history, width_ns = History(database), seconds * 10**9
    charts = {
        market: Chart(width_ns, market % 3 * 2 * DAY_NS + HOUR_NS, 8 * DAY_NS)
        for market in (5, 1, 99, 3, 7, 2, 4, 6)
    }

    found = history.many_candles(charts)

    assert [*found] == [*charts]
    assert found[99] == []
    assert sum(one.trades for some in found.values() for one in some) > 5
    for market, (_, since_ns, until_ns) in charts.items():
        assert found[market] == history.candles(
            market, width_ns, since_ns=since_ns, until_ns=until_ns
        )
        trades = history.trades(market, oldest_first=True).items
        for candle in found[market]:
            so_far = [one for one in trades if one.stamp_ns < candle.start_ns + width_ns]
            assert candle.close == so_far[-1].price
            assert candle.trades == sum(one.stamp_ns >= candle.start_ns for one in so_far)


def test_chart_that_begins_inside_a_minute_opens_with_the_trade_before_it(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, step_ns=5 * 10**9)
    for cents in range(30, 45):
        exchange.trade(Intent.BUY_YES, 1, cents / 100)
    with exchange.history(address) as history:
        for before, after in pairwise(history.trades(1, oldest_first=True).items):
            period = {"since_ns": after.stamp_ns - 10**9, "until_ns": after.stamp_ns + 1}
            closes = [one.close for one in history.candles(1, 10**9, **period)]
            assert closes == [before.price, after.price]


def test_busy_markets_share_the_look_ups_and_quiet_ones_keep_their_step(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    history, chart = History(database), Chart(MINUTE_NS, 0, 180 * HOUR_NS)
    whole = history.many_closes(dict.fromkeys(range(1, 8), chart))
    monkeypatch.setattr(candles, "STORED_READ_MOST", 2)  # Only market 7 has no third trade.
    monkeypatch.setattr(candles, "LOOK_UPS_MOST", 180)
    monkeypatch.setattr(candles, "LOOK_UPS_LEAST", 45)

    for busy, hours in ((1, 1), (2, 2), (6, 4)):
        *lines, quiet = history.many_closes(dict.fromkeys([*range(1, busy + 1), 7], chart)).items()
        assert quiet == (7, whole[7])
        for market, line in lines:
            assert line.width_ns == hours * HOUR_NS
            assert line.by_start == {
                at: whole[market].by_start[at + line.width_ns - MINUTE_NS] for at in line.by_start
            }


def test_batch_of_prices_answers_for_each_token_in_its_place(database: Database) -> None:
    tokens = [Token(2, is_yes=False), Token(99, is_yes=True), Token(2, is_yes=True)]
    periods = dict.fromkeys((2, 99), history_routes._Period(0, 8 * 86_400))

    found = history_routes._read(History(database), tokens, periods, 600)

    assert [{one.p for one in line.points} for line in found] == [{0.5, 0.52}, set(), {0.5, 0.48}]


def test_candles_of_days_are_the_same_from_stored_days_and_after_an_older_recorder(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, step_ns=DAY_NS // 7)
    days = f"FROM history_candles WHERE width_ns = {DAY_NS}"
    with closing(open_database(address)) as database:
        for turn in range(3):
            for cents in (40, 45, 35, 42, 50, 30, 41):
                exchange.trade(Intent.BUY_YES, 1, (cents + turn) / 100)
            with exchange.history(address) as history:
                period = {"since_ns": 0, "until_ns": history.trades(1).items[0].stamp_ns + 1}
                hours = [one for one in history.candles(1, HOUR_NS, **period) if one.trades]
                expected = candles.joined(hours, DAY_NS)
                assert history.candles(1, DAY_NS, **period) == expected
                with database.transaction() as transaction:
                    assert transaction.row(f"SELECT COUNT(*) {days}") == (len(expected) - 1,)
                    transaction.execute(f"DELETE {days} AND start_ns >= ?", (turn * DAY_NS,))
                assert history.candles(1, DAY_NS, **period) == expected


def test_candles_of_six_hours_are_the_same_however_many_are_stored(
    address: str, tmp_path: Path
) -> None:
    exchange, width_ns = Exchange(tmp_path, step_ns=HOUR_NS), 6 * HOUR_NS
    for turn in range(30):
        exchange.trade(Intent.BUY_YES, 1, (30 + turn * 7 % 20) / 100)
    quarters = f"FROM history_candles WHERE width_ns = {width_ns}"
    with exchange.history(address) as history, closing(open_database(address)) as database:
        last_ns = history.trades(1).items[0].stamp_ns
        period = {"since_ns": 0, "until_ns": last_ns + 1}
        hours = [one for one in history.candles(1, HOUR_NS, **period) if one.trades]
        expected = candles.joined(hours, width_ns)
        past = [one.start_ns for one in expected if one.start_ns // DAY_NS < last_ns // DAY_NS]
        with database.transaction() as transaction:
            assert transaction.row(f"SELECT COUNT(*) {quarters}") == (len(past),) != (0,)
        for missing_from_ns in (last_ns, past[-3], 0):
            with database.transaction() as transaction:
                transaction.execute(f"DELETE {quarters} AND start_ns >= ?", (missing_from_ns,))
            assert history.candles(1, width_ns, **period) == expected


def test_each_trade_adds_only_some_of_many_missing_days(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = Exchange(tmp_path, step_ns=DAY_NS // 7)
    days = f"FROM history_candles WHERE width_ns = {DAY_NS}"
    for _ in range(20):
        exchange.trade(Intent.BUY_YES, 1, 0.40)
    exchange.history(address).close()
    with closing(open_database(address)) as database:
        with database.transaction() as transaction:
            expected = transaction.rows(f"SELECT * {days} ORDER BY start_ns")
            transaction.execute(f"DELETE {days}")
        monkeypatch.setattr(day_candles, "HOURS_AT_ONCE", 6)
        recorder, found = day_candles.DayCandles(), []
        for _ in expected:
            with database.transaction() as transaction:
                recorder.complete(transaction, [(1, expected[-1][2] + DAY_NS)])
                found.append(transaction.rows(f"SELECT * {days} ORDER BY start_ns"))
    assert 0 < len(found[0]) < len(expected)
    assert found[-1] == expected


def test_each_order_is_found_without_its_account(database: Database) -> None:
    history = History(database)
    orders = [*history.orders(ME).items, *history.orders(MAKER).items]
    assert [history.find_order(one.order_id) for one in orders] == orders != []


def test_positions_without_the_closed_ones_and_markets_without_totals_are_otherwise_the_same(
    database: Database,
) -> None:
    history = History(database)
    for moment in ({}, {"at_ns": history.trades(3).items[-1].stamp_ns}):
        every = history.positions(ME, with_closed=True, **moment)
        held = [one for one in every if one.yes + one.no]
        assert history.positions(ME, **moment, with_closed=False) == held != []
    assert history.markets(totals=False) == [(*one[:4], 0, 0, 0, 0) for one in history.markets()]


def test_disposals_say_how_far_they_have_read(database: Database) -> None:
    history, reached = History(database), list[int]()

    assert history.disposals(ME, on_page=reached.append) == history.disposals(ME) != []
    assert reached == [history.entries(ME).items[0].stamp_ns]


def test_totals_of_the_makers_report_count_the_events_that_it_does_not_list(
    database: Database,
) -> None:
    positions = History(database).positions(MAKER)
    realized = sum(one.profit for one in positions)
    unrealized = sum(one.unrealized or 0 for one in positions)

    whole, short = (read_report(database, address_of(MAKER), limit) for limit in (1, 0))

    assert [one[2:] for one in whole.events] == [(False, realized, unrealized)]
    assert short == whole._replace(events=[])
    assert (short.realized, short.unrealized) == (realized, unrealized) != (0, 0)


def test_page_that_ends_between_a_fill_and_its_merge_skips_no_fill(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = Exchange(tmp_path, mode=AccountMode.NET)
    exchange.trade(Intent.BUY_YES, 1, 0.40)
    exchange.trade(Intent.BUY_NO, 1, 0.50)
    for cursor in (3, 4):
        exchange.execute(c.Deposit(ME, USDC, cursor))
    with exchange.history(address) as history:
        fills = history.fills(ME).items
        assert history.entries(ME).items[2].kind == EntryType.MERGE
        monkeypatch.setattr(record_lists, "ROWS_A_PAGE_MAX", 3)

        assert list(all_items(history.fills, ME, limit=1)) == fills
        assert list(all_items(history.fills, ME, limit=1, oldest_first=True)) == fills[::-1]
