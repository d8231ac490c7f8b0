"""What a fill costs as published data, and in processor time for the state tree.

`python -m tests.benchmarks.state_tree` runs it. The retail crowd makes 500 fills a second in the
real engine, and one batch nets a minute. One minute comes before the measured one. Payouts,
withdrawals and whole states would come on top.
"""

import gc
from random import Random
from time import process_time
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.tree import rebuild
from tests.benchmarks.crowds import RETAIL, Crowd
from tests.benchmarks.settled_stage import SettledVenue
from tests.support.settlement.publisher import Publisher

FILLS: Final = 500 * 60
_DEPOSIT_MICRO_USDC: Final = 10**12


class Figures(NamedTuple):
    """The cost of one batch, and of a rebuild after it."""

    bytes_per_fill: float
    chunks: int
    ledger_us_per_fill: float
    tree_us_per_fill: float
    """For netting, encoding, decoding and the new root."""
    whole_state_bytes: int
    rebuild_s: float


def measure(crowd: Crowd, fills: int) -> Figures:
    """Publish two batches of `fills` each, and return the cost of the second.

    Fills that the engine has not sealed yet go into the next batch, so each has about `fills`.
    """
    venue, flow = SettledVenue(crowd, vault_version=2), crowd.fills(Random(1))
    first, second = venue.trade(flow, fills), venue.trade(flow, fills)
    del venue  # A settler's garbage collector does not visit the engine's objects.
    gc.collect()
    publisher = Publisher()
    for account in range(1, crowd.accounts + 1):
        publisher.enter(account, _DEPOSIT_MICRO_USDC)
    _publish(publisher, first)
    ledger_s, tree_s = _publish(publisher, second)
    chunks, whole = publisher.batches[-1], encode(publisher.tree.state.whole())
    start = process_time()
    rebuild([whole], publisher.tree.root())
    return Figures(
        bytes_per_fill=round(sum(map(len, chunks)) / fills, 2),
        chunks=len(chunks),
        ledger_us_per_fill=round(ledger_s * 1e6 / fills, 1),
        tree_us_per_fill=round(tree_s * 1e6 / fills, 1),
        whole_state_bytes=sum(map(len, whole)),
        rebuild_s=round(process_time() - start, 2),
    )


def _publish(publisher: Publisher, payloads: list[bytes]) -> tuple[float, float]:
    """Publish one batch. Return the seconds for the ledger, and for all that follows."""
    start = process_time()
    for payload in payloads:
        publisher.netting.apply_payload(read(payload))
    applied = process_time()
    publisher.publish()
    return applied - start, process_time() - applied


if __name__ == "__main__":
    for name, value in measure(RETAIL, FILLS)._asdict().items():
        print(f"{name}: {value:,}")
