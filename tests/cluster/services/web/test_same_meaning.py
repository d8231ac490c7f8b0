"""The same bad command is refused on every way in, each in its own format, and changes nothing."""

import asyncio
import time
from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Any, NamedTuple

import pytest

from quorumbook.client import Client, SyncClient
from tests.cluster.services.web import test_forkast, test_polymarket_api
from tests.cluster.services.web.conftest import Venue
from tests.support.agents.conversation import in_process
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import OrderStream, order_stream
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration

FIELD = "field_invalid"


class Ways:
    """A client for each way in. Each method sends a buy of YES, and returns the answer's code."""

    def __init__(self, venue: Venue, bot: Browser, socket: OrderStream) -> None:
        self.bot, self.socket, self.stranger = bot, socket, Browser(venue.url)
        self.polymarket = test_polymarket_api.Program(venue)
        self.forkast = test_forkast.Program(venue)
        venue.account("carol")
        made = venue.terminal("agent", "create", "carol", "meaning", "--spend", "20")
        self.agent = made["mcpServers"]["quorumbook"]["env"]
        with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
            self.market, self.closed = (
                operator.admin.create_market(venue.event, name, tick=100).result
                for name in ("Meaning", "Meaning, closed")
            )
            for market in (self.market, self.closed):
                operator.admin.open_market(market)
            operator.admin.close_market(self.closed)
        venue.await_open(self.market)
        path = f"/v1/markets/{self.closed}"
        wait_until(lambda: self.stranger("GET", path).json.get("state") == "closed")

    def order(self, terms: dict[str, Any]) -> dict[str, Any]:
        """Return an order of REST: a good one, but for `terms`."""
        good = {"side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}
        order = good | terms | {"market": self.closed if terms.get("market") else self.market}
        return {name: value for name, value in order.items() if value is not None}

    def own_codes(self, order: dict[str, Any]) -> dict[str, str]:
        """Return the codes of the ways that have the format of REST."""
        batch = self.bot("POST", "/v1/orders/batch", {"orders": [order]}).json
        answers = {
            "REST": self.bot("POST", "/v1/orders", order).json,
            "batch": batch.get("results", [batch])[0],
            "WebSocket": self.socket("place", order=order),
            "preview": self.bot("POST", "/v1/orders/preview", order).json,
        }
        return {way: answer.get("code", "ok") for way, answer in answers.items()}

    def by_polymarket(self, order: dict[str, Any]) -> str:
        token = test_polymarket_api.tokens(self.polymarket, order["market"])[0]
        amounts = 100 * Decimal(order["price"]), Decimal(order["shares"])
        signed = self.polymarket.order(token, *amounts, order["side"].upper(), _seconds(order))
        signed["orderType"] = "FAK" if order.get("time_in_force") == "ioc" else "GTC"
        return str(self.polymarket("POST", "/order", signed).json.get("code", "ok"))

    def by_forkast(self, order: dict[str, Any]) -> str:
        terms = {"price": order["price"], "amount": order["shares"]}
        side = int(order["side"] == "sell")
        signed = self.forkast.order(order["market"], None, _seconds(order), **terms, side=side)
        signed["type"] = 4 if order.get("time_in_force") == "ioc" else 1
        return str(self.forkast("POST", "order/place/v2", signed).json.get("code", "ok"))

    def mcp_accepts(self, order: dict[str, Any]) -> bool:
        async def prepare() -> bool:
            given = {name: order[name] for name in ("price", "shares", "spend") if name in order}
            numbers = {name: float(one) if type(one) is str else one for name, one in given.items()}
            names = {name: order[name] for name in ("market", "side", "outcome")}
            async with in_process(self.agent, real_money=True) as tools:
                return (await tools.attempt("prepare_order", **names, **numbers))[0]

        return asyncio.run(prepare())


def _seconds(order: dict[str, Any]) -> int:
    return int(order.get("expires_at", 0)) // 1_000


@pytest.fixture(scope="module")
def ways(venue: Venue) -> Iterator[Ways]:
    bot = new_program(venue.trader())
    with order_stream(bot) as socket:
        yield Ways(venue, bot, socket)


class Bad(NamedTuple):
    """A bad order, and its codes. None stands for a format that cannot say this."""

    terms: dict[str, Any]
    own: str
    polymarket: str | None = None
    forkast: str | None = None
    fits_mcp: bool = True


PAST, IN_MS = {"expires_at": 10**12}, {"expires_at": 2 * 10**15}
IOC, GTD = {"time_in_force": "ioc"}, {"time_in_force": "gtd"}
BAD_ORDERS = [
    Bad({"price": "0"}, "price_out_of_range", FIELD, "price_out_of_range"),
    Bad({"price": "1"}, "price_out_of_range", FIELD, "price_out_of_range"),
    Bad({"price": "62"}, "price_out_of_range", FIELD, "price_out_of_range"),
    Bad({"price": "0.405"}, "price_off_tick", FIELD, "price_off_tick"),
    Bad({"price": "0.40005"}, FIELD, FIELD, FIELD),
    Bad({"shares": "0"}, "size_out_of_range", FIELD, "size_out_of_range"),
    Bad({"shares": "1.005"}, FIELD, FIELD, FIELD),
    Bad({"shares": "900000000"}, *["size_out_of_range"] * 3),  # type: ignore[arg-type]
    Bad({"market": "closed"}, *["market_not_open"] * 3),  # type: ignore[arg-type]
    Bad({"side": "sell"}, *["insufficient_shares"] * 3),  # type: ignore[arg-type]
    Bad(GTD | PAST, "expiry_invalid", "expiry_invalid", FIELD, fits_mcp=False),
    Bad(IOC | PAST, "expiry_invalid", FIELD, FIELD, fits_mcp=False),
    Bad(GTD | IN_MS, FIELD, FIELD, FIELD, fits_mcp=False),
    Bad(IOC | IN_MS, FIELD, fits_mcp=False),
    Bad(GTD, "expiry_invalid", fits_mcp=False),
    Bad({"reduce_only": True}, "flags_invalid", fits_mcp=False),
    Bad({"shares": None}, FIELD),
    Bad({"shares": "-1"}, FIELD),
    Bad({"shares": True}, FIELD),
    Bad(IOC | {"shares": None, "spend": "5", "side": "sell"}, "spend_invalid"),
    Bad(IOC | {"shares": None, "spend": "0.0000001"}, FIELD),
    Bad(IOC | {"shares": "0", "spend": "0"}, "size_out_of_range"),
]


@pytest.mark.parametrize("bad", BAD_ORDERS, ids=lambda one: str(one.terms))
def test_bad_order_is_refused_on_every_way(ways: Ways, bad: Bad) -> None:
    order = ways.order(bad.terms)
    codes = ways.own_codes(order)
    assert codes == dict.fromkeys(codes, bad.own)
    without_login = ways.stranger("POST", "/v1/orders/preview", order).json["code"]
    assert without_login == ("ok" if bad.own == "insufficient_shares" else bad.own)
    assert bad.polymarket is None or ways.by_polymarket(order) == bad.polymarket
    assert bad.forkast is None or ways.by_forkast(order) == bad.forkast
    assert not (bad.fits_mcp and ways.mcp_accepts(order))
    assert ways.bot("GET", "/v1/orders").json["data"] == []


@pytest.fixture
def resting(ways: Ways) -> Iterator[dict[str, Any]]:
    """Place an order, and check afterwards that it has not changed."""
    ways.bot("POST", "/v1/orders", ways.order({}))
    [order] = ways.bot("GET", "/v1/orders").json["data"]
    yield order
    after = ways.bot("GET", "/v1/orders").json["data"]
    ways.bot("DELETE", "/v1/orders")
    assert after == [order]


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({}, FIELD),
        ({"price": "1"}, FIELD),
        ({"price": "0", "shares": "0"}, FIELD),
        ({"price": "0.405"}, "price_off_tick"),
    ],
)
def test_bad_change_is_refused_on_every_way(
    ways: Ways, resting: dict[str, Any], change: dict[str, str], code: str
) -> None:
    name = resting["order_id"]
    assert ways.bot("PATCH", f"/v1/orders/{name}", change).json.get("code") == code
    assert ways.socket("amend", order_id=name, **change).get("code") == code


