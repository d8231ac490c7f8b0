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


def new_key(browser: Browser) -> dict[str, str]:
    """Return an API key that may trade."""
    made = browser("POST", "/v1/api-keys", {"scopes": ["read", "trade"]}).json
    return {"id": made["key"]["id"], "secret": made["secret"]}


def with_key(cluster: Cluster, key: dict[str, str]) -> Caller:
    """Return a program that uses the key."""
    return KeyCaller(web_address(cluster.data), key)


def buy(caller: Caller, outcome: str, price: str) -> None:
    """Bid for ten shares in the first market."""
    order = {"market": 1, "side": "buy", "outcome": outcome, "price": price, "shares": "10"}
    caller("POST", "/v1/orders", order)


def until(differences: Callable[[], Iterable[str]]) -> None:
    """Wait until nothing differs. Raises BrokenError with what still does."""
    deadline = time.monotonic() + _WAIT_SECONDS
    while found := list(differences()):
        if time.monotonic() > deadline:
            raise BrokenError("\n".join(found))
        time.sleep(0.5)


def until_answered(caller: Caller, expected: dict[str, Any]) -> None:
    """Wait until each path has the expected answer. Raises BrokenError."""
    until(
        lambda: comparison.state(
            expected, {path: caller.send("GET", path).body for path in expected}
        )
    )
