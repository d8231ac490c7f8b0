"""One table takes odds for several leagues, says who asks, and needs only its deposit."""

from collections import Counter
from fnmatch import fnmatchcase
from pathlib import Path

import pytest
from aiohttp import web

from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture_requests import coming_fixtures
from quorumbook.cluster.services.markets.sports.odds_feed import current_pairings
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, at, now, with_world
from tests.cluster.services.markets.sports.test_outside_odds import FAVOURITE, Board
from tests.support.league import ODDS, SOURCE, League, game
from tests.support.markets import USDC
from tests.support.sports import EXAMPLES, TOKEN, Game, Provider, State, with_keys

BY_LEAGUE = ODDS.replace("URL/odds", "URL/odds/{league}")
LEAGUES = 'leagues = { A = "first", B = "second", C = "third", D = "resting" }\n'
TEXT = SOURCE + 'league = "/league"\n' + BY_LEAGUE + LEAGUES


@pytest.mark.integration
@with_world
async def test_each_league_gets_its_own_odds_and_one_without_is_named(
    world: World, tmp_path: Path
) -> None:
    games = [game(number, 1_000 + number, league=name) for number, name in enumerate("ABCE", 1)]
    league, asked, status = League(*games), Counter[str](), MakerStatus()
    # The first answer also has the third match's teams, as a women's league may.
    league.fixed = {
        "/odds/first": [one | {"odds": FAVOURITE} for one in (games[0], games[2])],
        "/odds/second": 404,
        "/odds/third": [],
        "/odds/resting": [],
    }

    def answer(request: web.Request) -> object:
        asked[request.path] += 1
        return league.answer(request)

    world.answer = answer
    world.scheduler(file := world.file(TEXT))
    client = await world.exchange.trader(10_000 * USDC)
    world.exchange.start(Maker(client, file, status, tmp_path / "ledger.json").run())
    await world.until(10)
    events = sorted(await world.queries.events(), key=lambda one: one.name)
    books = [
        await world.queries.depth((await world.queries.markets(one.number))[0].number)
        for one in events
    ]
    assert [bool(one.bids) for one in books] == [True, False, False, False]
    assert asked["/odds/resting"] == 1
    second, _, unknown = status.failing_sources
    assert ("for B" in second, "HTTP 404" in second, "lacks its league 'E'" in unknown) == (
        True,
    ) * 3
    (metric,) = (one for one in MakerMetrics(status).collect() if "league" in one.name)
    assert [one.labels["league"] for one in metric.samples] == ["league B", "league C", "league E"]
    league.fixed["/odds/second"] = [games[1] | {"odds": FAVOURITE}]
    await world.until(14)
    assert status.unquoted_leagues == ["league C", "league E"]


@pytest.mark.integration
@with_world
async def test_football_example_sends_each_key_to_its_own_provider_and_names_a_bad_one(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    key, matches = "0a1b+2c&3d", Provider(BEGINS, Game(1, State(7_200)))
    prices = {"Harbour City": 2.0, "Mountain United": 4.0, "Draw": 4.0}
    outcomes = [{"name": name, "price": one} for name, one in prices.items()]
    line = {"commence_time": at(7_200), "home_team": "Harbour City", "away_team": "Mountain United"}
    market = {"key": "h2h", "last_update": at(0), "outcomes": outcomes}

    def answer(request: web.Request) -> object:
        if request.path == "/v4/matches":
            assert "apiKey" not in request.query
            return matches.answer(request)
        if request.query["apiKey"] != key or "X-Auth-Token" in request.headers:
            refusal = {
                "message": f"{request.query['apiKey']} is wrong",
                "error_code": "INVALID_KEY",
            }
            return web.json_response(refusal, status=401)
        return [line | {"bookmakers": [{"markets": [market]}]}] * ("/soccer_epl/" in request.path)

    world.answer = answer
    (table,) = world.file(with_keys((EXAMPLES / "football.toml").read_text(), "URL")).matches
    assert table.variables == {"QUORUMBOOK_FEED_FOOTBALL", "QUORUMBOOK_FEED_ODDS_API"}
    monkeypatch.setenv("QUORUMBOOK_FEED_FOOTBALL", TOKEN)
    for given, reason in (
        ("", "needs the variable QUORUMBOOK_FEED_ODDS_API"),
        ("9z9z", r"401 \(INVALID_KEY\)"),
    ):
        monkeypatch.setenv("QUORUMBOOK_FEED_ODDS_API", given)
        with pytest.raises(MarketsFileError, match=reason) as failure:
            await current_pairings(table)
        assert "9z9z" not in str(failure.value)
    monkeypatch.setenv("QUORUMBOOK_FEED_ODDS_API", key)
    (pairing,) = await current_pairings(table)
    assert pairing.odds is not None
    assert (pairing.doubt, pairing.odds.chances) == ("", (0.5, 0.25))


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (SOURCE + BY_LEAGUE + LEAGUES, "needs the pointer `league`"),
        (SOURCE + BY_LEAGUE, "give `leagues`"),
        (SOURCE + ODDS + LEAGUES, "put {league} into `json`"),
        (SOURCE + BY_LEAGUE + 'leagues = ["first"]', "is a table like"),
    ],
    ids=range(4),
)
def test_incomplete_leagues_are_refused(text: str, reason: str) -> None:
    with pytest.raises(MarketsFileError, match=reason):
        Board(text)


@pytest.mark.integration
@with_world
async def test_requests_name_the_program_and_its_site(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    agents = []

    def answer(request: web.Request) -> object:
        agents.append(request.headers["User-Agent"])
        return []

    world.answer = answer
    for site, pattern in (
        ("https://ana:secret@trade.example/v1", "quorumbook/* (+https://trade.example)"),
        ("http://127.0.0.1:7500", "Python/3.* aiohttp/* quorumbook/*"),
        ("", "Python/3.* aiohttp/* quorumbook/*"),
    ):
        monkeypatch.setenv("QUORUMBOOK_URL", site)
        await coming_fixtures(Sources(), world.file(SOURCE).matches[0])
        assert fnmatchcase(agents[-1], pattern)


@pytest.mark.slow
@with_world
async def test_deposit_is_enough_while_a_trader_takes_all_three_outcomes_to_their_bound(
    world: World, tmp_path: Path
) -> None:
    text = SOURCE.replace("ahead", 'draws = "market"\nmost = 1\nfees = "1%"\nahead').replace(
        "3s", "1s"
    )
    league, status = League(game(1, 3_000)), MakerStatus()
    world.answer = league.answer
    world.scheduler(file := world.file(text + ODDS + 'draw_odds = "/odds/2"'))
    client, trader = [await world.exchange.trader(one) for one in (cash_needed(file), 10**11)]
    world.exchange.start(Maker(client, file, status, tmp_path / "ledger.json").run())
    for turn in range(24):
        league.odds = [game(1, 3_000, odds=[2.0 + turn % 2 / 5, 4.0, 4.0])]
        await world.until(now() + 3)
        for market in (1, 2, 3) if turn > 1 else ():
            intent = Intent.BUY_YES if turn < 14 else Intent.BUY_NO
            await trader.orders.place(
                market, intent, 9_900, 100_000, time_in_force=TimeInForce.IOC, wait=False
            )
    assert status.fills > 50
    assert Code.INSUFFICIENT_FUNDS not in status.rejections
