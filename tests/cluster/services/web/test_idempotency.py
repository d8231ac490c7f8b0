"""A repeated request runs once, and different requests are never taken for repeats."""

import asyncio
import json
import time
from collections.abc import Iterator
from contextlib import closing
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from quorumbook import WebClient
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.web.requests import ApiKey, signed_headers
from quorumbook.client.web.web_client import Quote
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.users.retries.answers import WINDOW_SECONDS, Idempotency
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_forkast import Program
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, SignedRequest

pytestmark = pytest.mark.integration

ORDER = {"side": "buy", "outcome": "no", "price": "0.4", "shares": "10"}
CLOSED_ORDERS = 300
"""More closed orders than the exchange keeps client order IDs for."""


@pytest.fixture(scope="module")
def second_url(venue: Venue) -> Iterator[str]:
    """Run a second web process."""
    with another_process(venue) as (url, _):
        yield url


def program(venue: Venue) -> Browser:
    """Return a client with the API key of a new account."""
    made = venue.trader()(
        "POST", "/v1/api-keys", {"label": "bot", "scopes": ["read", "trade"]}
    ).json
    client = Browser(venue.url)
    client.key = (made["key"]["id"], made["secret"])
    return client


def through(url: str, client: Browser) -> Browser:
    """Return a client with the same credentials for another web process."""
    other = Browser(url)
    other.cookie, other.token, other.key = client.cookie, client.token, client.key
    return other


def is_stored(venue: Venue, signature: str) -> bool:
    """Return whether the background writer has stored a signature in the shared database."""
    database = open_database(history_address(venue.terminal.data))
    with closing(database), database.transaction(read_only=True) as transaction:
        return bool(transaction.row("SELECT 1 FROM web_requests WHERE name = ?", [signature]))


def open_orders(client: Browser) -> int:
    """Return how many orders rest."""
    return len(client("GET", "/v1/orders").json["data"])


