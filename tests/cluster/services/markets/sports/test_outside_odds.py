"""The maker pairs outside odds with matches, and quotes around them while they are fresh."""

from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.cluster.services.markets.sports.match_odds import read_odds
from quorumbook.cluster.services.markets.sports.odds_board import OddsBoard
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, at, now, with_world
from tests.support.league import ODDS, SOURCE, League, game
from tests.support.markets import USDC, file_of
from tests.support.sports import EXAMPLES

FAVOURITE = [1.25, 3.75]
"""Chances of 0.75 and 0.25, with a margin of 6.7%."""


def document(value: object) -> object:
    return read_document(encode_json(value))


class Board:
    """A board on which match 1 was listed with the Owls at home."""

    def __init__(self, text: str = SOURCE + ODDS) -> None:
        (self.table,) = file_of(text.replace("URL", "http://127.0.0.1:1")).matches
        self.board = OddsBoard(self.table)
        (listed,) = read_fixtures(document([game(1, 100)]), self.table.provider)
        self.matches = [one.match for one in self.table.event(listed).markets if one.match]

    def at(self, second: int, games: Any = None, odds: Any = None) -> list[tuple[int, int]]:
        """Take some answers, and return the price and the spread of each market that has any."""
        now_ns = (BEGINS + second) * 10**9
        assert self.table.odds is not None
        if games is not None:
            found = read_fixtures(document(games), self.table.provider)
            self.board.take_fixtures({one.id: one for one in found}, now_ns)
        if odds is not None:
            self.board.take_odds(read_odds([document(odds)], self.table.odds), now_ns)
        values = (self.board.fair_value(one, now_ns) for one in self.matches)
        return [(one.price, one.spread) for one in values if one]


@pytest.mark.parametrize("listed", [1, -1])
@pytest.mark.parametrize("quoted", [1, -1])
def test_sides_follow_the_names_in_whatever_order_the_sources_have_them(
    listed: int, quoted: int
) -> None:
    board = Board(SOURCE + ODDS + 'names = { "Vixens" = "Foxes 1" }')
    match = game(1, 100, teams=["Owls 1", "Foxes 1"][::listed])
    line = game(9, 400, teams=["OWLS 1 F.C.", "Vixens"][::quoted], odds=FAVOURITE[::quoted])
    assert board.at(0, [match], [None, line]) == [(7_500, 400)]


@pytest.mark.parametrize(
    ("draws", "prices"), [("market", [5_000, 2_500, 2_500]), ("half", [6_250])]
)
def test_chance_of_a_draw_has_its_own_market_or_is_shared(draws: str, prices: list[int]) -> None:
    text = SOURCE.replace("ahead", f'draws = "{draws}"\nahead') + ODDS + 'draw_odds = "/odds/2"'
    found = Board(text).at(0, [game(1, 100)], [game(1, 100, odds=[1.9, 3.8, 3.8])])
    assert [price for price, _ in found] == prices


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([{"teams": ["Owls 1", "Foxes 1 Academy"]}], "if it is Owls 1 v Foxes 1 Academy"),
        ([{"start": at(86_400)}], "no odds have both teams"),
        ([{}, {"odds": [3.75, 1.25]}], "several entries"),
        ([{"start": at(7_000)}], "also fit another match"),
        ([{"odds": [2.5, 3.0]}], "far from adding up"),
        ([{"odds": [-150, 130]}], "decimal odds above 1"),
        ([{"odds": [0, "1e999"]}], "decimal odds above 1"),
        ([{"odds": None}], "has nothing at /odds/0"),
    ],
)
def test_doubtful_pairing_gets_no_quotes(lines: list[dict[str, Any]], reason: str) -> None:
    board, rematch = Board(), game(1, 14_000) | {"id": 2}
    odds = [game(1, 100, odds=FAVOURITE) | one for one in lines]
    assert board.at(0, [game(1, 100), rematch], odds) == []
    assert reason in board.board.pairings["1"].doubt


@pytest.mark.parametrize("is_answering", [False, True])
def test_ageing_odds_widen_the_quotes_and_then_end_them(*, is_answering: bool) -> None:
    board = Board(SOURCE + ODDS + 'updated = "/time"' * is_answering)
    games, odds = [game(1, 100)], [game(1, 100, odds=FAVOURITE, time=at(0))]
    board.at(0, games, odds)
    found = [board.at(one, games, odds if is_answering else None) for one in (1, 5, 10, 11)]
    assert found == [[(7_500, 400)], [(7_500, 800)], [(7_500, 1_200)], []]


def test_running_match_needs_odds_that_move_and_a_fresh_score() -> None:
    board = Board()

    def is_quoted(second: int, goals: int | None, odds: float) -> bool:
        games = None if goals is None else [game(1, 100, state="live", score=[goals, 0])]
        return bool(board.at(second, games, [game(1, 100, odds=[odds, 3.75])]))

    assert [is_quoted(100, 0, 1.25), is_quoted(106, 0, 1.25)] == [False, False]
    assert is_quoted(107, 0, 1.26)
    assert [is_quoted(108, 1, 1.26), is_quoted(114, 1, 1.26)] == [False, False]  # A goal.
    assert is_quoted(115, 1, 1.2)
    assert not is_quoted(126, 1, 1.2)  # The odds have frozen.
    assert not is_quoted(126, 1, 1.26)  # Another cache has an older copy.
    assert [is_quoted(127, None, 1.21), is_quoted(132, None, 1.22)] == [True, False]


def test_odds_that_jump_count_only_after_a_pause_and_a_second_answer() -> None:
    board, games = Board(), [game(1, 100)]
    board.at(0, games, [game(1, 100, odds=FAVOURITE)])
    swapped = [game(1, 100, odds=FAVOURITE[::-1])]
    assert board.at(1, games, swapped) == board.at(6, games) == []
    assert board.at(7, games, swapped) == [(2_500, 400)]


