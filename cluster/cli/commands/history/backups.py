"""Finds the backups from which `history rebuild` fills a gap, and the key that verifies them."""

import os
from pathlib import Path
from typing import Final

from quorumbook.client.history import location
from quorumbook.cluster.cli.commands.options.backup_options import KeyChoice, warn
from quorumbook.cluster.operations.deploy.saved_file import read_saved
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, decode
from quorumbook.cluster.operations.launch.safes import AGREEMENT
from quorumbook.cluster.operations.launch.settings import replicas_of
from quorumbook.cluster.runtime.local.deployment import holds_cluster, open_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog
from quorumbook.cluster.services.backups.statements import statement_files
from quorumbook.cluster.services.backups.store import Store, open_files
from quorumbook.cluster.services.backups.trust import open_for_reading
from quorumbook.node.confirmation.replica_keys import decode_replica_keys
from quorumbook.node.confirmation.restores import restore_in

_NAME_KEYS: Final = "give --replicas an operator's newest replicas.txt"
_STORE: Final = "QUORUMBOOK_BACKUPS"


def recorders_database(data: Path) -> str:
    """Return the database's address. A server's other commands may have another role there."""
    given = _of_unit(data, "recorder.env") | dict(os.environ)
    return given.get(location.VARIABLE) or location.history_address(data)


def open_backups(address: str, choice: KeyChoice) -> Store:
    """Return the named backups, or else this exchange's. Raises DeploymentError, OSError."""
    of_unit = _of_unit(choice.data, "backup.env")
    variables = of_unit | dict(os.environ)
    address = address or variables.get(_STORE, "")
    if not address and holds_cluster(choice.data):
        address = read_saved(choice.data).backups
    if not address:
        raise DeploymentError(
            "no backups are known here: run this as root on the recorder's server, or name their "
            "folder, s3://BUCKET/PREFIX, or the folders of `history archive`"
        )
    key: backup_key.BackupKey | None
    if backup_key.VARIABLE in of_unit and choice.file is None:
        # Root's file counts over the data folder, to which programs can write.
        key = backup_key.parse_key(variables[backup_key.VARIABLE], backup_key.VARIABLE)
    else:
        key = choice.key()
    files = open_files(address, variables)
    return open_for_reading(files, key, warn, unverified=choice.unverified, restores=True)[0]


def confirmed_log(store: Store, replicas: Path | None, choice: KeyChoice) -> ConfirmedLog | None:
    """Return the check by the replica keys in a file, or else by those that this server knows."""
    machine = _server_of(data := choice.data)
    if replicas is not None:
        content = replicas.read_bytes()
    elif machine and (file := machine.settings / AGREEMENT).exists():
        content = replicas_of(decode(file.read_bytes(), Agreement, file))
        warn(f"the replica keys in {file} count. If a node was replaced since, {_NAME_KEYS}")
    elif holds_cluster(data) and not open_deployment(data).is_spread:
        return None  # One machine has all keys anyway.
    elif statement_files(store) and not choice.unverified:
        raise DeploymentError(f"one node alone could have forged these backups: {_NAME_KEYS}")
    else:
        warn("no replica keys confirm these backups, so whoever has the backup key is believed")
        return None
    try:
        return ConfirmedLog(store, decode_replica_keys(content), warn, restore_in(content))
    except ValueError as error:
        raise DeploymentError(f"{replicas} has no replica keys: {error}") from error


def _server_of(data: Path) -> Machine | None:
    data = data.absolute()
    return next((one for one in map(Machine, data.parents) if one.data == data), None)


def _of_unit(data: Path, name: str) -> dict[str, str]:
    """Return a unit's variables, if this is a server's data folder and they may be read."""
    machine = _server_of(data)
    is_readable = machine is not None and os.access(machine.settings / name, os.R_OK)
    return machine.variables(name) if machine and is_readable else {}
