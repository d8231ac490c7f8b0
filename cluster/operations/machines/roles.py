"""What the operator knows of the keys on other machines, for `quorumbook keys grant-all`.

DATA/roles.toml   public keys with their roles, and the keys that machines have yet to report
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Final, Literal

import tomlkit
from msgspec import Meta, Struct, to_builtins

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.loading import convert, read

FILE: Final = "roles.toml"
RoleName = Literal["broker", "creator", "operator", "reader", "replica", "resolver", "stopper"]


class Grant(Struct, frozen=True, forbid_unknown_fields=True):
    """A key and the role that it needs."""

    role: RoleName
    public_key: Annotated[str, Meta(pattern="^[0-9a-fA-F]{64}$")]


class Roles(Struct, forbid_unknown_fields=True):
    """The whole file. All tables are by the names of keys."""

    keys: dict[str, Grant] = {}
    own_keys: bool = False
    """Each machine makes its keys, and the operator never has them."""
    signed_commands: bool = False
    """`protect` also requires signed commands."""
    others: dict[str, str] = {}
    """With `own_keys`: the public parts of keys without a role, such as a wallet's address."""
    awaited: dict[str, dict[str, RoleName | Literal[""]]] = {}
    """By host: the keys that it has yet to report, with their roles."""
    play: str = ""
    """The name of the play money that `keys grant-all` gives the exchange."""

    def public(self, name: str) -> str:
        """Return the public part of a key; "" if it is not known."""
        return (
            self.keys[name].public_key.lower() if name in self.keys else self.others.get(name, "")
        )


def write_roles(root: Path, roles: Roles) -> None:
    """Write or replace the file."""
    head = "# The keys of other machines. `quorumbook keys grant-all` gives them these roles."
    document = {name: value for name, value in to_builtins(roles).items() if value}
    if awaited := {host: names for host, names in document.pop("awaited", {}).items() if names}:
        document["awaited"] = awaited
    replace(root / FILE, f"{head}\n{tomlkit.dumps(document)}".encode())


def write_grants(root: Path, grants: Mapping[str, Grant]) -> None:
    """Write the file of an exchange whose keys are all known."""
    write_roles(root, Roles(dict(grants)))


def read_roles(root: Path) -> Roles:
    """Return the file's content. Raises DeploymentError, ConfigError."""
    file = root / FILE
    if not file.exists():
        raise DeploymentError(
            f"there is no {file}; `quorumbook create --url` writes it on the operator's machine"
        )
    return convert(read(file), Roles, str(file))


def wants_signed_commands(root: Path) -> bool:
    """Return whether an exchange was created for signed commands. Raises ConfigError."""
    return (root / FILE).exists() and read_roles(root).signed_commands


def read_grants(root: Path) -> dict[str, Grant]:
    """Return the keys by name. Raises DeploymentError, ConfigError."""
    return read_roles(root).keys
