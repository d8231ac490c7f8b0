"""Matches with the shipped settings, from their listing to their payout, in skipped time."""

import asyncio
from collections.abc import Callable
from contextlib import suppress

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client, RejectedError
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.config.json_text import decode_json
from quorumbook.node.domain.terms import Intent, MarketState, Role
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.test_resolver import figure
from tests.cluster.services.markets.resolvers.world import World, now, with_world
from tests.support.markets import USDC
from tests.support.sports import TOKEN, VARIABLES, Game, Provider, State, _team, settings

pytestmark = pytest.mark.slow
HOME, DRAW, AWAY = [10_000, 0, 0], [0, 10_000, 0], [0, 0, 10_000]
THIRDS = [3_333, 3_334, 3_333]
FOOTBALL, ESPORTS = Game(1, State(30)), Game(5_001, State(30))


@pytest.fixture(autouse=True)
def _tokens(monkeypatch: pytest.MonkeyPatch) -> None:
    for variable in VARIABLES:
        monkeypatch.setenv(variable, TOKEN)


class Season:
    """A provider, and a scheduler with a creator's key. The deadline is 150 s after a start."""

    def __init__(self, world: World, *games: Game, **keys: object) -> None:
        """Play these matches. Programs poll each 5 s, and the limit is as tight as for a minute."""
        self.world, self.provider = world, Provider(BEGINS, *games, per_minute=120)
        world.answer = self.provider.answer
        self.file = self.file_with(**keys)
        self.key = SigningKey.generate()
        self.scheduler = Scheduler(self.file, self.creator, world.catalogue)

    def file_with(self, **keys: object) -> MarketsFile:
        """Return the shipped files."""
        keys = {"poll": "5s", "challenge": "50s", "wait": "150s", **keys}
        return self.world.file(
            "".join(settings(one, "URL", **keys) for one in ("football", "esports"))
        )

    def creator(self) -> Client:
        """Return a client with the scheduler's key."""
        return self.world.exchange.client(self.key)

    async def start(self, resolvers: int = 2) -> Season:
        """Start the programs, and let them list."""
        await self.world.exchange.operator.admin.grant_key(Role.CREATOR, bytes(self.key.verify_key))
        self.task = self.world.exchange.start(self.scheduler.run())
        self.resolvers = await self.world.resolvers(self.file, resolvers)
        await self.world.until(now() + 5)
        return self

    async def markets(self, name: int) -> list[MarketRecord]:
        """Return the markets of a match."""
        table = "football" if name < 5_000 else "esports"
        event = await self.world.queries.event_by_key(f"{table} #{name}")
        return await self.world.queries.markets(event.number) if event else []

    async def paid(self, name: int, until: float = 330) -> list[int | None]:
        """Return what each market of a match has paid by then."""
        return [await self.world.paid(until, one.number) for one in await self.markets(name)]

    async def maker(self) -> MakerStatus:
        """Start a market maker."""
        status, client = MakerStatus(), await self.world.exchange.trader(10_000 * USDC)
        self.world.exchange.start(Maker(client, self.file, status).run())
        return status

    async def has_orders(self, at: float, market: int = 1) -> bool:
        """Return whether a book has bids at a time."""
        await self.world.until(at)
        return bool((await self.world.queries.depth(market)).bids)


