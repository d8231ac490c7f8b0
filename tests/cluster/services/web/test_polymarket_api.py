"""Polymarket's API without its clients: logins, orders that run once, and both channels."""

import hmac
import json
import time
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal
from typing import Any

import pytest
from websockets.sync.client import ClientConnection, connect

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    condition_text,
    order_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import AMOY, login_digest
from quorumbook.cluster.services.web.users.login.exchange_orders import ExchangeOrder, OrderDomain
from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_api import another_process
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet, approve
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration

DOMAIN = OrderDomain(
    "Polymarket CTF Exchange", AMOY, bytes.fromhex("dFE02Eb6733538f8Ea35D585af8DE5958AD99E40")
)

HOLDER = (("API_KEY", "apiKey"), ("PASSPHRASE", "passphrase"))


class Program:
    """Sends what py-clob-client sends."""

    def __init__(
        self, venue: Venue, wallet: Wallet | None = None, *, nonce: int = 0, url: str = ""
    ) -> None:
        """Log in with a wallet, by default a new one. Each nonce has its own key."""
        self.browser = Browser(url or venue.url)
        self.nonce = nonce
        self.wallet = wallet or venue.wallet()
        self.owner = bytes.fromhex(self.wallet.address[2:])
        self.credentials = self.log_in().json

    def log_in(self, seconds_ago: int = 0) -> Answer:
        """Ask for credentials."""
        now = str(int(time.time()) - seconds_ago)
        digest = login_digest(self.owner, now, self.nonce, AMOY)
        headers = {
            "POLY_ADDRESS": self.wallet.address,
            "POLY_SIGNATURE": self.wallet.sign_digest(digest),
            "POLY_TIMESTAMP": now,
            "POLY_NONCE": str(self.nonce),
        }
        return self.browser.send("POST", "/polymarket/auth/api-key", b"", headers)

    def __call__(self, method: str, path: str, body: object = None, **changes: str) -> Answer:
        """Send a signed request; `changes` replace headers."""
        content = b"" if body is None else json.dumps(body).encode()
        now = str(int(time.time()))
        signed = f"{now}{method}{path.partition('?')[0]}".encode() + content
        secret = urlsafe_b64decode(self.credentials["secret"])
        headers = {
            "POLY_ADDRESS": self.wallet.address,
            "POLY_API_KEY": self.credentials["apiKey"],
            "POLY_PASSPHRASE": self.credentials["passphrase"],
            "POLY_TIMESTAMP": now,
            "POLY_SIGNATURE": urlsafe_b64encode(hmac.digest(secret, signed, "sha256")).decode(),
            "Content-Type": "application/json",
        }
        return self.browser.send(method, f"/polymarket{path}", content, {**headers, **changes})

    def place(self, token: str, price: int, shares: int, side: str = "BUY") -> str:
        """Place an order, and return its ID."""
        answer = self("POST", "/order", self.order(token, price, shares, side)).json
        assert answer.get("success"), answer
        return str(answer["orderID"])

    def order(
        self,
        token: str,
        price: int | Decimal,
        shares: int | Decimal,
        side: str = "BUY",
        expiration: int = 0,
    ) -> dict[str, Any]:
        """Return a signed order for shares at a price in cents."""
        amounts = (int(price * shares * 10_000), int(shares * 1_000_000))
        given, taken = amounts if side == "BUY" else reversed(amounts)
        order = ExchangeOrder(
            salt=time.time_ns(),
            maker=self.owner,
            signer=self.owner,
            taker=bytes(20),
            token_id=int(token),
            maker_amount=given,
            taker_amount=taken,
            expiration=expiration,
            nonce=0,
            fee_rate_bps=0,
            side=int(side == "SELL"),
            signature_type=0,
        )
        fields = {
            "salt": order.salt,
            "maker": self.wallet.address,
            "signer": self.wallet.address,
            "tokenId": token,
            "makerAmount": str(order.maker_amount),
            "takerAmount": str(order.taker_amount),
            "side": side,
            "expiration": str(expiration),
            "signature": self.wallet.sign_digest(order.digest(DOMAIN)),
        }
        return {"order": fields, "owner": self.credentials["apiKey"], "orderType": "GTC"}


