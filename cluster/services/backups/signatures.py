"""The signatures of a store's files.

Each covers a file's content, its name, and the store's scope. So a genuine file counts only in its
own place: not under another index or time, and not in the store of a restored cluster, which has
the same key and genesis and another log.
"""

from typing import Final

import msgspec
from blake3 import blake3
from nacl.exceptions import CryptoError
from nacl.signing import VerifyKey

from quorumbook.cluster.services.backups.backup_key import BackupKey

SIGNATURE_SIZE: Final = 64


class Signed(msgspec.Struct, frozen=True):
    """The signature of a store's identity or of a manifest, with all that is needed to check it."""

    key: bytes
    """Whose signature it claims to be. Only a key from outside the store can confirm that."""
    scope: str
    name: str
    signature: bytes

    @classmethod
    def of(cls, key: BackupKey, scope: str, name: str, content: bytes) -> Signed:
        """Sign a file."""
        return cls(key.public, scope, name, sign(key, scope, name, content))

    def is_of(self, key: BackupKey, content: bytes) -> bool:
        """Return whether a key has signed this content, for this scope and name."""
        return is_signed(key, self.scope, self.name, content, self.signature)


def sign(key: BackupKey, scope: str, name: str, content: bytes) -> bytes:
    """Return the signature of a file."""
    return key.sign(_message(scope, name, content))


def is_signed(key: BackupKey, scope: str, name: str, content: bytes, signature: bytes) -> bool:
    """Return whether `sign` has returned a signature for the same arguments."""
    try:
        VerifyKey(key.public).verify(_message(scope, name, content), signature)
    except CryptoError:
        return False
    return True


def _message(scope: str, name: str, content: bytes) -> bytes:
    return msgspec.msgpack.encode(
        ("quorumbook backup file 1", scope, name, blake3(content).digest())
    )
