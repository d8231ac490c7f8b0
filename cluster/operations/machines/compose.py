"""The compose file of an exchange: its servers, and a service for each process."""

from collections.abc import Sequence
from importlib.resources import files
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.deploy.programs import BACKUP, ProgramKind
from quorumbook.cluster.operations.machines.units import MARKETS_FOLDER
from quorumbook.config import Endpoint

_SERVICE: Final = """
  {name}:
    <<: *program
    {place}
    command: {command}
    env_file: {variables}
    volumes: {volumes}
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('{health}', timeout=5)"]
"""
# LMDB tells its readers apart by process ID, so a backup shares its node's PID namespace. It then
# restarts with the node, and can share its network, too.
_BESIDE_NODE: Final = "pid: service:{0}\n    network_mode: service:{0}"


class Process(NamedTuple):
    """One process of a new exchange."""

    kind: ProgramKind
    number: int
    address: Endpoint


def compose_file(root: Path, processes: Sequence[Process], markets: str) -> str:
    """Return compose.yml for the machines' folders in `root`. `markets` is its file's path."""
    servers = (files("quorumbook.config") / "deployment" / "exchange-compose.yml").read_text()
    return servers + "".join(_service(root, one, markets) for one in processes)


def _service(root: Path, process: Process, markets: str) -> str:
    kind, number, address = process
    machine, is_backup = f"./machines/{address.host}", kind is BACKUP
    volumes = [f"{machine}/data:/data", *["./volumes/backups:/backups"] * is_backup]
    if "{markets}" in kind.command:
        volumes.append(f"{machine}/markets:{MARKETS_FOLDER}:ro")
    variables = sorted((root / machine).glob(f"env/{kind.name}*.env"))
    return _SERVICE.format(
        name=f"backup-{number}" if is_backup else address.host,
        place=(_BESIDE_NODE if is_backup else "hostname: {0}").format(address.host),
        command=" ".join(kind.argv(data="/data", n=number, metrics=address, markets=markets)),
        variables=[f"{machine}/env/{file.name}" for file in variables],
        volumes=volumes,
        health=f"http://{address}{kind.health}",
    )
