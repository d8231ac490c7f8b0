"""Spreads, totals and map winners, from the feed to the payout."""

import time
from collections.abc import Iterator
from decimal import Decimal
from itertools import product
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind, line_of
from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer
from quorumbook.cluster.runtime.catalogue.parlay_prices import Bet, Leg
from quorumbook.cluster.runtime.catalogue.tables import FinalScore
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.losses import within_limits
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.model import MarketsFileError, Match
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.duplicates import by_id
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.cluster.services.markets.sports.line_settings import is_uncertain
from quorumbook.cluster.services.markets.sports.match_odds import read_odds
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from quorumbook.cluster.services.markets.sports.payouts import payout
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import HALF, NO, YES, World, at, with_world
from tests.cluster.services.markets.sports.test_outside_odds import FAVOURITE, Board, document
from tests.support.league import BY_ID, LINE_ODDS, ODDS, SOURCE, League, game, with_lines
from tests.support.markets import USDC, file_of
from tests.support.sports import EXAMPLES

WITH_LINES = with_lines(SOURCE) + BY_ID + ODDS + LINE_ODDS
EVEN = [1.9, 1.9]


def table_of(text: str) -> Matches:
    (table,) = file_of(text.replace("URL", "http://127.0.0.1:1").replace("picture =", "#")).matches
    return table


def shipped(name: str) -> Matches:
    return table_of((EXAMPLES / f"{name}.toml").read_text())


def fixture_of(table: Matches, entry: object, key: str = "") -> Fixture:
    (found,) = read_fixtures(document({key: [entry]} if key else [entry]), table.provider)
    return found


def line_match(table: Matches, listed: Fixture, code: str) -> Match:
    line, winner = line_of(code), table.event(listed).markets[0].match
    assert line is not None
    assert winner is not None
    match = table.line_event(winner, line, listed).markets[0].match
    assert match is not None
    return match


def pays(table: Matches, listed: Fixture, ended: Fixture, *codes: str) -> list[int | None]:
    found = (payout(line_match(table, listed, code), ended, BEGINS * 10**9) for code in codes)
    return [paid and paid.price for paid in found]


def priced(spread: float = -1.5, total: float = 8.5, **fields: object) -> dict[str, Any]:
    lines = {"spread": [spread, *EVEN], "total": [total, *EVEN]}
    return game(1, 100, odds=FAVOURITE) | lines | fields


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    ("score", "paid"),
    [
        ((5, 3), [YES, YES, NO]),
        ((5, 4), [NO, YES, YES]),
        ((4, 4), [NO, YES, NO]),
        ((4, 5), [NO, YES, YES]),
        ((3, 5), [NO, NO, NO]),
    ],
)
def test_spread_of_either_sign_stays_with_its_team_when_the_provider_swaps_the_sides(
    order: int, score: tuple[int, int], paid: list[int]
) -> None:
    table = table_of(WITH_LINES)
    teams = ["Owls 1", "Foxes 1"][::order]
    ended = fixture_of(table, game(1, 100, state="over", teams=teams, score=score[::order]))
    assert pays(table, fixture_of(table, game(1, 100)), ended, "s-1.5", "s+1.5", "o8.5") == paid
    listed = fixture_of(table, game(1, 100))
    for match in (line_match(table, listed, "o8.5"), table.event(listed).markets[0].match):
        found = match and payout(match, ended, BEGINS * 10**9)
        assert found
        assert found.score == FinalScore("Owls 1", "Foxes 1", *score)


def series(*winners: int | None, **fields: object) -> dict[str, Any]:
    """Return a best of three in PandaScore's format, between the teams 1 and 2."""
    games = [
        {"position": place, "forfeit": False, "winner": {"id": winner}}
        for place, winner in enumerate(winners, 1)
    ]
    return {
        "id": 7,
        "scheduled_at": at(100),
        "status": "finished" if winners else "not_started",
        "opponents": [{"opponent": {"id": team, "name": f"Team {team}"}} for team in (1, 2)],
        "match_type": "best_of",
        "number_of_games": 3,
        "winner_id": winners[-1] if winners else None,
        "draw": False,
        "forfeit": False,
        "results": [{"team_id": team, "score": winners.count(team)} for team in (1, 2)],
        "games": games,
    } | fields


_GIVEN_UP = {"position": 2, "forfeit": True, "winner": {"id": 2}}


