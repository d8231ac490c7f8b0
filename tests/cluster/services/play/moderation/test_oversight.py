"""Members can check moderators, and a person's agents count as that person."""

import base64
import os
import re
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from io import BytesIO
from typing import Any

import pytest
from PIL import Image

from quorumbook.cluster.runtime.local.process_table import lock_owner
from tests.cluster.services.play.moderation.test_questions import bet, cash, exchange, moderator
from tests.cluster.services.play.test_members import account, buy, change, leaders, new_market
from tests.support.web.browser import Browser
from tests.support.web.moderators import QUESTIONS, Moderator, soon
from tests.support.web.play_exchange import PlayExchange

__all__ = ["exchange", "moderator"]
pytestmark = [pytest.mark.integration, pytest.mark.slow]
RECORD = "/v1/moderation/requests"
_WINDOW_SECONDS = 8


def history(exchange: PlayExchange, event: int) -> Any:
    """Return a question's history as a visitor without a login reads it, the oldest entry first."""
    return Browser(exchange.url)("GET", f"/v1/play/questions/{event}/history").json["data"][::-1]


def new_agent(exchange: PlayExchange, owner: Moderator, deposit: str) -> Browser:
    terms = {"budget": "5000", "slot": "new", "deposit": deposit}
    prepared = owner.browser("POST", "/v1/approvals/prepare", terms).json
    slot, signature = prepared["slot"], owner.wallet.sign_typed_data(prepared["typed_data"])
    owner.browser(
        "POST", "/v1/approvals", {"approval": prepared["approval"], "signature": signature}
    )
    key = owner.browser("POST", "/v1/api-keys", {"scopes": ["read", "trade"], "slot": slot}).json
    agent = Browser(exchange.url)
    agent.key = key["key"]["id"], key["secret"]
    return agent


