"""A large exchange makes a list of all markets only now and then."""

import asyncio

import pytest

from quorumbook.cluster.services.web.exchange.event_index import KEPT_SECONDS
from quorumbook.cluster.services.web.exchange.kept_lists import (
    LISTS_KEPT,
    MARKETS_LISTED_EACH_TIME,
    KeptLists,
)
from tests.support.web.event_loop import in_event_loop


class Exchange:
    """Its lists hold the number of times that one was made."""

    def __init__(self, markets: int = MARKETS_LISTED_EACH_TIME + 1) -> None:
        self.now, self.made, self.fails = 0.0, 0, False
        self.lists = KeptLists(range(markets), lambda: self.now)

    async def make(self) -> list[int]:
        await asyncio.sleep(0)
        if self.fails:
            raise TimeoutError
        self.made += 1
        return [self.made]

    async def get(self, key: object = "") -> list[int]:
        return await self.lists.get(key, self.make)


@in_event_loop
async def test_small_exchange_makes_each_list_anew() -> None:
    small = Exchange(MARKETS_LISTED_EACH_TIME)
    assert [await small.get(), await small.get()] == [[1], [2]]


@in_event_loop
async def test_requests_share_a_list_until_it_is_old() -> None:
    large = Exchange()
    assert await asyncio.gather(*map(large.get, ["", "", "other"])) == [[1], [1], [2]]
    assert await large.get() == [1]
    large.now += KEPT_SECONDS
    assert await large.get() == [3]


@in_event_loop
async def test_failure_is_not_kept_and_the_oldest_list_is_dropped() -> None:
    large = Exchange()
    large.fails = True
    with pytest.raises(TimeoutError):
        await large.get(0)
    large.fails = False
    for key in range(LISTS_KEPT + 1):
        assert await large.get(key) == [key + 1]
    assert [await large.get(1), await large.get(0)] == [[2], [LISTS_KEPT + 2]]