@pytest.mark.parametrize(
    ("ended", "paid"),
    [
        (series(1, 1), [NO, YES, YES]),
        (series(1, 2, 2), [YES, YES, NO]),
        (series(1, None, status="canceled", winner_id=None), [HALF, YES, HALF]),
        (series(status="canceled"), [HALF, HALF, HALF]),
        (series(status="finished", forfeit=True, winner_id=2), [HALF, HALF, HALF]),
        (series(2, 2, forfeit=True, games=[series(2)["games"][0], _GIVEN_UP]), [HALF, NO, HALF]),
        (series(1, status="running", winner_id=None), [None, None, None]),
    ],
)
def test_completed_maps_stand_and_all_else_of_an_unfinished_match_pays_half(
    ended: dict[str, Any], paid: list[int | None]
) -> None:
    table = shipped("esports")
    listed = fixture_of(table, series())
    assert pays(table, listed, fixture_of(table, ended), "o2.5", "map1", "map2") == paid


def test_lines_wait_and_the_winner_does_not_if_the_maps_contradict_the_score() -> None:
    table = shipped("esports")
    ended = fixture_of(table, series(1, 1, games=series(1, 2)["games"]))
    assert ended.result == "home"
    for code in ("o2.5", "map1"):
        with pytest.raises(SourceFailedError, match="do not add up to its score 2:0"):
            pays(table, fixture_of(table, series()), ended, code)


@pytest.mark.parametrize(
    ("fields", "possible"),
    [
        ({}, ["s-1.5", "o2.5", "map2"]),
        ({"number_of_games": 1}, []),
        ({"number_of_games": 2}, ["s-1.5", "map2"]),
        ({"match_type": "first_to"}, ["s-1.5", "s+2.5", "o3.5", "map2"]),
        ({"game_advantage": 1}, []),
        ({"match_type": "custom"}, []),
    ],
)
def test_series_gets_no_line_that_its_length_decides(
    fields: dict[str, Any], possible: list[str]
) -> None:
    table = shipped("esports")
    fixture = fixture_of(table, series(**fields))
    lines = filter(None, map(line_of, ("s-1.5", "s+2.5", "o2.5", "o3.5", "map2")))
    assert [line.code for line in lines if is_uncertain(line, fixture, table.provider)] == possible


def football(**score: object) -> dict[str, Any]:
    periods = {
        name: dict(zip(("home", "away"), goals, strict=True)) if isinstance(goals, tuple) else goals
        for name, goals in score.items()
    }
    return {
        "id": 1,
        "utcDate": at(100),
        "status": "FINISHED" if score else "TIMED",
        "homeTeam": {"id": 1, "name": "Owls"},
        "awayTeam": {"id": 2, "name": "Foxes"},
        "score": periods,
    }


def test_football_lines_leave_out_extra_time_and_penalties() -> None:
    table = shipped("football")
    listed = fixture_of(table, football(), "matches")

    def paid(regular: tuple[int, int]) -> list[int | None]:
        score = {"regularTime": regular, "extraTime": (1, 1), "penalties": (4, 2)}
        entry = football(duration="PENALTY_SHOOTOUT", fullTime=(6, 4), **score)
        return pays(table, listed, fixture_of(table, entry, "matches"), "s-1.5", "o1.5", "o2.5")

    assert paid((1, 1)) == [NO, YES, NO]
    with pytest.raises(SourceFailedError, match="no clear result"):
        paid((0, 0))  # This placeholder is a draw too, so only the winner is paid by it.


def test_lines_wait_if_two_entries_of_a_match_have_other_scores() -> None:
    table = table_of(WITH_LINES)
    entries = [fixture_of(table, game(1, 100, state="over", score=[runs, 0])) for runs in (1, 9)]
    ended = by_id(entries, "the feed")["1"]
    assert ended.result == "home"
    with pytest.raises(SourceFailedError, match="the scores differ"):
        pays(table, fixture_of(table, game(1, 100)), ended, "o8.5")


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ('"total"]', '"total 3"]', "ends in .5"),
        ('"total"]', '"halves"]', "is not"),
        ('"total"]', '"spread"]', "named twice"),
        ('"total"]', '"maps"]', "`best_of` and `map_winner`"),
        ('["spread", "total"]', '"spread"', "write a list"),
        ('"league"', '"a-very-long-league"', "up to 14"),
        (LINE_ODDS, "", r"needs the table \[matches.odds.spreads\]"),
        (ODDS + LINE_ODDS, "", "the odds choose the spread"),
        ('line_challenge = "30s"', 'line_challenge = "10s"', "shorter than `challenge`"),
        ('home_score = "/score/0"\naway_score = "/score/1"', 'winner = "/w"', "paid by the score"),
    ],
)
def test_wrong_lines_are_refused_with_the_cause(old: str, new: str, reason: str) -> None:
    assert old in WITH_LINES
    with pytest.raises(MarketsFileError, match=reason):
        table_of(WITH_LINES.replace(old, new))


