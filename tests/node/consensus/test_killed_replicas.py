"""Three replica processes under load, with kill -9 and a rebuilt node."""

import asyncio
import json
import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from random import Random
from typing import Any

import pytest

from tests.support.free_ports import free_ports

pytestmark = pytest.mark.integration

ROUNDS = int(os.environ.get("CONSENSUS_KILLS", "4"))
WORKERS = 8
DEADLINE = 30.0


class Processes:
    """Three replica processes, and the entries that they have acknowledged."""

    def __init__(self, root: Path) -> None:
        """Keep every node under `root`."""
        self.root = root
        self.peer_ports = free_ports(6)
        self.running: dict[int, subprocess.Popen[bytes]] = {}
        self.acknowledged: dict[str, int] = {}
        self.stopping = False

    def start(self, node: int, *options: str) -> None:
        """Start a process."""
        words = [
            sys.executable,
            "-m",
            "tests.support.consensus.replica_process",
            str(node),
            str(self.root / str(node)),
        ]
        words += [str(port) for port in self.peer_ports[:3]] + [str(self.peer_ports[2 + node])]
        words += options
        with (self.root / f"{node}.errors").open("ab") as errors:
            self.running[node] = subprocess.Popen(words, stderr=errors)

    def kill(self, node: int) -> None:
        """Kill -9."""
        process = self.running.pop(node)
        process.send_signal(signal.SIGKILL)
        process.wait()

    async def ask(self, node: int, **words: Any) -> dict[str, Any]:
        """Send a request on a new connection. Raise OSError or TimeoutError without a reply."""
        async with asyncio.timeout(3):
            reader, writer = await asyncio.open_connection(
                "127.0.0.1", self.peer_ports[2 + node], limit=1 << 26
            )
            try:
                writer.write(json.dumps(words).encode() + b"\n")
                line = await reader.readline()
                if not line:
                    raise ConnectionResetError
                answer: dict[str, Any] = json.loads(line)
                return answer
            finally:
                writer.close()

    async def work(self, worker: int, size: int = 200) -> None:
        """Propose entries of `size` bytes to the current leader until `stopping` is set."""
        node, number = 1, 0
        while not self.stopping:
            number += 1
            group = f"{worker}-{number}-{'x' * size}"
            try:
                answer = await self.ask(node, ask="propose", group=group)
            except OSError, TimeoutError:
                answer = {}
            if "place" in answer:
                self.acknowledged[group] = answer["place"]
            else:
                node = answer.get("leader") or node % 3 + 1
                await asyncio.sleep(0.01)

    async def leader(self) -> int:
        """Return the node that leads."""
        async with asyncio.timeout(DEADLINE):
            while True:
                for node in list(self.running):
                    try:
                        if (await self.ask(node, ask="status"))["ready"]:
                            return node
                    except OSError, TimeoutError:
                        pass
                await asyncio.sleep(0.02)

    async def wait_until_equal(self) -> None:
        """Wait until all nodes have the same digest. A node may still be starting."""
        async with asyncio.timeout(DEADLINE):
            while True:
                with suppress(OSError, TimeoutError):
                    states = [await self.ask(node, ask="status") for node in (1, 2, 3)]
                    if len({state["digest"] for state in states}) == 1:
                        return
                await asyncio.sleep(0.05)

    async def more_acknowledged(self, count: int) -> None:
        """Wait for progress."""
        wanted = len(self.acknowledged) + count
        async with asyncio.timeout(DEADLINE):
            while len(self.acknowledged) < wanted:
                await asyncio.sleep(0.01)


async def kill_and_check(cluster: Processes, random: Random) -> None:
    """Kill under load, restart, and compare what every node holds with what was acknowledged."""
    for node in (1, 2, 3):
        cluster.start(node)
    await cluster.leader()
    workers = [asyncio.create_task(cluster.work(number)) for number in range(WORKERS)]
    for round_number in range(ROUNDS):
        await cluster.more_acknowledged(100)
        victims = [await cluster.leader() if random.random() < 0.6 else random.choice((1, 2, 3))]
        if round_number == ROUNDS - 1:
            victims = [1, 2, 3]
        for victim in victims:
            cluster.kill(victim)
        if len(victims) == 1:
            await cluster.more_acknowledged(100)
        for victim in victims:
            cluster.start(victim)
    await cluster.more_acknowledged(100)
    cluster.stopping = True
    await asyncio.gather(*workers)
    await cluster.leader()
    await cluster.wait_until_equal()
    groups = (await cluster.ask(1, ask="groups"))["groups"]
    assert len(set(groups)) == len(groups)
    wrong = [group for group, place in cluster.acknowledged.items() if groups[place - 1] != group]
    assert not wrong


@pytest.mark.slow
def test_killed_replicas_lose_no_acknowledged_entry(tmp_path: Path) -> None:
    cluster = Processes(tmp_path)
    try:
        asyncio.run(kill_and_check(cluster, Random(11)))
    finally:
        for node in list(cluster.running):
            cluster.kill(node)
    for node in (1, 2, 3):
        errors = (tmp_path / f"{node}.errors").read_text()
        assert not errors, errors


async def rebuild_under_load(cluster: Processes) -> None:
    """Rebuild a node whose snapshot load takes longer than the idle connection timeout."""
    options = ("--silence=0.4", "--snapshot-every=10")
    for node in (1, 2):
        cluster.start(node, *options)
    await cluster.leader()
    # Ten groups of this size are all that the journal keeps for slow followers.
    workers = [asyncio.create_task(cluster.work(number, 2_000)) for number in range(WORKERS)]
    await cluster.more_acknowledged(500)
    cluster.start(3, "--recovering", "--loading=1.5", *options)
    async with asyncio.timeout(DEADLINE):
        while True:
            with suppress(OSError, TimeoutError):
                state = await cluster.ask(3, ask="status")
                if state["count"] and not state["recovering"]:
                    break
            await asyncio.sleep(0.05)
    assert state["snapshots"] <= 3  # One per leader; unbounded if the log were not kept.
    await cluster.more_acknowledged(1)  # The load has not ended.
    cluster.stopping = True
    await asyncio.gather(*workers)
    await cluster.wait_until_equal()


def test_node_is_rebuilt_while_the_cluster_is_under_load(tmp_path: Path) -> None:
    cluster = Processes(tmp_path)
    try:
        asyncio.run(rebuild_under_load(cluster))
    finally:
        for node in list(cluster.running):
            cluster.kill(node)
