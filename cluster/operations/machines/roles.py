"""What an operator knows of the keys on the servers.

DATA/roles.toml   their public parts, with their roles
"""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Annotated, Final

import tomlkit
from msgspec import Meta, Struct, to_builtins

from quorumbook.cluster.operations.deploy.programs import Key
from quorumbook.config.loading import convert, read

FILE: Final = "roles.toml"


class Grant(Struct, frozen=True, forbid_unknown_fields=True):
    """A key and the role that it needs."""

    role: Annotated[
        str, Meta(pattern="^(broker|creator|operator|reader|replica|resolver|stopper)$")
    ]
    public_key: Annotated[str, Meta(pattern="^[0-9a-fA-F]{64}$")]


class Roles(Struct):
    """The whole file, by the names of keys. Those from `create --url` of 0.8.0 have more fields."""

    keys: dict[str, Grant] = {}
    others: dict[str, str] = {}
    """The keys without a role, such as a wallet's address."""

    def public(self, name: str) -> str:
        """Return the public part of a key; "" if it is not known."""
        return (
            self.keys[name].public_key.lower() if name in self.keys else self.others.get(name, "")
        )


def roles_text(keys: Iterable[Key], publics: Mapping[str, str]) -> bytes:
    """Return the file for the keys of a plan."""
    roles = Roles()
    for key in keys:
        if key.role:
            roles.keys[key.name] = Grant(key.role, publics[key.name])
        else:
            roles.others[key.name] = publics[key.name]
    return f"# The public keys of the servers.\n{tomlkit.dumps(to_builtins(roles))}".encode()


def read_roles(root: Path) -> Roles:
    """Return the file's content. Raises ConfigError."""
    return convert(read(root / FILE), Roles, str(root / FILE))
