"""The Python client's ordered commands, case by case. The folder `ordered` has their model."""

import asyncio
import json
import os
import subprocess
import sys
from contextlib import aclosing, asynccontextmanager
from decimal import Decimal
from random import Random
from urllib.parse import urlsplit

import pytest
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from quorumbook import ApiError, Quote, SyncWebClient, WebClient, trace_context
from quorumbook.client.web import command_socket, ordered_line
from quorumbook.client.web.requests import ApiKey, signed_headers
from tests.cluster.services.web.ordered.network import Network
from tests.cluster.services.web.test_api import another_process
from tests.cluster.services.web.test_page_events import operate
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.event_loop import in_event_loop
from tests.support.web.venue_kinds import on_trial
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration


@pytest.fixture
def key(venue):
    return ":".join(new_program(venue.trader()).key)


def with_budget(venue, budget):
    """Return the owner's page, and a key with an approval of its own."""
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    slot = approve(owner, wallet, slot="new", budget=budget).json["slot"]
    return owner, ":".join(new_program(owner, slot=slot).key)


def bid(web, market, shares=10, **terms):
    return web.place(market, "buy", "yes", "0.01", shares, **terms)


def all_of(*calls):
    return asyncio.gather(*calls, return_exceptions=True)


async def failure_of(call):
    with pytest.raises(ApiError) as caught:
        await call
    return caught.value.status, caught.value.code


@asynccontextmanager
async def through_network(venue, key, **options):
    """Yield a connected client, and the proxy between it and the exchange."""
    network = Network(Random(0), [urlsplit(venue.url).port], 0)
    async with network.running() as url, WebClient(url, key, **options) as web:
        await web.cancel_all()
        yield web, network


@in_event_loop
async def test_calls_keep_their_order_while_one_looks_up_a_title(venue):
    _, key = with_budget(venue, "0.3")
    async with WebClient(venue.url, key) as web:
        found = await all_of(bid(web, "Rain tomorrow"), *(bid(web, venue.market) for _ in range(4)))
        numbers = [int(one.order_id) for one in found[:3]]
        assert numbers == sorted(numbers)
        assert [one.code for one in found[3:]] == ["agent_spend_exceeded"] * 2
        assert (await web.cancel_all()).cancelled == 3


@in_event_loop
async def test_cancel_ends_the_earlier_calls_that_it_covers_even_before_their_tasks_begin(
    venue, key
):
    other = venue.open_market("Covered")
    async with WebClient(venue.url, key) as web:
        earlier = all_of(bid(web, other), bid(web, "Covered"), bid(web, venue.market))
        cancel = web.cancel_all(other)
        later = asyncio.create_task(bid(web, other))
        await cancel
        by_number, by_title, elsewhere = await earlier
        assert by_number.code == by_title.code == "cancelled_unsent"
        kept = {elsewhere.order_id, (await later).order_id}
        assert {one.order_id for one in await web.orders()} == kept
        await web.cancel_all()


@in_event_loop
async def test_cancel_whose_task_begins_after_a_write_ends_no_later_order(venue, key):
    async def replace(web):
        cancel = asyncio.create_task(web.cancel_all())
        placed = await bid(web, venue.market)
        await cancel
        return placed

    async with WebClient(venue.url, key) as web:
        await web.cancel_all()
        _, placed = await all_of(bid(web, venue.market), replace(web))
        assert [one.order_id for one in await web.orders()] == [placed.order_id]
        late = web.cancel_all()
        await bid(web, venue.market)
        _, placed = await all_of(late, bid(web, venue.market))
        assert [one.order_id for one in await web.orders()] == [placed.order_id]
        await web.cancel_all()


@in_event_loop
async def test_impatient_client_can_cancel_right_after_a_lost_connection(venue, key):
    async with through_network(venue, key, retry_seconds=2.2) as (web, network):
        network.next_faults = ["lost answer"]
        assert (await failure_of(bid(web, venue.market)))[0] == "unknown"
        assert (await web.cancel_all()).is_ordered
        assert not await web.orders()


