"""A cluster with more clients than its open file limit allows."""

import asyncio
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.client import Client
from quorumbook.client.errors import ClientError
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

OPEN_FILES = 256
CLIENTS = 300


def test_excess_clients_are_refused_and_snapshots_still_work(tmp_path: Path) -> None:
    qb = Terminal(tmp_path / "cluster")
    deployment = create_deployment(qb.data, Plan(3, free_base_port(), "dev"))
    up = [sys.executable, "-m", "quorumbook.cluster", "up", "--detach", "--data", str(qb.data)]
    try:
        command = f'ulimit -n {OPEN_FILES} && exec "$@"'
        subprocess.run(["/bin/sh", "-c", command, "sh", *up], check=True, capture_output=True)
        qb("account", "create", "alice")
        before = [deployment.running(member.number) for member in deployment.members]
        refused = asyncio.run(crowd_and_checkpoint(qb.data))
        wait_until(lambda: all(one["checkpoint"]["index"] > 0 for one in qb("status")["nodes"]))
        after = [deployment.running(member.number) for member in deployment.members]
    finally:
        stop_all(deployment)

    assert refused
    assert all("TOO_MANY_CONNECTIONS" in reason for reason in refused)
    assert after == before


async def crowd_and_checkpoint(data: Path) -> list[str]:
    """Request a snapshot while many clients are connected. Return the clients' errors."""
    clients = [Client.local(data, "alice") for _ in range(CLIENTS)]
    outcomes = await asyncio.gather(
        *(client.queries.status() for client in clients), return_exceptions=True
    )
    async with Client.local(data) as operator:
        await operator.admin.checkpoint()
    await asyncio.gather(*(client.close() for client in clients))
    return [str(one) for one in outcomes if isinstance(one, ClientError)]