def test_longest_names_fit_into_the_log_and_give_the_same_plan_back() -> None:
    table = table_of(WITH_LINES.replace('"league"', f'"{"l" * 14}"'))
    listed = fixture_of(table, game(1, 100) | {"id": "x" * 40})
    winner = table.event(listed, 9).markets[0].match
    assert winner is not None
    event = table.line_event(winner, Line(LineKind.SPREAD, Decimal("-9999.5")), listed)
    (market,) = event.markets
    assert (len(event.name), len(market.name)) == (64, 64)
    again = table.event_named(event.name, market.name)
    assert again is not None
    assert again.markets[0].texts.rules == market.texts.rules
    assert table.event_named(winner.event_name, market.name) is None


def test_lines_have_a_window_of_three_hours_and_count_in_the_makers_cash() -> None:
    assert shipped("mlb").line_challenge_ns == 3 * 3_600 * 10**9
    plain, with_both = (
        file_of(text.replace("URL", "http://127.0.0.1:1")) for text in (SOURCE + ODDS, WITH_LINES)
    )
    assert cash_needed(with_both) == 3 * cash_needed(plain)


def test_maker_stays_out_of_a_line_that_neither_odds_nor_the_file_have_priced() -> None:
    table = shipped("esports")
    listed = fixture_of(table, series())
    plans = (table.event_of(line_match(table, listed, code)) for code in ("o2.5", "o0.5"))
    assert [plan.markets[0].terms.liquidity for plan in plans] == [50 * USDC, 0]


def polymarket(kind: str, sides: list[str], price: float, **fields: object) -> dict[str, Any]:
    return {
        "sportsMarketType": kind,
        "outcomes": encode_json(sides).decode(),
        "outcomePrices": encode_json([str(price), str(round(1 - price, 2))]).decode(),
        "bestBid": price - 0.01,
        "bestAsk": price + 0.01,
        "gameStartTime": at(100),
        "closed": False,
        "acceptingOrders": True,
        "events": [{"gameId": 5}],
    } | fields


def test_polymarkets_lines_are_joined_by_their_game_and_signed_by_their_question() -> None:
    odds = shipped("mlb").odds
    assert odds is not None
    assert "sports_market_types=spreads&sports_market_types=totals" in odds.provider.list_url
    markets = [
        polymarket("spreads", ["Foxes", "Owls"], 0.25, line=1.5, question="Spread: Foxes (-1.5)"),
        polymarket("spreads", ["Owls", "Foxes"], 0.4, line=-1.5, question="Spread: Owls (-1.5)"),
        polymarket("spreads", ["Owls", "Foxes"], 0.3, line=-2.5, question="Spread: Foxes (-2.5)"),
        polymarket("totals", ["Over", "Under"], 0.55, line=8.5),
        polymarket("totals", ["Over", "Under"], 0.5, line=9),
        polymarket("totals", ["Over", "Under"], 0.5, line=7.5, events=[{"gameId": 6}]),
        polymarket("totals", ["Over", "Under"], 0.5, line=6.5, closed=True),
        polymarket("moneyline", ["Owls", "Foxes"], 0.6),
    ]
    (match,) = read_odds([document({"markets": markets})], odds)
    found = {offered.line.code: round(offered.chances[0], 2) for offered in match.lines}
    assert found == {"s+1.5": 0.75, "s-1.5": 0.4, "o8.5": 0.55}


@pytest.mark.parametrize(
    ("sides", "question", "found"),
    [
        (["Owls", "Foxes"], "Game Handicap: Owls (-1.5) vs Foxes (+1.5)", {"s-1.5": 0.4}),
        (["Foxes", "Owls"], "Map Handicap: FX (-1.5) vs Owls (+1.5)", {"s+1.5": 0.6}),
        (["Owls", "Foxes"], "Game Handicap: Foxes (-1.5) vs OW (+1.5)", {}),
        (["Owls", "Foxes"], "Game Handicap: FX (-1.5) vs Owls (+1.5)", {}),
        (["Owls", "Foxes"], "Game Handicap: Owls (+1.5) vs Foxes (-1.5)", {}),
        (["Owls", "Foxes"], "Game Handicap: Owls (-2.5) vs Foxes (+2.5)", {}),
    ],
)
def test_polymarkets_handicap_in_esports_is_a_spread_and_no_winner(
    sides: list[str], question: str, found: dict[str, float]
) -> None:
    odds = shipped("riot").odds
    assert odds is not None
    assert "sports_market_types=map_handicap" in odds.provider.list_url
    markets = [
        polymarket("map_handicap", sides, 0.4, line=-1.5, question=question),
        polymarket("moneyline", ["Owls", "Foxes"], 0.6),
    ]
    (match,) = read_odds([document({"markets": markets})], odds)
    assert {offered.line.code: round(offered.chances[0], 2) for offered in match.lines} == found


