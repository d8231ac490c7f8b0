"""A first bet at the guide's liquidity, and what the page says when its question is cancelled."""

import re

import pytest
from playwright.sync_api import Locator, expect

from tests.cluster.services.play.test_page import (
    SIGN_UP,
    NewPhone,
    admit,
    chromium,
    exchange,
    new_phone,
    play,
)
from tests.cluster.services.web.test_page_journeys import inspect
from tests.support.web.moderators import Moderator, soon
from tests.support.web.passkeys import on_localhost
from tests.support.web.phone_view import look_in_two_languages
from tests.support.web.play_exchange import PlayExchange
from tests.support.web.reloading import json_after_reload
from tests.support.web.taps import tap_three_times

__all__ = ["chromium", "exchange", "new_phone"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]


def test_default_bet_fills_whole_and_its_refund_is_shown(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    moderator, phone = Moderator(exchange), new_phone()
    event, (market,) = moderator.ask("Will it hail?", liquidity=2_000, challenge_seconds=1)

    def on_offer() -> float:
        asks = moderator.browser("GET", f"/v1/markets/{market}/book").json["asks"]
        return sum(float(price) * float(shares) for price, shares in asks)

    soon(lambda: on_offer() > 100)
    page = phone.page
    page.goto(f"/events/{event}?side=yes")
    phone.tap("Buy YES with play money")
    phone.tap(SIGN_UP)
    phone.expect_bet()
    phone.check("bet")
    soon(lambda: page.evaluate("Object.keys(localStorage).some(one => /^record seen/.test(one))"))
    page.goto("/licenses.txt")

    moderator.do("cancel", event)
    soon(lambda: b"bets were refunded" in moderator.browser("GET", f"/events/{event}").content)
    page.goto(f"/events/{event}")
    expect(page.locator(".last-visit")).to_contain_text(
        "Cancelled. You got your 100.00 acorns back."
    )
    expect(page.locator(".last-visit li")).to_have_count(1)
    expect(page.get_by_text("You got your 100.00 acorns back.")).to_have_count(1)
    page.get_by_role("button", name="Dismiss").click()
    expect(page.locator(".outcome")).to_contain_text("You got your 100.00 acorns back.")
    expect(page.locator(".cash")).to_contain_text("1,000.00")
    phone.check("refund")


def test_cancellation_that_is_not_final_does_not_look_like_a_result(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    moderator, phone = Moderator(exchange), new_phone(color_scheme="dark")
    event, _ = moderator.ask("Who cooks?", "Kim", "Lee")
    moderator.do("cancel", event)
    soon(lambda: b"Being cancelled" in moderator.browser("GET", f"/events/{event}").content)

    phone.page.goto(f"/events/{event}")
    expect(phone.page.locator(".outcome h2")).to_have_text("Being cancelled")
    phone.check("cancellation")


def test_refund_of_a_result_that_was_seen_is_shown_once(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    moderator, phone = Moderator(exchange, "founder"), new_phone()
    event, _ = moderator.ask("Will it thaw?", liquidity=100_000, challenge_seconds=1)
    page = phone.page

    def await_cursor(name: str, least: int) -> None:
        time = "[JSON.parse(mark)].flat()[0]"
        test = f"([name, mark]) => name.startsWith('{name}') && {time} >= {least}"
        soon(lambda: page.evaluate(f"Object.entries(localStorage).some({test})"))

    page.goto(f"/events/{event}?side=yes")
    phone.first_bet()
    await_cursor("record seen", 0)
    await_cursor("refunds from", 0)
    page.goto("/licenses.txt")
    moderator.do("resolve", event, winner=0)
    soon(lambda: phone.get("/v1/activity?kind=redeem")["data"])
    page.goto("/")
    expect(page.locator(".last-visit")).to_contain_text("Your shares did not win")
    await_cursor("record seen", phone.get("/v1/activity?kind=redeem")["data"][0]["time"])
    page.goto("/licenses.txt")

    moderator.do("cancel", event)
    soon(lambda: phone.get("/v1/play/refunds/me")["data"])
    page.goto("/")

    expect(page.locator(".last-visit li")).to_contain_text("You got your 100.00 acorns back.")
    await_cursor("refunds from", 1)
    soon(lambda: len(phone.get("/v1/activity?kind=deposit")["data"]) == 2)
    page.reload()
    await_cursor("record seen", phone.get("/v1/activity?kind=deposit")["data"][0]["time"])
    expect(page.locator(".last-visit")).to_have_count(0)
    again = json_after_reload(page, r"/v1/play/refunds/me\?")
    assert again["data"] == []


def test_member_who_watches_gets_one_notice_for_each_cancellation_and_payouts_stay_in_the_history(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    moderator, phone = Moderator(exchange, "founder"), new_phone()
    won, (winner,) = moderator.ask("Will it freeze?", liquidity=100_000, challenge_seconds=1)
    race, runners = moderator.ask("Who wins?", "Kim", "Lee", "Max", challenge_seconds=1)
    page, news = phone.page, phone.page.locator(".last-visit li")
    page.goto(f"/events/{won}?side=yes")
    phone.first_bet()
    for market in runners[:2]:
        page.goto(f"/events/{race}?market={market}&side=yes&amount=20")
        phone.tap("for 20.00 acorns")
        phone.expect_bet()
    soon(lambda: page.evaluate("Object.keys(localStorage).some(name => /^record seen/.test(name))"))
    page.goto("/portfolio")
    page.get_by_role("tab", name="History").click()

    moderator.do("cancel", race)
    expect(news).to_have_text(re.compile(r"Who wins\?\s+Cancelled. You got your 40.00 acorns back"))
    moderator.do("resolve", won, winner=winner)
    expect(page.locator(".win")).to_contain_text("You won with YES")
    moderator.do("cancel", won)
    expect(news.first).to_contain_text("You got your 100.00 acorns back. Your gain of")
    expect(news).to_have_count(2)
    expect(page.locator(".win, .notices .panel")).to_have_count(0)

    taken = page.get_by_role("row", name="your gain was taken back Will it freeze?")
    expect(taken.get_by_role("cell").last).to_contain_text("\N{MINUS SIGN}")
    expect(page.get_by_role("row", name=re.compile("Paid out .* Will it freeze"))).to_be_visible()
    account = phone.get("/v1/session")["account"]
    moderator.browser(
        "POST", f"/v1/moderation/members/{account}", {"action": "give", "amount": "50"}
    )
    expect(news.first).to_have_text("50.00 acorns was added to your cash.")
    expect(page.locator(".cash")).to_contain_text("1,050.00")
    inspect(page, "cancellations")
    taken.scroll_into_view_if_needed()
    inspect(page, "refund-rows")


def test_second_tap_does_nothing_in_the_dialog_that_the_first_has_opened(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    founder = new_phone()
    page = founder.page
    page.goto(on_localhost(play(exchange, "founder")["link"]))
    founder.tap("Continue with a new passkey")
    page.get_by_label("Your name").fill("Frida")
    founder.tap("Save")

    def button(name: str) -> Locator:
        return page.get_by_role("button", name=name, exact=True)

    tap_three_times(button("Frida"), button("Recover a lost account"))
    tap_three_times(button("Give play money"), button("Confirm"))
    page.keyboard.press("Escape")
    tap_three_times(button("Require invitations"), button("Admit only invited people"))
    page.goto("/leaderboard")
    expect(page.locator("gift-list li", has_text="Frida")).to_contain_text("the founder")
    look_in_two_languages(page, "moderators")


def test_invited_member_learns_so_and_keeps_the_names_of_their_bets_when_banned(
    exchange: PlayExchange, new_phone: NewPhone
) -> None:
    admit(exchange, everybody=False)
    phone, link = new_phone(), on_localhost(play(exchange, "invite")["links"][0])
    page = phone.page
    page.goto(link)
    expect(page.get_by_text("You are invited.")).to_be_visible()
    phone.join(link)
    phone.bet_as_member()
    page.get_by_label("Your name").fill("Maximiliana Albuquerque")
    phone.tap("Save")
    expect(page.get_by_text("You are on the leaderboard")).to_be_visible()
    page.goto("/leaderboard")
    look_in_two_languages(page, "leaders")

    play(exchange, "ban", str(phone.get("/v1/session")["account"]))
    soon(lambda: phone.get("/v1/events").get("code") == "members_only")
    page.goto("/portfolio")

    expect(page.get_by_role("row", name="Will it snow on Friday?")).to_be_visible()
    admit(exchange, everybody=True)
