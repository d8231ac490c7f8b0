"""Browser wallets (EIP-1193) on a real chain: a key, a contract, a delegation, or a Safe."""

import json
import secrets
from typing import Any, Final, Literal

from eth_account import Account
from playwright.sync_api import BrowserContext
from web3 import HTTPProvider, Web3

from tests.support.web.browser import Wallet

Kind = Literal["key", "contract", "safe", "delegated"]
"""A `safe` is a contract that returns a hash of its own for a transaction, which no chain knows. A
`delegated` account (EIP-7702) sends its own transactions, and signs in the format of its code."""
_ANNOUNCE: Final = """{
  const request = async (call) => {
    const { result, error } = await chainWallet(call);
    if (error) throw error;
    return result;
  };
  const detail = { info: { rdns: 'org.example.chain', name: 'Example' }, provider: { request } };
  addEventListener('eip6963:requestProvider', () =>
    dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
}"""
_PASSES_ON: Final = "601436038060145f375f5f825f5f5f3560601c5af100"
"""Calls the address in the first 20 bytes of its input with the rest."""
_CHECKS: Final = (
    "60043560005260a43560001a602052606435604052608435606052602060006080600060015afa50600051"
    "73{signer}14631626ba7e60e01b0260005260206000f3"
)
"""`isValidSignature` (ERC-1271) for one key."""
_MODULE: Final = "22" * 20
"""Wallets with code add which of their modules checks a signature."""


class ChainWallet(Wallet):
    """It needs anvil, from which it gets ETH. It is on the right chain until `chain` is changed."""

    def __init__(self, url: str, kind: Kind = "key", secret: bytes | None = None) -> None:
        super().__init__(secret or secrets.token_bytes(32))
        self.web3, self.kind = Web3(HTTPProvider(url)), kind
        self._signer = Account.from_key(self.secret)
        self.chain = self._real_chain = self.web3.eth.chain_id
        self.sent: list[dict[str, str]] = []
        """The transactions that a page has asked for."""
        self.unknown_hashes: set[str] = set()
        """Those for which a page has asked for a receipt in vain."""
        self.refuses: set[str] = set()
        """Methods that its node, or its user, refuses."""
        self.others_tip = -1
        """Others fill every block at this tip. A transaction that offers no more is dropped."""
        self.reports_drops = False
        """Whether such a one ends in an error, as where nodes wait for its block."""
        self.failure = ""
        """An error of its own, with which it answers the next transaction at once."""
        self.set_ether(10**18)
        if kind == "key":
            return
        checks = _CHECKS.format(signer=self.address[2:].lower())
        code = f"5f3560f01c6116261460{12 + len(_PASSES_ON) // 2:02x}57{_PASSES_ON}5b{checks}"
        creation = f"0x60{len(code) // 2:02x}80600b6000396000f3{code}"
        contract = self._transact({"data": creation})["contractAddress"]
        if kind != "delegated":
            self.address = contract
            return
        nonce = self.web3.eth.get_transaction_count(self._signer.address) + 1
        wanted = {"chainId": self.chain, "address": contract, "nonce": nonce}
        delegation = self._signer.sign_authorization(wanted)
        self._transact({"to": self.address, "authorizationList": [delegation]})
        assert self.web3.eth.get_code(self._signer.address).hex() == f"ef0100{contract[2:].lower()}"

    def install(self, context: BrowserContext) -> None:
        """Add it to a browser, under the name "Example"."""
        context.expose_function("chainWallet", self.request)
        context.add_init_script(_ANNOUNCE)

    def set_ether(self, wei: int) -> None:
        """Set what its key holds."""
        self._ask("anvil_setBalance", [self._signer.address, hex(wei)])

    def sign(self, text: str) -> str:
        return super().sign(text) + _MODULE * (self.kind != "key")

    def sign_typed_data(self, data: Any) -> str:
        return super().sign_typed_data(data) + _MODULE * (self.kind != "key")

    def send(self, call: dict[str, str]) -> str:
        """Execute a call from the wallet's address, and return the hash that a page would get."""
        to, data = call["to"], call["data"]
        if self.kind in {"contract", "safe"}:
            to, data = self.address, to + data[2:]
        receipt = self._transact({"to": Web3.to_checksum_address(to), "data": data})
        mined: str = receipt["transactionHash"].to_0x_hex()
        return "0x" + secrets.token_hex(32) if self.kind == "safe" else mined

    def request(self, call: dict[str, Any]) -> Any:
        """Return the result or the error of a request."""
        method, params = call["method"], call.get("params") or []
        if method in self.refuses:
            return {"error": {"code": 4001, "message": "refused"}}
        match method:
            case "eth_accounts" | "eth_requestAccounts":
                return {"result": [self.address.lower()]}
            case "eth_chainId":
                return {"result": hex(self.chain)}
            case "wallet_switchEthereumChain":
                self.chain = int(params[0]["chainId"], 16)
                return {"result": None}
            case "personal_sign":
                return {"result": self.sign(bytes.fromhex(params[0][2:]).decode())}
            case "eth_signTypedData_v4":
                return {"result": self.sign_typed_data(json.loads(params[1]))}
            case "eth_sendTransaction":
                self.sent.append(params[0])
                if failure := self.failure:
                    self.failure = ""
                    return {"error": {"code": -32603, "message": failure}}
                if int(params[0].get("maxPriorityFeePerGas", "0x0"), 16) <= self.others_tip:
                    late = {"error": {"code": -32603, "message": "context deadline exceeded"}}
                    return late if self.reports_drops else {"result": "0x" + secrets.token_hex(32)}
                return {"result": self.send(params[0])}
        answer = self._ask(method, params)
        if method == "eth_getTransactionReceipt" and not answer.get("result"):
            self.unknown_hashes.add(params[0])
        return answer

    def _ask(self, method: Any, params: list[Any]) -> Any:
        return self.web3.provider.make_request(method, params)

    def _transact(self, call: dict[str, Any]) -> Any:
        eth, fee = self.web3.eth, 4 * self.web3.eth.gas_price
        terms: Any = {"chainId": self._real_chain, "gas": 2_000_000, **call}
        terms |= {"maxFeePerGas": fee, "maxPriorityFeePerGas": 0}
        terms["nonce"] = eth.get_transaction_count(self._signer.address)
        sent = eth.send_raw_transaction(self._signer.sign_transaction(terms).raw_transaction)
        return eth.wait_for_transaction_receipt(sent, poll_latency=0.02)
