"""With real money, a trader takes a break and gets a statement, and no link adds a device."""

import csv
from contextlib import closing
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.users.members.links import add_link
from tests.cluster.services.play.test_exchange import new_wallet
from tests.cluster.services.play.test_members import use
from tests.cluster.services.web import test_forkast, test_polymarket_api
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_approvals import agent_of, order
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import order_stream
from tests.support.web.web_process import new_program

__all__ = ["chromium", "visitor"]
pytestmark = pytest.mark.integration

DAY_MS = 86_400_000


def test_break_refuses_purchases_in_every_api_and_cannot_be_shortened(venue: Venue) -> None:
    market, fork = venue.open_market("Break"), test_forkast.Program(venue)
    poly, user = test_polymarket_api.Program(venue, fork.wallet), venue.await_account(fork.wallet)
    bot, (agent, _) = new_program(user), agent_of(user, fork.wallet, deposit="50")
    buy, other, end = order(market, "10"), venue.trader(), {"ends_at": now_ms() + 2 * DAY_MS}
    assert other("POST", "/v1/orders", order(market, "4", outcome="no")).status == 200
    assert [one("POST", "/v1/orders", buy).status for one in (user, agent)] == [200, 200]
    assert bot("PUT", "/v1/break", end).status == 403
    assert user("PUT", "/v1/break", {"ends_at": now_ms() // 1_000}).status == 422

    with order_stream(bot) as stream:
        assert user("PUT", "/v1/break", end).json == end
        assert stream("place", order=buy)["code"] == "on_break"

    signed = poly.order(test_polymarket_api.tokens(poly, market)[0], 40, 10)
    for answer in (
        *(one("POST", "/v1/orders", buy) for one in (user, bot, agent)),
        bot("POST", "/v1/orders/batch", {"orders": [buy]}),
        user("POST", f"/v1/markets/{market}/split", {"shares": "1"}),
        user("POST", f"/v1/events/{venue.event}/convert", {"markets": [market], "shares": "1"}),
        user("POST", "/v1/deposits/prepare", {"amount": "1"}),
        user("POST", "/v1/relays/prepare", {"amount": "5"}),
        poly("POST", "/order", signed),
        poly("POST", "/orders", [signed]),
        fork("POST", "order/place/v2", fork.order(market)),
    ):
        assert b"taking a break" in answer.content
    wait_until(lambda: not any(one("GET", "/v1/orders").json["data"] for one in (user, agent)))
    assert user("PUT", "/v1/break", {"ends_at": now_ms() + DAY_MS}).status == 409
    assert agent("GET", "/v1/break").json == end
    assert user("POST", "/v1/orders", order(market, "4", "sell")).status == 200
    assert other("POST", "/v1/orders", order(market, "4")).json["filled"] == "4"
    assert user("POST", "/v1/withdrawals", {"amount": "100"}).status == 200


def statement(user: Browser) -> list[dict[str, str]]:
    """Return all rows, read two at a time; none while the history is behind."""
    lines: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        answer = user("GET", f"/v1/statement?limit=2{cursor and f'&cursor={cursor}'}")
        if answer.status == 503:
            return []
        lines, cursor = lines + answer.json["data"], answer.json["next_cursor"]
    return list(csv.DictReader(lines))


def test_statement_has_the_own_accounts_and_no_others(venue: Venue) -> None:
    market, wallet, other = venue.open_market("=Rain, or snow"), venue.wallet(), venue.trader()
    user = venue.await_account(wallet)
    agent, _ = agent_of(user, wallet, deposit="50")
    other("POST", "/v1/orders", order(market, "4", outcome="no"))
    user("POST", "/v1/orders", order(market, "4"))
    rows: list[dict[str, str]] = []

    def is_complete() -> bool:
        rows[:] = statement(user)
        return len(rows) == 4

    wait_until(is_complete)
    assert [(one["kind"], one["cash_usdc"], one["market_name"]) for one in rows] == [
        ("deposit", "1000.000000", ""),
        ("transfer", "950.000000", ""),
        ("fill", "948.000000", "'=Rain, or snow"),
        ("transfer", "50.000000", ""),
    ]
    assert not rows[0].keys() & {"log_index", "ordinal", "part"}
    for stranger in (other, agent):
        assert stranger("GET", f"/v1/statement?cursor={rows[0]['account']}").status == 422


def test_links_and_added_wallets_do_nothing_even_if_the_database_has_them(venue: Venue) -> None:
    owner, added = venue.wallet(), new_wallet()
    row = [bytes.fromhex(one.address[2:]) for one in (added, owner)]
    with (
        closing(open_database(history_address(venue.terminal.data))) as database,
        database.transaction() as transaction,
    ):
        link, _ = add_link(transaction, "recovery", row[1])
        transaction.execute("INSERT INTO web_member_wallets VALUES (?, ?, 0, 0)", row)

    assert use(venue.url, link, added) == "field_invalid"
    assert Browser(venue.url).log_in(added)["address"] == added.address.lower()
    assert venue.await_account(owner)("POST", "/v1/play/links").status == 404
    assert "no play money" in str(venue.terminal("play", "founder", code=1))


@pytest.mark.slow
def test_page_downloads_the_statement_and_begins_a_break(visitor: Visitor, tmp_path: Path) -> None:
    page = visitor.page
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/portfolio")
    visitor.log_in()
    page.get_by_role("link", name="Your account").click()
    wait_until(lambda: ",deposit," in page.request.get("/v1/statement").text())

    with page.expect_download() as download:
        page.get_by_role("button", name="Download the statement").click()
    assert ",deposit," in download.value.path().read_text()
    for button, text in (
        ("Take a break", "It cannot be shortened"),
        ("Begin the break", "You are taking a break"),
    ):
        page.get_by_role("button", name=button).click()
        expect(page.get_by_text(text)).to_be_visible()
        for theme in ("light", "dark"):
            page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
            page.screenshot(path=tmp_path / f"{button}-{theme}.png")
            assert Axe().run(page).response["violations"] == []
