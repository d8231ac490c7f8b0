"""The roles that the keys on other machines need, for `quorumbook keys grant-all`.

DATA/roles.toml   a table for each key, with its role and its public key
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct

from quorumbook.cluster.local.secret_files import create
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.config.loading import convert, read

FILE: Final = "roles.toml"
RoleName = Literal["broker", "creator", "reader", "replica", "resolver", "stopper"]


class Grant(Struct, frozen=True, forbid_unknown_fields=True):
    """A key and the role that it needs."""

    role: RoleName
    public_key: Annotated[str, Meta(pattern="^[0-9a-fA-F]{64}$")]


class _Grants(Struct, frozen=True, forbid_unknown_fields=True):
    keys: dict[str, Grant]


def write_grants(root: Path, grants: Mapping[str, Grant]) -> None:
    """Write the file of a new exchange."""
    lines = ["# The keys of other machines. `quorumbook keys grant-all` gives them these roles."]
    for name, grant in grants.items():
        lines += ["", f"[keys.{name}]", f'role = "{grant.role}"']
        lines += [f'public_key = "{grant.public_key}"']
    create(root / FILE, "\n".join([*lines, ""]).encode())


def read_grants(root: Path) -> dict[str, Grant]:
    """Return the keys by name. Raises DeploymentError, ConfigError."""
    file = root / FILE
    if not file.exists():
        raise DeploymentError(
            f"there is no {file}; `quorumbook create --url` writes it on the operator's machine"
        )
    return convert(read(file), _Grants, str(file)).keys
