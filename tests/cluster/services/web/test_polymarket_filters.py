"""Every parameter of Polymarket's API is applied or refused, never ignored."""

import time
from base64 import b64encode
from collections.abc import Iterator
from typing import Any, NamedTuple

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, tokens
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
YEAR_2100_NS = 4_102_444_800 * 10**9


class Market(NamedTuple):
    """The identifiers of a market."""

    number: int
    condition: str
    yes: str
    no: str


class Example(NamedTuple):
    """An event with four markets. In `big` and `small`, alice has bought YES from bob's NO."""

    alice: Program
    bob: Program
    event: int
    big: Market
    small: Market
    closed: Market
    unopened: Market
    began: int

    def get(self, path: str) -> Any:
        """Send a GET as alice, with her API key, and return the response."""
        keys = self.alice.credentials
        login = b64encode(f"{keys['apiKey']}:{keys['passphrase']}".encode()).decode()
        names = {**self._asdict(), "user": self.alice.wallet.address}
        target = f"/polymarket{path.format(**names)}"
        answer = self.alice.browser("GET", target, Authorization=f"Basic {login}")
        assert answer.status == 200, answer
        return answer.json


@pytest.fixture(scope="module")
def example(venue: Venue) -> Iterator[Example]:
    """Return the event, once the web process and the history know all of it."""
    alice, bob, began = Program(venue), Program(venue), int(time.time())
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        admin = operator.admin
        event = admin.create_event("Filters", exclusive=False).result
        venue.terminal("web", "describe", "event", str(event), "--category", "Odd Things")
        numbers = []
        for name in ("Big", "Small", "Closed", "Unopened"):
            numbers.append(admin.create_market(event, name).result)
            if name == "Small":
                admin.set_market_times(numbers[-1], closes_at_ns=YEAR_2100_NS)
            if name != "Unopened":
                admin.open_market(numbers[-1])
        admin.close_market(numbers[2])
    big, small, *others = [Market(one, condition_text(one), *tokens(alice, one)) for one in numbers]
    for market, price, shares in ((big, 40, 20), (big, 50, 10), (small, 90, 2)):
        alice.place(market.yes, price, shares)
        bob.place(market.no, 100 - price, shares)
    found = Example(alice, bob, event, big, small, others[0], others[1], began)
    wait_until(lambda: len(alice("GET", "/data/trades").json["data"]) == 3)
    wait_until(lambda: found.get("/gamma/events/{event}")["tags"] != [])
    wait_until(lambda: found.get("/gamma/events/{event}")["volume"] == 32)
    yield found
    # Other tests expect one open event.
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        for number in numbers:
            if number != found.closed.number:
                operator.admin.close_market(number)
            operator.admin.void_market(number)
    wait_until(lambda: found.get("/gamma/events/{event}")["closed"])


@pytest.mark.parametrize(
    ("query", "names"),
    [
        ("", "Unopened Small Big"),
        ("closed=true", "Closed"),
        ("closed=True", "Closed"),
        ("closed=any&id={big.number}&id={closed.number}", "Closed Big"),
        ("active=true&archived=false&closed=false", "Small Big"),
        ("active=false", "Unopened"),
        ("condition_ids={closed.condition}", "Closed"),
        ("condition_ids={closed.condition}&closed=false", ""),
        ("id={big.number}&id={small.number}&clob_token_ids={small.no}", "Small"),
        ("question_ids={big.condition}", "Big"),
        ("slug=big-{big.number}", "Big"),
        ("slug=fed-rate-cut-{big.number}", ""),
        ("volume_num_min=2&volume_num_max=29", "Small"),
        ("liquidity_num_min=1000", ""),
        ("end_date_min=2099-12-31&end_date_max=2100-01-01T00:00:00Z", "Small"),
        ("end_date_max=2099-12-31", ""),
        ("start_date_min=2020-01-01", ""),
        ("uma_resolution_status=resolved&closed=true", ""),
        ("game_id=7", ""),
        ("order=volumeNum&ascending=true", "Unopened Small Big"),
        ("order=volume24hr&ascending=false&limit=2", "Big Small"),
        ("order=endDate&limit=1", "Small"),
        ("order=id&ascending=true&offset=1&limit=1", "Small"),
    ],
)
def test_markets_are_filtered_and_sorted(example: Example, query: str, names: str) -> None:
    (tag,) = example.get("/gamma/events/{event}/tags")
    found = example.get(f"/gamma/markets?tag_id={int(tag['id'])}&{query}")
    assert [one["question"] for one in found] == names.split()


