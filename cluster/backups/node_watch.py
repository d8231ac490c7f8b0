"""Whether a node's journal is worth copying: the node must follow its cluster."""

import time
from typing import Final

from quorumbook.cluster.local.deployment import Deployment
from quorumbook.cluster.local.status import NodeStatus, fetch_status
from quorumbook.cluster.output.failure import DeploymentError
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
    status, tail = _status(deployment, number), LogTail(deployment.folder(number))
    deadline = time.monotonic() + _COMMIT_RECORD_SECONDS
    while status is not None and tail.reached_index < status.commit_index:
        if time.monotonic() > deadline:
            raise DeploymentError(f"node {number} has not written entry {status.commit_index}")
        if not tail.read():
            time.sleep(0.05)
