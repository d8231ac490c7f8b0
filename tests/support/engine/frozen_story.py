"""Random days of an exchange that ends in a freeze, and what the manual then promises its owners.

`Promises` follows docs/traders/way-out.md and docs/auditors/vault-accounting.md, not the engine.
"""

from copy import deepcopy
from dataclasses import dataclass, field
from itertools import count
from random import Random
from typing import Any, Final

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import EXCLUSIVE, INDEPENDENT, Intent
from quorumbook.node.engine.settlement.fallback_prices import divide
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, genesis, key_of

DAY: Final = 86_400
SINGLES: Final = (1, 2, 3)
OUTCOMES: Final = {4: 5_000, 5: 100, 6: 300, 7: 700}
"""A favourite and long shots of one event, each with the only price at which it trades."""
UNTRADED: Final = 8
"""The event's last outcome."""
OWNERS: Final = (2, 3, 4)
_PERIOD_NS: Final = 1_800 * SECOND_NS
_STEP: Final = 300


@dataclass
class Single:
    """A market with its own pool."""

    fills: list[tuple[int, int]] = field(default_factory=list)
    pairs: set[frozenset[int]] = field(default_factory=set)
    period_ns: int = 0
    start: int | None = None
    proposed: int | None = None

    def average(self, open_interest: int) -> int:
        """Return the slow average of its trades."""
        fills = self.fills + (
            [] if self.start is None else [(self.start, open_interest // 100 + 1)]
        )
        lots = sum(lots for _, lots in fills)
        average = (2 * sum(price * lots for price, lots in fills) + lots) // (2 * lots)
        start = average if self.start is None else self.start
        return max(start - _STEP, min(average, start + _STEP))


@dataclass
class Promises:
    """What the vault owes for markets that have traded, if it is frozen after this batch."""

    prices: dict[int, int] = field(default_factory=dict)
    dates: dict[int, int] = field(default_factory=dict)
    positions: dict[tuple[int, int], int] = field(default_factory=dict)
    """Lots of YES less NO, by owner and market."""

    def payout(self, owner: int, market: int) -> int:
        """Return what a position pays, in micro-USDC."""
        lots, price = self.positions.get((owner, market), 0), self.prices[market]
        return lots * price if lots > 0 else -lots * (10_000 - price)

    def due(self, market: int, frozen_at: int) -> int:
        """Return from when it pays."""
        return max(self.dates[market], frozen_at) + 30 * DAY


class Story(BoundVenue):
    """Three owners trade, and operators move, close, propose and dispute. No result is final."""

    def __init__(self, random: Random, now: int = 1_800_000_000, rules: int = NEWEST_RULES) -> None:
        super().__init__(genesis(0, rules, challenge_seconds=7 * DAY), step_ns=10**6)
        self._random, self._ids = random, count(1)
        self.apply_group(c.group([], now * SECOND_NS))
        self.apply_commands(c.AccountOpen(address_of(one), key_of(one)) for one in (1, *OWNERS))
        self.bind(address_of(1))
        for owner in OWNERS:
            self.deposit(address_of(owner), 100_000_000)
        for event, kind, markets in ((1, INDEPENDENT, len(SINGLES)), (2, EXCLUSIVE, 5)):
            self.apply_commands([c.EventCreate(exclusive=kind), *[c.MarketCreate(event)] * markets])
        self.apply_commands(c.MarketOpen(market) for market in range(1, UNTRADED + 1))
        self._singles = {market: Single() for market in SINGLES}
        self._closes = dict.fromkeys(range(1, UNTRADED + 1), 0)
        self._disputed: set[int] = set()
        self._undated: set[int] = set()
        """Markets whose closing time no batch has named."""
        self._now = Promises()
        self.promises = Promises()
        self.payloads: list[bytes] = []
        for market in (*SINGLES, *[4] * random.randrange(2)):
            self._set_close(market)

    @property
    def seconds(self) -> int:
        """Return the exchange's time."""
        return self.venue.stamp_ns // SECOND_NS

    def settle(self, sequence: int) -> None:
        state: Any = self.venue.state
        self.payloads += [*self.pieces(sequence), state.vault.batches[sequence].payload.payload]
        super().settle(sequence)

    def go_on(self) -> None:
        """Do one random thing."""
        random = self._random
        market = random.choice([*SINGLES, *SINGLES, *OUTCOMES])
        action = random.choices(
            (self._trade, self._wait, self._set_close, self._close, self._propose), (12, 6, 1, 1, 2)
        )[0]
        if action in (self._wait, self._propose) or not self._has_closed(market):
            action(market)

    def _pool(self, market: int) -> list[int]:
        return [market] if market in SINGLES else [*OUTCOMES, UNTRADED]

    def _has_closed(self, market: int) -> bool:
        # Commands take a millisecond each, so a second's margin keeps them clear of the close.
        return 0 < self._closes[market] <= self.seconds + 1

    def _set_close(self, market: int) -> None:
        ahead = self._random.choice((15, 3_000, 90 * DAY) + (0,) * (not self._now.prices))
        closes = ahead and self.seconds + ahead
        for one in self._pool(market):
            if closes != self._closes[one]:
                self.execute(life.MarketTimes(one, closes_at_ns=closes * SECOND_NS))
                self._closes[one] = closes
                self._undated.add(one)

    def _close(self, market: int) -> None:
        for one in self._pool(market):
            self.execute(c.MarketClose(one))
            self._closes[one] = self.seconds

    def _propose(self, market: int) -> None:
        single = self._singles.get(market)
        if single is None or not 0 < self._closes[market] < self.seconds:
            return
        if single.proposed is None:
            if market not in self._disputed:
                single.proposed = self._random.choice((0, 10_000))
                self.execute(life.Propose(market, single.proposed))
        else:
            self.execute(life.Dispute(market))
            single.proposed = None
            self._disputed.add(market)

    def _trade(self, market: int) -> None:
        random, now = self._random, self._now
        if market in OUTCOMES and 4 not in now.prices:
            market = 4
        (buyer, seller), lots = random.sample(OWNERS, 2), random.randint(1, 200)
        price = OUTCOMES.get(market) or 100 * random.randint(1, 99)
        yes = c.Place(buyer, market, Intent.BUY_YES, price, lots, next(self._ids))
        no = c.Place(seller, market, Intent.BUY_NO, 10_000 - price, lots, next(self._ids))
        # The fill that ends a period has already added its new shares to the open interest.
        reached = self._average(market, lots) if market in SINGLES and market in now.prices else 0
        assert len(self.apply_commands([yes, no]).fills) == 1
        for owner, change in ((buyer, lots), (seller, -lots)):
            now.positions[owner, market] = now.positions.get((owner, market), 0) + change
        now.prices[market] = price
        if single := self._singles.get(market):
            pair, stamp_ns = frozenset((buyer, seller)), self.venue.stamp_ns
            if (
                single.fills
                and stamp_ns >= single.period_ns + _PERIOD_NS
                and single.pairs != {pair}
            ):
                single.start, single.fills, single.pairs = reached, [], set()
            if not single.fills:
                single.period_ns = stamp_ns
            single.fills.append((price, lots))
            single.pairs.add(pair)

    def _average(self, market: int, more: int = 0) -> int:
        state: Any = self.venue.state
        return self._singles[market].average(state.markets[market].open_interest + more)

    def _wait(self, _market: int) -> None:
        assert self.vault is not None
        self.report()
        before, now = self.vault.sequence, self._now
        stamp_ns = self.venue.stamp_ns + self._random.choice((20, 70, 1_900)) * SECOND_NS
        self.apply_group(c.group([], stamp_ns))
        if self.vault.sequence == before:
            return
        for market in now.prices:
            if single := self._singles.get(market):
                proposed = single.proposed
                now.prices[market] = self._average(market) if proposed is None else proposed
            else:  # The manual promises only a range here, which test_freezes.py checks.
                outcomes = self._pool(market)
                shares = divide(10_000, [self.vault.fallbacks[one] for one in outcomes])
                now.prices[market] = shares[outcomes.index(market)]
            named = [now.dates[one] for one in self._pool(market) if one in now.dates]
            if not named or market in self._undated:
                named.append(self._closes[market] or self.seconds + 365 * DAY)
            now.dates[market] = max(named)
        self._undated.clear()
        self.promises = deepcopy(now)
