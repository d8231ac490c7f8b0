"""Terms, countries and the list restrict purchases in all three APIs, and nothing else."""

import http.client
import json
from collections.abc import Iterator
from typing import Final

import msgspec
import pytest

from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.chain.relaying import Authorization
from quorumbook.cluster.services.web import app
from quorumbook.cluster.services.web.api.adapters.forkast import routes as forkast
from quorumbook.cluster.services.web.api.adapters.polymarket import data_routes
from quorumbook.cluster.services.web.api.adapters.polymarket import routes as polymarket
from quorumbook.cluster.services.web.api.serving.operations import Access, Weight
from tests.cluster.services.web import test_forkast, test_polymarket_api
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_approvals import agent_of, order
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.restricted import TERMS, Proxied, Restricted, restricted_web
from tests.support.web.web_process import checks_of

pytestmark = pytest.mark.integration

ALWAYS_ALLOWED: Final = {
    *("/v1/markets/{market:int}/merge", "/v1/events/{event:int}/merge"),
    *("/v1/withdrawals", "/v1/withdrawals/prepare", "/v1/withdrawals/{withdrawal}/claim"),
    *("/v1/withdrawal-keys", "/v1/withdrawal-keys/prepare"),
    *("/v1/approvals", "/v1/approvals/{slot:int}", "/v1/budget"),
    *("/v1/api-keys", "/polymarket/auth/api-key", "/v1/terms", "/v1/leaderboard/me"),
    *("/v1/order-groups/{group:int}", "/v1/order-groups/{group:int}/reset"),
    *("/v1/privacy", "/v1/rewards/referrer", "/polymarket/orders-scoring"),
    *("/v1/break", "/v1/play/links", "/v1/parlays/{parlay:int}/cash-out"),
}
"""Writes of a trader that open no position, besides cancels."""


@pytest.fixture(scope="module")
def web(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Restricted]:
    """Start a second web process, which restricts who may trade."""
    with restricted_web(venue.terminal.data, tmp_path_factory.mktemp("restricted")) as found:
        yield found


def admitted(web: Restricted, wallet: Wallet) -> Proxied:
    """Return a wallet's login that has accepted the terms."""
    user = Proxied(web.url)
    user.log_in(wallet)
    assert user("POST", "/v1/terms", {"version": "2026-12"}).status == 200
    return user


def code(user: Browser, body: object) -> str:
    """Return why an order is refused, or `ok`."""
    return str(user("POST", "/v1/orders", body).json.get("code", "ok"))


