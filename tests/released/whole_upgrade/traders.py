"""Those who trade during an upgrade: alice and bob with the SDK, and carol with an API key."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.client import HTTPException
from threading import Event, Thread
from typing import Any, Final

from tests.released.installed import SECONDS_MAX, Cluster, Installed
from tests.released.rolling import trading
from tests.released.web.callers import KeyCaller
from tests.released.web.databases import web_address

ORDER: Final = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.5", "shares": "1"}
_LOTS: Final = 100
"""One share. Many orders rest, and from rules 6 on an owner may have only 100 smaller ones."""


class WebTrader:
    """Orders through the web API, one at a time, and repeats each until it has an answer."""

    def __init__(self, address: str, key: dict[str, str]) -> None:
        """Use an API key at `address`, which is host:port."""
        self._address = address
        self.key = key
        self._ending = Event()
        self.accepted = 0
        self.refusals: list[str] = []
        self.pause = 0.0
        """The longest wait for one order, in seconds."""

    @contextmanager
    def running(self) -> Iterator[None]:
        """Trade during a block."""
        self._ending.clear()
        thread = Thread(target=self._trade)
        thread.start()
        try:
            yield
        finally:
            self._ending.set()
            thread.join()

    def _trade(self) -> None:
        while not self._ending.wait(0.5) and not self.refusals:
            began = time.monotonic()
            self._order(began + SECONDS_MAX)
            self.pause = max(self.pause, time.monotonic() - began)

    def _order(self, deadline: float) -> None:
        caller = KeyCaller(self._address, self.key, {"Idempotency-Key": f"n{self.accepted}"})
        while time.monotonic() < deadline:
            try:
                answer = caller.send("POST", "/v1/orders", ORDER)
            except OSError, HTTPException:
                answer = None  # The web process restarts.
            if answer and answer.status == 200:
                self.accepted += 1
                return
            if answer and answer.status not in {503, 504}:
                self.refusals.append(f"{answer.status} {answer.body}")
                return
            time.sleep(0.1)
        self.refusals.append(f"no answer in {SECONDS_MAX} s")


class Traders:
    """Trades in market 1, and keeps what each trader saw accepted."""

    def __init__(self, cluster: Cluster, rate: int, key: dict[str, str] | None = None) -> None:
        """Use carol's API key, or make one. alice and bob send `rate` orders a second."""
        self._cluster = cluster
        self._rate = rate
        self._sent: dict[str, list[dict[str, Any]]] = {"alice": [], "bob": []}
        self.web = WebTrader(web_address(cluster.data), key or cluster.ask("web", "key", "carol"))

    @contextmanager
    def running(self, of_alice: Installed, of_bob: Installed) -> Iterator[None]:
        """Trade during a block, with the clients of these versions."""
        with (
            trading(self._cluster, of_alice, "alice", self._rate // 2, _LOTS) as alice,
            trading(self._cluster, of_bob, "bob", self._rate // 2, _LOTS) as bob,
            self.web.running(),
        ):
            yield
        self._sent["alice"] += alice
        self._sent["bob"] += bob

    def errors(self) -> Iterator[str]:
        """Yield why orders have failed."""
        yield from self.web.refusals
        for name, reports in self._sent.items():
            yield from (f"{name}: {error}" for one in reports for error in one["errors"])

    def accepted_lots(self) -> dict[str, int]:
        """Return the lots of each account, without those of clients that still run."""
        return {name: orders * _LOTS for name, orders in self._accepted_orders().items()}

    def _accepted_orders(self) -> dict[str, int]:
        orders = {name: sum(one["accepted"] for one in sent) for name, sent in self._sent.items()}
        return {**orders, "carol": self.web.accepted}

    def __str__(self) -> str:
        """Return a line with the figures of each trader."""
        accepted = self._accepted_orders()
        figures = [
            (name, accepted[name], max(one["pause_ms"] for one in sent))
            for name, sent in self._sent.items()
        ]
        figures.append(("web API", self.web.accepted, round(self.web.pause * 1_000)))
        return "\n".join(
            f"{name}: {orders:,} orders, longest pause {pause:,} ms"
            for name, orders, pause in figures
        )
