"""Input that is not understood is rejected, and never makes the server fail."""

import json
import re

import msgspec
import pytest
from websockets.exceptions import InvalidStatus
from websockets.sync.client import connect

from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.app import OPERATIONS
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.transport.http.headers import UNKNOWN_ADDRESS, Proxies, combine
from quorumbook.cluster.services.web.transport.http.json_input import DEPTH_MAX, JsonDecoder
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration

WRITES = [one for one in OPERATIONS if one.method != "GET" and one.access is not Access.OPERATOR]
DEEP = b"[" * 20_000 + b"]" * 20_000


@pytest.mark.integration
def test_cancel_with_a_misplaced_filter_cancels_nothing(venue: Venue) -> None:
    """An empty object counts as no body."""
    alice, market = venue.trader(), venue.market
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.01", "shares": "5"}
    alice("POST", "/v1/orders", order)
    for query, body, code in (
        ("", {"market": market + 1}, "body_unexpected"),
        ("", [], "body_unexpected"),
        ("?market_id=2", None, "query_invalid"),
        ("?Market=2", None, "query_invalid"),
        ("?2", None, "query_invalid"),
        ("?market=", None, "field_invalid"),
        ("?market=null", None, "field_invalid"),
    ):
        assert alice("DELETE", f"/v1/orders{query}", body).json["code"] == code
    assert alice("DELETE", "/v1/orders/").status == 405
    assert alice("DELETE", "/v1/orders", {}).json["cancelled"] == 1


@pytest.mark.integration
def test_every_write_rejects_unknown_parameters_and_fields(venue: Venue) -> None:
    """Operations that take no body reject one."""
    alice = venue.trader()
    for one in WRITES:
        path = re.sub(r"\{[^}]*\}", "1", one.path)
        answer = alice(one.method, f"{path}?dry_run=true").json
        assert (answer["code"], answer["field"]) == ("query_invalid", "dry_run"), one.path
        answer = alice(one.method, path, {"dry_run": True}).json
        assert answer["code"] == "body_unexpected" or "dry_run" in answer["message"], one.path


@pytest.mark.integration
def test_every_read_rejects_and_names_an_unknown_parameter(venue: Venue) -> None:
    alice = venue.trader()
    reads = [one for one in OPERATIONS if one.method == "GET" and one.access <= Access.TRADE]
    for one in reads:
        answer = alice("GET", re.sub(r"\{[^}]*\}", "1", one.path) + "?since=1").json
        assert (answer["code"], answer["field"]) == ("query_invalid", "since"), one.path
    for path in (f"/v1/markets/{venue.market}/trades", "/v1/statement"):
        assert "'after'" in alice("GET", f"{path}?after=1").json["message"]
        assert alice("GET", f"{path}?max_age=5").status == 200
    assert fetch(Request(f"{venue.url}/?utm_source=mail&fbclid=1")).status == 200
    with pytest.raises(InvalidStatus) as refusal:
        connect(f"{venue.url.replace('http', 'ws')}/v1/stream?nonce=1&market=2")
    assert b"'market'" in refusal.value.response.body


@pytest.mark.integration
def test_deeply_nested_json_is_rejected_by_all_three_apis(venue: Venue) -> None:
    """This includes fields that accept any value, and fields that are skipped."""
    login = {"Cookie": venue.reader.cookie, "X-CSRF-Token": venue.reader.token}
    headers = {**login, "Content-Type": "application/json"}
    for path in ("/v1/orders", "/v1/test-wallet", "/polymarket/books", "/forkast/rpc"):
        for body in (DEEP, b'{"method":"x","params":%b}' % DEEP, b'[{"other":%b}]' % DEEP):
            answer = Browser(venue.url).send("POST", path, body, headers)
            assert (answer.status, answer.json["code"]) == (400, "json_invalid"), path


def test_json_depth_ignores_brackets_in_strings_and_long_flat_lists() -> None:
    decoder = JsonDecoder(list[object])
    for value in (['\\"[' * 100, "\\", "{" * 100], [[1]] * 100):
        assert decoder.decode(json.dumps(value)) == value
    assert decoder.decode("[" * DEPTH_MAX + "]" * DEPTH_MAX)
    for text in ('["\\\\",' + "[" * DEPTH_MAX + "]" * DEPTH_MAX + "]", '["\ud800"]', b'["\xff"]'):
        with pytest.raises(msgspec.DecodeError):
            decoder.decode(text)


@pytest.mark.integration
def test_id_with_thousands_of_digits_is_not_found(venue: Venue) -> None:
    """Python refuses to convert a string with thousands of digits to an integer."""
    for path in ("orders/", "orders/by-client-id/", "markets/", "events/"):
        assert venue.reader("GET", f"/v1/{path}{'9' * 5_000}").status == 404


@pytest.mark.parametrize(
    ("lines", "client"),
    [
        ([], "127.0.0.1"),
        (["203.0.113.7"], "203.0.113.7"),
        (["10.9.9.9, 203.0.113.7:51234"], "203.0.113.7"),
        (["10.9.9.9", "203.0.113.7"], "203.0.113.7"),
        (["203.0.113.7", "192.0.2.1:80"], "203.0.113.7"),
        (["10.9.9.9,203.0.113.7 , ,192.0.2.1"], "203.0.113.7"),
        (["10.9.9.9, 2001:db8::1"], "2001:db8::1"),
        (["10.9.9.9, [2001:DB8::1]"], "2001:db8::1"),
        (['10.9.9.9, "[2001:db8::1]:443"'], "2001:db8::1"),
        (["10.9.9.9, fe80::1%eth0"], "fe80::1"),
        (["10.9.9.9, ::ffff:203.0.113.7, ::ffff:192.0.2.1"], "203.0.113.7"),
        (["10.9.9.9, unknown"], UNKNOWN_ADDRESS),
        (["10.9.9.9, unix:"], UNKNOWN_ADDRESS),
        (["10.9.9.9, [2001:db8::1"], UNKNOWN_ADDRESS),
        (["nonsense, 203.0.113.7"], "203.0.113.7"),
    ],
)
def test_client_address_is_the_last_hop_that_is_not_a_trusted_proxy(
    lines: list[str], client: str
) -> None:
    """X-Forwarded-For entries from untrusted senders are ignored."""
    proxies = Proxies(["127.0.0.1/32", "192.0.2.0/24"])
    headers = combine([(b"x-forwarded-for", one.encode()) for one in lines])
    assert proxies.client_address(headers, "127.0.0.1") == client
    assert proxies.client_address(headers, "198.51.100.1") == "198.51.100.1"


@pytest.mark.integration
def test_key_label_that_postgresql_cannot_store_is_rejected(venue: Venue) -> None:
    answer = venue.reader("POST", "/v1/api-keys", {"label": "a\0b"})
    assert (answer.status, answer.json["field"]) == (422, "label")


@pytest.mark.parametrize(
    ("url", "origin"),
    [
        ("https://Trade.example:443/", "https://trade.example"),
        ("http://trade.example:80", "http://trade.example"),
        ("http://trade.example:443", "http://trade.example:443"),
        ("http://trade.example:8080/markets", "http://trade.example:8080"),
    ],
)
def test_configured_url_is_normalized_to_the_origin_that_a_browser_sends(
    url: str, origin: str
) -> None:
    assert origin_of(url) == origin