def _scripts(game: Game) -> list[tuple[Game, list[int], int]]:
    """Return what may happen to a match, with the payouts for three answers and for two sides."""
    home, away = game.first.teams
    won = game.played(30, 50, (2, 1))
    return [
        (won, HOME, 10_000),
        (game.played(30, 50, (0, 1)), AWAY, 0),
        (game.played(30, 50, (1, 1)), DRAW, 5_000),
        (won.then(80, score=(2, 3)), AWAY, 0),
        (won.then(70, score=(2, 2)).then(95, score=(2, 3)), AWAY, 0),
        (won.then(80, status="cancelled"), THIRDS, 5_000),
        (won.then(70, status="playing").then(120, status="finished", score=(2, 3)), AWAY, 0),
        (won.then(250, score=(2, 3)), HOME, 10_000),
        (game.then(20, status="cancelled"), THIRDS, 5_000),
        (game.then(20, status="cancelled").played(45, 60, (0, 1)), AWAY, 0),
        (game.then(20, status="postponed"), THIRDS, 5_000),
        (game.then(20, starts=90 * 86_400), THIRDS, 5_000),
        (game.then(20, starts=170).played(170, 200, (1, 0)), HOME, 10_000),
        (game.then(20, starts=185).played(185, 200, (1, 0)), THIRDS, 5_000),
        (game.then(30, status="playing").then(40, status="postponed"), THIRDS, 5_000),
        (game.then(20, status="deleted"), THIRDS, 5_000),
        (game.then(20, teams=(away, f"{home} FC")).played(30, 50, (1, 0)), AWAY, 0),
        (game.then(20, teams=(home, "Stand-ins")).played(30, 50, (1, 0)), THIRDS, 5_000),
    ]


@with_world
async def test_each_match_pays_as_its_terms_say(world: World) -> None:
    scripts, games = _scripts(FOOTBALL), []
    for place in range(len(scripts)):  # With the same teams, one could be another's make-up game.
        game, _, _ = _scripts(Game(1, State(30, teams=(f"Home {place}", f"Away {place}"))))[place]
        games += [Game(first + place, game.first, game.changes) for first in (1, 5_001)]
    games.append(Game(99, State(30, extra_time=(3, 1))).played(30, 50, (1, 1)))
    season = await Season(world, *games).start()
    await world.until(25)
    assert not season.scheduler.trouble()
    paid = [
        (await season.paid(1 + at), *await season.paid(5_001 + at)) for at in range(len(scripts))
    ]
    assert paid == [(three, two) for _, three, two in scripts]
    assert await season.paid(99) == DRAW
    assert not season.provider.refused


@with_world
async def test_match_is_listed_once_with_its_teams_when_they_are_known(world: World) -> None:
    game = Game(5_001, State(60, teams=("Foxes",))).then(10, teams=("Foxes", "Owls <b>\u202e"))
    season = await Season(world, game.then(25, starts=80), Game(5_002, State(60 * 3_600))).start()
    assert await world.queries.markets() == []
    await world.until(35)
    (market,), entry = await world.queries.markets(), await world.entry()
    assert (market.state, entry["title"]) == (MarketState.OPEN, "Foxes v Owls <b>")
    assert decode_json(entry["resolver_rule"])["sides"] == ["Foxes", "Owls <b>"]
    assert "the deadline, 2027-01-01 14:03:30 UTC" in entry["rules"]
    times = await world.queries.market_times(1)
    assert times is not None
    assert times.starts_at_ns == int(entry["game_start"]) == (BEGINS + 80) * 10**9
    assert TOKEN not in str(entry)
    assert not season.scheduler.trouble()


@with_world
async def test_all_pages_are_read_and_the_earliest_matches_come_first(world: World) -> None:
    games = [Game(5_000 + one, State(1_000 - one)) for one in range(1, 206)]
    await Season(world, *games, most=2).start(resolvers=0)
    await world.until(15)
    assert {one.name for one in await world.queries.events()} == {"esports #5205", "esports #5204"}


@with_world
async def test_maker_leaves_at_each_start_and_returns_for_a_new_one(world: World) -> None:
    game = ESPORTS.then(15, status="postponed").then(40, status="upcoming", starts=70)
    season = await Season(world, game.then(70, status="playing")).start(resolvers=0)
    await season.maker()
    books = [await season.has_orders(at) for at in (12, 26, 65, 71, 100)]
    assert books == [True, False, True, False, False]


