"""A strict wallet with its own key, which needs nothing from the exchange's server."""

import json
import secrets
from typing import Any

from eth_account import Account
from web3 import HTTPProvider, Web3

from tests.support.web.browser import Wallet
from tests.support.web.strict_wallet import StrictWallet, WalletError


class WalletApp(StrictWallet):
    """Already uses the exchange's network, and pays its own gas."""

    def __init__(self, chain_url: str) -> None:
        """Make an empty wallet."""
        self._key, self._web3 = Wallet(secrets.token_bytes(32)), Web3(HTTPProvider(chain_url))
        super().__init__(chain_url)
        self.chain = self._web3.eth.chain_id
        self.changes: list[str] = []
        """What the user does to the next transactions: `keep`, `speed up` or `cancel`."""

    def forward(self, method: str, params: list[Any]) -> Any:
        """Sign, or ask the chain."""
        if method == "eth_requestAccounts":
            return [self._key.address]
        if method == "personal_sign":
            return self._key.sign(bytes.fromhex(params[0][2:]).decode())
        if method == "eth_signTypedData_v4":
            return self._key.sign_typed_data(json.loads(params[1]))
        if method == "eth_sendTransaction":
            return self._send(params[0])
        provider: Any = self._web3.provider
        answer = provider.make_request(method, params)
        if "error" in answer:
            raise WalletError(answer["error"]["code"], answer["error"]["message"])
        return answer["result"]

    def _send(self, call: dict[str, str]) -> str:
        change = self.changes.pop(0) if self.changes else "keep"
        transaction: dict[str, Any] = {
            "to": Web3.to_checksum_address(call["to"]),
            "data": call["data"],
            "chainId": self.chain,
            "nonce": int(self.forward("eth_getTransactionCount", [self.address, "pending"]), 16),
            "gas": 500_000,
            "gasPrice": 2 * self._web3.eth.gas_price,
        }
        first = Account.sign_transaction(transaction, self._key.secret)
        if change != "keep":
            transaction["gasPrice"] *= 2
        if change == "cancel":
            transaction |= {"to": self.address, "data": "0x"}
        mined = Account.sign_transaction(transaction, self._key.secret)
        self.forward("eth_sendRawTransaction", [Web3.to_hex(mined.raw_transaction)])
        return str(Web3.to_hex(first.hash))