def test_answers_that_were_swapped_and_swapped_back_leave_a_trace(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    event, (kim, lee) = moderator.ask("Who wins?", "Kim", "Lee")
    bet(moderator.browser, lee)
    for first, second in (("Lee", "Kim"), ("Kim", "Lee")):
        answers = [{"market": kim, "title": first}, {"market": lee, "title": second}]
        moderator.do("edit", event, answers=answers)

    asked, swapped, restored = history(exchange, event)
    assert (asked["action"], asked["by"]) == ("ask", f"account {account(moderator.browser)}")
    assert swapped["changes"][0] == {
        "field": "answer",
        "before": "Kim",
        "after": "Lee",
        "market": kim,
    }
    assert restored["held"] == [{"market": lee, "outcome": "yes", "shares": "100"}]
    soon(lambda: moderator.shown(event, "text_changes")[0][0]["previous"] == "Lee")

    moderator.do("edit", event, description="Rude")
    moderator.do("edit", event, description="", hide_earlier=True)
    assert "Rude" not in str(history(exchange, event))
    assert history(exchange, event)[1] == swapped, "hiding covers up no swap"
    assert "Rude" in str(moderator.browser("GET", f"{RECORD}?event={event}").json)


def test_order_on_old_words_is_rejected_but_a_retry_gets_its_first_answer(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    member, (event, (market,)) = exchange.user(), moderator.ask("Will it rain?")
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.9", "shares": "1"}
    old = order | {"last_edit": 0}
    first = member("POST", "/v1/orders", old, Idempotency_Key="first").json

    moderator.do("edit", event, title="Will it stay dry?")

    assert member("POST", "/v1/orders", old).json["code"] == "texts_changed"
    assert (
        member("POST", "/v1/orders/batch", {"orders": [old]}).json["results"][0]["code"]
        == "texts_changed"
    )
    assert member("POST", "/v1/orders", old, Idempotency_Key="first").json == first | {
        "repeated": True
    }
    changes = moderator.event(event)["text_changes"] + moderator.shown(event, "text_changes")[0]
    seen = max(one["changed_at"] for one in changes)
    assert member("POST", "/v1/orders", order | {"last_edit": seen}).json["filled"] == "1"


def test_agent_counts_as_its_owner_from_the_bet_to_the_refund(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    mona, agent = moderator.browser, new_agent(exchange, moderator, "500")
    mona("PUT", "/v1/leaderboard/me", {"name": "Mona"})
    event, (market,) = moderator.ask("Will it snow?", challenge_seconds=1)
    for one in (mona, agent):
        bet(one, market)

    assert "while holding 200" in moderator.do("resolve", event, winner=market)

    soon(lambda: cash(mona) > 500 and cash(agent) > 500)
    gain = pytest.approx(cash(mona) + cash(agent) - 1_000)
    soon(lambda: float(leaders(mona)["Mona"][0]) == gain)
    assert (
        float(mona("GET", "/v1/moderation/members?search=Mona").json["data"][0]["profit"]) == gain
    )
    (people,) = mona("GET", f"/v1/play/questions?events={event},999999").json["data"]
    assert (people["asked_by"], people["bettors"]) == ("Mona", 1)
    season = exchange.terminal("play", "season", "After the snow")["number"]
    assert leaders(mona, f"?season={season}")["Mona"] == ("0", "0")

    # She locks her agent's cash in an order, and moves her own to a second agent.
    assert buy(agent, new_market(exchange), "yes", int(2 * cash(agent))) == "ok"
    second = new_agent(exchange, moderator, str(int(cash(mona))))
    assert buy(second, new_market(exchange), "yes", int(2 * cash(second))) == "ok"
    moderator.do("cancel", event)

    soon(lambda: mona("GET", f"{RECORD}?event={event}").json["data"][0]["state"] == "done")
    balances = [one("GET", "/v1/balances").json for one in (mona, agent, second)]
    assert sum(float(one["cash"]) + float(one["locked"]) for one in balances) == pytest.approx(
        1_000
    )
    soon(lambda: leaders(mona)["Mona"] == ("0", "0"))


@pytest.mark.parametrize("is_banned", [False, True])
def test_gift_stays_on_the_record_and_can_be_taken_back(
    exchange: PlayExchange, moderator: Moderator, *, is_banned: bool
) -> None:
    mona, friend, market = moderator.browser, exchange.user(), new_market(exchange)
    friend("PUT", "/v1/leaderboard/me", {"name": f"Friend {is_banned}"})
    assert change(mona, friend, "give", "1001").json["code"] == "gift_too_large"
    change(mona, friend, "give", "600")
    soon(lambda: cash(friend) == 1_600)
    assert buy(friend, market, "yes", 3_200) == "ok"
    for _ in range(2):
        mona("POST", "/v1/moderation/invitations")
    older = f"{RECORD}?cursor={mona('GET', f'{RECORD}?limit=2').json['next_cursor']}"
    soon(lambda: mona("GET", older).json["data"][0]["can_take_back"])
    gift = mona("GET", older).json["data"][0]
    assert gift["summary"] == f"gave 600 to Friend {is_banned} (account {account(friend)})"

    if is_banned:
        change(mona, friend, "ban")
        exchange.terminal("play", "take-back", str(account(friend)))
    else:
        assert mona("POST", f"{RECORD}/{gift['id']}/take-back").status == 200

    soon(lambda: mona("GET", RECORD).json["data"][0]["state"] == "done" and cash(friend) == 1_000)
    assert buy(friend, market, "yes", 10) == ("account_stopped" if is_banned else "ok")
    assert exchange.user()("GET", "/v1/play/gifts").json["data"][0]["taken_back"] == "600"


def test_neither_a_ban_nor_a_bot_that_locks_cash_again_protects_a_gain(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    banned, greedy, other = exchange.user(), exchange.user(), new_market(exchange)
    event, (market,) = moderator.ask("Who keeps it?", challenge_seconds=1)
    for one in (banned, greedy):
        bet(one, market)
    moderator.do("resolve", event, winner=market)
    soon(lambda: cash(banned) > 1_000 and cash(greedy) > 1_000)
    change(moderator.browser, banned, "ban")
    shares = int(2 * cash(greedy))
    assert buy(greedy, other, "yes", shares) == "ok"

    with ThreadPoolExecutor(1) as pool:
        cancelling = pool.submit(moderator.do, "cancel", event)
        while not cancelling.done():
            buy(greedy, other, "yes", shares)

    soon(lambda: cash(banned) == cash(greedy) == 1_000)
    soon(
        lambda: (
            [buy(one, other, "yes", 10) for one in (banned, greedy)] == ["account_stopped", "ok"]
        )
    )


def test_dismissal_ends_invitations_and_stops_unpaid_results(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    colleague = Moderator(exchange)
    questions = moderator.ask("Resolved?"), moderator.ask("Cancelled?", "Red", "Blue")
    replaced, (market,) = moderator.ask("Corrected by a colleague?")
    for event in (questions[0][0], replaced):
        moderator.do("resolve", event, winner=0)
    colleague.do("correct", replaced, winner=market)
    moderator.do("cancel", questions[1][0])
    link = moderator.browser("POST", "/v1/moderation/invitations").json["path"]

    exchange.terminal("play", "moderator", str(account(moderator.browser)), "--dismiss")

    joined = exchange.visitor()("POST", "/v1/play/join", {"invitation": link})
    assert joined.json["code"] == "invitation_ended"
    soon(lambda: all(history(exchange, event)[-1]["action"] == "suspend" for event, _ in questions))
    assert history(exchange, replaced)[-1]["action"] == "correct"
    soon(
        lambda: all(
            one["disputed"] for event, _ in questions for one in colleague.shown(event, "proposal")
        )
    )
    for event, markets in questions:
        assert colleague.do("correct", event, winner=markets[0]).startswith("corrected")
    soon(lambda: [colleague.proposed(event) for event, _ in questions] == [["1"], ["1", "0"]])


def test_dismissal_stops_a_result_whose_window_an_outage_has_extended(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    paid, _ = moderator.ask("Paid in time?", challenge_seconds=1)
    event, (market,) = moderator.ask("Delayed by an outage?", challenge_seconds=_WINDOW_SECONDS)
    moderator.do("resolve", paid, winner=0)
    soon(lambda: moderator.shown(paid, "state") == ["resolved"])
    moderator.do("resolve", event, winner=market)
    with ExitStack() as outage:
        for number in exchange.terminal.deployment.numbers_here():
            node = lock_owner(exchange.terminal.deployment.lock_file(number))
            assert node is not None
            os.kill(node, signal.SIGSTOP)
            outage.callback(os.kill, node, signal.SIGCONT)
        time.sleep(_WINDOW_SECONDS + 1)

    exchange.terminal("play", "moderator", str(account(moderator.browser)), "--dismiss")

    soon(lambda: exchange.terminal("resolution", "show", str(market))["stage"] == "disputed")
    assert history(exchange, paid)[-1]["action"] == "resolve"


def test_moderator_learns_that_a_colleague_has_decided_meanwhile(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    event, (market,) = moderator.ask("Who is faster?")
    seen_at = history(exchange, event)[-1]["time"]
    Moderator(exchange).do("resolve", event, winner=market)

    late = moderator.browser("POST", f"{QUESTIONS}/{event}/cancel", {"seen_at": seen_at}).json

    assert late["code"] == "changed_meanwhile"
    assert 'resolved "Who is faster?": Yes' in late["message"]
    seen_at = history(exchange, event)[-1]["time"]
    assert moderator.do("correct", event, winner=0, seen_at=seen_at).startswith("corrected")


def test_uploaded_picture_is_in_the_preview_of_a_link(moderator: Moderator) -> None:
    file = BytesIO()
    Image.new("RGB", (320, 320), "red").save(file, "WEBP")
    body = {"content": base64.b64encode(file.getvalue()).decode()}
    event, _ = moderator.ask(
        "Red?", **moderator.browser("POST", "/v1/moderation/pictures", body).json
    )

    page = moderator.browser("GET", f"/events/{event}").content.decode()

    (path,) = re.findall(r'og:image" content="[^"]*(/v1/pictures/\w+)', page)
    assert moderator.browser("GET", path).headers["content-type"] == "image/jpeg"
