"""A running cluster with a full disk, a deleted folder, or a restart of all nodes."""

import asyncio
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.client import Client, load_key
from quorumbook.cluster.demo.load.demonstration import await_agreement
from quorumbook.cluster.demo.load.flow import write_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.runtime.local.processes import await_leader
from tests.node.consensus.journal.test_preallocation import fill
from tests.support.commands.frames import split_frames
from tests.support.small_disk import small_disk_at
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """Mount a file system of 256 MiB; skipped by name where that is not allowed."""
    with small_disk_at(tmp_path, "256m") as disk:
        yield disk


def test_full_disk_keeps_running_nodes_alive_and_refuses_a_start(small_disk: Path) -> None:
    with running_cluster(small_disk / "cluster") as qb:
        qb("account", "create", "alice", "--deposit", "100")
        qb("node", "stop", "3")
        filler = fill(small_disk)
        os.truncate(filler, filler.stat().st_size - 65_536)  # Room for the node's log output.

        refused = qb("node", "start", "3", code=1)
        for _ in range(10):
            qb("account", "deposit", "alice", "100")
        qb("snapshot", "create")

        assert "make room" in refused
        assert not (qb.deployment.folder(3) / "starting").exists()
        filler.unlink()
        qb("node", "start", "3")
        await_agreement(qb.deployment)
        index = qb("snapshot", "create")["index"]
        wait_until(lambda: all(one["index"] >= index for one in qb("snapshot", "list")))


def runs(process: int) -> bool:
    """Return whether a process exists and has not exited."""
    try:
        return Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError:
        return False


def test_leader_stops_when_its_folder_is_deleted(tmp_path: Path) -> None:
    """Otherwise it would acknowledge commands that it cannot recover."""
    with running_cluster(tmp_path / "cluster") as qb:
        leader = await_leader(qb.deployment).node
        folder = qb.deployment.folder(leader)
        process = int((folder / "node.lock").read_text())
        shutil.rmtree(folder, ignore_errors=True)

        wait_until(lambda: not runs(process))


async def executions(qb: Terminal) -> list[bytes]:
    """Return all events of the busiest account's private stream, from the first one on."""
    key = load_key(qb.data / "operator.key")
    addresses = [(member.client.host, member.client.port) for member in qb.deployment.members]
    client = Client(addresses, key)
    try:
        record = max(await client.queries.accounts(), key=lambda one: one.stream_sequence)
        following = await client.market_data.executions(record.number, after=0)
        found: list[bytes] = []
        while len(found) < record.stream_sequence:
            found += split_frames(await following.batch())
        return found
    finally:
        await client.close()


def test_client_can_replay_all_executions_after_a_cluster_restart(tmp_path: Path) -> None:
    """With default settings, events before the snapshot come from the archive on disk."""
    flow = tmp_path / "flow.csv.gz"
    write_flow(flow, generate_flow(2_000, runners=1, seed=4).rows)
    with running_cluster(tmp_path / "cluster") as qb:
        qb("replay", str(flow))
        before = asyncio.run(executions(qb))
        index = qb("snapshot", "create")["index"]
        wait_until(lambda: all(one["index"] >= index for one in qb("snapshot", "list")))
        qb("down")
        qb("up", "--detach")
        after = asyncio.run(executions(qb))

    assert len(before) > 50
    assert after == before
