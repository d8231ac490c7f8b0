"""Ends a run with a frozen vault or a lost deposit. The settlers must then halt the exchange."""

from collections.abc import Callable
from random import Random
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.chaos.simulation.settlement import Settlement
from quorumbook.chaos.simulation.world import ViolationError
from quorumbook.chaos.workloads.vaults import address_of
from quorumbook.node.domain.terms import PauseLevel

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

HALTS: Final = "the settlers halt an exchange whose trades cannot settle"
_STEP_SECONDS: Final = 0.12
_FAULTY_STEPS: Final = 4
_PATIENCE_SECONDS: Final = 30.0
"""A restarted settler needs over ten seconds to tell a lost deposit from a provider's lag."""


def end_in_disaster(cluster: Cluster, settlement: Settlement, random: Random) -> None:
    """Strike a cluster that is at rest, while its settlers and their providers fail."""
    if not (settlement.is_open and settlement.can_halt) or _is_halted(cluster):
        return
    if settlement.deposits == "fast":
        what = "deposit-lost"
        _lose_deposit(cluster, settlement, random)
    else:
        what, settlement.needs_halt = "vault-frozen", True
        settlement.chain.send(SimulatedVault.freeze)
    settlement.count(what)
    cluster.note("chain", what, "no further trade can settle")
    for _ in range(_FAULTY_STEPS):
        settlement.disturb_settler()
        cluster.run(_STEP_SECONDS)
    settlement.clear_up()
    _require(cluster, lambda: _is_halted(cluster), f"it is not halted after {what}")


def _lose_deposit(cluster: Cluster, settlement: Settlement, random: Random) -> None:
    chain, vault = settlement.chain, cluster.replay.venue.state.vault
    assert vault is not None
    chain.stall_finality()
    credited = vault.inbox_cursor
    chain.send(lambda changed: changed.deposit(address_of(1), 1_000_000))
    _require(cluster, lambda: vault.inbox_cursor > credited, "a fast deposit is not credited")
    settlement.needs_halt = True
    chain.reorganise(lost=1.0, depth="finalized")
    if random.random() < 0.8:  # Another entry takes its place.
        chain.send(lambda changed: changed.deposit(address_of(2), 2_000_000))


def _is_halted(cluster: Cluster) -> bool:
    return cluster.replay.venue.state.venue_pause.level == PauseLevel.HALTED


def _require(cluster: Cluster, holds: Callable[[], bool], what: str) -> None:
    for _ in range(round(_PATIENCE_SECONDS / _STEP_SECONDS)):
        if cluster.violation is not None or holds():
            return
        cluster.run(_STEP_SECONDS)
    cluster.violate(ViolationError(HALTS, what))