@contextmanager
def channel(venue: Venue, name: str, **request: object) -> Iterator[ClientConnection]:
    """Open a channel and subscribe."""
    url = venue.url.replace("http", "ws") + f"/polymarket/ws/{name}"
    with connect(url, proxy=None) as socket:
        socket.send(json.dumps({"type": name, **request}))
        if name == "user":  # PONG confirms the subscription.
            socket.send("PING")
            assert socket.recv(timeout=30) == "PONG"
        yield socket


def tokens(program: Program, market: int) -> list[str]:
    """Wait until the web process lists a market, and return its token IDs."""
    path = f"/markets/{condition_text(market)}"
    wait_until(lambda: program("GET", path).status == 200)
    return [one["token_id"] for one in program("GET", path).json["tokens"]]


def test_resent_order_runs_once_after_web_process_is_killed(venue: Venue) -> None:
    alice, market = Program(venue), venue.open_market("Lost")
    order = alice.order(tokens(alice, market)[0], 62, 10)
    with another_process(venue) as (url, process):
        alice.browser.url = url
        first = alice("POST", "/order", order).json
        process.kill()
    alice.browser.url = venue.url
    assert first["success"]
    assert alice("POST", "/order", order).json == {**first, "repeated": True}
    assert alice("POST", "/order", order).json == {**first, "repeated": True}
    assert [one["id"] for one in alice("GET", "/data/orders").json["data"]] == [first["orderID"]]


def test_resting_order_is_still_reported_during_a_halt(venue: Venue) -> None:
    """A resend returns the original response, and a cancel fails with the halt as its reason."""
    alice, market = Program(venue), venue.open_market("Halted")
    order = alice.order(tokens(alice, market)[0], 62, 10)
    with another_process(venue) as (url, _):
        alice.browser.url = url
        first = alice("POST", "/order", order).json
    alice.browser.url = venue.url
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        operator.admin.pause(PauseScope.MARKET, PauseLevel.HALTED, market)
        try:
            assert alice("POST", "/order", order).json == {**first, "repeated": True}
            refused = alice("DELETE", "/order", {"orderID": first["orderID"]}).json
            assert "halted" in refused["not_canceled"][first["orderID"]]
        finally:
            resumed = (PauseScope.MARKET, PauseLevel.NONE, market)
            agree(venue.terminal.data, lambda client: client.admin.pause(*resumed))
    canceled = alice("DELETE", "/order", {"orderID": first["orderID"]}).json
    assert canceled == {"canceled": [first["orderID"]], "not_canceled": {}}


def test_market_and_user_channels_report_an_order_and_its_fill(venue: Venue) -> None:
    """Prices and sides refer to the subscribed token."""
    alice, bob, market = Program(venue), Program(venue), venue.open_market("Heard")
    yes, no = tokens(alice, market)
    with (
        channel(venue, "market", assets_ids=[no]) as public,
        channel(venue, "user", auth=alice.credentials, markets=[]) as private,
    ):
        assert json.loads(public.recv(timeout=30))["event_type"] == "book"
        placed = alice("POST", "/order", alice.order(yes, 62, 10)).json["orderID"]
        changes: dict[str, Any] = {}
        while "0.38" not in changes:
            batch = json.loads(public.recv(timeout=30))["price_changes"]
            changes |= {one["price"]: one for one in batch}
        change = changes["0.38"]
        assert (change["side"], change["size"], change["best_ask"]) == ("SELL", "10", "0.38")
        bob("POST", "/order", bob.order(no, 38, 4))
        messages = [json.loads(public.recv(timeout=30)) for _ in range(2)]
        trade = next(one for one in messages if one["event_type"] == "last_trade_price")
        assert (trade["price"], trade["size"], trade["side"]) == ("0.38", "4", "BUY")
        alice("DELETE", "/cancel-all")
        while (event := json.loads(private.recv(timeout=30))).get("id") != placed:
            continue
        events = [event, *(json.loads(private.recv(timeout=30)) for _ in range(4))]
        assert [(one["type"], one["status"]) for one in events] == [
            ("PLACEMENT", "LIVE"),
            ("TRADE", "MATCHED"),
            ("TRADE", "CONFIRMED"),
            ("UPDATE", "LIVE"),
            ("CANCELLATION", "CANCELED"),
        ]
        assert (events[-1]["original_size"], events[-1]["size_matched"]) == ("10", "4")


