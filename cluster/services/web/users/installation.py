"""Where the web processes of a cluster keep keys and texts, so that commands use the same."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.history.database import POSTGRESQL
from quorumbook.client.history.location import DATABASE_FILE, FOLDER, VARIABLE, history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import Route, routed
from quorumbook.cluster.services.web.settings.processes import FILE
from quorumbook.cluster.services.web.settings.web_settings import (
    WebSettings,
    endpoint_of,
    load_settings,
)
from quorumbook.cluster.services.web.users.login.server_key import ServerKey, read_server_key

_NAME_SETTINGS: Final = "name the settings of a web process with --config FILE"

_chosen: list[Path | None] = [None]


class Installation(NamedTuple):
    """What the web processes share."""

    database: str
    server_key: Path
    state: Path
    """The folder of this machine's copy of keys and logins."""


@contextmanager
def chosen_settings(data: Path, file: Path | None) -> Iterator[None]:
    """Act for the web process with these settings, by default one in `data`, during a block.

    Queries go to its nodes, with its key if that is here. Raises ConfigError, DeploymentError.
    """
    _chosen.append(file)
    try:
        settings = find_settings(data)
        is_needed = file is not None or not (data / "operator.key").exists()
        with routed(_route(settings) if settings and is_needed else None):
            yield
    finally:
        _chosen.pop()


def _route(settings: WebSettings) -> Route:
    key = Path(settings.key)
    return Route(
        [Address(*endpoint_of(one)) for one in settings.nodes],
        Path(settings.authorities) if settings.authorities else None,
        key if key.exists() else None,
    )


def find_settings(data: Path) -> WebSettings | None:
    """Return the chosen settings, or those in `data`; None if there are none.

    Raises ConfigError, or DeploymentError if the processes in `data` do not belong together.
    """
    files = [_chosen[-1]] if _chosen[-1] else sorted(data.glob(f"web-*/{FILE}"))
    found = [load_settings(file) for file in files]
    if len({(one.database, one.server_key) for one in found}) > 1:
        raise DeploymentError(
            f"the web processes in {data} differ in `database` or `server_key`: {_NAME_SETTINGS}"
        )
    return found[0] if found else None


def server_key_file(root: Path) -> Path:
    """Return where the key is that all web processes of a cluster share."""
    return root / "web" / "server.key"


def existing_server_key(data: Path) -> ServerKey:
    """Return the key of the web processes. Raises DeploymentError if it is not here.

    A new one would give API keys that no process accepts.
    """
    file = find_installation(data).server_key
    if not file.exists():
        raise DeploymentError(
            f"there is no server key {file}: start the web process once, or run this command on "
            "its machine"
        )
    return read_server_key(file)


def find_installation(data: Path) -> Installation:
    """Return the files of existing web processes. Raises DeploymentError if there are none."""
    settings = find_settings(data)
    if settings is not None:
        key = Path(settings.server_key)
        return Installation(settings.database, key, Path(settings.state or key.parent))
    deployment = open_deployment(data)
    key = server_key_file(deployment.root)
    if not key.exists():
        start = "" if deployment.is_spread else ", or start one with `quorumbook up --web`"
        raise DeploymentError(
            f"there is no web process in {data}: run this command on its machine, and "
            f"{_NAME_SETTINGS}{start}"
        )
    return Installation(catalogue_address(data), key, key.parent)


def catalogue_address(data: Path, *, writes: bool = True) -> str:
    """Return the database with titles and rules.

    With `writes`, raises DeploymentError instead of naming a new file that no web process reads.
    """
    if _chosen[-1]:
        return load_settings(_chosen[-1]).database
    address = history_address(data)
    if is_known(address) or address != str(data / FOLDER / DATABASE_FILE):
        return address
    if settings := find_settings(data):
        return settings.database
    if writes and data.is_dir() and open_deployment(data).is_spread:
        raise DeploymentError(
            "titles and rules belong in the database of the web processes: name it in "
            f"{VARIABLE}, or run this command on a machine that knows it"
        )
    return address


def is_known(address: str) -> bool:
    """Return whether an address names a server, or a file that exists."""
    return address.startswith(POSTGRESQL) or Path(address).exists()
