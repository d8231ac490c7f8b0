"""Hosts as network namespaces, joined by the userspace switch. Needs root."""

import asyncio
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Final

from quorumbook.chaos.disks.workplace import owner_name
from quorumbook.chaos.real.network.site import CLIENTS_HOST
from quorumbook.chaos.real.network.switch_process import DEVICE, MTU, enter_namespace, mac_address
from quorumbook.chaos.real.network.wire import Wire
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.tool import ToolFailedError, run_tool
from quorumbook.config import Member

_FIRST_PORT: Final = 7_410
_NETWORK: Final = "10.77.0"
_BIND_ANY_ADDRESS: Final = Path("/proc/sys/net/ipv4/ip_nonlocal_bind")
"""Each network namespace has its own."""


def delete_namespace(name: str) -> None:
    """Delete a network namespace, if there is one of that name."""
    if Path(f"/run/netns/{name}").exists():
        run_tool("ip", "netns", "delete", name)


class NamespaceSite:
    """The hosts of one cluster and its clients, and the wire between them."""

    def __init__(self, nodes: int, seed: str, resources: Resources) -> None:
        """Create the namespaces and start the switch. Raises ToolFailedError."""
        self.hosts: Final = [*range(1, nodes + 1), CLIENTS_HOST]
        self._names = {host: f"{owner_name()}h{host}" for host in self.hosts}
        for name in self._names.values():
            resources.add(f"namespace {name}", partial(delete_namespace, name))
            delete_namespace(name)
            run_tool("ip", "netns", "add", name)
        self.wire: Final = Wire(self._start_switch(seed, resources))
        for host in self.hosts:
            self._configure(host)
        self._askers = {
            host: ThreadPoolExecutor(2, f"host-{host}", enter_namespace, (name,))
            for host, name in self._names.items()
        }
        resources.add("threads in namespaces", self._let_go)
        # Settlers run on this host, and bind their metrics to their nodes' addresses.
        self._askers[CLIENTS_HOST].submit(_BIND_ANY_ADDRESS.write_text, "1").result()

    def _start_switch(self, seed: str, resources: Resources) -> subprocess.Popen[bytes]:
        hosts = [f"{host}={name}" for host, name in self._names.items()]
        process, _ = resources.start(
            "the switch",
            [sys.executable, "-m", "quorumbook.chaos.real.network.switch_process", seed, *hosts],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=None,
        )
        assert process.stdout is not None
        if process.stdout.readline() != b"ready\n":
            raise ToolFailedError("the switch did not start")
        return process

    def _configure(self, host: int) -> None:
        lines = [
            f"link set {DEVICE} address {mac_address(host)} mtu {MTU}",
            f"addr add {_NETWORK}.{host}/24 dev {DEVICE}",
            f"link set {DEVICE} up",
            "link set lo up",
        ]
        # Fixed, so that only the switch decides which hosts are connected. A lost address request
        # would block a host for a second.
        lines += [
            f"neigh replace {_NETWORK}.{other} lladdr {mac_address(other)} dev {DEVICE} "
            "nud permanent"
            for other in self.hosts
            if other != host
        ]
        run_tool("ip", "-n", self._names[host], "-batch", "-", given="\n".join(lines) + "\n")

    def _let_go(self) -> None:
        for asker in self._askers.values():
            asker.shutdown(wait=False, cancel_futures=True)

    def member(self, number: int) -> Member:
        """Return where a node listens."""
        return Member(number, f"{_NETWORK}.{number}", _FIRST_PORT, _FIRST_PORT + 1, _FIRST_PORT + 2)

    def command(self, host: int, words: list[str]) -> list[str]:
        """Return the command that runs `words` in a host's namespace."""
        return ["nsenter", f"--net=/run/netns/{self._names[host]}", "--", *words]

    async def ask[T](self, host: int, question: Callable[[], T]) -> T:
        """Call `question` in a thread inside a host's namespace."""
        return await asyncio.get_running_loop().run_in_executor(self._askers[host], question)
