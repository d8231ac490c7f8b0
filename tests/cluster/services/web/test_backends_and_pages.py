"""The operators' own backends, and pages of other origins: what they gain, and nobody else."""

import hmac
import json
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import pytest
from click.testing import CliRunner
from websockets.exceptions import InvalidStatus
from websockets.sync.client import ClientConnection, connect

from quorumbook.cluster.cli.commands.web import command
from quorumbook.cluster.operations.public_file.exchange_file import exchange_text, parse_exchange
from quorumbook.cluster.operations.public_file.named_files import web_values
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.settings.backend_tokens import hash_of, new_token
from quorumbook.cluster.services.web.settings.settings_file import write_web_file
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Answer, Browser, Wallet
from tests.support.web.order_stream import OrderStream, order_stream
from tests.support.web.web_process import OtherWeb, at, closing_of, new_program, revoke_itself

APP: Final = "https://app.example"
STRANGER: Final = "https://stranger.example"
SHOP, KIOSK = new_token().decode(), new_token().decode()
ROWS, FACTOR = 6, 3


@pytest.fixture(scope="module")
def url(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Run a web process with two backends, behind a proxy at 127.0.0.1."""
    settings = {
        "cors_origins": [APP],
        "backends.shop": hash_of(SHOP.encode()),
        "backends.kiosk": hash_of(KIOSK.encode()),
        "proxies": ["127.0.0.1/32"],
        "rates.rows_an_hour": ROWS,
        "rates.backend_factor": FACTOR,
        "access.country_header": "X-Country",
        "access.region_header": "X-Region",
        "access.blocked_countries": ["US", "CA-ON"],
        "access.unknown_country": "allow",
        "access.block_list": "blocked.csv",
    }
    web = OtherWeb(venue.terminal.data, tmp_path_factory.mktemp("backends"), **settings)
    (web.folder / "blocked.csv").write_text("192.0.2.0/24\n")
    with web.running():
        yield web.url


@pytest.fixture(scope="module")
def owner(venue: Venue) -> Browser:
    return venue.trader()


@pytest.fixture
def bot(owner: Browser, url: str) -> Browser:
    return at(url, new_program(owner))


@pytest.fixture
def order(venue: Venue) -> dict[str, Any]:
    return {
        "market": venue.market,
        "side": "buy",
        "outcome": "yes",
        "price": "0.02",
        "shares": "50",
    }


def user(ip: str = "198.51.100.1", country: str = "NZ", token: str = SHOP) -> dict[str, str]:
    return {"X-Backend-Token": token, "X-User-IP": ip, "X-User-Country": country}


def log_in(url: str, headers: dict[str, str], wallet: Wallet | None = None, **terms: Any) -> Answer:
    """Log in without a cookie."""
    client, wallet = Browser(url), wallet or Wallet(secrets.token_bytes(32))
    asked = client("POST", "/v1/login/challenge", {"address": wallet.address}, **headers)
    if asked.status != 200:
        return asked
    text, typed = asked.json["message"], asked.json["typed_data"]
    signature = wallet.sign_typed_data(typed) if "signed" in terms else wallet.sign(text)
    body = {"message": text, "signature": signature, "cookie": False, **terms}
    return client("POST", "/v1/login", body, **headers)


def next_message(socket: ClientConnection) -> Any:
    while (message := json.loads(socket.recv(30)))["type"] == "heartbeat":
        pass
    return message


@contextmanager
def page_stream(url: str, origin: str = APP) -> Iterator[tuple[ClientConnection, str]]:
    """Open a stream as a page does, and give its challenge."""
    address = url.replace("http", "ws") + "/v1/stream?login=true"
    headers = {"Origin": origin, "X-Country": "NZ"}
    with connect(address, additional_headers=headers, proxy=None, max_queue=None) as socket:
        yield socket, next_message(socket)["challenge"]


def login_message(bot: Browser, challenge: str) -> str:
    assert bot.key is not None
    signature = hmac.digest(bot.key[1].encode(), f"login {challenge}".encode(), "sha256")
    return json.dumps({"op": "login", "key": bot.key[0], "signature": signature.hex()})


def test_page_logs_in_by_a_message_follows_its_account_and_ends_with_its_key(
    bot: Browser, order: dict[str, Any]
) -> None:
    with page_stream(bot.url) as (socket, challenge):
        socket.send(login_message(bot, challenge))
        assert next_message(socket) == {"type": "logged_in"}
        socket.send(json.dumps({"op": "subscribe", "channel": "account"}))
        assert next_message(socket)["type"] == "snapshot"
        socket.send(json.dumps({"op": "unsubscribe", "channel": "account"}))
        assert OrderStream(socket)("place", order=order)["status"] == "accepted"
        assert revoke_itself(bot) == 200
        assert closing_of(socket) == (1008, "key_invalid")
    with page_stream(bot.url) as (socket, challenge):
        socket.send(login_message(bot, challenge))
        assert closing_of(socket) == (1008, "key_invalid")


def test_replayed_login_message_is_refused_by_every_process(bot: Browser, venue: Venue) -> None:
    with page_stream(bot.url) as (socket, challenge):
        socket.send(message := login_message(bot, challenge))
        assert next_message(socket) == {"type": "logged_in"}
    for url in (bot.url, venue.url):
        with page_stream(url, url) as (socket, _):
            socket.send(message)
            socket.send(json.dumps({"op": "cancel_all", "id": 1}))
            assert closing_of(socket) == (1008, "signature_invalid")


def test_login_message_comes_first_and_gives_only_the_rights_of_its_key(
    owner: Browser, url: str, order: dict[str, Any]
) -> None:
    with page_stream(url) as (socket, _):
        socket.send(json.dumps({"op": "subscribe", "channel": "account"}))
        assert closing_of(socket) == (1008, "login_required")
    with page_stream(url) as (socket, challenge):
        socket.send(login_message(new_program(owner, scopes=["read"]), challenge))
        assert OrderStream(socket)("place", order=order)["code"] == "scope_missing"
    with page_stream(url) as (socket, challenge):
        socket.send(login_message(new_program(owner, networks=["10.0.0.0/8"]), challenge))
        assert closing_of(socket) == (1008, "address_not_allowed")


def test_page_of_another_origin_gets_no_stream_no_login_and_no_answer(bot: Browser) -> None:
    with pytest.raises(InvalidStatus, match="403"), page_stream(bot.url, STRANGER):
        pass
    assert log_in(bot.url, {"Origin": STRANGER}).json["code"] == "origin_not_allowed"
    asked = {"Access_Control_Request_Method": "POST", "Access_Control_Request_Headers": "x-api-key"}
    for origin, allowed in ((APP, APP), (STRANGER, None)):
        headers = Browser(bot.url)("OPTIONS", "/v1/orders", Origin=origin, **asked).headers
        assert headers.get("access-control-allow-origin") == allowed
        assert "access-control-allow-credentials" not in headers


def test_allowed_origin_never_gets_or_uses_a_cookie(owner: Browser, url: str) -> None:
    assert log_in(url, {"Origin": APP}, cookie=True).json["code"] == "origin_not_allowed"
    assert at(url, owner)("POST", "/v1/logout", Origin=APP).json["code"] == "origin_not_allowed"
    with order_stream(at(url, owner), Origin=APP) as stream:
        stream.socket.send(json.dumps({"op": "subscribe", "channel": "account"}))
        assert next_message(stream.socket)["code"] == "origin_not_allowed"

    client, wallet = Browser(url), Wallet(secrets.token_bytes(32))
    asked = client("POST", "/v1/login/challenge", {"address": wallet.address}, Origin=APP).json
    assert asked["message"].startswith("app.example wants you")
    signed = {"message": asked["message"], "signature": wallet.sign(asked["message"])}
    assert client("POST", "/v1/login", signed).json["field"] == "message"


def test_token_is_a_login_and_only_backends_sign_typed_data(venue: Venue, url: str) -> None:
    for headers in ({}, {"Origin": APP}):  # A phishing site's server can name any origin.
        assert log_in(url, headers, signed="typed_data").json["field"] == "signed"
    for headers, terms in (({"Origin": APP}, {}), (user(), {"signed": "typed_data"})):
        answer = log_in(url, headers, venue.wallet(), **terms)
        assert "set-cookie" not in answer.headers
        login = {"X-Login-Token": answer.json["token"], "X-CSRF-Token": answer.json["csrf_token"]}
        assert Browser(url)("POST", "/v1/api-keys", {}, **login, **headers).status == 200
        assert Browser(url)("POST", "/v1/logout", **login, **headers).status == 200
        assert Browser(url)("GET", "/v1/balances", **login).status == 401


@pytest.mark.parametrize(
    ("headers", "code"),
    [
        (user(), "ok"),
        ({**user(), "X-Country": "US"}, "ok"),  # That is where the backend is.
        ({**user(country="us"), "X-Country": "NZ"}, "country_blocked"),
        ({**user(country="CA"), "X-User-Region": "ON"}, "country_blocked"),
        (user("192.0.2.9"), "network_blocked"),
        ({"X-Backend-Token": SHOP, "X-Country": "NZ"}, "country_unknown"),
        ({"X-Backend-Token": SHOP, "X-User-Country": "NZ"}, "user_address_invalid"),
        (user("198.51.100.1, 198.51.100.2"), "user_address_invalid"),
        ({"X-User-Country": "NZ", "X-Country": "US"}, "backend_invalid"),
        ({"X-User-IP": "198.51.100.1"}, "backend_invalid"),
        (user(token=hash_of(SHOP.encode())), "backend_invalid"),
    ],
)
def test_only_a_backend_says_where_its_user_is(
    bot: Browser, order: dict[str, Any], headers: dict[str, str], code: str
) -> None:
    assert Browser(bot.url)("GET", "/v1/access", **headers).json["code"] == code
    assert bot("POST", "/v1/orders", order, **headers).json.get("code", "ok") == code
    if code.endswith("_invalid"):
        with pytest.raises(InvalidStatus, match=r"40[01]"), order_stream(bot, None, **headers):
            pass
    else:
        with order_stream(bot, None, **headers) as stream:
            assert stream("place", order=order).get("code", "ok") == code


def test_each_user_has_the_quota_of_an_address_and_their_backend_a_larger_one(url: str) -> None:
    def logins(count: int, headers: dict[str, str]) -> list[int]:
        return [log_in(url, headers).status for _ in range(count)]

    assert logins(ROWS + 1, user("203.0.113.1", token=KIOSK)) == [200] * ROWS + [429]
    assert logins(ROWS + 1, {"X-Backend-Token": KIOSK}) == [200] * (ROWS + 1)
    assert logins(ROWS, user("203.0.113.2", token=KIOSK)) == [200] * (ROWS - 1) + [429]
    assert logins(1, user("203.0.113.2")) == [200]
    metrics = Browser(url)("GET", "/metrics").content.decode()
    assert f'backend_requests_total{{backend="kiosk"}} {2 * (3 * ROWS + 2)}' in metrics


@pytest.mark.parametrize(
    ("web", "access", "mistake"),
    [
        ("", 'unknown_country = "allow"', "needs `country_header`"),
        (f'cors_origins = ["{APP}"]', "", "needs `country_header`"),
        ("", 'country_header = "X-User-Country"', "is a header of backends"),
    ],
)
def test_country_block_that_would_misjudge_users_is_refused(
    web: str, access: str, mistake: str
) -> None:
    text = (
        f'kind = "play"\n[web]\nbackends.shop = "{hash_of(SHOP.encode())}"\n{web}\n'
        f'[access]\nblocked_countries = ["US"]\n{access}'
    )
    with pytest.raises(DeploymentError, match=mistake):
        parse_exchange(text, "exchange.toml", is_local=True)


def test_backend_goes_from_the_command_to_the_settings_and_out_again(tmp_path: Path) -> None:
    words = ["backend", "shop", "--token-file", str(file := tmp_path / "shop.token")]
    printed = CliRunner().invoke(command, words).output
    token = file.read_text().strip()
    assert (file.stat().st_mode & 0o777, token in printed) == (0o600, False)
    assert CliRunner().invoke(command, words).output == printed

    text = 'kind = "play"\n' + printed.partition("\n")[2] + '[access]\nblocked_countries = ["US"]\n'
    exchange = parse_exchange(text, "exchange.toml", is_local=True)
    assert parse_exchange(exchange_text(exchange), "exchange.toml", is_local=True) == exchange
    common = {"nodes": ["127.0.0.1:1"], "key": "k", "server_key": "s", "database": "d"}
    values, settings = common | web_values(exchange, tmp_path), tmp_path / "web.toml"
    write_web_file(settings, {}, values)
    assert load_settings(settings).backends == {"shop": hash_of(token.encode())}
    write_web_file(settings, values, common)
    assert load_settings(settings).backends == {}

    with pytest.raises(DeploymentError, match="never the token itself") as raised:
        parse_exchange(
            f'kind = "play"\n[web]\nbackends.shop = "{token}"', "exchange.toml", is_local=True
        )
    assert token not in str(raised.value)
