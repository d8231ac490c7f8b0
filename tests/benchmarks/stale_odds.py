"""What stale odds cost the house: `ARGS="ODDS RESULTS"`, with `--guide` for the guide's limits.

ODDS is a gzip file with one answer of The Odds API in each line, in American odds. RESULTS is a CSV
with game_pk, start_time_utc, home_team, away_team, status, home_score and away_score.

The house prices by one answer, as if it were fresh. The bettor knows the next answer, which counts
as the truth, and buys the stalest legs until the limits stop it. Pairing, prices and limits are the
house's own code. No engine runs.
"""

import argparse
import csv
import gzip
import tomllib
from collections import Counter
from datetime import datetime
from itertools import pairwise
from math import prod
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer, OfferedLeg
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    LEAST_PRICE,
    Bet,
    Leg,
    ParlayRefusedError,
    check_bet,
    price_of,
)
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.losses import RecentLosses, within_limits
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.markets.sports.match_odds import read_odds
from quorumbook.cluster.services.markets.sports.odds_board import OddsBoard
from quorumbook.cluster.services.markets.sports.parlay_settings import (
    ParlaySettings,
    parlay_settings,
)
from tests.support.guides_house import guides_house
from tests.support.league import SOURCE
from tests.support.markets import USDC, file_of

_ODDS: Final = """
[matches.odds]
json = "URL"
starts = "/commence_time"
home = "/home_team"
away = "/away_team"
format = "american"
home_odds = "/bookmakers/0/markets/key=h2h/outcomes/name={home}/price"
away_odds = "/bookmakers/0/markets/key=h2h/outcomes/name={away}/price"
updated = "/bookmakers/0/markets/key=h2h/last_update"
poll = "1h"
"""
_GAME_NS: Final = 4 * 3_600 * 10**9
"""From a game's start until its result is final."""
_NEVER: Final = 1 << 62


class Game(NamedTuple):
    """Its market is its place in the list of games, from 1."""

    fixture: Fixture
    home_won: bool | None


class Answer(NamedTuple):
    """The values of the games that have not started."""

    at_ns: int
    values: dict[int, LegValue]


def read_games(file: Path) -> list[Game]:
    """Return the games of a CSV file."""
    games = []
    for row in csv.DictReader(file.read_text().splitlines()):
        starts_ns = int(datetime.fromisoformat(row["start_time_utc"]).timestamp()) * 10**9
        teams = tuple(Team(row[side], row[side]) for side in ("home_team", "away_team"))
        won = int(row["home_score"]) > int(row["away_score"]) if row["status"] == "Final" else None
        games.append(Game(Fixture(row["game_pk"], Status.UPCOMING, starts_ns, teams), won))
    return games


def read_answer(line: bytes, games: list[Game]) -> Answer:
    """Pair one answer with the games."""
    (table,) = file_of((SOURCE + _ODDS).replace("URL", "http://127.0.0.1:1")).matches
    assert table.odds is not None
    board, lines = OddsBoard(table), read_odds([read_document(line)], table.odds)
    answer = Answer(max(one.updated_ns for one in lines), {})
    board.take_fixtures({one.fixture.id: one.fixture for one in games}, answer.at_ns)
    board.take_odds(lines, answer.at_ns)
    for market, game in enumerate(games, 1):
        match = table.event(game.fixture).markets[0].match
        if match and (fair := board.fair_value(match, answer.at_ns)):
            answer.values[market] = LegValue(
                market, "", market, board.start_of(match), fair, board.usual_spread
            )
    return answer


