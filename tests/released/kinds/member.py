"""A user of a stored exchange: the API key, and the answers that must stay."""

import time
from collections.abc import Callable, Iterable
from typing import Any, Final

from tests.released import comparison
from tests.released.installed import BrokenError, Cluster
from tests.released.web.callers import Caller, KeyCaller
from tests.released.web.databases import web_address
from tests.support.web.browser import Browser, Wallet

_WAIT_SECONDS: Final = 180


def log_in(cluster: Cluster, wallet: Wallet) -> Browser:
    """Return a browser in which the wallet has logged in."""
    browser = Browser(f"http://{web_address(cluster.data)}")
    browser.log_in(wallet)
    return browser


def approved_key(cluster: Cluster, name: str, *terms: str) -> dict[str, str]:
    """Let an account's wallet approve the web process, and return an API key that it has made."""
    file = cluster.data / "chain" / f"{name}.key"
    cluster.quorumbook("keys", "approve", "--wallet", file, *terms)
    return new_key(log_in(cluster, wallet_of(cluster, name)))


def wallet_of(cluster: Cluster, name: str) -> Wallet:
    """Return the wallet that `account create` has made."""
    text = (cluster.data / "chain" / f"{name}.key").read_text()
    return Wallet(bytes.fromhex(text.strip().removeprefix("0x")))


def new_key(browser: Browser) -> dict[str, str]:
    """Return an API key that may trade."""
    made = browser("POST", "/v1/api-keys", {"scopes": ["read", "trade"]}).json
    return {"id": made["key"]["id"], "secret": made["secret"]}


def with_key(cluster: Cluster, key: dict[str, str]) -> Caller:
    """Return a program that uses the key."""
    return KeyCaller(web_address(cluster.data), key)


def buy(caller: Caller, outcome: str, price: str, market: int = 1) -> None:
    """Bid for ten shares."""
    order = {"market": market, "side": "buy", "outcome": outcome, "price": price, "shares": "10"}
    caller("POST", "/v1/orders", order)


def until(differences: Callable[[], Iterable[str]]) -> None:
    """Wait until nothing differs. Raises BrokenError with what still does."""
    deadline = time.monotonic() + _WAIT_SECONDS
    while found := list(differences()):
        if time.monotonic() > deadline:
            raise BrokenError("\n".join([f"still after {_WAIT_SECONDS} s:", *found]))
        time.sleep(0.5)


def until_answered(caller: Caller, expected: dict[str, Any]) -> None:
    """Wait until each path has the expected answer. Raises BrokenError."""
    until(
        lambda: comparison.state(
            expected, {path: caller.send("GET", path).body for path in expected}
        )
    )
