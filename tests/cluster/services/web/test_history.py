"""The web API's history endpoints, fed by the recorder that `up --web` starts."""

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration


def test_fills_activity_positions_and_candles_match_the_trades(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Recorded")
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.6", "shares": "10"}
    alice("POST", "/v1/orders", order)
    bob("POST", "/v1/orders", {**order, "outcome": "no", "price": "0.4"})
    alice("POST", "/v1/orders", {**order, "side": "sell", "price": "0.7"})
    bob("POST", "/v1/orders", {**order, "price": "0.7", "shares": "4"})

    wait_until(lambda: len(alice("GET", "/v1/fills").json["data"]) == 2, 120)
    sold, bought = alice("GET", "/v1/fills").json["data"]
    assert [(one["side"], one["price"], one["shares"]) for one in (sold, bought)] == [
        ("sell", "0.7", "4"),
        ("buy", "0.6", "10"),
    ]
    first = alice("GET", "/v1/fills?limit=1").json
    assert first["data"] == [sold]
    assert alice("GET", f"/v1/fills?cursor={first['next_cursor']}").json["data"] == [bought]
    for period, fills in (("from", [sold]), ("to", [bought])):
        assert alice("GET", f"/v1/fills?{period}={sold['time']}").json["data"] == fills
    assert len(alice("GET", f"/v1/activity?from={sold['time']}").json["data"]) == 1
    assert alice("GET", "/v1/fills?from=2&to=1").json["field"] == "to"
    amounts = [(one["kind"], one["amount"]) for one in alice("GET", "/v1/activity").json["data"]]
    assert amounts == [("fill", "2.8"), ("fill", "-6"), ("deposit", "1000")]

    def position() -> tuple[str, str]:
        (found,) = alice("GET", "/v1/positions").json["data"]
        return found["yes"], found["average_price"]

    wait_until(lambda: position() == ("6", "0.6"))
    visitor = Browser(venue.url)
    candles = visitor("GET", f"/v1/markets/{market}/candles?interval=1d").json["data"]
    assert candles[-1][1:] == ["0.6", "0.7", "0.6", "0.7", "14"]
    assert visitor("GET", f"/v1/candles?markets={market}&interval=1d").json["data"] == {
        str(market): candles
    }
    trades = visitor("GET", f"/v1/markets/{market}/trades").json["data"]
    assert [one["price"] for one in trades] == ["0.7", "0.6"]
