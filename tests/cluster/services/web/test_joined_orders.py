"""Orders that a client has joined behave as if each had come alone, on the reference exchange."""

from collections.abc import Iterator

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_idempotency import close_many_orders, open_orders
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, SignedRequest
from tests.support.web.web_process import at, new_program

pytestmark = pytest.mark.integration
JOINED = "/v1/orders/joined"


@pytest.fixture(scope="module")
def strict_url(venue: Venue) -> Iterator[str]:
    """Run a second web process, which allows an owner 20 writes at once."""
    with another_process(venue, "rates = {writes = 20, burst_seconds = 1, processor = 1}") as found:
        yield found[0]


@pytest.fixture
def bot(venue: Venue) -> Browser:
    return new_program(venue.trader())


def bid(venue: Venue, **terms: object) -> dict[str, object]:
    usual = {"side": "buy", "outcome": "yes", "price": "0.01", "shares": "10"}
    return {"market": venue.market, **usual, **terms}


def body_of(*orders: tuple[str, dict[str, object]]) -> dict[str, object]:
    return {"orders": [{"idempotency_key": key, "order": order} for key, order in orders]}


def test_each_order_has_the_answer_that_it_would_have_alone(venue: Venue, bot: Browser) -> None:
    uuid = "0f8fad5b-d9cb-469f-a165-70867728950e"
    orders = {
        "plain": bid(venue),
        "named": bid(venue, client_order_id=uuid),
        "beating": bid(venue, heartbeat=True),
        "poor": bid(venue, price="0.5", shares="100000"),
        "inexact": bid(venue, price="0.00001"),
        "short": bid(venue, heartbeat=True, time_in_force="ioc"),
    }
    results = bot("POST", JOINED, body_of(*orders.items())).json["results"]
    assert [one["status"] for one in results] == 3 * ["accepted"] + 3 * ["rejected"]
    for (key, order), joined in zip(orders.items(), results, strict=True):
        alone = bot("POST", "/v1/orders", order, Idempotency_Key=key).json
        if joined["status"] == "accepted":
            assert alone == joined | {"repeated": True}
        else:
            assert alone | {"log_index": 0} == joined | {"log_index": 0}
    found = bot("GET", "/v1/placed-order?idempotency_key=plain&from=1").json
    assert found["order_id"] == results[0]["order_id"]
    assert bot("DELETE", "/v1/orders").json["cancelled"] == 3


def test_key_runs_once_wherever_it_comes_again(venue: Venue, bot: Browser, strict_url: str) -> None:
    order, other = bid(venue), bid(venue, price="0.02")
    first = bot("POST", "/v1/orders", order, Idempotency_Key="a").json
    body = body_of(("a", order), ("a", other), ("b", order), ("b", order), ("b", other))
    a, misused, b, twice, misused_too = bot("POST", JOINED, body).json["results"]
    assert a == first | {"repeated": True}
    assert twice == {"status": "pending", "repeated": True}
    assert misused["code"] == misused_too["code"] == "idempotency_key_reused"
    elsewhere = at(strict_url, bot)
    assert elsewhere("POST", "/v1/orders", order, Idempotency_Key="b").json["repeated"]
    again = elsewhere("POST", JOINED, body_of(("a", order), ("b", order))).json["results"]
    assert [one["order_id"] for one in again] == [a["order_id"], b["order_id"]]
    assert bot("DELETE", "/v1/orders").json["cancelled"] == 2


def test_retry_is_known_after_its_own_id_was_forgotten_and_used_again(
    venue: Venue, bot: Browser
) -> None:
    order = bid(venue, client_order_id="7", time_in_force="ioc")
    (first,) = bot("POST", JOINED, body_of(("a", order))).json["results"]
    close_many_orders(bot, venue.market)
    assert bot("POST", "/v1/orders", bid(venue, client_order_id="7", shares="11")).status == 200
    again = bot("POST", "/v1/orders", order, Idempotency_Key="a").json
    assert again == first | {"repeated": True}
    assert bot("DELETE", "/v1/orders").json["cancelled"] == 1


def test_copy_of_a_signed_request_places_no_order_that_was_rejected(
    venue: Venue, bot: Browser, strict_url: str
) -> None:
    large = bid(venue, market=venue.open_market("Copies"), price="0.5", shares="1200")
    assert bot("POST", "/v1/orders", large).status == 200
    # An answer with refusals is not kept as a whole, so the copy is run.
    body = body_of(("large", large), *((str(one), bid(venue)) for one in range(40)))
    request = SignedRequest(bot, "POST", JOINED, body)
    first = request.send(strict_url)["results"]
    assert (first[0]["status"], first[-1]["status"]) == ("rejected", "refused")
    bot("DELETE", "/v1/orders")
    wait_until(lambda: request.send(strict_url).get("results", [None])[0] == first[0])
    bot("DELETE", "/v1/orders")


def test_each_order_counts_for_the_rate_limit(venue: Venue, bot: Browser, strict_url: str) -> None:
    body = body_of(*((str(one), bid(venue)) for one in range(40)))
    results = at(strict_url, bot)("POST", JOINED, body).json["results"]
    refused = [one for one in results if one["status"] != "accepted"]
    assert {(one["status"], one["code"]) for one in refused} == {("refused", "too_many_requests")}
    assert 20 <= open_orders(bot) == 40 - len(refused)
