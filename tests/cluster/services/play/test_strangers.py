"""An invitation-only exchange shows strangers nothing, and its members everything."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from quorumbook.cluster.runtime.catalogue.moderation_tables import set_role
from quorumbook.cluster.services.web.app import OPERATIONS
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.moderators import tables_of
from tests.support.web.play_exchange import PlayExchange, await_grant, play_exchange
from tests.support.web.web_process import OtherWeb, at

pytestmark = [pytest.mark.integration, pytest.mark.slow]
QUESTION = "Will it snow on Friday?"
PICTURE = Path(__file__).parents[4] / "cluster/web/page/src/pictures/icon-192.png"
NEW_ROUTES = """
from quorumbook.cluster.services.web.api.routes.system import operations

@operations.get("/v1/new")
@operations.get("/v1/new-for-members", for_play_money=True)
@operations.get("/v1/new-for-all", for_play_money=True, for_strangers=True)
async def get_new(call) -> int:
    "Get a number."
    return 1
"""


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("play"), markets=True) as running:
        yield running


def await_privacy(exchange: PlayExchange, *, is_closed: bool) -> None:
    reader = Browser(exchange.url)
    wait_until(lambda: reader("GET", "/v1/status").json["play"]["members_only"] is is_closed)


@pytest.fixture
def member(shared: PlayExchange) -> Browser:
    (code,) = shared.terminal("play", "invite")["codes"]
    browser = shared.visitor()
    await_grant(browser, code)
    await_privacy(shared, is_closed=True)
    wait_until(lambda: browser("GET", "/v1/session").json["account"])
    return browser


def stream_of(browser: Browser) -> ClientConnection:
    cookie = {"Cookie": browser.cookie} if browser.cookie else {}
    return connect(browser.url.replace("http", "ws") + "/v1/stream", additional_headers=cookie)


def answer_to(stream: ClientConnection, **request: object) -> dict[str, object]:
    stream.send(json.dumps(request))
    while (message := json.loads(stream.recv(60)))["type"] == "heartbeat":
        pass
    return dict(message)


@pytest.mark.usefixtures("member")
def test_every_read_but_those_for_joining_is_closed(shared: PlayExchange) -> None:
    """Anybody can log in with a new wallet, so a login is not enough."""
    reads = [operation for operation in OPERATIONS if operation.method == "GET"]
    paths = {operation.path for operation in reads if not operation.for_strangers}
    for stranger in (Browser(shared.url), shared.visitor()):
        for path in sorted(paths):
            answer = stranger("GET", re.sub(r"\{.+?\}", "1", path))
            assert answer.json["code"] in {"members_only", "login_required", "scope_missing"}, path
        preview = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.9", "shares": "1"}
        assert stranger("POST", "/v1/orders/preview", preview).json["code"] == "members_only"


def test_new_route_is_closed_unless_it_says_otherwise(
    shared: PlayExchange, member: Browser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "sitecustomize.py").write_text(NEW_ROUTES)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=":")
    web = OtherWeb(shared.terminal.data, tmp_path / "web")
    with web.running():
        known, stranger = at(web.url, member), Browser(web.url)

        assert known("GET", "/v1/new").json["code"] == "play_money"
        assert known("GET", "/v1/new-for-members").json == 1
        assert stranger("GET", "/v1/new-for-members").json["code"] == "members_only"
        assert stranger("GET", "/v1/new-for-all").json == 1


def test_no_cache_gives_a_members_answer_to_a_stranger(
    shared: PlayExchange, member: Browser
) -> None:
    shared.terminal("web", "describe", "event", "1", "--picture", str(PICTURE))
    wait_until(lambda: member("GET", "/v1/events/1").json["picture"])
    picture = member("GET", "/v1/events/1").json["picture"]

    for path in ("/v1/events?max_age=60", picture):
        answer = member("GET", path)
        assert (answer.status, answer.headers["cache-control"][:7]) == (200, "private")
        assert Browser(shared.url)("GET", path).status == 403
    assert QUESTION.encode() not in member("GET", "/events/1").content


def test_only_members_read_the_names_of_seasons(shared: PlayExchange, member: Browser) -> None:
    shared.terminal("play", "season", "Secret project")

    assert b"Secret" not in Browser(shared.url)("GET", "/v1/play").content
    assert b"Secret" in member("GET", "/v1/play/seasons").content


def test_key_of_a_member_reads(shared: PlayExchange, member: Browser) -> None:
    made, bot = (
        member("POST", "/v1/api-keys", {"label": "bot", "scopes": ["read"]}).json,
        Browser(shared.url),
    )
    bot.key = made["key"]["id"], made["secret"]

    answer = bot("GET", "/v1/markets/1")
    assert QUESTION.encode() in answer.content, answer


def test_only_members_can_subscribe(shared: PlayExchange, member: Browser) -> None:
    for stranger in (Browser(shared.url), shared.visitor()):
        with stream_of(stranger) as stream:
            for request in (
                {"op": "subscribe", "channel": "tickers"},
                {"op": "watch", "book": [1]},
            ):
                assert answer_to(stream, **request)["code"] == "members_only"
    with stream_of(member) as stream:
        assert answer_to(stream, op="subscribe", channel="book", market=1)["type"] == "snapshot"


def test_first_invitation_ends_the_streams_of_strangers(shared: PlayExchange) -> None:
    shared.terminal("play", "set", "--everybody")
    await_privacy(shared, is_closed=False)
    stranger = Browser(shared.url)
    assert QUESTION.encode() in stranger("GET", "/events/1").content

    with stream_of(stranger) as stream:
        assert answer_to(stream, op="subscribe", channel="book", market=1)["type"] == "snapshot"
        shared.terminal("play", "invite")
        with pytest.raises(ConnectionClosed, match="members_only"):
            list(stream)


def test_banned_member_reads_only_their_own_account(shared: PlayExchange, member: Browser) -> None:
    account = str(member("GET", "/v1/session").json["account"])
    assert member("GET", "/v1/past-bets/markets?ids=1").json["data"] == []
    order = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.01", "shares": "100"}
    assert member("POST", "/v1/orders", order).json["status"] == "accepted"
    with stream_of(member) as stream:
        assert answer_to(stream, op="subscribe", channel="book", market=1)["type"] == "snapshot"

        shared.terminal("play", "ban", account)

        with pytest.raises(ConnectionClosed, match="members_only"):
            list(stream)
    for path in ("/v1/events", "/v1/play/moderators", "/v1/play/bans", "/v1/play/gifts"):
        assert member("GET", path).json["code"] == "members_only"
    assert member("GET", "/v1/balances").status == 200
    own = member("GET", "/v1/past-bets/markets?ids=1,2").json["data"]
    assert [market["name"] for market in own] == [QUESTION]


def test_members_see_who_moderates_and_who_was_banned(
    shared: PlayExchange, member: Browser
) -> None:
    (code,) = shared.terminal("play", "invite")["codes"]
    await_grant(other := shared.visitor(), code)
    wait_until(lambda: other("GET", "/v1/session").json["account"])
    account = other("GET", "/v1/session").json["account"]
    with tables_of(shared) as transaction:
        address = other("GET", "/v1/session").json["address"]
        set_role(transaction, bytes.fromhex(address[2:]), "moderator")
    moderators = member("GET", "/v1/play/moderators").json["data"]
    assert moderators == [{"account": account, "name": None, "role": "moderator"}]

    shared.terminal("play", "ban", str(account))

    ban = member("GET", "/v1/play/bans").json["data"][0]
    assert (ban["action"], ban["by"], ban["member"]) == ("ban", "the founder", f"account {account}")
    assert member("GET", "/v1/play/moderators").json["data"] == []


def test_preview_of_an_invitation_says_so_without_repeating_its_code(shared: PlayExchange) -> None:
    (code,) = shared.terminal("play", "invite")["codes"]

    page = Browser(shared.url)("GET", f"/?invitation={code}").content.decode()

    assert '"og:title" content="You are invited to Quorumbook (play money)"' in page
    assert code not in page
