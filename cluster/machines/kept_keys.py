"""The keys of a lost exchange, for the one that is restored from its backups."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from nacl.signing import SigningKey

from quorumbook.cluster.backups.backup_key import FILE, BackupKey, key_in
from quorumbook.cluster.deploy.programs import PROGRAMS
from quorumbook.cluster.local.deployment import read_key
from quorumbook.cluster.machines.roles import read_grants
from quorumbook.cluster.output.failure import DeploymentError


@dataclass(frozen=True, slots=True)
class KeptKeys:
    """By default there are none."""

    by_name: Mapping[str, SigningKey] = field(default_factory=dict)
    """By their names in roles.toml. The restored log has their roles."""
    server_key: str = ""
    """API secrets are derived from it."""
    gas_keys: Mapping[str, bytes] = field(default_factory=dict)
    """By the name of their program's folder. The maker's wallet is here, too."""
    backup_key: BackupKey | None = None


def read_kept_keys(folder: Path) -> KeptKeys:
    """Return the keys in a complete copy of what `create` wrote. Raises DeploymentError, OSError.

    They are found by their public keys, because the new machines may have other names.
    """
    grants = read_grants(folder)
    found = {}
    for file in folder.glob("machines/*/data/*/*.key"):
        with suppress(DeploymentError):  # cluster.key is of another kind.
            key = read_key(file)
            found[bytes(key.verify_key).hex()] = key
    if missing := [name for name, one in grants.items() if one.public_key.lower() not in found]:
        raise DeploymentError(
            f"{folder}/machines lacks these keys: {', '.join(missing)}. Use a complete copy. To "
            f"get new keys instead, delete their tables from {folder}/roles.toml"
        )
    backup_key = key_in(folder)
    if backup_key is not None and not backup_key.secret:
        raise DeploymentError(f"{folder / FILE} only reads: use the whole key, or move it away")
    names = ("data/settler-*/gas.key", *(one.wallet for one in PROGRAMS if one.wallet))
    wallets = [file for name in names for file in folder.glob(f"machines/*/{name}")]
    return KeptKeys(
        {name: found[one.public_key.lower()] for name, one in grants.items()},
        (folder / "web" / "server.key").read_text(),
        {file.parent.name: bytes(read_key(file)) for file in wallets},
        backup_key,
    )
