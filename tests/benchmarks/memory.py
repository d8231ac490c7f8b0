"""The memory of resting orders in the engine, without a cluster.

There are `ORDERS=1000000`, ten for each account and a hundred for each market. Each has a position
of its own.
"""

import gc
import json
import os
from pathlib import Path
from typing import Final

from quorumbook.node._pure import build_form
from quorumbook.node.domain import terms
from quorumbook.node.engine.venue import Venue
from tests.benchmarks.figures import setting
from tests.benchmarks.stage import PUBLISHED_RULES, Stage

CHUNK: Final = 50_000
LEVELS: Final = 4_000


def main() -> None:
    """Measure and print."""
    gc.disable()  # As a node does while it loads.
    orders, before = setting("ORDERS", 1_000_000), resident_bytes()
    venue = fill(orders)
    size = (resident_bytes() - before) // orders
    print(json.dumps({"form": build_form(), "orders": orders, "bytes_per_order": size}))
    del venue  # It had to stay in memory until now.


def fill(orders: int) -> Venue:
    """Return a venue with `orders` resting orders."""
    accounts, markets = max(1, orders // 10), max(1, orders // 100)
    stage = Stage(accounts, markets, PUBLISHED_RULES)
    for first in range(1, orders + 1, CHUNK):
        for number in range(first, min(first + CHUNK, orders + 1)):
            # NO at p is an ask at 1 - p: nothing fills.
            account, market = number % accounts + 1, (number * 7 + number // accounts) % markets + 1
            intent = terms.BUY_YES if number % 2 else terms.BUY_NO
            price = number * 13 % LEVELS + 1
            stage.frames.place(account, market, number, price, intent, terms.GTC, 10)
        stage.run()
    assert sum(stage.venue.rejections) == 0
    return stage.venue


def resident_bytes() -> int:
    """Return the memory that this process has."""
    pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE")
