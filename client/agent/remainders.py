"""Places an order, and sends once more what its taker delay has left unfilled.

A waiting order trades only with the makers that it met on arrival. If one withdraws, another may
still offer within the limit. The second order has the same limit, and waits for a whole delay.
"""

import asyncio
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Final
from weakref import WeakValueDictionary

from quorumbook.client.agent.answers import amount_text
from quorumbook.client.web.requests import ApiError, Json, WebApi
from quorumbook.config import clocks

_UNFILLED: Final = frozenset({"immediate", "spent"})
"""Every other reason is a cancel, by the owner or by the exchange."""
_ROUNDING: Final = Decimal("0.02")
"""Less than this stays of a fully spent amount, because shares have two decimals."""
_SETTLED_SECONDS: Final = 45
"""After this, a request without an answer has been executed or never will be."""
_ALL: Final = "all"
_PRICE_STEP: Final = Decimal("0.000001")


@dataclass(eq=False)
class _Sending:
    market: int
    turn: asyncio.Lock = field(default_factory=asyncio.Lock)
    """A repeated call waits for the first, so that it reports both orders."""
    cancelled: set[str] = field(default_factory=set)
    """The IDs of the orders that its agent has cancelled meanwhile."""


class Remainders:
    """The orders that this server is sending, by API key and idempotency key."""

    def __init__(self) -> None:
        self._sending: WeakValueDictionary[tuple[str, str], _Sending] = WeakValueDictionary()
        self._unanswered: set[str] = set()
        """The keys of remainders that may still be on their way."""

    def note_cancel(self, api: WebApi, market: int = 0, order_id: str = _ALL) -> None:
        """Send no remainder of an agent's waiting orders: all, those of a market, or one."""
        for (agent, _), one in self._sending.items():
            if agent == api.key_id and market in {0, one.market}:
                one.cancelled.add(order_id)

    async def place(
        self, api: WebApi, order: Json, key: str, period: tuple[int, int], first: Json | None = None
    ) -> Json:
        """Return one answer for an order and its remainder. Raises ApiError.

        `period` says from and until which second the order may be sent. `first` is the answer to
        an earlier call, if that is known.
        """
        sending = self._sending.setdefault((api.key_id, key), _Sending(order["market"]))
        async with sending.turn:
            first = first or await api.send("POST", "/v1/orders", order, idempotency_key=key)
            rest, rest_key = remainder_of(order, first), f"{key}-rest"
            if rest is None:
                return first
            if first["repeated"]:
                return together(first, await self._look_up(api, rest_key, period[0]))
            is_cancelled = sending.cancelled & {_ALL, first["order_id"]}
            if api.had_unknown_result or is_cancelled or clocks.time() > period[1]:
                return first
            return together(first, await self._send_once(api, rest, rest_key))

    async def _send_once(self, api: WebApi, order: Json, key: str) -> Json | None:
        """Send without retries, which could come after a cancel or after the deadline."""
        self._unanswered.add(key)
        asyncio.get_running_loop().call_later(_SETTLED_SECONDS, self._unanswered.discard, key)
        try:
            return await api.without_retries().send(
                "POST", "/v1/orders", order, idempotency_key=key
            )
        except ApiError as error:
            if error.status == "unknown":
                raise
        self._unanswered.discard(key)
        return None

    async def _look_up(self, api: WebApi, key: str, since: int) -> Json | None:
        found = await api.look_up("/v1/placed-order", key, since)
        if found is None and key in self._unanswered:
            message = "the unfilled part was sent again, and its result is not known yet"
            raise ApiError("unknown", "outcome_unknown", message)
        return found


def remainder_of(order: Json, placed: Json) -> Json | None:
    """Return the order for what has neither filled nor rested, if that is known exactly."""
    if (
        order["time_in_force"] == "fok"
        or placed.get("after_delay", {}).get("reason") not in _UNFILLED
    ):
        return None
    filled, rest = Decimal(placed["filled"]), dict(order)
    if "spend" in order:
        unspent = Decimal(order["spend"]) - Decimal(placed["total"] or 0)
        if (filled and not placed["total"]) or unspent < _ROUNDING:
            return None
        rest["spend"] = amount_text(unspent)
    if "shares" in order:
        rest["shares"] = amount_text(Decimal(order["shares"]) - filled)
    return None if rest.get("shares") == "0" else rest


def together(first: Json, second: Json | None) -> Json:
    """Return the sums of two answers, with the ID and the end of the second."""
    if second is None:
        return first
    traded = [one for one in (first, second) if one["filled"] != "0"]

    def added(name: str) -> Decimal:
        return sum((Decimal(one[name]) for one in traded), Decimal(0))

    money: Json = dict.fromkeys(("cost", "fee", "total", "average_price"))
    if traded and all(one["total"] for one in traded):
        money = {name: amount_text(added(name)) for name in ("cost", "fee", "total")}
        money["average_price"] = amount_text(
            (added("cost") / added("filled")).quantize(_PRICE_STEP)
        )
    return (
        second
        | money
        | {"filled": amount_text(added("filled")), "first_order_id": first["order_id"]}
    )