def test_unknown_tokens_in_a_large_subscription_do_not_block_valid_ones(venue: Venue) -> None:
    token = tokens(Program(venue), venue.market)[0]
    unknown = [str(int(token) - number) for number in range(10_000, 10_400)]
    with channel(venue, "market", assets_ids=[*unknown, token]) as public:
        messages = [json.loads(public.recv(timeout=30)) for _ in range(401)]
    assert sum(one.get("code") == "not_found" for one in messages) == 400
    assert [one["asset_id"] for one in messages if "event_type" in one] == [token]


def test_forged_orders_and_invalid_credentials_are_refused(venue: Venue) -> None:
    alice, bob = Program(venue), Program(venue)
    yes = tokens(alice, venue.market)[0]
    forged = alice.order(yes, 62, 10)
    forged["order"]["takerAmount"] = "20000000"
    assert "has not signed this order" in alice("POST", "/order", forged).json["error"]
    foreign = {**bob.order(yes, 62, 10), "owner": alice.credentials["apiKey"]}
    assert "another wallet" in alice("POST", "/order", foreign).json["error"]
    for name, value in (("POLY_SIGNATURE", "AAAA"), ("POLY_PASSPHRASE", "x"), ("POLY_API_KEY", "")):
        refused = alice("GET", "/data/orders", **{name: value})
        assert (refused.status, refused.json["error"]) == (401, "Unauthorized/Invalid api key")
    assert alice("GET", "/data/orders", POLY_ADDRESS=bob.wallet.address).status == 401
    assert alice.log_in(seconds_ago=90).json["code"] == "timestamp_invalid"
    assert alice.log_in().json == alice.credentials
    assert alice("GET", "/data/orders").json["data"] == []
    holder = {f"POLY_{one}": alice.credentials[two] for one, two in HOLDER}
    for wallet, status in ((alice.wallet, 200), (bob.wallet, 403)):
        path = f"/polymarket/data-api/positions?user={wallet.address}"
        assert alice.browser.send("GET", path, b"", holder).status == status


def test_polymarket_credentials_are_read_only_in_the_native_api(venue: Venue) -> None:
    """Another exchange could have forwarded the login, but not signed an order."""
    alice = Program(venue)
    alice.browser.key = alice.credentials["apiKey"], alice.credentials["secret"]
    assert alice.browser("GET", "/v1/balances").json["cash"] == "1000"
    assert alice.browser("DELETE", "/v1/orders").json["code"] == "scope_missing"


@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/book?token_id=1", 404),
        ("/book", 400),
        ("/markets?next_cursor=%21", 400),
        ("/markets?next_cursor=MS0y", 400),
        ("/markets/0x1", 404),
        ("/notifications", 404),
        ("/rewards/user?date=2027-01-31", 401),
        ("/gamma/events/999", 404),
        ("/data-api/positions", 401),
        (f"/data/order/{order_text(1)}", 401),
    ],
)
def test_invalid_request_gets_its_reason_in_the_error_field(
    venue: Venue, path: str, status: int
) -> None:
    answer = Browser(venue.url)("GET", f"/polymarket{path}")
    assert answer.status == status
    assert answer.json["error"]


def test_cancel_all_of_a_key_with_a_budget_names_only_its_own_orders(venue: Venue) -> None:
    wallet, owner, market = venue.wallet(), Browser(venue.url), venue.open_market("Shared")
    owner.log_in(wallet)
    slot = approve(owner, wallet, slot="new", budget="10").json["slot"]
    # A login finds its key by this label.
    agent = new_program(owner, slot=slot, label="Polymarket client, nonce 0")
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "5"}
    kept, own = (one("POST", "/v1/orders", order).json["order_id"] for one in (owner, agent))
    answer = Program(venue, wallet)("DELETE", "/cancel-all").json
    assert answer["canceled"] == [order_text(int(own))]
    assert [one["order_id"] for one in owner("GET", "/v1/orders").json["data"]] == [kept]
