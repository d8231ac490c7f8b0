"""Collaborators that do nothing, for tests of the consensus by itself."""

from collections.abc import Callable

from quorumbook.node.consensus.raft.core_adapters import CoreListener
from quorumbook.node.consensus.raft.peer_rules import FIRST_RULES, OwnRules
from quorumbook.node.consensus.raft.raft_guard import GuardOwner
from quorumbook.node.consensus.replica import ReplicaOwner


def ignore(*_arguments: object) -> None:
    """Stand for any callback that a test does not look at."""


FIRST_RULES_ONLY = OwnRules(FIRST_RULES, 0, lambda: FIRST_RULES)
QUIET_GUARD_OWNER = GuardOwner(
    digest_at=lambda _index: None,
    has_long_backlog=lambda: False,
    on_divergence=ignore,
    on_members_changed=ignore,
    on_members_told=ignore,
    on_installed=ignore,
    on_recovered=ignore,
    on_stated=ignore,
)
QUIET_REPLICA_OWNER = ReplicaOwner(
    digest_at=lambda _index: None,
    snapshot_members=lambda: b"",
    doubts_peers=lambda: False,
    on_role=ignore,
    on_members=ignore,
    on_refusal=ignore,
    on_divergence=ignore,
    on_stated=ignore,
    on_stored=None,
)


def only_applying(apply: Callable[[int, int, bytes], None] = ignore) -> CoreListener:
    """Return the listener of a core without a guard."""
    return CoreListener(apply, ignore, ignore, ignore, ignore, ignore)
