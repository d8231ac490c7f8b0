"""The Python clients of the web API, against a running exchange."""

import asyncio
import csv
import time
from collections.abc import Iterator
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from io import StringIO

import pytest

from quorumbook import (
    ApiError,
    ArgumentError,
    Client,
    Quote,
    SyncClient,
    SyncWebClient,
    Wallet,
    WebClient,
    create_api_key,
    table_rows,
)
from quorumbook.client.web import answers, requests
from quorumbook.client.web.web_client import Side
from quorumbook.cluster.services.web import python_types
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.venue_kinds import on_trial
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration


@pytest.fixture
def client(venue: Venue) -> Iterator[SyncWebClient]:
    with SyncWebClient(venue.url, ":".join(new_program(venue.trader()).key or ())) as opened:
        yield opened


def test_generated_types_are_current_and_the_blocking_client_has_every_method() -> None:
    written = {one: one.read_text("utf-8") for one in python_types.FOLDER.glob("*.py")}
    assert written == python_types.sources()
    assert {one for one in dir(WebClient) if one[0] != "_"} <= set(dir(SyncWebClient))


def test_orders_take_titles_and_the_values_of_earlier_answers(
    venue: Venue, client: SyncWebClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    market = venue.open_market("Snow at Easter")
    first = client.place("snow at easter", "buy", "YES", 0.4, 10, idempotency_key="one")
    again = client.place(market, "buy", "yes", "0.40", "10", idempotency_key="one")
    assert (again.order_id, again.repeated) == (first.order_id, True)
    (row,) = map(asdict, client.orders(market))
    assert (row["price"], row["remaining"]) == (Decimal("0.4"), 10)

    # A column with gaps has floats, and NaN for a gap.
    moved = Quote(float(market), "buy", "yes", row["price"] / 2, 5, row["client_order_id"])  # type: ignore[arg-type]
    client.quote([moved, Quote(market, "buy", "no", "0.3", 5, float("nan"))])  # type: ignore[arg-type]
    until = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=1)
    client.place(market, "buy", "yes", "0.1", 20, expires_at=until)
    monkeypatch.setattr(requests, "_PAGE", 2)
    last, no, yes = client.orders(market)
    assert (last.expires_at, no.outcome, yes.price) == (until, "no", Decimal("0.2"))
    page = client.orders(market, cursor="")
    rest = client.orders(market, cursor=page.next_cursor)
    assert (page, rest, rest.next_cursor) == ([last, no], [yes], None)
    assert client.order(yes.order_id) == yes

    client.amend(yes.order_id, shares=4)
    client.cancel(no.order_id)
    with pytest.raises(ApiError) as failure:
        client.cancel(no.order_id)
    assert (failure.value.status, failure.value.code) == ("rejected", "unknown_order")
    assert client.cancel_all(market).cancelled == 2
    assert client.balances().cash == 1_000
    wait_until(lambda: len(client.past_orders(market)) >= 4)


def test_wrong_values_are_named_before_anything_is_sent(
    venue: Venue, client: SyncWebClient
) -> None:
    with pytest.raises(ArgumentError, match="whole title"):
        client.market("Rain")
    with pytest.raises(ArgumentError, match="6 decimals"):
        client.place(venue.market, "buy", "yes", 0.1 + 0.2, 5)
    with pytest.raises(ArgumentError, match="'yes' or 'no'"):
        client.place(venue.market, "buy", "Owls", "0.3", 5)
    with pytest.raises(ArgumentError, match="from 1"):
        client.cancel_all(0)
    with pytest.raises(ArgumentError, match="site's address"):
        SyncWebClient("trade.example")


def test_streams_and_lists_show_a_trade(venue: Venue, client: SyncWebClient) -> None:
    market = venue.open_market("Hail in May")
    books, account = client.watch_book(market), client.watch_account()
    assert next(books).bids == []
    assert isinstance(next(account), answers.AccountSnapshot)
    client.place(market, "buy", "yes", "0.4", 10, heartbeat=True)
    order = {"market": market, "side": "buy", "outcome": "no", "price": "0.6", "shares": "4"}
    assert venue.trader()("POST", "/v1/orders", order).status == 200

    assert any(one.bids == [(Decimal("0.4"), Decimal(6))] for one in books)
    updates = (one for one in account if isinstance(one, answers.AccountUpdate))
    assert next(one for one in updates if one.positions).positions[0].yes == 4
    wait_until(lambda: client.fills(market) and client.trades(market) and client.activity(market))
    assert [one.yes for one in client.positions()] == [4]
    assert client.status().accepts_orders
    assert client.scores() == []


