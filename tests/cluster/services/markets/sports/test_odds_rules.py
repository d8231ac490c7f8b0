"""Outside odds count only where their source pays as our markets do."""

import asyncio
from pathlib import Path

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.memory import Memory
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.sports.odds_board import OddsBoard
from quorumbook.cluster.services.markets.sports.odds_rules import SourceRules, parse_source_rules
from tests.cluster.services.markets.sports.test_outside_odds import Board
from tests.support.league import ODDS, SOURCE, game
from tests.support.sports import EXAMPLES

BEFORE = ODDS.replace("in_play = true\n", "")
CHANCES = BEFORE.replace("decimal", "probability")


@pytest.mark.parametrize(
    ("pays", "prices", "is_quoted"),
    [
        ('walkover = "half"', [0.85, 0.50], False),
        ('walkover = "half"', [0.52], False),  # Without earlier odds.
        ('walkover = "half"', [0.15, 0.35], False),  # As after a rumour.
        ('walkover = "half"', [0.85, 0.50, 0.84], True),
        ('walkover = "half"', [0.60, 0.55], True),
        ('retirement = "half"', [0.85, 0.50], False),
        ('walkover = "winner", abandoned = "half"', [0.85, 0.50], False),
        ('walkover = "winner", abandoned = "half"', [0.55, 0.50], True),
        ('walkover = "winner", abandoned = "half"', [0.85, 0.60], True),
        ('walkover = "refund"', [0.85, 0.50], True),
    ],
)
def test_price_that_may_mean_a_payout_of_half_does_not_count(
    pays: str, prices: list[float], *, is_quoted: bool
) -> None:
    board, quotes = Board(f"{SOURCE}{CHANCES}pays = {{ {pays} }}"), []
    for second in range(10 * len(prices)):  # That outlasts the pause after a jump.
        price = prices[second // 10]
        quotes = board.at(second, [game(1, 100)], [game(1, 100, odds=[price, 1 - price])])
    assert bool(quotes) == is_quoted


def test_restarted_maker_remembers_how_far_the_odds_have_been(tmp_path: Path) -> None:
    quotes = []
    for price in (0.15, 0.35):
        memory, board = (
            Memory(tmp_path / "memory.json"),
            Board(f'{SOURCE}{CHANCES}pays = {{ walkover = "half" }}'),
        )
        board.board = OddsBoard(board.table, memory.leads_of(board.table.name))
        quotes.append(board.at(0, [game(1, 100)], [game(1, 100, odds=[price, 1 - price])]))
        asyncio.run(memory.save())

    assert [bool(quoted) for quoted in quotes] == [True, False]


@pytest.mark.parametrize(
    ("draws", "keys", "is_quoted"),
    [
        ("half", 'pays = { tie = "half" }', True),
        ("half", 'pays = { tie = "refund" }', False),
        ("half", 'pays = { tie = "winner" }', False),
        ("half", 'draw_odds = "/odds/2"', True),
        ("none", 'pays = { tie = "winner" }', True),
        ("none", 'draw_odds = "/odds/2"', False),
    ],
)
def test_odds_with_another_rule_for_ties_never_count(
    draws: str, keys: str, *, is_quoted: bool
) -> None:
    board = Board(SOURCE.replace("ahead", f'draws = "{draws}"\nahead') + CHANCES + keys)
    assert bool(board.at(0, [game(1, 100)], [game(1, 100, odds=[0.7, 0.3, 0.1])])) == is_quoted


def test_maker_quotes_during_a_match_only_if_the_file_says_so() -> None:
    odds = Board(SOURCE + BEFORE).table.odds
    assert odds is not None
    assert not odds.in_play


@pytest.mark.parametrize("pays", ['retirement = "refund"', 'abandoned = "winner"'])
def test_other_rule_for_a_match_that_breaks_off_allows_no_quotes_during_it(pays: str) -> None:
    text = f"{SOURCE}{BEFORE}pays = {{ {pays} }}\n"
    odds = Board(text).table.odds
    assert odds is not None
    assert not odds.in_play
    with pytest.raises(MarketsFileError, match="write in_play = false"):
        Board(text + "in_play = true")


@pytest.mark.parametrize("pays", ['"half"', '{ rain = "half" }', "{ tie = 0.5 }", "{ tie = [] }"])
def test_unknown_rule_is_refused(pays: str) -> None:
    with pytest.raises(MarketsFileError, match="`pays`"):
        Board(f"{SOURCE}{ODDS}pays = {pays}")


def test_older_file_for_polymarket_gets_the_rules_of_the_shipped_one() -> None:
    odds = read_markets_file(EXAMPLES / "riot.toml").matches[0].odds
    assert odds is not None
    assert parse_source_rules({"home_odds": "/outcomePrices/0"}) == odds.pays != SourceRules()
