"""The REST API: orders, idempotency, validation, logins and permissions."""

import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.cluster.services.web.conftest import Venue
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet
from tests.support.web.venue_kinds import on_trial

pytestmark = pytest.mark.integration

ORDER = {"side": "buy", "outcome": "yes", "price": "0.62", "shares": "10"}


@contextmanager
def another_process(
    venue: Venue, *settings: str, prefix: tuple[str, ...] = ()
) -> Iterator[tuple[str, subprocess.Popen[bytes]]]:
    """Run a second web process with the same keys and database, and kill it at the end."""
    folder = venue.terminal.data / "web-1"
    listen = f"127.0.0.1:{free_base_port()}"
    lines = (folder / "web.toml").read_text().splitlines()
    changed_lines = [
        f'listen = "{listen}"' if line.startswith("listen") else line for line in lines
    ]
    file = folder / "second.toml"
    file.write_text("\n".join([*settings, *changed_lines]))
    words = [sys.executable, "-m", "quorumbook.cluster", "web", "run", "--config", str(file)]
    with subprocess.Popen([*prefix, *words], stdout=subprocess.DEVNULL) as process:
        try:
            browser = Browser(f"http://{listen}")
            wait_until(lambda: answers(browser))
            yield browser.url, process
        finally:
            process.kill()


def answers(browser: Browser) -> bool:
    """Return whether the web process accepts orders."""
    try:
        return bool(browser("GET", "/v1/status").json["accepts_orders"])
    except ConnectionError:
        return False


@pytest.mark.usefixtures("each_path")
def test_order_is_previewed_placed_filled_amended_and_cancelled(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Traded")
    order = {**ORDER, "market": market}
    # The node that answers may not have opened the market yet.
    wait_until(lambda: alice("POST", "/v1/orders/preview", order).json["rests"] == "10")
    placed = alice("POST", "/v1/orders", {**order, "client_order_id": "7"}).json
    assert (placed["status"], placed["filled"]) == ("accepted", "0")
    cheaper = {"side": "buy", "outcome": "no", "price": "0.4", "shares": "5.5", "market": market}
    filled = bob("POST", "/v1/orders", cheaper).json
    assert (filled["filled"], filled["average_price"], filled["total"]) == ("5.5", "0.38", "2.09")
    (resting,) = alice("GET", "/v1/orders").json["data"]
    assert resting == alice("GET", "/v1/orders/by-client-id/7").json
    assert (resting["filled"], resting["remaining"]) == ("5.5", "4.5")
    changed = alice("PATCH", f"/v1/orders/{placed['order_id']}", {"price": "0.5"})
    assert changed.json["status"] == "accepted"
    assert alice("GET", "/v1/balances").json == {
        "cash": "994.34",
        "locked": "2.25",
        "withdrawing": "0",
    }
    assert alice("DELETE", f"/v1/orders/{placed['order_id']}").json["status"] == "accepted"
    gone = alice("DELETE", f"/v1/orders/{placed['order_id']}")
    assert (gone.status, gone.json["code"]) == (404, "unknown_order")
    assert [one["yes"] for one in alice("GET", "/v1/positions").json["data"]] == ["5.5"]


@pytest.mark.usefixtures("each_path")
def test_market_order_spends_at_most_the_given_amount(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Spent")
    bob("POST", "/v1/orders", {**ORDER, "outcome": "no", "price": "0.5", "market": market})
    spent = {"side": "buy", "outcome": "yes", "price": "0.6", "spend": "3", "market": market}
    bought = alice("POST", "/v1/orders", {**spent, "time_in_force": "ioc"}).json
    assert (bought["filled"], bought["total"]) == ("6", "3")


def test_retried_order_runs_once_after_web_process_is_killed(venue: Venue) -> None:
    alice, market = venue.trader(), venue.open_market("Repeated")
    order = {**ORDER, "market": market}
    with another_process(venue) as (url, process):
        other = Browser(url)
        other.cookie, other.token = alice.cookie, alice.token
        first = other("POST", "/v1/orders", order, Idempotency_Key="one").json
        process.kill()
    again = alice("POST", "/v1/orders", order, Idempotency_Key="one").json
    assert again == {**first, "repeated": True}
    assert len(alice("GET", f"/v1/orders?market={market}").json["data"]) == 1
    changed = alice("POST", "/v1/orders", {**order, "shares": "9"}, Idempotency_Key="one")
    assert changed.json["code"] == "idempotency_key_reused"


def test_connections_over_the_limit_get_503_and_open_ones_keep_working(venue: Venue) -> None:
    with another_process(venue, "connections = 10") as (url, _), ExitStack() as ending:
        host, _, port = url.rpartition("/")[2].partition(":")
        idle = [
            ending.enter_context(socket.create_connection((host, int(port)), timeout=60))
            for _ in range(14)
        ]
        answer = idle[-1].recv(1_000)
        assert answer.startswith(b"HTTP/1.1 503 ")
        assert b"too_many_connections" in answer
        idle[0].sendall(b"GET /v1/time HTTP/1.1\r\nHost: x\r\n\r\n")
        assert idle[0].recv(1_000).startswith(b"HTTP/1.1 200 ")


@pytest.mark.usefixtures("each_path")
def test_batch_returns_an_independent_result_for_each_order(venue: Venue) -> None:
    alice, market = venue.trader(), venue.open_market("Many")
    orders = [{**ORDER, "market": market, "price": price} for price in ("0.1", "0.2", "0.3")]
    orders[1]["shares"] = "100000"
    results = alice("POST", "/v1/orders/batch", {"orders": orders}).json["results"]
    assert [one["status"] for one in results] == ["accepted", "rejected", "accepted"]
    names = [one["order_id"] for one in results if "order_id" in one]
    ended = alice("POST", "/v1/orders/batch-cancel", {"order_ids": [*names, "999"]}).json
    assert [one["status"] for one in ended["results"]] == ["accepted", "accepted", "rejected"]


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"price": 0.62}, "price"),
        ({"price": "0.62001"}, "price"),
        ({"price": "0,62"}, "price"),
        ({"price": "\u0660.5"}, "price"),
        ({"shares": "-1"}, "shares"),
        ({"shares": "1e3"}, "shares"),
        ({"shares": None}, "shares"),
        ({"side": "BUY"}, "side"),
        ({"market": 1 << 40}, "market"),
        ({"client_order_id": "0"}, "client_order_id"),
    ],
)
@pytest.mark.usefixtures("each_path")
def test_invalid_order_field_is_named_in_the_error(
    venue: Venue, body: dict[str, Any], field: str
) -> None:
    answer = venue.reader("POST", "/v1/orders", {**ORDER, "market": venue.market, **body})
    assert (answer.status, answer.json["field"]) == (422, field)


