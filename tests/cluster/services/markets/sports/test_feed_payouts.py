"""Feeds without a filter by ID, with false ends and with outages pay rightly, in skipped time."""

import pytest
from aiohttp import web

from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.sports.fixture_requests import PastDays, fixtures_by_id
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import NO, YES, World, with_world
from tests.support.league import BY_ID, SOURCE, League, game

pytestmark = pytest.mark.slow
DAY = 86_400


async def start(world: World, league: League, text: str = SOURCE, resolvers: int = 2) -> Scheduler:
    world.answer = league.answer
    scheduler = world.scheduler(world.file(text))
    await world.resolvers(world.file(text), resolvers)
    await world.until(8)
    return scheduler


@pytest.mark.parametrize("by_id", ["", BY_ID], ids=["none", "ignored"])
@with_world
async def test_match_is_paid_without_a_filter_by_id(world: World, by_id: str) -> None:
    league = League(game(1, 10), game(2, -600, state="live"))
    league.fixed["/some"] = league.games
    await start(world, league, SOURCE + by_id)
    league.games[0] |= {"state": "over", "score": [102, 97]}
    assert await world.paid(60) == YES


@with_world
async def test_match_that_has_left_the_list_is_found_on_any_day_before_its_deadline(
    world: World,
) -> None:
    (table,) = world.file(SOURCE.replace('"60s"', '"7d"')).matches
    for days in range(2, 7):
        played = game(1, -days * DAY, state="over", score=[4, 8])
        world.answer = League(game(1, -7 * DAY, state="postponed"), played).answer
        found = await fixtures_by_id(Sources(), table, ["1"], {"1": BEGINS * 10**9})
        assert found["1"].result == "away"


@pytest.mark.parametrize("by_id", ["", BY_ID])
@with_world
async def test_result_that_resolvers_have_missed_does_not_pay_half(
    world: World, by_id: str
) -> None:
    league = League(game(1, 10))
    await start(world, league, SOURCE + by_id, resolvers=0)
    league.games[0] |= {"state": "over", "score": [2, 1]}
    await world.until(18)
    league.games.clear()
    file = world.file(SOURCE + by_id)
    resolver, _ = [await world.resolver(file, has_database=True) for _ in range(2)]
    assert await world.paid(100) is None
    assert "no longer" in resolver.status.cases[1].failure


@with_world
async def test_end_before_the_start_counts_neither_then_nor_after_the_start(world: World) -> None:
    league = League(game(1, 25))
    await start(world, league)
    league.games[0]["state"] = "over"
    await world.until(40)
    assert [one.state for one in await world.queries.markets()] == [MarketState.OPEN]
    league.games[0]["score"] = [0, 2]
    assert await world.paid(80) == NO


@pytest.mark.parametrize(("answer", "reason"), [(403, "HTTP 403"), ([], "does not find it")])
@with_world
async def test_nothing_is_sold_until_the_request_for_the_payout_works(
    world: World, answer: object, reason: str
) -> None:
    league = League(game(1, 100))
    league.fixed["/some"] = answer
    scheduler = await start(world, league, SOURCE + BY_ID, resolvers=0)
    assert (await world.queries.markets(), reason in scheduler.trouble()) == ([], True)
    league.fixed.clear()
    await world.until(15)
    assert (len(await world.queries.markets()), scheduler.trouble()) == (1, "")


@with_world
async def test_id_that_the_provider_refuses_holds_up_no_other_match(world: World) -> None:
    league = League(*(game(one, 100) for one in range(1, 5)))
    world.answer = lambda request: (
        web.Response(status=400) if "1" in request.query.get("ids", "") else league.answer(request)
    )
    world.scheduler(world.file(SOURCE + BY_ID))
    await world.until(25)
    assert len(await world.queries.markets()) == 3


@with_world
async def test_nothing_is_sold_if_no_result_can_be_read(world: World) -> None:
    league = League(game(1, 100), *(game(one, -600, state="over") for one in (2, 3, 4)))
    scheduler = await start(world, league, SOURCE.replace("/score/", "/goals/"), resolvers=0)
    assert await world.queries.markets() == []
    assert "has nothing at /goals/0" in scheduler.trouble()


@pytest.mark.parametrize("outage", ["down", "mute", "next day", "down after a doubt"])
@with_world
async def test_outage_alone_does_not_dispute_a_result(world: World, outage: str) -> None:
    league = League(game(1, 10))
    await start(world, league)
    league.games[0] |= {"state": "over", "score": [2, 1]}
    second = 10
    while not ((found := await world.queries.resolution(1)) and found.final_at_ns):
        await world.until(second := second + 1)
    if "doubt" in outage:
        league.games[0]["score"] = [None, None]
        await world.until(second + 10)
    league.fixed["/games"] = [] if outage == "next day" else 503
    world.is_mute = lambda: outage == "mute"
    assert await world.paid(second + 25) == (None if "doubt" in outage else YES)


@pytest.mark.parametrize("starts", [10, None])
@with_world
async def test_goalless_end_of_a_match_that_nobody_saw_is_not_believed(
    world: World, starts: int | None
) -> None:
    league = League(game(1, 10))
    await start(world, league)
    await world.until(15)
    league.games[0] |= {"state": "over"} | ({} if starts else {"start": None})
    league.fixed["/games"] = league.games
    await world.until(40)
    assert [one.state for one in await world.queries.markets()] == [MarketState.OPEN]
    if starts is None:  # The deadline closes it, and then it waits for an operator.
        assert await world.paid(110) is None


@with_world
async def test_failed_search_for_one_match_spares_the_others_and_the_provider(world: World) -> None:
    (table,) = world.file(SOURCE.replace('"60s"', '"7d"')).matches
    league, past_days = League(game(1, -600, state="over", score=[4, 8])), PastDays()
    world.answer = lambda request: (
        web.Response(status=500) if request.query["day"] < "2026-12-31" else league.answer(request)
    )
    for _ in range(2):
        world.asked.clear()
        deadlines = {"2": BEGINS * 10**9}
        found = await fixtures_by_id(Sources(), table, ["1", "2"], deadlines, past_days=past_days)
        assert (found["1"].result, "HTTP 500" in found["2"].fault) == ("away", True)
    assert len(world.asked) == 3  # Only yesterday, today and tomorrow.