class Replay:
    """One bettor against one house. It checks the limits with sums of its own."""

    def __init__(
        self,
        games: list[Game],
        legs: int,
        wallets: int,
        settings: ParlaySettings,
        *,
        is_picky: bool,
    ) -> None:
        """A picky bettor places only the bets that are in its favour."""
        self._games, self._legs, self._wallets, self._is_picky = games, legs, wallets, is_picky
        self._exposure, self._open = Exposure(), dict[int, tuple[int, Bet]]()
        self._settings, self._recent = settings, RecentLosses()
        self.cash = self.least_cash = self._settings.cash
        self.bets, self.stakes, self.expected = 0, 0, 0.0

    def run(self, answers: list[Answer]) -> None:
        """Bet on each answer, and pay all parlays."""
        for old, new in pairwise(answers):
            self._settle(new.at_ns)
            for wallet in range(self._wallets):
                while self._bet(wallet, old, new):
                    self._check_limits()
        self._settle(_NEVER)

    def _bet(self, wallet: int, old: Answer, new: Answer) -> bool:
        rows = {
            one: offered_leg(old.values[one], self._settings, self._exposure) for one in old.values
        }
        offer = self._offer(rows, old.at_ns)
        chances = {}
        for market, row in offer.legs.items():
            if market in new.values and (fair := new.values[market].fair):
                is_yes = fair.price * row.no_price > (10_000 - fair.price) * row.yes_price
                if (row.yes_room if is_yes else row.no_room) >= self._settings.bet_payout:
                    leg = Leg(market, is_yes, row.yes_price if is_yes else row.no_price)
                    chances[leg] = (fair.price if is_yes else 10_000 - fair.price) / 10_000
        legs = sorted(chances, key=lambda one: one.price / chances[one])[: self._legs]
        price = max(LEAST_PRICE, price_of(one.price for one in legs))
        bet = Bet(tuple(legs), price, self._settings.bet_payout // 10_000)
        margin = bet.stake - bet.payout * prod(chances[one] for one in legs)
        if len(legs) < self._legs or (self._is_picky and margin >= 0):
            return False
        try:
            check_bet(offer, bet, old.at_ns, self._exposure.of_owner(wallet))
        except ParlayRefusedError:
            return False
        self.bets += 1
        self._exposure.add(self.bets, wallet, bet)
        self._open[self.bets] = wallet, bet
        self.stakes += bet.stake
        self.expected += margin
        self.cash -= bet.payout - bet.stake
        self.least_cash = min(self.least_cash, self.cash)
        return True

    def _offer(self, rows: dict[int, OfferedLeg], now_ns: int) -> Offer:
        limits = (
            self._settings.bet_payout,
            self._settings.owner_payout,
            self._settings.owner_parlays,
        )
        whole = self.cash + self._exposure.payout - self._exposure.stakes
        reserved = self._settings.leg_payout // 2, whole // 2
        terms = HouseTerms(1, *limits, self.cash, self._settings.open_parlays, _NEVER, *reserved)
        losses, lost = self._exposure.losses, self._recent.largest(now_ns)
        return within_limits(Offer(terms, rows), self._settings, losses, lost, lambda one: one)

    def _settle(self, now_ns: int) -> None:
        for number, (_, bet) in list(self._open.items()):
            values = [
                leg.price if game.home_won is None else 10_000 * (game.home_won == leg.is_yes)
                for leg in bet.legs
                if (game := self._games[leg.market - 1]).fixture.starts_ns + _GAME_NS <= now_ns
            ]
            if 0 in values or len(values) == len(bet.legs):
                paid = bet.lots * (prod(values) // 10_000 ** (len(values) - 1))
                self.cash += bet.payout - paid
                self._recent.add(paid - bet.stake, now_ns)
                self._exposure.remove(number)
                del self._open[number]

    def _check_limits(self) -> None:
        owners, legs = Counter[int](), Counter[object]()
        for wallet, bet in self._open.values():
            owners[wallet] += bet.payout
            legs.update({one[:2]: bet.payout for one in bet.legs})
        assert max(owners.values()) <= self._settings.owner_payout
        assert max(legs.values()) <= self._settings.leg_payout
        assert self.cash >= 0


def main() -> None:
    """Print the house's results. An exceeded limit ends the program."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("odds", type=Path)
    parser.add_argument("results", type=Path)
    parser.add_argument("--guide", action="store_true", help="use the limits of the guide's file")
    options = parser.parse_args()
    settings = parlay_settings(tomllib.loads(guides_house()) if options.guide else {"cash": 20_000})
    games, rows = read_games(options.results), []
    lines = gzip.decompress(options.odds.read_bytes()).splitlines()
    answers = sorted((read_answer(one, games) for one in lines), key=lambda one: one.at_ns)
    paired = len({market for one in answers for market in one.values})
    hours = [(new.at_ns - old.at_ns) / 3.6e12 for old, new in pairwise(answers)]
    print_lines(
        f"{paired} of {len(games)} games have odds, {min(hours):.1f} to {max(hours):.1f} h apart"
    )
    for legs, wallets, is_picky in ((2, 2, False), (4, 2, False), (2, 100, False), (2, 100, True)):
        one = Replay(games, legs, wallets, settings, is_picky=is_picky)
        one.run(answers)
        money = one.stakes, one.expected, one.cash - settings.cash, settings.cash - one.least_cash
        bettor = f"{legs} legs, {wallets} wallets" + ", picky" * is_picky
        rows.append((bettor, str(one.bets), *(f"{amount / USDC:,.0f}" for amount in money)))
    columns = ("the bettor", "bets", "stakes", "expected", "paid", "most at risk")
    print_table("the house's profit in USDC", columns, rows)
