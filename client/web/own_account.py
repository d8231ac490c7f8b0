"""An account's open orders and positions, kept up to date from its stream."""

from collections.abc import AsyncGenerator, Iterable
from contextlib import aclosing
from dataclasses import fields, replace
from math import inf
from typing import Any, Final

from quorumbook.client.web import answers

_TERMS: Final = tuple(one.name for one in fields(answers.OpenOrder))
_UNKNOWN_TERMS: Final[dict[str, Any]] = {
    "time_in_force": "",
    "expires_at": None,
    "reduce_only": False,
}
"""The server leaves these out of an event if the order has closed meanwhile."""


class OwnAccount:
    """What an account has now. The stream changes this object, and yields it again."""

    def __init__(self, snapshot: answers.AccountSnapshot) -> None:
        """Begin with the first snapshot."""
        self.balances: answers.Balances = snapshot.balances
        self.positions: dict[int, answers.Position] = {}
        """By market."""
        self.orders: dict[str, answers.OpenOrder] = {}
        """By order ID, with those in a taker delay."""
        self.events: list[answers.AccountEvent] = []
        """Those of the last change, such as fills."""
        self._log_index: float = 0
        self._of_market: dict[int, dict[str, answers.OpenOrder]] = {}
        self._replace(snapshot)

    def orders_in(self, market: int) -> list[answers.OpenOrder]:
        """Return the open orders in one market."""
        return list(self._of_market.get(market, {}).values())

    def includes(self, placed: answers.Placed) -> bool:
        """Return whether the stream has come as far as an order. Its answer can come first."""
        return self._log_index >= placed.log_index

    def take(self, message: answers.AccountSnapshot | answers.AccountUpdate) -> None:
        """Apply the next message of `watch_account`."""
        if isinstance(message, answers.AccountSnapshot):
            self._replace(message)
            self._log_index = inf  # The events that were missed will not come.
            return
        self.balances, self.events = message.balances, message.events
        self.positions = {one.market: one for one in message.positions}
        for event in message.events:
            self._log_index = event.log_index
            if event.order_id is not None:
                self._take_event(event.order_id, event)

    def _replace(self, snapshot: answers.AccountSnapshot) -> None:
        self.balances, self.events = snapshot.balances, []
        self.positions = {one.market: one for one in snapshot.positions}
        self.orders, self._of_market = {}, {}
        self._put([*snapshot.orders, *(snapshot.waiting_orders or ())])

    def _take_event(self, order_id: str, event: answers.AccountEvent) -> None:
        known = self.orders.get(order_id)
        if event.kind == "order_closed" or not event.remaining:
            self._remove(order_id)
        elif event.kind in {"order_filled", "delay_ended"}:
            if known is not None:
                left, waits = event.remaining, known.waits_until
                waits = None if event.kind == "delay_ended" else waits
                self._put(
                    [replace(known, remaining=left, filled=known.shares - left, waits_until=waits)]
                )
        else:
            terms = {name: one for name in _TERMS if (one := getattr(event, name)) is not None}
            if known is not None:
                self._put([replace(known, **terms)])
            elif event.kind in {"order_opened", "order_waiting"}:
                whole: dict[str, Any] = {"shares": event.remaining, "filled": 0 * event.remaining}
                self._put([answers.OpenOrder(**_UNKNOWN_TERMS | whole | terms)])

    def _put(self, orders: Iterable[answers.OpenOrder]) -> None:
        for order in orders:
            self.orders[order.order_id] = order
            self._of_market.setdefault(order.market, {})[order.order_id] = order

    def _remove(self, order_id: str) -> None:
        if (order := self.orders.pop(order_id, None)) is not None:
            del self._of_market[order.market][order_id]
            if not self._of_market[order.market]:
                del self._of_market[order.market]


async def own_accounts(
    messages: AsyncGenerator[answers.AccountSnapshot | answers.AccountUpdate],
) -> AsyncGenerator[OwnAccount]:
    """Yield the account after each message. Raises ApiError."""
    account = None
    async with aclosing(messages):
        async for message in messages:
            if account is not None:
                account.take(message)
            else:
                assert isinstance(message, answers.AccountSnapshot)
                account = OwnAccount(message)
            yield account
