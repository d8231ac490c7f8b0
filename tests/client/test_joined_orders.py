"""How the web client joins orders and keeps requests in order, with a site that the test plays."""

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import Any

import httpx2
import pytest

from quorumbook import ApiError, WebClient
from quorumbook.client.web import joined_orders, market_data, requests
from tests.support.web.event_loop import in_event_loop

JOINED, ALONE, CANCEL = "POST /v1/orders/joined", "POST /v1/orders", "DELETE /v1/orders"
PLACED = {"log_index": 1, "order_id": "1", "client_order_id": None, "filled": "0"}
PLACED |= dict.fromkeys(("average_price", "cost", "fee", "total"))
PLACED |= {"repeated": False, "status": "accepted"}
CANCELLED = {"log_index": 1, "cancelled": 0, "status": "accepted", "repeated": False}


def problem(status: str, code: str, **more: object) -> dict[str, object]:
    return {"status": status, "code": code, "message": code, **more}


class Site(httpx2.AsyncBaseTransport):
    """Records each request when it is written. A kind of request can be held before or after."""

    def __init__(self, patch: pytest.MonkeyPatch, retry_seconds: float = 0) -> None:
        self.written: list[str] = []
        self.keys: list[list[str]] = []
        self.connecting: dict[str, asyncio.Event] = {}
        self.answering: dict[str, asyncio.Event] = {}
        self.answers: dict[str, tuple[int, object]] = {
            ALONE: (200, PLACED),
            CANCEL: (200, CANCELLED),
        }
        http = httpx2.AsyncClient(base_url="http://127.0.0.1", transport=self)
        patch.setattr(market_data, "connect", lambda _: http)
        patch.setattr(requests, "_PAUSE_SECONDS", 0.001)
        patch.setattr(joined_orders, "CANCEL_SECONDS", 600)
        self.client = WebClient("http://127.0.0.1", "id:secret", retry_seconds=retry_seconds)

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        kind = f"{request.method} {request.url.path}"
        if kind in self.connecting:
            await self.connecting[kind].wait()
        body = await request.aread()
        keys = [request.headers.get("Idempotency-Key", "")]
        if kind == JOINED:
            keys = [one["idempotency_key"] for one in json.loads(body)["orders"]]
        self.written.append(kind)
        self.keys.append(keys)
        if kind in self.answering:
            await self.answering[kind].wait()
        status, answer = self.answers.get(kind, (200, {"results": [PLACED] * len(keys)}))
        return httpx2.Response(status, json=answer)

    def place(self, key: str = "") -> asyncio.Task[Any]:
        return start(self.client.place(1, "buy", "yes", "0.4", 5, idempotency_key=key))


def start(call: Awaitable[Any]) -> asyncio.Task[Any]:
    return asyncio.ensure_future(call)


async def settle() -> None:
    """Return when everything that can go on has done so."""
    for _ in range(50):
        await asyncio.sleep(0)


async def errors_of(*calls: Awaitable[Any]) -> list[ApiError]:
    found = await asyncio.gather(*calls, return_exceptions=True)
    assert all(isinstance(one, ApiError) for one in found), found
    return [one for one in found if isinstance(one, ApiError)]


