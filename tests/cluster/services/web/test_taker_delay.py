"""Every API, the tools for agents and the page tell the truth about an order that waits."""

import asyncio
import json
import secrets
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from decimal import Decimal
from functools import partial
from typing import Any

import pytest
from playwright.sync_api import Request, Route, expect

from quorumbook import ApiError, WebClient
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_agent_answers import Desk, desk, new_desk
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_forkast import Program as ForkastProgram
from tests.cluster.services.web.test_page import Visitor, chromium
from tests.cluster.services.web.test_page_events import operate
from tests.cluster.services.web.test_page_on_a_phone import lose_answer
from tests.cluster.services.web.test_page_trading import phone
from tests.cluster.services.web.test_polymarket_api import Program, channel, tokens
from tests.support.agents.conversation import Conversation
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import order_stream
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.slow
__all__ = ["chromium", "desk", "new_desk", "phone"]


class Delayed:
    """A market with a delay, in which a maker offers 10 YES at 0.50."""

    def __init__(self, venue: Venue, delay_ms: int = 3_500) -> None:
        def create(admin: Any) -> tuple[int, int]:
            name = f"Goal {secrets.token_hex(3)}?"
            event = admin.create_event(name, exclusive=False).result
            market = admin.create_market(event, name).result
            admin.set_taker_delay(market, delay_ms * 10**6)
            admin.open_market(market)
            return event, market

        self.event, self.market = operate(venue, create)
        venue.await_open(self.market)
        self.maker = venue.trader()
        assert "after_delay" not in self.maker("POST", "/v1/orders", self.order(10, "no")).json

    def order(self, shares: int, outcome: str = "yes", **more: str) -> dict[str, object]:
        terms = {"side": "buy", "outcome": outcome, "price": "0.5", "shares": str(shares)}
        return {"market": self.market, **terms, **more}


def waiting(user: Browser) -> Any:
    wait_until(lambda: user("GET", "/v1/orders").json["data"])
    (found,) = user("GET", "/v1/orders").json["data"]
    assert found["waits_until"]
    return found


def test_order_is_shown_as_waiting_and_every_answer_has_its_result(venue: Venue) -> None:
    one, user = Delayed(venue), new_program(venue.trader())
    assert user("GET", f"/v1/markets/{one.market}").json["taker_delay_ms"] == 3_500
    request = "POST", "/v1/orders", one.order(15)
    with another_process(venue) as (url, _), ThreadPoolExecutor() as beside:
        elsewhere = Browser(url)  # That process has not met a delay yet.
        elsewhere.key = user.key
        first = beside.submit(elsewhere, *request, Idempotency_Key="a")
        path = f"/v1/orders/{waiting(user)['order_id']}"
        assert user("GET", path).json["waits_until"]
        assert user("DELETE", path).json["code"] == "order_waiting"
        again, placed = user(*request, Idempotency_Key="a").json, first.result().json
    assert (placed["filled"], placed["cost"]) == ("10", "5")
    assert placed["after_delay"] == {"rested": "5", "reason": None}
    later = user("GET", "/v1/placed-order?idempotency_key=a&from=1").json
    assert again == later == placed | {"repeated": True}
    assert "waits_until" not in user("GET", path).json


def test_cancel_all_over_a_stream_says_that_an_order_can_still_trade(venue: Venue) -> None:
    one = Delayed(venue)
    with order_stream(new_program(venue.trader())) as stream:
        sent = stream.send("place", order=one.order(15))
        assert stream("cancel_all")["waiting"] == 1
        placed = stream.answer(sent)
    assert (placed["filled"], placed["after_delay"]["rested"]) == ("10", "0")


def test_maker_who_cancels_in_time_is_not_filled(venue: Venue) -> None:
    one, user = Delayed(venue), venue.trader()
    orders = [one.order(2, time_in_force=force) for force in ("fok", "ioc", "gtc")]
    with ThreadPoolExecutor() as beside:
        batch = beside.submit(user, "POST", "/v1/orders/batch", {"orders": orders})
        alone = beside.submit(user, "POST", "/v1/orders", orders[0], Idempotency_Key="a")
        wait_until(lambda: len(user("GET", "/v1/orders").json["data"]) == 4)
        assert one.maker("DELETE", "/v1/orders").json["cancelled"] == 1
    whole, at_once, resting = batch.result().json["results"]
    again = user("POST", "/v1/orders", orders[0], Idempotency_Key="a").json
    assert whole["code"] == alone.result().json["code"] == again["code"] == "cannot_fill"
    assert (at_once["filled"], at_once["after_delay"]["reason"]) == ("0", "immediate")
    assert (resting["filled"], resting["after_delay"]["rested"]) == ("0", "2")


