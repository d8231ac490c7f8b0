"""The memory of open parlays, and the longest log entry when one result ends them all.

`python -m tests.benchmarks.parlays [PARLAYS [LEGS]]`, 50,000 with 8 legs by default. This runs the
engine alone, bound to a vault of version 3. Prints one JSON object; times are processor times.
A virtual machine's pauses count as such time. All three runs have the same entries, so
`longest_at_best_ms` takes each entry's least time. `longest_ms` has the raw figure of each run.
"""

from __future__ import annotations

import gc
import json
import sys
import time
from multiprocessing import get_context
from random import Random
from typing import Final

from quorumbook.client.parlay_legs import ParlayLeg, pack_legs, parlay_price
from quorumbook.node._pure import build_form
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.limits import Limit
from tests.benchmarks.crowds import Crowd
from tests.benchmarks.memory import resident_bytes
from tests.benchmarks.settled_stage import DEPOSIT_MICRO_USDC, SettledVenue, owner

ACCOUNTS: Final = 10_000
MARKETS: Final = 200
HOUSE: Final = ACCOUNTS + 1
_SESSION: Final = 1
_BETS_A_GROUP: Final = 20
_GROUP_NS: Final = 20_000_000


class Bookmaker(SettledVenue):
    """A venue with a house, which times its log entries."""

    def __init__(self, most_open: int) -> None:
        self.entries_ns: list[int] = []
        super().__init__(Crowd("parlays", ACCOUNTS, MARKETS, lambda _: iter(())), 3)
        out = self._frames(_SESSION)
        out.configure(Limit.POSITIONS_PER_ACCOUNT, most_open)
        out.house_set(owner(1), most_open, 0)
        out.transfer(1, HOUSE, DEPOSIT_MICRO_USDC, 1)
        self._send(_SESSION, out)
        self.entries_ns.clear()

    def sell(self, random: Random, legs: int) -> None:
        """Sell one group of parlays. Each has a leg in market 1."""
        parlays, out = self.venue.state.parlays, self._frames(_SESSION)
        first = terms.FIRST_PARLAY + parlays.house.created
        numbers = range(first, first + _BETS_A_GROUP)
        for number in numbers:
            markets = [1, *random.sample(range(2, MARKETS + 1), legs - 1)]
            chosen = [ParlayLeg(one, is_yes=True, price=8_000) for one in markets]
            account = random.randint(2, ACCOUNTS)
            out.parlay_place(account, parlay_price(chosen), number, 1_000, 0, pack_legs(chosen))
        self._send(_SESSION, out)
        for number in numbers:
            parlay = parlays.get(number)
            assert parlay is not None
            out.parlay_accept(HOUSE, number, parlay.order_id, number)
        self._send(_SESSION, out)
        self.tick()

    def lose_all(self) -> None:
        """Resolve market 1, and wait until the house has been paid."""
        out = self._frames(_SESSION)
        out.lifecycle(commands.MARKET_CLOSE, 1, 0)
        self._send(_SESSION, out)
        out.lifecycle(commands.MARKET_RESOLVE, 1, 0)
        self._send(_SESSION, out)
        while self.venue.work_pending:
            self.tick()
        assert self.venue.state.parlays.house.open == 0

    def tick(self) -> None:
        """Apply an empty entry, and settle the sealed batches."""
        self._apply([], _GROUP_NS)
        self._settle(range(self.vault.posted + 1, self.vault.sequence + 1))

    def phase(self) -> list[int]:
        """Return the times of the entries since the last call."""
        times, self.entries_ns = self.entries_ns, []
        return times

    def _apply(self, records: list[bytes], after_ns: int = 0) -> None:
        began = time.process_time_ns()
        super()._apply(records, after_ns)
        self.entries_ns.append(time.process_time_ns() - began)


def run_once(count: int, legs: int) -> tuple[int, dict[str, list[int]]]:
    """Sell parlays, end them, and wait until they are deleted. Return megabytes and times."""
    stage, random = Bookmaker(count), Random(1)
    before = resident_bytes()
    for _ in range(count // _BETS_A_GROUP):
        stage.sell(random, legs)
    megabytes = round((resident_bytes() - before) / 1e6)
    phases = {"selling": stage.phase()}
    stage.lose_all()
    phases["paying"] = stage.phase()
    while stage.venue.state.parlays.table.count:
        stage.tick()
    phases["deleting"] = stage.phase()
    assert sum(stage.venue.rejections) == 0
    return megabytes, phases


def figures(runs: list[list[int]]) -> dict[str, object]:
    """Sum up one phase of all runs."""
    return {
        "entries": len(runs[0]),
        "longest_ms": [round(max(one) / 1e6, 2) for one in runs],
        "longest_at_best_ms": round(max(map(min, zip(*runs, strict=True))) / 1e6, 2),
        "seconds": [round(sum(one) / 1e9, 2) for one in runs],
    }


def measure(count: int = 50_000, legs: int = 8) -> dict[str, object]:
    """Run three times, each in a new process, so that none finds its memory already mapped."""
    runs = []
    for _ in range(3):
        with get_context("fork").Pool(1) as process:
            runs.append(process.apply(run_once, (count, legs)))
    megabytes = max(size for size, _ in runs)
    phases = {name: figures([times[name] for _, times in runs]) for name in runs[0][1]}
    return {"form": build_form(), "parlays": count, "legs": legs, "megabytes": megabytes, **phases}


if __name__ == "__main__":
    gc.disable()
    print(json.dumps(measure(*map(int, sys.argv[1:]))))