def test_every_writing_route_refuses_a_blocked_wallet_or_opens_no_position(
    venue: Venue, web: Restricted
) -> None:
    """A new route fails here until it is tried below, or listed in ALWAYS_ALLOWED."""
    market, fork = venue.open_market("Refused"), test_forkast.Program(venue)
    poly, user = test_polymarket_api.Program(venue, fork.wallet), admitted(web, fork.wallet)
    fork.browser = poly.browser = Proxied(web.url)
    token = test_polymarket_api.tokens(poly, market)[0]
    signed, buy = poly.order(token, 40, 10), order(market, "10")
    resting = user("POST", "/v1/orders", buy).json["order_id"]
    web.block(fork.wallet.address, user)
    agent = {"slot": "new", "budget": "5", "deposit": "1"}
    owner = bytes.fromhex(fork.wallet.address[2:])
    relayed = msgspec.json.encode(Authorization(True, owner, owner, 1, 1, bytes(32))).decode()
    leg = {"market": market, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}
    picks = [{"market": one, "outcome": "yes", "price": "0.5"} for one in (market, venue.market)]
    answers = {
        "/v1/parlays": user("POST", "/v1/parlays", {"legs": picks, "stake": "10"}),
        "/v1/quotes": user("POST", "/v1/quotes", {"orders": [leg]}),
        "/v1/orders": user("POST", "/v1/orders", buy),
        "/v1/orders/batch": user("POST", "/v1/orders/batch", {"orders": [buy]}),
        "/v1/orders/joined": user(
            "POST", "/v1/orders/joined", {"orders": [{"idempotency_key": "a", "order": buy}]}
        ),
        "/v1/orders/{order_id:int}": user("PATCH", f"/v1/orders/{resting}", {"shares": "11"}),
        "/v1/markets/{market:int}/split": user(
            "POST", f"/v1/markets/{market}/split", {"shares": "1"}
        ),
        "/v1/events/{event:int}/convert": user(
            "POST", f"/v1/events/{venue.event}/convert", {"markets": [market], "shares": "1"}
        ),
        "/v1/deposits/prepare": user("POST", "/v1/deposits/prepare", {"amount": "1"}),
        "/v1/relays/prepare": user("POST", "/v1/relays/prepare", {"amount": "5"}),
        "/v1/relays": user("POST", "/v1/relays", {"authorization": relayed, "signature": ""}),
        "/v1/play/join": user("POST", "/v1/play/join", {}),
        "/v1/approvals/prepare": user("POST", "/v1/approvals/prepare", agent),
        "/polymarket/order": poly("POST", "/order", signed),
        "/polymarket/orders": poly("POST", "/orders", [signed]),
        "/forkast/v1/order/place/v2": fork("POST", "order/place/v2", fork.order(market)),
    }
    tables = (app.OPERATIONS, forkast.OPERATIONS, polymarket.OPERATIONS, data_routes.operations.all)
    writes = {
        one.path
        for table in tables
        for one in table
        if one.method != "GET" and one.weight is not Weight.CANCEL
        if one.access in {Access.READ, Access.TRADE}
        if not one.path.startswith("/v1/moderation/")  # They refuse everybody with real money.
    }
    assert writes - ALWAYS_ALLOWED == set(answers)
    of_several = {"/v1/orders/batch", "/v1/orders/joined", "/polymarket/orders"}
    for path, answer in answers.items():
        assert b"not available for this wallet" in answer.content, path
        assert answer.status == (200 if path in of_several else 403)
    for sender, to in ((user, "0x" + "12" * 20), (admitted(web, venue.wallet()), owner.hex())):
        transfer = {"amount": "5", "to": "0x" + to.removeprefix("0x")}
        assert sender("POST", "/v1/relays/prepare", transfer).json["code"] == "relay_blocked"
    assert set(answers["/polymarket/order"].json) == {"error", "code"}
    assert answers["/polymarket/orders"].json[0]["success"] is False
    assert poly("GET", "/auth/ban-status/closed-only").json == {"closed_only": True}
    assert user("POST", "/v1/orders/preview", buy).json["code"] == "wallet_blocked"
    assert [one["shares"] for one in user("GET", "/v1/orders").json["data"]] == ["10"]


def leave_while_blocked(venue: Venue, web: Restricted) -> None:
    """Buy, get blocked, and then cancel, sell and withdraw under a new approval."""
    market, wallet, makers_wallet = venue.open_market("Leaving"), venue.wallet(), venue.wallet()
    user, maker = admitted(web, wallet), admitted(web, makers_wallet)
    approve(maker, makers_wallet)
    approve(user, wallet)
    assert code(maker, order(market, "10", outcome="no")) == "ok"
    resting = user("POST", "/v1/orders", order(market, "30")).json["order_id"]
    web.block(wallet.address, user)
    user.added = {"X-Country": "US"}
    assert user("PATCH", f"/v1/orders/{resting}", {"price": "0.6"}).status == 403
    assert user("PATCH", f"/v1/orders/{resting}", {"shares": "20"}).status == 200
    assert user("DELETE", f"/v1/orders/{resting}").status == 200
    assert user("DELETE", "/v1/approvals/0").status == 200
    assert approve(user, wallet).status == 200
    both = {"orders": [order(market, "5"), order(market, "5", "sell")]}
    refused, sale = user("POST", "/v1/orders/batch", both).json["results"]
    assert (refused["code"], sale["status"]) == ("country_blocked", "accepted")
    assert user("PATCH", f"/v1/orders/{sale['order_id']}", {"shares": "6"}).status == 200
    assert code(user, order(market, "4", "sell")) == "ok"
    assert code(maker, order(market, "10")) == "ok"
    assert user("POST", "/v1/withdrawals", {"amount": "1000"}).status == 200


def test_blocked_user_cancels_sells_and_withdraws(venue: Venue, web: Restricted) -> None:
    leave_while_blocked(venue, web)


@pytest.mark.slow
def test_blocked_user_leaves_a_protected_exchange(
    protected_venue: Venue, tmp_path_factory: pytest.TempPathFactory
) -> None:
    with restricted_web(protected_venue.terminal.data, tmp_path_factory.mktemp("web")) as web:
        leave_while_blocked(protected_venue, web)


