"""Both Python clients make readable tables in pandas, and take the values of those tables back."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any

import pytest

from quorumbook import Client, Intent, Quote, SyncClient, SyncWebClient, TimeInForce, table_rows
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.web_process import new_program

pandas = pytest.importorskip("pandas", reason="pandas is not installed")
pytestmark = pytest.mark.integration


def test_web_client_takes_the_values_of_its_tables(venue: Venue) -> None:
    market = venue.open_market("Frost in April")
    with SyncWebClient(venue.url, ":".join(new_program(venue.trader()).key or ())) as client:
        until = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=1)
        client.place(market, "buy", "yes", "0.4", 10, expires_at=until)
        client.place(market, "buy", "no", "0.5", 7)
        orders = pandas.DataFrame(client.orders(market))
        assert orders.price.tolist() == [Decimal("0.5"), Decimal("0.4")]
        assert orders.expires_at.dt.hour[1] == until.hour

        client.cancel_all(orders.market[0])
        for _, row in orders.iterrows():  # One order has no time, which pandas shows as NaT.
            terms = row.market, row.side, row.outcome, row.price, row.remaining
            client.place(*terms, expires_at=row.expires_at)
        again = pandas.DataFrame(client.orders(market))
        columns = ["side", "outcome", "price", "remaining", "expires_at"]
        assert again[columns][::-1].reset_index(drop=True).equals(orders[columns])
        client.amend(
            again.order_id[0], price=again.price.astype(float)[0], shares=again.market[0] + 5
        )
        moved = again.iloc[1]
        client.quote([Quote(moved.market, "buy", "no", moved.price, 9, moved.client_order_id)])

        wait_until(lambda: client.market(market).ask)
        markets = pandas.DataFrame(client.markets("Frost in April")).set_index("id")
        assert markets.loc[market, ["state", "bid"]].tolist() == ["open", Decimal("0.4")]
        assert client.market(markets.name[market]).id == market
        book = pandas.DataFrame(
            client.book(markets.index[markets.name == "Frost in April"][0]).bids
        )
        assert book.columns.tolist() == ["price", "shares"]

        wait_until(lambda: any(one.bid for one in client.candles(market, "1s")))
        candles = pandas.DataFrame(client.candles(market, "1s"))
        later = client.candles(market, "1s", since=candles.time.iloc[-1], until=pandas.NaT)
        assert later[0].time == candles.time.iloc[-1]
        past = pandas.DataFrame(client.past_orders(market, since=candles.time[0]))
        assert "closed" in past.state.tolist()


def test_binary_client_takes_the_values_of_its_tables(venue: Venue) -> None:
    market = venue.open_market("Thaw in March")
    venue.account("dora")
    with SyncClient(lambda: Client.local(venue.terminal.data, "dora")) as client:
        markets = pandas.DataFrame(table_rows(client.queries.markets())).set_index("number")
        assert markets.state[market] == "open"
        until_ns = (int(datetime.now(UTC).timestamp()) + 3_600) * 10**9
        timed: dict[str, Any] = {"time_in_force": TimeInForce.GTD, "expiry_ns": until_ns}
        client.orders.place(markets.index[-1], Intent.BUY_YES, "0.4", shares="10", **timed)
        client.orders.place(market, Intent.BUY_NO, "0.5", shares="7")
        orders = pandas.DataFrame(table_rows(client.queries.open_orders()))
        assert sorted(orders.shares_left) == [7, 10]

        for place in orders.index:
            client.orders.cancel(orders.market[place], order_id=orders.order_id[place])
        for _, row in orders.sort_values("order_id").iterrows():  # One has NaT as its expiry.
            terms = {"time_in_force": row.time_in_force, "expiry_ns": row.expiry_ns}
            client.orders.place(row.market, row.intent, row.price, shares=row.shares_left, **terms)
        again = pandas.DataFrame(table_rows(client.queries.open_orders()))
        columns = ["market", "intent", "price", "shares_left", "time_in_force", "expiry_ns"]
        assert again[columns].equals(orders[columns])
