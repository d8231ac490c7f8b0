"""Odds as real sources send them: with other names, from caches, in pages, and for a price."""

import math
from pathlib import Path

import pytest
from aiohttp import web

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.curves import exclusive_curves, single_curve
from quorumbook.cluster.services.markets.maker.ladder import Grid, bids
from quorumbook.cluster.services.markets.maker.ledger import Ledger
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.maker.spreads import Stake
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.sports.match_odds import read_odds
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.odds_feed import current_pairings
from quorumbook.cluster.services.markets.sports.odds_quotes import odds_changes
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, at, with_world
from tests.cluster.services.markets.sports.test_outside_odds import (
    FAVOURITE,
    Board,
    best,
    document,
    start,
)
from tests.support.league import ODDS, SOURCE, League, game
from tests.support.markets import USDC, file_of
from tests.support.sports import EXAMPLES, settings

NOON = "Fri, 01 Jan 2027 12:00:00 GMT"


def paired(matches: list[list[str]], line: list[str]) -> list[bool]:
    """Return which of the matches get the line's odds, and check their direction."""
    board = Board()
    games = [game(number, 100, teams=teams) for number, teams in enumerate(matches, 1)]
    board.at(0, games, [game(9, 100, teams=line[::-1], odds=FAVOURITE[::-1])])
    lines = [one.odds for one in board.board.pairings.values()]
    assert all(one.chances == pytest.approx((0.75, 0.25)) for one in lines if one)
    return [one is not None for one in lines]


@pytest.mark.parametrize(
    ("listed", "quoted", "is_same"),
    [
        ("Bodo/Glimt", "FK Bodø/Glimt", True),
        ("Brøndby IF", "Broendby", True),
        ("Kasimpasa", "Kas\N{LATIN SMALL LETTER DOTLESS I}mpaşa SK", True),
        ("PAE Olympiakos SFP", "Olympiakos Piraeus", True),
        ("FK Kairat", "Kairat Almaty", True),
        ("Paphos FC", "Pafos", True),
        ("Widzew Lodz", "Widzew Łódź", True),
        ("Mainz", "1. FSV Mainz 05", True),
        ("WeiboGaming", "Weibo Gaming", True),
        ("Xi'an Team WE", "Team WE", True),
        ("Atlanta Hawks", "Hawks", True),
        ("Golden State Warriors", "Warriors", True),
        ("FC Cologne", "1. FC Köln", True),
        ("Hamburg SV", "Hamburger SV", True),
        ("Internazionale", "Inter Milan", True),
        ("LAFC", "Los Angeles FC", True),
        ("Union St.-Gilloise", "Union Saint-Gilloise", True),
        ("Beijing JDG Esports", "JD Gaming", True),
        ("Gaziantep FK", "Gazişehir Gaziantep", True),
        ("Djurgården", "Djurgardens IF", True),
        ("Odense Boldklub", "OB Odense BK", True),
        ("Sarpsborg 08", "Sarpsborg FK", True),
        ("FC Twente '65", "FC Twente Enschede", True),
        ("Sint-Truidense", "Sint Truiden", True),
        ("Racing Club de Lens", "RC Lens", True),
        ("AS Saint-Étienne", "St Etienne", True),
        ("Paris Saint-Germain", "PSG", True),
        ("CA Mineiro", "Atlético-MG", True),
        ("RB Bragantino", "Red Bull Bragantino", True),
        ("Red Bull New York", "New York Red Bulls", True),
        ("Parma Calcio 1913", "Parma AC", True),
        ("Real Sociedad II", "Real Sociedad B", True),
        ("Arsenal WFC", "Arsenal Women", True),
        ("Spain U21", "Spain Under-21", True),
        ("Dynamo Kyiv", "Dinamo Kiev", True),
        ("Olympiacos", "Olympiakos Piraeus", True),
        ("Grasshoppers", "Grasshopper Zürich", True),
        ("BSC Young Boys", "Young Boys", True),
        ("Michigan State Spartans", "Michigan St Spartans", True),
        ("Duke Blue Devils", "Duke", True),
        ("St. Louis Cardinals", "Cardinals", True),
        ("Team Falcons", "Falcons Esports", True),
        ("GIANTX", "Giant X", True),
        ("Top Esports", "TopEsports", True),
        ("Michigan", "Michigan St Spartans", False),
        ("Paris FC", "Paris Saint-Germain", False),
        ("Inter Milan", "AC Milan", False),
        ("UD Logroñés", "SD Logroñés", False),
        ("UD Ibiza", "CD Ibiza", False),
        ("FK Sarajevo", "Željezničar Sarajevo", False),
        ("Malmö FF", "IFK Malmö", False),
        ("LYON", "MAD Lions", False),
        ("Club Brugge", "Cercle Brugge KSV", False),
        ("Spain U21", "Spain U19", False),
        ("Arsenal Women", "Arsenal U21", False),
        ("Movistar KOI", "Movistar KOI Fénix", False),
        ("Karmine Corp", "Karmine Corp Blue", False),
        ("MOUZ", "MOUZ NXT", False),
        ("G2 Esports", "G2 NORD", False),
        ("SK Gaming", "Bilibili Gaming", False),
        ("1860 Munich", "Bayern Munich", False),
        ("Real Madrid", "Atlético Madrid", False),
        ("Internazionale", "AC Milan", False),
        ("LAFC", "Los Angeles Galaxy", False),
        ("FC Cologne", "1. FC Köln II", False),
        ("BNK FEARX", "BNK FearX Youth", False),
        ("Arsenal", "Arsenal Women", False),
        ("Real Sociedad", "Real Sociedad B", False),
        ("Spain", "Spain U-21", False),
        ("Michigan", "Michigan State", False),
        ("Manchester United", "Manchester City", False),
        ("Leeds United", "United", False),
    ],
)
def test_spellings_pair_and_other_teams_do_not(listed: str, quoted: str, *, is_same: bool) -> None:
    assert paired([[listed, "Owls"]], [quoted, "Owls"]) == [is_same]