@pytest.mark.parametrize(
    ("query", "is_found"),
    [
        ("tag_slug=odd-things&active=true&closed=false", True),
        ("tag_slug=other", False),
        ("tag_id=odd-things&tag_id=1", True),
        ("tag_id=odd-things&tag_id=1&tag_match=all", False),
        ("exclude_tag_id=odd-things", False),
        ("closed=true", False),
        ("title_search=filt&volume_min=32", True),
        ("title_search=rain", False),
        ("volume_max=31", False),
        ("featured=true", False),
    ],
)
def test_events_are_filtered(example: Example, query: str, *, is_found: bool) -> None:
    by_offset = example.get(f"/gamma/events?id={example.event}&{query}")
    assert by_offset == example.get(f"/gamma/events/keyset?id={example.event}&{query}")["events"]
    assert len(by_offset) == is_found


def test_keyset_cursor_keeps_the_sort_order(example: Example) -> None:
    path = "/gamma/markets/keyset?tag_slug=odd-things&order=volume_num&ascending=false&limit=2"
    first = example.get(path)
    second = example.get(f"{path}&after_cursor={first['next_cursor']}")
    names = [one["question"] for page in (first, second) for one in page["markets"]]
    assert (names, second.get("next_cursor")) == (["Big", "Small", "Unopened"], None)


def test_search_applies_its_options(example: Example) -> None:
    found = example.get("/gamma/public-search?q=odd&search_tags=true&keep_closed_markets=0")
    assert [one["question"] for one in found["events"][0]["markets"]] == [
        "Big",
        "Small",
        "Unopened",
    ]
    assert found["tags"] == [example.get("/gamma/tags/slug/odd-things")]
    for query in ("events_status=closed", "events_tag=other"):
        assert example.get(f"/gamma/public-search?q=odd&{query}")["events"] == []


@pytest.mark.parametrize(
    ("path", "sizes"),
    [
        ("positions?user={user}", [30, 2]),
        ("positions?market={small.condition},{closed.condition}", [2]),
        ("positions?eventId=999999", []),
        ("positions?sizeThreshold=3", [30]),
        ("positions?title=sma", [2]),
        ("positions?redeemable=true", []),
        ("positions?mergeable=true", []),
        ("positions?sortBy=AVGPRICE", [2, 30]),
        ("positions?sortDirection=ASC&offset=1&limit=1", [30]),
        ("trades?market={big.condition}", [10, 20]),
        ("trades?market={big.condition}&takerOnly=false&offset=1", [10, 20, 20]),
        ("trades?eventId={event}&limit=2", [2, 10]),
        ("trades?eventId={event}&side=SELL", []),
        ("trades?eventId={event}&filterType=CASH&filterAmount=6", [20]),
        ("trades?eventId={event}&end=1", []),
        ("trades?market={big.condition}&start=4102444800", []),
        ("trades?user={user}", []),
        ("trades?user={user}&takerOnly=false&market={small.condition}", [2]),
        ("activity?user={user}&sortDirection=ASC", [20, 10, 2]),
        ("activity?user={user}&type=REDEEM,MERGE", []),
    ],
)
def test_positions_and_trades_are_filtered(example: Example, path: str, sizes: list[int]) -> None:
    assert [one["size"] for one in example.get(f"/data-api/{path}")] == sizes


