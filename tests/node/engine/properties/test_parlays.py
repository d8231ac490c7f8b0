"""Random parlays and heartbeats, compared with the reference model command by command."""

from fractions import Fraction
from itertools import count
from math import ceil, prod
from random import Random

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain.terms import (
    AccountMode,
    Intent,
    PauseLevel,
    PauseScope,
    Scope,
    TimeInForce,
)
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import parlays as bets
from tests.support.commands import rules as r
from tests.support.engine.comparison import VenuePair
from tests.support.engine.venue_driver import SECOND_NS, address_of, genesis


class Bettors:
    """Two bettors and a house in eight markets, of which the first two exclude each other."""

    def __init__(self, seed: int) -> None:
        self.random, self.names = Random(seed), count(1)
        self.pair = pair = VenuePair(genesis(rate_refill=2, rate_burst=20))
        self.senders = [pair.open_account(mode, 10**8) for mode in (*AccountMode, AccountMode.NET)]
        for command in (c.EventCreate(exclusive=1), *[c.MarketCreate(1)] * 2, c.EventCreate()):
            pair.execute(command)
        pair.execute(c.MarketOpen(1))
        pair.execute(c.MarketOpen(2))
        for _ in range(6):
            pair.open_market(2)
        fees = pair.execute(r.ScheduleCreate(100, 50, rebate_bps=2_000)).result
        self.house = pair.execute(bets.HouseSet(address_of(3), 12, fees * (seed % 2))).result
        pair.execute(a.Transfer(3, self.house, 60 * 10**6, 1))

    def step(self) -> None:
        steps = (self.bet, self.cash_out, self.trade, self.restrict, self.decide, self.wait)
        self.random.choices(steps, (10, 3, 5, 3, 2, 1))[0]()

    def market(self) -> int:
        markets = self.pair.model.all_markets
        alive = [number for number, one in markets.items() if one.is_before_close]
        return self.random.choice(alive * 8 + [*markets, 99])

    def bet(self) -> None:
        choice = self.random.choice
        legs = tuple(
            (self.market() * choice((1, -1)), self.random.randint(3_000, 10_050))
            for _ in range(choice((1, 2, 2, 2, 2, 2, 3, 3, 4)))
        )
        price = ceil(10_000 * prod(Fraction(one, 10_000) for _, one in legs)) + choice(
            (0, 0, 0, 9, -2)
        )
        lots = 10**6 // price + choice((0, 1, 1, 50, 300))
        bid = bets.ParlayPlace(choice((1, 2) * 9 + (3,)), legs, price, lots, next(self.names))
        self.answer(self.pair.try_execute(bid).result)

    def cash_out(self) -> None:
        if parlays := list(self.pair.model.parlays.items()):
            number, parlay = self.random.choice(parlays)
            price = self.random.randint(0, 10_000)
            self.pair.try_execute(
                bets.ParlayCashOut(parlay.bid.account, number, price, next(self.names))
            )
            self.answer(number)

    def answer(self, number: int) -> None:
        if parlay := self.pair.model.parlays.get(number):
            order = (self.house, number, parlay.order_id)
            if self.random.random() < 0.3:
                self.step()
            others = (bets.ParlayDecline(*order), c.CancelAll(parlay.bid.account))
            accept = bets.ParlayAccept(*order, next(self.names))
            self.pair.try_execute(self.random.choice((accept,) * 8 + others))

    def trade(self) -> None:
        choice = self.random.choice
        sender, tag = choice(self.senders), choice((0, 1, 2))
        terms = (sender.account, self.market(), choice(list(Intent)), 5_000, 300, next(self.names))
        order = c.PlaceWithTerms(*terms, TimeInForce.GTD, 10**18 + tag)
        by = choice((sender, None))
        self.pair.try_execute(order, by)
        self.pair.try_execute(
            a.KeepAlive(sender.account, choice((0, 2, 9)) * SECOND_NS, tag, choice((0, 0, 1))), by
        )

    def restrict(self) -> None:
        choice, market = self.random.choice, self.market()
        account = choice((1, 2, self.house))
        stop = choice(((Scope.MARKET, market), (Scope.ACCOUNT, account), (Scope.VENUE, 0)))
        pause = choice(
            ((PauseScope.MARKET, market), (PauseScope.ACCOUNT, account), (PauseScope.EVENT, 1))
        )
        choices: list[tuple[c.Command, ...]] = [
            (a.Stop(0, *stop), a.StopLift(0, *stop)),
            (life.Pause(*pause, choice(list(PauseLevel))), life.Pause(*pause)),
            (a.BoundsSet(Scope.MARKET, market, position_lots=700, order_lots=600),),
            (a.BoundsSet(Scope.ACCOUNT, account, position_lots=1_000),),
            (a.RateSet(address_of(choice((1, 2))), choice((1, 3))),),
            (life.MarketTimes(market, starts_at_ns=self.pair.model.now_ns + 3 * SECOND_NS),),
        ]
        for command in choice(choices):
            self.pair.try_execute(command)
            self.bet()

    def decide(self) -> None:
        market = self.market()
        self.pair.try_execute(c.MarketClose(market))
        self.pair.try_execute(c.MarketResolve(market, self.random.choice((0, 10_000, 3_333))))
        self.pair.open_market(2)

    def wait(self) -> None:
        """Let time pass, and go on with a venue from a snapshot."""
        self.pair.pass_time(self.random.choice((5, 61)) * SECOND_NS)
        self.pair.engine.venue = self.pair.engine.restored().venue


@given(seed=st.integers(0, 2**32))
def test_engine_agrees_with_the_reference_model_about_parlays_and_heartbeats(seed: int) -> None:
    bettors = Bettors(seed)
    engine = bettors.pair.engine

    for _ in range(6):
        for _ in range(10):
            bettors.step()
        bettors.pair.check()
        assert check_conservation(read_state(engine.checkpoint().values.items())).findings == []

    assert engine.replayed().checkpoint() == engine.checkpoint()
