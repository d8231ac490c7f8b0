"""Days of trading on the real engine, and what their files must add up to."""

import random
from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from hashlib import sha256
from itertools import chain
from typing import Any

from quorumbook.client.history import days
from quorumbook.client.history.database import Database
from quorumbook.client.history.day_files import DayRow, FileName
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history import day_store
from quorumbook.cluster.services.history.day_maker import make_next_day
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import AccountMode, Intent
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import USDC, VenueDriver, address_of, key_of
from tests.support.history.venue_log import feeds_of

FIRST_DAY_NS = 20_482 * DAY_NS
"""29 January 2026, so that a month ends soon."""
FEBRUARY_NS = FIRST_DAY_NS + 3 * DAY_NS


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
        self.replay(self, log_index)

    def replay(self, other: Trading, log_index: int = 0) -> None:
        """Continue another exchange's log, from its end or from an index."""
        last = log_index or len(other.events)
        kept, self.events, self._orders = (
            other.driver.log[1:last],
            other.events[:last],
            other._orders,
        )
        self.driver = VenueDriver(step_ns=self._first_day_ns)
        for _, group in kept:
            self.driver.apply_group(group)
        self.driver.next_sequence[self.driver.operator] = last

    def record(
        self, database: Database, *, public: int = 0, venue: int = 0, confirmed_ns: int = 0
    ) -> int:
        """Record all feeds, or two of them up to a log index. Return how far all are."""
        public, venue = public or len(self.events), venue or len(self.events)
        ends = {MARKET_DATA: public, VENUE: venue, EXECUTIONS: min(public, venue)}
        writer = HistoryWriter(database)
        frames = {
            feed: feeds_of(b"".join(self.events[writer.positions[feed].complete_index : end]))[feed]
            for feed, end in ends.items()
        }
        writer.write(frames, ends, confirmed_ns)
        return min(one.complete_index for one in writer.positions.values())


def make_all_days(database: Database) -> int:
    """Do a recorder's work on the days in this process, and return how many were made."""
    while day_store.tidy(database):
        pass
    made = 0
    while make_next_day(database):
        made += 1
    return made


def stored_files(database: Database) -> dict[FileName, bytes]:
    """Return all that a web process can read, and check it against its hash."""
    found = {}
    with database.transaction(read_only=True) as transaction:
        for file in chain(*days.read_days(transaction, date(1970, 1, 1), date(2100, 1, 1), 500)):
            chunks = range(-(-file.size // days.CHUNK_BYTES))
            parts = (days.read_chunk(transaction, file.name, chunk) or b"" for chunk in chunks)
            found[file.name] = b"".join(parts)
            assert sha256(found[file.name]).hexdigest() == file.sha256
    return found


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