def test_name_within_another_teams_name_never_swaps_the_sides() -> None:
    derby = ["Dundee", "Dundee United"]
    assert paired([derby], derby) == [True]
    assert paired([["Milan", "Inter Milan"]], ["Milan Inter", "Inter Milan 1908"]) == [False]
    matches = [["Dundee", "Rangers"], ["Dundee United", "Celtic"]]
    assert paired(matches, ["Dundee United", "Cove Rangers"]) == [False, False]


@pytest.mark.parametrize(
    ("home", "away", "chance"),
    [("+102", "-122", 0.4739), ("EVEN", -120, 0.4783), ("OFF", "OFF", None), (1.9, 1.9, None)],
)
def test_espns_own_american_odds_are_read(home: object, away: object, chance: float | None) -> None:
    odds = read_markets_file(EXAMPLES / "espn-nba.toml").matches[0].odds
    assert odds is not None
    prices = {"home": {"close": {"odds": home}}, "away": {"close": {"odds": away}}}
    teams = [{"homeAway": side, "team": {"displayName": side}} for side in prices]
    event = {
        "date": at(0),
        "competitions": [{"odds": [{"moneyline": prices}], "competitors": teams}],
    }
    (line,) = read_odds([document({"events": [event]})], odds)
    assert (round(line.chances[0], 4) if line.chances else None) == chance


def is_quoted(
    board: Board, second: int, state: str, odds: list[float], headers: dict[str, str]
) -> bool:
    """Give a board an answer with headers."""
    assert board.table.odds is not None
    board.at(second, [game(1, 100, state=state, score=[0, 0]) if state else game(1, 100)])
    (notes := AnswerNotes()).take(headers)
    lines = read_odds([document([game(1, 100, odds=odds)])], board.table.odds)
    board.board.take_odds(lines, (BEGINS + second) * 10**9, notes)
    return bool(board.at(second))


@pytest.mark.parametrize(
    ("headers", "is_live"),
    [
        ({}, True),
        ({"cache-control": "private, max-age=300"}, True),
        ({"cache-control": "public, max-age=300", "age": "0"}, False),
        ({"cache-control": "max-age=0, s-maxage=60"}, False),
        ({"age": "3"}, False),
        ({"cache-control": "no-cache", "cdn-cache-control": "max-age=60"}, False),
        ({"date": NOON, "expires": NOON.replace("12:00", "12:05")}, False),
        ({"date": NOON, "expires": "-1"}, True),
        ({"date": NOON, "expires": NOON}, True),
    ],
)
def test_cached_odds_never_count_as_live(headers: dict[str, str], *, is_live: bool) -> None:
    board = Board()
    is_quoted(board, 100, "live", FAVOURITE, headers)
    assert is_quoted(board, 107, "live", [1.26, 3.75], headers) == is_live


def test_older_copy_of_another_cache_does_not_replace_newer_odds() -> None:
    board = Board()
    assert is_quoted(board, 0, "", FAVOURITE, {"age": "1"})
    assert is_quoted(board, 1, "", [1.4, 3.0], {"age": "8"})
    assert board.at(1)[0][0] == 7_500


def test_cached_copy_has_its_real_age_and_confirms_no_jump() -> None:
    board = Board()
    assert not is_quoted(board, 0, "", FAVOURITE, {"age": "11"})
    assert is_quoted(board, 1, "", FAVOURITE, {"age": "5"})
    assert not is_quoted(board, 2, "", FAVOURITE[::-1], {})
    assert not is_quoted(board, 9, "", FAVOURITE[::-1], {"age": "6"})
    assert is_quoted(board, 10, "", FAVOURITE[::-1], {})