def line_board() -> Board:
    board = Board(WITH_LINES)
    listed = fixture_of(board.table, game(1, 100))
    board.matches = [line_match(board.table, listed, code) for code in ("s-1.5", "o8.5")]
    return board


@pytest.mark.parametrize(("listed", "quoted"), list(product([1, -1], repeat=2)))
def test_lines_follow_their_team_in_whatever_order_the_sources_have_them(
    listed: int, quoted: int
) -> None:
    teams = ["Owls 1", "Foxes 1"]
    spread = [-1.5 * quoted, *[1.6, 2.4][::quoted]]
    odds = priced(teams=teams[::quoted], odds=FAVOURITE[::quoted])
    odds |= {"spread": spread, "total": [8.5, 2.4, 1.6]}
    found = line_board().at(0, [game(1, 100, teams=teams[::listed])], [odds])
    assert found == [(6_000, 400), (4_000, 400)]


@pytest.mark.parametrize(
    ("odds", "quoted"),
    [
        (priced(), 2),
        (priced(spread=-2.5), 1),
        (priced(spread=1.5), 1),
        (priced(total=9), 1),
        (priced(odds=FAVOURITE[::-1]), 1),  # The spread would be likelier than the win.
        (priced(odds=None), 0),
    ],
)
def test_maker_quotes_a_line_only_while_the_source_prices_exactly_it(
    odds: dict[str, Any], quoted: int
) -> None:
    assert len(line_board().at(0, [game(1, 100)], [odds])) == quoted


def test_spread_of_half_a_goal_must_have_the_chance_of_the_win() -> None:
    board = line_board()
    board.matches = [line_match(board.table, fixture_of(board.table, game(1, 100)), "s-0.5")]
    assert board.at(0, [game(1, 100)], [priced(spread=-0.5)]) == []
    agreeing = [priced() | {"spread": [-0.5, *FAVOURITE]}]
    assert [board.at(second, [game(1, 100)], agreeing) for second in (1, 7)][-1] == [(7_500, 400)]


def test_lines_of_a_series_that_has_ended_too_early_wait() -> None:
    table = shipped("esports")
    with pytest.raises(SourceFailedError, match="too early for a best of 3"):
        pays(table, fixture_of(table, series()), fixture_of(table, series(1)), "o2.5")


def test_line_that_jumps_pauses_alone_and_none_is_quoted_in_play() -> None:
    board, games = line_board(), [game(1, 100)]
    board.at(0, games, [priced()])
    jumped = [priced() | {"total": [8.5, 1.25, 3.75]}]
    assert [len(board.at(second, games, jumped)) for second in (1, 7)] == [1, 2]
    for second, odds in enumerate((1.26, 1.27, 1.28), 100):
        live = [game(1, 100, state="live")]
        assert board.at(3 * second, live, [jumped[0] | {"odds": [odds, 3.75]}]) == []


async def lines_of(world: World) -> dict[str, MarketRecord]:
    event = await world.queries.event_by_key("league #1/lines")
    markets = await world.queries.markets(event.number) if event else []
    return {market.name.removeprefix("movable:").split()[0]: market for market in markets}


def league_in(world: World, *odds: dict[str, Any]) -> League:
    league = League(game(1, 100))
    league.odds, world.answer = list(odds), league.answer
    return league


def _bundles(prices: dict[int, list[int]]) -> Iterator[tuple[int, list[tuple[int, bool]]]]:
    """Yield the cost of each choice of sides, and those sides."""
    for choice in product((None, True, False), repeat=len(prices)):
        sides = [
            (market, is_yes)
            for market, is_yes in zip(prices, choice, strict=True)
            if is_yes is not None
        ]
        yield sum(prices[market][not is_yes] for market, is_yes in sides), sides


