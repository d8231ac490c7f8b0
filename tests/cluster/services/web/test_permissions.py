"""Revoking an API key or login takes effect in all processes and on open streams."""

import json
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing

import pytest
from prometheus_client.parser import text_string_to_metric_families
from websockets.sync.client import connect

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.services.web.api.adapters.forkast.access import make_token
from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.exchange.venue.owners import owner_text
from quorumbook.cluster.services.web.users.login.logins import COOKIE, key_secret, new_key
from quorumbook.cluster.services.web.users.login.server_key import read_server_key
from quorumbook.cluster.services.web.users.login.tables import KEYS, LOGINS, Login
from tests.cluster.services.web.conftest import Venue
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import (
    OtherWeb,
    account_stream,
    at,
    closing_of,
    new_program,
    program,
    revoke_itself,
    status_of,
)

pytestmark = pytest.mark.integration

PUBLIC = "https://trade.example"


@pytest.fixture(scope="module")
def other(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> Iterator[OtherWeb]:
    """Return a second web process that has a public URL."""
    web = OtherWeb(venue.terminal.data, tmp_path_factory.mktemp("other"), urls=[PUBLIC])
    with web.running():
        yield web


def test_streams_close_in_every_process_when_their_key_or_login_is_revoked(
    venue: Venue, other: OtherWeb
) -> None:
    alice, bob = venue.trader(), venue.trader()
    revoked, by_operator, kept = (new_program(alice) for _ in range(3))
    assert by_operator.key is not None
    with ExitStack() as stack:
        staying = stack.enter_context(account_stream(at(other.url, kept)))
        of_login = [stack.enter_context(account_stream(one)) for one in (bob, at(other.url, bob))]
        of_keys = [
            stack.enter_context(account_stream(one))
            for one in (revoked, at(other.url, revoked), at(other.url, by_operator))
        ]
        of_keys.append(stack.enter_context(account_stream(revoked, subscribes=False)))
        # The stream must open before the key expires, also on a busy machine.
        expiring = new_program(alice, expires_at=time.time_ns() // 10**6 + 10_000)
        of_keys.append(stack.enter_context(account_stream(expiring)))

        assert revoke_itself(revoked) == 200
        assert venue.terminal("web", "revoke", by_operator.key[0]) == {"keys": 1, "logins": 0}
        assert bob("POST", "/v1/logout").status == 200

        assert {closing_of(one) for one in of_keys} == {(1008, "key_invalid")}
        assert {closing_of(one) for one in of_login} == {(1008, "login_required")}
        assert staying.ping().wait(30)
    statuses = [status_of(at(other.url, one)) for one in (revoked, by_operator, bob, kept)]
    assert statuses == [401, 401, 401, 200]


def test_operator_revokes_all_keys_logins_and_streams_of_an_account(venue: Venue) -> None:
    alice = venue.trader()
    bot = new_program(alice, label="bot")
    assert bot.key is not None
    account = str(alice("GET", "/v1/session").json["account"])
    key = read_server_key(venue.terminal.data / "web" / "server.key")
    passphrase = key.derive("api passphrase", bot.key[0])
    auth = {"apiKey": bot.key[0], "secret": bot.key[1], "passphrase": passphrase}
    listed = venue.terminal("web", "keys", account)["keys"]
    assert listed == [{"id": bot.key[0], "access": "trade", "label": "bot"}]
    with connect(venue.url.replace("http", "ws") + "/polymarket/ws/user", proxy=None) as user:
        user.send(json.dumps({"type": "user", "auth": auth}))
        user.send("PING")
        assert user.recv(30) == "PONG"

        assert venue.terminal("web", "revoke", "--account", account) == {"keys": 1, "logins": 1}

        assert closing_of(user) == (1008, "key_invalid")
    # The process remembers a key that was just used for a fraction of a second.
    wait_until(
        lambda: [status_of(one) for one in (bot, alice, venue.reader)] == [401, 401, 200], 10
    )
    assert venue.terminal("web", "keys", account)["keys"] == []


def test_web_commands_refuse_unknown_keys_accounts_and_events(venue: Venue) -> None:
    assert "there is no API key 00" in venue.terminal("web", "revoke", "00", code=1)
    assert "give one of" in venue.terminal("web", "revoke", code=2)
    assert "there is no account 99999" in venue.terminal("web", "key", "99999", code=1)
    words = ("web", "describe", "event", "99999", "--rules", "None")
    assert "there is no event 99999" in venue.terminal(*words, code=1)


def test_read_only_key_revokes_itself_but_no_other(venue: Venue) -> None:
    alice = venue.trader()
    reader, trader = new_program(alice, scopes=["read"]), new_program(alice)
    assert trader.key is not None

    assert reader("DELETE", f"/v1/api-keys/{trader.key[0]}").status == 403
    assert venue.reader("DELETE", f"/v1/api-keys/{trader.key[0]}").status == 404
    assert revoke_itself(reader) == 200
    assert [status_of(reader), status_of(trader)] == [401, 200]


def test_login_challenge_for_localhost_is_refused_when_public_urls_are_set(
    venue: Venue, other: OtherWeb
) -> None:
    wallet, browser = venue.wallet(), Browser(other.url)
    asked = {"address": wallet.address}

    def log_in(text: str, origin: str) -> int:
        body = {"message": text, "signature": wallet.sign(text)}
        return browser("POST", "/v1/login", body, Origin=origin).status

    local = Browser(venue.url)("POST", "/v1/login/challenge", asked).json["message"]
    public = browser("POST", "/v1/login/challenge", asked, Origin=PUBLIC).json["message"]

    assert browser("POST", "/v1/login/challenge", asked).status == 403
    assert [log_in(local, other.url), log_in(local, PUBLIC)] == [403, 422]
    assert log_in(public, PUBLIC) == 200


def test_login_challenge_cannot_be_replayed_after_a_logout(venue: Venue) -> None:
    wallet, browser = venue.wallet(), Browser(venue.url)
    text = browser("POST", "/v1/login/challenge", {"address": wallet.address}).json["message"]
    body = {"message": text, "signature": wallet.sign(text)}
    browser.cookie = browser("POST", "/v1/login", body).headers["set-cookie"].partition(";")[0]
    assert browser("POST", "/v1/logout").status == 200
    venue.trader()  # A login deletes old rows.

    assert browser("POST", "/v1/login", body).json["code"] == "challenge_used"
    assert status_of(browser) == 401


def test_key_login_and_token_of_another_cluster_are_refused(venue: Venue) -> None:
    session = venue.trader()("GET", "/v1/session").json
    address = bytes.fromhex(session["address"][2:])
    server_key = read_server_key(venue.terminal.data / "web" / "server.key")
    statuses = []
    for cluster in (bytes.fromhex(venue.terminal.deployment.cluster_id), bytes(16)):
        key = new_key(session["account"], owner_text(cluster, address), "", Access.READ, [], 0)
        login = Login(key.id, address, session["expires_at"], Access.TRADE, cluster.hex(), 0)
        database = open_database(history_address(venue.terminal.data))
        with closing(database), database.transaction() as transaction:
            KEYS.insert(transaction, key)
            LOGINS.insert(transaction, login)
        browser = Browser(venue.url)
        browser.cookie = f"{COOKIE}={login.name}{server_key.derive('login token', login.name)[:48]}"
        bot = program(venue.url, key.id, key_secret(server_key, key.id))
        token = f"Bearer {make_token(server_key, address, cluster)}"
        profile = Browser(venue.url)("GET", "/forkast/v1/user/profile", Authorization=token)
        statuses.append({status_of(bot), status_of(browser), profile.status})

    assert statuses == [{200}, {401}]


def test_health_endpoints_report_a_healthy_process(venue: Venue) -> None:
    browser = Browser(venue.url)
    wait_until(lambda: browser("GET", "/healthz").json["status"] == "ok")
    wait_until(lambda: all(browser("GET", "/readyz").json["checks"].values()))

    assert browser("GET", "/livez").content == b"ok\n"


def test_metrics_are_documented_and_not_served_through_a_proxy(venue: Venue) -> None:
    browser = Browser(venue.url)
    browser("GET", "/v1/time")
    families = text_string_to_metric_families(browser("GET", "/metrics").content.decode())
    samples = [one for family in families for one in family.samples if "quorumbook" in one.name]
    manual = (ROOT / "docs" / "operate" / "monitoring.md").read_text()

    assert {one.name for one in samples if f"`{one.name}`" not in manual} == set()
    assert any(one.labels == {"path": "/v1/time", "status": "200"} for one in samples)
    assert browser("GET", "/metrics", X_Forwarded_For="203.0.113.7").status == 403


def test_only_known_page_paths_return_200(venue: Venue) -> None:
    browser = Browser(venue.url)
    own = ["/", "/events", "/events/rain-1", "/portfolio", "/operator"]
    others = ["/health", "/ready", "/status", "/api/v1/orders", "/events/a/b", "/forkast/nothing"]

    assert {status_of(browser, path) for path in own} == {200}
    assert {status_of(browser, path) for path in others} == {404}
