"""A market maker needs only the web API: atomic quotes, and heartbeats that outlast its process."""

import time

import pytest

from quorumbook.cluster.services.web.users.heartbeats import EXPIRY_SECONDS
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import order_stream
from tests.support.web.web_process import new_program

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def bid(market: int, outcome: str, price: str, **more: object) -> dict[str, object]:
    return {
        "market": market,
        "side": "buy",
        "outcome": outcome,
        "price": price,
        "shares": "5",
    } | more


def prices(user: Browser) -> list[str]:
    return sorted(one["price"] for one in user("GET", "/v1/orders").json["data"])


def test_quote_replaces_all_its_orders_or_none_and_runs_once(venue: Venue) -> None:
    bot, market = new_program(venue.trader()), venue.open_market("Quoted")
    first = {"orders": [bid(market, "yes", "0.4"), bid(market, "no", "0.5")]}
    yes, no = (one["client_order_id"] for one in bot("POST", "/v1/quotes", first).json["orders"])

    def moved(price: str) -> dict[str, object]:
        return {
            "orders": [
                bid(market, "yes", "0.55", replaces=yes),
                bid(market, "no", price, replaces=no),
            ]
        }

    crossed = bot("POST", "/v1/quotes", moved("0.45")).json
    assert (crossed["code"], crossed["field"]) == ("would_cross", "orders[1]")
    assert prices(bot) == ["0.4", "0.5"]

    quoted = bot("POST", "/v1/quotes", moved("0.35"), Idempotency_Key="a").json
    with another_process(venue) as (url, _):
        elsewhere = Browser(url)
        elsewhere.key = bot.key
        again = elsewhere("POST", "/v1/quotes", moved("0.35"), Idempotency_Key="a").json
    assert again["orders"] == [one | {"repeated": True} for one in quoted["orders"]]
    assert bot("POST", "/v1/quotes", moved("0.3")).json["code"] == "unknown_order"
    assert prices(bot) == ["0.35", "0.55"]


def test_cancel_on_disconnect_covers_a_quote(venue: Venue) -> None:
    bot, market = new_program(venue.trader()), venue.open_market("Streamed quote")
    with order_stream(bot) as stream:
        stream("cancel_on_disconnect", timeout_ms=30_000)
        stream("quote", quote={"orders": [bid(market, "yes", "0.4"), bid(market, "no", "0.5")]})
        assert prices(bot) == ["0.4", "0.5"]
    wait_until(lambda: not prices(bot))


def test_quotes_and_heartbeats_need_the_right_key_and_terms(venue: Venue) -> None:
    owner, market = venue.trader(), venue.open_market("Refused quotes")
    bot, reader = new_program(owner), new_program(owner, scopes=["read"])
    order = bid(market, "yes", "0.4")
    assert reader("POST", "/v1/quotes", {"orders": [order]}).status == 403
    assert reader("POST", "/v1/heartbeats").status == 403
    assert owner("POST", "/v1/heartbeats").json["code"] == "api_key_required"
    assert bot("POST", "/v1/quotes", {"orders": [order] * 9}).json["field"] == "orders"
    assert bot("POST", "/v1/quotes", {"orders": [order | {"price": "999999"}]}).status == 422
    at_once = order | {"heartbeat": True, "time_in_force": "ioc"}
    assert bot("POST", "/v1/orders", at_once).json["field"] == "heartbeat"
    assert prices(bot) == []


def test_heartbeats_keep_orders_that_the_exchange_itself_would_end(venue: Venue) -> None:
    owner, market = venue.trader(), venue.open_market("Beating")
    bot, silent = new_program(owner), new_program(owner)
    bot("POST", "/v1/orders", bid(market, "yes", "0.1"))
    bot("POST", "/v1/orders", bid(market, "yes", "0.2", heartbeat=True))
    bot("POST", "/v1/orders/batch", {"orders": [bid(market, "yes", "0.3", heartbeat=True)]})
    for sender, price in ((bot, "0.4"), (silent, "0.5")):
        sender("POST", "/v1/quotes", {"orders": [bid(market, "yes", price)], "heartbeat": True})
    assert len(prices(bot)) == 5

    # The silent key never sends a heartbeat, and its order must end all the same.
    end = time.monotonic() + EXPIRY_SECONDS + 60
    while "0.5" in prices(bot) and time.monotonic() < end:
        assert bot("POST", "/v1/heartbeats").json["timeout_ms"] == 10_000
        time.sleep(2)
    assert prices(bot) == ["0.1", "0.2", "0.3", "0.4"]
    wait_until(lambda: prices(bot) == ["0.1"], 60)