@on_trial
@in_event_loop
async def test_order_that_waits_for_its_market_holds_no_later_call_up(venue, key):
    market, pause_ns = venue.open_market("Tripped"), 8 * 10**9
    guard = {"move": "0.05", "window_ns": 80 * 10**9, "pause_ns": pause_ns}
    operate(venue, lambda admin: admin.set_circuit_breaker(market, **guard))
    async with (
        WebClient(venue.url, key, retry_seconds=90) as web,
        WebClient(venue.url, ":".join(new_program(venue.trader()).key)) as other,
    ):
        await all_of(*(other.place(market, "buy", "no", at, 10) for at in ("0.5", "0.3")))
        assert (await web.place(market, "buy", "yes", "0.7", 20)).filled == 10
        overtaken, elsewhere = await all_of(bid(web, market), bid(web, venue.market))
        assert (overtaken.status, overtaken.code) == ("refused", "market_not_open")
        alone = await bid(web, market)  # Nothing follows, so it waits for the end of the pause.
        assert {one.order_id for one in await web.orders()} == {alone.order_id, elsewhere.order_id}
        await web.cancel_all()


@in_event_loop
async def test_orders_beyond_a_quota_wait_in_their_order_and_a_cancel_ends_them(venue, key):
    with another_process(venue, "rates = {writes = 20, burst_seconds = 1, processor = 1}") as found:
        async with WebClient(found[0], key) as web:
            numbers = [
                int(one.order_id)
                for one in await all_of(*(bid(web, venue.market) for _ in range(40)))
            ]
            assert numbers == sorted(set(numbers))
            calls = [asyncio.create_task(bid(web, venue.market)) for _ in range(600)]
            await calls[0]
            cancelled = (await web.cancel_all()).cancelled
            ended = [one.code for one in await all_of(*calls) if isinstance(one, ApiError)]
            assert (set(ended), cancelled + len(ended)) == ({"cancelled_unsent"}, 640)
            assert not await web.orders()
        async with WebClient(found[0], key, retry_seconds=0) as web:
            *_, last = await all_of(*(bid(web, venue.market) for _ in range(40)))
            assert last.status == "refused"
            await web.cancel_all()


@pytest.mark.parametrize("fault", ["lost answer", "lost request"])
@in_event_loop
async def test_orders_and_quotes_stand_once_after_a_lost_message(venue, key, fault):
    async with through_network(venue, key) as (web, network):
        network.next_faults = [fault]
        quote = web.quote([Quote(venue.market, "buy", "yes", "0.01", 10)] * 2)
        quoted, *placed = await all_of(quote, *(bid(web, venue.market) for _ in range(20)))
        numbers = [int(one.order_id) for one in (*quoted, *placed)]
        assert numbers == sorted(set(numbers))
        assert (await web.cancel_all()).cancelled == 22


@pytest.mark.parametrize("seconds", [1, 4])
@in_event_loop
async def test_order_that_a_network_holds_back_does_not_outlive_a_cancel(venue, key, seconds):
    async with through_network(venue, key) as (web, network):
        network.next_faults, network.late_seconds = ["late request"], [seconds]
        order = asyncio.create_task(bid(web, venue.market))
        while not network.faults:
            await asyncio.sleep(0.01)
        await web.cancel_all()
        await all_of(order)
    async with WebClient(venue.url, key) as web:
        assert not await web.orders()


@in_event_loop
async def test_cancel_that_a_network_holds_back_ends_no_later_order(venue, key):
    async with through_network(venue, key) as (web, network):
        network.next_faults, network.late_seconds = ["late request"], [4]
        await web.cancel_all()
        await bid(web, venue.market)
    async with WebClient(venue.url, key) as web:
        assert (await web.cancel_all()).cancelled == 1


