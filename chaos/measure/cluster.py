"""A temporary cluster for one measurement."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from quorumbook.chaos.disks.workplace import workplace
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.demo.load.replaying import operator_session
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, start_node, stop_all
from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.node.domain.limits import Limit

KEEP_JOURNAL: Final = "[storage]\njournal_margin_bytes = 17179869184\n"
"""Settings that never truncate the journal, so that an audit finds every command since genesis."""


class UnusableError(Exception):
    """The cluster did not do what any measurement needs; the message has the details."""


@contextmanager
def temporary_cluster(
    *, nodes: int = 3, settings: str = KEEP_JOURNAL, started: bool = True
) -> Iterator[Deployment]:
    """Run a cluster on loopback; `settings` is TOML that is added to every node's file.

    At the end, every node is stopped, and all files are deleted; if this process is killed, by the
    next run.
    """
    with workplace() as folder:
        deployment = create_deployment(folder / "cluster", Plan(nodes, free_base_port(), "default"))
        for member in deployment.members:
            with deployment.config_file(member.number).open("a") as file:
                file.write("\n" + settings)
        try:
            if started:
                start_all(deployment)
            yield deployment
        finally:
            stop_all(deployment)


def start_all(deployment: Deployment) -> NodeStatus:
    """Start every stopped node; return the leader once it accepts commands."""
    for member in deployment.members:
        if deployment.running(member.number) is None:
            start_node(deployment, member.number)
    return await_leader(deployment)


async def set_limit(deployment: Deployment, limit: Limit, value: int) -> None:
    """Have the venue set one of its limits."""
    async with operator_session(deployment) as operator:
        await execute(operator, lambda out: out.configure(limit, value))
