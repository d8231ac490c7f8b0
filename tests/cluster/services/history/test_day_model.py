"""A model of the stored days: random trading, recording, kills, rivals, rewinds and removals.

After each step, whatever can be read is a finished day with exactly the engine's events, and no
name has ever had another content. Once the recorder has caught up, no day is missing and no
chunk is left over. `DAY_SEEDS=200` takes more walks.
"""

import os
import random
from contextlib import closing, contextmanager, suppress
from itertools import count

import pytest
from msgspec.structs import replace

from quorumbook.client.history.database import open_database
from quorumbook.client.history.day_files import (
    DayRow,
    FileName,
    MarketTerms,
    parse_terms,
    read_rows,
    start_of,
)
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import HistoryBehindError, read_source
from quorumbook.cluster.services.history import day_maker, day_store, writer
from quorumbook.cluster.services.history.day_maker import make_next_day
from quorumbook.cluster.services.history.day_writer import write_events
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.node.domain.terms import Intent
from tests.support.history.days import (
    FEBRUARY_NS,
    FIRST_DAY_NS,
    Trading,
    make_all_days,
    stored_files,
)

pytestmark = pytest.mark.integration
SETUP_ENTRIES = 11


class KilledError(BaseException):
    """Ends a maker as a kill does: its open transaction is undone."""


class Walk:
    """An exchange, its history, and all that readers have seen."""

    def __init__(self, seed, address, folder):
        self.chance, self.address, self.folder = random.Random(seed), address, folder
        self.database = open_database(address)
        self.trading = Trading()
        self.recorded = self.trading.record(self.database)
        self.contents = {}
        self.is_removed = False
        self.idle_ns = 0
        self.numbers = count()
        self.expected = {}

    def trade(self):
        for _ in range(self.chance.randrange(1, 8)):
            pause_ns = self.chance.choice([1, 1, 10**9, DAY_NS // 20, DAY_NS // 4])
            self.trading.at_random(self.chance, self.idle_ns + pause_ns)
            self.idle_ns = 0
        self.expected = {}

    def record_a_part(self):
        """Record the feeds to different places."""
        last = len(self.trading.events)
        public, venue = (self.chance.randint(self.recorded, last) for _ in range(2))
        self.recorded = self.trading.record(self.database, public=public, venue=venue)

    def stay_quiet(self):
        self.idle_ns += self.chance.choice([DAY_NS // 3, DAY_NS])
        now_ns = self.trading.now_ns + self.idle_ns
        self.recorded = self.trading.record(self.database, confirmed_ns=now_ns)
        self.expected = {}

    def tidy_a_little(self):
        day_store.tidy(self.database)

    def make(self):
        while day_store.tidy(self.database):
            self.check()
        make_next_day(self.database)

    def make_with_interruption(self):
        """Let something happen before or at the end of one of a maker's transactions."""
        own = open_database(self.address)
        real, numbers = own.transaction, count()
        chosen, is_killed = self.chance.randrange(2, 11), self.chance.random() < 0.5
        meanwhile = self.chance.choice([self.make, self.tidy_a_little, self.restore, self.remove])

        @contextmanager
        def transaction(**options):
            is_chosen = next(numbers) == chosen
            if is_chosen and not is_killed:
                meanwhile()
            with real(**options) as begun:
                yield begun
                if is_chosen and is_killed:
                    raise KilledError

        own.transaction = transaction
        with closing(own), suppress(KilledError):
            make_next_day(own)

    def restore(self):
        """Lose some log entries, rewind, and trade on at the time that it is."""
        if self.is_removed or self.recorded <= SETUP_ENTRIES:
            return
        index = self.chance.randrange(max(SETUP_ENTRIES, self.recorded - 12), self.recorded)
        now_ns = self.trading.now_ns + self.idle_ns
        self.trading.restore(index)
        rewind(self.database, lambda: index, lambda _: None)
        self.recorded, self.idle_ns, self.expected = index, now_ns - self.trading.now_ns, {}

    def remove(self):
        if not self.is_removed and self.trading.now_ns >= FEBRUARY_NS:
            self.recorded = self.trading.record(self.database)
            remove_before(self.database, FEBRUARY_NS)
            self.is_removed = True

    def check(self):
        """Return the days that can be read, after comparing them with the engine's events."""
        try:
            files = stored_files(self.database)
        except HistoryBehindError:
            with self.database.transaction(read_only=True) as transaction:
                assert read_source(transaction).rewinds
            return []
        days = [start_of(name.day) for name in files]
        first_ns = FEBRUARY_NS if self.is_removed else FIRST_DAY_NS
        assert days == [first_ns + n * DAY_NS for n in range(len(days))]
        for name, content in files.items():
            assert self.contents.setdefault(name, content) == content
            assert start_of(name.day) + DAY_NS <= self.trading.now_ns + self.idle_ns
            if name not in self.expected:
                self.compare(name, content)
        return days

    def compare(self, name, content):
        if not self.expected:
            # One more order, long after all others, closes every day that the recorder can make.
            future = Trading()
            future.replay(self.trading)
            future.place(1, Intent.BUY_YES, 100, 100, self.idle_ns + DAY_NS)
            paths = write_events(self.folder / str(next(self.numbers)), future.events)
            self.expected = {FileName.parse(path.name).day: path for path in paths}
        file = self.folder / str(name)
        file.write_bytes(content)
        found, wanted = ([*read_rows([one])] for one in (file, self.expected[name.day]))
        assert len(found) == len(wanted)
        for row, other in zip(map(DayRow._make, found), map(DayRow._make, wanted), strict=True):
            if row.terms and not parse_terms(row.terms).is_complete:
                assert self.is_removed
                assert parse_terms(row.terms) == without_rules(parse_terms(other.terms))
            else:
                assert row == other
        self.expected[name] = file


def without_rules(terms: MarketTerms) -> MarketTerms:
    return replace(terms, tick=0, taker_bps=0, is_complete=False)


@pytest.mark.parametrize("seed", range(int(os.environ.get("DAY_SEEDS", "4"))))
def test_readers_get_only_whole_and_true_days(seed, address, tmp_path, monkeypatch):
    monkeypatch.setattr(writer, "BOOKS_EVERY", 20)
    monkeypatch.setattr(writer, "LOG_ROW_BYTES", 600)
    monkeypatch.setattr(day_maker, "READ_BYTES", 500)
    monkeypatch.setattr(day_store, "FEED_WAIT_SECONDS", 0)
    walk = Walk(seed, address, tmp_path)
    steps = {
        walk.trade: 6,
        walk.record_a_part: 5,
        walk.stay_quiet: 1,
        walk.tidy_a_little: 1,
        walk.make: 4,
        walk.make_with_interruption: 5,
        walk.restore: 2,
        walk.remove: 0.5,
    }
    with closing(walk.database):
        for step in walk.chance.choices([*steps], [*steps.values()], k=50):
            step()
            walk.check()
        walk.stay_quiet()
        make_all_days(walk.database)

        over_ns = walk.trading.now_ns + walk.idle_ns - day_store.MARGIN_NS
        first_ns = FEBRUARY_NS if walk.is_removed else FIRST_DAY_NS
        days = walk.check()
        assert days == [*range(first_ns, over_ns - DAY_NS + 1, DAY_NS)]
        with walk.database.transaction(read_only=True) as transaction:
            for table in ("history_day_parts", "history_day_chunks"):
                assert len(transaction.rows(f"SELECT 1 FROM {table}")) == len(days)  # noqa: S608