def test_concurrent_orders_wait_for_no_delay_but_their_own(venue: Venue) -> None:
    one, user = Delayed(venue), new_program(venue.trader())

    async def scenario() -> None:
        async with WebClient(venue.url, ":".join(user.key or ()), retry_seconds=0) as web:
            take = partial(web.place, one.market, "buy", "yes", "0.5")
            rest = partial(web.place, venue.market, "buy", "yes", "0.01", 10)
            taker = asyncio.create_task(take(15, idempotency_key="a"))
            killed = asyncio.create_task(take(1, time_in_force="fok"))
            await asyncio.gather(rest(), rest())
            repeat = asyncio.create_task(take(15, idempotency_key="a"))
            await asyncio.gather(rest(), rest())
            assert (await web.cancel_all()).waiting == 2
            placed = await taker
            assert (placed.filled, placed.cost, placed.repeated) == (Decimal(10), Decimal(5), False)
            assert placed.after_delay
            assert await repeat == replace(placed, repeated=True)
            with pytest.raises(ApiError) as failure:
                await killed
            assert (failure.value.status, failure.value.code) == ("rejected", "cannot_fill")

    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
        thread.submit(asyncio.run, scenario()).result()


def test_cancel_returns_beside_waiting_orders_and_keeps_a_remainder_from_resting(
    venue: Venue,
) -> None:
    one, user = Delayed(venue, 10_000), new_program(venue.trader())

    async def scenario() -> None:
        async with WebClient(venue.url, ":".join(user.key or ())) as web:
            take = partial(web.place, one.market, "buy", "yes", "0.5")
            takers = [asyncio.create_task(take(15 if at == 0 else 2)) for at in range(120)]
            resting = await web.place(venue.market, "buy", "yes", "0.01", 10)
            assert (await web.cancel(resting.order_id)).cancelled == 1
            first = min(await web.orders(one.market), key=lambda order: int(order.order_id))
            done = await web.cancel(first.order_id)
            assert (done.cancelled, done.waiting) == (0, 1)
            last = max(await web.orders(one.market), key=lambda order: int(order.order_id))
            path = f"/v1/orders/by-client-id/{last.client_order_id}"
            assert (await web.request("DELETE", path, query={"even_if_waiting": True}))["waiting"]
            assert not any(taker.done() for taker in takers)
            placed, *others = await asyncio.gather(*takers)
            assert (placed.filled, placed.after_delay.reason) == (10, "user")
            assert (await web.cancel_all()).cancelled == len(others) - 1

    with ThreadPoolExecutor(1) as thread:
        thread.submit(asyncio.run, scenario()).result()


def test_polymarket_order_is_delayed_and_then_matched_or_canceled(venue: Venue) -> None:
    one, bot = Delayed(venue, 250), Program(venue)
    token = tokens(bot, one.market)[0]
    assert bot("GET", f"/markets/{condition_text(one.market)}").json["seconds_delay"] == 1
    assert 0 < bot("GET", f"/gamma/markets/{one.market}").json["takerDelayMs"] <= 1_000
    assert bot("POST", "/order", bot.order(token, 50, 5)).json["status"] == "matched"
    operate(venue, lambda admin: admin.set_taker_delay(one.market, 10 * 10**9))
    order = bot.order(token, 50, 6)
    name = bot("POST", "/order", order).json["orderID"]
    assert list(bot("DELETE", "/cancel-all").json["not_canceled"]) == [name]
    assert bot("GET", f"/data/order/{name}").json["status"] == "DELAYED"
    operate(venue, lambda admin: admin.close_market(one.market))
    assert "canceled during its delay" in bot("POST", "/order", order).json["error"]


def test_polymarket_order_with_a_long_delay_is_answered_early_and_reported_later(
    venue: Venue,
) -> None:
    one, bot = Delayed(venue, 10_000), Program(venue)
    order = bot.order(tokens(bot, one.market)[0], 50, 5) | {"orderType": "FAK"}
    with channel(venue, "user", auth=bot.credentials) as early:
        placed = bot("POST", "/order", order).json
        assert (placed["success"], placed["status"]) == (True, "delayed")
        one.maker("DELETE", "/v1/orders")
        with channel(venue, "user", auth=bot.credentials) as late:
            assert bot("POST", "/order", order).json == placed
            messages = [json.loads(socket.recv(timeout=60)) for socket in (early, late)]
    for message in messages:
        shown = [message[name] for name in ("id", "type", "size_matched", "order_type")]
        assert shown == [placed["orderID"], "CANCELLATION", "0", "FAK"]


def test_forkast_order_is_answered_with_its_fill_after_the_delay(venue: Venue) -> None:
    one, bot = Delayed(venue, 250), ForkastProgram(venue)
    request = "POST", "order/place/v2", bot.order(one.market, price="0.50", amount="15")
    placed = bot(*request).json["data"]
    assert placed["filledAmount"] == "10"
    assert bot(*request).json["data"] == placed | {"repeated": True}


def test_forkast_order_that_waits_is_listed_and_only_the_exchange_cancels_it(venue: Venue) -> None:
    one, bot = Delayed(venue, 10_000), ForkastProgram(venue)
    yes = 2 * one.market + 1
    with ThreadPoolExecutor() as beside:
        sent = beside.submit(bot, "POST", "order/place/v2", bot.order(one.market))
        wait_until(lambda: bot("GET", f"order?outcomeId={yes}").json["data"]["data"])
        (row,) = bot("GET", f"order?outcomeId={yes}").json["data"]["data"]
        paths = row["orders_id"], f"{yes}/all", f"market/all?marketId={one.market}"
        single, *many = (bot("POST", f"order/cancel-order/{path}", {}).json for path in paths)
        operate(venue, lambda admin: admin.close_market(one.market))
    assert single["code"] == "order_waiting"
    assert many == [{"cancelled": 0, "waiting": 1}] * 2
    assert sent.result().json["code"] == "cancelled_in_delay"


