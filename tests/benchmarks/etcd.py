"""Writes a second of three etcd nodes on this machine, for comparison. It takes a minute.

The figure is from etcd's own `etcdctl check perf`. Debian has both programs in `etcd-server` and
`etcd-client`.
"""

import re
import shutil
import subprocess
from contextlib import ExitStack
from tempfile import TemporaryDirectory
from typing import Final

from tests.support.free_ports import free_ports

_THROUGHPUT: Final = re.compile(r"Throughput.*?(\d+) writes/s")


def is_installed() -> bool:
    """Return whether both programs are on the path."""
    return all(shutil.which(name) for name in ("etcd", "etcdctl"))


def measure() -> int:
    """Return the writes a second under the heaviest load that `etcdctl` has."""
    urls = [f"http://127.0.0.1:{port}" for port in free_ports(6)]
    clients, peers = urls[:3], urls[3:]
    members = ",".join(f"{number}={peer}" for number, peer in enumerate(peers))
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder, ExitStack() as ending:
        for number, (client, peer) in enumerate(zip(clients, peers, strict=True)):
            command = [
                *("etcd", f"--name={number}", f"--data-dir={folder}/{number}"),
                *(f"--listen-client-urls={client}", f"--advertise-client-urls={client}"),
                *(f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"),
                f"--initial-cluster={members}",
            ]
            node = ending.enter_context(subprocess.Popen(command, stderr=subprocess.DEVNULL))
            ending.callback(node.kill)
        control = ["etcdctl", f"--endpoints={','.join(clients)}", "--command-timeout=30s"]
        subprocess.run([*control, "endpoint", "health"], capture_output=True, check=True)
        # It ends with code 1 if the machine is slower than the load asks for.
        done = subprocess.run(
            [*control, "check", "perf", "--load=xl"], capture_output=True, text=True, check=False
        )
    found = _THROUGHPUT.search(done.stdout)
    assert found is not None, done.stdout[-500:] + done.stderr[-500:]
    return int(found[1])
