"""Moderators run questions through the web API, on an exchange without a markets file."""

import base64
import json
import re
import signal
import time
from collections.abc import Iterator
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from PIL import Image

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy.play import start_granter
from quorumbook.cluster.runtime.catalogue.moderation_tables import set_role
from quorumbook.cluster.runtime.local.process_table import signal_lock_holder
from quorumbook.cluster.runtime.local.side_processes import lock_file, running
from quorumbook.cluster.runtime.service.probe import OK
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.services.web.app import OPERATIONS
from quorumbook.node.domain.terms import ResolutionStage
from tests.support.web.browser import Browser
from tests.support.web.moderators import QUESTIONS, Moderator, soon, tables_of
from tests.support.web.play_exchange import PlayExchange, play_exchange
from tests.support.web_server import answers, web_server

pytestmark = [pytest.mark.integration, pytest.mark.slow]
BODIES = {
    "MemberChange": {"action": "ban"},
    "Joining": {"invitation_only": True},
    "InvitationCode": {"invitation": "unknown"},
    "NewSeason": {"name": "Mine"},
    "NewQuestion": {"title": "Mine?"},
    "QuestionResult": {"winner": 0},
    "NewPicture": {"content": ""},
    "WebhookRequest": {"url": ""},
}


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("questions")) as started:
        yield started


@pytest.fixture
def moderator(exchange: PlayExchange) -> Moderator:
    return Moderator(exchange)


def bet(member: Browser, market: int, outcome: str = "yes") -> None:
    order = {"market": market, "side": "buy", "outcome": outcome, "price": "0.99", "shares": "100"}
    assert member("POST", "/v1/orders", order).status == 200
    soon(lambda: member("GET", "/v1/orders").json["data"] == [] and cash(member) < 1_000)


def cash(member: Browser) -> float:
    return float(member("GET", "/v1/balances").json["cash"])