def test_agent_learns_of_the_delay_and_gets_the_result(desk: Desk) -> None:
    desk.market = Delayed(desk.venue, 250).market

    async def talk(tools: Conversation) -> None:
        prepared = await tools("prepare_order", **desk.terms("buy", 0.5, 12))
        assert "waits 0.25 s" in prepared["taker_delay"]
        placed = await tools("confirm_order", ticket=prepared["ticket"])
        assert (placed["filled_shares"], placed["open_shares"]) == ("10", "2")

    desk.run(talk)


def two_makers(venue: Venue) -> Delayed:
    """Return a market in which a second maker offers 100 YES at 0.52."""
    one = Delayed(venue, 5_000)
    assert venue.trader()("POST", "/v1/orders", one.order(100, "no", price="0.48")).status == 200
    return one


@pytest.mark.parametrize(
    ("cancels", "filled", "total"), [(False, "30", "15.6"), (True, "20", "10.4")]
)
def test_agent_sends_a_remainder_once_unless_it_has_cancelled(
    desk: Desk, filled: str, total: str, *, cancels: bool
) -> None:
    one = two_makers(desk.venue)
    desk.market = one.market

    async def talk(tools: Conversation) -> None:
        prepared = await tools("prepare_order", **desk.terms("buy", 0.55, 30, rest_minutes=0))
        first = asyncio.create_task(tools("confirm_order", ticket=prepared["ticket"]))
        await asyncio.to_thread(waiting, desk.program)
        one.maker("DELETE", "/v1/orders")
        if cancels:
            await tools("cancel_all")
        again, placed = await tools("confirm_order", ticket=prepared["ticket"]), await first
        assert (placed["filled_shares"], placed["total_usdc"]) == (filled, total)
        assert again == placed | {"placed_by_an_earlier_call": True}
        assert (await tools("list_positions"))["positions"][0]["yes_shares"] == filled

    desk.run(talk)


def test_agent_spends_only_the_rest_of_its_amount_on_a_remainder(desk: Desk) -> None:
    """The first order is meant for two makers. One of them withdraws, and leaves 5 USDC over."""
    one = two_makers(desk.venue)
    desk.market = one.market

    async def talk(tools: Conversation) -> None:
        prepared = await tools("prepare_order", **desk.terms("buy", 0.55, 0, spend=15.4))
        confirming = asyncio.create_task(tools("confirm_order", ticket=prepared["ticket"]))
        await asyncio.to_thread(waiting, desk.program)
        one.maker("DELETE", "/v1/orders")
        placed = await confirming
        assert (placed["filled_shares"], placed["total_usdc"]) == ("29.61", "15.3972")
        assert placed["unspent_usdc"] == "0.0028"

    desk.run(talk)


# The browser keeps an event loop running, so tests that call `asyncio.run` must come before here.
def test_page_names_the_delay_before_and_during_the_wait(phone: Visitor) -> None:
    one, page = Delayed(phone.venue), phone.page
    page.goto(f"/events/{one.event}")
    page.locator(".buy button").first.click()
    page.locator("#amount").fill("2")
    expect(page.locator("#ticket .note")).to_contain_text("Fills after 3.5 s")
    page.locator("#ticket .send").click()
    expect(page.locator("#ticket .send")).to_have_text("Waiting 3.5 s…")
    expect(page.locator("#ticket .answer")).to_contain_text("Bought 4 YES", timeout=30_000)


@pytest.mark.parametrize(
    ("lost", "count", "result"),
    [(0, 2, "✓ Bought 29.61 YES"), (1, 1, "bought 20 YES"), (2, 2, "✓ Bought 29.61 YES")],
)
def test_page_sends_a_remainder_once_but_not_after_a_lost_answer(
    phone: Visitor, lost: int, count: int, result: str
) -> None:
    one, page, sent = two_makers(phone.venue), phone.page, list[Request]()

    def forward(route: Route) -> None:
        sent.append(route.request)
        (lose_answer if len(sent) == lost else Route.continue_)(route)

    page.route("**/v1/orders", forward)
    page.goto(f"/events/{one.event}?side=yes&amount=15.4")
    page.get_by_role("button", name="Buy YES for $15.40").click()
    expect(page.locator(".cash")).to_contain_text("$984.60")  # The order waits.
    one.maker("DELETE", "/v1/orders")

    expect(page.locator("#ticket .answer")).to_contain_text(result)
    key, bodies = sent[0].headers["idempotency-key"], [one.post_data_json or {} for one in sent]
    assert [one.headers["idempotency-key"] for one in sent] == [key, f"{key}-rest"][:count]
    assert [one["spend"] for one in bodies] == ["15.4", "5"][:count]
    assert len({one["price"] for one in bodies}) == 1
