"""The limits on losses hold for every combination of results, and let an ordinary weekend in."""

import tomllib
from contextlib import suppress
from itertools import product
from math import prod
from pathlib import Path
from random import Random

import pytest

from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    Bet,
    Leg,
    ParlayRefusedError,
    quote_bet,
)
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.losses import RecentLosses, within_limits
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from tests.cluster.services.markets.house.running_house import (
    ALICE,
    BOB,
    FILLED,
    HOUSE,
    RunningHouse,
)
from tests.cluster.services.markets.resolvers.world import World, with_world
from tests.support.guides_house import guides_house
from tests.support.markets import USDC


def event_of(market: int) -> int:
    return market // 10


class Book:
    """The house's checks without an exchange. Markets 11, 12 and 13 are outcomes of event 1."""

    def __init__(self, settings: str, chances: dict[int, int]) -> None:
        self.settings, self.exposure = parlay_settings(tomllib.loads(settings)), Exposure()
        self.bets: list[Bet] = []
        self.values = [
            LegValue(
                one, "", event_of(one), 9, FairValue(price, 400, is_live=False, until_ns=9), 400
            )
            for one, price in chances.items()
        ]

    def bet(self, legs: list[Leg], stake: int) -> None:
        """Place a bet from a new wallet, unless the house refuses it."""
        settings, exposure = self.settings, self.exposure
        cash = settings.cash - exposure.payout + exposure.stakes
        terms = HouseTerms(1, settings.bet_payout, settings.owner_payout, 50, cash, 5_000, 9)
        rows = {one.market: offered_leg(one, settings, exposure) for one in self.values}
        offer = within_limits(Offer(terms, rows), settings, exposure.losses, 0, event_of)
        with suppress(ParlayRefusedError):
            self.bets.append(quote_bet(offer, legs, stake * USDC, 0))
            exposure.add(len(self.bets), len(self.bets), self.bets[-1])


def loss(bet: Bet, winners: tuple[int, ...]) -> float:
    """Return what a bet costs the house. The winner 0 of an event means that it is cancelled."""
    values = (
        (winner == one.market) == one.is_yes
        if (winner := winners[event_of(one.market) - 1])
        else one.price / 10_000
        for one in bet.legs
    )
    return bet.payout * prod(values) - bet.stake


@pytest.mark.parametrize(
    ("settings", "taken", "lost"),
    [(guides_house(), 271, 8_990), ("cash = 20000", 57, 1_891)],
    ids=["guide", "defaults"],
)
def test_weekend_of_bets_on_four_favourites(settings: str, taken: int, lost: int) -> None:
    favourites = (11, 21, 31, 41)
    book = Book(settings, dict.fromkeys(favourites, 6_670))
    for _ in range(300):
        book.bet([Leg(one, is_yes=True) for one in favourites], 10)
    worst = sum(loss(one, favourites) for one in book.bets)
    assert (len(book.bets), round(worst / USDC)) == (taken, lost)


@pytest.mark.parametrize("seed", range(5))
def test_no_combination_of_results_passes_a_limit(seed: int) -> None:
    chances = {11: 5_000, 12: 2_500, 13: 2_500, 21: 8_500, 31: 6_000, 41: 9_000}
    settings = "cash = 100000\nleg_payout = 100000\nmatch_loss = 600\ntotal_loss = 1500"
    book, random = Book(settings, chances), Random(seed)
    for _ in range(200):
        markets = random.sample(list(chances), random.randint(2, 3))
        book.bet([Leg(one, random.random() < 0.6) for one in markets], random.randint(1, 40))
    results = list(product((0, 11, 12, 13), (0, 21, 22), (0, 31, 32), (0, 41, 42)))
    worst = max(sum(max(0, loss(one, each)) for one in book.bets) for each in results)
    assert worst <= book.exposure.losses.total(event_of) <= 1_500 * USDC
    assert book.exposure.payout - book.exposure.stakes > book.exposure.losses.total(event_of) > 0
    for event in range(1, 5):
        own = [one for one in book.bets if event in {event_of(leg.market) for leg in one.legs}]
        # A parlay whose other legs lose only lowers this sum.
        assert max(sum(loss(one, each) for one in own) for each in results) <= 600 * USDC


def test_opposite_bets_that_are_cashed_out_leave_no_loss_above_the_limit() -> None:
    settings = "cash = 100000\nleg_payout = 100000\nmatch_loss = 600"
    others = range(21, 321, 10)
    book = Book(settings, dict.fromkeys((11, *others), 5_000))
    for is_yes in (True, False, True):
        for other in others:
            book.bet([Leg(11, is_yes), Leg(other, is_yes=True)], 20)
    kept = [one for one in book.bets if one.legs[0].is_yes]
    assert len(kept) < len(book.bets)
    assert 400 * USDC < sum(one.payout - one.stake for one in kept) <= 600 * USDC


def test_loss_counts_for_a_day_and_an_earlier_profit_does_not_hide_it() -> None:
    recent = RecentLosses()
    for hour, amount in ((0, -500), (1, 300), (2, -100)):
        recent.add(amount, hour * HOUR_NS)
    assert [recent.largest(hour * HOUR_NS) for hour in (2, 25, 26)] == [200, 200, 0]


@pytest.mark.integration
@with_world
async def test_running_house_counts_opposite_sides_once_and_a_paid_loss_through_a_restart(
    world: World, tmp_path: Path
) -> None:
    settings = "cash = 1000\ntotal_loss = 160"
    house = await RunningHouse(world, tmp_path).open(settings)
    for legs in ((1, 2), (-1, 2), (1, 2)):  # Each can cost 72.96.
        assert await house.bet(ALICE, house.legs(*legs), 100) == FILLED
    assert await house.bet(BOB, house.legs(1, 3), 30) == "UNAVAILABLE 0"
    for market in (1, 2):
        await house.decide(market, 10_000)
    house.league.games.append(house.league.games[2] | {"id": 4, "teams": ["Bears", "Otters"]})
    await house.wait(23)
    for _ in range(2):  # It has lost 118.88, and these would add 46.14 and 15.38.
        assert house.offer.terms is not None
        assert house.offer.terms.cash == 41_120_000
        assert await house.bet(BOB, house.legs(3, 4), 150) == "UNAVAILABLE 0"
        await house.restart(settings)
    assert await house.bet(BOB, house.legs(3, 4), 50) == FILLED


@pytest.mark.integration
@with_world
async def test_long_odds_within_one_second_leave_the_reserve_for_short_odds(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path).open("cash = 1000")
    legs = house.legs(1, 2, -3)  # Each bet takes 189 of the 500 that long odds may use.
    answers = [await house.bet(one, legs, 200) for one in (ALICE, BOB, ALICE, BOB)]
    assert answers == [FILLED, FILLED, "UNAVAILABLE 0", "UNAVAILABLE 0"]
    await house.wait(5)
    assert house.offer.terms is not None
    assert house.offer.terms.cash == await house.cash(HOUSE) > 500 * USDC
    assert await house.bet(BOB, house.legs(1, 2), 500) == FILLED
