"""Three etcd nodes on this machine, with default settings. Debian has them in `etcd-server`."""

import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from tempfile import TemporaryDirectory
from typing import NamedTuple

from tests.support.free_ports import free_ports
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser


class Etcd(NamedTuple):
    """A running cluster."""

    ports: list[int]
    processes: list[int]

    def leader_port(self) -> int:
        """Return the port of the leader's JSON gateway, or 0 while there is no leader."""
        for port in self.ports:
            with suppress(OSError):
                answer = Browser(f"http://127.0.0.1:{port}")("POST", "/v3/maintenance/status", {})
                status = answer.json if answer.status == 200 else {}
                if "leader" in status and status["leader"] == status["header"]["member_id"]:
                    return port
        return 0


@contextmanager
def running_etcd() -> Iterator[Etcd]:
    """Yield a cluster that has a leader, and delete it afterwards."""
    ports = free_ports(6)
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    clients, peers = urls[:3], urls[3:]
    members = ",".join(f"{number}={peer}" for number, peer in enumerate(peers))
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder, ExitStack() as ending:
        etcd = Etcd([*ports[:3]], [])
        for number, (client, peer) in enumerate(zip(clients, peers, strict=True)):
            command = [
                *("etcd", f"--name={number}", f"--data-dir={folder}/{number}"),
                *(f"--listen-client-urls={client}", f"--advertise-client-urls={client}"),
                *(f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"),
                f"--initial-cluster={members}",
            ]
            node = ending.enter_context(subprocess.Popen(command, stderr=subprocess.DEVNULL))
            ending.callback(node.kill)
            etcd.processes.append(node.pid)
        wait_until(etcd.leader_port)
        yield etcd
