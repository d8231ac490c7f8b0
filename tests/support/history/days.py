"""Days of trading on the real engine, and what their files must add up to."""

import random
from collections import defaultdict
from collections.abc import Iterable
from typing import Any

from quorumbook.client.history.day_files import DayRow
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import USDC, VenueDriver, address_of, key_of

FIRST_DAY_NS = 20_482 * DAY_NS
"""29 January 2026, so that a month ends soon."""


class Trading:
    """Two markets and two traders, with the events of each log entry."""

    def __init__(self, first_day_ns: int = FIRST_DAY_NS) -> None:
        """Open the markets at the start of a day."""
        self.driver = VenueDriver(step_ns=first_day_ns)
        self._first_day_ns = first_day_ns
        self.events = [self.driver.venue.events]
        self._orders = 0
        for number in (1, 2):
            self.execute(c.AccountOpen(address_of(number), key_of(number), AccountMode.HOLD))
            self.execute(c.Deposit(number, 1_000_000 * USDC, number))
        self.execute(c.EventCreate(name=b"Weather"))
        for market in (1, 2):
            self.execute(c.MarketCreate(1, tick=100, taker_fee_bps=200, name=b"Market %d" % market))
        for market in (1, 2):
            self.execute(c.MarketOpen(market))

    @property
    def now_ns(self) -> int:
        """The time of the last log entry."""
        return self.driver.venue.stamp_ns

    def execute(self, command: c.Command, after_ns: int = 10**9) -> None:
        """Execute a command some time after the last one. It must succeed."""
        self.driver.step_ns = after_ns
        self.driver.execute(command)
        self.events.append(self.driver.venue.events)

    def place(self, market: int, intent: Intent, price: int, lots: int, after_ns: int = 1) -> None:
        """Place an order. Account 1 buys YES, and account 2 buys NO."""
        self._orders += 1
        account = 1 if intent == Intent.BUY_YES else 2
        self.execute(c.Place(account, market, intent, price, lots, self._orders), after_ns)

    def at_random(self, chance: random.Random, after_ns: int) -> None:
        """Place an order that may trade, or now and then cancel one side of a book."""
        market, intent = chance.choice([1, 2]), chance.choice([Intent.BUY_YES, Intent.BUY_NO])
        if chance.random() < 0.05:
            self.execute(c.CancelAll(chance.choice([1, 2]), market), after_ns)
        else:
            price, lots = chance.randrange(4_500, 5_400, 100), chance.randrange(100, 900)
            self.place(market, intent, price, lots, after_ns)

    def restore(self, log_index: int) -> None:
        """Lose the log entries after an index, as a restore from backups does."""
        kept = self.driver.log[1:log_index]
        self.driver = VenueDriver(step_ns=self._first_day_ns)
        for _, group in kept:
            self.driver.apply_group(group)
        self.driver.next_sequence[self.driver.operator] = log_index
        del self.events[log_index:]


def replayed_books(rows: Iterable[tuple[Any, ...]]) -> dict[int, dict[tuple[str, int], int]]:
    """Return the books after some rows, and check that each row continues those before it."""
    books: dict[int, dict[tuple[str, int], int]] = defaultdict(dict)
    first_ns = None
    for row in map(DayRow._make, rows):
        first_ns = first_ns or row.stamp_ns
        levels, place = books[row.market], (row.side, row.price)
        if row.kind == "opening_depth" and row.stamp_ns == first_ns:
            levels[place] = row.lots
        elif row.kind == "opening_depth":
            assert levels[place] == row.lots
        elif row.kind == "depth":
            assert levels.pop(place, 0) + row.change == row.lots
            if row.lots:
                levels[place] = row.lots
    return books
