"""What a fill costs as published data. Payouts, withdrawals and whole states would come on top."""

from random import Random
from typing import Final

from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.tree import rebuild
from tests.benchmarks.crowds import Crowd
from tests.benchmarks.settled_stage import SettledVenue
from tests.support.settlement.publisher import Publisher

_DEPOSIT_MICRO_USDC: Final = 10**12


def bytes_a_fill(crowd: Crowd, fills: int) -> float:
    """Publish two batches of `fills` each, and return the cost of the second.

    Fills that the engine has not sealed yet go into the next batch, so each has about `fills`.
    """
    venue, flow = SettledVenue(crowd, vault_version=2), crowd.fills(Random(1))
    first, second = venue.trade(flow, fills), venue.trade(flow, fills)
    publisher = Publisher()
    for account in range(1, crowd.accounts + 1):
        publisher.enter(account, _DEPOSIT_MICRO_USDC)
    for payloads in (first, second):
        for payload in payloads:
            publisher.netting.apply_payload(read(payload))
        publisher.publish()
    rebuild([encode(publisher.tree.state.whole())], publisher.tree.root())
    return sum(map(len, publisher.batches[-1])) / fills
