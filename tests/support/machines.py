"""A cluster whose machines are separate folders, with loopback addresses of their own."""

import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.processes import await_leader, spawn_node, stop_nodes
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

HOSTS: Final = ("127.0.0.1", "127.0.0.2", "127.0.0.3")
_PUBLIC: Final = ("node.toml", "genesis.bin", "tls/authorities.pem")


class Machines:
    """The operator's folder, and one for each node."""

    def __init__(self, root: Path, hosts: tuple[str, ...] = HOSTS) -> None:
        """Create a cluster and move each node away. The operator keeps its public files."""
        self.root = root
        self.base_port = free_base_port()
        self.operator = Terminal(root / "operator")
        named = [word for host in hosts for word in ("--host", host)]
        self.operator("create", *named, "--base-port", str(self.base_port), "--profile", "dev")
        self.nodes = {number: Terminal(root / f"machine-{number}") for number in (1, 2, 3)}
        for number, machine in self.nodes.items():
            name = f"node-{number}"
            machine.data.mkdir()
            (self.operator.data / name).rename(machine.data / name)
            (self.operator.data / name / "tls").mkdir(parents=True)
            for file in _PUBLIC:
                shutil.copy(machine.data / name / file, self.operator.data / name / file)

    @contextmanager
    def running(self) -> Iterator[None]:
        """Run all nodes, and give each machine a stopper's key."""
        with ExitStack() as ending:
            for number, machine in self.nodes.items():
                ending.callback(stop_nodes, machine.deployment, [number])
                spawn_node(machine.deployment, number)
            await_leader(self.operator.deployment)
            for machine in self.nodes.values():
                public = machine("keys", "init", "stopper")["public_key"]
                self.operator("keys", "grant", public, "stopper")
            wait_until(lambda: all(one["answers"] for one in self.operator("status")["nodes"]))
            yield


def files_in(folder: Path) -> set[str]:
    """Return the paths of all that is in a folder."""
    return {str(path.relative_to(folder)) for path in folder.rglob("*")}