def test_bot_reads_its_own_day(venue: Venue, client: SyncWebClient) -> None:
    market, other = venue.open_market("Frost in April"), venue.trader()
    steps: list[tuple[Side, str, str]] = [("buy", "no", "0.6"), ("sell", "yes", "0.5")]
    for side, outcome, price in steps:
        order = {
            "market": market,
            "side": "buy",
            "outcome": outcome,
            "price": price,
            "shares": "10",
        }
        assert other("POST", "/v1/orders", order).status == 200
        client.place(market, side, "yes", "0.5", 10)

    sale, purchase = client.fills(market)
    assert client.fills(market, until=sale.time) == [purchase]
    assert client.fills(market, since=sale.time) == [sale]
    assert client.activity(market, until=purchase.time) == []
    course = client.profit(since=purchase.time).data
    assert course[-1].realized - course[0].realized == 1 - sale.fee - purchase.fee
    lines = [*csv.DictReader(StringIO(client.statement()))]
    assert (lines[-1]["market_name"], lines[-1]["intent"]) == ("Frost in April", "sell_yes")
    assert Decimal(lines[-1]["cash_usdc"]) == client.balances().cash + client.balances().locked


@on_trial  # Only there can one operator close a market.
def test_outsider_reads_past_quotes_without_a_trade_and_the_book_after_the_close(
    venue: Venue, client: SyncWebClient
) -> None:
    market = venue.open_market("Fog in June")
    client.quote([Quote(market, "buy", "yes", "0.4", 10), Quote(market, "buy", "no", "0.5", 7)])
    quoted = datetime.now(UTC) + timedelta(milliseconds=1)
    time.sleep(1.1)  # An interval ends.
    with SyncWebClient(venue.url) as outsider:
        with pytest.raises(ApiError, match="once a market has closed"):
            outsider.past_book(market, quoted)
        with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
            (row,) = table_rows([operator.queries.market(market)])
            assert (row["state"], row["tick"]) == ("open", outsider.market(market).tick)
            operator.admin.close_market(row["number"])
        wait_until(lambda: outsider.market(market).state == "closed")
        wait_until(lambda: any(one.bid for one in outsider.candles(market, "1s")))
        candles, book = outsider.candles(market, "1s"), outsider.past_book(market, quoted)
        assert outsider.past_book(market, quoted - timedelta(hours=1)).bids == []
    assert {(one.close, one.bid, one.ask) for one in candles if one.bid} == {
        (None, Decimal("0.4"), Decimal("0.5"))
    }
    assert book.bids == [(Decimal("0.4"), Decimal(10))]
    assert book.asks == [(Decimal("0.5"), Decimal(7))]


def test_key_from_a_wallet_stops_at_its_budget(venue: Venue) -> None:
    wallet = Wallet.load(venue.account("carol"))

    async def trade() -> None:
        key = await create_api_key(venue.url, wallet, budget=5)
        async with WebClient(venue.url, key) as bot:
            await bot.place(venue.market, "buy", "yes", "0.1", 40)
            with pytest.raises(ApiError) as failure:
                await bot.place(venue.market, "buy", "yes", "0.1", 40)
            assert failure.value.code == "agent_spend_exceeded"
            assert (await bot.budget()).remaining <= 1
            await bot.cancel_all()

    asyncio.run(trade())


def test_every_empty_list_keeps_its_columns(venue: Venue) -> None:
    market, key = venue.open_market("Unused"), ":".join(new_program(venue.trader()).key or ())
    with SyncWebClient(venue.url, key) as client:
        assert client.markets("nothing has this title").columns()["id"] == []
        assert client.positions().columns()["market"] == []
        assert client.candles(market, quotes=False).columns()["close"] == []


def test_candles_of_a_closed_market_end_at_its_close(venue: Venue) -> None:
    market, key = venue.open_market("Over"), ":".join(new_program(venue.trader()).key or ())
    order = {"market": market, "side": "buy", "outcome": "no", "price": "0.6", "shares": "5"}
    assert venue.trader()("POST", "/v1/orders", order).status == 200
    with SyncWebClient(venue.url, key) as client:
        client.place(market, "buy", "yes", "0.4", 5)
        venue.terminal("market", "close", str(market))
        closed_by = datetime.now(UTC)
        wait_until(lambda: client.market(market).state == "closed")
        wait_until(lambda: datetime.now(UTC) > closed_by + timedelta(seconds=2))

        candles = client.candles(market, "1s")

    assert candles[-1].time <= closed_by
    assert sum(candle.shares or 0 for candle in candles) == 5
