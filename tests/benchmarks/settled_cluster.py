"""The ping-pong crowd trades as fast as it can on three real nodes with a development chain.

`python -m tests.benchmarks.settled_cluster` runs it, and takes the number of fills. It ends with
code 1 if an order is rejected, or if chain and venue differ afterwards.
"""

import asyncio
import sys
from collections import Counter
from itertools import islice
from random import Random
from time import monotonic
from typing import Final

from quorumbook.chaos.measure.cluster import start_all, temporary_cluster
from quorumbook.cluster.deploy.settlement import SettlementOptions, begin, complete
from quorumbook.cluster.load.delivery import frame_offsets
from quorumbook.cluster.load.flow_setup import execute
from quorumbook.cluster.load.replaying import operator_session
from quorumbook.cluster.local.deployment import Deployment
from quorumbook.cluster.local.side_processes import stop_side_processes
from quorumbook.cluster.settlement.account_check import compare_accounts
from quorumbook.cluster.settlement.bound_vault import DEVELOPMENT, await_settled, deposit
from quorumbook.node.domain import terms
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.crowds import PING_PONG
from tests.benchmarks.settled_stage import (
    DEPOSIT_MICRO_USDC,
    PRICE,
    open_markets,
    owner,
)

FILLS: Final = 300_000


async def _trade(deployment: Deployment, fills: int) -> tuple[Counter[str], int, float]:
    """Return the orders' results, the fills that the venue has made, and the seconds."""
    async with operator_session(deployment) as session:
        await execute(session, lambda out: open_markets(out, PING_PONG))
        out = CommandFrames(session.next_sequence)
        for fill in islice(PING_PONG.fills(Random(1)), fills):
            for account, intent in ((fill.buys_yes, terms.BUY_YES), (fill.buys_no, terms.BUY_NO)):
                name = out.next_sequence
                out.place(account, fill.market, name, PRICE, intent, terms.GTC, fill.lots)
        frames = out.take()
        offsets, start = frame_offsets(frames), monotonic()
        delivery = await session.send(frames, offsets)
        seconds = monotonic() - start
        treasury = await session.queries.treasury(linearizable=True)
        return Counter(delivery.codes()), treasury.fills, seconds


def main(fills: int) -> bool:
    """Trade, wait until all batches are final, and reconcile; return whether all went well."""
    options = SettlementOptions(DEVELOPMENT)
    with temporary_cluster(started=False) as deployment:
        try:
            begin(deployment, options)
            start_all(deployment)
            complete(deployment, options)
            owners = [owner(account) for account in range(2, PING_PONG.accounts + 1)]
            deposit(deployment.root, owners, DEPOSIT_MICRO_USDC)
            codes, made, seconds = asyncio.run(_trade(deployment, fills))
            print(f"{made:,} fills in {seconds:.1f} s; results of the orders: {dict(codes)}")
            start = monotonic()
            await_settled(deployment.root)
            print(f"all batches were final {monotonic() - start:.1f} s later")
            found = compare_accounts(deployment)
        finally:
            stop_side_processes(deployment.root)
    print(f"reconcile: {found.as_dict()}")
    return made == fills and codes == {"OK": 2 * fills} and not found.differences


if __name__ == "__main__":
    sys.exit(not main(int(sys.argv[1]) if sys.argv[1:] else FILLS))