def test_data_api_v2_paginates_positions_and_trades(example: Example) -> None:
    first = example.get("/data-api/v2/positions?user={user}&limit=1")
    (position,) = first["data"]
    assert (position["token_id"], position["total_cost_usdc"]) == (example.big.yes, 13)
    assert (position["current_value"], position["unrealized_pnl"]) == (15, 2)
    last = example.get(f"/data-api/v2/positions?cursor={first['pagination']['next_cursor']}")
    assert [one["current_size"] for one in last["data"]] == [2]
    path, trades = "/data-api/v2/trades?event_id={event}&taker_only=false&limit=1", []
    cursor: str | None = ""
    while cursor is not None:
        page = example.get(f"{path}&cursor={cursor}")
        trades += [(one["outcome"], one["price"]) for one in page["data"]]
        cursor = page["pagination"]["next_cursor"]
    assert trades == [
        ("No", 0.1),
        ("Yes", 0.9),
        ("No", 0.5),
        ("Yes", 0.5),
        ("No", 0.6),
        ("Yes", 0.4),
    ]


def test_own_trades_are_filtered(example: Example) -> None:
    alice, big, small = example.alice, example.big, example.small
    for query, sizes in (
        (f"asset_id={big.yes}&maker_address={alice.wallet.address.lower()}", ["10", "20"]),
        (f"asset_id={big.no}", []),
        (f"market={small.condition}&asset_id={big.yes}", []),
        (f"maker_address={example.bob.wallet.address}", []),
        ("before=0", []),
    ):
        assert [one["size"] for one in alice("GET", f"/data/trades?{query}").json["data"]] == sizes


def test_price_history_has_no_points_before_trading_began_or_outside_the_period(
    example: Example,
) -> None:
    for period in ("interval=max", "interval=all&fidelity=1440", "startTs=1"):
        points = example.get(f"/prices-history?market={{big.no}}&{period}")["history"]
        assert (example.began - 60 < points[0]["t"], points[-1]["p"]) == (True, 0.5)
    before = f"/prices-history?market={{big.no}}&fidelity=1440&endTs={example.began - 1}"
    assert example.get(before)["history"] == []
    now = int(time.time())
    after = example.get(f"/prices-history?market={{big.no}}&fidelity=60&startTs={now}")["history"]
    assert after[0] == {"t": now, "p": 0.5}
    batch = example.alice("POST", "/batch-prices-history", {"markets": [example.small.yes]}).json
    assert batch["history"][example.small.yes][-1]["p"] == 0.9


def test_price_history_names_its_step(example: Example) -> None:
    target = f"/polymarket/prices-history?market={example.big.no}&fidelity=5"
    batch = {"markets": [example.small.yes], "fidelity": 5}
    for answer in (
        example.alice.browser("GET", target),
        example.alice("POST", "/batch-prices-history", batch),
    ):
        assert answer.headers["quorumbook-fidelity"] == "5"
    odd = example.get("/data-api/v2/prices-history?token_id={big.no}&bucket_seconds=90")
    assert odd["data"][0]["resolution_seconds"] == 120


def test_prices_of_several_tokens_can_be_named_in_the_query(example: Example) -> None:
    yes = example.big.yes
    assert example.get("/prices?token_ids={big.yes},{big.yes}&sides=BUY,SELL") == {
        yes: {"BUY": "0", "SELL": "1"}
    }
    assert example.get("/midpoints?token_ids={big.yes}") == {yes: "0.5"}
    last = example.get("/last-trades-prices?token_ids={big.yes},{closed.yes}")
    assert last == [{"token_id": yes, "price": "0.5", "side": "SELL"}]
    assert example.get("/neg-risk/{big.yes}") == {"neg_risk": False}
    assert example.get("/tick-size/{big.yes}") == example.get("/tick-size?token_id={big.yes}")


