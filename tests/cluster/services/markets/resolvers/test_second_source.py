"""A market on a price that names two sources."""

import pytest
from aiohttp import web
from structlog.testing import capture_logs

from quorumbook.cluster.services.markets.model import MarketsFileError
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import (
    CHAINLINK,
    HALF,
    YES,
    World,
    now,
    with_world,
)

pytestmark = pytest.mark.integration
JSON = 'json = "URL/{seconds}", value = "/price"'
BOTH = f'{CHAINLINK}, give_up = "80s", second = {{ {JSON} }}'


@pytest.mark.parametrize(
    ("early", "late", "failure", "paid"),
    [
        (99, 99, "", YES),
        (1, 1, "127.0.0.1 has 1 against 2", HALF),
        (1, 99, "the sources differ", YES),
        (99, 1, "", HALF),
        (None, None, "HTTP 500", HALF),
    ],
)
@with_world
async def test_winner_is_paid_only_if_both_sources_name_it(
    world: World, early: int | None, late: int | None, failure: str, paid: int
) -> None:
    def answer(_: web.Request) -> object:
        return {"price": early if now() < 55 else late} if early else web.Response(status=500)

    world.answer, file = answer, world.file(world.row(BOTH))
    await world.sell(file)
    first, _ = await world.resolvers(file)
    await world.until(50)
    assert failure in first.status.cases[1].failure
    assert (await world.queries.resolution(1) is None) == bool(failure)
    assert await world.paid(450) == paid
    assert "do not agree 80 seconds after the close, both" in (await world.entry())["rules"]


@pytest.mark.parametrize(("late", "is_error"), [(1.5, False), (15, True)])
@with_world
async def test_value_that_comes_a_moment_after_the_close_is_no_error(
    world: World, late: float, *, is_error: bool
) -> None:
    def answer(request: web.Request) -> object:
        asked = int(request.path.rpartition("/")[2]) - BEGINS
        return {} if asked > 10 and now() < asked + late else {"price": 99}

    world.answer, file = answer, world.file(world.row(BOTH))
    await world.sell(file)
    with capture_logs() as logs:
        await world.resolvers(file)
        assert await world.paid(450) == YES
    assert any(one["event"] == "resolver_failed" for one in logs) == is_error


@with_world
async def test_second_source_is_another_one_that_works_and_stays(world: World) -> None:
    with pytest.raises(MarketsFileError, match="not another source"):
        world.file(world.row(f"{JSON}, second = {{ {JSON.replace('/price', '/last')} }}"))
    world.answer = lambda _: {"price": 3}
    with pytest.raises(MarketsFileError, match="has nothing at /prices"):
        await world.sell(world.file(world.row(BOTH.replace("/price", "/prices"))))
    await world.sell(world.file(world.row(BOTH)))
    with pytest.raises(MarketsFileError, match="was listed with another source"):
        await world.resolver(world.file(world.row(BOTH.partition(", second")[0])))
