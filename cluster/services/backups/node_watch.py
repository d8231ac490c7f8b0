"""Whether a node's journal is worth copying: the node must follow its cluster."""

import time
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.status import NodeStatus, fetch_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.priority import with_low_priority
from quorumbook.node.audit.log_tail import LogTail

_COMMIT_RECORD_SECONDS: Final = 30.0


def _status(deployment: Deployment, number: int) -> NodeStatus | None:
    own = next(one for one in deployment.config(number).members if one.number == number)
    return fetch_status(deployment, own)


def require_current(deployment: Deployment, number: int) -> None:
    """Raise DeploymentError if the cluster may have entries that do not reach this node."""
    status = _status(deployment, number)
    if status is None:
        raise DeploymentError(f"node {number} does not answer, so its log may be outdated")
    if status.recovering or not status.leader:
        raise DeploymentError(f"node {number} ({status.words}) may have an outdated log")


def await_commit_record(deployment: Deployment, number: int) -> None:
    """Wait until a running node's journal says that what is committed now is committed.

    An idle node writes that within a second.
    """
    status, node = _status(deployment, number), deployment.folder(number)
    if status is not None and not with_low_priority(lambda: _reaches(node, status.commit_index)):
        raise DeploymentError(f"node {number} has not written entry {status.commit_index}")


def _reaches(node: Path, index: int) -> bool:
    try:
        return _read_up_to(LogTail(node), index)
    except FileNotFoundError:  # The node has just deleted its old segments after a snapshot.
        return _read_up_to(LogTail(node), index)


def _read_up_to(tail: LogTail, index: int) -> bool:
    # The deadline is for the node's writing. Reading a long journal may take longer.
    deadline = time.monotonic() + _COMMIT_RECORD_SECONDS
    while True:
        is_late = time.monotonic() > deadline
        tail.read()
        if tail.reached_index >= index:
            return True
        if not tail.has_more:
            if is_late:
                return False
            time.sleep(0.05)