@with_world
async def test_early_start_cancels_orders_and_the_end_closes_the_market(world: World) -> None:
    await (season := Season(world, Game(5_001, State(100)).played(20, 40, (1, 0)))).start(0)
    trader = await world.exchange.trader(100 * USDC)
    await trader.orders.place(1, Intent.BUY_YES, 4_000, 1_000)
    assert [await season.has_orders(at) for at in (15, 29)] == [True, False]
    await trader.orders.place(1, Intent.BUY_YES, 4_000, 1_000)
    assert await season.has_orders(39)
    await world.until(49)
    assert (await season.markets(5_001))[0].state == MarketState.CLOSED


@with_world
async def test_maker_leaves_without_the_scheduler_and_without_the_provider(world: World) -> None:
    early, other = Game(5_001, State(100)).then(20, status="playing"), Game(5_002, State(101))
    season = await Season(world, early, other).start(resolvers=0)
    status = await season.maker()
    await world.exchange.stop(season.task)
    first, second = [(await season.markets(one))[0].number for one in (5_001, 5_002)]
    assert [await season.has_orders(30, one) for one in (first, second)] == [False, True]
    season.provider.is_down = True
    assert not await season.has_orders(62, second)
    assert "the list of esports: PandaScore answers HTTP 503" in status.failing_sources


@with_world
async def test_losing_outcomes_are_not_late_for_a_resolver_that_has_just_started(
    world: World,
) -> None:
    season = await Season(world, FOOTBALL.played(30, 40, (1, 0))).start()
    await world.until(65)
    season.provider.is_down = True
    restarted = await world.resolver(season.file)
    await world.until(70)
    assert [one.is_proposed for one in restarted.status.cases.values()].count(False) == 2
    assert figure(restarted, "waiting_seconds") == 0


@with_world
async def test_proposal_that_names_no_winner_leaves_the_other_outcomes_waiting(
    world: World,
) -> None:
    season = await Season(world, FOOTBALL.then(30, status="playing")).start()
    await world.until(40)
    admin, markets = world.exchange.operator.admin, await season.markets(1)
    for market in markets:
        await admin.close_market(market.number)
    await world.until(45)
    await admin.propose_resolution(markets[0].number, THIRDS[0], bytes(32))
    await world.until(70)
    first = season.resolvers[0]
    assert first.status.cases[markets[0].number].is_proposed
    assert figure(first, "waiting_seconds") > 0


@with_world
async def test_provider_that_is_down_or_forgets_a_result_pays_nobody(world: World) -> None:
    won = FOOTBALL.played(30, 40, (1, 0))
    season = await Season(
        world, won.then(65, status="deleted"), ESPORTS.played(30, 100, (0, 1))
    ).start()
    await world.until(90)
    await world.restart_resolvers(season.file)
    season.provider.is_down = True
    await world.until(220)
    assert "answers HTTP 503" in season.scheduler.trouble()
    assert await season.paid(5_001, 0) == [None]
    season.provider.is_down = False
    assert await season.paid(5_001) == [0]
    assert THIRDS[0] not in await season.paid(1, 340)


@with_world
async def test_unknown_status_is_named_and_delays_no_other_match(world: World) -> None:
    season = await Season(world, FOOTBALL.then(0, status="ODD"), Game(2, State(30))).start(0)
    assert len(await season.markets(2)) == 3
    assert "match 1 of football-data.org has the status 'ODD'" in season.scheduler.trouble()


@pytest.mark.parametrize("commands", range(1, 8))
@with_world
async def test_scheduler_that_is_killed_while_it_lists_goes_on(world: World, commands: int) -> None:
    season = Season(world, Game(1, State(40)).then(2, starts=45))
    first = world.exchange.nodes[0]
    await world.exchange.operator.admin.grant_key(Role.CREATOR, bytes(season.key.verify_key))
    task = world.exchange.start(season.scheduler.run())
    while not await world.queries.events():
        await asyncio.sleep(0)
    before = first.venue.state.commands  # Several of them can share one log entry.
    while first.venue.state.commands < before + 2 * commands - 2:
        await asyncio.sleep(0)
    await world.exchange.stop(task)
    await world.until(3)
    again = world.scheduler(season.file)
    await world.until(15)
    markets = await world.queries.markets()
    assert [one.state for one in markets] == [MarketState.OPEN] * 3
    for one in markets:
        times = await world.queries.market_times(one.number)
        assert times is not None
        assert times.starts_at_ns == (BEGINS + 45) * 10**9
    assert not again.trouble()


