"""Rewards on a running exchange with play money: the API, the page and the grants."""

import asyncio
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from itertools import count
from typing import Any, Final

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.client import Client
from quorumbook.client.commands.administration import Administration
from quorumbook.client.history.database import Database, open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.payer import start_payer
from quorumbook.cluster.operations.deploy.programs import PAYER
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, save_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.rewards.play_payer import PlayPayer
from quorumbook.cluster.services.rewards.status import PayerStatus
from tests.cluster.services.play.test_page import Phone
from tests.cluster.services.web.test_page import chromium
from tests.support.rewarded_exchange import DAY, USDC
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.play_exchange import PlayExchange, play_exchange
from tests.support.web.web_process import new_program

__all__ = ["chromium"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
TODAY: Final = day_of(time.time_ns())
GRANT: Final = 1_000
_earlier_days = count(TODAY - 2 * DAY, -DAY)


class Killed(BaseException):
    """Nothing of the payer catches it."""


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("rewards"), "--payer", markets=True) as found:
        visitor, terminal = Browser(found.url), found.terminal
        off: Any = {"pools": [], "referrals": None, "secret_hashes": {}}
        assert visitor("GET", "/v1/rewards").json == off
        assert "rewards" not in terminal("history", "revenue")
        terminal("rewards", "pool", "1", "--daily", "14,400", "--max-spread", "5%")
        assert "add --on" in terminal("rewards", "referrals", "--share", "5%", code=2)
        too_much = terminal("rewards", "referrals", "--on", "--share", "75", code=2)
        assert "less than 100%" in too_much
        terminal("rewards", "referrals", "--on")
        wait_until(lambda: visitor("GET", "/v1/rewards").json["referrals"] is not None)
        yield found


@pytest.fixture
def database(exchange: PlayExchange) -> Iterator[Database]:
    with closing(open_database(history_address(exchange.terminal.data))) as opened:
        yield opened


def earn(database: Database, *earnings: Earning) -> None:
    """Make an earlier day final. No test can wait for midnight."""
    day_ns = next(_earlier_days)
    with database.transaction() as transaction:
        # The payer goes on after the newest final day.
        save_day(transaction, TODAY - DAY, TODAY, [])
        save_day(transaction, day_ns, day_ns + DAY, earnings)


def address_of(user: Browser) -> bytes:
    return bytes.fromhex(user("GET", "/v1/session").json["address"][2:])


def cash(user: Browser) -> float:
    return float(user("GET", "/v1/balances").json["cash"])


def own(user: Browser) -> Any:
    return user("GET", "/v1/rewards/me").json


def buy(user: Browser, outcome: str, price: str, shares: str, market: int = 1) -> Any:
    order = {"market": market, "side": "buy", "outcome": outcome, "price": price, "shares": shares}
    answer = user("POST", "/v1/orders", order)
    assert answer.status == 200, answer
    return answer.json


def test_link_names_a_referrer_once_and_only_before_the_first_trade(exchange: PlayExchange) -> None:
    alice, bob, carol = (exchange.user() for _ in range(3))
    of_alice, of_bob = (own(one)["referral_link"] for one in (alice, bob))

    def name(user: Browser, code: str) -> str:
        answer = user("PUT", "/v1/rewards/referrer", {"code": code}).json
        return str(answer.get("code", answer["status"]))

    assert name(alice, of_alice) == "referral_own"
    for wrong in ("", "1-00000000", f"{of_bob.rpartition('-')[0]}-{of_alice[-8:]}", "9" * 400):
        assert name(carol, wrong) == "referral_unknown"
    assert [name(carol, one) for one in (of_alice, of_alice.partition("=")[2].upper(), of_bob)] == [
        *("accepted", "accepted", "referral_taken")
    ]
    assert (own(alice)["friends"], own(carol)["is_referred"]) == (1, True)
    buy(bob, "yes", "0.9", "1", market=2)
    wait_until(
        lambda: any(one["kind"] == "fill" for one in bob("GET", "/v1/activity").json["data"])
    )
    assert name(bob, of_alice) == "referral_late"


def test_play_payers_that_are_killed_race_or_lose_their_notes_grant_once(
    exchange: PlayExchange, database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    root, users = exchange.terminal.data, [exchange.user() for _ in range(2)]
    earnings = [Earning(address_of(one), "refund", 0, 2 * USDC) for one in users]
    left, deposit = -1, Administration.deposit

    def step() -> None:
        nonlocal left
        left -= 1
        if left == 0:
            raise Killed

    async def depositing(self: Administration, *arguments: int) -> Any:
        step()
        reply = await deposit(self, *arguments)
        step()
        return reply

    async def pay() -> None:
        with closing(Store(open_database(history_address(root)))) as store, suppress(Killed):
            async with Client.local(root) as client:
                while await PlayPayer(client, store, PayerStatus()).pay_due():
                    pass

    async def kill_and_race() -> None:
        await pay()
        await asyncio.gather(pay(), pay())

    stop_side_processes(root, [PAYER.folder])
    monkeypatch.setattr(Administration, "deposit", depositing)
    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
        for day in range(1, 9):
            earn(database, *earnings)
            left = day
            thread.submit(asyncio.run, kill_and_race()).result()
            assert left <= 0
            assert [cash(one) for one in users] == [GRANT + 2 * day] * 2
    with database.transaction() as transaction:
        for table in ("payments", "cursors", "due"):
            transaction.execute(f"DELETE FROM web_reward_{table}")  # noqa: S608
    earn(database, *earnings)
    start_payer(exchange.terminal.deployment)
    wait_until(lambda: all(own(one)["paid"] == "18" for one in users))
    assert [cash(one) for one in users] == [GRANT + 18] * 2
    assert own(new_program(users[0]))["paid"] == "18"


def test_friend_comes_by_a_link_and_sees_earnings_on_a_phone(
    exchange: PlayExchange, database: Database, chromium: Chromium
) -> None:
    alice = exchange.user()
    with closing(Phone(chromium, exchange.url)) as phone:
        phone.open_order("/?" + own(alice)["referral_link"].partition("?")[2])
        phone.first_bet()
        assert "ref=" not in phone.page.url
        assert own(alice)["friends"] == 1
        friend = bytes.fromhex(phone.page.request.get("/v1/session").json()["address"][2:])
        earn(database, Earning(friend, "liquidity", 1, 12_340_000, 10**8))
        earn(database, Earning(friend, "refund", 0, 250_000), Earning(friend, "referral", 0, USDC))
        wait_until(lambda: phone.page.request.get("/v1/rewards/me").json()["paid"] == "13.59")
        phone.page.goto("/portfolio")
        panel = phone.page.get_by_role("region", name="Rewards")
        expect(panel.locator("dd").last).to_have_text("13.59")
        expect(panel.get_by_role("link", name="Will it snow on Friday?")).to_be_visible()
        assert "/?ref=" in panel.get_by_label("Your referral link").input_value()
        phone.check("rewards")

        code = panel.get_by_label("Your referral link").input_value().partition("?")[2]
        phone.page.goto("/events/1")
        phone.page.get_by_role("button", name="Embed").click()
        for label in ("A live card for your site", "A transparent overlay for your stream"):
            assert code in phone.page.get_by_label(label).input_value()