def close_many_orders(client: Browser, market: int) -> None:
    """Close enough orders to evict the account's older client order IDs from the exchange."""
    order = {**ORDER, "market": market, "price": "0.01", "time_in_force": "ioc"}
    for part in range(CLOSED_ORDERS // 100):
        batch = {"orders": [order] * 100}
        answer = client("POST", "/v1/orders/batch", batch, Idempotency_Key=f"filler-{part}")
        assert {one["status"] for one in answer.json["results"]} == {"accepted"}


@pytest.mark.parametrize("first_headers", [{}, {"Idempotency-Key": "original"}])
@pytest.mark.usefixtures("each_path")
def test_replayed_signed_order_does_not_run_again(
    venue: Venue, second_url: str, first_headers: dict[str, str]
) -> None:
    """The replay is detected by either web process, even when unsigned headers are changed."""
    client = program(venue)
    signed = SignedRequest(
        client, "POST", "/v1/orders", {**ORDER, "market": venue.market, "price": "0.01"}
    )
    first = signed.send(venue.url, first_headers)
    assert first["repeated"] is False
    capitals = {"X-Signature": signed.headers["X-Signature"].upper()}
    wait_until(lambda: is_stored(venue, signed.headers["X-Signature"]))
    for url in (venue.url, second_url):
        for changes in (first_headers, capitals, {}):
            assert signed.send(url, changes) == {**first, "repeated": True}
        assert signed.send(url, {"Idempotency-Key": "added"})["code"] == "signature_reused"
    assert open_orders(client) == 1
    client("DELETE", "/v1/orders")


@pytest.mark.usefixtures("each_path")
def test_amendment_and_cancel_all_do_not_run_again_in_another_process(
    venue: Venue, second_url: str
) -> None:
    """A second run would undo a later amendment, or cancel later orders."""
    client, order = program(venue), {**ORDER, "market": venue.market, "price": "0.01"}
    cancel = SignedRequest(client, "DELETE", "/v1/orders", {})
    cancelled = cancel.send(venue.url, {"Idempotency-Key": "cancel"}) | {"repeated": True}
    path = f"/v1/orders/{client('POST', '/v1/orders', order).json['order_id']}"
    amend = SignedRequest(client, "PATCH", path, {"shares": "50"})
    amended = amend.send(venue.url, {"Idempotency-Key": "amend"})
    client("PATCH", path, {"shares": "5"})
    before = client("GET", path).json
    wait_until(lambda: is_stored(venue, amend.headers["X-Signature"]))
    assert cancel.send(second_url, {"Idempotency-Key": "other"})["code"] == "signature_reused"
    assert amend.send(second_url) == {**amended, "repeated": True}
    elsewhere = through(second_url, client)
    other = elsewhere("DELETE", "/v1/orders?market=1", Idempotency_Key="amend")
    assert other.json["code"] == "idempotency_key_reused"
    assert elsewhere("DELETE", "/v1/orders", {}, Idempotency_Key="cancel").json == cancelled
    assert client("GET", path).json == before
    assert elsewhere("DELETE", "/v1/orders").json["cancelled"] == 1


@pytest.mark.parametrize("is_elsewhere", [False, True])
def test_equal_order_with_the_same_signature_runs_once_it_is_signed_again(
    venue: Venue, second_url: str, is_elsewhere: bool
) -> None:
    client, order = program(venue), {**ORDER, "market": venue.market, "price": "0.01"}
    signed = SignedRequest(client, "POST", "/v1/orders", order)
    assert signed.send(venue.url, {"Idempotency-Key": "first"})["repeated"] is False
    wait_until(lambda: is_stored(venue, signed.headers["X-Signature"]))
    url = second_url if is_elsewhere else venue.url

    second = signed.send(url, {"Idempotency-Key": "second"})

    assert (second["status"], second["code"]) == ("unknown", "signature_reused")
    assert open_orders(client) == 1
    again = through(url, client)("POST", "/v1/orders", order, Idempotency_Key="second")
    assert again.json["repeated"] is False
    assert client("DELETE", "/v1/orders").json["cancelled"] == 2


def test_equal_calls_of_one_millisecond_each_act_once(venue: Venue) -> None:
    """The clock of the client stands still, so only their idempotency keys differ."""
    client, market = program(venue), venue.open_market("Equal calls")
    assert client.key is not None
    key, now_ns = ":".join(client.key), time.time_ns()
    clock = SimpleNamespace(time_ns=lambda: now_ns, monotonic=time.monotonic)

    async def scenario() -> list[str]:
        async with WebClient(venue.url, key, retry_seconds=0) as web:
            placed = await asyncio.gather(
                *(web.place(market, "buy", "yes", "0.01", 10) for _ in range(40))
            )
            bid = Quote(market, "buy", "yes", "0.02", 10)
            quotes = await asyncio.gather(*(web.quote([bid]) for _ in range(5)))
            assert len({order.order_id for [order] in quotes}) == 5
            for _ in range(2):
                await web.place(market, "buy", "yes", "0.01", 10, idempotency_key="retried")
            return [order.order_id for order in placed]

    with patch("quorumbook.client.web.requests.clocks", clock):
        assert len(set(asyncio.run(scenario()))) == 40
    assert client("DELETE", "/v1/orders").json["cancelled"] == 46


def test_signature_that_covers_the_idempotency_key_works_with_no_other(venue: Venue) -> None:
    client = program(venue)
    assert client.key is not None
    body = json.dumps({**ORDER, "market": venue.market, "price": "0.01"}).encode()
    signed = signed_headers(ApiKey(*client.key), "POST", "/v1/orders", body, "own")
    signed["Content-Type"] = "application/json"

    for changed in ({}, {"Idempotency-Key": "other"}):
        answer = client.send("POST", "/v1/orders", body, signed | changed)
        assert answer.json["code"] == "signature_invalid"
    assert (
        client.send("POST", "/v1/orders", body, signed | {"Idempotency-Key": "own"}).status == 200
    )
    assert client("DELETE", "/v1/orders").json["cancelled"] == 1


def test_identical_orders_with_different_signatures_all_run(venue: Venue, second_url: str) -> None:
    """The orders run even if all were signed before the first was sent."""
    client = program(venue)
    signed: dict[str, SignedRequest] = {}
    while len(signed) < 4:
        one = SignedRequest(
            client, "POST", "/v1/orders", {**ORDER, "market": venue.market, "price": "0.01"}
        )
        signed[one.headers["X-Signature"]] = one
    for number, one in enumerate(signed.values()):
        answer = one.send((venue.url, second_url)[number % 2], {"Idempotency-Key": str(number)})
        assert answer["repeated"] is False
    assert open_orders(client) == 4
    client("DELETE", "/v1/orders")


@pytest.mark.usefixtures("each_path")
def test_replayed_rejected_order_does_not_run_once_it_is_affordable(venue: Venue) -> None:
    client, market = program(venue), venue.open_market("Too dear")
    order = {**ORDER, "market": market, "shares": "2000"}
    assert client("POST", "/v1/orders", order).status == 200
    signed = SignedRequest(client, "POST", "/v1/orders", {**order, "shares": "1000"})
    assert signed.send(venue.url)["code"] == "insufficient_funds"
    client("DELETE", "/v1/orders")
    assert signed.send(venue.url, {"Idempotency-Key": "new"})["code"] == "insufficient_funds"


@pytest.mark.parametrize("has_seen_the_account", [False, True])
def test_retry_through_another_process_is_recognised_after_many_orders(
    venue: Venue, second_url: str, has_seen_the_account: bool
) -> None:
    """Covers filled, cancelled and unmatched orders, alone and in a batch."""
    alice, market = venue.trader(), venue.open_market(f"Retried {has_seen_the_account}")
    elsewhere, order = through(second_url, alice), {**ORDER, "market": market}
    if has_seen_the_account:
        elsewhere("POST", "/v1/orders", {**order, "time_in_force": "ioc"}, Idempotency_Key="hello")
    venue.trader()(
        "POST", "/v1/orders", {**order, "outcome": "yes", "price": "0.7", "shares": "14"}
    )
    requests = [
        ("/v1/orders", order),
        ("/v1/orders", order),
        ("/v1/orders", {**order, "time_in_force": "ioc"}),
        ("/v1/orders", {**order, "client_order_id": "77"}),
        ("/v1/orders/batch", {"orders": [order, order]}),
    ]
    first = [alice("POST", *one, Idempotency_Key=str(at)) for at, one in enumerate(requests)]
    assert [one.json["filled"] for one in first[:3]] == ["10", "4", "0"]
    alice("DELETE", "/v1/orders")
    close_many_orders(alice, market)
    for at, one in enumerate(requests):
        again = elsewhere("POST", *one, Idempotency_Key=str(at))
        assert again.content == first[at].content.replace(b'"repeated":false', b'"repeated":true')
    assert open_orders(alice) == 0


def test_wallet_signed_order_runs_once_after_many_other_orders(
    venue: Venue, second_url: str
) -> None:
    """The Polymarket and Forkast APIs place orders this way."""
    forkast, market = Program(venue), venue.open_market("Signed by a wallet")
    owner, order = Browser(venue.url), forkast.order(market)
    owner.log_in(forkast.wallet)
    first = forkast("POST", "order/place/v2", order).json["data"]
    owner("DELETE", "/v1/orders")
    close_many_orders(owner, market)
    forkast.browser = Browser(second_url)
    assert forkast("POST", "order/place/v2", order).json["data"] == {**first, "repeated": True}
    assert open_orders(owner) == 0


def test_retry_gets_the_original_response_after_the_market_closes(
    venue: Venue, second_url: str
) -> None:
    """`rejected` would wrongly mean that the order never ran."""
    alice, market = venue.trader(), venue.open_market("Closing")
    order = {**ORDER, "market": market}
    first = alice("POST", "/v1/orders", order, Idempotency_Key="one").json
    venue.terminal("market", "close", str(market))
    again = through(second_url, alice)("POST", "/v1/orders", order, Idempotency_Key="one")
    assert again.json == {**first, "repeated": True}


@pytest.mark.usefixtures("each_path")
def test_different_requests_with_the_same_key_or_id_are_not_repeats(
    venue: Venue, second_url: str
) -> None:
    alice, market = venue.trader(), venue.open_market("Different")
    order = {**ORDER, "market": market}
    alice("DELETE", f"/v1/orders?market={venue.market}", Idempotency_Key="cancel")
    other = alice("DELETE", f"/v1/orders?market={market}", Idempotency_Key="cancel")
    assert other.json["code"] == "idempotency_key_reused"
    alice("POST", "/v1/orders", order, Idempotency_Key="order")
    alice("POST", "/v1/orders", {**order, "client_order_id": "5"}, Idempotency_Key="own")
    for number, change in enumerate(({"price": "0.3"}, {"shares": "11"})):
        changed = through(second_url, alice)(
            "POST", "/v1/orders", order | change, Idempotency_Key="order"
        )
        assert changed.status == 422
        own = {**order, **change, "client_order_id": "5"}
        answer = alice("POST", "/v1/orders", own, Idempotency_Key=str(number))
        assert answer.json["code"] == "client_order_id_in_use"
    assert open_orders(alice) == 2


def test_random_client_order_ids_are_exact_in_javascript(venue: Venue) -> None:
    """Tools that show IDs as JSON numbers would round those above 53 bits."""
    order = {**ORDER, "market": venue.market, "price": "0.01", "time_in_force": "ioc"}
    results = venue.trader()("POST", "/v1/orders/batch", {"orders": [order] * 10}).json["results"]
    assert max(int(one["client_order_id"]) for one in results) < 1 << 53


def test_responses_are_cached_for_the_whole_window_unless_a_status_is_unknown() -> None:
    """Other requests do not evict cached responses."""
    now, runs = [0.0], []

    async def send(idempotency: Idempotency, key: str, answer: bytes = b"{}") -> None:
        earlier = idempotency.begin((1, key), ())
        if earlier is None:
            runs.append(key)
            idempotency.end((1, key), answer)
        else:
            assert await earlier == answer

    async def scenario() -> None:
        idempotency = Idempotency(kept=1, clock=lambda: now[0])
        for key in "abca":
            await send(idempotency, key)
        for _ in range(2):
            await send(idempotency, "u", b'{"results":[{"status":"unknown"}]}')
        now[0] = WINDOW_SECONDS + 1
        for key in "da":
            await send(idempotency, key)

    asyncio.run(scenario())
    assert "".join(runs) == "abcuuda"


def test_answers_without_a_key_expire_with_their_signature_and_evict_no_others() -> None:
    now = [0.0]
    idempotency = Idempotency(kept=3, clock=lambda: now[0])

    async def runs(signature: str, key: str = "") -> bool:
        async def work() -> bytes:
            return b'{"repeated":false}'

        name = (1, idempotency.first_key(signature, key))
        return b"false" in await idempotency.run(name, (), work)

    async def scenario() -> None:
        assert await runs("first", "chosen key")
        for signature in "abc":
            assert await runs(signature)
        now[0] = WINDOW_SECONDS
        assert await runs("d")
        assert not await runs("c")
        now[0] += 1
        assert await runs("e")
        assert not await runs("retry", "chosen key")
        assert idempotency.begin((1, "c"), ()) is None

    asyncio.run(scenario())


@pytest.mark.parametrize("outcome", [b'{"repeated":false}', refused("busy", "try again")])
def test_repeats_of_a_request_in_flight_get_its_outcome(outcome: bytes | Problem) -> None:
    """A repeat that gives up does not disturb the others."""

    async def scenario() -> list[bytes | BaseException]:
        idempotency = Idempotency()
        first, *repeats = (idempotency.begin((1, "key"), ()) for _ in range(3))
        assert first is None
        tasks = [asyncio.ensure_future(one) for one in repeats if one is not None]
        await asyncio.sleep(0)
        tasks.pop(0).cancel()
        idempotency.end((1, "key"), outcome)
        return await asyncio.gather(*tasks, return_exceptions=True)

    again = b'{"repeated":true}' if isinstance(outcome, bytes) else outcome
    assert asyncio.run(scenario()) == [again]