@in_event_loop
async def test_amendment_without_an_answer_is_not_sent_again(venue, key):
    async with through_network(venue, key) as (web, network):
        order = (await bid(web, venue.market)).order_id
        network.next_faults = ["lost request"]
        assert await failure_of(web.amend(order, shares=11)) == ("unknown", "outcome_unknown")
        assert (await web.order(order)).shares == 10
        await web.cancel_all()


@in_event_loop
async def test_repeat_of_an_order_that_may_have_run_stays_unknown_until_the_engine_answers(
    venue, key
):
    network = Network(Random(0), [urlsplit(venue.url).port], 0)
    async with network.running() as url:
        web = WebClient(url, key, retry_seconds=0)
        network.next_faults = ["lost request"]
        assert (await failure_of(bid(web, venue.market, idempotency_key="a")))[0] == "unknown"
    async with web:
        assert (await failure_of(bid(web, venue.market, idempotency_key="a")))[0] == "unknown"
        assert await failure_of(bid(web, venue.market)) == ("refused", "exchange_unreachable")


@in_event_loop
async def test_close_tells_each_caller_whether_its_order_may_have_left(venue, key, monkeypatch):
    async with WebClient(venue.url, key) as web:
        await web.cancel_all()
        monkeypatch.setattr(ordered_line, "IN_FLIGHT_MAX", 1)
        monkeypatch.setattr(command_socket, "broadcast", lambda *_: None)
        calls = all_of(bid(web, venue.market), bid(web, venue.market))
        await asyncio.sleep(0.01)
    sent, unsent = await calls
    assert (sent.status, unsent.code) == ("unknown", "client_closed")
    assert await failure_of(bid(web, venue.market)) == ("rejected", "client_closed")


@in_event_loop
async def test_each_command_of_a_batch_has_its_own_result(venue, key):
    closed = venue.open_market("Halted soon")
    operate(venue, lambda admin: admin.halt_market(closed))
    async with WebClient(venue.url, key) as web:
        found = await all_of(
            *(web.quote([Quote(one, "buy", "yes", "0.01", 10)]) for one in (venue.market, closed)),
            web.place(venue.market, "hold", "yes", "0.01", 10),
            web.place(venue.market, "buy", "yes", "0.01", 10**12 - 1, expires_at=10**18),
            web.quote([Quote(venue.market, "buy", "yes", "999999999", 10)]),
            bid(web, venue.market, idempotency_key="no key"),
            bid(web, venue.market, client_order_id="7" * 200_000),
            bid(web, venue.market),
        )
        assert [getattr(one, "code", "") for one in found] == [
            *("", "market_not_open", "field_invalid", "field_invalid", "field_invalid"),
            *("idempotency_key_invalid", "body_too_large", ""),
        ]
        assert (await web.cancel_all()).cancelled == 2


@pytest.mark.parametrize("site", ["websocket_refused", "server_too_old"])
@in_event_loop
async def test_without_an_ordered_socket_orders_fail_at_once_and_cancels_use_http(
    venue, key, site, caplog
):
    async def serve(reader, client):
        """Act as a proxy that drops `Upgrade`, or as a server that does not know the parameter."""
        answers, server = await asyncio.open_connection("127.0.0.1", urlsplit(venue.url).port)
        drops = b"Upgrade: websocket\r\n" if site == "websocket_refused" else b"&ordered=true"

        async def copy(source, target, dropped=b"\0\0"):
            while data := await source.read(1 << 16):
                target.write(data.replace(dropped, b"") if source is reader else data)
            target.close()

        await all_of(copy(reader, server, drops), copy(answers, client))

    async with WebClient(venue.url, key) as direct:
        first, _ = await all_of(bid(direct, venue.market), bid(direct, venue.market))
    async with await asyncio.start_server(serve, "127.0.0.1", 0) as proxy:
        url = f"http://127.0.0.1:{proxy.sockets[0].getsockname()[1]}"
        async with WebClient(url, key, retry_seconds=90) as web:
            assert await failure_of(bid(web, venue.market)) == ("rejected", site)
            for done in (await web.cancel(first.order_id), await web.cancel_all(venue.market)):
                assert (done.cancelled, done.is_ordered) == (1, False)
    assert "cannot vouch" in caplog.text


