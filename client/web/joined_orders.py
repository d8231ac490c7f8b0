"""Sends the orders of one round of the event loop in one request, and keeps requests in order.

Nothing waits for a timer or for an earlier answer. That request is only the first attempt of its
orders: the exchange knows each by its own idempotency key, and each caller retries alone.
"""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import Final, NamedTuple, Protocol
from uuid import uuid4

import msgspec

from quorumbook.client.web.api_errors import ApiError, Json, closed_error, error_of

ORDERS_PATH: Final = "/v1/orders"
ORDERS_MAX: Final = 100
CANCEL_SECONDS: Final = 1.0
"""The longest wait of a cancel for earlier orders. One that hangs must not keep it back."""
_ALONE_SECONDS: Final = 60.0
"""After a server has not known joined orders, they go alone for so long."""
_NO_ROUTE: Final = frozenset({"not_found", "method_not_allowed", "wrong_address"})
_KNOWN_ORDER: Final = re.compile(r"/v1/orders/[0-9]+")
_Result = Json | Exception | None
"""None says that nothing has happened, and that the order must go alone."""


class _SendOnce(Protocol):
    def __call__(
        self,
        method: str,
        target: str,
        body: bytes,
        idempotency_key: str,
        on_written: Callable[[], None] | None = None,
    ) -> Awaitable[Json]: ...


class _Order(NamedTuple):
    body: bytes
    key: str
    result: asyncio.Future[_Result]


class JoinedOrders:
    """The first attempts of a client's requests. They start in the order of the calls."""

    def __init__(self, send_once: _SendOnce) -> None:
        """`send_once` makes one attempt of a request."""
        self._send_once = send_once
        self._group: list[_Order] = []
        """The orders that a new one joins. If it is empty, that one begins the next group."""
        self._tasks: dict[asyncio.Task[None], list[_Order]] = {}
        self._line = asyncio.Lock()
        """Everything passes it, first come, first served. A cancel holds it while it waits."""
        self._unsent: set[object] = set()
        """What a cancel could overtake: joined requests without an answer, and unwritten orders."""
        self._all_sent = asyncio.Event()
        self._alone_until = 0.0

    async def send(self, body: bytes, key: str) -> Json:
        """Make the first attempt of an order, and return its answer. Raises ApiError."""
        order = _Order(body, key, asyncio.get_running_loop().create_future())
        if not 0 < len(self._group) < ORDERS_MAX:
            self._group = []
            # The loop's task factory may start a task at once, while the group is still empty.
            task = asyncio.Task(self._send_group(self._group))
            self._tasks[task] = self._group
            task.add_done_callback(self._end_group)
        self._group.append(order)
        try:
            result = await order.result
            if result is None:
                note_sent = partial(self._note_sent, order.result)
                return await self._send_once("POST", ORDERS_PATH, body, key, note_sent)
        except asyncio.CancelledError:
            self._cancel_unwanted()
            raise
        finally:
            self._note_sent(order.result)
        if isinstance(result, Exception):
            raise result
        return await self._after_delay(order, result) if _is_pending(result) else result

    async def let_orders_go_first(self, method: str, target: str) -> None:
        """Return when another request may start.

        A cancel waits until the earlier orders have left, unless it names an order by an ID that
        only an answer can have told. Later requests stay behind it.
        """
        self._group = []
        # The limit counts from the call, so that the waits of several cancels do not add up.
        limit = asyncio.get_running_loop().time() + CANCEL_SECONDS
        await asyncio.sleep(0)  # A group's task also begins one round after its first call.
        async with self._line:
            if self._unsent and method == "DELETE" and not _KNOWN_ORDER.fullmatch(target):
                with suppress(TimeoutError):
                    async with asyncio.timeout_at(limit):
                        self._all_sent.clear()
                        await self._all_sent.wait()
                self._unsent.clear()

    async def close(self) -> None:
        """End all groups. Each caller learns whether its order may have left."""
        self._group = []
        for task in self._tasks:
            task.cancel()
        if self._tasks:
            await asyncio.wait(self._tasks)

    async def _send_group(self, group: list[_Order]) -> None:
        async with self._line:
            if group is self._group:
                self._group = []
            orders = [one for one in group if not one.result.done()]
            if len(orders) <= 1 or time.monotonic() < self._alone_until:
                self._give(orders, [None] * len(orders))
                await asyncio.sleep(0)  # Their callers start them before the next request.
                return
        self._unsent.add(request := object())
        try:
            self._give(orders, await self._results_of(orders))
        except asyncio.CancelledError:
            self._give(
                orders, [_unknown("the client was closed before the answer") for _ in orders]
            )
            raise
        except Exception as error:  # noqa: BLE001 - each caller gets it, as it would alone
            self._give(orders, [error] * len(orders))
        finally:
            self._note_sent(request)

    async def _results_of(self, orders: list[_Order]) -> list[_Result]:
        entries = [{"idempotency_key": one.key, "order": msgspec.Raw(one.body)} for one in orders]
        body = msgspec.json.encode({"orders": entries})
        try:
            answer = await self._send_once("POST", f"{ORDERS_PATH}/joined", body, str(uuid4()))
        except ApiError as error:
            if error.status != "rejected":
                return [_copy_of(error) for _ in orders]
            if error.code in _NO_ROUTE:
                self._alone_until = time.monotonic() + _ALONE_SECONDS
            return [None] * len(orders)  # One malformed order rejects all.
        with suppress(msgspec.ValidationError):
            results = msgspec.convert(answer.get("results"), list[Json])
            if len(results) == len(orders):
                return [error_of(one) or one for one in results]
        return [
            ApiError("unknown", "answer_invalid", "the answer is not understood") for _ in orders
        ]

    async def _after_delay(self, order: _Order, pending: Json) -> Json:
        """Ask for the result of an order that the exchange has, which waits for a taker delay."""
        try:
            answer = await self._send_once("POST", ORDERS_PATH, order.body, order.key)
        except ApiError as error:
            if not error.is_from_engine:
                error.status = "unknown"  # "Nothing happened" holds only for this question.
            raise
        return answer if pending.get("repeated") else answer | {"repeated": False}

    def _give(self, orders: list[_Order], results: list[_Result]) -> None:
        for order, result in zip(orders, results, strict=True):
            if not order.result.done():
                order.result.set_result(result)
                if result is None:
                    self._unsent.add(order.result)

    def _note_sent(self, unsent: object) -> None:
        if unsent in self._unsent:
            self._unsent.remove(unsent)
            if not self._unsent:
                self._all_sent.set()

    def _cancel_unwanted(self) -> None:
        """End the groups whose callers are all cancelled. They may still wait for a connection."""
        for task, group in self._tasks.items():
            if all(one.result.cancelled() for one in group):
                task.cancel()
                if group is self._group:
                    self._group = []

    def _end_group(self, task: asyncio.Task[None]) -> None:
        for order in self._tasks.pop(task):
            if not order.result.done():  # The task was cancelled before it sent anything.
                order.result.set_result(closed_error())


def _is_pending(result: Json) -> bool:
    return result.get("status") == "pending"


def _unknown(message: str) -> ApiError:
    return ApiError("unknown", "outcome_unknown", message)


def _copy_of(error: ApiError) -> ApiError:
    """Return the same error for one caller, who adds its own idempotency key."""
    copy = ApiError(error.status, error.code, str(error))
    copy.wait_seconds = error.wait_seconds
    return copy
