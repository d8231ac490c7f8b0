"""PostgreSQL, as install.sh sets it up, comes back without a person. It needs root and systemd."""

import socket
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.safes import write_files
from quorumbook.cluster.operations.machines.database_roles import new_passwords
from quorumbook.cluster.operations.machines.server_settings import database_setup, listening_at
from tests.support.namespaces.hosts import DATABASE, PROGRAMS, S3, prepare_outside, start_machine
from tests.support.namespaces.network import isolated_network
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak

ADDRESS = "10.0.0.107"
VPN = f"""\
[Unit]
Wants=network-online.target
After=network-online.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -c 'sleep 5; ip address add {ADDRESS}/24 dev eth0'
[Install]
WantedBy=multi-user.target
"""
"""Like WireGuard's unit, it starts after the network counts as online."""


def answers() -> bool:
    with suppress(OSError), socket.create_connection((ADDRESS, 5432), 2):
        return True
    return False


def test_database_answers_after_a_reboot_with_a_late_address_and_after_a_crash(
    tmp_path: Path,
) -> None:
    outside = tmp_path / "outside"
    with isolated_network(tmp_path / "machines", S3, PROGRAMS) as network:
        prepare_outside(outside)
        files = {
            "units": "",
            "postgresql/setup.sql": database_setup("", new_passwords()),
            "postgresql/quorumbook.conf": f"{listening_at(ADDRESS)}max_connections = 116\n",
        }
        write_files(tmp_path, {f"first/{name}": text.encode() for name, text in files.items()})
        machine = start_machine(network, DATABASE, outside, has_systemd=True)
        (machine.root / "etc/systemd/system/vpn.service").write_text(VPN)
        folder, archive = tmp_path / "first", machine.root / "root/given.tar"
        subprocess.run(["tar", "-C", folder, "-cf", archive, "."], check=True)
        machine.run(f"ip address add {ADDRESS}/24 dev eth0; systemctl enable -q vpn postgresql")
        machine.run("/opt/quorumbook/config/deployment/install.sh < /root/given.tar")
        wait_until(answers, every=0.5)
        query = "SELECT name FROM pg_settings WHERE sourcefile LIKE '%/quorumbook%'"
        psql = "setpriv --reuid postgres --regid postgres --init-groups psql -XAtc"
        tuned = machine.run(f'cd /; {psql} "{query}"').split()
        assert {"max_connections", "shared_buffers", "max_wal_size"} <= set(tuned)

        machine.run("systemctl stop 'postgresql*'")
        machine.disconnect()
        machine.switch_off()
        network.boot(machine)
        machine.run("systemctl start --no-block multi-user.target timers.target")
        machine.run("until systemctl is-active -q vpn; do sleep 0.5; done")
        wait_until(answers, every=0.5)

        first_process = "$(head -1 /var/lib/postgresql/*/main/postmaster.pid)"
        machine.run(f"kill -KILL {first_process}")
        wait_until(lambda: not answers())
        wait_until(answers, every=0.5)

        state = "systemctl show -P SubState postgresql@$(ls /etc/postgresql)-main"
        wait_until(lambda: machine.run(state).strip() == "running", every=0.5)
        machine.run("pg_ctlcluster --skip-systemctl-redirect $(ls /etc/postgresql) main stop")
        wait_until(lambda: machine.run(state).strip() == "dead", every=0.5)