def test_old_copy_of_the_odds_does_not_confirm_a_jump() -> None:
    board, games = Board(SOURCE + ODDS + 'updated = "/time"'), [game(1, 100)]
    before = [game(1, 100, odds=FAVOURITE, time=at(0))]
    board.at(0, games, before)
    board.at(1, games, [game(1, 100, odds=FAVOURITE[::-1], time=at(1))])
    assert board.at(7, games, before) == []
    assert board.at(8, games, [game(1, 100, odds=FAVOURITE[::-1], time=at(8))]) == [(2_500, 400)]


def test_quotes_end_at_the_earlier_of_the_two_sources_starts() -> None:
    board, answers = Board(), ([game(1, 100)], [game(1, 50, odds=FAVOURITE)])
    assert [bool(board.at(one, *answers)) for one in (49, 50)] == [True, False]


POLYMARKET = {
    "sportsMarketType": "moneyline",
    "closed": False,
    "acceptingOrders": True,
    "gameStartTime": "2026-11-03 00:30:00+00",
    "outcomes": '["Hawks", "Pacers"]',
    "outcomePrices": '["0.785", "0.215"]',
    "bestBid": 0.78,
    "bestAsk": 0.79,
}
"""The fields that matter of a real market, recorded in armaan-crypto/polysim-lab on GitHub."""
PRICES = [{"name": "Draw", "price": 4}, {"name": "A/B", "price": 4}, {"name": "Owls", "price": 2}]
ODDS_API = {
    "commence_time": at(0),
    "home_team": "Owls",
    "away_team": "A/B",
    "bookmakers": [{"markets": [{"key": "h2h", "last_update": at(0), "outcomes": PRICES}]}],
}


@pytest.mark.parametrize(
    ("example", "entry", "chances"),
    [
        ("mlb", POLYMARKET, [(0.785, 0.215)]),
        ("riot", POLYMARKET, [(0.785, 0.215)]),
        ("riot", POLYMARKET | {"sportsMarketType": "totals"}, []),
        ("riot", POLYMARKET | {"bestBid": 0.01, "bestAsk": 0.99}, [()]),
        ("espn", ODDS_API, [(0.5, 0.25)]),
        ("espn", ODDS_API | {"bookmakers": []}, [()]),
    ],
)
def test_shipped_odds_read_their_sources_shape(
    example: str, entry: object, chances: object
) -> None:
    odds = read_markets_file(EXAMPLES / f"{example}.toml").matches[0].odds
    assert odds is not None
    page = {odds.provider.list_pointer[1:]: [entry]} if odds.provider.list_pointer else [entry]
    assert [one.chances for one in read_odds([document(page)], odds)] == chances


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ('"decimal"', '"fractional"', '`format` is "decimal"'),
        ('"11s"', '"1s"', "at least twice `poll`"),
        ("pause =", "paws =", "has no key 'paws'"),
        ("ahead", 'draws = "market"\nahead', "give `draw_odds` too"),
    ],
)
def test_bad_odds_table_is_refused(old: str, new: str, reason: str) -> None:
    with pytest.raises(MarketsFileError, match=reason):
        Board((SOURCE + ODDS).replace(old, new))


async def start(world: World, starts: int, folder: Path, text: str) -> tuple[League, MakerStatus]:
    league, file, status = (
        League(game(1, starts)),
        world.file(text.replace("60s", "1h")),
        MakerStatus(),
    )
    league.odds, world.answer = [game(1, starts, odds=FAVOURITE)], league.answer
    world.scheduler(file)
    client = await world.exchange.trader(1_000 * USDC)
    world.exchange.start(Maker(client, file, status, folder / "ledger.json").run())
    return league, status


async def best(world: World, second: float) -> list[int]:
    await world.until(second)
    depth = await world.queries.depth(1)
    return [side[0].price for side in (depth.bids, depth.asks) if side]


@pytest.mark.slow
@pytest.mark.parametrize("has_delay", [True, False])
@with_world
async def test_maker_follows_the_odds_through_a_match(
    world: World, tmp_path: Path, *, has_delay: bool
) -> None:
    text = SOURCE if has_delay else SOURCE.replace('taker_delay = "3s"', "")
    league, status = await start(world, 15, tmp_path, text + ODDS)
    assert await best(world, 8) == [7_300, 7_700]
    league.odds[0]["odds"] = [1.2, 4.8]
    assert [await best(world, 11), await best(world, 16)] == [[7_800, 8_200], []]
    league.games[0]["state"] = "live"
    assert await best(world, 24) == []
    league.odds[0]["odds"] = [1.2, 2.8]
    assert await best(world, 26) == [6_600, 7_400] * has_delay
    league.games[0]["score"] = [0, 1]
    assert await best(world, 28.6) == []
    league.fixed["/odds"] = 503
    await world.until(33)
    assert status.failing_sources == ["the odds of league: 127.0.0.1 answers HTTP 503"]


@pytest.mark.slow
@with_world
async def test_false_odds_cost_no_more_than_the_liquidity(world: World, tmp_path: Path) -> None:
    await start(world, 1_000, tmp_path, SOURCE.replace('taker_delay = "3s"', "") + ODDS)
    trader = await world.exchange.trader(10_000 * USDC)
    while now() < 60:
        await world.until(now() + 4)
        await trader.orders.place(1, Intent.BUY_YES, 9_900, 100_000, time_in_force=TimeInForce.IOC)
    account, (position,) = await trader.queries.account(), await trader.queries.positions()
    assert account is not None
    assert 99 * USDC < account.cash_free + position.yes_free * 10_000 - 10_000 * USDC <= 100 * USDC
