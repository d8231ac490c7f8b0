"""The file that says which store this is, of which cluster, and which key signs its files."""

from typing import Final

import msgspec

from quorumbook.cluster.services.backups.backup_key import FILE, BackupKey, name_of
from quorumbook.cluster.services.backups.files import (
    DamagedFileError,
    Files,
    ForgedFileError,
    MissingFileError,
    StoreError,
)
from quorumbook.cluster.services.backups.signatures import Signed

IDENTITY: Final = "store.json"
_UNSIGNED_FORMAT: Final = 1
_SIGNED_FORMAT: Final = 2
"""Versions that cannot sign refuse it, and so add no files that would look forged."""


class Identity(msgspec.Struct, frozen=True, omit_defaults=True):
    """Which store this is, and of which cluster."""

    format: int
    id: str
    genesis: bytes
    signed: Signed | None = None


def new_identity(store_id: str, genesis: bytes, key: BackupKey | None, scope: str) -> Identity:
    """Return an identity, which is signed if there is a key."""
    if key is None:
        return Identity(_UNSIGNED_FORMAT, store_id, genesis)
    signed = Signed.of(key, scope, IDENTITY, _content(store_id, genesis))
    return Identity(_SIGNED_FORMAT, store_id, genesis, signed)


def claimed_identity(files: Files) -> Identity | None:
    """Return what the file says, without checking who wrote it; None if there is none."""
    try:
        found = msgspec.json.decode(files.read(IDENTITY), type=Identity)
    except MissingFileError:
        return None
    except msgspec.DecodeError as error:
        raise DamagedFileError(f"{files.address}/{IDENTITY} is damaged") from error
    if found.format not in {_UNSIGNED_FORMAT, _SIGNED_FORMAT}:
        raise StoreError(f"a newer version of Quorumbook wrote {files.address}: install that")
    return found


def require_key(found: Identity, key: BackupKey | None, address: str) -> None:
    """Raise StoreError unless `key` has signed an identity, or there is neither of the two."""
    signed = found.signed
    if key is None:
        if signed is not None:
            raise StoreError(
                f"{address} is signed with the backup key {name_of(signed.key)}: copy that {FILE} "
                "into the cluster's folder on this machine"
            )
    elif signed is None or signed.key != key.public:
        state = f"is signed with the key {name_of(signed.key)}" if signed else "is not signed"
        raise StoreError(
            f"{address} {state}, so the backup key {key.name} needs a new folder or prefix"
        )
    elif signed.name != IDENTITY or not signed.is_of(key, _content(found.id, found.genesis)):
        raise ForgedFileError(f"{address}/{IDENTITY}", key.name)


def _content(store_id: str, genesis: bytes) -> bytes:
    return msgspec.msgpack.encode((store_id, genesis))
