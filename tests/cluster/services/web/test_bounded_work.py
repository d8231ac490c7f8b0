"""A long request works in short steps, and a page reads no more than it returns."""

import asyncio
import gzip
import json
from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.services.web.transport.fairness.long_work import (
    gather_in_parts,
    map_in_parts,
)
from quorumbook.cluster.services.web.transport.http.json_input import (
    CONTAINERS_MAX,
    DEPTH_MAX,
    JsonDecoder,
)
from quorumbook.cluster.services.web.transport.http.shared_answers import Content
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser
from tests.support.web.event_loop import in_event_loop

decode = JsonDecoder(object).decode


@given(
    st.lists(st.text('[]{}"\\a', max_size=60), max_size=5),
    st.integers(DEPTH_MAX - 3, DEPTH_MAX + 1),
)
def test_depth_of_json_ignores_brackets_and_quotes_in_strings(texts: list[str], depth: int) -> None:
    value: Any = texts
    for _ in range(depth - 1):
        value = [*texts, value]
    if depth <= DEPTH_MAX:
        assert decode(json.dumps(value)) == value
    else:
        with pytest.raises(msgspec.DecodeError, match="levels deep"):
            decode(json.dumps(value))


def test_json_with_too_many_arrays_is_rejected_before_it_is_parsed() -> None:
    assert decode(json.dumps([["["]] * (CONTAINERS_MAX - 1)))
    with pytest.raises(msgspec.DecodeError, match="arrays and objects"):
        decode(json.dumps([[]] * CONTAINERS_MAX))


@in_event_loop
async def test_others_run_between_the_parts_of_a_long_list() -> None:
    done: list[object] = []

    async def note(one: int) -> int:
        done.append(one)
        return one

    asyncio.get_running_loop().call_soon(done.append, "other")
    await map_in_parts(done.append, range(4), 2)
    assert done == [0, 1, "other", 2, 3]
    assert await gather_in_parts(note, range(5), 2) == list(range(5))


@in_event_loop
async def test_long_answer_is_compressed_in_parts() -> None:
    plain, headers, pauses = b"0123456789" * 50_000, {b"accept-encoding": b"gzip"}, []

    async def pause() -> None:
        pauses.append(1)

    content = Content(plain)
    await content.prepare(headers, pause)
    assert gzip.decompress(content.for_request(headers, [])[1]) == plain
    assert len(pauses) > 5


@pytest.mark.integration
def test_pages_of_orders_merge_all_markets(venue: Venue) -> None:
    alice, markets = venue.trader(), (venue.market, venue.open_market("Paged"))
    order = {"side": "buy", "price": "0.01", "shares": "1"}
    batch = [
        {**order, "market": markets[one % 2], "outcome": "yes" if one % 3 else "no"}
        for one in range(25)
    ]
    placed = alice("POST", "/v1/orders/batch", {"orders": batch}).json["results"]
    page = alice("GET", "/v1/orders?limit=10").json
    found = page["data"]
    while page["next_cursor"]:
        page = alice("GET", f"/v1/orders?limit=10&cursor={page['next_cursor']}").json
        found += page["data"]
    assert [one["order_id"] for one in found] == [one["order_id"] for one in reversed(placed)]
    assert alice("DELETE", "/v1/orders").json["cancelled"] == len(batch)


@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/v1/events?search=" + "a" * 501, 422),
        ("/v1/events?category=" + "%25" * 3_000, 400),
        ("/polymarket/gamma/markets?id=" + "1," * 2_000, 400),
        ("/polymarket/gamma/public-search?q=" + "a+" * 300, 400),
    ],
    ids=["search", "escapes", "list", "words"],
)
@pytest.mark.integration
def test_overlong_query_is_rejected(venue: Venue, path: str, status: int) -> None:
    assert Browser(venue.url)("GET", path).status == status


@pytest.mark.integration
def test_request_with_too_many_headers_is_rejected(venue: Venue) -> None:
    headers = {f"X-{one}": "1" for one in range(300)}
    assert Browser(venue.url).send("GET", "/v1/time", b"", headers).status == 431


@pytest.mark.integration
def test_refusal_of_too_many_query_parameters_names_the_limit(venue: Venue) -> None:
    answer = Browser(venue.url)("GET", "/v1/markets?" + "a=1&" * 1_000)
    assert (answer.status, answer.json["message"]) == (400, "a query has up to 1000 parameters")