@pytest.mark.parametrize(
    ("query", "field"),
    [("market=", "market"), ("limit=0", "limit"), ("market=1&market=2", "market")],
)
def test_invalid_query_parameter_is_named_in_the_error(
    venue: Venue, query: str, field: str
) -> None:
    """An empty parameter is an error, not a missing parameter."""
    answer = venue.reader("GET", f"/v1/orders?{query}")
    assert (answer.json["status"], answer.json["field"]) == ("rejected", field)


@pytest.mark.usefixtures("each_path")
def test_malformed_request_gets_the_matching_http_error(venue: Venue) -> None:
    alice, path = venue.reader, "/v1/orders"
    login = {"Cookie": alice.cookie, "X-CSRF-Token": alice.token}
    json_type = {"Content-Type": "application/json"}
    for content, headers, status in (
        (b"{}", {"Content-Type": "text/plain"}, 415),
        (b"{", json_type, 400),
        (b"\xff", json_type, 400),
        (b" " * 10_000_000, json_type, 413),
        (b"{}", {**json_type, "Idempotency-Key": "a b"}, 400),
    ):
        assert alice.send("POST", path, content, {**login, **headers}).status == status
    wrong = alice("PUT", path)
    assert (wrong.status, wrong.headers["allow"]) == (405, "POST, GET, DELETE")
    assert alice("GET", "/v1/events/none").json["code"] == "not_found"
    assert alice("GET", "/v1/events?limit=many").json["field"] == "limit"


def test_login_checks_signature_origin_replay_and_csrf_token(venue: Venue) -> None:
    wallet = venue.wallet()
    other, browser = Wallet(b"\x07" * 32), Browser(venue.url)
    text = browser("POST", "/v1/login/challenge", {"address": wallet.address}).json["message"]
    answer = {"message": text, "signature": wallet.sign(text)}
    forged = browser("POST", "/v1/login", {**answer, "signature": other.sign(text)})
    assert forged.json["code"] == "signature_invalid"
    changed = text.replace("costs nothing", "costs little")
    altered = browser("POST", "/v1/login", {"message": changed, "signature": wallet.sign(changed)})
    assert altered.json["field"] == "message"
    elsewhere = browser("POST", "/v1/login", answer, Origin="https://evil.example")
    assert elsewhere.json["code"] == "origin_not_allowed"
    entered = browser("POST", "/v1/login", answer)
    cookie = entered.headers["set-cookie"]
    assert "HttpOnly" in cookie
    assert "SameSite=Strict" in cookie
    assert browser("POST", "/v1/login", answer).json["code"] == "challenge_used"
    browser.cookie = cookie.partition(";")[0]
    assert browser("DELETE", "/v1/orders").json["code"] == "csrf_token_invalid"
    browser.token = entered.json["csrf_token"]
    assert browser("DELETE", "/v1/orders").status == 200
    assert browser("POST", "/v1/logout").status == 200
    assert browser("GET", "/v1/balances").json["code"] == "login_required"


