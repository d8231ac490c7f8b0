"""Bugs to plant in one guard. Only scripted messages can trigger them."""

from tests.support.consensus.guard_harness import GuardHarness


def stale_answers_count(harness: GuardHarness) -> None:
    """Make the leader count acknowledgements from older terms."""
    guard = harness.guard

    def lax(term: int) -> bool:
        del term
        return harness.core.is_leader

    guard._check_follower_term = lax  # type: ignore[method-assign]


def old_terms_commit_by_counting(harness: GuardHarness, quorum: int) -> None:
    """Commit entries of older terms because a quorum holds them (figure 8)."""
    replication, core = harness.guard.replication, harness.core
    count = replication.count

    def lax() -> None:
        count()
        held = [core.journal.synced_index, *(p.match_index for p in harness.guard.peers.values())]
        durable = sorted(held, reverse=True)[quorum - 1]
        if durable > core.commit_index:
            core._SyncObj__raftCommitIndex = durable
            core.journal.commit = durable

    replication.count = lax  # type: ignore[method-assign]
