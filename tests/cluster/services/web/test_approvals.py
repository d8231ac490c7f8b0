"""Approvals and API keys with budgets, on an exchange without protection."""

from typing import Any

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.services.web.users.login.refusals import KEPT
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.web_process import new_program, program, revoke_itself

pytestmark = pytest.mark.integration


def owner_of(venue: Venue) -> tuple[Browser, Wallet]:
    browser, wallet = Browser(venue.url), venue.wallet()
    browser.log_in(wallet)
    return browser, wallet


def agent_of(owner: Browser, wallet: Wallet, **terms: object) -> tuple[Browser, int]:
    """Return a program with a budget of its own, and its slot."""
    slot = approve(owner, wallet, slot="new", **terms).json["slot"]
    return new_program(owner, slot=slot, label="scout"), slot


def order(market: int, shares: str, side: str = "buy", outcome: str = "yes") -> dict[str, Any]:
    return {"market": market, "side": side, "outcome": outcome, "price": "0.5", "shares": shares}


def cash(browser: Browser) -> str:
    return str(browser("GET", "/v1/balances").json["cash"])


def test_agent_trades_in_its_subaccount_until_its_owner_stops_it(venue: Venue) -> None:
    (owner, wallet), other, market = owner_of(venue), venue.trader(), venue.open_market("Agent")
    agent, slot = agent_of(owner, wallet, deposit="50", budget="10")
    assert (cash(owner), cash(agent)) == ("950", "50")
    other("POST", "/v1/orders", order(market, "12", outcome="no"))
    assert agent("POST", "/v1/orders", order(market, "20")).json["filled"] == "12"
    budget = agent("GET", "/v1/budget").json
    assert [budget[one] for one in ("spent", "reserved", "remaining")] == ["6", "4", "0"]
    assert agent("POST", "/v1/orders", order(market, "1")).json["code"] == "agent_spend_exceeded"
    sale = {**order(market, "12", "sell"), "price": "0.9"}
    assert agent("POST", "/v1/orders", sale).json["status"] == "accepted"

    stopped = owner("DELETE", f"/v1/approvals/{slot}").json
    assert (stopped["state"], stopped["keys"][0]["label"]) == ("ended", "scout")
    assert (cash(owner), agent("GET", "/v1/orders").json["data"]) == ("994", [])
    assert agent("POST", "/v1/orders", sale).json["code"] == "approval_ended"
    assert agent("DELETE", "/v1/orders").status == 200
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        operator.admin.close_market(market)
        operator.admin.resolve_market(market, "1")
    wait_until(lambda: cash(owner) == "1006")
    (listed,) = owner("GET", "/v1/approvals").json["data"]
    assert (listed["subaccount"]["returned"], listed["subaccount"]["result"]) == ("56", "6")


def test_approval_that_is_submitted_again_moves_no_more_money(venue: Venue) -> None:
    owner, wallet = owner_of(venue)
    terms = {"budget": "5", "slot": "new", "deposit": "50"}
    prepared = owner("POST", "/v1/approvals/prepare", terms).json
    assert prepared["typed_data"]["message"]["moveToSubaccountUsdc"] == "50"
    body = {
        "approval": prepared["approval"],
        "signature": wallet.sign_typed_data(prepared["typed_data"]),
    }
    for _ in range(2):
        assert owner("POST", "/v1/approvals", body).json["state"] == "active"
    assert cash(owner) == "950"
    owner("DELETE", f"/v1/approvals/{prepared['slot']}")
    assert owner("POST", "/v1/approvals", body).json["state"] == "ended"
    assert cash(owner) == "1000"

    renewed = approve(owner, wallet, slot=prepared["slot"], deposit="20").json
    assert (renewed["state"], renewed["subaccount"]["cash"]) == ("active", "20")
    assert owner("POST", "/v1/approvals", body).json["code"] == "nonce_used"


