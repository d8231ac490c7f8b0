"""Decides for each key of a new exchange whether `create` writes it, or its machine makes it."""

from collections import defaultdict
from typing import Final

import msgspec

from quorumbook.cluster.operations.machines.kept_keys import KeptKeys
from quorumbook.cluster.operations.machines.own_keys import Kind, OwnKey, new_secret, public_part
from quorumbook.cluster.operations.machines.roles import Grant, RoleName, Roles


class KeyPlaces:
    """Collects roles.toml, and what each machine must make."""

    def __init__(self, kept: KeptKeys, *, own_keys: bool) -> None:
        """Keys that are in `kept` are used in place of new ones."""
        self.roles: Final = Roles(own_keys=own_keys or kept.roles.own_keys)
        self.wanted: Final[dict[str, list[OwnKey]]] = defaultdict(list)
        """By host."""
        self._kept = kept
        self._secrets = dict(kept.secrets)
        self._first_host: dict[str, str] = {}

    def place(self, host: str, file: str, name: str, kind: Kind, role: str = "") -> bytes | None:
        """Return the key to write into `file`; None if the machine makes it, or has a copy."""
        if not self.roles.own_keys and name not in self._secrets:
            self._secrets[name] = new_secret()
        secret = self._secrets.get(name)
        public = public_part(kind, secret) if secret else self._kept.roles.public(name)
        if not secret:
            first = self._first_host.setdefault(name, host)
            self.wanted[host].append(OwnKey(name, kind, file, public, first * (first != host)))
        if not public:
            awaited = self.roles.awaited.setdefault(host, {})
            awaited[name] = msgspec.convert(role, RoleName) if role else ""
        elif role:
            self.roles.keys[name] = Grant(msgspec.convert(role, RoleName), public)
        elif self.roles.own_keys:
            self.roles.others[name] = public
        return secret

    def address(self, wallet: str) -> str:
        """Return the address of a wallet that was placed; "" if only its machine will know it."""
        secret = self._secrets.get(wallet)
        return public_part("wallet", secret) if secret else self.roles.public(wallet)
