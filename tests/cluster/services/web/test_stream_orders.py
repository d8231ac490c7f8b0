"""Orders over the WebSocket: the checks and answers of REST, in the order of sending."""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

import pytest
from websockets.frames import Opcode

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.services.web.api.stream.cancel_on_disconnect import LISTED_MIN
from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_approvals import agent_of, owner_of
from tests.cluster.services.web.test_http_protocol import Connection, connected
from tests.cluster.services.web.test_idempotency import is_stored
from tests.cluster.services.web.test_websocket_protocol import HANDSHAKE, frame, next_frame
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import handshake_of, order_stream
from tests.support.web.web_process import OtherWeb, at, closing_of, new_program, revoke_itself

pytestmark = pytest.mark.integration
PARTNER = "https://partner.example"


@pytest.fixture(scope="module")
def owner(venue: Venue) -> Browser:
    return venue.trader()


@pytest.fixture
def bot(owner: Browser) -> Iterator[Browser]:
    """Return a new API key of the owner, and cancel the account's orders afterwards."""
    yield new_program(owner)
    owner("DELETE", "/v1/orders")


@pytest.fixture(scope="module")
def order(venue: Venue) -> dict[str, Any]:
    market = venue.open_market("Streamed orders")
    return {"market": market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}


@pytest.fixture(scope="module")
def other_url(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Run a web process that lets an account write three times, and has a foreign origin."""
    settings = {"cors_origins": [PARTNER], "rates.writes": 0.001, "rates.burst_seconds": 3_000}
    web = OtherWeb(venue.terminal.data, tmp_path_factory.mktemp("other"), **settings)
    with web.running():
        yield web.url


def open_ids(client: Browser) -> set[str]:
    return {one["order_id"] for one in client("GET", "/v1/orders").json["data"]}


def open_raw(connection: Connection, client: Browser, *commands: dict[str, Any]) -> None:
    """Send a handshake and commands in one piece, without a library that answers pings."""
    path, headers = handshake_of(client)
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    head = HANDSHAKE.format(path=path, cookie="")[:-2] + lines + "\r\n"
    frames = [frame(Opcode.TEXT, json.dumps(one).encode()) for one in commands]
    connection.socket.sendall(head.encode() + b"".join(frames))
    assert connection.head()[0] == 101


def raw_answers(connection: Connection, count: int) -> list[Any]:
    """Return the data of the next answers, by ascending ID."""
    found: list[Any] = []
    while len(found) < count:
        opcode, payload = next_frame(connection)
        if opcode == Opcode.TEXT:
            found.append(json.loads(payload))
    return [one["data"] for one in sorted(found, key=lambda one: one["id"])]


def test_order_is_placed_filled_amended_and_cancelled(
    venue: Venue, bot: Browser, order: dict[str, Any]
) -> None:
    venue.trader()("POST", "/v1/orders", {**order, "outcome": "no", "price": "0.9"})
    with order_stream(bot) as stream:
        placed = stream("place", order={**order, "shares": "3"}, id="first")
        assert (placed["filled"], placed["average_price"], placed["total"]) == ("1", "0.1", "0.1")
        name = placed["order_id"]
        assert stream("amend", order_id=name, price="0.05")["status"] == "accepted"
        assert bot("GET", f"/v1/orders/{name}").json["price"] == "0.05"
        assert stream("cancel", order_id=name)["status"] == "accepted"
        assert stream("cancel", order_id=name)["code"] == "unknown_order"
        stream("place", order=order)
        assert stream("cancel_all", market=venue.market)["cancelled"] == 0
        assert stream("cancel_all")["cancelled"] == 1


def test_pipelined_commands_run_in_their_order(bot: Browser, order: dict[str, Any]) -> None:
    """Orders wait for the account's feed, and a cancel of all with a key for the database."""
    with order_stream(bot) as stream:
        sent = []
        for number in range(100, 130):
            sent.append(stream.send("cancel_all", idempotency_key=f"all-{number}"))
            sent.append(stream.send("place", order={**order, "client_order_id": str(number)}))
            sent.append(stream.send("cancel", client_order_id=str(number)))
        answers = [stream.answer(one) for one in sent]
    assert {one["status"] for one in answers} == {"accepted"}
    indexes = [one["log_index"] for one in answers]
    assert indexes == sorted(indexes)


@pytest.mark.parametrize(
    "change",
    [{"price": 0.1}, {"price": "0.12345"}, {"price": "9999999999"}, {"side": "BUY"}, {"size": "1"}],
)
def test_wrong_order_gets_the_answer_of_rest_with_its_id(
    bot: Browser, order: dict[str, Any], change: dict[str, Any]
) -> None:
    with order_stream(bot) as stream:
        answer = stream("place", order=order | change)
    expected = bot("POST", "/v1/orders", order | change).json
    assert (answer, answer["status"]) == (expected, "rejected")


def test_wrong_command_is_answered_and_the_connection_goes_on(bot: Browser) -> None:
    with order_stream(bot) as stream:
        assert stream("order.place")["field"] == "op"
        assert stream("cancel")["field"] == "order_id"
        assert stream("cancel", order_id=17)["field"] == "order_id"
        assert stream("cancel_all", id=None)["field"] == "id"
        assert stream("cancel_all", id="x" * 70_000)["field"] == "id"
        assert "markets" in stream("cancel_all", markets=[1])["message"]
        assert stream("cancel_all", idempotency_key="a b")["code"] == "idempotency_key_invalid"
        assert stream("cancel_on_disconnect", timeout_ms=5)["field"] == "timeout_ms"
        assert stream("cancel_all")["status"] == "accepted"


def test_retry_runs_once_in_flight_after_a_break_and_over_rest(
    bot: Browser, order: dict[str, Any], other_url: str
) -> None:
    with order_stream(bot) as stream:
        sent = [stream.send("place", order=order, idempotency_key="once") for _ in range(2)]
        first, again = sorted(map(stream.answer, sent), key=lambda one: one["repeated"])
    assert (first["repeated"], again) == (False, {**first, "repeated": True})
    for client in (bot, at(other_url, bot)):
        with order_stream(client) as stream:
            assert stream("place", order=order, idempotency_key="once") == again
            changed = stream("place", order={**order, "shares": "2"}, idempotency_key="once")
            assert changed["code"] == "idempotency_key_reused"
    reordered = dict(reversed(order.items()))
    assert bot("POST", "/v1/orders", reordered, Idempotency_Key="once").json == again
    assert open_ids(bot) == {first["order_id"]}


def test_rest_and_streams_share_one_rate_limit(
    venue: Venue, order: dict[str, Any], other_url: str
) -> None:
    client = at(other_url, new_program(venue.trader()))
    with order_stream(client) as first, order_stream(client) as second:
        assert client("POST", "/v1/orders", order).status == 200
        assert [one("place", order=order)["status"] for one in (first, second)] == ["accepted"] * 2
        refusal = first("place", order=order)
        assert (refusal["code"], refusal["retry_after_ms"] > 0) == ("too_many_requests", True)
        assert int(client("POST", "/v1/orders", order).headers["retry-after"]) > 0
        assert first("cancel_all")["cancelled"] == 3


def test_key_is_limited_by_its_scope_and_its_budget(venue: Venue, order: dict[str, Any]) -> None:
    owner, wallet = owner_of(venue)
    with order_stream(Browser(venue.url)) as stream:
        assert stream("cancel_all")["code"] == "login_required"
    with order_stream(new_program(owner, scopes=["read"])) as stream:
        assert stream("cancel_on_disconnect", timeout_ms=5_000)["code"] == "scope_missing"
        assert stream("place", order=order)["code"] == "scope_missing"
    agent, _ = agent_of(owner, wallet, deposit="50", budget="1")
    with order_stream(agent) as stream:
        stream("cancel_on_disconnect", timeout_ms=60_000)
        assert stream("place", order={**order, "shares": "10"})["status"] == "accepted"
        assert stream("place", order=order)["code"] == "agent_spend_exceeded"
    wait_until(lambda: not open_ids(agent))


def test_revoked_key_stops_at_once_and_its_orders_are_cancelled(
    owner: Browser, bot: Browser, order: dict[str, Any]
) -> None:
    with connected(bot.url) as connection:
        watch = {"op": "cancel_on_disconnect", "id": 1, "timeout_ms": 60_000}
        open_raw(connection, bot, watch, {"op": "place", "id": 2, "order": order})
        assert raw_answers(connection, 2)[1]["status"] == "accepted"
        assert revoke_itself(bot) == 200
        late = json.dumps({"op": "place", "id": 3, "order": order})
        connection.socket.sendall(frame(Opcode.TEXT, late.encode()))
        while (found := next_frame(connection))[0] != Opcode.TEXT:
            pass
        assert b"key_invalid" in found[1]  # The answer, or why it is closed.
        wait_until(lambda: not open_ids(owner))


@pytest.mark.slow
def test_expired_key_stops_at_once(owner: Browser, order: dict[str, Any]) -> None:
    end = time.time_ns() // 1_000_000 + 2_000
    bot, sent_at, answer = new_program(owner, expires_at=end), 0, {"status": "accepted"}
    with connected(bot.url) as connection:
        open_raw(connection, bot)
        while answer.get("status") == "accepted":
            assert sent_at <= end
            sent_at = time.time_ns() // 1_000_000
            command = {"op": "cancel_all", "id": 1, "market": order["market"]}
            connection.socket.sendall(frame(Opcode.TEXT, json.dumps(command).encode()))
            message = json.loads(next_frame(connection)[1])
            answer = message.get("data", message)
    assert answer["code"] == "key_invalid"


def test_copy_of_a_signed_handshake_cannot_trade(
    venue: Venue, bot: Browser, other_url: str
) -> None:
    handshake = handshake_of(bot)
    with order_stream(bot, handshake) as original:
        wait_until(lambda: is_stored(venue, f"stream {handshake[1]['X-Signature']}"))
        for client in (bot, at(other_url, bot)):
            with order_stream(client, handshake) as copy:
                assert copy("cancel_all")["code"] == "signature_reused"
        assert original("cancel_all")["status"] == "accepted"
    with order_stream(bot, (handshake[0] + "0", handshake[1])) as changed:
        assert changed("cancel_all")["code"] == "signature_invalid"


def test_cookie_trades_only_with_its_csrf_token_and_from_the_own_origin(
    owner: Browser, other_url: str
) -> None:
    with order_stream(at(other_url, owner), Origin=other_url) as stream:
        assert stream("cancel_all")["code"] == "csrf_token_invalid"
        assert stream("cancel_all", csrf_token=owner.token)["status"] == "accepted"
    with order_stream(at(other_url, owner), Origin=PARTNER) as stream:
        assert stream("cancel_all", csrf_token=owner.token)["code"] == "origin_not_allowed"
    answer = at(other_url, new_program(owner))("DELETE", "/v1/orders", Origin=PARTNER)
    assert answer.headers["access-control-allow-origin"] == PARTNER


def test_disconnect_cancels_only_the_orders_that_asked_for_it(
    bot: Browser, order: dict[str, Any]
) -> None:
    """A rejected order does not make the order whose ID it has used one of the connection."""
    named = {**order, "client_order_id": "7"}
    kept = {bot("POST", "/v1/orders", named).json["order_id"]}
    with order_stream(bot) as changed_its_mind:
        changed_its_mind("cancel_on_disconnect", timeout_ms=60_000)
        kept.add(changed_its_mind("place", order=order)["order_id"])
        changed_its_mind("cancel_on_disconnect", timeout_ms=0)
    with order_stream(bot) as stream:
        before = stream.send("place", order=order)
        stream.send("cancel_on_disconnect", timeout_ms=60_000)
        assert stream("place", order=order)["status"] == "accepted"
        assert stream("place", order=named)["code"] == "client_order_id_in_use"
        kept.add(stream.answer(before)["order_id"])
        for _ in range(20):  # These are in flight when it closes.
            stream.send("place", order=order)
        stream.send("cancel", client_order_id="7")
    kept.remove(min(kept, key=int))
    wait_until(lambda: open_ids(bot) == kept)


def test_disconnect_cancels_a_retry_that_was_answered_from_memory(
    bot: Browser, order: dict[str, Any], venue: Venue
) -> None:
    """The first command waits for the database, and the second one waits for the first."""
    assert bot("POST", "/v1/orders", order, Idempotency_Key="early").status == 200
    with connected(bot.url) as connection:
        open_raw(
            connection,
            bot,
            {"op": "cancel_all", "id": 1, "market": venue.market, "idempotency_key": "slow"},
            {"op": "cancel_on_disconnect", "id": 2, "timeout_ms": 60_000},
            {"op": "place", "id": 3, "order": order, "idempotency_key": "early"},
        )
        assert raw_answers(connection, 3)[2]["repeated"]
    wait_until(lambda: not open_ids(bot))


def test_disconnect_during_a_halt_cancels_when_it_ends(
    venue: Venue, bot: Browser, order: dict[str, Any]
) -> None:
    log = venue.terminal.data / "web-1" / "output.log"
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        try:
            with order_stream(bot) as stream:
                stream("cancel_on_disconnect", timeout_ms=60_000)
                name = stream("place", order=order)["order_id"]
                operator.admin.pause(PauseScope.MARKET, PauseLevel.HALTED, order["market"])
            wait_until(lambda: "cancel_on_disconnect_delayed" in log.read_text())
            assert open_ids(bot) == {name}
        finally:
            resumed = (PauseScope.MARKET, PauseLevel.NONE, order["market"])
            agree(venue.terminal.data, lambda client: client.admin.pause(*resumed))
    wait_until(lambda: not open_ids(bot))


def test_silent_client_loses_its_orders(bot: Browser, order: dict[str, Any]) -> None:
    watch = {"op": "cancel_on_disconnect", "id": 1, "timeout_ms": 1_000}
    with connected(bot.url) as connection:
        open_raw(connection, bot, watch, {"op": "place", "id": 2, "order": order})
        seen = b""
        while (found := next_frame(connection))[0] != Opcode.CLOSE:
            seen += found[1]
        assert b"client_silent" in found[1]
        wait_until(lambda: not open_ids(bot))


@pytest.mark.slow
def test_client_that_only_answers_pings_keeps_its_orders_among_many_closed_ones(
    venue: Venue, order: dict[str, Any]
) -> None:
    """The list of the connection's orders is pruned meanwhile."""
    bot = new_program(venue.trader())
    with order_stream(bot) as stream:
        stream("cancel_on_disconnect", timeout_ms=3_000)
        kept = stream("place", order={**order, "market": venue.market, "price": "0.01"})
        for _ in range(LISTED_MIN // 100 + 1):
            sent = [stream.send("place", order=order) for _ in range(100)]
            assert stream("cancel_all", market=order["market"])["cancelled"] == len(sent)
        for _ in range(5):
            while "heartbeat" not in str(stream.socket.recv(30)):
                pass
        assert open_ids(bot) == {kept["order_id"]}
    wait_until(lambda: not open_ids(bot))


@pytest.mark.slow
def test_stopping_process_answers_what_it_took_and_cancels_on_disconnect(
    venue: Venue, bot: Browser, order: dict[str, Any], tmp_path_factory: pytest.TempPathFactory
) -> None:
    web = OtherWeb(venue.terminal.data, tmp_path_factory.mktemp("stopping"))
    with web.running() as process, order_stream(at(web.url, bot)) as stream:
        stream("cancel_on_disconnect", timeout_ms=60_000)
        stream("place", order=order)  # The first order is slow, and the process waits only 2.5 s.
        sent = [stream.send("place", order=order) for _ in range(100)]
        assert stream.answer(stream.send("ping"))["field"] == "op"  # It has read them all.
        process.terminate()
        assert {stream.answer(one)["status"] for one in sent} == {"accepted"}
        assert closing_of(stream.socket)[0] == 1012
        process.wait(60)
    wait_until(lambda: not open_ids(bot))


def test_example_in_the_docs_runs(bot: Browser) -> None:
    page = (ROOT / "docs" / "traders" / "websocket.md").read_text()
    block = page.partition("```python\n")[2].partition("```")[0]
    assert bot.key is not None
    given = {"SERVER": bot.url.replace("http", "ws"), "KEY": bot.key[0], "SECRET": bot.key[1]}
    surroundings = {**os.environ, **given, "no_proxy": "*"}
    output = subprocess.check_output([sys.executable, "-c", block], env=surroundings, timeout=120)
    assert sorted(output.decode().splitlines()) == ["1 accepted", "2 accepted", "3 accepted"]
