"""The keys of a lost exchange, for the one that is restored from its backups."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from quorumbook.cluster.operations.deploy.programs import PROGRAMS
from quorumbook.cluster.operations.machines.own_keys import SERVER_KEY
from quorumbook.cluster.operations.machines.roles import Roles, read_roles
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.backup_key import FILE, BackupKey, key_in
from quorumbook.node.confirmation import replica_keys


@dataclass(frozen=True, slots=True)
class KeptKeys:
    """By default there are none."""

    secrets: Mapping[str, bytes] = field(default_factory=dict)
    """By their names. The restored log has their roles, and API secrets follow from one."""
    roles: Roles = field(default_factory=Roles)
    """Their public parts. With `own_keys`, the machines' administrators have the keys."""
    backup_key: BackupKey | None = None
    replicas: bytes = b""
    """The safe's list of replica keys, if commands are signed."""


def read_kept_keys(folder: Path) -> KeptKeys:
    """Return the keys in a complete copy of what `create` wrote. Raises DeploymentError, OSError.

    They are found by their public keys, because the new machines may have other names.
    """
    roles = read_roles(folder)
    found = {}
    for file in folder.glob("machines/*/data/*/*.key"):
        with suppress(DeploymentError):  # cluster.key is of another kind.
            key = read_key(file)
            found[bytes(key.verify_key).hex()] = bytes(key)
    secrets = {name: found[one] for name in roles.keys if (one := roles.public(name)) in found}
    if (missing := [name for name in roles.keys if name not in secrets]) and not roles.own_keys:
        raise DeploymentError(
            f"{folder}/machines lacks these keys: {', '.join(missing)}. Use a complete copy. To "
            f"get new keys instead, delete their tables from {folder}/roles.toml"
        )
    backup_key = key_in(folder)
    if backup_key is not None and not backup_key.secret:
        raise DeploymentError(f"{folder / FILE} only reads: use the whole key, or move it away")
    if not roles.own_keys:
        secrets[SERVER_KEY] = bytes(read_key(folder / "web" / "server.key"))
    for name in ("data/settler-*/gas.key", *(one.wallet for one in PROGRAMS if one.wallet)):
        for file in folder.glob(f"machines/*/{name}"):
            secrets[wallet_name(file)] = bytes(read_key(file))
    file = folder / replica_keys.FILE
    return KeptKeys(secrets, roles, backup_key, file.read_bytes() if file.exists() else b"")


def wallet_name(file: Path) -> str:
    """Return the name of a key that holds money or gas, after its program's folder."""
    return f"{file.parent.name}-wallet"