@pytest.mark.parametrize("market", [0, 999_999, 1 << 31, 1 << 70])
@pytest.mark.usefixtures("resting")
def test_cancel_in_no_market_is_refused_and_never_means_all(ways: Ways, market: int) -> None:
    condition = {"market": f"0x{market:064x}"}
    answers = {
        "REST": ways.bot("DELETE", f"/v1/orders?market={market}").json,
        "WebSocket": ways.socket("cancel_all", market=market),
        "Polymarket": ways.polymarket("DELETE", "/cancel-market-orders", condition).json,
        "Forkast": ways.forkast("POST", f"order/cancel-order/market/all?marketId={market}").json,
        "Forkast's outcome": ways.forkast("POST", f"order/cancel-order/{2 * market}/all").json,
    }
    codes = {FIELD, "unknown_market", "market_invalid", "not_found"}
    assert {way: one for way, one in answers.items() if one.get("code") not in codes} == {}


@pytest.mark.parametrize("terms", [{"spend": "0"}, IOC | {"shares": "0", "spend": "5"}], ids=str)
def test_zero_beside_another_size_counts_as_left_out(ways: Ways, terms: dict[str, str]) -> None:
    order = ways.order(terms)
    codes = ways.own_codes(order)
    ways.bot("DELETE", "/v1/orders")
    assert codes == dict.fromkeys(codes, "ok")
    assert ways.stranger("POST", "/v1/orders/preview", order).json["code"] == "ok"
    assert ways.mcp_accepts(order)


