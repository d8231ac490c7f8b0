"""What a fill costs in version 2 of the vault, and how many a second can settle in the long run.

Crowds trade in the real engine, which gives the
fills in a batch. Real settlers give the batches in a second. Nothing depends on the clock, so every
machine prints the same figures. Payouts and withdrawals would come on top.
"""

from collections.abc import Callable
from random import Random
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import default_limits
from quorumbook.node.domain.limits import BATCH_GAS, BATCHES_PENDING
from tests.benchmarks.crowds import CROWDS, Crowd
from tests.benchmarks.settled_stage import SettledVenue
from tests.benchmarks.settler_pace import CHAIN_GAS, FINALITY_S, Pace, measure_pace

FILLS: Final = 50_000
"""Measured fills of each crowd. As many come before them, to fill the vault's storage."""


class Cost(NamedTuple):
    """What some fills have put on the chain."""

    fills: int
    batches: int
    gas: int
    size: int


class Figures(NamedTuple):
    """The result for one crowd and one version of the vault."""

    vault_version: int
    crowd: str
    fills_per_batch: int
    gas_per_fill: int
    bytes_per_fill: int
    limits: dict[str, int]
    """The fills a second that each limit alone allows."""
    limited_by: str
    sustained: int
    sustained_one_dead: int


def cost_in_version_2(crowd: Crowd, fills: int) -> Cost:
    """Return the cost by the engine's estimate: it seals a batch when that reaches BATCH_GAS."""
    venue, flow = SettledVenue(crowd, vault_version=2), crowd.fills(Random(1))
    venue.trade(flow, fills)
    payloads = venue.trade(flow, fills)
    gas = len(payloads) * default_limits()[BATCH_GAS]
    return Cost(fills, len(payloads), gas, sum(map(len, payloads)))


def figures_of(version: int, crowd: Crowd, cost: Cost, pace: Pace, one_dead: Pace) -> Figures:
    """Convert batches a second and gas a second into fills a second."""
    per_batch, chain = cost.fills / cost.batches, CHAIN_GAS * cost.fills / cost.gas
    limits = {
        "settlers": round(pace.backlog * per_batch),
        "pending batches": round(default_limits()[BATCHES_PENDING] / FINALITY_S * per_batch),
        "chain": round(chain),
    }
    return Figures(
        vault_version=version,
        crowd=crowd.name,
        fills_per_batch=round(per_batch),
        gas_per_fill=round(cost.gas / cost.fills),
        bytes_per_fill=round(cost.size / cost.fills),
        limits=limits,
        limited_by=min(limits, key=limits.__getitem__),
        sustained=round(min(pace.sustained * per_batch, chain)),
        sustained_one_dead=round(min(one_dead.sustained * per_batch, chain)),
    )


def measure() -> list[Figures]:
    """Measure every crowd with version 2. Version 1 takes the same batches."""
    pending = default_limits()[BATCHES_PENDING]
    pace, one_dead = measure_pace(pending), measure_pace(pending, one_dead=True)
    return [
        figures_of(2, crowd, cost_in_version_2(crowd, FILLS), pace, one_dead) for crowd in CROWDS
    ]


def main() -> None:
    """Print the costs, the sustained rates and their limits."""
    found = measure()
    _print(
        f"The cost of settlement under rules {NEWEST_RULES}",
        ("fills a batch", "gas a fill", "bytes a fill"),
        found,
        lambda one: (one.fills_per_batch, one.gas_per_fill, one.bytes_per_fill),
    )
    _print(
        "Fills a second that each limit alone allows",
        tuple(found[0].limits),
        found,
        lambda one: tuple(one.limits.values()),
    )
    _print(
        f"Fills a second that can be sustained, with {FINALITY_S // 60} minutes to finality",
        ("three settlers", "one is dead", "limited by"),
        found,
        lambda one: (one.sustained, one.sustained_one_dead, one.limited_by),
    )


def _print(
    title: str,
    columns: tuple[str, ...],
    found: list[Figures],
    cells: Callable[[Figures], tuple[int | str, ...]],
) -> None:
    rows = [
        (one.crowd, one.vault_version, *(f"{c:,}" if isinstance(c, int) else c for c in cells(one)))
        for one in found
    ]
    print_table(title, ("crowd", "vault", *columns), rows)
