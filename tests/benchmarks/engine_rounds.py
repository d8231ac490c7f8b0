"""Applies a log with the engine of the Python that runs it, some entries for each line of input.

The log is a folder with a file for each entry. Each round prints its commands a processor second.
It uses only released names, so that every build can run it.
"""

import gc
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.venue import Venue

ENTRIES: Final = 5


def rounds(folder: Path) -> Iterator[float]:
    """Yield the speed of each round. At the log's end, a new venue begins."""
    setup, flow = (
        [one.read_bytes() for one in sorted(folder.glob(name))] for name in ("setup-*", "flow-*")
    )
    gc.disable()
    while True:
        venue = Venue(Genesis(bytes(16), 0, bytes(range(32)), default_limits(), NEWEST_RULES))
        gc.collect()
        for group in setup:
            venue.apply(venue.log_index + 1, group)
        for first in range(0, len(flow), ENTRIES):
            commands, began = venue.state.commands, time.thread_time()
            for group in flow[first : first + ENTRIES]:
                venue.apply(venue.log_index + 1, group)
            seconds = time.thread_time() - began
            assert sum(venue.rejections) < venue.state.commands / 10, "a rejection is less work"
            yield int(venue.state.commands - commands) / seconds


if __name__ == "__main__":
    for _, speed in zip(sys.stdin, rounds(Path(sys.argv[1])), strict=False):
        print(speed, flush=True)
