"""The key that signs backups and may encrypt them. It is never in the store.

DATA/backup.key   one line: what the key does, a colon, and the secret in hex
"""

import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import key_files

CHANGED_MARK: Final = "backup-key-changed"
"""An empty file in an operator's folder, from a change of the key until the next `safe write`."""
FILE: Final = "backup.key"
VARIABLE: Final = "QUORUMBOOK_BACKUP_KEY"
"""Has the line of a key, for a program that sees no cluster's folder."""
_SIZE: Final = 32
_LINE: Final = re.compile(r"(sign|sign-and-encrypt):([0-9a-f]{64})|read:([0-9a-f]{128})")


@dataclass(frozen=True, slots=True)
class BackupKey:
    """A whole key, or the part of one that only reads."""

    public: bytes
    """Verifies signatures."""
    cipher: bytes = field(default=b"", repr=False)
    """Encrypts and decrypts. Empty if only the public key is known."""
    secret: bytes = field(default=b"", repr=False)
    """All else is derived from it. Empty in a key that only reads."""
    encrypts: bool = False
    """Whether new files are encrypted. Reading does not depend on it."""

    @classmethod
    def of_secret(cls, secret: bytes, *, encrypts: bool) -> BackupKey:
        """Return the whole key."""
        public = bytes(_signing_key(secret).verify_key)
        return cls(public, _derived(secret, "encryption"), secret, encrypts)

    @classmethod
    def new(cls, *, encrypts: bool = False) -> BackupKey:
        """Return a random key."""
        return cls.of_secret(os.urandom(_SIZE), encrypts=encrypts)

    @property
    def name(self) -> str:
        """Return what messages call it."""
        return name_of(self.public)

    @property
    def line(self) -> str:
        """Return its text, which is secret."""
        if not self.secret:
            return f"read:{self.public.hex()}{self.cipher.hex()}"
        return f"{'sign-and-encrypt' if self.encrypts else 'sign'}:{self.secret.hex()}"

    def for_reading(self) -> BackupKey:
        """Return the part that verifies and decrypts, and cannot sign."""
        return BackupKey(self.public, self.cipher)

    def sign(self, message: bytes) -> bytes:
        """Return an Ed25519 signature. Raises DeploymentError if this key only reads."""
        if not self.secret:
            raise DeploymentError(f"this copy of the backup key {self.name} only reads")
        return _signing_key(self.secret).sign(message).signature


def name_of(public: bytes) -> str:
    """Return the start of a public key."""
    return public[:8].hex()


def parse_key(text: str, origin: object) -> BackupKey:
    """Return the key in a line. Raises DeploymentError, which names only `origin`."""
    found = _LINE.fullmatch(text.strip().lower())
    if found is None:
        raise DeploymentError(
            f"{origin} has no backup key: that is one line, as `quorumbook backup key` writes it"
        )
    if found[3]:
        both = bytes.fromhex(found[3])
        return BackupKey(both[:_SIZE], both[_SIZE:])
    return BackupKey.of_secret(bytes.fromhex(found[2]), encrypts=found[1] != "sign")


def read_key(file: Path) -> BackupKey:
    """Return the key in a file. Raises DeploymentError, OSError."""
    try:
        return parse_key(key_files.read_secret(file, "warn"), file)
    except key_files.KeyReadError as error:
        raise DeploymentError(str(error)) from None


def key_in(folder: Path) -> BackupKey | None:
    """Return the key of a cluster's folder, if it has one. One that cannot be read is an error."""
    return read_key(folder / FILE) if os.path.lexists(folder / FILE) else None


def write_key(file: Path, key: BackupKey) -> None:
    """Write or replace a key's file."""
    replace(file, f"{key.line}\n".encode())


def _signing_key(secret: bytes) -> SigningKey:
    return SigningKey(_derived(secret, "signatures"))


def _derived(secret: bytes, purpose: str) -> bytes:
    return blake3(secret, derive_key_context=f"quorumbook backups 1 {purpose}").digest()