@pytest.mark.usefixtures("each_path")
def test_api_key_is_limited_by_scope_network_and_revocation(venue: Venue) -> None:
    alice, program = venue.trader(), Browser(venue.url)
    assert program("GET", "/v1/balances").status == 401
    made = alice("POST", "/v1/api-keys", {"scopes": ["read"], "networks": ["127.0.0.0/8"]}).json
    program.key = made["key"]["id"], made["secret"]
    assert program("GET", "/v1/balances").json["cash"] == "1000"
    assert program("DELETE", "/v1/orders").json["code"] == "scope_missing"
    assert program("POST", "/v1/api-keys", {}).json["code"] == "scope_missing"
    old = program.signature("GET", "/v1/balances", b"")
    assert program.send("GET", "/v1/positions", b"", old).json["code"] == "signature_invalid"
    far = alice("POST", "/v1/api-keys", {"networks": ["10.0.0.0/8"]}).json
    program.key = far["key"]["id"], far["secret"]
    assert program("GET", "/v1/balances").json["code"] == "address_not_allowed"
    assert len(alice("GET", "/v1/api-keys").json["data"]) == 2
    assert alice("DELETE", f"/v1/api-keys/{far['key']['id']}").status == 200
    assert program("GET", "/v1/balances").json["code"] == "key_invalid"
    assert program("DELETE", "/v1/orders").json["code"] == "key_invalid"


def test_market_name_with_markup_is_served_as_plain_json(venue: Venue) -> None:
    name = "<script>alert(1)</script> *b* ${x}"
    market = venue.open_market(name)
    answer = venue.reader("GET", f"/v1/markets/{market}")
    assert answer.json["name"] == name
    assert answer.headers["content-type"] == "application/json"
    assert answer.headers["x-content-type-options"] == "nosniff"


@on_trial  # The operator makes the API key.
def test_first_order_in_the_web_docs_is_accepted(venue: Venue) -> None:
    page = (ROOT / "docs" / "traders" / "web-api.md").read_text()
    block = page.partition("```bash\n")[2].partition("```")[0]
    venue.account("alice")
    surroundings = {
        **os.environ,
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "QUORUMBOOK_DATA": str(venue.terminal.data),
        "url": venue.url,
    }
    done = subprocess.run(
        ["bash", "-c", block], env=surroundings, capture_output=True, text=True, check=False
    )
    assert '"status":"accepted"' in done.stdout, done


def test_catalogue_serves_event_texts_slug_and_picture(venue: Venue) -> None:
    picture = venue.terminal.data / "rain.png"
    picture.write_bytes(b"\x89PNG\r\n\x1a\n<svg onload=alert(1)>")
    words = ("--slug", "weather", "--category", "Weather", "--description", "<b>Rain</b> counts")
    described = ("web", "describe", "event", str(venue.event))
    venue.terminal(*described, *words, "--picture", str(picture))
    reader = venue.reader
    wait_until(lambda: reader("GET", "/v1/events/weather").status == 200)
    event = reader("GET", "/v1/events?category=weather&search=RAIN").json["data"][0]
    assert (event["id"], event["description"]) == (venue.event, "<b>Rain</b> counts")
    shown = reader("GET", event["picture"])
    assert (shown.headers["content-type"], shown.content) == ("image/png", picture.read_bytes())
    picture.write_bytes(b"<svg onload=alert(1)>")
    assert "a picture is" in venue.terminal(*described, "--picture", str(picture), code=1)


def test_operator_edits_the_catalogue_after_a_single_use_login(venue: Venue) -> None:
    operator, url = Browser(venue.url), venue.terminal("web", "login")["url"]
    token = {"token": url.partition("#")[2]}
    entered = operator("POST", "/v1/operator/login", token)
    assert entered.json["scopes"] == ["operator"]
    assert operator("POST", "/v1/operator/login", token).json["code"] == "challenge_used"
    operator.cookie = entered.headers["set-cookie"].partition(";")[0]
    operator.token = entered.json["csrf_token"]
    path, entry = f"/v1/operator/catalogue/market/{venue.market}", {"source": "<i>Airport</i>"}
    assert operator("PUT", path, entry).json["source"] == "<i>Airport</i>"
    assert operator("GET", f"/v1/markets/{venue.market}").json["source"] == "<i>Airport</i>"
    for wrong in ({"slug": "Not One"}, {"rules": "a\0b"}):
        assert operator("PUT", path, wrong).json["code"] == "entry_invalid"
    assert operator("GET", "/v1/balances").json["code"] == "account_missing"
    assert venue.reader("PUT", path, entry).json["code"] == "scope_missing"


def test_order_preview_needs_no_login(venue: Venue) -> None:
    alice, market = venue.trader(), venue.open_market("Visited")
    alice("POST", "/v1/orders", {**ORDER, "outcome": "no", "price": "0.4", "market": market})
    preview = partial(Browser(venue.url), "POST", "/v1/orders/preview", {**ORDER, "market": market})
    wait_until(lambda: preview().json["filled"] != "0")  # The public book follows a moment later.
    seen = preview().json
    assert (seen["filled"], seen["total"], seen["cash"]) == ("10", "6", None)


def test_time_endpoint_returns_unix_milliseconds(venue: Venue) -> None:
    assert abs(venue.reader("GET", "/v1/time").json["time"] / 1_000 - time.time()) < 60
