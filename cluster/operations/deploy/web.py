"""The web processes of a cluster on this machine.

DATA/web/server.key   what API secrets are derived from, for all web processes
DATA/web-1/           web.toml, the broker's key, the site, and the first process's log
DATA/web-N/           the log of a further process. It uses the files of the first
"""

import re
from importlib.util import find_spec
from pathlib import Path
from typing import Final

import tomlkit

from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.claimer import claimed_from
from quorumbook.cluster.operations.deploy.programs import CLAIMER, WEB
from quorumbook.cluster.operations.deploy.settings_text import settings_text
from quorumbook.cluster.operations.deploy.site import keep_site
from quorumbook.cluster.operations.deploy.starter import await_programs, side_process
from quorumbook.cluster.operations.deploy.wanted import read_wanted, want, want_web_processes
from quorumbook.cluster.runtime.local.addresses import in_use
from quorumbook.cluster.runtime.local.deployment import (
    LOCAL_HOST,
    Deployment,
    ensure_key,
    read_key,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    lock_file,
    running,
    start,
    stop_side_processes,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.web.installation import find_settings
from quorumbook.cluster.services.web.node_addresses import write_node_addresses
from quorumbook.cluster.services.web.processes import FILE
from quorumbook.cluster.services.web.settings import load_settings
from quorumbook.node.domain.terms import Role

_FOLDER: Final = "web-1"
_OWN_MACHINE: Final = ["127.0.0.1/32", "::1/128"]


def start_web(deployment: Deployment) -> str:
    """Start the stopped web processes, and return the address to open. Somebody must lead."""
    if find_spec("uvicorn") is None or find_spec("web3") is None:
        raise DeploymentError(
            "the web API needs more packages: pip install 'quorumbook[settlement,web]'"
        )
    folder, words = prepare_web(deployment)
    write_node_addresses(deployment)
    key = ensure_key(folder / "broker.key")
    grant_role(deployment.root, Role.BROKER, bytes(key.verify_key))
    _announce_claimer(deployment, folder / FILE)
    settings = load_settings(folder / FILE)
    names = _names(deployment.root)
    for port, name in enumerate(names, settings.own.port):
        own = deployment.root / name
        if running(own) is None and (taken := in_use(settings.own._replace(port=port))):
            raise DeploymentError(
                f"{'the web API' if own == folder else name} cannot start: its address, {taken}; "
                f"`listen` in {folder / FILE} can name another"
            )
        want(deployment.root, WEB)
        start(SideProcess(own, words if own == folder else (*words, "--port", str(port))))
    await_programs(deployment.root, names, seconds=0)
    return settings.url


def choose_processes(root: Path, count: int) -> None:
    """Set how many web processes run, and stop those beyond that. Raises DeploymentError."""
    for number in range(2, count + 1):
        if (file := root / WEB.folder.format(n=number) / FILE).exists():
            raise DeploymentError(
                f"all web processes of `up` use {_FOLDER}/{FILE}, so {file} would have no effect: "
                "move it, or leave --web-processes out"
            )
    surplus = _names(root)[count:]
    stop_side_processes(root, surplus)
    for name in surplus:  # Otherwise `status` would report it as stopped.
        lock_file(root, name).unlink(missing_ok=True)
    want_web_processes(root, count)


def _names(root: Path) -> list[str]:
    """Return the folders of the web processes that `up` runs."""
    return [WEB.folder.format(n=one + 1) for one in range(read_wanted(root).web_processes)]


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
    return side_process(deployment, WEB)


def choose_site(deployment: Deployment, files: dict[str, bytes]) -> None:
    """Give the web process a founder's site. One that shows another is stopped."""
    if keep_site(prepare_web(deployment).folder / FILE, files):
        stop_side_processes(deployment.root, _names(deployment.root))


def choose_url(deployment: Deployment, url: str) -> None:
    """Name the address that people open, at a proxy on this machine. The process is stopped."""
    file = prepare_web(deployment).folder / FILE
    settings = load_settings(file)
    if settings.urls[:1] != (url,):
        values = {"urls": [url], **({} if settings.proxies else {"proxies": _OWN_MACHINE})}
        old = rf"^[ \t]*({'|'.join(values)})\s*=\s*\[.*?\][ \t]*(#[^\n]*)?$\n?"
        rest = re.sub(old, "", file.read_text(), flags=re.MULTILINE | re.DOTALL)
        replace(file, (tomlkit.dumps(values) + rest).encode())
        stop_side_processes(deployment.root, _names(deployment.root))


def _announce_claimer(deployment: Deployment, file: Path) -> None:
    """Add the cluster's claimer to the settings. A web process without it is stopped."""
    least, chain = claimed_from(deployment.root), load_settings(file).chain
    if not least or chain is None:
        return
    text, added = file.read_text(), ""
    if chain.claimed_from is None:
        added += f"claimed_from = {least}\n"
    if not re.search(r"^\s*relayer\s*=", text, re.MULTILINE):  # An empty one turns it off.
        added += f'relayer = "{LOCAL_HOST}:{CLAIMER.port_of(deployment.base_port)}"\n'
    if added:
        replace(file, text.replace("\n[chain]\n", f"\n[chain]\n{added}").encode())
        stop_side_processes(deployment.root, _names(deployment.root))


def _written(deployment: Deployment) -> str:
    """Return the settings of a new web process."""
    authorities = deployment.client_authorities()
    address = history_address(deployment.root)
    database = address if "://" in address else str(Path(address).resolve())
    values: dict[str, object] = {
        "nodes": [str(member.client) for member in deployment.members],
        "status": [f"{member.host}:{member.http_port}" for member in deployment.members],
        "key": "broker.key",
        "server_key": "../web/server.key",
        "database": database,
        "listen": f"{LOCAL_HOST}:{WEB.port_of(deployment.base_port)}",
        "named_outcomes": True,
    }
    if authorities is not None:
        values["authorities"] = str(authorities.resolve())
    vault, chain = bound_vault(deployment.root), {}
    if vault is not None:
        chain = {"url": vault.url, "usdc": vault.usdc, "is_development": bool(vault.usdc)}
        if vault.deposits == "fast":
            chain["deposits"] = vault.deposits
    return settings_text("up --web", "web-process.md", values, chain)
