"""Providers that go backwards, change their mind or contradict each other, in skipped time."""

from contextlib import AsyncExitStack
from datetime import datetime
from pathlib import Path

import pytest
from aiohttp import web
from structlog.testing import capture_logs

from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets.resolvers.reading import ContradictionError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.markets.sports.second_provider import SecondProvider
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.terms import Intent, MarketState
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, at, now, with_world
from tests.cluster.services.markets.sports.recorded_matches import read_recording, replay
from tests.cluster.services.markets.sports.test_matches import (  # noqa: F401 - `_tokens` is a fixture
    AWAY,
    FOOTBALL,
    HOME,
    THIRDS,
    Season,
    _tokens,
)
from tests.cluster.services.markets.sports.test_results import football
from tests.support.markets import USDC, serving
from tests.support.sports import Game, State, settings

pytestmark = pytest.mark.slow
OLD_COPIES: list[dict[str, object]] = [
    {"status": "upcoming", "starts": -2_400},
    {"status": "upcoming", "starts": 140},
    {"status": "postponed"},
    {"status": "cancelled"},
    {"status": "deleted"},
    {"status": "2027-01-01 14:00:00Z"},
    {"teams": ("Harbour City", "Stand-ins")},
]


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize("true", [State(120), State(-2_400, "playing")], ids=["before", "in play"])
@with_world
async def test_old_copy_cancels_no_order(world: World, true: State, *, restarts: bool) -> None:
    games = [
        Game(5_001 + place, State(120)).then(8, **true._asdict()).then(27, **old)
        for place, old in enumerate(OLD_COPIES[: -1 if restarts else None])
    ]
    season = await Season(world, *(one.then(36, **true._asdict()) for one in games)).start(0)
    trader = await world.exchange.trader(100 * USDC)
    await world.until(22)
    for market in await world.queries.markets():
        await trader.orders.place(market.number, Intent.BUY_YES, 4_000, 1_000)
    await world.until(28)
    if restarts:
        await world.exchange.stop(season.task)
        world.scheduler(season.file)
    await world.until(60)
    assert [one.orders for one in await world.queries.markets()] == [1] * len(games)


@with_world
async def test_match_that_is_postponed_until_its_start_still_cancels_orders(world: World) -> None:
    game = Game(5_001, State(40)).then(12, status="postponed").then(42, status="upcoming")
    season = await Season(world, game.then(65, status="playing")).start(0)
    await (await world.exchange.trader(100 * USDC)).orders.place(1, Intent.BUY_YES, 4_000, 1_000)
    assert [await season.has_orders(one) for one in (41, 74)] == [True, False]


@with_world
async def test_contradiction_is_named_and_a_withdrawn_result_that_returns_once_is_not_paid(
    world: World,
) -> None:
    unclear = {"score": football("AWAY_TEAM REGULAR 1:0")["score"]}
    game = FOOTBALL.played(10, 20, (1, 0)).then(50, fields=unclear).then(110, fields=None)
    season = await Season(world, game.then(117, score=(0, 1))).start()
    await world.until(105)
    assert "winner 'AWAY_TEAM', fullTime '1:0'" in season.resolvers[0].status.cases[1].failure
    assert await season.paid(1) == AWAY


@with_world
async def test_cancelled_match_with_a_new_date_is_named_and_then_listed_again(world: World) -> None:
    game = FOOTBALL.then(6, status="cancelled").then(100, status="upcoming", starts=130)
    early = Game(2, State(170)).then(6, status="cancelled").then(30, status="upcoming")
    season = await Season(world, game.played(130, 140, (1, 0)), early).start()
    await world.until(50)
    assert "match 2, Harbour City v Mountain United, is not listed" in season.scheduler.trouble()
    await world.until(125)
    assert await season.paid(1) == THIRDS
    again = await world.queries.event_by_key("football #1/2")
    assert again is not None
    markets = await world.queries.markets(again.number)
    assert {one.state for one in markets} == {MarketState.OPEN}
    assert [await world.paid(260, one.number) for one in markets] == HOME


@with_world
async def test_old_copy_brings_back_no_start_and_no_cancelled_match(world: World) -> None:
    moved = Game(5_001, State(140)).then(12, starts=40).then(50, starts=140).then(56, starts=40)
    paused = Game(5_002, State(60)).then(12, status="postponed").then(50, status="upcoming")
    gone = Game(5_003, State(150)).then(6, status="cancelled").then(100, status="upcoming")
    games = moved.then(62, status="playing"), paused.then(56, status="postponed")
    season = await Season(world, *games, gone.then(107, status="cancelled")).start()
    trader = await world.exchange.trader(100 * USDC)
    await world.until(45)
    for name in (5_001, 5_002):
        await trader.orders.place(
            (await season.markets(name))[0].number, Intent.BUY_YES, 4_000, 100
        )
    assert await season.paid(5_003, 99) == [5_000]
    await world.until(125)
    assert sorted(one.orders for one in await world.queries.markets()) == [0, 1, 1]


@with_world
async def test_each_match_without_a_market_is_logged_once(world: World) -> None:
    states = State(50), State(60), State(-5), State(-5, "playing"), State(50, teams=())
    with capture_logs() as lines:
        await Season(world, *(Game(*one) for one in enumerate(states)), most=1).start(0)
        await world.until(15)
    left_out = [one["match"] for one in lines if one["event"] == "match_not_listed"]
    assert sorted(left_out) == ["1", "2", "3", "4"]