@with_world
async def test_match_gets_its_lines_which_are_quoted_and_paid_by_a_corrected_score(
    world: World, tmp_path: Path
) -> None:
    league, file = league_in(world, priced()), world.file(WITH_LINES)
    scheduler = world.scheduler(file)
    client = await world.exchange.trader(1_000 * USDC)
    world.exchange.start(Maker(client, file, MakerStatus(), tmp_path / "ledger.json").run())
    await world.resolvers(file)
    await world.until(20)
    lines = await lines_of(world)
    assert list(lines) == ["s-1.5", "o8.5"]
    assert (await world.entry(lines["s-1.5"].number))["title"] == "Spread: Owls 1 -1.5"
    books = {market: await world.queries.depth(market) for market in (1, 2, 3)}
    asks = {
        market: [book.asks[0].price, YES - book.bids[0].price] for market, book in books.items()
    }
    assert asks == {1: [7_700, 2_700], 2: [5_200, 5_200], 3: [5_200, 5_200]}
    for cost, sides in _bundles(asks):  # No choice of sides pays more than it costs at every score.
        results = (
            {
                1: HALF if home == away else YES * (home > away),
                2: YES * (home - away > 1),
                3: YES * (home + away > 8),
            }
            for home, away in product(range(10), repeat=2)
        )
        paid = (
            sum(won[market] if is_yes else YES - won[market] for market, is_yes in sides)
            for won in results
        )
        assert min(paid) <= cost

    league.odds = [priced(total=9.5)]
    await world.until(30)
    assert [bool((await world.queries.depth(market)).bids) for market in (2, 3)] == [True, False]
    await world.until(101)
    league.games[0] |= {"state": "over", "score": [5, 4]}
    assert await world.paid(135) == YES
    league.games[0]["score"] = [
        5,
        3,
    ]  # The winner is paid, and the lines are still in their window.
    assert [await world.paid(260, market) for market in (2, 3)] == [YES, NO]
    assert (list(await lines_of(world)), scheduler.trouble()) == (["s-1.5", "o8.5"], "")


@with_world
async def test_winner_and_lines_of_a_match_are_one_leg_and_share_its_limits(
    world: World, tmp_path: Path
) -> None:
    league_in(world, priced())
    world.scheduler(file := world.file(WITH_LINES))
    maker = Maker(
        await world.exchange.trader(1_000 * USDC), file, MakerStatus(), tmp_path / "l.json"
    )
    world.exchange.start(maker.run())
    await world.until(20)
    values = {value.market: value for value in maker.leg_values.all(time.time_ns())}
    assert [(value.match, bool(value.fair)) for value in values.values()] == [(1, True)] * 3

    exposure, settings = Exposure(), parlay_settings({"cash": 9_000, "match_loss": 400})
    for parlay, leg in enumerate((Leg(1, is_yes=True), Leg(2, is_yes=True), Leg(2, is_yes=False))):
        exposure.add(parlay, 7, Bet((leg, Leg(9, is_yes=True)), 2_500, 10_000))  # 25 pay 100.
    rows = {market: offered_leg(value, settings, exposure) for market, value in values.items()}
    assert [row.yes_room // USDC for row in rows.values()] == [2_300, 2_300, 2_300]
    assert rows[1].no_room == 2_400 * USDC
    offer, beside = Offer(HouseTerms(4, *[10**12] * 6), rows), {3: [1, 2]}
    limited = within_limits(offer, settings, exposure.losses, 0, maker.leg_values.event_of, beside)
    assert limited.legs[3].yes_room == (400 - 2 * 75) * USDC


@with_world
async def test_failing_odds_delay_only_the_lines_and_a_restart_lists_no_second_total(
    world: World,
) -> None:
    league, file = league_in(world, priced(spread=-1)), world.file(WITH_LINES)
    league.fixed["/odds"] = 503
    first = world.scheduler(file)
    await world.until(10)
    assert [market.state for market in await world.queries.markets()] == [MarketState.OPEN]
    assert "the odds for its lines: 127.0.0.1 answers HTTP 503" in first.trouble()
    league.fixed.clear()
    await world.until(30)
    assert (list(await lines_of(world)), first.trouble()) == (["o8.5"], "")
    league.odds = [priced(total=9.5)]
    await world.until(50)
    assert list(await lines_of(world)) == ["o8.5"]  # It asks again only after an hour.
    world.scheduler(file)
    await world.until(60)
    assert list(await lines_of(world)) == ["o8.5", "s-1.5"]


@with_world
async def test_lines_of_a_match_that_is_never_played_pay_half(world: World) -> None:
    league, file = league_in(world, priced()), world.file(WITH_LINES)
    world.scheduler(file)
    await world.resolvers(file)
    await world.until(15)
    league.games[0]["state"] = "postponed"
    assert [await world.paid(260, market) for market in (1, 2, 3)] == [HALF] * 3
