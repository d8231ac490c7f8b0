"""Every lie with its weight, and the faults that occur beside them."""

from typing import Final

from quorumbook.chaos.simulation.faults.injection import FaultKind, Injection
from quorumbook.chaos.simulation.liar import (
    false_commands,
    false_histories,
    false_snapshots,
)
from quorumbook.chaos.simulation.liar.liar import Liar
from quorumbook.chaos.simulation.liar.liar_cluster import LiarCluster, Tell


def _lie(weight: int, tell: Tell) -> FaultKind:
    def inject(injection: Injection) -> None:
        assert isinstance(injection.cluster, LiarCluster)
        injection.cluster.add_lie(tell, injection)

    inject.__doc__ = tell.__doc__
    return FaultKind(weight, inject)


async def _no_election(liar: Liar, injection: Injection) -> None:
    """Lead a new term for which nobody has voted."""
    await liar.begin_term(injection.note_effect)


async def _false_statements(liar: Liar, injection: Injection) -> None:
    """From now on, also send statements in the names of others, and several of its own."""
    liar.statements.begin_to_forge(injection.note_effect)


REFUSED_LIES: Final[dict[str, FaultKind]] = {
    "unsigned-order": _lie(2, false_commands.unsigned_order),
    "forged-order": _lie(2, false_commands.forged_order),
    "spliced-order": _lie(2, false_commands.spliced_order),
    "changed-write": _lie(3, false_commands.changed_write),
    "replayed-write": _lie(2, false_commands.replayed_write),
    "held-write": _lie(2, false_commands.held_write),
    "wrong-shard": _lie(1, false_commands.wrong_shard),
    "wrong-rules": _lie(1, false_commands.wrong_rules),
    "forged-vote": _lie(1, false_commands.forged_vote),
    "forged-key": _lie(1, false_commands.forged_key),
    "time-ahead": _lie(2, false_histories.time_ahead),
    "heartbeat-ahead": _lie(1, false_histories.heartbeat_ahead),
    "contradiction": _lie(1, false_histories.contradiction),
    "no-election": _lie(1, _no_election),
    "false-snapshot": _lie(3, false_snapshots.false_snapshot),
    "false-statements": _lie(4, _false_statements),
}
"""Honest nodes refuse these, or they do no harm. Batches are signed afterwards."""
LAST_LIES: Final[dict[str, FaultKind]] = {
    "time-frozen": _lie(2, false_histories.time_frozen),
    "late-commit": _lie(2, false_histories.late_commit),
    "late-again": _lie(2, false_histories.late_again),
    "late-snapshot": _lie(2, false_histories.late_snapshot),
    "fork": _lie(4, false_histories.fork),
    "false-members": _lie(2, false_histories.false_members),
    "swapped-history": _lie(2, false_histories.swapped_history),
    "rewritten-log": _lie(2, false_histories.rewritten_log),
    "false-answers": _lie(1, false_histories.false_answers),
}
"""These may stop settlement permanently, so a run ends with one of them."""
LIES: Final = REFUSED_LIES | LAST_LIES
