"""Whether nodes that are trading have the same state.

Each node reports the digest of all events up to its last log entry. Two nodes that report the same
digest for the same entry have executed the same log in the same way.
"""

import time
from collections.abc import Collection, Mapping
from typing import Final

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import (
    LEADER_SECONDS_MAX,
    POLL_SECONDS,
    PROGRESS_SECONDS,
    last_error_line,
)
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

_DIFFERENT: Final = 10
"""So many different digests, and no equal one, mean different states.

A few alone mean nothing: a node may execute an entry while it reports.
"""


class NodeFailedError(DeploymentError):
    """A node has ended, or has another state than the leader."""

    def __init__(self, number: int, message: str) -> None:
        """Store its number."""
        super().__init__(message)
        self.number = number


def await_same_state(
    deployment: Deployment, numbers: Collection[int], seconds: float = LEADER_SECONDS_MAX
) -> NodeStatus:
    """Wait until a node leads and the nodes `numbers` have its state; return the leader's status.

    Only log entries count that were committed after the call. Raises NodeFailedError if a node ends
    or has another state, DeploymentError if there is no progress for `seconds`.
    """
    comparison = _Comparison()
    here = [number for number in numbers if deployment.running(number) is not None]
    reached = -1
    said = began = time.monotonic()
    deadline = began + seconds
    while time.monotonic() < deadline:
        statuses = poll_status(deployment)
        for number in here:
            if deployment.running(number) is None:
                reason = last_error_line(deployment, number)
                raise NodeFailedError(number, f"node {number} ended: {reason}")
        leader = comparison.add(statuses)
        left = [one for one in numbers if leader is None or not comparison.agrees(one, leader)]
        if leader is not None and not left:
            return leader
        applied = min(one.applied_index if one else -1 for one in map(statuses.get, left))
        if applied > reached:  # A long log is executed again after a start.
            reached, deadline = applied, time.monotonic() + seconds
        if time.monotonic() > said + PROGRESS_SECONDS:
            said = time.monotonic()
            print_lines(_progress(statuses, left, leader, said - began), err=True)
        time.sleep(POLL_SECONDS)
    raise DeploymentError(_progress(poll_status(deployment), numbers, None, seconds))


class _Comparison:
    """The digests that nodes have reported, by node and log index."""

    def __init__(self) -> None:
        self._seen: dict[int, dict[int, str]] = {}
        self._since = -1

    def add(self, statuses: Mapping[int, NodeStatus | None]) -> NodeStatus | None:
        """Take note of all digests, and return the status of the leader if it accepts commands."""
        answers = [one for one in statuses.values() if one is not None]
        leaders = [one for one in answers if one.role == "leader" and one.ready]
        if not leaders:
            return None
        leader = max(leaders, key=lambda one: one.term)
        if self._since < 0:
            self._since = leader.commit_index
        for one in answers:
            if one.applied_index >= self._since:
                self._seen.setdefault(one.node, {})[one.applied_index] = one.chain_digest
        return leader

    def agrees(self, number: int, leader: NodeStatus) -> bool:
        """Return whether a node has the leader's state. Raises NodeFailedError if it differs."""
        ours, theirs = self._seen.get(number, {}), self._seen.get(leader.node, {})
        common = ours.keys() & theirs.keys()
        if any(ours[index] == theirs[index] for index in common):
            return True
        if len(common) >= _DIFFERENT:
            raise NodeFailedError(
                number,
                f"node {number} has another state than node {leader.node} at log index "
                f"{max(common)}: keep all folders, and run `quorumbook verify`",
            )
        return False


def _progress(
    statuses: Mapping[int, NodeStatus | None],
    numbers: Collection[int],
    leader: NodeStatus | None,
    seconds: float,
) -> str:
    """Return text about what is still awaited."""
    places = ", ".join(
        f"node {number} is at log index {one.applied_index}" if one else f"node {number} is silent"
        for number, one in sorted(statuses.items())
        if number in numbers or (leader is not None and number == leader.node)
    )
    missing = "the same state on all nodes" if leader else "a leader with the same state"
    return f"waited {seconds:.0f} s for {missing}: {places}"
