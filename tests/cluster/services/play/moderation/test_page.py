"""The moderators' screens, on a phone in Chromium."""

import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Route, expect

from tests.cluster.services.play.moderation.test_questions import bet, cash
from tests.cluster.services.play.test_members import account, change
from tests.cluster.services.play.test_page import WIDTH, Phone
from tests.cluster.services.web.test_page import chromium
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.moderators import QUESTIONS, Moderator
from tests.support.web.paging import one_at_a_time
from tests.support.web.passkeys import on_localhost
from tests.support.web.play_exchange import PlayExchange, play_exchange

__all__ = ["chromium"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
ARE_WHOLE = "tabs => tabs.every((tab) => tab.scrollWidth <= tab.clientWidth)"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("moderated")) as started:
        yield started


def phone_of(user: Browser, exchange: PlayExchange, chromium: Chromium) -> closing[Phone]:
    phone = Phone(chromium, exchange.url, timezone_id="Asia/Tokyo", reduced_motion="reduce")
    name, _, value = user.cookie.partition("=")
    phone.context.add_cookies([{"name": name, "value": value, "url": on_localhost(exchange.url)}])
    return closing(phone)


def check(phone: Phone, folder: Path, step: str) -> None:
    for scheme in ("dark", "light"):
        phone.page.emulate_media(color_scheme=scheme)
        phone.page.screenshot(path=folder / f"{step}-{scheme}.png", animations="disabled")
        phone.check(step)


def test_question_takes_three_taps_and_is_edited_and_asked_again(
    exchange: PlayExchange, chromium: Chromium, tmp_path: Path
) -> None:
    Image.radial_gradient("L").resize((3_000, 2_000)).save(tmp_path / "photo.jpg")
    with phone_of(Moderator(exchange, "founder").browser, exchange, chromium) as phone:
        page, field = phone.page, phone.page.get_by_label("Question", exact=True)
        page.goto("/")
        expect(page.get_by_role("link", name="New question")).to_be_visible()
        check(phone, tmp_path, "front")
        phone.tap(page.get_by_role("link", name="New question"))
        phone.tap(field)
        field.fill("Do we win on Firday?")
        check(phone, tmp_path, "new")
        phone.tap("Ask")
        expect(page.get_by_role("heading", name="Do we win on Firday?")).to_be_visible()
        assert phone.taps == 3

        phone.tap("Edit")
        field.fill("Do we win on Friday?")
        phone.tap("1 hour")
        page.get_by_label("Hide what it said before").check()
        page.get_by_label("Picture").set_input_files(tmp_path / "photo.jpg")
        expect(page.get_by_alt_text("Chosen")).to_be_visible()
        check(phone, tmp_path, "edit")
        phone.tap("Save")
        expect(page.get_by_role("heading", name="Do we win on Friday?")).to_be_visible()
        expect(page.locator(".heading img")).to_be_visible()
        expect(page.locator(".changes")).to_contain_text("Hidden by a moderator.")
        check(phone, tmp_path, "event")

        def lose_answer(route: Route) -> None:
            route.fetch()
            route.abort()

        number = int(page.url.rpartition("/")[2])
        phone.tap("Ask again")
        expect(field).to_have_value("Do we win on Friday?")
        page.route(f"**{QUESTIONS}", lose_answer)
        phone.tap("Ask")
        expect(page.get_by_text("No answer came")).to_be_visible()
        page.unroute(f"**{QUESTIONS}")
        page.reload()  # The draft has the key of the lost request.
        phone.tap("Ask")
        expect(page).to_have_url(re.compile(f"/events/{number + 1}$"))
        page.goto("/moderate")
        expect(page.get_by_role("link", name='Asked "Do we win on Friday?"')).to_have_count(1)
        expect(page.get_by_label("Address of the webhook")).to_be_visible()
        check(phone, tmp_path, "overview")


