"""Wallets that are contracts (ERC-1271), on the development chain."""

import asyncio
from typing import Any

from eth_account import Account

from quorumbook.cluster.settlement.embedded import bound_vault, deposit
from quorumbook.cluster.web.settings import ChainSettings
from quorumbook.cluster.web.venue.chain import Chain
from quorumbook.contracts.addresses import checksummed
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.web.conftest import Venue
from tests.support.terminal import settle
from tests.support.web.browser import Browser, Wallet

DEPLOYER = 9
"""The development account that pays for the contract: no part of an exchange uses it."""
_COPY = "60{size:02x}80600b6000396000f3"
"""Creates a contract with the code behind it."""
_CODE = (
    "600435600052"  # the digest
    "60a43560001a602052"  # v
    "606435604052"  # r
    "608435606052"  # s
    "60206000608060006001"  # ecrecover: of the four words, to the first
    "5afa50"
    "600051"
    "73{owner}14"
    "631626ba7e60e01b02"  # what ERC-1271 wants to hear, or 0
    "60005260206000f3"
)
"""`isValidSignature(bytes32,bytes)` of a wallet that one key controls."""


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
        payer = Account.from_key(development_keys()[DEPLOYER])
        terms = {
            "chainId": int(self("eth_chainId"), 16),
            "nonce": int(self("eth_getTransactionCount", payer.address, "pending"), 16),
            "data": "0x" + _COPY.format(size=len(code) // 2) + code,
            "value": 0,
            "gas": 200_000,
            "gasPrice": 2 * int(self("eth_gasPrice"), 16),
        }
        raw = payer.sign_transaction(terms).raw_transaction
        sent = self("eth_sendRawTransaction", "0x" + bytes(raw).hex())
        settle(lambda: self("eth_getTransactionReceipt", sent) is not None)
        return bytes.fromhex(self("eth_getTransactionReceipt", sent)["contractAddress"][2:])


def test_a_contract_s_owner_logs_in_and_trades(venue: Venue) -> None:
    """The contract decides whose signature is its own."""
    owner, stranger = Wallet(b"\7" * 32), Wallet(b"\x08" * 32)
    contract = Node(venue).deploy(_CODE.format(owner=owner.address[2:].lower()))
    deposit(venue.terminal.data, [contract], 1_000_000_000)
    browser, address = Browser(venue.url), checksummed(contract)
    text = browser("POST", "/v1/login/challenge", {"address": address}).json["message"]
    forged = browser("POST", "/v1/login", {"message": text, "signature": stranger.sign(text)})
    assert forged.json["code"] == "signature_invalid"

    owner.address = address  # It signs for the contract.
    assert browser.log_in(owner)["address"] == address.lower()
    assert browser("GET", "/v1/balances").json["cash"] == "1000"
    order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}
    assert browser("POST", "/v1/orders", order).json["status"] == "accepted"
    assert browser("DELETE", "/v1/orders").status == 200
