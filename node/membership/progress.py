"""How far a member is, as the leader sees it."""

from typing import NamedTuple


class MemberProgress(NamedTuple):
    """One member's line in `quorumbook members list`."""

    connected: bool
    behind: int | None
    """Entries that it lacks; None if it has acknowledged nothing to this leader."""
    silent_seconds: float
    """Since its last answer, or since this leader's election or the member's addition."""
    recovering: bool
    """It has lost its disk, and does not count yet."""
    loading_snapshot: bool
    caught_up: bool
    """For a learner: it may be promoted. Always true for a voter."""
    knows_rules: bool
    """False if its program is too old for the cluster's rules: then it gets no entries."""
