"""The Forkast-compatible API: only orders signed by the wallet run, and each runs once."""

import time
from contextlib import closing
from decimal import Decimal
from typing import Any

import msgspec
import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.users.login.exchange_orders import ExchangeOrder, OrderDomain
from quorumbook.cluster.services.web.users.login.tables import LOGINS, remove_old_logins
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet

pytestmark = pytest.mark.integration

ZERO = "0x" + "00" * 20


class Program:
    """Sends what Forkast's client sends."""

    def __init__(self, venue: Venue) -> None:
        """Log in with a new wallet."""
        self.wallet = venue.wallet()
        self.browser = Browser(venue.url)
        text = f"Log in to {venue.url}"
        self.login = {
            "address": self.wallet.address,
            "message": text,
            "signature": self.wallet.sign(text),
        }
        self.token = self("POST", "auth", self.login).json["accessToken"]
        vault = self.browser("GET", "/v1/status").json["vault"]
        self.domain = OrderDomain(
            "CTF Exchange", vault["chain_id"], bytes.fromhex(vault["address"][2:])
        )

    def __call__(self, method: str, path: str, body: object = None) -> Answer:
        """Send a request."""
        token = {"Authorization": f"Bearer {self.token}"} if hasattr(self, "token") else {}
        return self.browser(method, f"/forkast/v1/{path}", body, **token)

    def order(
        self,
        market: int,
        by: Wallet | None = None,
        expiration: int = 0,
        *,
        price: str = "0.62",
        amount: str = "10.00",
        side: int = 0,
    ) -> dict[str, Any]:
        """Return a signed order for YES. Side 0 buys."""
        wallet = bytes.fromhex(self.wallet.address[2:])
        money, shares = (int(Decimal(one) * Decimal(amount) * 10**6) for one in (price, "1"))
        amounts = (shares, money) if side else (money, shares)
        fields = (time.time_ns() >> 11, wallet, wallet, bytes(20), 2 * market + 1, *amounts)
        order = ExchangeOrder(*fields, expiration, 0, 0, side, 3)
        signature = (by or self.wallet).sign_digest(order.digest(self.domain))
        return {
            "marketId": market,
            "outcomeType": 1,
            "type": 1,
            "price": price,
            "amount": amount,
            "order": {
                "salt": str(order.salt),
                "maker": self.wallet.address,
                "signer": self.wallet.address,
                "taker": ZERO,
                "tokenId": str(order.token_id),
                "makerAmount": str(order.maker_amount),
                "takerAmount": str(order.taker_amount),
                "expiration": str(order.expiration),
                "nonce": "0",
                "feeRateBps": "0",
                "side": order.side,
                "signatureType": order.signature_type,
                "signature": signature,
            },
        }


@pytest.fixture(scope="module")
def program(venue: Venue) -> Program:
    """Return a program that is logged in."""
    return Program(venue)


def test_resent_signed_order_runs_once_even_after_it_is_cancelled(
    venue: Venue, program: Program
) -> None:
    market = venue.open_market("Signed")
    order = program.order(market)
    first = program("POST", "order/place/v2", order).json["data"]
    assert program("POST", "order/place/v2", order).json["data"] == {**first, "repeated": True}
    listed = program("GET", f"order?outcomeId={2 * market + 1}").json["data"]["data"]
    assert [(one["orders_id"], one["orders_remaining_amount"]) for one in listed] == [
        (int(first["id"]), "10")
    ]
    other = program("GET", f"order?outcomeId={2 * market + 1}&address={ZERO}")
    assert other.json["field"] == "address"
    assert program("POST", f"order/cancel-order/{first['id']}", {}).status == 200
    assert program("POST", "order/place/v2", order).json["data"] == {**first, "repeated": True}
    assert program("GET", f"order?outcomeId={2 * market + 1}").json["data"]["data"] == []


def test_order_that_differs_from_its_signed_terms_is_rejected(
    venue: Venue, program: Program
) -> None:
    order, stranger = program.order(venue.market), Wallet(b"\1" * 32)
    own = order["order"]
    for body, field in (
        (program.order(venue.market, stranger), "order.signature"),
        ({**order, "order": {**own, "salt": "1"}}, "order.signature"),
        ({**order, "order": {**own, "salt": 1 << 300}}, "order.salt"),
        ({**order, "price": "0.63"}, "price"),
        ({**order, "amount": "11"}, "price"),
        ({**order, "marketId": venue.market + 1}, "marketId"),
        ({**order, "outcomeType": 0}, "marketId"),
        ({**order, "order": {**own, "maker": stranger.address}}, "order.maker"),
        ({**order, "order": {**own, "taker": stranger.address}}, "order.taker"),
        (program.order(venue.market, expiration=1_000_000_000), "order.expiration"),
        ({**order, "type": 5}, "type"),
        ({**order, "side": 1}, "side"),
        ({**order, "tokenId": "1"}, "tokenId"),
        ({**order, "expiredAt": 4_102_444_800_000}, "expiredAt"),
        ({**order, "maxMatchedTimes": 1}, "maxMatchedTimes"),
    ):
        answer = program("POST", "order/place/v2", body)
        assert (answer.status, answer.json["field"]) == (422, field), answer


