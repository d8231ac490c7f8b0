"""How many batches a second three real settlers bring to a simulated chain, on virtual time.

The settlers have their default intervals. Processor time does not count, so the batches are small.
"""

import asyncio
from random import Random
from typing import Final, NamedTuple

from quorumbook.chaos.simulation.chain.blocks import SimulatedChain
from quorumbook.chaos.simulation.chain.chain_node import SimulatedChainNode
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals
from quorumbook.config.settler import EVERY_MS
from tests.support.reference_model.settlement import SettlementWorld

CHAIN_GAS: Final = 10_000_000
"""Gas a second above which Arbitrum One's price keeps rising, for all of its users together."""
FINALITY_S: Final = 1_200
ROUND_TRIP_S: Final = 0.05
"""Mean time of one request to a chain node."""
_ROUND_TRIPS_OF_READ: Final = 2
"""The newest block, then the calls at that block."""
_ROUND_TRIPS_OF_SEND: Final = 6
"""The newest block, the estimate, the nonce, the tip, the balance and the transaction."""


class Pace(NamedTuple):
    """Batches a second."""

    backlog: float
    """Sent while batches wait, before the limit of pending batches matters."""
    sustained: float
    """Made final in the long run, with that limit."""


class RemoteNode(SimulatedChainNode):
    """Takes as many round trips as `Web3Chain` does."""

    def __init__(self, chain: SimulatedChain, random: Random) -> None:
        super().__init__(chain, random)
        self.weather.delay_s = 2 * _ROUND_TRIPS_OF_READ * ROUND_TRIP_S  # The mean is half of it.

    async def publish(self, chunk: bytes) -> bytes:
        await asyncio.sleep((_ROUND_TRIPS_OF_SEND - _ROUND_TRIPS_OF_READ) * ROUND_TRIP_S)
        return await super().publish(chunk)

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        await asyncio.sleep((_ROUND_TRIPS_OF_SEND - _ROUND_TRIPS_OF_READ) * ROUND_TRIP_S)
        return await super().settle(header, payload, signatures)


def default_world(seed: int = 1) -> SettlementWorld:
    """Return three settlers with default intervals and remote chain nodes, and funded owners."""
    world = SettlementWorld(seed=seed, pace=PollIntervals(every_s=EVERY_MS / 1_000))
    for number in range(len(world.nodes)):
        world.nodes[number] = RemoteNode(world.chain, world.random)
        world.start(number)
    world.deposit(1, 10**12)
    world.deposit(2, 10**12)
    world.run(60)
    return world


def measure_pace(batches_pending: int, *, one_dead: bool = False) -> Pace:
    """Seal a batch whenever fewer than `batches_pending` are not final, as a busy venue does."""
    world = default_world()
    world.chain.safe_s, world.chain.final_s = FINALITY_S / 2, FINALITY_S
    if one_dead:
        world.loops[0].kill()

    def run(seconds: int) -> None:
        for _ in range(seconds):
            while world.venue.ledger.sequence - world.venue.settled()[2] < batches_pending:
                world.venue.seal_batch()
            world.run(1)

    seconds = 0
    while seconds < FINALITY_S and world.chain.vault.ledger.sequence < batches_pending:
        run(1)
        seconds += 1
    backlog = world.chain.vault.ledger.sequence / seconds
    run(FINALITY_S)
    before = world.venue.settled()[2]
    # Batches become final in waves, one for each period of finality.
    run(2 * FINALITY_S)
    final = world.venue.settled()[2] - before
    assert world.alarms() == set()
    for loop in world.loops:
        loop.release_pending()
    return Pace(backlog, final / (2 * FINALITY_S))
