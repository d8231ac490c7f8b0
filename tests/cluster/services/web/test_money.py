"""Deposits and withdrawals through the web API. Both need the wallet's signature."""

import json
import secrets
from typing import Any

import pytest
from nacl.signing import SigningKey

from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.venue_kinds import on_trial

pytestmark = pytest.mark.integration


class TestWallet:
    """The wallet that a development chain's server offers."""

    __test__ = False

    def __init__(self, browser: Browser) -> None:
        """Create a funded test wallet and log in."""
        self._browser = browser
        self._name = secrets.token_hex(16)
        (self.address,) = self("eth_requestAccounts")
        text = browser("POST", "/v1/login/challenge", {"address": self.address}).json["message"]
        signature = self("personal_sign", "0x" + text.encode().hex(), self.address)
        entered = browser("POST", "/v1/login", {"message": text, "signature": signature})
        browser.cookie = entered.headers["set-cookie"].partition(";")[0]
        browser.token = entered.json["csrf_token"]

    def __call__(self, method: str, *params: object) -> Any:
        """Call a wallet method, as a page does."""
        asked = {"wallet": self._name, "method": method, "params": params}
        answer = self._browser("POST", "/v1/test-wallet", asked)
        assert answer.status == 200, answer
        return answer.json["result"]

    def send(self, transactions: list[dict[str, str]]) -> None:
        """Send transactions one by one, waiting for each to be mined."""
        for one in transactions:
            sent = self("eth_sendTransaction", {"to": one["to"], "data": one["data"]})
            wait_until(lambda sent=sent: self("eth_getTransactionReceipt", sent) is not None)  # type: ignore[misc]
            assert self("eth_getTransactionReceipt", sent)["status"] == "0x1", one["what"]


@on_trial  # Withdrawal keys end with signed commands.
def test_new_wallet_deposits_and_withdraws_with_a_registered_key(venue: Venue) -> None:
    alice = Browser(venue.url)
    wallet = TestWallet(alice)
    assert alice("GET", "/v1/balances").json["code"] == "account_missing"
    wallet.send(alice("POST", "/v1/deposits/prepare", {"amount": "500"}).json["transactions"])
    wait_until(lambda: alice("GET", "/v1/session").json["account"] is not None)
    wait_until(lambda: alice("GET", "/v1/balances").json["cash"] == "500")

    key = SigningKey.generate()
    public = bytes(key.verify_key).hex()
    wanted = {"amount": "50", "public_key": public}
    assert sign_withdrawal(alice, key, wanted).json["code"] == "signature_invalid"
    prepared = alice("POST", "/v1/withdrawal-keys/prepare", {"public_key": public}).json
    signed = wallet("eth_signTypedData_v4", wallet.address, json.dumps(prepared["typed_data"]))
    body = {"registration": prepared["registration"], "signature": signed}
    assert alice("POST", "/v1/withdrawal-keys", body).json["status"] == "accepted"
    assert alice("GET", "/v1/withdrawal-keys").json["data"][0]["public_key"] == public
    assert sign_withdrawal(alice, SigningKey.generate(), wanted).status == 401
    assert alice("GET", "/v1/withdrawal-terms").json == {"minimum": "1", "fee": "0", "per_day": 24}
    small = sign_withdrawal(alice, key, wanted | {"amount": "0.5"}).json
    assert small["code"] == "withdrawal_too_small"
    assert small["message"].endswith("1 USDC or more")
    assert sign_withdrawal(alice, key, wanted).json["status"] == "accepted"
    assert alice("GET", "/v1/balances").json["cash"] == "450"

    def state() -> Any:
        (one,) = alice("GET", "/v1/withdrawals").json["data"]
        assert one["amount"] == "50"
        return one

    wait_until(lambda: state()["state"] == "queued", 120)
    early = alice("POST", f"/v1/withdrawals/{state()['id']}/claim")
    assert early.json["code"] == "not_payable_yet"


def sign_withdrawal(browser: Browser, key: SigningKey, wanted: dict[str, str]) -> Any:
    """Withdraw with a key that the browser has."""
    prepared = browser("POST", "/v1/withdrawals/prepare", wanted).json
    signature = key.sign(bytes.fromhex(prepared["challenge"])).signature.hex()
    return browser("POST", "/v1/withdrawals", {"id": prepared["id"], "signature": signature})


def test_development_wallet_sends_transactions_in_a_row_up_to_its_ether(venue: Venue) -> None:
    wallet = TestWallet(Browser(venue.url))
    payment = {"to": "0x" + secrets.token_hex(20), "value": "0x5"}

    sent = {wallet("eth_sendTransaction", payment) for _ in range(3)}

    assert (len(sent), wallet("eth_getBalance", payment["to"], "latest")) == (3, "0xf")
    asked = {"wallet": secrets.token_hex(16), "method": "eth_sendTransaction", "params": [payment]}
    answer = venue.reader("POST", "/v1/test-wallet", asked)
    assert (answer.status, "has 0.0" in answer.json["message"]) == (422, True)
    asked["params"] = [{**payment, "data": None}]
    assert venue.reader("POST", "/v1/test-wallet", asked).json["code"] == "field_invalid"


def test_development_wallet_refuses_unknown_methods_and_invalid_parameters(venue: Venue) -> None:
    assert venue.reader("GET", "/v1/status").json["test_wallet"]
    for method, code in (
        ("evm_mine", "method_unknown"),
        ("personal_sign", "field_invalid"),
        ("eth_sendTransaction", "field_invalid"),
    ):
        asked = {"wallet": "0" * 32, "method": method, "params": []}
        assert venue.reader("POST", "/v1/test-wallet", asked).json["code"] == code
