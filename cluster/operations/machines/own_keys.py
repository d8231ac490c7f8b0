"""The keys that a machine makes for itself, so that no other machine ever has them.

DATA/own-keys.json   which keys this machine needs; `create --own-keys` writes it
"""

import os
import re
from base64 import b64encode
from hashlib import pbkdf2_hmac, sha256
from hmac import digest
from pathlib import Path
from typing import Final, Literal

import msgspec
from nacl.signing import SigningKey

from quorumbook.client.history import location
from quorumbook.cluster.operations.machines.database_roles import role_name
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.secret_files import create, make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.signers.signatures import address
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.contracts.addresses import checksummed

FILE: Final = "own-keys.json"
SERVER_KEY: Final = "server"
DATABASE_LOGIN: Final = "web-database"
Kind = Literal["role", "wallet", "server", "password"]
_SCRAM_ROUNDS: Final = 4_096
"""PostgreSQL's default. The password has 256 random bits, so more would add nothing."""
_WEB_LOGIN: Final = re.compile(rf"(?<=://{role_name('web')})(:\w*)?@")


class OwnKey(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One key that a machine needs."""

    name: str
    kind: Kind
    file: str
    """From the machine's data folder."""
    public: str = ""
    """After a restore: the public part that the exchange knows."""
    made_on: str = ""
    """The host that makes it, if that is another one. All web machines have the same keys."""


class OwnKeys(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The content of the file."""

    host: str
    keys: list[OwnKey]


def new_secret() -> bytes:
    """Return a key that suits every kind."""
    return PrivateKey().secret


def public_part(kind: Kind, secret: bytes) -> str:
    """Return what others may know of a key."""
    if kind == "role":
        return bytes(SigningKey(secret).verify_key).hex()
    if kind == "wallet":
        return checksummed(address(PrivateKey(secret)))
    if kind == "password":
        return _scram_verifier(secret)
    return digest(secret, b"fingerprint", "sha256").hex()


def verifier_of(password: str) -> str:
    """Return what PostgreSQL stores for one of the launch's passwords, which are hexadecimal."""
    return _scram_verifier(bytes.fromhex(password))


def _scram_verifier(secret: bytes) -> str:
    """Return what PostgreSQL stores for a password (RFC 5802). Nobody can log in with it.

    The salt follows from the password, so that two machines can be compared.
    """
    salt = digest(secret, b"salt", "sha256")[:16]
    salted = pbkdf2_hmac("sha256", secret.hex().encode(), salt, _SCRAM_ROUNDS)
    stored = sha256(digest(salted, b"Client Key", "sha256")).digest()
    parts = (salt, stored, digest(salted, b"Server Key", "sha256"))
    return "SCRAM-SHA-256${}:{}${}:{}".format(
        _SCRAM_ROUNDS, *(b64encode(p).decode() for p in parts)
    )


def read_own_keys(data: Path) -> OwnKeys:
    """Return which keys a machine needs. Raises DeploymentError, OSError."""
    try:
        return msgspec.json.decode((data / FILE).read_bytes(), type=OwnKeys)
    except FileNotFoundError:
        raise DeploymentError(
            f"there is no {data / FILE}: this machine makes no keys, or is not installed yet. "
            "`quorumbook create --own-keys` writes that file"
        ) from None
    except msgspec.DecodeError as error:
        raise DeploymentError(f"{data / FILE} is damaged: {error}") from error


def make_own_keys(data: Path, wanted: OwnKeys, copies: Path) -> dict[str, str]:
    """Give a machine its keys, and `copies` a copy of each; return their public parts by name.

    A key that is in either place is used, and none is ever replaced. Raises DeploymentError before
    it writes anything, or OSError.
    """
    chosen: dict[str, bytes] = {}
    for key in wanted.keys:
        files = [data / one.file for one in wanted.keys if one.name == key.name]
        chosen[key.name] = _choose(key, [*files, copies / f"{key.name}.key"])
    make_folder(copies)
    for key in wanted.keys:
        # The copy comes first: no key is ever in use without one.
        for file in (copies / f"{key.name}.key", data / key.file):
            if not file.exists():
                make_folder(file.parent)
                create(file, f"{chosen[key.name].hex()}\n".encode())
        if not (data / key.file).resolve().is_relative_to(data.resolve()):
            _give_to_owner_of_folder(data / key.file)
    if DATABASE_LOGIN in chosen:
        write_password(data, chosen[DATABASE_LOGIN].hex())
    return {key.name: public_part(key.kind, chosen[key.name]) for key in wanted.keys}


def _choose(key: OwnKey, files: list[Path]) -> bytes:
    """Return the key that `files` have, or a new one. The last of them is the copy."""
    found = {file: bytes(read_key(file)) for file in files if file.exists()}
    if len(set(found.values())) > 1:
        raise DeploymentError(
            f"{' and '.join(map(str, found))} are different keys; nothing was changed. Name "
            "another folder with --copy, or move the wrong key away"
        )
    for file, secret in found.items():
        if key.public and public_part(key.kind, secret) != key.public:
            raise DeploymentError(
                f"{file} is not the key that the exchange knows as {key.name}; nothing was changed"
            )
        return secret
    if key.public or key.made_on:
        origin = "the lost machine" if key.public else key.made_on
        raise DeploymentError(
            f"there is no {files[-1]}; nothing was changed. Give --copy the folder that this "
            f"command has written on {origin}"
        )
    return new_secret()


def _give_to_owner_of_folder(file: Path) -> None:
    """Hand over a key outside the cluster's folder, where root's commands do not do that."""
    if os.geteuid() == 0 and file.lstat().st_nlink == 1:
        folder = file.parent.stat()
        os.chown(file, folder.st_uid, folder.st_gid, follow_symlinks=False)


def write_password(data: Path, password: str) -> None:
    """Put the password into each address that has the web's role."""
    saved = data.glob(f"{location.FOLDER}/{location.ADDRESS_FILE}")
    for file in (*data.glob("web-*/web.toml"), *saved):
        before = file.read_text()
        if (text := _WEB_LOGIN.sub(f":{password}@", before)) != before:
            replace(file, text.encode())