@pytest.mark.parametrize("forgery", ["changed", "repeated", "unsigned", "plain"])
@in_event_loop
async def test_message_that_the_key_has_not_signed_ends_the_connection(venue, key, forgery):
    signer, target = ApiKey.parse(key), f"/v1/stream?nonce={forgery}&ordered=true"
    headers = signed_headers(signer, "GET", target, b"")
    order = {
        "market": venue.market,
        "side": "buy",
        "outcome": "yes",
        "price": "0.01",
        "shares": "10",
    }

    def message(number, name):
        command = {"op": "place", "id": number, "idempotency_key": name, "order": order}
        content = json.dumps({"round": 0, "not_after": 2**62, "commands": [command]})
        signature = signer.sign(f"{headers['X-Signature']} {number}\n{content}".encode())
        return f'{{"op": "commands", "signature": "{signature}", "content": {content}}}'

    forged = {
        "changed": message(2, "b").replace('"10"', '"99"'),
        "repeated": message(1, "a"),
        "unsigned": json.dumps(json.loads(message(2, "b")) | {"signature": ""}),
        "plain": json.dumps({"op": "place", "id": 2, "order": order}),
    }[forgery]
    url = venue.url.replace("http", "ws") + target
    async with connect(url, additional_headers=headers, proxy=None) as socket:
        await socket.send(message(1, "a"))
        while not isinstance(answers := json.loads(await socket.recv()), list):
            pass
        assert answers[0]["data"]["status"] == "accepted"
        await socket.send(forged)
        with pytest.raises(ConnectionClosed) as closed:
            [await socket.recv() for _ in range(30)]
    assert closed.value.rcvd.reason == (
        "request_invalid" if forgery == "plain" else "signature_invalid"
    )
    async with WebClient(venue.url, key) as web:
        assert (await web.cancel_all()).cancelled == 1


@in_event_loop
async def test_wrong_or_missing_key_is_named_at_once(venue, key):
    for given, code in ((f"{key}x", "signature_invalid"), (None, "login_required")):
        async with WebClient(venue.url, given, retry_seconds=90) as web:
            assert await failure_of(bid(web, venue.market)) == ("rejected", code)
            assert await failure_of(web.cancel_all()) == ("rejected", code)


def test_idle_socket_keeps_no_program_from_ending(venue, key):
    program = (
        "import asyncio, os; from quorumbook import SyncWebClient, WebClient\n"
        "site = os.environ['URL'], os.environ['KEY']\n"
        "print(asyncio.run(WebClient(*site).cancel_all()).cancelled)\n"
        "print(SyncWebClient(*site).cancel_all().cancelled)"
    )
    variables = {**os.environ, "URL": venue.url, "KEY": key}
    done = subprocess.run(
        [sys.executable, "-c", program], env=variables, capture_output=True, timeout=120, check=True
    )
    assert (done.stdout, done.stderr) == (b"0\n0\n", b"")


@in_event_loop
async def test_commands_and_requests_carry_the_current_trace(venue, key, monkeypatch):
    parent, sent, send = f"00-{'ab' * 16}-{'cd' * 8}-01", [], command_socket.broadcast
    monkeypatch.setattr(command_socket, "broadcast", lambda *all: (sent.append(all[1]), send(*all)))

    async def note(request):
        sent.append(request.headers["traceparent"])

    async with WebClient(venue.url, key) as web:
        web._api.http.event_hooks["request"].append(note)
        with trace_context(parent):
            await bid(web, "Rain tomorrow", time_in_force="ioc")
    assert len(sent) >= 2
    assert all(parent in one for one in sent)


