"""Support, revenue, and withdrawals that arrive by themselves, on a running cluster."""

from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.cluster.runtime.chain import wallet as chain
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_operator_page import type_in
from tests.cluster.services.web.test_page import WIDTHS, Visitor, chromium
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve

pytestmark = pytest.mark.integration

__all__ = ["chromium"]
USDC = 1_000_000


def test_operator_lists_and_ends_logins_and_keys_by_address(venue: Venue) -> None:
    wallet, stranger = venue.wallet(), Wallet(b"\x21" * 32)
    first, second, without_account = (Browser(venue.url) for _ in range(3))
    for browser, owner in ((first, wallet), (second, wallet), (without_account, stranger)):
        browser.log_in(owner)
    key = venue.terminal("web", "key", wallet.address)["id"]
    listed = venue.terminal("web", "keys", wallet.address.swapcase())
    assert [one["id"] for one in listed["keys"]] == [key]
    newest, _ = listed["logins"]

    assert venue.terminal("web", "revoke", newest["id"]) == {"keys": 0, "logins": 1}
    wait_until(lambda: second("GET", "/v1/balances").status == 401)
    assert venue.terminal("web", "revoke", "--account", stranger.address) == {
        "keys": 0,
        "logins": 1,
    }
    assert first("GET", "/v1/balances").status == 200
    assert venue.terminal("web", "revoke", "--account", wallet.address) == {"keys": 1, "logins": 1}


@pytest.mark.slow
def test_withdrawal_arrives_by_itself_and_support_sees_all_money(tmp_path: Path) -> None:
    options = ("--claimer", "--withdrawal-delay", "0")
    try:
        venue = Venue(tmp_path / "cluster", *options)
        wallet, alice = venue.wallet(), Browser(venue.url)
        alice.log_in(wallet)
        approve(alice, wallet)
        approve(alice, wallet, slot="new", deposit="50")
        order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.4"}
        alice("POST", "/v1/orders", {**order, "shares": "100"})
        venue.reader(
            "POST", "/v1/orders", {**order, "outcome": "no", "price": "0.6", "shares": "25"}
        )
        alice("POST", "/v1/withdrawals", {"amount": "70"})
        assert all(one["automatic"] for one in alice("GET", "/v1/withdrawals").json["data"])
        wait_until(lambda: alice("GET", "/v1/withdrawals").json["paid"], 120)
        (paid,) = alice("GET", "/v1/withdrawals").json["paid"]
        assert paid["amount"] == "70"
        claimer = venue.terminal("status")["claimer"]
        assert claimer["health"] == "ok"
        assert claimer["claims_left"] > 0

        # Without settlers, money stays on its way.
        stop_side_processes(venue.terminal.data, [f"settler-{n}" for n in (1, 2, 3)])
        alice("POST", "/v1/withdrawals", {"amount": "5"})
        vault = bound_vault(venue.terminal.data)
        assert vault is not None
        chain.deposit(vault.url, (vault.vault, vault.usdc), [b"\xab" * 20], 9 * USDC)

        def funds(address: str) -> Any:
            shown = venue.terminal("account", "show", address)
            assert shown["warnings"] == []
            return shown["funds"]

        own = funds(wallet.address.upper())
        places = ("free", "in_orders", "in_positions", "on_its_way_out", "total")
        assert [own[name] / USDC for name in places] == [885, 30, 10, 5, 930]
        assert [one["kind"] for one in own["accounts"]] == ["owner", "agent"]
        assert [one["stage"] for one in own["transfers"]][:2] == ["credited", "paid"]
        assert own["transfers"][1]["transaction"] == paid["transaction"]
        (deposit,) = funds("0x" + "aB" * 20)["transfers"]
        assert (deposit["amount"], deposit["stage"]) == (9 * USDC, "waits for finality")
    finally:
        stop_all(Terminal(tmp_path / "cluster").deployment)


def test_operator_page_shows_revenue_and_the_money_at_stake(
    chromium: Chromium, venue: Venue
) -> None:
    """It comes last: beside Playwright's event loop, no command can run its own."""
    visitor = Visitor(chromium, venue, venue.wallet(), bypass_csp=True)
    page, market = visitor.page, venue.open_market("Hail on Monday")
    for outcome, price in (("yes", "0.4"), ("no", "0.6")):
        order = {
            "market": market,
            "side": "buy",
            "outcome": outcome,
            "price": price,
            "shares": "1234",
        }
        assert venue.trader()("POST", "/v1/orders", order).json["status"] == "accepted"
    type_in(venue.terminal, "market", "close", str(market))

    def listed() -> list[tuple[int, int]]:
        found = type_in(venue.terminal, "history", "revenue", "--markets", "1000")["markets"]
        return [(one["lots"], one["users"]) for one in found if one["market"] == market]

    wait_until(lambda: listed() == [(123_400, 2)])
    wait_until(lambda: venue.reader("GET", f"/v1/markets/{market}").json["state"] == "closed")
    assert venue.reader("GET", "/v1/operator/revenue").status == 403
    page.goto(type_in(venue.terminal, "web", "login")["url"])
    expect(page.get_by_role("listitem").filter(has_text="Hail on Monday")).to_contain_text(
        "$1,234.00 at stake"
    )
    expect(page.get_by_role("region", name="By day")).to_be_visible()
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") == width
        assert Axe().run(page).response["violations"] == []
    type_in(venue.terminal, "resolution", "propose", str(market), "1")
    visitor.leave()
