"""The house offers no leg that the engine would refuse."""

from pathlib import Path

import pytest

from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope
from tests.cluster.services.markets.house.running_house import RunningHouse
from tests.cluster.services.markets.resolvers.world import World, at, with_world

pytestmark = pytest.mark.integration


def offered(house: RunningHouse) -> list[int]:
    return [one.market for one in house.offer.legs.values() if one.yes_price or one.yes_bid]


@with_world
async def test_match_that_is_moved_after_its_start_is_quoted_but_is_no_leg(
    world: World, tmp_path: Path
) -> None:
    house = RunningHouse(world, tmp_path)
    house.league.games[0]["start"] = at(10)
    await house.open("cash = 1000")
    assert offered(house) == [1, 2, 3]
    await world.until(12)
    house.league.games[0]["start"] = at(3_600)
    await world.until(25)
    await house.restart("cash = 1000")
    assert (await world.queries.depth(1)).bids
    assert offered(house) == [2, 3]


@with_world
async def test_paused_and_stopped_markets_are_no_legs(world: World, tmp_path: Path) -> None:
    house = await RunningHouse(world, tmp_path).open("cash = 1000")
    await house.client.admin.pause(PauseScope.EVENT, PauseLevel.POST_ONLY, 1)
    await house.client.accounts.activate_kill_switch(Scope.MARKET, 2)
    await house.wait(2)
    assert offered(house) == [3]
    await house.client.admin.pause(PauseScope.EVENT, PauseLevel.NONE, 1)
    await house.wait(2)
    assert offered(house) == [1, 3]
