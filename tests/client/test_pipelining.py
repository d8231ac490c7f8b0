"""Requests that share their round trips give the results and errors of a loop."""

import asyncio

import pytest

from quorumbook.client.pipelining import each, each_after_first, together


class Work:
    """Later items need fewer rounds of the event loop, so they end first."""

    def __init__(self, *failing: int) -> None:
        self.failing, self.most = failing, 0
        self.started: list[int] = []
        self.running: set[int] = set()

    async def __call__(self, item: int) -> int:
        self.started.append(item)
        self.running.add(item)
        self.most = max(self.most, len(self.running))
        try:
            for _ in range(20 - item):
                await asyncio.sleep(0)
            if item in self.failing:
                raise ValueError(item)
            return -item
        finally:
            self.running.remove(item)


def test_items_start_in_order_and_within_the_bound() -> None:
    work = Work()
    assert asyncio.run(each(work, range(10), 4)) == [-one for one in range(10)]
    assert (work.started, work.most) == ([*range(10)], 4)


def test_error_is_that_of_the_first_item_that_fails() -> None:
    work = Work(1, 3)

    async def run() -> None:
        with pytest.raises(ValueError, match="1"):
            await each(work, range(10), 4)
        assert not work.running
        with pytest.raises(ValueError, match="1"):
            await together(work(0), work(1), work(3))

    asyncio.run(run())
    assert max(work.started) < 5


def test_cancelling_leaves_nothing_running() -> None:
    async def run() -> None:
        task = asyncio.ensure_future(each(lambda _: asyncio.Event().wait(), range(10), 4))
        await asyncio.sleep(0)
        task.cancel()
        await asyncio.wait([task])
        assert len(asyncio.all_tasks()) == 1

    asyncio.run(run())


def test_nothing_follows_a_first_item_that_fails() -> None:
    work = Work(0)
    with pytest.raises(ValueError, match="0"):
        asyncio.run(each_after_first(work, range(10)))
    assert work.started == [0]
