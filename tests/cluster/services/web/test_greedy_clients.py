"""A greedy client uses up its own share of a real web process, and nobody else's."""

import asyncio
import json
import secrets
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue import key_wallets
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.cluster.services.web.transport.fairness.connections import PROTECTED
from quorumbook.cluster.services.web.users.login.wallet_kinds import (
    EMPTY_KEPT_MS,
    forget_empty_wallets,
)
from tests.cluster.services.web.conftest import Venue
from tests.support.suspending import suspended
from tests.support.waiting import eventually
from tests.support.web.browser import Answer, Browser, Wallet
from tests.support.web.event_loop import in_event_loop
from tests.support.web.lean_client import PING, UPGRADE, Connection, text_frame
from tests.support.web.web_process import OtherWeb, at, new_program

PROXY = "127.0.0.9"
OF_CLIENT = 120
OF_PROCESS = 200
ROWS = 40
KEYS = 3


@pytest.fixture(scope="module")
def web(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> Iterator[OtherWeb]:
    chain = load_settings(venue.terminal.data / "web-1" / "web.toml").chain
    assert chain is not None
    settings: dict[str, Any] = {
        "proxies": [f"{PROXY}/32"],
        "connections": OF_PROCESS,
        "chain.url": chain.url,
        "rates.connections": OF_CLIENT,
        "rates.rows_an_hour": ROWS,
        "rates.api_keys": KEYS,
        "rates.chain_calls": 0.5,
    }
    other = OtherWeb(venue.terminal.data, tmp_path_factory.mktemp("greedy"), **settings)
    with other.running():
        yield other


@pytest.fixture
def bot(venue: Venue) -> Browser:
    return new_program(venue.trader())


def metric(web: OtherWeb, name: str) -> float:
    text = Browser(web.url)("GET", "/metrics").content.decode()
    return float(text.partition(f"\nquorumbook_web_{name} ")[2].split()[0])


async def opened(
    ending: ExitStack, web: OtherWeb, source: str, user: Browser | None = None
) -> Connection:
    return ending.enter_context(closing(await Connection.open(web.port, source, user)))


async def log_in(connection: Connection, wallet: Wallet, signature: str = "") -> Answer:
    asked = await connection.ask("POST", "/v1/login/challenge", {"address": wallet.address})
    text = asked.json["message"]
    body = {"message": text, "signature": signature or wallet.sign(text)}
    return await connection.ask("POST", "/v1/login", body)


def assert_refused(answer: Answer, quota: str, code: str = "too_many_requests") -> None:
    assert (answer.status, answer.json["status"], answer.json["code"]) == (429, "refused", code)
    assert f"({quota})" in answer.json["message"]
    assert int(answer.headers["retry-after"]) > 0


@pytest.mark.parametrize("source", ["127.0.0.2", PROXY])
@pytest.mark.integration
@in_event_loop
async def test_idle_websockets_of_one_address_leave_room_for_cancels(
    web: OtherWeb, bot: Browser, source: str
) -> None:
    """Behind the proxy, the addresses are different ones of one IPv6 prefix."""
    with ExitStack() as ending:
        answers = []
        for number in range(OF_CLIENT + 1):
            headers = UPGRADE | {"X-Forwarded-For": f"2001:db8::{number}"}
            socket = await opened(ending, web, source)
            answers.append(await socket.ask("GET", "/v1/stream", None, headers))
        assert {one.status for one in answers[:-1]} == {101}
        assert_refused(answers[-1], "connections", "too_many_connections")
        assert (await (await opened(ending, web, "127.0.0.3")).upgrade()).status == 101
        neighbour = await opened(ending, web, source, bot)
        same = {"X-Forwarded-For": "2001:db8::1"}
        assert (await neighbour.ask("DELETE", "/v1/orders", None, same)).status == 200
    assert metric(web, 'quota_refusals_total{quota="connections"}') > 0


@pytest.mark.integration
@in_event_loop
async def test_idle_and_slow_connections_give_way(web: OtherWeb, bot: Browser) -> None:
    """First to a trader at the same address, and then to others when the process is full."""
    before = metric(web, "connections_evicted_total")
    with ExitStack() as ending:
        for _ in range(OF_CLIENT):
            (await opened(ending, web, "127.0.0.4")).writer.write(b"GET /v1/ti")
        trader = await opened(ending, web, "127.0.0.4", bot)
        assert (await trader.ask("DELETE", "/v1/orders")).status == 200
        for number in range(OF_PROCESS - PROTECTED - 10):
            visitor = await opened(ending, web, f"127.0.1.{number + 1}")
            assert (await visitor.ask("GET", "/v1/time")).status == 200
    assert metric(web, "connections_evicted_total") - before >= 11


@pytest.mark.parametrize("source", ["127.0.0.12", PROXY])
@pytest.mark.integration
@in_event_loop
async def test_cancel_works_while_a_neighbour_keeps_all_connections_busy(
    web: OtherWeb, bot: Browser, source: str
) -> None:
    same = {"X-Forwarded-For": "192.0.2.12"}
    # An earlier flood keeps its connections until their turn comes. A full process closes some.
    await eventually(
        lambda: metric(web, 'used{resource="connections"}') < OF_PROCESS - OF_CLIENT, every=0.05
    )
    with ExitStack() as ending:
        flood = [await opened(ending, web, source) for _ in range(OF_CLIENT)]
        for one in flood:  # Each is accepted before the flood begins.
            await one.ask("GET", "/v1/time", None, same)
        # Otherwise the first could be idle again before the last is busy.
        with suspended(web.process):
            for one in flood:
                one.writer.write(one.request("GET", "/v1/time", None, same) * 35)
        for one in flood:
            await one.answer()
        trader = await opened(ending, web, source, bot)
        assert (await trader.ask("DELETE", "/v1/orders", None, same)).status == 200
        other_request = await trader.ask("GET", "/v1/balances", None, same)
        assert_refused(other_request, "connections", "too_many_connections")


@pytest.mark.integration
@in_event_loop
async def test_websockets_from_many_addresses_count_towards_their_owner(
    web: OtherWeb, bot: Browser
) -> None:
    message: Any = None
    with ExitStack() as ending:
        for number in range(OF_CLIENT + 1):
            socket = await opened(ending, web, f"127.0.2.{number + 1}", bot)
            assert (await socket.upgrade(f"/v1/stream?nonce={number}")).status == 101
            socket.writer.write(text_frame(b'{"op":"cancel_all","id":1}'))
            while (message := json.loads((await socket.frame())[1]))["type"] == "heartbeat":
                pass
            assert message["type"] == ("answer" if number < OF_CLIENT else "error")
        assert (message["code"], message["retry_after_ms"]) == ("too_many_connections", 1_000)


@pytest.mark.integration
@in_event_loop
async def test_flood_of_pings_is_slowed_down_while_others_are_served(web: OtherWeb) -> None:
    before, count = metric(web, "quota_delays_total"), 9_000
    with ExitStack() as ending:
        greedy, other = (
            await opened(ending, web, "127.0.0.5"),
            await opened(ending, web, "127.0.0.6"),
        )
        await greedy.upgrade()
        greedy.writer.write(PING * count)
        assert (await other.ask("GET", "/v1/time")).status == 200
        while count:  # Each ping still gets its pong.
            count -= (await greedy.frame())[0] == 0xA
    assert metric(web, "quota_delays_total") > before


@pytest.mark.integration
@in_event_loop
async def test_each_of_many_pipelined_requests_is_answered(web: OtherWeb) -> None:
    with closing(await Connection.open(web.port, "127.0.0.7")) as client:
        client.writer.write(client.request("GET", "/v1/time") * 500)
        client.writer.write_eof()
        assert {(await client.answer()).status for _ in range(500)} == {200}


@pytest.mark.integration
@in_event_loop
async def test_cancels_of_missing_orders_delay_neither_others_nor_real_cancels(
    venue: Venue, web: OtherWeb, bot: Browser
) -> None:
    order = {
        "market": venue.market,
        "side": "buy",
        "outcome": "yes",
        "price": "0.01",
        "shares": "1",
    }
    own, other = at(web.url, bot), at(web.url, new_program(venue.trader()))
    real = own("POST", "/v1/orders", order).json["order_id"]
    with ExitStack() as ending:

        async def flood(connection: Connection) -> None:
            while True:
                body = {"order_ids": [str(10**9 + secrets.randbits(30)) for _ in range(100)]}
                answer = await connection.ask("POST", "/v1/orders/batch-cancel", body)
                statuses.append(answer.status)

        statuses: list[int] = []
        connections = [await opened(ending, web, "127.0.0.8", bot) for _ in range(60)]
        floods = [asyncio.create_task(flood(one)) for one in connections]
        while len(statuses) < 30:  # Until the burst is used up.
            await asyncio.sleep(0.01)
        first = await asyncio.to_thread(other, "POST", "/v1/orders", order)
        cancelled = await asyncio.to_thread(own, "DELETE", f"/v1/orders/{real}")
        for one in floods:
            one.cancel()
    assert (first.status, cancelled.status, set(statuses)) == (200, 200, {200})
    assert metric(web, "quota_delays_total") > 0


@pytest.mark.integration
@in_event_loop
async def test_wrong_signatures_stop_reaching_the_chain_and_real_wallets_log_in(
    web: OtherWeb,
) -> None:
    with closing(await Connection.open(web.port, "127.0.0.10")) as client:
        answers = [await log_in(client, Wallet(secrets.token_bytes(32)), "0x12") for _ in range(45)]
        assert {one.status for one in answers[:30]} == {401}
        refusals = [one for one in answers if one.status == 429]
        assert_refused(refusals[0], "failed_signatures")
        assert (await log_in(client, Wallet(secrets.token_bytes(32)))).status == 200


@pytest.mark.integration
def test_one_wallet_causes_few_calls_to_the_chain(web: OtherWeb) -> None:
    greedy, other = Browser(web.url), Browser(web.url)
    for one in (greedy, other):
        one.log_in(Wallet(secrets.token_bytes(32)))
    answers = [greedy("GET", "/v1/wallet") for _ in range(40)]
    assert answers[0].status == other("GET", "/v1/wallet").status == 200
    assert_refused(next(one for one in answers if one.status != 200), "chain_calls")


@pytest.mark.integration
def test_empty_wallets_of_one_address_store_few_logins(venue: Venue, web: OtherWeb) -> None:
    funded = venue.wallet()

    async def work() -> None:
        with closing(await Connection.open(web.port, "127.0.0.11")) as client:
            wallets = [Wallet(secrets.token_bytes(32)) for _ in range(ROWS + 2)]
            answers = [await log_in(client, one) for one in wallets]
            assert {one.status for one in answers[:ROWS]} == {200}
            assert_refused(answers[-1], "rows_an_hour")
            assert (await log_in(client, funded)).status == 200

    asyncio.run(work())


@pytest.mark.integration
def test_owner_has_few_keys_and_those_beyond_a_new_quota_keep_working(
    venue: Venue, web: OtherWeb
) -> None:
    owner = venue.trader()
    bots = [new_program(owner) for _ in range(KEYS + 1)]  # This process has the default quota.
    limited = at(web.url, owner)
    assert_refused(limited("POST", "/v1/api-keys", {}), "api_keys")
    assert {at(web.url, one)("GET", "/v1/balances").status for one in bots} == {200}
    for one in limited("GET", "/v1/api-keys").json["data"]:
        assert limited("DELETE", f"/v1/api-keys/{one['id']}").status == 200
    while (made := limited("POST", "/v1/api-keys", {})).status == 200:
        assert limited("DELETE", f"/v1/api-keys/{made.json['key']['id']}").status == 200
    assert f"{5 * KEYS} API keys a day" in made.json["message"]


@pytest.mark.integration
def test_refused_keys_do_not_keep_their_owner_from_logging_in(venue: Venue, web: OtherWeb) -> None:
    wallet, owner = venue.wallet(), Browser(web.url)
    owner.log_in(wallet)
    answers = [owner("POST", "/v1/api-keys", {}) for _ in range(ROWS + 1)]
    assert_refused(answers[-1], "api_keys")
    Browser(web.url).log_in(wallet)


@in_event_loop
async def test_wallet_that_never_got_an_account_is_forgotten(tmp_path: Path) -> None:
    empty, funded, recent = (bytes([one]) * 20 for one in (1, 2, 3))
    owners: Any = SimpleNamespace(is_current=True, last_account_of=lambda one: one == funded)
    long_ago = time.time_ns() // 10**6 - EMPTY_KEPT_MS - 1
    with closing(Store(open_database(tmp_path / "web.db"))) as store:
        store.migrate()
        rows = [(one, long_ago) for one in (empty, funded, recent)]
        await store.write(
            lambda one: one.execute_many("INSERT INTO web_key_wallets VALUES (?, ?)", rows)
        )
        await store.write(partial(key_wallets.note, address=recent))
        await forget_empty_wallets(store, owners, b"")
        left = await store.read(partial(key_wallets.notes_after, after=b"", most=9))
    assert [address for address, _ in left] == [funded, recent]


@pytest.mark.integration
def test_signed_public_read_works_when_a_neighbour_has_used_up_the_address(
    venue: Venue, bot: Browser, tmp_path: Path
) -> None:
    rates: dict[str, Any] = {"rates.reads": 0.001, "rates.burst_seconds": 2_000}
    web = OtherWeb(venue.terminal.data, tmp_path, **rates)
    with web.running():
        assert [Browser(web.url)("GET", "/v1/fees").status for _ in range(7)][-2:] == [200, 429]
        assert [at(web.url, bot)("GET", "/v1/fees").status for _ in range(3)] == [200, 200, 429]


@pytest.mark.slow
@pytest.mark.integration
def test_leaked_sockets_skip_to_snapshots_while_another_client_gets_every_update(
    venue: Venue, bot: Browser, tmp_path: Path
) -> None:
    small: dict[str, Any] = {"rates.processor": 0.02, "rates.burst_seconds": 2}
    web, market = OtherWeb(venue.terminal.data, tmp_path, **small), venue.open_market("Leaked")
    request = json.dumps({"op": "subscribe", "channel": "book", "market": market}).encode()
    bid = {"market": market, "side": "buy", "outcome": "yes", "price": "0.01", "shares": "1"}

    async def types_until(link: Connection, text: bytes) -> list[str]:
        messages = [(await link.frame())[1]]
        while text not in messages[-1]:
            messages.append((await link.frame())[1])
        return [json.loads(one)["type"] for one in messages if b"heartbeat" not in one]

    async def follow(ending: ExitStack, source: str, user: Browser | None) -> Connection:
        link = await opened(ending, web, source, user)
        assert (await link.upgrade()).status == 101
        link.writer.write(text_frame(request))
        await types_until(link, b"snapshot")
        return link

    async def watch() -> list[list[str]]:
        with ExitStack() as ending:
            links = [await follow(ending, "127.0.0.2", None)]
            links += [await follow(ending, f"127.0.2.{n % 200 + 1}", bot) for n in range(300)]
            for _ in range(100):
                assert bot("POST", "/v1/orders", bid).status == 200
            return [await types_until(one, b'"0.01","100"') for one in links]

    with web.running():
        honest, *leaked = asyncio.run(watch())
    assert set(honest) == {"update"}
    assert any("snapshot" in one for one in leaked)
