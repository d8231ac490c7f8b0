"""Concurrent requests share work, but never work that began before they came."""

import asyncio

import pytest

from quorumbook.cluster.services.web.transport.fairness.shared_work import Readings, SharedRuns


class Work:
    """Each run lasts until the test ends it."""

    def __init__(self) -> None:
        self.runs: asyncio.Queue[asyncio.Future[None]] = asyncio.Queue()

    async def __call__(self) -> None:
        end: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.runs.put_nowait(end)
        await end


def test_a_run_serves_only_those_who_came_before_it_began() -> None:
    async def scenario() -> None:
        work = Work()
        runs = SharedRuns(work)
        impatient, *early = (runs.join() for _ in range(3))
        first = await work.runs.get()
        late = runs.join()
        second = await work.runs.get()
        impatient.cancel()

        first.set_result(None)
        await asyncio.gather(*early)
        assert not late.done()

        second.set_exception(ConnectionError())
        with pytest.raises(ConnectionError):
            await late
        assert work.runs.empty()

    asyncio.run(scenario())


def test_callers_during_a_reading_share_the_next_one() -> None:
    async def scenario() -> None:
        work = Work()
        readings = Readings(work, 600)
        early = asyncio.gather(readings.join_next(), readings.join_next())
        first = await work.runs.get()
        late = asyncio.gather(readings.join_next(), readings.join_next())
        modest = asyncio.create_task(readings.join_running())
        await asyncio.sleep(0)
        assert work.runs.empty()

        first.set_result(None)
        await asyncio.gather(early, modest)
        assert not late.done()

        (await work.runs.get()).set_result(None)
        await late
        assert not readings.is_running

    asyncio.run(scenario())


def test_nobody_waits_for_a_late_reading_but_everybody_for_the_one_after_it() -> None:
    async def scenario() -> None:
        work = Work()
        readings = Readings(work, 0.01)
        early = asyncio.create_task(readings.join_next())
        hanging = await work.runs.get()
        await asyncio.gather(early, readings.join_next())
        await readings.join_next()
        await readings.join_running()
        assert work.runs.empty()

        hanging.set_result(None)
        await asyncio.sleep(0)
        await readings.join_next()
        assert work.runs.qsize() == 1

    asyncio.run(scenario())
