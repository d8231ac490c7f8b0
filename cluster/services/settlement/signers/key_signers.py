"""Signers whose key lies on this machine, or behind a socket of it."""

import json
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.runtime.chain.typed_data import batch_digest, domain_separator
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.runtime.local import secret_files
from quorumbook.cluster.services.settlement.signers.recovery_words import (
    key_of_words,
    looks_like_words,
)
from quorumbook.cluster.services.settlement.signers.remote_signer import RemoteSigner
from quorumbook.cluster.services.settlement.signers.signatures import address, sign
from quorumbook.cluster.services.settlement.signers.signers import Signer, SignerError, Vault
from quorumbook.config import key_files
from quorumbook.config.secp256k1 import PrivateKey

_KEYSTORE_VERSIONS: Final = (3, 4)
"""Wallets write version 3. Version 4 is for keys of validators, which can sign too."""


class KeySigner:
    """Signs with a key in this process's memory."""

    def __init__(self, key: bytes) -> None:
        """Use a private key of 32 bytes."""
        self._key: Final = PrivateKey(key)
        self.address = address(self._key)

    async def sign(self, vault: Vault, header: Header, payload: bytes) -> bytes:
        """Return the 65 bytes of a signature."""
        domain = domain_separator(vault.chain_id, vault.address)
        return sign(self._key, batch_digest(domain, header, payload))


async def open_signer(where: str) -> Signer:
    """Return the signer at `file:PATH`, `keystore:PATH?password=FILE` or `unix:PATH`.

    Raises SignerError, which never contains anything from a file.
    """
    if where.startswith("unix:"):
        return await RemoteSigner.connect(Path(where.removeprefix("unix:")))
    return KeySigner(private_key(where))


def private_key(where: str) -> bytes:
    """Return the key at `file:PATH` or `keystore:PATH?password=FILE`. Raises SignerError."""
    kind, _, rest = where.partition(":")
    if kind == "file":
        return read_key(Path(rest))
    if kind == "keystore":
        path, _, password = rest.partition("?password=")
        if not password:
            raise SignerError(
                "a keystore needs a file with its password: keystore:PATH?password=FILE"
            )
        return read_keystore(Path(path), Path(password))
    raise SignerError("a key is at file:PATH or keystore:PATH?password=FILE")


def make_key(file: Path) -> bytes:
    """Write a new private key to a new file that only its owner may read, and return it."""
    key = PrivateKey().secret
    secret_files.create(file, key.hex().encode() + b"\n")
    return key


def read_key(file: Path) -> bytes:
    """Return the private key in a file that only its owner may read.

    The file has 64 hexadecimal digits, or recovery words.
    """
    text = _read_secret(file).strip()
    key = key_files.parse_key(text)
    if key is None and looks_like_words(text):
        try:
            return key_of_words(text)
        except SignerError as error:
            raise SignerError(f"{file} is not a key: {error}") from None
    if key is None:
        found = (
            "it is empty" if not text else "it must hold 64 hexadecimal digits, or recovery words"
        )
        raise SignerError(f"{file} is not a key: {found}")
    return _checked(key, file)


def read_keystore(file: Path, password: Path) -> bytes:
    """Return the private key in a JSON keystore, as geth and others write it."""
    from eth_keyfile.exceptions import EthKeyfileValueError
    from eth_keyfile.keyfile import decode_keyfile_json  # takes longer than all else together

    secret, store = _read_secret(password).rstrip("\n"), _parsed(file)
    try:
        key: bytes = decode_keyfile_json(store, secret.encode())
    except EthKeyfileValueError as error:
        raise SignerError(f"{file} cannot be opened: {password} is not its password") from error
    except (ValueError, LookupError, TypeError, AttributeError) as error:
        raise SignerError(f"{file} is not a keystore: a field is missing or wrong") from error
    return _checked(
        key.rjust(key_files.KEY_SIZE, b"\0"), file
    )  # Some programs leave out leading zeros.


def _parsed(file: Path) -> dict[str, Any]:
    """Return the contents of a keystore of a supported version."""
    text = _read_secret(file)
    if not text.strip():
        raise SignerError(f"{file} is not a keystore: it is empty")
    try:
        store = json.loads(text)
    except ValueError as error:
        raise SignerError(f"{file} is not a keystore: it is not JSON") from error
    if not isinstance(store, dict):
        raise SignerError(f"{file} is not a keystore: it must be one JSON object")
    version = next((value for name, value in store.items() if name.lower() == "version"), None)
    if version not in _KEYSTORE_VERSIONS:
        raise SignerError(
            f"{file} is a keystore of version {json.dumps(version)[:20]}, and only version 3 can "
            "be read: export the key again with a newer wallet"
        )
    return store


def _checked(key: bytes, file: Path) -> bytes:
    try:
        PrivateKey(key)
    except ValueError as error:
        raise SignerError(f"{file} is not a key: no key can have this value") from error
    return key


def _read_secret(file: Path) -> str:
    try:
        return key_files.read_secret(file, "refuse")
    except key_files.KeyReadError as error:
        raise SignerError(str(error)) from error
    except OSError as error:
        raise SignerError(f"{file} cannot be read: {error.strerror}") from error