def _fixture(name: str, starts: int) -> Fixture:
    teams = tuple(Team(one, str(_team(one)["id"])) for one in ESPORTS.first.teams)
    return Fixture(name, Status.UPCOMING, (BEGINS + starts) * 10**9, teams)


@with_world
async def test_false_markets_stop_nobody_and_are_never_attested(world: World) -> None:
    over = Game(5_002, State(-600, "finished", score=(1, 0)))
    late = Game(5_003, State(50 * 3_600))
    season = await Season(world, ESPORTS.played(30, 50, (1, 0)), over, late).start(resolvers=0)
    table, thief = season.file.matches[1], await season.creator().open()
    for fixture in (_fixture("5002", 20), _fixture("5003", -130), _fixture("no-such", 20)):
        one = await listing.survey(thief, table.event(fixture))
        await listing.create(thief, one)
        await listing.finish(thief, one)
    real = table.event(_fixture("5001", 30))
    twin = (await thief.admin.create_event(real.name, exclusive=False)).result
    await thief.admin.create_market(twin, real.markets[0].name, tick=100)
    await thief.admin.create_market(1, real.markets[0].name, tick=100, key="another")
    for number in range(2, 7):
        with suppress(RejectedError):
            await thief.admin.set_market_times(number, closes_at_ns=(BEGINS + 20) * 10**9)
    await season.maker()
    assert [await season.has_orders(15, one) for one in range(1, 7)] == [True] + [False] * 5
    assert "this scheduler has not listed it" in season.scheduler.trouble()
    resolvers = [await world.resolver(season.file, has_database=True) for _ in range(2)]
    await world.resolver(season.file)  # Without the catalogue, it asks for the unknown ID.
    assert await world.paid(200) == 10_000
    await world.until(200)
    assert max(one.status.attestations for one in resolvers) == 1
    for number in range(2, 7):
        found = await world.queries.resolution(number)
        assert len(found.attestations if found else ()) <= (number < 4)  # Those are real matches.
    assert all("may not have listed" in one.failure for one in resolvers[0].status.cases.values())


@with_world
async def test_false_period_of_a_series_does_not_keep_resolvers_from_starting(world: World) -> None:
    text = '[[series]]\nname = "a"\ntitle = "A"\nperiod = "1h"\nrule = "up or down"\nsource = '
    file, other = (world.file(f'{text}{{ simulated = "{one}" }}') for one in "AB")
    world.scheduler(file)
    await world.until(3)
    false = await listing.survey(
        world.exchange.operator, other.series[0].event((BEGINS + 86_400) * 10**9)
    )
    await listing.create(world.exchange.operator, false)
    resolver = await world.resolver(file, has_database=True)
    await world.until(8)
    failures = [one.failure for one in resolver.status.cases.values() if one.failure]
    assert len(failures) == 1
    assert "was listed with another source" in failures[0]


@pytest.mark.parametrize("start", [World.sell, lambda world, file: world.resolvers(file)])
@with_world
async def test_edit_that_could_change_a_result_is_refused(
    world: World, start: Callable[[World, MarketsFile], asyncio.Future[object]]
) -> None:
    season = await Season(world, ESPORTS).start(resolvers=0)
    await start(world, season.file_with(ahead="1d", fees="2%"))
    with pytest.raises(MarketsFileError, match=r"listed with winner /winner_id.* wait 150 s"):
        await start(world, season.file_with(wait="1d"))
