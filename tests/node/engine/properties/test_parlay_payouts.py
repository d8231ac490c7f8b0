"""Random parlays pay what fractions give, through kills, restores, disputes and cancellations."""

from collections import Counter
from fractions import Fraction
from math import ceil, floor, prod
from random import Random
from typing import Any

import pytest

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.venue import restore
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import parlays as bets
from tests.support.engine.venue_driver import (
    SECOND_NS,
    Applied,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)

BETTORS = range(2, 12)
CASH = 10**15


class KilledVenue(VenueDriver):
    """At random entries it takes a snapshot, or starts again from the last one and the log."""

    def __init__(self, random: Random) -> None:
        self.random, self.kills, self.saved_at = random, 0, 0
        self.paid: Counter[tuple[int, int]] = Counter()
        """By account and market."""
        start = genesis(sweep_items_per_group=64, challenge_seconds=2)
        super().__init__(start, step_ns=10**6)

    def apply_group(self, group: bytes) -> Applied:
        applied = super().apply_group(group)
        for event in applied.events:
            if event.kind.name == "REDEEMED":
                market = int.from_bytes(event.body[:4], "little")
                self.paid[event.stream, market] += int.from_bytes(event.body[24:], "little")
        if self.random.random() < 0.1:
            self.checkpoint()
            self.saved_at = len(self.log)
        elif self.saved_at and self.random.random() < 0.1:
            digest, self.kills = self.venue.digest, self.kills + 1
            self.venue = restore(self.genesis, sorted(self.saved.items()))
            for entry in self.log[self.saved_at :]:
                self.venue.apply(*entry)
            assert self.venue.digest == digest
        return applied

    def results(self, commands: list[Any]) -> list[int]:
        replies = self.apply_commands(commands).replies
        assert {one.code for one in replies} <= {Code.OK}
        return [one.result for one in replies]

    def wait(self, seconds: int) -> None:
        self.apply_group(c.group([], self.venue.stamp_ns + seconds * SECOND_NS))
        while self.venue.work_pending or 0 < self.venue.next_due_ns <= self.venue.stamp_ns:
            self.apply_records([])
        assert check_conservation(read_state(self.checkpoint().values.items())).findings == []
        self.saved_at = len(self.log)


def draw_bid(random: Random, results: dict[int, int], name: int) -> bets.ParlayPlace:
    """Most legs are on the right side, or hardly any long parlay would win."""
    legs = tuple(
        (
            one if (results[one] > 0) == (random.random() < 0.9) else -one,
            random.randint(2_000, 9_999),
        )
        for one in random.sample(sorted(results), random.randint(2, 8))
    )
    price = ceil(10_000 * prod(Fraction(paid, 10_000) for _, paid in legs))
    lots = ceil(Fraction(random.randint(10**6, 10**8), price))
    return bets.ParlayPlace(random.choice(BETTORS), legs, price, lots, name)


def payout(bid: bets.ParlayPlace, results: dict[int, int]) -> int:
    value = Fraction(1)
    for outcome, paid in bid.legs:
        yes = Fraction(results[abs(outcome)], 10_000)
        value *= Fraction(paid, 10_000) if 0 < yes < 1 else yes if outcome > 0 else 1 - yes
    return floor(value * 10_000) * bid.lots


def play_round(venue: KilledVenue, house: int, names: range) -> int:
    """Bet on twelve matches, of which three first get a wrong result; return the house's gain."""
    random = venue.random
    markets = venue.results([c.MarketCreate(1)] * 12)
    venue.results([*map(c.MarketOpen, markets)])
    results = {one: random.choice((0, 0, 10_000, 10_000, 5_000, 3_333)) for one in markets}
    drawn = [draw_bid(random, results, name) for name in names]
    bids = dict(zip(venue.results(drawn), drawn, strict=True))
    parlays: Any = venue.venue.state.parlays
    venue.results([bets.ParlayAccept(house, one, parlays.get(one).order_id, one) for one in bids])
    venue.results([*map(c.MarketClose, markets)])
    disputed = markets[:3]
    proposed = results | {one: 0 if results[one] else 10_000 for one in disputed}
    venue.results([life.Propose(*one) for one in proposed.items()])
    venue.results([*map(life.Dispute, disputed)])
    venue.wait(3)
    for number, bid in bids.items():
        is_held = any(abs(outcome) in disputed for outcome, _ in bid.legs)
        assert venue.paid[bid.account, number] == (0 if is_held else payout(bid, results))
    venue.results([life.Decide(one, results[one]) for one in disputed])
    venue.wait(3)
    venue.wait(61)
    for number, bid in bids.items():
        assert venue.paid[bid.account, number] == payout(bid, results)
    return sum(bid.price * bid.lots - payout(bid, results) for bid in drawn)


@pytest.mark.parametrize("total", [500, pytest.param(10_000, marks=pytest.mark.slow)])
def test_random_parlays_pay_what_fractions_give(total: int) -> None:
    venue = KilledVenue(Random(total))
    venue.results([c.AccountOpen(address_of(one), key_of(one)) for one in (1, *BETTORS)])
    house, _ = venue.results([bets.HouseSet(address_of(1)), c.EventCreate()])
    venue.results([c.Deposit(one, CASH, one) for one in (1, *BETTORS, house)])

    gain = sum(play_round(venue, house, range(at, at + 250)) for at in range(1, total, 250))

    state = venue.venue.state
    assert venue.cash(house) == (CASH + gain, 0)
    assert (state.parlays.house.created, state.market_pages.count) == (total, 0)
    assert not state.parlays.by_leg
    assert not any(one.parlay_lots for one in filter(None, state.accounts))
    assert venue.kills > total // 100