@pytest.mark.parametrize("has_budget", [True, False])
def test_maker_resets_its_own_group_until_the_owner_triggers_it(venue, key, has_budget):
    market, (owner, own_key) = venue.open_market(f"Swept {has_budget}"), with_budget(venue, "100")
    own_key = own_key if has_budget else ":".join(new_program(owner).key)
    with SyncWebClient(venue.url, own_key) as maker, SyncWebClient(venue.url, key) as taker:
        maker.limit_group(1, 15)
        for _ in range(2):
            maker.quote(
                [Quote(market, "buy", "yes", at, 10, group=1) for at in ("0.4", "0.39", "0.38")]
            )
            assert [one.ahead for one in maker.queue_positions(market)] == [0, 0, 0]
            assert taker.place(market, "buy", "no", "0.7", 30, time_in_force="ioc").filled == 15
            assert [one.state for one in maker.order_groups()] == ["triggered"]
            maker.reset_group(1)
        bid(maker, market, group=1)
        maker.trigger_group(1)
        assert owner("POST", "/v1/order-groups/1/trigger").status == 200
        for step, code in (
            (lambda: maker.reset_group(1), "agent_action_not_allowed"),
            (lambda: maker.limit_group(1, 16), "agent_may_only_tighten"),
            (lambda: maker.delete_group(1), "agent_may_only_tighten"),
            (lambda: bid(maker, market, group=1), "order_group_triggered"),
        ):
            with pytest.raises(ApiError) as caught:
                step()
            assert caught.value.code == code
        assert (maker.rewards().earned, maker.market_rewards(), maker.reward_terms().pools) == (
            0,
            [],
            [],
        )


@in_event_loop
async def test_own_account_follows_orders_fills_amendments_and_cancels(venue, key):
    market = venue.open_market("Followed")
    async with (
        WebClient(venue.url, key) as web,
        WebClient(venue.url, ":".join(new_program(venue.trader()).key)) as other,
        aclosing(web.watch_own_account()) as states,
    ):
        before = await bid(web, market)
        account = await anext(states)
        first, second = await all_of(*(web.place(market, "buy", "yes", "0.4", 10) for _ in "ab"))
        await other.place(market, "buy", "no", "0.6", 14)
        await web.amend(second.order_id, price="0.3", shares=9)
        await web.cancel(before.order_id)
        last = await bid(web, venue.market)
        while not account.includes(last):
            account = await anext(states)
        assert account.orders == {one.order_id: one for one in await web.orders()}
        assert first.order_id not in account.orders
        assert [one.remaining for one in account.orders_in(market)] == [5]
        assert account.positions[market].yes == 14
        await web.cancel_all()


def test_maker_of_the_guide_quotes_a_hundred_markets_and_resets_its_group(venue, key, tmp_path):
    def create(admin):
        event = admin.create_event("A hundred towns", exclusive=False).result
        markets = [admin.create_market(event, f"Town {one}").result for one in range(100)]
        for market in markets:
            admin.open_market(market)
        return markets

    markets, (_, own_key) = operate(venue, create), with_budget(venue, "1000")
    venue.await_open(markets[-1])
    words = [word for market in markets for word in (str(market), "0.30")]
    variables = {**os.environ, "QUORUMBOOK_URL": venue.url, "QUORUMBOOK_KEY": own_key}
    program = [sys.executable, "-P", ROOT / "docs/examples/web_maker_of_many.py", *words]
    with (
        SyncWebClient(venue.url, own_key) as owner,
        SyncWebClient(venue.url, key) as taker,
        subprocess.Popen(program, env=variables, cwd=tmp_path) as bot,
    ):

        def bids():
            orders = owner.orders()
            assert len({(one.market, one.outcome) for one in orders}) == len(orders)
            assert bot.poll() is None
            return sorted(one.price for one in orders if one.outcome == "yes")

        try:
            wait_until(lambda: bids() == [Decimal("0.29")] * 100, 120, every=0.3)
            for market in markets[:5]:
                taker.place(market, "buy", "no", "0.71", 10, time_in_force="ioc")
            wanted = [Decimal("0.27")] * 5 + [Decimal("0.29")] * 95
            wait_until(lambda: bids() == wanted, 120, every=0.3)
        finally:
            bot.kill()
        owner.cancel_all()
