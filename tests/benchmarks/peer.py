"""The sustained rate of three nodes beside three replicas of TigerBeetle, on this machine.

`TIGERBEETLE=PATH` names its program. Quorumbook gets the load of `PART=sustained` for `INTERVALS=5`
intervals between snapshots. TigerBeetle's own benchmark then sends as many transfers among as many
accounts, or as many as fit on the disk. It gets slower as its tables grow, so the table also has
its rate for only as long as Quorumbook has run.

Both have default settings. `ROUNDS=2` sets the pairs of new clusters, and `ORDERS` the size of the
book. `CLIENTS=2` skips the search for the peer's best number of clients. `AGAINST=COMMIT` adds that
build.
"""

import os
import shutil
import sys
from functools import partial
from pathlib import Path
from statistics import median
from typing import Final

from tests.benchmarks.builds import Build, chosen_builds
from tests.benchmarks.figures import Figures, Results, by_turns, report, setting
from tests.benchmarks.filling import ACCOUNTS
from tests.benchmarks.large_book import INTERVALS, RATE, SUSTAINED, large_book
from tests.benchmarks.quiet_disk import await_quiet_disk
from tests.benchmarks.tigerbeetle import transfer

PEER: Final = "TigerBeetle"
_IN_EQUAL_TIME: Final = "requests a second, in equal times"
_CLIENTS: Final = (1, 2, 4)
_TRIES: Final = 3
_SHORT_TRANSFERS: Final = 400_000


def main() -> None:
    """Measure both in the order A B B A, and print the ratios."""
    named = shutil.which(os.environ.get("TIGERBEETLE") or "tigerbeetle")
    if named is None:
        sys.exit("TIGERBEETLE=PATH must name TigerBeetle's program")
    program = Path(named).resolve()
    clients, newest = setting("CLIENTS", 0) or _best_clients(program), Figures()

    def ours(build: Build) -> Results:
        with large_book(build) as book:
            figures = book.sustain(INTERVALS)
        newest.update(figures)
        return {SUSTAINED: {**figures, _IN_EQUAL_TIME: figures[RATE]}}

    def theirs() -> Results:
        await_quiet_disk()
        run = transfer(program, int(newest["requests"]), ACCOUNTS, clients)
        early = run.rate_within(newest["requests"] / newest[RATE])
        return {SUSTAINED: {**run.figures(INTERVALS), _IN_EQUAL_TIME: early}}

    sides = {build.name: partial(ours, build) for build in chosen_builds()}
    runs = by_turns({**sides, PEER: theirs}, setting("ROUNDS", 2))
    report({PEER: runs.pop(PEER), **runs})


def _best_clients(program: Path) -> int:
    """Return the number of clients whose median rate is the highest in short runs."""
    tries = [
        {
            one: transfer(program, _SHORT_TRANSFERS, ACCOUNTS, one).figures()[RATE]
            for one in _CLIENTS
        }
        for _ in range(_TRIES)
    ]
    rates = {one: round(median(found[one] for found in tries)) for one in _CLIENTS}
    print(f"{PEER}'s transfers a second, by its clients: {rates}", file=sys.stderr)
    return max(rates, key=rates.__getitem__)
