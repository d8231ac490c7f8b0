"""Beyond its capacity, a web process refuses public reads, and other work goes on."""

import asyncio
import threading
from collections.abc import Iterable

import pytest

from quorumbook.cluster.services.web.exchange.venue.history_threads import (
    PUBLIC_THREADS,
    PUBLIC_WAIT_SECONDS,
    PUBLIC_WAITING_LEAST,
    HistoryThreads,
    asker,
)
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.transport.http.read_queue import (
    OVERLOADED_SECONDS,
    VISITOR_WAIT_SECONDS,
    WAITING_LEAST,
    ReadQueue,
)
from tests.support.web.event_loop import in_event_loop


class Process:
    """A queue whose time passes only when a read works."""

    def __init__(self, read_seconds: float) -> None:
        self.now = 0.0
        self.read_seconds = read_seconds
        self.queue = ReadQueue(lambda: self.now, lambda: self.now)
        self.served: list[str] = []
        self.problems: list[Problem] = []

    async def read(self, client: str) -> None:
        try:
            await self.queue.turn(client)
        except Problem as problem:
            self.problems.append(problem)
        else:
            self.now += self.read_seconds
            self.served.append(client)

    def begin(self, clients: Iterable[object]) -> asyncio.Future[list[None]]:
        return asyncio.gather(*(self.read(str(one)) for one in clients))


@in_event_loop
async def test_burst_within_the_capacity_is_served_in_order() -> None:
    process = Process(0.001)
    await process.begin(range(300))

    assert process.served == [str(one) for one in range(300)]
    assert (process.queue.waiting, process.queue.is_overloaded) == (0, False)


@in_event_loop
async def test_few_slow_reads_are_no_overload() -> None:
    process = Process(10.0)
    await process.begin(range(WAITING_LEAST))

    assert process.problems == []


@in_event_loop
async def test_reads_beyond_the_capacity_are_refused_and_reported_for_a_while() -> None:
    process = Process(0.01)
    await process.begin(range(500))

    assert len(process.served) < 100
    assert process.queue.refusals == len(process.problems) == 500 - len(process.served)
    assert {(one.http_status, one.code) for one in process.problems} == {(503, "overloaded")}
    assert process.problems[0].retry_after_ms
    assert process.queue.is_overloaded
    process.now += OVERLOADED_SECONDS
    assert not process.queue.is_overloaded


@in_event_loop
async def test_client_with_many_reads_crowds_out_nobody() -> None:
    process = Process(0.01)
    await process.begin([*["greedy"] * 500, *range(10)])

    assert process.problems
    assert set(process.served[:12]) == {"greedy", *map(str, range(10))}


@in_event_loop
async def test_other_work_waits_for_few_reads() -> None:
    process = Process(0.01)
    reads = process.begin(range(40))
    for _ in range(8):  # A cancel takes several rounds of the loop.
        await asyncio.sleep(0)

    assert len(process.served) <= 5
    await reads
    assert len(process.served) == 40


@in_event_loop
async def test_cancelled_read_does_not_stop_the_queue() -> None:
    process = Process(0.01)
    tasks = [asyncio.create_task(process.read(one)) for one in "abc"]
    await asyncio.sleep(0)
    tasks[1].cancel()
    await tasks[2]

    assert (process.served, process.queue.waiting) == (["a", "c"], 0)


@in_event_loop
async def test_new_visitor_is_refused_before_any_read_that_waits() -> None:
    process = Process(0.0)
    reads = process.begin(range(100))
    await asyncio.sleep(0)
    process.now += VISITOR_WAIT_SECONDS

    with pytest.raises(Problem):
        await process.queue.turn_of_visitor("new")
    await reads
    await process.queue.turn_of_visitor("new")
    assert (len(process.served), process.queue.refusals) == (100, 1)


@in_event_loop
async def test_public_leaves_threads_of_the_history_to_accounts() -> None:
    process, may_end = Process(0.0), threading.Event()
    threads = HistoryThreads(lambda: process.now, process.queue.refusal)

    async def ask(who: object, *, is_slow: bool = False) -> bool:
        asker.set(who)
        return await threads.run(may_end.wait if is_slow else lambda: True)

    with threads.pool:
        addresses = range(PUBLIC_THREADS + PUBLIC_WAITING_LEAST)
        slow = asyncio.gather(*(ask(str(one), is_slow=True) for one in addresses))
        try:
            assert await asyncio.create_task(ask(7))
            process.now += PUBLIC_WAIT_SECONDS
            with pytest.raises(Problem, match="too busy"):
                await ask("late")
        finally:
            may_end.set()
        assert all(await slow)
        assert all([await ask("late") for _ in range(PUBLIC_THREADS + 1)])
