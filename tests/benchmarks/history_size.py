"""The recorder's processor time and the history's bytes for a user, a requote and a fill.

`ARGS="--requotes N postgresql"` sets the size, and chooses one kind of database. The events
come from the real engine, with 20 makers in 20,000 markets. Receiving them from a node
is not included.
"""

import zlib
from itertools import count
from random import Random
from typing import Final

import click

from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history.expiry import set_expiry
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import terms
from tests.benchmarks.crowd.databases import (
    KINDS,
    Figures,
    Measured,
    empty_history,
    kinds_argument,
    say,
)
from tests.benchmarks.stage import DEPOSIT_MICRO_USDC, PUBLISHED_RULES, SESSION, Stage
from tests.support.commands.frames import records_of
from tests.support.history.venue_log import feeds_of

REQUOTES: Final = 100_000
"""The recorder saves all books once in so many. With fewer, a figure has all of that or none."""
MARKETS: Final = 20_000
MAKERS: Final = 20
USERS: Final = 5_000
AT_ONCE: Final = 2_500
"""Commands in a transaction. The recorder writes every 50 ms: this is 50,000 a second."""


class Flow(Stage):
    """Writes commands, and keeps their log and events until they are recorded."""

    def __init__(self) -> None:
        """Open the markets, each with an order."""
        self.applied: list[tuple[bytes, bytes]] = []
        super().__init__(MAKERS, MARKETS, PUBLISHED_RULES)
        self._random = Random(1)
        self._names = count(1)
        self._quotes = {market: next(self._names) for market in range(1, MARKETS + 1)}
        for market, name in self._quotes.items():
            self.frames.place(_maker(market), market, name, 4_000, terms.BUY_YES, terms.GTC, 100)
        self.run()

    def apply(self, group: bytes) -> None:
        """Apply the next log entry, and keep it."""
        super().apply(group)
        self.applied.append((group, self.venue.events))

    def open_accounts(self) -> None:
        """Give each user an account and a deposit."""
        for number in range(MAKERS + 1, MAKERS + USERS + 1):
            identity = self._random.randbytes(32)
            self.frames.account_open(terms.NET, identity[12:], identity)
            self.frames.deposit(number, DEPOSIT_MICRO_USDC, number)
        self.run()

    def requote_for_a_day(self, requotes: int) -> None:
        """Replace orders by others with any price and size."""
        for number in range(1, requotes + 1):
            market, price, lots = (self._random.randint(1, n) for n in (MARKETS, 9_000, 10**5))
            old, new = self._quotes[market], next(self._names)
            self.frames.replace(_maker(market), market, 0, old, price, lots, new, 0, 0)
            self._quotes[market] = new
            if number % 250 == 0:
                records = records_of(SESSION, self.frames.take())
                stamp_ns = self.venue.stamp_ns + DAY_NS * 250 // requotes
                self.apply(build_entry(records, len(records), stamp_ns))

    def fill(self, fills: int) -> None:
        """Have any user take a new order of a maker in any market."""
        for _ in range(fills):
            market, user, lots = (self._random.randint(1, n) for n in (MARKETS, USERS, 10**4))
            for account, price, intent in (
                (_maker(market), 9_500, terms.BUY_YES),
                (MAKERS + user, 500, terms.BUY_NO),
            ):
                name = next(self._names)
                self.frames.place(account, market, name, price, intent, terms.GTC, lots)
        self.run()


def _maker(market: int) -> int:
    return 1 + market % MAKERS


@click.command()
@click.option("--requotes", default=REQUOTES, show_default=True, type=click.IntRange(REQUOTES))
@kinds_argument
def main(*, requotes: int, kinds: tuple[str, ...]) -> None:
    """Measure and print."""
    say("the recorder", {kind: measure(kind, requotes) for kind in kinds or KINDS})


def measure(kind: str, requotes: int = REQUOTES) -> Figures:
    """Return the time and the bytes of each kind of command."""
    with empty_history(kind) as base:
        flow, writer = Flow(), HistoryWriter(base.database)
        _record(base, writer, flow, "setup", 1)
        flow.open_accounts()
        found = _record(base, writer, flow, "user", USERS)
        flow.fill(requotes // 20)
        found |= _record(base, writer, flow, "fill", requotes // 20)
        flow.requote_for_a_day(requotes)
        found |= _record(base, writer, flow, "requote", requotes)
        set_expiry(base.database, DAY_NS)
        for _ in range(2):  # On the second day, the new rows take the space of deleted ones.
            flow.requote_for_a_day(requotes)
            found |= _record(base, writer, flow, "requote that expires", requotes)
        return found


def _record(base: Measured, writer: HistoryWriter, flow: Flow, name: str, times: int) -> Figures:
    """Record what the flow has kept; return the figures for one of `times`."""
    assert sum(flow.venue.rejections) == 0
    log, events = zip(*flow.applied, strict=True)
    flow.applied = []
    step = AT_ONCE // 250
    parts = [feeds_of(b"".join(events[at : at + step])) for at in range(0, len(events), step)]
    before, own, server = base.size(), 0.0, 0.0
    for number, part in enumerate(parts, 1):
        taken = base.seconds(lambda part=part: writer.write(part, {}))  # type: ignore[misc]
        own, server = own + taken[0], server + taken[1]
        if number % 10 == 0:
            base.vacuum()
    return {
        f"{name}: us in the recorder": own / times * 1e6,
        f"{name}: us in the server": server / times * 1e6,
        f"{name}: bytes in the history": (base.size() - before) / times,
        f"{name}: bytes of past events": sum(map(len, events)) / times,
        f"{name}: bytes of compressed log": len(zlib.compress(b"".join(log), 1)) / times,
    }