@in_event_loop
async def test_orders_of_one_moment_share_requests_and_a_lone_one_goes_alone(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    site = Site(monkeypatch)
    await asyncio.gather(*(site.place(str(one)) for one in range(150)))
    await site.place("last")
    assert site.written == [JOINED, JOINED, ALONE]
    assert site.keys == [[*map(str, range(100))], [*map(str, range(100, 150))], ["last"]]


@pytest.mark.parametrize("count", [1, 2])
@in_event_loop
async def test_requests_start_in_the_order_of_the_calls(
    monkeypatch: pytest.MonkeyPatch, count: int
) -> None:
    site = Site(monkeypatch)
    await asyncio.gather(
        *(site.place() for _ in range(count)),
        *(start(site.client.request("GET", "/v1/time")), start(site.client.cancel(7))),
        *(start(site.client.cancel_all()), site.place(), site.place()),
    )
    first = JOINED if count > 1 else ALONE
    assert site.written == [first, "GET /v1/time", f"{CANCEL}/7", CANCEL, JOINED]


@pytest.mark.parametrize("code", ["method_not_allowed", "field_invalid"])
@in_event_loop
async def test_cancel_waits_until_orders_that_fall_back_are_written_but_not_for_their_answers(
    monkeypatch: pytest.MonkeyPatch, code: str
) -> None:
    site = Site(monkeypatch)
    site.answers[JOINED] = 405, problem("rejected", code)
    site.connecting[ALONE], site.answering[ALONE] = asyncio.Event(), asyncio.Event()
    orders = site.place("a"), site.place("b")
    cancels = start(site.client.cancel_all()), start(site.client.cancel_all())
    await settle()
    assert site.written == [JOINED]
    site.connecting[ALONE].set()
    await asyncio.gather(*cancels)
    assert site.written == [JOINED, ALONE, ALONE, CANCEL, CANCEL]
    assert site.keys[:3] == [["a", "b"], ["a"], ["b"]]
    site.answering[ALONE].set()
    await asyncio.gather(*orders, site.place(), site.place())
    assert site.written.count(JOINED) == (1 if code == "method_not_allowed" else 2)


@in_event_loop
async def test_orders_that_hang_keep_no_cancel_back_for_long(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    site = Site(monkeypatch)
    site.answering[JOINED] = asyncio.Event()
    orders = site.place(), site.place()
    await start(site.client.cancel(7))
    monkeypatch.setattr(joined_orders, "CANCEL_SECONDS", 0.001)
    await site.client.cancel_all()
    site.answering[JOINED].set()
    await asyncio.gather(*orders)


@in_event_loop
async def test_waits_of_several_cancels_do_not_add_up(monkeypatch: pytest.MonkeyPatch) -> None:
    site, loop = Site(monkeypatch), asyncio.get_running_loop()
    monkeypatch.setattr(requests, "REQUEST_SECONDS", 6_000)
    site.answering[JOINED] = asyncio.Event()
    calls = []
    for _ in range(3):
        calls += [site.place(), site.place(), start(site.client.cancel_all())]
    await settle()
    assert site.written == [JOINED]
    clock = loop.time
    monkeypatch.setattr(loop, "time", lambda: clock() + joined_orders.CANCEL_SECONDS)
    await settle()
    assert site.written == [JOINED, CANCEL] * 3
    site.answering[JOINED].set()
    await asyncio.gather(*calls)


@in_event_loop
async def test_orders_are_placed_in_a_loop_that_starts_tasks_eagerly(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
    site = Site(monkeypatch)
    await site.place()
    await asyncio.gather(site.place(), site.place(), start(site.client.cancel_all()), site.place())
    assert site.written == [ALONE, JOINED, CANCEL, ALONE]


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        ((429, problem("refused", "too_many_requests")), "refused"),
        ((504, problem("unknown", "outcome_unknown")), "unknown"),
        ((502, "a proxy's words"), "unknown"),
        ((200, {"results": [PLACED]}), "unknown"),
        ((200, {"results": [1, 2]}), "unknown"),
    ],
)
@in_event_loop
async def test_failure_of_the_whole_request_reaches_each_caller_and_its_retries(
    monkeypatch: pytest.MonkeyPatch, answer: tuple[int, object], status: str
) -> None:
    site = Site(monkeypatch)
    site.answers[JOINED] = answer
    errors = await errors_of(site.place("a"), site.place("b"))
    assert [(one.status, one.idempotency_key) for one in errors] == [(status, "a"), (status, "b")]
    patient = Site(monkeypatch, retry_seconds=30)
    patient.answers[JOINED] = answer
    await asyncio.gather(patient.place("a"), patient.place("b"))
    assert sorted(patient.keys) == [["a"], ["a", "b"], ["b"]]


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        (problem("refused", "overloaded"), "unknown"),
        (problem("rejected", "key_invalid"), "unknown"),
        (problem("rejected", "cannot_fill", log_index=9), "rejected"),
    ],
)
@in_event_loop
async def test_only_the_engine_can_say_that_a_pending_order_did_nothing(
    monkeypatch: pytest.MonkeyPatch, answer: dict[str, object], status: str
) -> None:
    site = Site(monkeypatch)
    site.answers[JOINED] = 200, {"results": [{"status": "pending", "repeated": False}, PLACED]}
    site.answers[ALONE] = 422, answer
    pending, other = site.place(), site.place()
    assert [one.status for one in await errors_of(pending)] == [status]
    await other


@in_event_loop
async def test_cancelled_caller_is_left_out_and_disturbs_nobody(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    site = Site(monkeypatch)
    site.answering[JOINED] = asyncio.Event()
    early, late, kept = site.place("early"), site.place("late"), site.place("kept")
    await asyncio.sleep(0)
    early.cancel()
    await settle()
    late.cancel()
    cancel = start(site.client.cancel_all())
    await settle()
    assert site.keys == [["late", "kept"]]
    site.answering[JOINED].set()
    await asyncio.gather(kept, cancel)


@in_event_loop
async def test_request_without_callers_is_not_sent(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site(monkeypatch)
    site.connecting[JOINED] = asyncio.Event()
    orders = asyncio.gather(site.place(), site.place())
    await settle()
    orders.cancel()
    await asyncio.wait([orders])
    orders.exception()
    site.connecting[JOINED].set()
    await site.client.cancel_all()
    await settle()
    assert site.written == [CANCEL]


@pytest.mark.parametrize(
    ("wait", "status", "written"),
    [(lambda: asyncio.sleep(0), "rejected", []), (settle, "unknown", [JOINED])],
)
@in_event_loop
async def test_close_tells_each_caller_whether_its_order_may_have_left(
    monkeypatch: pytest.MonkeyPatch,
    wait: Callable[[], Awaitable[None]],
    status: str,
    written: list[str],
) -> None:
    site = Site(monkeypatch, retry_seconds=30)
    site.answering[JOINED] = asyncio.Event()
    orders = site.place(), site.place()
    await wait()
    await site.client.close()
    assert [one.status for one in await errors_of(*orders)] == [status, status]
    assert site.written == written
