"""Measures the processor time of a request, and of the tasks that it starts.

A task runs in steps, from one `await` that waits to the next. `Meter.run` reads the thread's
processor clock around each step, so waiting costs a client nothing.

Fixed weights for routes would not do: the cost depends on the input and the data, and a new route
would be forgotten.
"""

import asyncio
from collections.abc import Callable, Coroutine, Hashable
from contextlib import suppress
from math import inf
from typing import Any, Final, cast

from quorumbook.client.history.database import DatabaseUnavailableError
from quorumbook.cluster.services.web.transport.fairness.processor import (
    DEBT_SECONDS_MAX,
    ProcessorShare,
)
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share
from quorumbook.cluster.services.web.transport.http.callers import Weight
from quorumbook.config.clocks import monotonic, monotonic_ns, thread_time

REFUSAL_SECONDS: Final = 0.001
"""The price of a refused HTTP request. It slows down a client that ignores `Retry-After`."""
ANONYMOUS_WRITE_SECONDS: Final = 0.005
"""The price of a write to the database without an account. It takes another thread and the disk."""
HANDSHAKE_SECONDS: Final = 0.002
"""The price of opening a WebSocket."""
FRAME_SECONDS: Final = 0.000_2
"""The price of a WebSocket frame that is not an order or a cancel, such as a ping."""
MISSED_CANCEL_SECONDS: Final = 0.000_5
"""The price of a cancel that finds no order. Every node has to store and execute it."""
QUERY_SECONDS: Final = 0.000_05
"""The price of a query, for the time that it takes on a node."""
MESSAGE_SECONDS: Final = 0.000_01
WRITE_SECONDS: Final = 0.000_015
BYTE_SECONDS: Final = 2e-9
"""The prices of a stream's output. Reading the clock for each write would make it slower."""
WAITING_MAX: Final = 2_000
"""Requests of one client and one kind that wait for processor time."""
_FREE_WAIT_SECONDS: Final = 0.05
"""A thread may wait so long for the network and for other threads, however cheap its work is."""
_OUTAGE_SECONDS_MAX: Final = 0.3
"""Of a wait for a database that is down or locked, which is not the client's fault."""
_RAN_TOO_LONG: Final = "57014"
"""PostgreSQL's code for a statement that has worked until its time limit."""


class _Step:
    """The step of a task that is running now.

    This is no attribute of the class `Meter`, because each assignment to a class makes Python
    forget where the attributes of its instances are.
    """

    __slots__ = ("meter",)

    def __init__(self) -> None:
        self.meter: Meter | None = None


current_step: Final = _Step()


class Meter:
    """Charges one request, or the subscriptions of one WebSocket, to a client."""

    __slots__ = (
        "began_ns",
        "had_turn",
        "is_open",
        "processor",
        "share",
        "step_began",
        "waits",
        "wallet",
        "weight",
    )

    def __init__(self, share: Share, processor: ProcessorShare | None = None) -> None:
        """Charge `share`. A request begins with its address, until its owner is known."""
        self.share = share
        self.processor = processor or share.processor
        self.wallet: Share | None = None
        """Of a wallet without an account. Its calls to the chain count for it and its address."""
        self.weight: Weight | None = None
        """The kind of request, which decides the priority of its queries. None for a stream."""
        self.began_ns = monotonic_ns()
        self.waits: list[tuple[str, int, int]] | None = None
        """What a request that writes has waited for: see `waits.py`."""
        self.had_turn = False
        self.step_began = 0.0
        self.is_open = True
        """Set it to False at the end. Tasks that outlive a request then cost its client nothing."""

    def run[Result](self, work: Coroutine[Any, Any, Result]) -> Coroutine[Any, Any, Result]:
        """Return a coroutine that does `work`, and charges its processor time."""
        return cast("Coroutine[Any, Any, Result]", _Metered(self, work))

    async def turn(self, kind: Hashable) -> None:
        """Return when the client may use the processor again. Raises Problem if too much waits."""
        self.had_turn = True
        if self.processor.must_wait:
            if self.processor.waiting(kind) >= WAITING_MAX:
                message = f"{WAITING_MAX} of your requests already wait for processor time"
                raise self.share.refusal(Quota.PROCESSOR, message, DEBT_SECONDS_MAX)
            await self.processor.turn(kind)

    async def turn_before_answer(self) -> None:
        """Slow down a client whose request has had no turn, such as one with a wrong signature."""
        self.had_turn = True
        if self.processor.must_wait and self.processor.waiting(Meter) < WAITING_MAX:
            await self.processor.turn(Meter)


class _Metered:
    """A coroutine that passes each step on to another one, and measures it.

    It has no base class, because mypyc would then leave its methods slow.
    """

    __slots__ = ("_meter", "_work")

    def __init__(self, meter: Meter, work: Coroutine[Any, Any, Any]) -> None:
        self._meter = meter
        self._work = work

    def send(self, value: object = None) -> object:
        meter = self._meter
        if not meter.is_open:
            return self._work.send(value)
        current_step.meter, meter.step_began = meter, thread_time()
        try:
            return self._work.send(value)
        finally:
            current_step.meter = None
            meter.processor.charge(thread_time() - meter.step_began)

    def __next__(self) -> object:
        return self.send(None)

    def throw(self, *error: Any) -> object:  # noqa: ANN401 - the forms of `generator.throw`
        meter = self._meter
        if not meter.is_open:
            return self._work.throw(*error)
        current_step.meter, meter.step_began = meter, thread_time()
        try:
            return self._work.throw(*error)
        finally:
            current_step.meter = None
            meter.processor.charge(thread_time() - meter.step_began)

    def close(self) -> None:
        self._work.close()

    def __await__(self) -> _Metered:
        return self

    def __iter__(self) -> _Metered:
        return self


def metered_task(
    loop: asyncio.AbstractEventLoop,
    work: Any,  # noqa: ANN401 - as the loop calls it
    **options: Any,  # noqa: ANN401
) -> asyncio.Task[Any]:
    """Return a task that is charged to the request that starts it. This is the loop's factory."""
    meter = current_step.meter
    if meter is not None and not isinstance(work, _Metered):
        work = meter.run(work)
    return asyncio.Task(work, loop=loop, **options)


def charged[**Arguments, Result](
    work: Callable[Arguments, Result], processor: ProcessorShare, *, with_waits: bool = False
) -> Callable[Arguments, Result]:
    """Return `work` for another thread. It is charged even if its request has ended by then.

    `with_waits` also counts a long wait, during which a query keeps the database busy.
    """
    loop = asyncio.get_running_loop()

    def run(*arguments: Arguments.args, **options: Arguments.kwargs) -> Result:
        began, used, wait_max = monotonic(), thread_time(), inf if with_waits else 0.0
        try:
            return work(*arguments, **options)
        except DatabaseUnavailableError as error:
            if getattr(error.__cause__, "sqlstate", None) != _RAN_TOO_LONG:
                wait_max = min(wait_max, _OUTAGE_SECONDS_MAX)
            raise
        finally:
            waited = min(wait_max, monotonic() - began - _FREE_WAIT_SECONDS)
            seconds = max(thread_time() - used, waited)
            with suppress(RuntimeError):  # The loop has ended.
                loop.call_soon_threadsafe(processor.charge_background, seconds)

    return run


def shared_task[Result](work: Coroutine[Any, Any, Result]) -> asyncio.Task[Result]:
    """Start work that serves all clients, and is not charged to the one that needs it first."""
    return asyncio.Task(work, loop=asyncio.get_running_loop())
