"""Two users who trade through the web API, and judge every answer."""

import asyncio
import time
from collections.abc import Callable
from http import HTTPStatus
from typing import Any, Final

from quorumbook.chaos.real.half_working.parts import Parts

ANSWERED: Final = "users get a correct answer or a clear refusal in time"
ANSWER_SECONDS: Final = 20.0
_PAUSE_SECONDS: Final = 1.0
_REFUSALS: Final = (
    HTTPStatus.TOO_MANY_REQUESTS,
    HTTPStatus.SERVICE_UNAVAILABLE,
    HTTPStatus.GATEWAY_TIMEOUT,
)
_MAKER, _TAKER = 0, 1


class Users:
    """The maker bids and cancels. The taker fills the bid, and looks it up in the history."""

    def __init__(self, parts: Parts, complain: Callable[[str], None]) -> None:
        """Report each wrong, unclear or late answer to `complain`."""
        self._parts = parts
        self._complain = complain
        self.fills = self.recorded_fills = self.answers = self.refusals = 0
        self.longest_seconds = 0.0

    async def run(self) -> None:
        """Trade until cancelled."""
        while True:
            await self.trade()
            await asyncio.sleep(_PAUSE_SECONDS)

    async def trade(self) -> None:
        """Make one trade, if the exchange lets them."""
        order = {"market": self._parts.market, "side": "buy", "price": "0.5", "shares": "2"}
        await self._ask(_MAKER, "POST", "/v1/orders", order | {"outcome": "yes"})
        order |= {"outcome": "no", "time_in_force": "ioc"}
        placed = await self._ask(_TAKER, "POST", "/v1/orders", order)
        await self._ask(_MAKER, "DELETE", "/v1/orders")
        if not placed or placed["filled"] == "0":
            return
        self.fills += 1
        await asyncio.sleep(_PAUSE_SECONDS)
        if fills := await self._ask(_TAKER, "GET", "/v1/fills?limit=10"):
            if any(one["order_id"] == placed["order_id"] for one in fills["data"]):
                self.recorded_fills += 1
            else:
                self._complain("GET /v1/fills lacks a fill, and does not say that it is behind")

    async def _ask(self, user: int, method: str, path: str, body: object = None) -> Any:  # noqa: ANN401 - JSON
        """Return the answer, or None if there is none."""
        began = time.monotonic()
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                status, answer = await asyncio.to_thread(
                    self._parts.request, user, method, path, body
                )
        except (OSError, ValueError) as error:
            self._complain(f"{method} {path} gets no answer: {error!r}")
            return None
        self.longest_seconds = max(self.longest_seconds, time.monotonic() - began)
        if status == HTTPStatus.OK:
            self.answers += 1
            return answer
        self.refusals += 1
        is_passing = status in _REFUSALS or answer.get("code") == "paused_post_only"
        if not (is_passing and answer.get("code") and answer.get("message")):
            self._complain(f"{method} {path} gets {status}: {answer.get('code')}")
        return None
