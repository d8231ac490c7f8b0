"""Wallets that are contracts (ERC-1271, ERC-6492), on the development chain."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from eth_abi.abi import encode
from eth_account import Account

from quorumbook.cluster.services.settlement.bound_vault import bound_vault, deposit
from quorumbook.cluster.services.web.exchange.venue.chain import Chain
from quorumbook.cluster.services.web.settings.web_settings import ChainSettings
from quorumbook.contracts.addresses import checksummed
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.wallet.keccak import keccak
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet

pytestmark = pytest.mark.integration

DEPLOYER = 9
"""The development account that pays for the contract: no part of an exchange uses it."""
_COPY = "60{size:02x}80600b6000396000f3"
"""Creates a contract whose code follows this prefix."""
_CODE = (
    "600435600052"  # the digest
    "60a43560001a602052"  # v
    "606435604052"  # r
    "608435606052"  # s
    "60206000608060006001"  # ecrecover: of the four words, to the first
    "5afa50"
    "600051"
    "73{owner}14"
    "631626ba7e60e01b02"  # the ERC-1271 magic value, or 0
    "60005260206000f3"
)
"""`isValidSignature(bytes32,bytes)` of a wallet that one key controls."""
_FORWARDER = "601436038060145f375f5f825f5f5f3560601c5af100"
"""Calls the address in the first 20 bytes of its input with the rest."""
_FACTORY = "365f5f375f365f5ff500"
"""Creates a contract from its input with CREATE2 and the salt 0."""
_NO_WALLETS = {
    "echoes its input": "365f5f37365ff3",
    "echoes the selector": "5f3560e01c60e01b5f5260205ff3",
    "returns four bytes": "631626ba7e60e01b5f5260045ff3",
    "reverts with the right answer": "631626ba7e60e01b5f5260205ffd",
    "uses all gas": "fe",
}


class Node:
    """The development chain."""

    def __init__(self, venue: Venue) -> None:
        """Connect to the chain of an exchange."""
        vault = bound_vault(venue.terminal.data)
        assert vault is not None
        self._chain = Chain(ChainSettings(vault.url, is_development=True))

    def __call__(self, method: str, *parameters: object) -> Any:
        """Return the result of a call."""
        return asyncio.run(self._chain.ask(method, *parameters))

    def deploy(self, code: str) -> bytes:
        """Return the address of a new contract."""
        receipt = self.send({"data": "0x" + _COPY.format(size=len(code) // 2) + code})
        return bytes.fromhex(receipt["contractAddress"][2:])

    def send(self, call: dict[str, str]) -> Any:
        """Send a transaction and return its receipt."""
        payer = Account.from_key(development_keys()[DEPLOYER])
        terms = {
            "chainId": int(self("eth_chainId"), 16),
            "nonce": int(self("eth_getTransactionCount", payer.address, "pending"), 16),
            **call,
            "value": 0,
            "gas": 200_000,
            "gasPrice": 2 * int(self("eth_gasPrice"), 16),
        }
        raw = payer.sign_transaction(terms).raw_transaction
        sent = self("eth_sendRawTransaction", "0x" + bytes(raw).hex())
        wait_until(lambda: self("eth_getTransactionReceipt", sent) is not None)
        return self("eth_getTransactionReceipt", sent)


def test_contract_wallet_owner_logs_in_and_trades(venue: Venue) -> None:
    owner, stranger = Wallet(b"\7" * 32), Wallet(b"\x08" * 32)
    contract = Node(venue).deploy(_CODE.format(owner=owner.address[2:].lower()))
    deposit(venue.terminal.data, [contract], 1_000_000_000)
    browser, address = Browser(venue.url), checksummed(contract)
    text = browser("POST", "/v1/login/challenge", {"address": address}).json["message"]
    forged = browser("POST", "/v1/login", {"message": text, "signature": stranger.sign(text)})
    assert forged.json["code"] == "signature_invalid"

    owner.address = address  # It signs for the contract.
    session = browser.log_in(owner)
    assert (session["address"], session["signed_by_code"]) == (address.lower(), True)
    assert not Browser(venue.url).log_in(stranger)["signed_by_code"]
    wait_until(lambda: browser("GET", "/v1/balances").json.get("cash") == "1000")
    order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}
    assert browser("POST", "/v1/orders", order).json["status"] == "accepted"
    assert browser("DELETE", "/v1/orders").status == 200

    key = {"public_key": "ab" * 32}
    prepared = browser("POST", "/v1/withdrawal-keys/prepare", key).json
    signed = Account.sign_typed_data(b"\7" * 32, full_message=prepared["typed_data"])
    body = {"registration": prepared["registration"], "signature": signed.signature.hex()}
    refusal = browser("POST", "/v1/withdrawal-keys", body).json
    assert refusal["code"] == "contract_wallet_unsupported"
    assert "requestExit" in refusal["message"]


def test_contract_wallet_approves_through_the_chain_and_withdraws(venue: Venue) -> None:
    node, owner = Node(venue), Wallet(b"\x0b" * 32)
    # Input that begins with 0x1626 is a signature to check. Anything else is passed on.
    signer = _CODE.format(owner=owner.address[2:].lower())
    choice = f"5f3560f01c61162614 60{12 + len(_FORWARDER) // 2:02x} 57".replace(" ", "")
    contract = node.deploy(f"{choice}{_FORWARDER}5b{signer}")
    deposit(venue.terminal.data, [contract], 1_000_000_000)
    owner.address = checksummed(contract)
    browser = venue.await_account(owner)
    prepared = browser("POST", "/v1/approvals/prepare", {"budget": "500"}).json
    body, call = {"approval": prepared["approval"]}, prepared["transaction"]
    assert browser("POST", "/v1/approvals", body).json["code"] == "approval_not_on_chain"
    node.send({"to": owner.address, "data": call["to"] + call["data"][2:]})
    wait_until(lambda: browser("POST", "/v1/approvals", body).status == 200)
    assert browser("POST", "/v1/withdrawals", {"amount": "5"}).json["status"] == "accepted"


def try_login(venue: Venue, address: bytes, sign: Callable[[str], str]) -> Answer:
    """Log in with the signature that `sign` returns for the challenge; return the response."""
    browser = Browser(venue.url)
    text = browser("POST", "/v1/login/challenge", {"address": checksummed(address)}).json["message"]
    return browser("POST", "/v1/login", {"message": text, "signature": sign(text)})


def test_wallet_logs_in_before_and_after_it_is_deployed(venue: Venue) -> None:
    node, owner, stranger = Node(venue), Wallet(b"\x09" * 32), Wallet(b"\x0a" * 32)
    factory = node.deploy(_FACTORY)

    def creation(key: Wallet) -> bytes:
        code = _CODE.format(owner=key.address[2:].lower())
        return bytes.fromhex(_COPY.format(size=len(code) // 2) + code)

    address = keccak(b"\xff" + factory + bytes(32) + keccak(creation(owner)))[12:]

    def log_in(signer: Wallet, created_for: Wallet) -> int:
        def sign(text: str) -> str:
            parts = (factory, creation(created_for), bytes.fromhex(signer.sign(text)[2:]))
            return "0x" + encode(("address", "bytes", "bytes"), parts).hex() + "6492" * 16

        return try_login(venue, address, sign).status

    assert try_login(venue, address, owner.sign).status == 401
    assert log_in(stranger, owner) == log_in(stranger, stranger) == 401
    assert log_in(owner, owner) == 200
    assert node("eth_getCode", "0x" + address.hex(), "latest") == "0x"

    node.send({"to": checksummed(factory), "data": "0x" + creation(owner).hex()})
    assert log_in(owner, owner) == try_login(venue, address, owner.sign).status == 200
    assert log_in(stranger, stranger) == 401


@pytest.mark.parametrize(
    "signature", ["0x", "0x00", "0x" + "6492" * 16, "0x" + "ff" * 96 + "6492" * 16]
)
def test_precompiles_cannot_log_in(venue: Venue, signature: str) -> None:
    for number in (0, 2, 4, 5):
        answer = try_login(venue, number.to_bytes(20, "big"), lambda _: signature)
        assert answer.json["code"] == "signature_invalid", number


@pytest.mark.parametrize("behaviour", _NO_WALLETS)
def test_contract_that_is_not_a_wallet_cannot_log_in(venue: Venue, behaviour: str) -> None:
    contract = Node(venue).deploy(_NO_WALLETS[behaviour])
    assert try_login(venue, contract, lambda _: "0x00").json["code"] == "signature_invalid"
