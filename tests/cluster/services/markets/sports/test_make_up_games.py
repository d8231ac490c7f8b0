"""A postponed match follows only a make-up game that is marked, or else waits for an operator."""

from dataclasses import replace
from datetime import datetime

import pytest

from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.resolvers.resolver import Resolver
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.markets.sports.make_ups import SeparateGames, replacement
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import HALF, NO, World, at, with_world
from tests.support.league import BY_ID, SOURCE, League, game
from tests.support.sports import EXAMPLES

TEAMS = (Team("Owls 1", "owls 1"), Team("Foxes 1", "foxes 1"))
NBA = read_markets_file(EXAMPLES / "espn-nba.toml").matches[0]
FIRST = Fixture(
    "1", Status.UPCOMING, nanoseconds_of(datetime.fromisoformat("2027-01-27T01:00Z")), TEAMS
)
"""It is on January 26 in New York."""
MARKED = SOURCE + 'makes_up = "/note"\n'


def other(name: str, hours: int, mark: str = "", status: Status = Status.FINISHED) -> Fixture:
    return Fixture(name, status, FIRST.starts_ns + hours * HOUR_NS, TEAMS, makes_up=mark)


@pytest.mark.parametrize(
    ("others", "make_up", "unclear"),
    [
        ([other("2", 24)], None, "2"),
        ([other("2", -20)], None, "2"),
        ([other("2", 24, "Makeup from Jan 26")], "2", None),
        ([other("2", 24, "1")], "2", None),
        ([other("2", 24, "2027-01-27T01:00:00Z")], "2", None),
        ([other("2", 24, "Makeup from Jan 27")], None, "2"),
        ([other("2", 24, "Makeup from Jan 2")], None, "2"),
        ([other("2", 24, "Rain - Makeup date Jan 26")], None, "2"),
        ([other("2", 20), other("3", 24, "Game 2 - Makeup from January 26")], "3", None),
        ([other("2", 20, "1"), other("3", 24, "1")], None, "2"),
        ([other("2", -4, "", Status.POSTPONED), other("3", 24, "Makeup from Jan 26")], None, "3"),
        ([other("2", 24, "1", Status.POSTPONED), other("3", 48)], "2", "3"),
        ([other("2", 20), other("3", 24, "1", Status.UPCOMING)], "3", None),
        ([FIRST, other("2", -20)], None, None),
        ([other("2", 7 * 24 + 1, "1")], None, None),
        ([other("2", 24, "1")._replace(teams=(TEAMS[0], Team("Bears", "bears")))], None, None),
    ],
)
def test_only_a_mark_that_fits_one_match_identifies_the_make_up_game(
    others: list[Fixture], make_up: str | None, unclear: str | None
) -> None:
    match = NBA.event(FIRST).markets[0].match
    assert match is not None
    found = replacement(
        NBA, match, {one.id: one for one in others}, match.deadline_ns, follows_marks=True
    )
    assert [one and one.id for one in found] == [make_up, unclear]


def test_game_that_appears_just_before_the_postponement_is_not_known_to_be_another() -> None:
    games, answer = SeparateGames(), {"1": FIRST}
    for name, minutes in (("2", 600), ("3", 300), ("4", 30), ("5", 20)):
        answer[name] = other(name, 24, status=Status.UPCOMING)
        games.take(answer, (), FIRST.starts_ns - minutes * HOUR_NS // 60)
    assert games.beside("1") == {"1", "2", "3"}


def rematch(name: int, starts: int, **fields: object) -> dict[str, object]:
    return game(1, starts, **fields) | {"id": name}


async def postpone(world: World, league: League, text: str) -> Resolver:
    """List the games, and postpone the first. Its deadline is at second 80."""
    world.answer = league.answer
    world.scheduler(world.file(text))
    resolver, _ = await world.resolvers(world.file(text))
    await world.until(8)
    league.games[0]["state"] = "postponed"
    return resolver


async def state(world: World, second: int) -> int:
    await world.until(second)
    return (await world.queries.markets())[0].state


@pytest.mark.integration
@pytest.mark.parametrize("by_id", ["", BY_ID], ids=["lists", "filter"])
@with_world
async def test_marked_game_is_followed_and_paid(world: World, by_id: str) -> None:
    league = League(game(1, 20))
    await postpone(world, league, MARKED + by_id)
    league.games += [rematch(2, 22), rematch(3, 30, note=at(20))]
    await world.until(20)
    times = await world.queries.market_times(1)
    assert times is not None
    assert times.starts_at_ns == (BEGINS + 30) * 10**9
    league.games[1] |= {"state": "over", "score": [9, 1]}
    assert await state(world, 34) == MarketState.OPEN
    league.games[2] |= {"state": "over", "score": [1, 2]}
    assert await world.paid(78) == NO


@pytest.mark.slow
@pytest.mark.parametrize("old_entry", ["postponed", "planned", "deleted"])
@with_world
async def test_unmarked_game_stops_trading_and_is_left_to_an_operator(
    world: World, old_entry: str
) -> None:
    league = League(game(1, 20))
    resolver = await postpone(world, league, MARKED + BY_ID)
    league.games = [game(1, 20, state=old_entry)] * (old_entry != "deleted") + [rematch(2, 50)]
    assert [await state(world, one) for one in (48, 54)] == [MarketState.OPEN, MarketState.CLOSED]
    league.games[-1] |= {"state": "over", "score": [2, 1]}
    await world.until(90)
    assert await world.queries.resolution(1) is None
    assert "the same teams played its match 2" in resolver.status.cases[1].failure


@pytest.mark.slow
@with_world
async def test_next_game_of_a_series_neither_stops_nor_pays_a_postponed_one(world: World) -> None:
    league = League(game(1, 20), rematch(2, 22))
    await postpone(world, league, SOURCE + BY_ID)
    await world.until(23)
    league.games[1] |= {"state": "over", "score": [2, 1]}
    assert await state(world, 30) == MarketState.OPEN
    league.games[0] |= {"state": "over", "start": at(29), "score": [1, 2]}
    assert await world.paid(70) == NO


@pytest.mark.slow
@with_world
async def test_half_is_paid_only_once_the_lists_show_no_make_up_game(world: World) -> None:
    league = League(game(1, 20))
    resolver = await postpone(world, league, SOURCE + BY_ID)
    await world.until(70)
    league.fixed["/games"] = 503
    await world.until(92)
    assert "in the search for a make-up game" in resolver.status.cases[1].failure
    league.fixed.clear()
    assert await world.paid(130) == HALF


@pytest.mark.integration
@with_world
async def test_market_of_the_last_release_keeps_its_rules_and_follows_no_mark(world: World) -> None:
    (table,) = world.file(MARKED).matches
    fixture = FIRST._replace(starts_ns=(BEGINS + 20) * 10**9)
    match = table.event(fixture).markets[0].match
    assert match is not None
    plan, operator = (
        table.event_of(replace(match, has_old_wording=True), fixture),
        world.exchange.operator,
    )
    assert rules_hash(plan.texts.rules).hex()[:16] == "599b39ca5b6cfe41"  # From the code of 0.7.0.
    await listing.create(operator, old := await listing.survey(operator, plan))
    await listing.finish(operator, old)
    league = League(game(1, 20))
    resolver = await postpone(world, league, MARKED)
    assert (await world.entry())["rules"] == plan.texts.rules
    league.games.append(rematch(2, 30, note="1"))
    assert await state(world, 34) == MarketState.CLOSED
    await world.until(50)
    assert "check whether that is the make-up game" in resolver.status.cases[1].failure