def test_unsupported_filter_in_a_cancel_or_query_is_refused(venue: Venue, program: Program) -> None:
    market = venue.open_market("Filtered")
    order = program.order(market)
    assert program("POST", "order/place/v2", {**order, "postOnly": True}).status == 422
    assert program("POST", "order/place/v2", order).status == 200
    cancel, yes = f"order/cancel-order/market/all?marketId={market}", 2 * market + 1
    for method, path, body, status in (
        ("POST", f"{cancel}&side=1", {}, 400),
        ("POST", cancel, {"outcomeId": yes - 1}, 400),
        ("POST", f"order/cancel-order/{yes}/all?side=1", {}, 400),
        ("GET", f"order?outcomeId={yes}&side=1", None, 400),
        ("GET", "markets?categoryId=1", None, 400),
        ("GET", "positions?sortBy=name", None, 422),
        ("GET", f"markets/get-by-slug/fed-rate-cut-{venue.event}", None, 404),
    ):
        assert program(method, path, body).status == status, path
    assert program("POST", cancel, {}).json == {"cancelled": 1}


def test_positions_are_sorted_by_their_value(venue: Venue) -> None:
    program, other = Program(venue), venue.trader()
    markets = [venue.open_market(f"Sorted {one}") for one in "abc"]
    for market, shares in zip(markets, ("2", "3", "1"), strict=True):
        program("POST", "order/place/v2", program.order(market))
        order = {
            "market": market,
            "side": "buy",
            "outcome": "no",
            "price": "0.38",
            "shares": shares,
        }
        assert other("POST", "/v1/orders", order).status == 200

    def amounts(direction: str) -> str:
        found = program("GET", f"positions?sortBy=current&sortDirection={direction}").json["data"]
        return "".join(one["amount"] for one in found)

    wait_until(lambda: (amounts("DESC"), amounts("ASC")) == ("321", "123"))


def test_login_for_another_server_and_forged_tokens_are_refused(program: Program) -> None:
    greeting = "Welcome to Forkast!"
    signed = {**program.login, "message": greeting, "signature": program.wallet.sign(greeting)}
    assert program("POST", "auth", signed).json["code"] == "message_invalid"
    forged = {**program.login, "address": Wallet(b"\1" * 32).address}
    assert program("POST", "auth", forged).json["code"] == "signature_invalid"
    for token in ("", "a.b.c", program.token[:-2], program.token.replace(".", ".e", 1)):
        answer = program.browser("GET", "/forkast/v1/balance", Authorization=f"Bearer {token}")
        assert (answer.status, answer.json["code"]) == (401, "token_invalid")
    assert program("GET", "balance").json["balanceCGPC"] == "1000"


def test_public_server_drops_localhost_from_its_login_origins() -> None:
    """A login signed for localhost would be valid at every exchange."""
    settings = WebSettings(("127.0.0.1:7001",), "broker.key", "server.key", "history.db")
    assert "http://127.0.0.1:7500" in settings.public_origins
    public = msgspec.structs.replace(settings, urls=("https://Trade.example/",))
    assert public.public_origins == {"https://trade.example"}


@pytest.mark.parametrize("by", ["owner", "operator"])
def test_revoked_login_stays_revoked_and_a_new_text_works(venue: Venue, by: str) -> None:
    program, owner = Program(venue), Browser(venue.url)
    owner.log_in(program.wallet)
    assert program("GET", "balance").status == 200

    if by == "owner":
        assert owner("DELETE", "/v1/forkast-login").status == 200
    else:
        venue.terminal("web", "revoke", "--account", program.wallet.address)

    wait_until(lambda: program("GET", "balance").status == 401)
    database = open_database(history_address(venue.terminal.data))
    with closing(database), database.transaction() as transaction:
        address = bytes.fromhex(program.wallet.address[2:])
        transaction.execute(
            "UPDATE web_logins SET ended_at = 1, expires_at = 0 WHERE address = ?", [address]
        )
        remove_old_logins(transaction, time.time_ns() // 10**6, 10_000)
        assert len(LOGINS.select(transaction, "address = ?", [address])) == 1  # Not the browser's.
    assert program("POST", "auth", program.login).status == 401
    text = f"Log in to {venue.url} #2"
    login = program.login | {"message": text, "signature": program.wallet.sign(text)}
    program.token = program("POST", "auth", login).json["accessToken"]
    assert program("GET", "balance").status == 200
