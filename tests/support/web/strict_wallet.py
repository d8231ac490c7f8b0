"""A browser's wallet (EIP-1193) that refuses what MetaMask refuses."""

import json
import re
import secrets
from typing import Any, Final
from urllib.parse import urlsplit

from tests.support.web.browser import Browser

MAINNET: Final = 1
ANNOUNCE: Final = """
  const request = async (call) => {
    const { result, error } = await strictWallet(call);
    if (error) throw error;
    return result;
  };
  const detail = { info: { rdns: 'org.example.strict', name: 'Strict' }, provider: { request } };
  addEventListener('eip6963:requestProvider', () =>
    dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
"""
_INVALID: Final = -32602
_NETWORK_FIELDS: Final = {"chainId", "chainName", "nativeCurrency", "rpcUrls", "blockExplorerUrls"}


class WalletError(Exception):
    """An error of EIP-1193."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


class StrictWallet:
    """Starts on Ethereum's main network and knows no other. The server's test wallet signs."""

    def __init__(self, url: str) -> None:
        """Get an address with test money."""
        self._browser = Browser(url)
        self._secret = secrets.token_hex(16)
        (self.address,) = self.forward("eth_requestAccounts", [])
        self.selected: str = self.address
        self.is_connected = False
        self.chain = MAINNET
        self.chains = {MAINNET}
        self.rejects: set[str] = set()
        """Methods that the user rejects."""
        self.is_phone = False
        """MetaMask on phones wraps errors, and does not select a network that it adds."""
        self.approved: list[str] = []

    def request(self, call: dict[str, Any]) -> dict[str, Any]:
        """Return the result or the error of a request."""
        try:
            return {"result": self._result(call["method"], call.get("params", []))}
        except WalletError as error:
            found = {"code": error.code, "message": str(error)}
            wrapped = {"code": -32603, "message": str(error), "data": {"originalError": found}}
            return {"error": wrapped if self.is_phone else found}

    def forward(self, method: str, params: list[Any]) -> Any:
        """Return what the server's test wallet answers."""
        body = {"wallet": self._secret, "method": method, "params": params}
        answer = self._browser("POST", "/v1/test-wallet", body)
        if answer.status != 200:
            raise WalletError(-32603, answer.json["message"])
        return answer.json["result"]

    def _result(self, method: str, params: list[Any]) -> Any:
        if method == "eth_chainId":
            return hex(self.chain)
        if method in {"eth_accounts", "eth_requestAccounts"}:
            self.is_connected |= method == "eth_requestAccounts"
            return [self.selected.lower()] if self.is_connected else []
        if method in {"wallet_switchEthereumChain", "wallet_addEthereumChain"}:
            self._change_network(method, params[0])
            return None
        if method in {"personal_sign", "eth_signTypedData_v4", "eth_sendTransaction"}:
            self._check_signing(method, params)
            self._approve(method)
        elif self.chain == MAINNET:
            return "0x" + 64 * "0" if method == "eth_call" else None
        return self.forward(method, params)

    def _check_signing(self, method: str, params: list[Any]) -> None:
        chain = self.chain
        if method == "personal_sign":
            signer = params[1]
        elif method == "eth_signTypedData_v4":
            signer, chain = params[0], int(json.loads(params[1])["domain"]["chainId"])
        else:
            signer, chain = params[0]["from"], int(params[0]["chainId"], 16)
        if not self.is_connected or signer.lower() != self.selected.lower():
            raise WalletError(4100, "unauthorized account")
        if chain != self.chain:
            raise WalletError(_INVALID, f"chain {chain} is not the active chain")

    def _change_network(self, method: str, network: dict[str, Any]) -> None:
        if not re.fullmatch("0x[1-9a-f][0-9a-f]*", network["chainId"]):
            raise WalletError(_INVALID, "chainId must be hexadecimal without padding")
        chain = int(network["chainId"], 16)
        is_new = method == "wallet_addEthereumChain"
        if is_new and not _is_valid_network(network):
            raise WalletError(_INVALID, "invalid network")
        if not is_new and chain not in self.chains:
            raise WalletError(4902, "unrecognized chain")
        self._approve(method)
        self.chains.add(chain)
        if not (is_new and self.is_phone):
            self.chain = chain

    def _approve(self, method: str) -> None:
        if method in self.rejects:
            raise WalletError(4001, "rejected by the user")
        self.approved.append(method)


def _is_valid_network(network: dict[str, Any]) -> bool:
    urls = [urlsplit(one) for one in network["rpcUrls"] + network.get("blockExplorerUrls", [])]
    return bool(
        set(network) <= _NETWORK_FIELDS
        and network["chainName"]
        and network["nativeCurrency"]["decimals"] == 18
        and network["rpcUrls"]
        and all(one.scheme == "https" or one.hostname in {"localhost", "127.0.0.1"} for one in urls)
    )
