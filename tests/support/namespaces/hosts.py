"""The machines of the manual's example, by the last number of their address."""

import os
from contextlib import suppress
from pathlib import Path
from typing import Final

from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from tests.support.namespaces.network import Machine, Network

URL: Final = "https://trade.example"
WEB, SECOND_WEB, PROXY, DATABASE, S3 = 4, 5, 6, 7, "10.0.0.254"
SERVER: Final = 8
"""In the small exchange, it runs everything but the nodes."""
STANDBY: Final = 9
OPERATOR, SECOND_OPERATOR, THIRD_OPERATOR = OPERATORS = (21, 22, 23)
NEW_OPERATOR: Final = 24
PEOPLE: Final = (*OPERATORS, NEW_OPERATOR)
PROGRAMS: Final = ("caddy", "curl", "openssl", "pg_createcluster", "prometheus", "systemd-sysusers")
FORBIDDEN_CALLS: Final = "find /tmp -name 'forbidden-calls-*' -exec sed /PROCESS,.0,.19/d {} +"
"""The unit of the backups allows the call with which a thread lowers its priority."""
JOBS: Final = {
    "quorumbook": 3,
    "quorumbook-web": 2,
    "quorumbook-history": 1,
    "quorumbook-backup": 2,
}


def start_machine(network: Network, number: int, outside: Path, *, has_systemd: bool) -> Machine:
    """Start one with its Debian packages. Operators have `outside` at /media."""
    address = f"10.0.0.{number}"
    if number in PEOPLE:
        media = [(str(outside), "/media", True)]
        return network.start(address, {"operator": 7_409}, media, has_systemd=has_systemd)
    users = {"quorumbook": 7_400 + number}
    users |= {"caddy": 7_430} if number in {PROXY, SERVER} else {}
    users |= (
        {"postgres": 7_431, "prometheus": 7_432} if number in {DATABASE, SERVER, STANDBY} else {}
    )
    machine = network.start(address, users, has_systemd=has_systemd)
    (machine.root / "root").mkdir(exist_ok=True)
    if number in {PROXY, SERVER}:
        machine.run("mkdir /etc/caddy")
    if number in {DATABASE, SERVER, STANDBY}:
        machine.run(
            "mkdir -p /etc/prometheus /etc/ssl/certs /etc/ssl/private; cd /etc/ssl\n"
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db "
            "-keyout private/ssl-cert-snakeoil.key -out certs/ssl-cert-snakeoil.pem\n"
            "chown postgres private/*; install -d -o postgres /run/postgresql\n"
            "pg_createcluster $(ls /usr/lib/postgresql | tail -1) main -- --no-sync"
        )
    return machine


def prepare_outside(folder: Path) -> None:
    """Write the proxy's certificate and its authority, and make an empty safe."""
    (folder / "safe").mkdir(parents=True)
    os.chown(folder / "safe", 7_409, 7_409)
    authority = make_authority()
    (folder / "authority.pem").write_bytes(authority.certificate.public_bytes(Encoding.PEM))
    (folder / "trade.pem").write_bytes(make_client_port(authority, "trade.example"))


def small_files(*folders: Path) -> bytes:
    """Return the content of all files that could hold settings or keys."""
    files = (file for folder in folders for file in folder.rglob("*") if not file.is_symlink())
    parts = []
    for file in files:
        with suppress(FileNotFoundError):  # The programs run.
            if "postgresql" not in file.parts and file.is_file() and file.stat().st_size < 2**16:
                parts.append(file.read_bytes())
    return b"\n".join(parts)