def test_window_below_the_exchanges_is_refused_and_none_gets_the_least(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    def ask(**more: int) -> Any:
        return moderator.browser("POST", QUESTIONS, {"title": "How long?", **more})

    exchange.terminal("config", "limit", "challenge_seconds", "600")
    try:
        refused = ask(challenge_seconds=300)
        assert (refused.status, refused.json["field"]) == (422, "challenge_seconds")
        assert "at least 600 seconds" in refused.json["message"]
        for answer in (ask(), ask(challenge_seconds=600)):
            event = int(moderator.outcome(answer)["subject"].split()[1])
            soon(lambda event=event: moderator.shown(event, "challenge_seconds") == [600])
    finally:
        exchange.terminal("config", "limit", "challenge_seconds", "0")


def statuses_of_all_operations(caller: Browser) -> set[int]:
    return {
        caller(
            one.method,
            re.sub(r"\{.*\}", "1", one.path),
            one.body and BODIES.get(one.body.__name__, {}),
        ).status
        for one in OPERATIONS
        if one.path.startswith("/v1/moderation/")
    }


def test_nobody_but_a_moderators_login_may_moderate(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    made = moderator.browser("POST", "/v1/api-keys", {"scopes": ["read", "trade"]}).json
    program = Browser(exchange.url)
    assert statuses_of_all_operations(program) == {401}
    program.key = (made["key"]["id"], made["secret"])
    assert (
        statuses_of_all_operations(program) == statuses_of_all_operations(exchange.user()) == {403}
    )
    assert moderator.browser("PUT", "/v1/moderation/webhook", {"url": ""}).status == 403

    stopped = Moderator(exchange).browser
    account = stopped("GET", "/v1/session").json["account"]
    exchange.terminal("risk", "stop", "account", str(account))
    assert statuses_of_all_operations(stopped) == {403}

    with tables_of(exchange) as transaction:
        set_role(transaction, moderator.address, "member")
    assert statuses_of_all_operations(moderator.browser) == {403}


def test_bad_question_gets_its_reason(moderator: Moderator) -> None:
    for change, reason in (
        ({"title": " \u200b"}, "write a question"),
        ({"description": "a\0"}, "control character"),
        ({"answers": ["Only"]}, "at least two"),
        ({"answers": ["Red", " red"]}, "the same"),
        ({"answers": ["Red", ""]}, "is empty"),
        ({"picture": "0" * 32}, "no such picture"),
        ({"closes_at": 1}, "has passed"),
    ):
        answer = moderator.browser("POST", QUESTIONS, {"title": "Good?"} | change)
        assert reason in moderator.outcome(answer)["reason"]
    assert "no such question" in moderator.do("close", 2**40)


def test_title_can_be_asked_again_and_edited_and_keeps_its_quotes(moderator: Moderator) -> None:
    title, file = "Will the pacth drop? " + "\u96e8" * 40, BytesIO()
    (first, _), (event, _) = moderator.ask(title), moderator.ask(title, chance=80)
    assert moderator.event(event)["text_changes"] == moderator.shown(event, "text_changes")[0] == []
    soon(lambda: moderator.shown(first, "ask") + moderator.shown(event, "ask") == ["0.51", "0.81"])
    Image.new("RGB", (2_000, 1_000), "red").save(file, "PNG")
    good, bad = (
        moderator.browser(
            "POST", "/v1/moderation/pictures", {"content": base64.b64encode(one).decode()}
        )
        for one in (file.getvalue(), b"<svg/>")
    )
    closes_at = int(time.time() + 86_400) * 1_000

    moderator.do("edit", event, title="Patch?", closes_at=closes_at, **good.json)

    soon(
        lambda: (
            moderator.shown(event, "name") + moderator.shown(event, "closes_at")
            == ["Patch?", closes_at]
        )
    )
    shown = moderator.event(event)
    assert (shown["name"], shown["text_changes"][0]["before"], bad.status) == ("Patch?", title, 422)
    assert Image.open(BytesIO(moderator.browser("GET", shown["picture"]).content)).size == (
        400,
        200,
    )
    soon(lambda: moderator.shown(event, "ask") == ["0.81"])
    assert moderator.do("close", event) == 'closed "Patch?"'
    assert "ended permanently" in moderator.do("edit", event, closes_at=0)


def test_wrong_winner_is_corrected_and_then_cancelled(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    event, (red, blue, _) = moderator.ask("Who wins?", "Red", "Blue", "Green")
    bet(moderator.browser, red)
    assert "no result to correct" in moderator.do("correct", event, winner=red)
    assert "choose one" in moderator.do("resolve", event, winner=0)
    assert re.search(
        r": Red, while holding 100\S* YES of Red", moderator.do("resolve", event, winner=red)
    )
    assert "proposed already" in moderator.do("resolve", event, winner=blue)

    moderator.do("correct", event, winner=blue, evidence="Blue won 2:1.")
    soon(lambda: moderator.proposed(event) == ["0", "1", "0"])
    soon(lambda: "Blue won" in str(moderator.shown(event, "evidence")[1]))

    moderator.do("cancel", event)
    soon(lambda: all(0.2 < float(one or 0) < 0.5 for one in moderator.proposed(event)))
    assert moderator.do("correct", event, winner=red) == "this question is cancelled"
    assert moderator.do("edit", event, title="Removed").startswith('edited "Removed", while hold')
    root = exchange.terminal.data
    trade(root, lambda client: client.resolving.dispute(red, bytes(32)))
    soon(
        lambda: (
            (one := read(root, lambda client: client.queries.resolution(red)))
            and one.stage == ResolutionStage.PROPOSED
        )
    )
    record = moderator.browser("GET", f"/v1/moderation/requests?subject=event+{event}").json["data"]
    account = moderator.browser("GET", "/v1/session").json["account"]
    assert {one["asked_by"] for one in record} == {f"account {account}"}


@pytest.mark.parametrize("is_paid", [False, True])
def test_cancel_returns_every_stake(
    exchange: PlayExchange, moderator: Moderator, *, is_paid: bool
) -> None:
    event, (market, *_) = moderator.ask("Who is first?", "A", "B", "C", challenge_seconds=1)
    winner, loser = exchange.user(), moderator.browser
    bet(winner, market)
    bet(loser, market, "no")
    if is_paid:
        moderator.do("resolve", event, winner=market)
        soon(lambda: cash(winner) > 1_000)
        assert "cancel and refund" in moderator.do("correct", event, winner=market + 1)

    moderator.do("cancel", event)

    soon(lambda: cash(winner) == cash(loser) == 1_000)
    if is_paid:
        record = f"/v1/moderation/requests?subject=event+{event}"
        soon(lambda: "and got a loss of" in loser("GET", record).json["data"][0]["summary"])


def test_nothing_happens_twice_after_a_retry_or_a_crash(
    exchange: PlayExchange, moderator: Moderator
) -> None:
    root, (decided, (market,)) = exchange.terminal.data, moderator.ask("Before the crash?")
    moderator.do("resolve", decided, winner=market)
    proposal = read(root, lambda client: client.queries.resolution(market))
    signal_lock_holder(lock_file(root, "granter"), signal.SIGKILL)
    soon(lambda: not running(root / "granter"))
    with tables_of(exchange) as transaction:  # As if it had died before it noted their ends.
        transaction.execute(
            "UPDATE web_moderation_requests SET state = 'waiting', progress = '{}' "
            "WHERE asked_by = ?",
            (moderator.address,),
        )
    first, second = (
        moderator.browser("POST", QUESTIONS, {"title": "Meanwhile?"}, Idempotency_Key="k")
        for _ in range(2)
    )
    start_granter(exchange.terminal.deployment)

    assert (first.json["state"], first.json["id"]) == ("waiting", second.json["id"])
    assert moderator.outcome(first)["subject"] == f"event {decided + 1}"
    assert moderator.ask("Afterwards?")[0] == decided + 2
    assert read(root, lambda client: client.queries.resolution(market)) == proposal


def test_abusive_texts_can_be_hidden(moderator: Moderator) -> None:
    for names in ((), ("A rascal", "Nobody")):
        event, markets = moderator.ask("Is Kim a rascal?", *names, description="What a rascal")
        titles = [{"market": markets[0], "title": "Kim"}] if names else []
        moderator.do("edit", event, title="Is Kim late?", description="", answers=titles)
        assert "hid its earlier texts" in moderator.do("edit", event, hide_earlier=True)
        moderator.do("edit", event, title="Is Kim early?")

        soon(partial(lambda one: moderator.event(one)["name"] == "Is Kim early?", event))
        shown = moderator.event(event)
        assert {one["field"] for one in shown["text_changes"]} == {"title", "description"}
        assert set(re.findall(r'"(\w+)": "[^"]*rascal', json.dumps(shown))) <= {"log_name"}
        assert b"rascal" not in moderator.browser("GET", f"/events/{event}").content


def test_import_names_the_play_money_and_the_delay(exchange: PlayExchange, tmp_path: Path) -> None:
    file = tmp_path / "markets.csv"
    file.write_text("event,market,liquidity,taker_delay\nRain?,Rain?,2000,1250ms\n")
    words = [
        "market",
        "import",
        str(file),
        "--dry-run",
        "--wide",
        "--data",
        str(exchange.terminal.data),
    ]
    output = exchange.terminal.invoke(words).output
    assert (output.count(" acorns "), output.count("USDC"), output.count("1.25s")) == (2, 0, 1), (
        output
    )


def set_webhook(exchange: PlayExchange, written: str) -> str:
    words = ["play", "webhook", "--set", "--data", str(exchange.terminal.data)]
    return CliRunner().invoke(app, words, input=written).output


def test_bad_address_of_a_webhook_is_refused_and_not_repeated(exchange: PlayExchange) -> None:
    for written in ("", "127.0.0.1/secret"):
        output = set_webhook(exchange, written)
        assert "begins with https://" in output
        assert "secret" not in output


def test_webhook_gets_each_piece_of_news_once(exchange: PlayExchange) -> None:
    founder = Moderator(exchange, "founder")
    old, (old_market,) = founder.ask("Old news?")
    with (
        web_server(answers(404)) as gone,
        web_server(answers(429, Retry_After="1"), answers(204, b"")) as chat,
    ):

        def posted() -> list[str]:
            texts = [json.loads(one.body)["content"].split("\n")[0] for one in chat.asked[1:]]
            return [one for one in texts if "news?" in one or "appear here" in one]

        def connect(url: str) -> None:
            assert set_webhook(exchange, f"{url}\r\n") == "the granter posts to 127.0.0.1\n"

        assert founder.browser("PUT", "/v1/moderation/webhook", {"url": chat.url}).status == 422
        connect(f"{gone.url}/secret")
        soon(lambda: "404" in founder.browser("GET", "/v1/moderation/webhook").json["trouble"])
        soon(lambda: "make a new webhook" in exchange.granter_health())
        assert "secret" not in exchange.granter_health()
        connect(f"{chat.url}/secret")
        soon(posted)
        founder.do("resolve", old, winner=old_market)
        new, _ = founder.ask("Good news?", challenge_seconds=1)
        soon(lambda: len(posted()) == 3)
        founder.do("resolve", new, winner=0)
        soon(lambda: posted()[-1].startswith("Result"))
        founder.do("cancel", old)
        soon(lambda: posted()[-1].startswith("Cancelled"))
        assert founder.browser("PUT", "/v1/moderation/webhook", {"url": ""}).json["host"] == ""

    assert [one for one in posted() if not one.startswith("Proposed result: No")] == [
        "New questions and results will appear here.",
        "Proposed result: Yes \u2014 Old news?",
        "New question: Good news?",
        "Result: No \u2014 Good news?",
        "Cancelled, with a refund: Old news?",
    ]
    assert len(gone.asked) == 1
    soon(lambda: exchange.granter_health() == OK)