def test_question_with_answers_is_closed_resolved_corrected_and_cancelled(
    exchange: PlayExchange, chromium: Chromium, tmp_path: Path
) -> None:
    with phone_of(Moderator(exchange).browser, exchange, chromium) as phone:
        page, dialog = phone.page, phone.page.locator("question-tools dialog")
        page.goto("/moderate/new")
        page.get_by_label("Question", exact=True).fill("Who wins the cup?")
        phone.tap(page.get_by_text("Several answers"))
        page.get_by_label("Answers, one").fill("\n".join(map(str, range(21))))
        phone.tap("Ask")
        expect(page.get_by_text("up to 20 answers, and this one has 21")).to_be_visible()
        page.get_by_label("Answers, one").fill("Sales\n\n<b>Support</b>\n")
        phone.tap(page.get_by_text("More options"))
        page.get_by_label("Time to correct").select_option("1 day")
        check(phone, tmp_path, "options")
        phone.tap("Ask")
        for button, answer, record in (
            ("Close betting", "", 'Closed "Who wins the cup?"'),
            ("Resolve", "Sales", 'Resolved "Who wins the cup?": Sales'),
            ("Correct", "<b>Support</b>", 'Corrected "Who wins the cup?": <b>Support</b>'),
            ("Cancel and refund", "", 'Cancelled "Who wins the cup?"'),
        ):
            phone.tap(button)
            expect(dialog).to_be_visible()
            if answer:
                phone.tap(dialog.get_by_text(answer))
            check(phone, tmp_path, button.split()[0].lower())
            phone.tap("Confirm")
            expect(dialog).to_have_count(0)
            expect(page.get_by_role("link", name=record)).to_be_visible()
        expect(page.locator("question-tools button")).to_have_text(["Edit", "Ask again"])
        check(phone, tmp_path, "cancelled")

        page.goto("/moderate")
        phone.tap(page.get_by_text("Results", exact=True))
        expect(page.get_by_role("link", name='Closed "Who wins')).to_have_count(0)
        expect(page.locator(".record").get_by_role("link", name="Who wins the cup?")).to_have_text(
            [re.compile(f"^{verb}") for verb in ("Cancelled", "Corrected", "Resolved")]
        )
        for width, language in ((WIDTH, "pt"), (320, "en")):
            page.set_viewport_size({"width": width, "height": 700})
            page.goto(f"/moderate?lang={language}")
            expect(page.locator(".top nav a")).to_have_count(6)
            page.screenshot(path=tmp_path / f"tabs-{language}.png")
            assert page.locator(".top nav a").evaluate_all(ARE_WHOLE)


def test_member_sees_no_tools_and_downloads_none(
    exchange: PlayExchange, chromium: Chromium
) -> None:
    Moderator(exchange).ask("For members?")
    with phone_of(exchange.user(), exchange, chromium) as phone:
        page = phone.page
        page.goto("/moderate/new")
        expect(page.get_by_role("heading", name="Only for moderators")).to_be_visible()
        phone.tap(page.get_by_role("link", name="all events"))
        phone.tap(page.get_by_role("link", name="For members?", exact=True))
        expect(page.get_by_role("heading", name="For members?", level=1)).to_be_visible()

        loaded = page.evaluate("performance.getEntriesByType('resource').map(one => one.name)")
        scripts = [page.request.get(one).text() for one in loaded if one.endswith(".js")]
        assert scripts
        assert not any(QUESTIONS in one or "Close betting" in one for one in scripts)
        expect(page.locator("question-tools")).to_have_count(0)


def test_open_page_never_bets_on_old_words_and_shows_the_history(
    exchange: PlayExchange, chromium: Chromium, tmp_path: Path
) -> None:
    mona, member = Moderator(exchange), exchange.user()
    mona.browser("PUT", "/v1/leaderboard/me", {"name": "Mona"})
    event, (market,) = mona.ask("Will it rain?")
    bet(mona.browser, market, "no")

    def edit_first(route: Route) -> None:
        mona.do("edit", event, title="Will it stay dry?")
        route.continue_()

    with phone_of(member, exchange, chromium) as phone:
        page = phone.page
        page.goto("/")
        card = page.locator(".card", has_text="Will it rain?")
        expect(card).to_contain_text("1 bettor · by Mona")
        phone.tap(card.get_by_role("link", name="YES"))
        page.route("**/v1/orders", edit_first, times=1)
        phone.tap("Buy YES for")
        expect(page.locator("#ticket .answer")).to_contain_text("was edited a moment ago")
        assert cash(member) == 1_000
        phone.tap("Change the order")
        expect(page.locator("#ticket h2")).to_have_text("Will it stay dry?")
        check(phone, tmp_path, "edited")
        phone.tap("Show what changed")
        entry = page.locator("#history li").first
        expect(entry).to_contain_text("Will it rain? → Will it stay dry?")
        expect(entry).to_contain_text("Held 100 NO")
        check(phone, tmp_path, "history")
        phone.tap("Buy YES")
        phone.tap("Buy YES for")
        phone.expect_bet()

        page.goto("/?search=stay+dry")
        expect(page.locator(".card")).to_contain_text("Will it stay dry?")
        page.route("**/v1/cards?*", lambda route: route.abort())  # The card keeps its old title.
        mona.do("edit", event, title="Will it hail?")
        phone.tap(page.locator(".card").get_by_role("link", name="YES"))
        expect(page.locator("#ticket .warning")).to_contain_text("just edited")


