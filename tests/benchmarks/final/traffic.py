"""What a logged-in event page sends. `test_traffic.py` compares it with the real page."""

from typing import Any, Final, NamedTuple

EVENT_SECONDS: Final = 21
"""Between two readings of the event."""
STATUS_SECONDS: Final = 30
IN_USE_SECONDS: Final = 60
"""For this long after a tap, the page also reads the vault's status, every `STATUS_SECONDS`."""
DELAY_SECONDS: Final = 1
PATIENCE_SECONDS: Final = 10
TRIES: Final = 6


class Request(NamedTuple):
    """One HTTP request."""

    method: str
    path: str
    body: dict[str, Any] | None = None


class Traffic(NamedTuple):
    """The requests of the page of one event. Bets go to its first market."""

    event: int
    markets: list[int]

    def watch(self) -> dict[str, Any]:
        """Return the message that asks for prices."""
        chosen = self.markets[:1]
        return {"op": "watch", "tickers": self.markets, "book": chosen, "trades": chosen}

    def subscribe(self, after: int | None = None) -> dict[str, Any]:
        """Return the message that asks for the account."""
        message: dict[str, Any] = {"op": "subscribe", "channel": "account"}
        if after is not None:
            message["after"] = after
        return message | {"changes_only": True}

    def reading(self) -> Request:
        """Return what an untouched page repeats."""
        return Request("GET", f"/v1/events/{self.event}?max_age=2")

    def status(self) -> Request:
        """Return what a page repeats while it is in use."""
        return Request("GET", "/v1/status?max_age=5")

    def preview(self, outcome: str) -> Request:
        """Return what the page sends when an amount was typed."""
        return Request("POST", "/v1/orders/preview", self._order(outcome))

    def bet(self, outcome: str) -> Request:
        """Return what a tap on "Buy" sends."""
        return Request(
            "POST", "/v1/orders", self._order(outcome) | {"shares": "19", "last_edit": 0}
        )

    def cancel_all(self) -> Request:
        """Return what a tap on "Cancel all" sends."""
        return Request("DELETE", "/v1/orders")

    def resting_order(self) -> Request:
        """Return a limit order far from the price, which gives "Cancel all" something to do."""
        terms = {"side": "buy", "outcome": "yes", "price": "0.2", "shares": "20", "last_edit": 0}
        return Request("POST", "/v1/orders", {"market": self.markets[1], **terms})

    def after_payout(self) -> Request:
        """Return what the page reads for its notice of a payout."""
        return Request("GET", f"/v1/markets?ids={self.markets[0]}&limit=500&max_age=1")

    def _order(self, outcome: str) -> dict[str, Any]:
        terms = {"side": "buy", "outcome": outcome, "price": "0.56", "time_in_force": "ioc"}
        return {"market": self.markets[0], **terms, "spend": "10"}