def test_zero_in_a_change_keeps_the_old_value(ways: Ways) -> None:
    name = ways.bot("POST", "/v1/orders", ways.order({})).json["order_id"]
    ways.bot("PATCH", f"/v1/orders/{name}", {"price": "0", "shares": "5"})
    ways.socket("amend", order_id=name, price="0.3", shares="0")
    [order] = ways.bot("GET", "/v1/orders").json["data"]
    ways.bot("DELETE", "/v1/orders")
    assert (order["price"], order["shares"]) == ("0.3", "5")


def test_signed_order_that_never_rests_may_expire_at_any_later_time(ways: Ways) -> None:
    order = ways.order(IOC | IN_MS)
    assert (ways.by_polymarket(order), ways.by_forkast(order)) == ("no_match", "ok")


def test_good_order_is_accepted_on_every_way(ways: Ways) -> None:
    order = ways.order({})
    codes = [*ways.own_codes(order).values(), ways.by_polymarket(order), ways.by_forkast(order)]
    ways.bot("DELETE", "/v1/orders")
    assert set(codes) == {"ok"}
    assert ways.stranger("POST", "/v1/orders/preview", order).json["code"] == "ok"
    assert ways.mcp_accepts(order)


def test_retry_after_the_expiration_gets_the_first_answer(ways: Ways, venue: Venue) -> None:
    """Told that it has expired, a program would sign the order again, and have it twice."""
    market = venue.open_market("Late")
    venue.trader()("POST", "/v1/orders", ways.order({"outcome": "no"}) | {"market": market})
    token = test_polymarket_api.tokens(ways.polymarket, market)[0]
    end = int(time.time()) + 10  # Both must arrive before it, also on a busy machine.
    at_once = ways.polymarket.order(token, 60, 1, expiration=end) | {"orderType": "FAK"}
    resting = ways.forkast.order(market, None, end, price="0.1")
    sends: list[Callable[[], Any]] = [
        lambda: ways.polymarket("POST", "/order", at_once).json,
        lambda: ways.forkast("POST", "order/place/v2", resting).json["data"],
    ]
    first = [send() for send in sends]
    wait_until(lambda: time.time() > end)
    assert [send() for send in sends] == [one | {"repeated": True} for one in first]