@pytest.mark.parametrize("example", ["espn", "espn-nba", "football", "mlb", "riot"])
def test_shipped_liquidity_fills_a_bet_of_ten_on_an_outsider(example: str) -> None:
    liquidity = read_markets_file(EXAMPLES / f"{example}.toml").matches[0].terms.liquidity
    stake = Stake(1, liquidity, Grid(100), 0, Ledger().holding(1))
    todo = odds_changes(stake, FairValue(1_500, 400, is_live=False, until_ns=9), 0, [])
    offers = [one.order for one in todo.placements if one.order.intent == Intent.BUY_NO]
    assert sum(one.lots * (10_000 - one.price) for one in offers) >= 10 * USDC


@pytest.mark.parametrize("example", ["esports", "football"])
def test_shipped_liquidity_fills_a_bet_of_ten_without_odds(example: str) -> None:
    terms = file_of(settings(example, "http://127.0.0.1:1")).matches[0].terms
    curve = single_curve(terms, 0)
    if example == "football":
        curve = exclusive_curves([terms] * 3, dict.fromkeys(range(3), 0))[0]
    cash = terms.liquidity if example == "football" else math.inf
    for side in (curve, curve.other):
        offers = bids(side, Grid(100), MakerSettings().steps, cash)
        assert sum(one.lots * (10_000 - one.price) for one in offers) >= 10 * USDC


@pytest.mark.integration
@with_world
async def test_cursor_is_followed_and_each_page_counts_its_credits(world: World) -> None:
    cursor = "a+/=" * 100

    def answer(request: web.Request) -> object:
        if request.path != "/odds":
            return [game(1, 50)]
        pages = {None: {"all": [], "next": cursor}, cursor: {"all": [game(1, 50, odds=FAVOURITE)]}}
        return web.json_response(
            pages[request.query.get("after")], headers={"X-Requests-Last": "3"}
        )

    world.answer, notes = answer, AnswerNotes()
    text = (
        SOURCE
        + ODDS.replace("URL/odds", "URL/odds?after={cursor}")
        + 'list = "/all"\ncursor = "/next"'
    )
    (pairing,) = await current_pairings(world.file(text).matches[0], notes)
    assert (pairing.doubt, notes.credits) == ("", 6)
    with pytest.raises(MarketsFileError, match="ignores its cursor"):
        await current_pairings(world.file(text.replace("after=", "wrong=")).matches[0])


@pytest.mark.slow
@with_world
async def test_odds_are_asked_for_only_while_a_match_is_listed(
    world: World, tmp_path: Path
) -> None:
    league, _ = await start(world, 86_420, tmp_path, SOURCE + ODDS)
    paths = []

    def answer(request: web.Request) -> object:
        paths.append(request.path)
        return league.answer(request)

    world.answer = answer
    await world.until(15)
    assert paths.count("/odds") == 1
    assert await best(world, 35) == [7_300, 7_700]


@pytest.mark.slow
@with_world
async def test_resting_order_does_not_keep_the_maker_out_of_a_running_match(
    world: World, tmp_path: Path
) -> None:
    league, _ = await start(world, 10, tmp_path, SOURCE + ODDS)
    trader = await world.exchange.trader(100 * USDC)
    assert await best(world, 11) == []
    for price in (9_900, 7_600):
        await trader.orders.place(
            1, Intent.BUY_YES, price, 200, time_in_force=TimeInForce.POST_ONLY
        )
    league.games[0]["state"] = "live"
    for second in range(12, 30):
        league.odds[0]["odds"] = [1.2, 2.8 + second / 10**6]
        await world.until(second)
    assert await best(world, 30.5) == [7_600, 7_700]


@pytest.mark.slow
@with_world
async def test_offer_at_the_lowest_price_does_not_keep_the_maker_from_an_outsider(
    world: World, tmp_path: Path
) -> None:
    league, _ = await start(world, 100, tmp_path, SOURCE + ODDS)
    league.odds, trader = [], await world.exchange.trader(100 * USDC)
    assert await best(world, 14) == []
    await trader.orders.place(1, Intent.BUY_NO, 9_900, 200, time_in_force=TimeInForce.POST_ONLY)
    league.odds = [game(1, 100, odds=[14.28, 1.0753])]
    bid, ask = await best(world, 35)
    assert 100 < bid < 700 < ask


@pytest.mark.slow
@pytest.mark.parametrize("draws", ["none", "market"])
@with_world
async def test_resting_order_does_not_keep_a_ladder_out_of_a_market_with_a_delay(
    world: World, draws: str
) -> None:
    file = world.file(SOURCE.replace("liquidity", f'draws = "{draws}"\nfees = "1%"\nliquidity'))
    world.answer = League(game(1, 3_600)).answer
    world.scheduler(file)
    trader, maker = [await world.exchange.trader(10_000 * USDC) for _ in range(2)]
    assert await best(world, 8) == []
    await trader.orders.place(1, Intent.BUY_YES, 9_900, 100)
    world.exchange.start(Maker(maker, file, MakerStatus()).run())
    bid, ask = await best(world, 25)
    assert 3_000 < bid < ask < min(5_500, bid + 400)