@pytest.mark.parametrize("path", ["books", "midpoints", "prices", "spreads", "last-trades-prices"])
def test_unknown_token_is_left_out_of_an_answer_for_several(example: Example, path: str) -> None:
    without_market = str(int(example.big.yes) + 2_000)
    body = [{"token_id": token} for token in ("7", example.big.yes, without_market)]
    answer = example.alice.browser("POST", f"/polymarket/{path}", body)
    assert (answer.status, len(answer.json)) == (200, 1)
    assert example.big.yes in str(answer.json)


def test_cancel_with_a_misplaced_filter_cancels_nothing(example: Example) -> None:
    alice, big, small = example.alice, example.big, example.small
    first, second = alice.place(big.yes, 1, 1), alice.place(small.yes, 1, 1)
    for path, body in (
        ("/cancel-all", {"market": big.condition}),
        (f"/cancel-all?market={big.condition}", None),
        (f"/cancel-market-orders?asset_id={big.no}", {"market": big.condition}),
        ("/cancel-market-orders", {"market": big.condition, "token_id": big.no}),
        ("/cancel-market-orders", {"market": big.condition, "asset_id": small.yes}),
        ("/cancel-market-orders", {"market": None, "asset_id": ""}),
        ("/order", {"orderID": first, "size": "0.5"}),
    ):
        assert alice("DELETE", path, body).status == 400, (path, body)
    of_token = {"market": None, "asset_id": small.yes}
    assert alice("DELETE", "/cancel-market-orders", of_token).json["canceled"] == [second]
    assert alice("DELETE", "/cancel-all?geo_block_token=x").json["canceled"] == [first]


def test_error_names_the_invalid_parameter(example: Example) -> None:
    refusal = example.alice("GET", "/gamma/markets?limit=501")
    assert refusal.json["error"] == 'the most for "limit" is 500'


def test_cache_busting_parameter_is_accepted(example: Example) -> None:
    assert example.get("/tick-size/{big.yes}?_=17") == example.get("/tick-size/{big.yes}")


def test_order_with_an_unknown_or_unsupported_field_is_rejected(example: Example) -> None:
    order = example.alice.order(example.big.yes, 1, 1)
    for extra in ({"stopPrice": "0.3"}, {"post_only": True}, {"deferExec": True}):
        assert example.alice("POST", "/order", {**order, **extra}).status == 400
    assert example.alice("GET", "/data/orders").json["data"] == []


@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/data/orders?token_id=1", 400),
        (f"/data/trades?next_cursor={b64encode(b'9' * 19 + b'-1-1').decode()}", 400),
        (f"/data/order/0x{(1 << 63) - 1:064x}", 404),
        ("/markets?active=true", 400),
        ("/gamma/markets?order=competitive", 400),
        ("/gamma/markets?end_date_min=soon", 400),
        ("/gamma/markets?after_cursor=MQ==", 400),
        ("/gamma/markets/keyset?offset=1", 400),
        ("/gamma/markets/keyset?after_cursor=MS0y", 400),
        ("/gamma/events?featured_order=true", 400),
        ("/gamma/events/slug/fed-rate-cut-1", 404),
        ("/data-api/trades", 400),
        ("/data-api/trades?market=,", 404),
        ("/data-api/v2/positions?status=CLOSED&title=x", 400),
        ("/data-api/trades?user=0x0000000000000000000000000000000000000001", 403),
        ("/data-api/holders?market=1", 404),
    ],
)
def test_unsupported_parameter_is_refused(example: Example, path: str, status: int) -> None:
    answer = example.alice("GET", path)
    assert (answer.status, bool(answer.json["error"])) == (status, True)


def test_every_market_names_its_protocol_version(example: Example) -> None:
    listed = example.get("/gamma/markets")
    in_events = [one for event in example.get("/gamma/events") for one in event["markets"]]
    alone = example.get(f"/gamma/markets/{listed[0]['id']}")
    assert {one["version"] for one in (*listed, *in_events, alone)} == {"v1"}
