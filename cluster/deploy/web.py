"""A web process for a cluster on this machine.

DATA/web/server.key   what API secrets are derived from, for all web processes
DATA/web-N/           web.toml, the broker's key, and the process's log
"""

import time
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from importlib.util import find_spec
from pathlib import Path
from typing import Final

import orjson

from quorumbook.client.history.location import history_address
from quorumbook.cluster.deploy.claimer import claimed_from
from quorumbook.cluster.local.addresses import in_use
from quorumbook.cluster.local.deployment import (
    LOCAL_HOST,
    Deployment,
    ensure_key,
    read_key,
)
from quorumbook.cluster.local.processes import POLL_SECONDS
from quorumbook.cluster.local.secret_files import make_folder, replace
from quorumbook.cluster.local.side_processes import (
    SideProcess,
    require,
    running,
    start,
    stop_side_processes,
)
from quorumbook.cluster.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.settlement.bound_vault import BoundVault, bound_vault
from quorumbook.cluster.venue.clients import read
from quorumbook.cluster.venue.roles import grant_role
from quorumbook.cluster.web.installation import find_settings
from quorumbook.cluster.web.installation import server_key_file as server_key_file  # noqa: PLC0414 - a released name
from quorumbook.cluster.web.node_addresses import write_node_addresses
from quorumbook.cluster.web.processes import FILE
from quorumbook.cluster.web.settings import load_settings
from quorumbook.config import Endpoint
from quorumbook.node.domain.terms import Role

PORT: Final = 100
"""From the cluster's base port."""
START_SECONDS_MAX: Final = 180.0
_FOLDER: Final = "web-1"


def start_web(deployment: Deployment) -> str:
    """Start a web process, unless it runs, and return the address to open. Somebody must lead."""
    if find_spec("uvicorn") is None or find_spec("web3") is None:
        raise DeploymentError(
            "the web API needs more packages: pip install 'quorumbook[settlement,web]'"
        )
    side_process = prepare_web(deployment)
    write_node_addresses(deployment)
    key = ensure_key(side_process.folder / "broker.key")
    grant_role(deployment.root, Role.BROKER, bytes(key.verify_key))
    _announce_claimer(deployment.root, side_process.folder / FILE)
    settings = load_settings(side_process.folder / FILE)
    if running(side_process.folder) is None:
        taken = in_use(settings.own)
        if taken:
            raise DeploymentError(
                f"the web API cannot start: its address, {taken}; `listen` in "
                f"{side_process.folder / FILE} can name another"
            )
        start(side_process)
    _await(side_process, settings.own)
    return settings.url


def broker_public_key(root: Path) -> bytes:
    """Return the public key with which a cluster's web processes trade. Raises DeploymentError.

    On a machine without their key, that is the exchange's only broker.
    """
    settings = find_settings(root)
    file = Path(settings.key) if settings else root / _FOLDER / "broker.key"
    if file.exists():
        return bytes(read_key(file).verify_key)
    keys = read(root, lambda client: client.queries.keys()) if settings else []
    brokers = [one.public_key for one in keys if one.role == Role.BROKER and not one.revoked]
    if len(brokers) != 1:
        raise DeploymentError(f"there is no web process in {root}: name the broker's key")
    return brokers[0]


def prepare_web(deployment: Deployment) -> SideProcess:
    """Return a web process, whose files are made if they are not there."""
    folder = deployment.root / _FOLDER
    make_folder(folder)
    file = folder / FILE
    if not file.exists():
        replace(file, _written(deployment).encode())
    return SideProcess(folder, ("web", "run", "--config", str(file), "--json"))


def _announce_claimer(root: Path, file: Path) -> None:
    """Add the cluster's claimer to the settings. A web process without it is stopped."""
    least, chain = claimed_from(root), load_settings(file).chain
    if least and chain is not None and chain.claimed_from is None:
        text = file.read_text().replace("\n[chain]\n", f"\n[chain]\nclaimed_from = {least}\n")
        replace(file, text.encode())
        stop_side_processes(root, [_FOLDER])


def _written(deployment: Deployment) -> str:
    """Return the settings of a new web process."""
    base = deployment.base_port
    authorities = deployment.client_authorities()
    address = history_address(deployment.root)
    database = address if "://" in address else str(Path(address).resolve())
    said: dict[str, object] = {
        "nodes": [str(member.client) for member in deployment.members],
        "status": [f"{member.host}:{member.http_port}" for member in deployment.members],
        "key": "broker.key",
        "server_key": "../web/server.key",
        "database": database,
        "listen": f"{LOCAL_HOST}:{base + PORT}",
    }
    if authorities is not None:
        said["authorities"] = str(authorities.resolve())
    lines = [
        "# Written by `quorumbook up --web`; docs/exchange/web-process.md says what can be here."
    ]
    lines += [f"{name} = {_toml(value)}" for name, value in said.items()]
    vault = bound_vault(deployment.root)
    return "\n".join([*lines, *(_chain(vault) if vault else []), ""])


def _chain(vault: BoundVault) -> list[str]:
    return [
        "[chain]",
        f"url = {_toml(vault.url)}",
        f"usdc = {_toml(vault.usdc)}",
        f"is_development = {_toml(bool(vault.usdc))}",
    ]


def _toml(value: object) -> str:
    """Return a text, a list or a boolean, which JSON writes in the same way."""
    return orjson.dumps(value).decode()


def _await(side_process: SideProcess, end: Endpoint) -> None:
    deadline = time.monotonic() + START_SECONDS_MAX
    while not _answers(end):
        require(side_process)
        if time.monotonic() > deadline:
            raise DeploymentError(f"the web API did not start: see {side_process.log}")
        time.sleep(POLL_SECONDS)


def _answers(end: Endpoint) -> bool:
    connection = HTTPConnection(*end, timeout=TIMEOUT_SECONDS)
    try:
        connection.request("GET", "/v1/time")
        return connection.getresponse().status == HTTPStatus.OK
    except (OSError, HTTPException):
        return False
    finally:
        connection.close()
