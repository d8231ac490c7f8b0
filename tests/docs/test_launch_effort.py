"""The small exchange needs few commands, and works on servers behind address translation."""

import re
import socket
import subprocess
from pathlib import Path

import pytest

from tests.support.namespaces.network import isolated_network
from tests.support.paths import ROOT

_TAKE_ADDRESS = """python - <<END
from quorumbook.cluster.operations.launch.machine import Machine
Machine().take_public_address("10.0.0.111", 7400)
Machine().check("10.0.0.111", [])
END
systemd-run $(which python) -m http.server --bind 10.0.0.111 --directory /var/tmp 7410
"""
_CLOUD = """add table ip cloud
add chain ip cloud out { type nat hook output priority -100; }
add rule ip cloud out ip daddr 10.0.0.111 dnat to 10.0.0.11
"""


def test_first_deposit_takes_at_most_40_command_lines_on_all_machines_together() -> None:
    page = (ROOT / "docs/start/real-money-launch.md").read_text().partition("\n## 6.")[0]
    blocks = re.findall(r"(?s)```(?:sh|bash)\n(.*?)```", page)
    # Install, the server's packages, keys, check, rehearse, launch, join, approve, markets.
    machines = (7, 1, 3, 1, 1, 1, 4, 2, 1)
    lines = sum(block.count("\n") * count for block, count in zip(blocks, machines, strict=True))
    assert lines <= 40
    assert f"{lines} command lines" in page


@pytest.mark.slow
@pytest.mark.integration
def test_server_behind_address_translation_listens_on_its_public_address(tmp_path: Path) -> None:
    with isolated_network(tmp_path, "10.0.0.254", ("nft", "curl")) as network:
        machine = network.start("10.0.0.11", {}, has_systemd=True)
        subprocess.run(["nft", "-f", "-"], input=_CLOUD, text=True, check=True)
        machine.run(_TAKE_ADDRESS)
        machine.run("curl -fsS --retry 8 --retry-connrefused http://10.0.0.111:7410/")
        with socket.create_connection(("10.0.0.111", 7_410), 60) as connection:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            assert b"200 OK" in connection.recv(100)
