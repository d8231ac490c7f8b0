"""Sends requests to the three web APIs as their users do, without any code of the product."""

import hmac
import json
import time
from base64 import urlsafe_b64decode, urlsafe_b64encode
from hashlib import sha256
from http.client import HTTPConnection
from pathlib import Path
from typing import Any, Final, NamedTuple

from eth_account import Account
from eth_account.messages import encode_defunct

AMOY: Final = 80_002


class Answer(NamedTuple):
    """An HTTP answer. A body that is not JSON is given as its type and its hash."""

    status: int
    body: Any
    cookie: str


class Wallet:
    """The wallet that owns an account of a local cluster."""

    def __init__(self, data: Path, name: str) -> None:
        self._account = Account.from_key((data / "chain" / f"{name}.key").read_text().strip())
        self.address: str = self._account.address

    def sign_text(self, text: str) -> str:
        """Return what `personal_sign` returns."""
        return f"0x{bytes(self._account.sign_message(encode_defunct(text=text)).signature).hex()}"

    def sign_data(self, domain: dict[str, Any], declaration: str, message: dict[str, Any]) -> str:
        """Sign typed data (EIP-712), whose type is declared as in `Name(uint8 a,string b)`."""
        name, _, fields = declaration.removesuffix(")").partition("(")
        pairs = [field.split() for field in fields.split(",")]
        types = {name: [{"type": kind, "name": field} for kind, field in pairs]}
        return f"0x{bytes(self._account.sign_typed_data(domain, types, message).signature).hex()}"


class Caller:
    """Sends the same headers with every request: none, a cookie or a token."""

    def __init__(self, address: str, headers: dict[str, str] | None = None) -> None:
        """Talk to the server at `address`, which is host:port."""
        self.address = address
        self._headers = headers or {}

    def headers(self, method: str, path: str, content: bytes) -> dict[str, str]:
        """Return the headers that identify the caller of a request."""
        del method, path, content
        return self._headers

    def send(self, method: str, path: str, body: object = None) -> Answer:
        """Send a request."""
        content = b"" if body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json"} if content else {}
        headers |= self.headers(method, path, content)
        connection = HTTPConnection(self.address, timeout=60)
        try:
            connection.request(method, path, content or None, headers)
            answer = connection.getresponse()
            kind, received = answer.getheader("Content-Type", "").partition(";")[0], answer.read()
        finally:
            connection.close()
        try:
            found = json.loads(received)
        except ValueError:
            found = f"{kind} {sha256(received).hexdigest()}"
        return Answer(answer.status, found, answer.getheader("Set-Cookie", "").partition(";")[0])

    def __call__(self, method: str, path: str, body: object = None) -> Any:
        """Send a request that must succeed, and return the body of its answer."""
        answer = self.send(method, path, body)
        if answer.status != 200:
            raise ConnectionError(f"{method} {path}: {answer.status} {answer.body}")
        return answer.body


class KeyCaller(Caller):
    """Signs requests to /v1 with an API key."""

    def __init__(
        self, address: str, key: dict[str, str], headers: dict[str, str] | None = None
    ) -> None:
        super().__init__(address, headers)
        self._key = key

    def headers(self, method: str, path: str, content: bytes) -> dict[str, str]:
        """Return the key's id, the time and the signature."""
        now = str(time.time_ns() // 1_000_000)
        signed = f"{now}{method}{path}".encode() + content
        signature = hmac.digest(self._key["secret"].encode(), signed, "sha256").hex()
        own = {"X-API-Key": self._key["id"], "X-Timestamp": now, "X-Signature": signature}
        return self._headers | own


class PolymarketCaller(Caller):
    """Signs requests to /polymarket with the credentials that a wallet has got there."""

    def __init__(self, address: str, wallet: Wallet, credentials: dict[str, str]) -> None:
        super().__init__(address)
        self.wallet = wallet
        self.credentials = credentials

    def headers(self, method: str, path: str, content: bytes) -> dict[str, str]:
        """Return Polymarket's headers of level 2."""
        now = str(int(time.time()))
        signed = f"{now}{method}{path.partition('?')[0].removeprefix('/polymarket')}".encode()
        secret = urlsafe_b64decode(self.credentials["secret"])
        signature = urlsafe_b64encode(hmac.digest(secret, signed + content, "sha256"))
        return {
            "POLY_ADDRESS": self.wallet.address,
            "POLY_API_KEY": self.credentials["apiKey"],
            "POLY_PASSPHRASE": self.credentials["passphrase"],
            "POLY_TIMESTAMP": now,
            "POLY_SIGNATURE": signature.decode(),
        }


def polymarket_wallet(address: str, wallet: Wallet) -> Caller:
    """Return a caller with Polymarket's headers of level 1, which work for a minute."""
    now = str(int(time.time()))
    statement = "This message attests that I control the given wallet"
    signature = wallet.sign_data(
        {"name": "ClobAuthDomain", "version": "1", "chainId": AMOY},
        "ClobAuth(address address,string timestamp,uint256 nonce,string message)",
        {"address": wallet.address, "timestamp": now, "nonce": 0, "message": statement},
    )
    headers = {"POLY_ADDRESS": wallet.address, "POLY_TIMESTAMP": now, "POLY_NONCE": "0"}
    return Caller(address, {**headers, "POLY_SIGNATURE": signature})


def forkast_login(address: str, wallet: Wallet) -> Caller:
    """Log in as Forkast's client does."""
    text = f"Log in to http://{address}"
    body = {"address": wallet.address, "message": text, "signature": wallet.sign_text(text)}
    token = Caller(address)("POST", "/forkast/v1/auth", body)["accessToken"]
    return Caller(address, {"Authorization": f"Bearer {token}"})


def wallet_login(address: str, wallet: Wallet) -> dict[str, str]:
    """Log in as a browser does, and return the headers that it sends from then on."""
    text = Caller(address)("POST", "/v1/login/challenge", {"address": wallet.address})["message"]
    return login(address, "/v1/login", {"message": text, "signature": wallet.sign_text(text)})


def login(address: str, path: str, body: dict[str, str]) -> dict[str, str]:
    """Send a request that sets a login's cookie, and return the headers of that login."""
    answer = Caller(address).send("POST", path, body)
    return {"Cookie": answer.cookie, "X-CSRF-Token": answer.body["csrf_token"]}


def callers(address: str, data: Path, credentials: dict[str, Any]) -> dict[str, Any]:
    """Return a caller for each stored key and login, by its name."""
    alice = Wallet(data, "alice")
    return {
        "nobody": Caller(address),
        **{name: KeyCaller(address, key) for name, key in credentials["keys"].items()},
        **{name: Caller(address, headers) for name, headers in credentials["logins"].items()},
        "repeating": KeyCaller(address, credentials["keys"]["key"], {"Idempotency-Key": "first"}),
        "polymarket": PolymarketCaller(address, alice, credentials["polymarket"]),
        "polymarket-wallet": polymarket_wallet(address, alice),
        "forkast": forkast_login(address, alice),
    }