@pytest.mark.usefixtures("each_path")
def test_key_with_a_budget_only_tightens_it_and_its_owner_sees_its_refusals(venue: Venue) -> None:
    owner, wallet = owner_of(venue)
    agent, slot = agent_of(owner, wallet, budget="10")
    tightened = agent("PATCH", "/v1/budget", {"budget": "2", "markets": [venue.market]}).json
    assert (tightened["remaining"], tightened["markets"]) == ("2", [venue.market])
    assert len(agent("GET", "/v1/api-keys").json["data"]) == 1
    large = order(venue.market, "5")
    assert agent("PATCH", "/v1/budget", {"markets": []}).json["code"] == "agent_may_only_tighten"
    assert agent("POST", "/v1/orders/preview", large).json["code"] == "agent_spend_exceeded"
    assert agent("POST", "/v1/withdrawals", {"amount": "1"}).json["code"] == "owner_required"
    path = f"/v1/approvals/{slot}/refusals"
    assert [(one["action"], one["code"]) for one in owner("GET", path).json["data"]] == [
        ("POST /v1/withdrawals", "owner_required"),
        (f"buy 5 yes at 0.5 in market {venue.market}", "agent_spend_exceeded"),
        ("change its limits", "agent_may_only_tighten"),
    ]
    agent("POST", "/v1/orders/batch", {"orders": [large] * KEPT})
    assert [one["code"] for one in owner("GET", path).json["data"]] == [
        "agent_spend_exceeded"
    ] * KEPT
    assert venue.reader("GET", path).status == 404

    owner("DELETE", f"/v1/approvals/{slot}")
    assert agent("DELETE", "/v1/orders").json["code"] == "key_invalid"


def test_approval_ends_with_its_last_key(venue: Venue) -> None:
    owner, wallet = owner_of(venue)
    first, slot = agent_of(owner, wallet, deposit="50")
    second = new_program(owner, slot=slot)
    assert first.key is not None
    assert (
        program(venue.url, first.key[0].partition("-")[0], first.key[1])("GET", "/v1/budget").status
        == 401
    )
    assert owner("DELETE", f"/v1/api-keys/{first.key[0]}").status == 200
    assert cash(owner) == "950"
    assert revoke_itself(second) == 200
    assert cash(owner) == "1000"


def test_wallet_login_withdraws_under_the_approval_of_slot_0(venue: Venue) -> None:
    owner, wallet = owner_of(venue)
    amount = {"amount": "5"}
    assert owner("POST", "/v1/withdrawals", amount).json["code"] == "approval_missing"
    approval = approve(owner, wallet, budget="1").json
    assert (approval["may_withdraw"], approval["enforced"]) == (True, False)
    assert new_program(owner)("POST", "/v1/withdrawals", amount).status == 403
    assert owner("POST", "/v1/withdrawals", amount).json["status"] == "accepted"
    assert cash(owner) == "995"
    unlimited = {**order(venue.market, "500"), "price": "0.01", "time_in_force": "ioc"}
    assert owner("POST", "/v1/orders", unlimited).json["status"] == "accepted"


def test_wrong_approval_is_rejected_with_its_reason(venue: Venue) -> None:
    owner, wallet = owner_of(venue)
    for terms, reason in (
        ({"deposit": "5"}, "slot"),
        ({"slot": "new", "may_withdraw": True}, "may_withdraw"),
        ({"expires_at": 1_800_000_000}, "expires_at"),
        ({"markets": [1, 2, 3, 4, 5], "events": [1, 2, 3, 4]}, "markets"),
        ({"budget": "9999999999999"}, "budget"),
        ({"slot": "new", "deposit": "1001"}, "insufficient_funds"),
    ):
        answer = approve(owner, wallet, **terms).json
        assert answer.get("field", answer["code"]) == reason
    assert approve(owner, Wallet(b"\1" * 32)).json["code"] == "signature_invalid"
    unsigned = {
        "approval": owner("POST", "/v1/approvals/prepare", {"budget": "1"}).json["approval"]
    }
    assert owner("POST", "/v1/approvals", unsigned).json["code"] == "approval_not_on_chain"
    assert venue.reader("POST", "/v1/approvals", unsigned).json["field"] == "approval"
    assert owner("POST", "/v1/api-keys", {"slot": 5}).status == 404
    assert owner("GET", "/v1/approvals").json == {"available": True, "required": False, "data": []}
