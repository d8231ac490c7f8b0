"""What a restore on one machine needs beside the log: the public file, and the safe's settings."""

import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from msgspec import structs

from quorumbook.client.history.location import DATABASE_FILE, FOLDER, history_address
from quorumbook.cluster.operations.deploy.history import history_trouble
from quorumbook.cluster.operations.deploy.saved_file import FILES, UNFINISHED, read_saved, save
from quorumbook.cluster.operations.deploy.web import read_generated
from quorumbook.cluster.operations.launch.safes import files_in, write_files
from quorumbook.cluster.operations.machines import roles
from quorumbook.cluster.operations.machines.own_keys import SERVER_KEY, public_part
from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    ExchangeFile,
    mistakes_error,
)
from quorumbook.cluster.runtime.local.addresses import in_use
from quorumbook.cluster.runtime.local.deployment import (
    LOCAL_HOST,
    PORTS_PER_NODE,
    Plan,
    holds_cluster,
    node_folders,
    read_key,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.local.settings_files import (
    merged,
    read_values,
    write_settings,
    write_values,
)
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.description import newest_description
from quorumbook.cluster.services.backups.files import is_address
from quorumbook.cluster.services.backups.store import Store, open_files
from quorumbook.cluster.services.markets.programs import RECORD
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config import ConfigError, Endpoint, load_node
from quorumbook.config.text_files import read_text
from quorumbook.node.audit.archive import is_running

_RESTORED: Final = "restored"
"""The backups of a restored exchange go below this folder of the old ones."""
_OF_THE_NEW_NODES: Final = ("number", "data", "profile", "tls", "members", "joins")
_TAKEN: Final = (
    "chain",
    "settler-*",
    "web-1/site",
    "history/address",
    "web/permissions.db*",  # It lists the API keys that were revoked after the last backup.
    RECORD,
    "accepted-markets",
    webhook_settings.KEY,
    webhook_settings.SETTINGS,  # It has the addresses that came from variables.
    f"{webhook_settings.FOLDER}/queues.db*",
)
_OF_THE_OLD_FOLDER: Final = ("nodes", "status", "authorities")
_SERVER_KEY_FILE: Final = "web/server.key"


def require_one_machine(safe: Path, file: Path | None) -> None:
    """Raise DeploymentError unless an exchange from `create --url` can go on as one of `up`."""
    if not _had_servers(safe):
        return
    if any(grant.role == "replica" for grant in roles.read_roles(safe).keys.values()):
        raise DeploymentError(
            f"{safe} is from `create --url` and has a vault, whose signers must not share one "
            "machine. The changelog says how to restore it"
        )
    if file is None:
        raise DeploymentError(
            f"{safe} is from `create --url`, and its settings were on the servers. Write them "
            f"into an {FILE}, and give that as FILE"
        )


def _had_servers(safe: Path) -> bool:
    return (safe / roles.FILE).exists()


def file_in(safe: Path) -> ExchangeFile | None:
    """Return the public file of the exchange in the copy of a folder, if `up` has run it."""
    is_described = (holds_cluster(safe) or (safe / FILE).exists()) and not _had_servers(safe)
    return read_saved(safe) if is_described else None


def loss_of_api_keys(safe: Path, *, had_web: bool) -> str:
    """Return why no API key would work after the restore, with the repair; "" if they will.

    `had_web` is what the backups say. The safe may be older than the first web process.
    """
    file, origin = safe / _SERVER_KEY_FILE, "the old folder's web/server.key"
    is_usable = file.exists() or not (had_web or (safe / "web-1").exists())
    if _had_servers(safe):  # With `create --own-keys`, only the web machines had it.
        origin = "the server.key from a web machine's folder `keys`"
        known = roles.read_roles(safe).public(SERVER_KEY)
        is_usable = file.exists() and known in {"", public_part("server", bytes(read_key(file)))}
    if is_usable:
        return ""
    return (
        f"{file} is {'not the key of this exchange' if file.exists() else 'missing'}, so ALL API "
        f"KEYS WOULD END. To keep them, copy {origin} there, and repeat this command"
    )


def require_new_store(file: Path, backups: str, store: str) -> None:
    """Raise DeploymentError if a file would send new backups to those that are being restored."""
    new, old = (
        place.rstrip("/") if is_address(place) else Path(place).resolve()
        for place in (backups, store)
    )
    if backups and new == old:
        reason = f'a restored exchange needs a new place, such as "{backups}-2"'
        raise mistakes_error(read_text(file), str(file), [("backups", reason)])


def store_in(safe: Path) -> str:
    """Return where the exchange in the copy of a folder keeps its backups."""
    store = read_saved(safe).backups if holds_cluster(safe) or (safe / FILE).exists() else ""
    if not store:
        raise DeploymentError(f"{safe} names no backups: give --from their folder or address")
    first = _first_store(store)
    places = (
        f"{first}/{'/'.join(file.name.split('/')[:2])}"
        for file in open_files(first).scan(_RESTORED)
    )
    if (later := max(places, default="")) > store:
        raise DeploymentError(
            f"the exchange was restored since {safe} was copied. Give --from its newest backups, "
            f"such as {later}"
        )
    return store


def _first_store(store: str) -> str:
    return re.sub(rf"/{_RESTORED}/[^/]*$", "", store)


def require_unused(safe: Path, plan: Plan) -> None:
    """Raise DeploymentError if the exchange of a copy still has its ports, or its database."""
    for number in range(1, plan.nodes + 1):
        if taken := in_use(Endpoint(LOCAL_HOST, plan.base_port + PORTS_PER_NODE * number)):
            raise DeploymentError(f"node {number} could not start: {taken}. Stop the old exchange")
    if history_address(safe) == str(safe / FOLDER / DATABASE_FILE):
        return  # The new exchange gets a database of its own.
    if holds_cluster(safe) or (safe / FILE).exists():
        first_port = read_saved(safe).base_port + PORTS_PER_NODE
        if taken := in_use(Endpoint(LOCAL_HOST, first_port)):
            raise DeploymentError(f"the old exchange may still use its database: {taken}. Stop it")
    if not history_trouble(safe):
        raise DeploymentError(
            "a recorder still writes to the exchange's database, which a restore would rewind. "
            "Stop the old exchange, and try again in a minute"
        )


def is_resumed(root: Path, wish: str) -> bool:
    """Return whether a restore into a folder was interrupted. Refuse to go on with another one."""
    if not (root / UNFINISHED).exists():
        return False
    if (root / FILE).exists():
        raise DeploymentError(f"{root} was restored before: `quorumbook up` starts it")
    if (root / UNFINISHED).read_text() != wish:
        raise DeploymentError(
            f"{root} has a part of another restore: name a new folder with --data"
        )
    return True


def require_stopped(safe: Path) -> None:
    """Raise DeploymentError if a folder is that of an exchange that still runs."""
    if any(map(is_running, node_folders(safe))) or any(found(safe, ["*"]).values()):
        raise DeploymentError(f"the old exchange still runs: quorumbook down --data {safe}")


def lost_file(store: Store, safe: Path, scratch: Path) -> Path:
    """Write the newest public file into `scratch`, with a new place for backups; return it."""
    if files := newest_description(store):
        write_files(scratch, files)
    else:  # Those of 0.8.0 have none.
        write_files(scratch, files_in(safe, f"{FILES}/*"))
        save(scratch, read_saved(safe))
    file = read_saved(scratch)
    first = _first_store(file.backups)
    place = f"{first}/{_RESTORED}/{time.strftime('%Y%m%d-%H%M%S', time.gmtime())}"
    save(scratch, structs.replace(file, backups=place if first else ""))
    return scratch / FILE


def take_settings(safe: Path, root: Path, warn: Callable[[str], None]) -> None:
    """Copy what no backup has: settlers, chain, webhooks, the database's address, own settings."""
    if _had_servers(safe):  # Its settings and its database's address name lost machines.
        warn(
            "the programs get new keys. Revoke the lost servers' ones: see `quorumbook keys roles`"
        )
        return
    for old in (old for pattern in _TAKEN for old in safe.glob(pattern)):
        new = root / old.relative_to(safe)
        make_folder(new.parent)
        if old.is_dir():
            shutil.rmtree(new, ignore_errors=True)  # It has only the keys yet.
            shutil.copytree(old, new, symlinks=True)
        else:
            shutil.copy(old, new)
    for old, new in zip(node_folders(safe), node_folders(root), strict=False):
        try:
            load_node(old / "node.toml")
        except ConfigError as error:  # It may be the very damage that the restore repairs.
            warn(f"{error}. So {new} lacks what was set by hand in that file")
            continue
        values = read_values(old / "node.toml").items()
        own = {name: value for name, value in values if name not in _OF_THE_NEW_NODES}
        write_settings(new / "node.toml", {}, own)
    web, generated = read_values(safe / "web-1/web.toml"), read_generated(safe)
    stale = (*_OF_THE_OLD_FOLDER, *["database"] * ("://" not in web.get("database", "")))
    if by_hand := merged({}, generated, web):
        own = {name: value for name, value in by_hand.items() if name not in stale}
        write_values(root / "web-1/web.toml", own)