def test_moderator_keeps_a_draft_takes_a_gift_back_and_is_warned_of_a_colleague(
    exchange: PlayExchange, chromium: Chromium, tmp_path: Path
) -> None:
    colleague, friend = Moderator(exchange), exchange.user()
    event, _ = colleague.ask("Still waiting?")
    colleague.do("close", event)
    change(colleague.browser, friend, "give", "50")
    with phone_of(Moderator(exchange).browser, exchange, chromium) as phone:
        page = phone.page
        page.goto("/moderate/new")
        phone.tap(page.get_by_text("Several answers"))
        page.get_by_label("Answers, one").fill("Half\nwritten")
        phone.tap(page.get_by_role("link", name="Moderate"))
        page.go_back()
        expect(page.get_by_label("Answers, one")).to_have_value("Half\nwritten")
        expect(page.get_by_label("Answers, one")).to_be_visible()

        page.go_forward()
        phone.tap("Take back")
        phone.tap("Confirm")
        expect(page.get_by_text(re.compile(r"Took 50\.00 back"))).to_be_visible()

        phone.tap(page.locator(".awaiting").get_by_role("link", name="Still waiting?"))
        phone.tap("Resolve")
        colleague.do("resolve", event, winner=0)
        expect(page.locator("dialog .warning")).to_contain_text('resolved "Still waiting?": No')
        expect(page.get_by_role("button", name="Confirm")).to_have_count(0)
        check(phone, tmp_path, "meanwhile")


def test_founder_decides_who_may_join_and_a_banned_member_sees_a_notice(
    exchange: PlayExchange, chromium: Chromium, tmp_path: Path
) -> None:
    founder, carl = Moderator(exchange, "founder").browser, exchange.user()
    carl("PUT", "/v1/leaderboard/me", {"name": "Carl"})
    with (
        phone_of(founder, exchange, chromium) as phone,
        phone_of(carl, exchange, chromium) as banned,
    ):
        page = phone.page
        page.goto("/members")
        page.get_by_label("Find a member").fill(f"Account {account(carl)}")
        expect(page.locator(".members tbody tr")).to_have_text([re.compile("Carl")])
        banned.page.goto("/")
        expect(banned.page.locator(".cash")).to_contain_text("1,000.00")
        change(founder, carl, "ban")
        wait_until(lambda: carl("GET", "/v1/access").json["code"] == "account_stopped")
        banned.tap(banned.page.get_by_role("link", name="Leaders"))
        expect(banned.page.get_by_text("You are banned.", exact=True)).to_be_visible()
        expect(banned.page.get_by_text("You do not appear while")).to_be_visible()
        check(banned, tmp_path, "banned")

        expect(page.get_by_text("Everybody can join,")).to_be_visible()
        phone.tap("Require invitations")
        phone.tap("Admit only invited people")
        page.get_by_label("Whom the invitation is for").fill("Dora")
        phone.tap("Invite one person")
        link = page.get_by_label("Link to copy").input_value()
        row = page.get_by_role("listitem").filter(has_text="Dora, from account")
        row.scroll_into_view_if_needed()
        check(phone, tmp_path, "invitations")
        phone.tap(row.get_by_role("button", name="Revoke"))
        phone.tap("Revoke the invitation")
        expect(row).to_have_count(0)
        refusal = exchange.visitor()("POST", "/v1/play/join", {"invitation": link})
        assert refusal.json["code"] == "invitation_ended"
        wait_until(lambda: carl("GET", "/v1/status?max_age=5").json["play"]["members_only"])
        banned.page.goto("/")
        expect(banned.page.get_by_role("heading", name="For members only")).to_be_visible()
        expect(banned.page.get_by_text("You are banned.", exact=True)).to_be_visible()
        phone.tap("Open to everybody")
        phone.tap("Let everybody join")
        expect(page.get_by_text("Everybody can join,")).to_be_visible()

        page.get_by_label("Name of the season").fill("Spring")
        page.keyboard.press("Enter")
        expect(page.get_by_role("heading", name="Begin the season Spring?")).to_be_visible()
        assert phone.get("/v1/play/seasons")["data"] == []
        phone.tap("Confirm")
        expect(page.locator("season-panel .success")).not_to_be_empty()
        page.goto("/moderate")
        expect(page.get_by_text('began the season "Spring"')).to_be_visible()


def test_all_questions_that_await_a_result_are_listed(
    exchange: PlayExchange, chromium: Chromium
) -> None:
    moderator, titles = Moderator(exchange), ["On the first page?", "On the second page?"]
    for title in titles:
        moderator.do("close", moderator.ask(title)[0])
    with phone_of(moderator.browser, exchange, chromium) as phone:
        phone.page.route("**/v1/events?state=closed*", one_at_a_time)
        phone.page.goto("/moderate")
        for title in titles:
            expect(phone.page.get_by_role("link", name=re.compile(f"^{title}"))).to_be_visible()


def test_form_offers_no_shorter_time_to_correct_than_the_exchange_allows(
    exchange: PlayExchange, chromium: Chromium
) -> None:
    limits = {"exchange": {"challenge_seconds": 600}, "requests": {}}
    with phone_of(Moderator(exchange).browser, exchange, chromium) as phone:
        phone.page.route("**/v1/limits", lambda route: route.fulfill(json=limits))
        phone.page.goto("/moderate/new")
        window = phone.page.locator("select[name=window]")
        expect(window.locator("option")).to_have_text(["10 minutes", "1 hour", "1 day"])
        expect(window).to_have_value("600")