def test_terms_are_accepted_once_and_the_operator_sees_it(venue: Venue, web: Restricted) -> None:
    wallet, user, buy = venue.wallet(), Proxied(web.url), order(venue.open_market("Terms"), "2")
    user.log_in(wallet)
    assert code(user, buy) == "terms_not_accepted"
    assert user("GET", "/v1/terms").json == {
        "version": "2026-12",
        "text": TERMS,
        "accepted_at": None,
    }
    assert user("POST", "/v1/terms", {"version": "2025"}).json["code"] == "terms_changed"
    before = now_ms()
    first, second = (user("POST", "/v1/terms", {"version": "2026-12"}).json for _ in range(2))
    assert before <= first["accepted_at"] == second["accepted_at"]
    assert code(user, buy) == "ok"
    (record,) = venue.terminal("web", "terms", wallet.address)["acceptances"]
    assert (record["version"], record["country"]) == ("2026-12", "NZ")
    assert record["accepted_at"] == first["accepted_at"]


@pytest.mark.slow
def test_new_version_of_the_terms_asks_again(
    venue: Venue, web: Restricted, tmp_path_factory: pytest.TempPathFactory
) -> None:
    user = admitted(web, venue.wallet())
    with restricted_web(venue.terminal.data, tmp_path_factory.mktemp("newer"), "2027") as newer:
        user = Proxied(newer.url, user)
        assert user("GET", "/v1/access").json["code"] == "terms_not_accepted"
        user("POST", "/v1/terms", {"version": "2027"})
        assert user("GET", "/v1/access").json["code"] == "ok"


def test_agent_counts_as_its_owner(venue: Venue, web: Restricted) -> None:
    wallet, owner, buy = venue.wallet(), Browser(venue.url), order(venue.open_market("Owned"), "2")
    owner.log_in(wallet)
    program, slot = agent_of(owner, wallet, deposit="50")
    agent = Proxied(web.url, program)
    assert code(agent, buy) == "terms_not_accepted"
    assert agent("POST", "/v1/terms", {"version": "2026-12"}).json["code"] == "owner_required"
    admitted(web, wallet)
    assert code(agent, buy) == "ok"
    web.block(wallet.address, agent)
    assert code(agent, buy) == "wallet_blocked"
    wait_until(lambda: b"wallet_blocked" in owner("GET", f"/v1/approvals/{slot}/refusals").content)


def test_retry_of_an_order_from_before_the_block_gets_its_answer(
    venue: Venue, web: Restricted
) -> None:
    user, buy = venue.trader(), order(venue.open_market("Retried"), "2")
    first = user("POST", "/v1/orders", buy, Idempotency_Key="once").json
    again = Proxied(web.url, user)("POST", "/v1/orders", buy, Idempotency_Key="once").json
    assert (again["order_id"], again["repeated"]) == (first["order_id"], True)


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        ({"X-Country": "nz"}, "ok"),
        ({"X-Country": "US"}, "country_blocked"),
        ({"X-Country": "NZ, US"}, "country_blocked"),
        ({"X-Country": "CA", "X-Region": "on"}, "country_blocked"),
        ({"X-Country": "CA", "X-Region": "QC"}, "ok"),
        ({"X-Country": "CA"}, "country_unknown"),
        ({"X-Country": "T1"}, "country_unknown"),
        ({}, "country_unknown"),
        ({"X-Country": "NZ", "X-Forwarded-For": "192.0.2.9"}, "network_blocked"),
    ],
)
def test_proxy_says_where_a_request_comes_from(
    web: Restricted, headers: dict[str, str], expected: str
) -> None:
    visitor = Proxied(web.url)
    visitor.added = headers
    assert visitor("GET", "/v1/access").json["code"] == expected
    assert visitor("GET", "/polymarket/api/geoblock").json["blocked"] is (expected != "ok")


def test_country_header_of_anybody_else_counts_as_missing(web: Restricted) -> None:
    direct = http.client.HTTPConnection("127.0.0.1", web.port, source_address=("127.0.0.2", 0))
    headers = {"X-Country": "NZ", "X-Forwarded-For": "127.0.0.1"}
    direct.request("GET", "/polymarket/api/geoblock", headers=headers)
    answer = json.load(direct.getresponse())
    direct.close()
    assert answer == {"blocked": True, "ip": "127.0.0.2", "country": "", "region": ""}


def test_wrong_line_in_the_list_fails_a_health_check(web: Restricted) -> None:
    file = web.folder / "blocked.csv"
    before = file.read_text()
    web.add_line("0x123")
    wait_until(lambda: not checks_of(web.url)["block_list"])
    file.write_text(before)
    wait_until(lambda: checks_of(web.url)["block_list"])