SECOND = """
[matches.source.second]
name = "Other"
json = "OTHER/?from={from}"
names = { "Utd" = "Mountain United" }
id = "/0"
starts = "/1"
status = "/2"
home = "/3"
away = "/4"
winner = "/5"
upcoming = "planned"
finished = "over"
"""


@with_world
async def test_two_providers_pay_only_where_they_agree(world: World) -> None:
    async def other(_: web.Request) -> web.Response:
        status = "over" if now() > 45 else "planned"
        winners = {1: "away", 2: "home", 3: "away" if now() > 110 else "draw"}
        rows = [
            [90 + n, at(60), status, "Utd", f"Köln {n} F.C.", won] for n, won in winners.items()
        ]
        return web.json_response(
            [*rows, [95, at(60), "?" if now() > 9 else status, "Utd", "Koln 5"]]
        )

    games = [Game(n, State(30, teams=(f"Koln {n}", "Mountain United"))) for n in (1, 2, 3, 4)]
    async with serving(other) as url:
        season = Season(world, *(one.played(30, 40, (1, 0)) for one in games))
        only_here = Game(5, State(30, teams=("Koln 5", "Mountain United")))
        season.provider.games.append(only_here.then(10, status="cancelled"))
        text = settings("football", "URL", poll="5s", challenge="50s", wait="60s")
        season.file = world.file(text + SECOND.replace("OTHER", url))
        season.scheduler = Scheduler(season.file, season.creator, world.catalogue)
        await season.start()
        assert "Other does not list Koln 4 v Mountain United" in season.scheduler.trouble()
        assert "A result counts only if Other has it too" in (await world.entry())["rules"]
        await world.until(100)
        assert await season.paid(5, 0) == [None] * 3
        failures = str([one.failure for one in season.resolvers[0].status.cases.values()])
        assert "match 2: football-data.org says home, and Other says away" in failures
        assert [await season.paid(one) for one in (1, 2, 3, 4)] == [HOME, THIRDS, HOME, []]


@pytest.mark.parametrize("lie", ["swapped ids", "earlier match", "later match"])
@with_world
async def test_first_provider_does_not_choose_what_confirms_it(world: World, lie: str) -> None:
    day = 24 * 3_600
    days = {-30: "away", 0: "home", 1: "away"}

    async def other(_: web.Request) -> web.Response:
        return web.json_response(
            [[90 + n, at(n * day), "over", "A", "B", won] for n, won in days.items()]
        )

    starts_ns = nanoseconds_of(datetime.fromisoformat(at(0)))
    true = Fixture("1", Status.FINISHED, starts_ns, (Team("A", "1"), Team("B", "2")), "home")
    false = {
        "swapped ids": true._replace(teams=(Team("A", "2"), Team("B", "1"))),
        "earlier match": true._replace(starts_ns=starts_ns - 30 * day * 10**9, result="away"),
        "later match": true._replace(starts_ns=starts_ns + day * 10**9, result="away"),
    }[lie]
    async with serving(other) as url, AsyncExitStack() as stack:
        sources = Sources()
        stack.push_async_callback(sources.close)
        (table,) = world.file(settings("football", "URL") + SECOND.replace("OTHER", url)).matches
        match, second = table.event(true).markets[0].match, SecondProvider(sources, table)
        assert match is not None
        await second.confirm(await second.as_listed(match, true), is_past_deadline=False)
        old = true._replace(teams=(Team("Utd", "1"), Team("B", "2")))
        renamed = true._replace(teams=(Team("Mountain United", "1"), Team("B", "2")))
        respelled = table.event(old).markets[0].match
        assert respelled is not None
        assert await second.as_listed(respelled, renamed) == renamed
        with pytest.raises(ContradictionError):
            await second.confirm(await second.as_listed(match, false), is_past_deadline=False)


LEAGUE_WIN = {1_000: football("HOME_TEAM REGULAR 3:0 0:0 0:0 0:0")}
FINISHED_TOO_EARLY = {
    900: football("DRAW REGULAR 0:0") | {"stage": "LAST_16"},
    1_200: football("DRAW EXTRA_TIME 0:0 - 0:0", "IN_PLAY"),
    1_400: football("HOME_TEAM EXTRA_TIME 1:0 - 1:0"),
}


@pytest.mark.parametrize(("end", "result"), [(LEAGUE_WIN, "home"), (FINISHED_TOO_EARLY, "draw")])
def test_recording_is_replayed_to_its_payout(
    tmp_path: Path, end: dict[int, dict[str, object]], result: str
) -> None:
    answers = {
        -100: football("- REGULAR -", "TIMED"),
        10: football("DRAW REGULAR 0:0", "IN_PLAY"),
        700: football("- REGULAR -", "TIMED"),
        820: football("DRAW REGULAR 0:0", "IN_PLAY"),
        **end,
    }
    lines = (encode_json({"seen": BEGINS + seen, "match": one}) for seen, one in answers.items())
    (tmp_path / "answers.jsonl").write_bytes(b"\n".join(lines))
    matches = read_recording(tmp_path / "answers.jsonl", 100)
    assert replay(matches) == []
    assert (matches[1].paid, matches[1].has_order, matches[1].end) == (result, True, max(end) + 100)
