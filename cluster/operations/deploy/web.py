"""The web processes of a cluster on this machine.

DATA/web/server.key   what API secrets are derived from, for all web processes
DATA/web-1/           web.toml, its last generated values, the broker's key, and the first log
DATA/web-N/           the log of a further process. It uses the files of the first
"""

import json
from collections.abc import Collection
from importlib.util import find_spec
from pathlib import Path, PurePath
from typing import Any, Final

from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.deploy.saved_file import (
    FILES,
    planned_settings,
    read_saved,
    want,
)
from quorumbook.cluster.operations.deploy.starter import await_programs, side_process
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import web_values
from quorumbook.cluster.runtime.local.addresses import in_use
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    ensure_key,
    read_key,
)
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.settings_files import Values, merged, read_values
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    found,
    running,
    start,
    stop_side_processes,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.web.settings.processes import FILE
from quorumbook.cluster.services.web.settings.settings_file import (
    updated_web_values,
    write_node_addresses,
    write_web_file,
)
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.cluster.services.web.users.installation import find_settings
from quorumbook.node.domain.terms import Role

_FOLDER: Final = "web-1"
WEB_FILE: Final = f"{_FOLDER}/{FILE}"
_GENERATED: Final = f"{_FOLDER}/generated.json"
_DEFAULTS: Final = ("proxies", "claimed_from", "relayer")
"""A value that was set by hand stays, even if it was set before one was generated."""


def start_web(deployment: Deployment) -> str:
    """Start the stopped web processes, and return the address to open. Somebody must lead."""
    if find_spec("uvicorn") is None or find_spec("web3") is None:
        raise DeploymentError(
            "the web API needs more packages: pip install 'quorumbook[settlement,web]'"
        )
    want(deployment.root, WEB)
    folder, words = prepare_web(deployment)
    write_node_addresses(deployment)
    key = ensure_key(folder / "broker.key")
    grant_role(deployment.root, Role.BROKER, bytes(key.verify_key))
    settings = load_settings(folder / FILE)
    planned = processes_of_folder(read_saved(deployment.root))
    names = [process.folder for process in planned if process.kind is WEB]
    for port, name in enumerate(names, settings.own.port):
        own = deployment.root / name
        if running(own) is None and (taken := in_use(settings.own._replace(port=port))):
            raise DeploymentError(
                f"{'the web API' if own == folder else name} cannot start: its address, {taken}; "
                f"`listen` in {folder / FILE} can name another"
            )
        if own != folder and (own / FILE).exists():
            raise DeploymentError(
                f"all web processes of `up` use {_FOLDER}/{FILE}, so {own / FILE} would have no "
                "effect: move it"
            )
        start(SideProcess(own, words if own == folder else (*words, "--port", str(port))))
    await_programs(deployment.root, names, seconds=0)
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
    """Return a web process, and write its settings. Those that run with other ones are stopped."""
    root, exchange = deployment.root, read_saved(deployment.root)
    remember_generated(deployment, exchange)
    before, after = _change(deployment, exchange, exchange)
    if write_web_file(root / WEB_FILE, before, after):
        stop_side_processes(root, found(root, [WEB.pattern]))
    if after != read_generated(root):
        replace(root / _GENERATED, json.dumps(after).encode())
    return side_process(deployment, WEB)


def planned_web_values(
    deployment: Deployment, recorded: ExchangeFile, wanted: ExchangeFile
) -> Values:
    """Return what `web.toml` has once `wanted` has taken the place of `recorded`."""
    return updated_web_values(deployment.root / WEB_FILE, *_change(deployment, recorded, wanted))


def _change(
    deployment: Deployment, recorded: ExchangeFile, wanted: ExchangeFile
) -> tuple[Values, Values]:
    """Return the generated values that `web.toml` has, and those that it should have."""
    root, after = deployment.root, _generated(deployment, wanted)
    own, before = read_values(root / WEB_FILE), read_generated(root)
    if not (root / _GENERATED).exists():  # As in `remember_generated`.
        before = _shared(_generated(deployment, recorded), own)
    # A variable may name another database for one command, and API keys must not vanish with it.
    after["database"] = before.get("database", after["database"])
    return merged(_shared(after, own, _DEFAULTS), {}, before), after


def read_generated(root: Path) -> dict[str, Any]:
    """Return the values that were last generated for `web.toml`."""
    file = root / _GENERATED
    return dict(json.loads(file.read_bytes())) if file.exists() else {}


def remember_generated(deployment: Deployment, exchange: ExchangeFile) -> None:
    """Take over a `web.toml` from an earlier release or a restore. All of its values stay."""
    root = deployment.root
    if not (root / _GENERATED).exists() and (own := read_values(root / _FOLDER / FILE)):
        generated = _generated(deployment, exchange)
        replace(root / _GENERATED, json.dumps(_shared(generated, own)).encode())


def _shared(values: Values, own: Values, names: Collection[str] | None = None) -> dict[str, Any]:
    """Return the values whose keys `own` has too: all, or those with these names."""
    tables = {name: value for name, value in values.items() if isinstance(value, dict)}
    found = {name: values[name] for name in values.keys() - tables if name in own}
    found = {name: value for name, value in found.items() if names is None or name in names}
    inner = {
        name: _shared(tables[name], own[name], names)
        for name in tables
        if isinstance(own.get(name), dict)
    }
    return found | {name: table for name, table in inner.items() if table}


def _generated(deployment: Deployment, exchange: ExchangeFile) -> dict[str, Any]:
    """Return the settings that follow from the public file, the members and the vault."""
    values = planned_settings(deployment, exchange)[WEB_FILE]
    return merged(values, {}, web_values(exchange, PurePath("..", FILES)))
