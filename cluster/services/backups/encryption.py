"""Encrypts the files of a store with libsodium's secretstream (XChaCha20-Poly1305).

A file has a fixed text, the stream's header, and messages of 1 MiB. The last one is shorter, and
marked. Files without that text are read as they are: signatures decide which files count.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import chain
from typing import Final

from nacl import bindings as sodium
from nacl.exceptions import CryptoError

from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.files import (
    Content,
    Files,
    ForgedFileError,
    StoredFile,
    StoreError,
    known_size,
    parts_of,
)

_START: Final = b"quorumbook encrypted 1\n"
_HEAD_BYTES: Final = len(_START) + sodium.crypto_secretstream_xchacha20poly1305_HEADERBYTES
_MESSAGE_BYTES: Final = 1 << 20
_ADDED_BYTES: Final = sodium.crypto_secretstream_xchacha20poly1305_ABYTES
_MORE: Final = sodium.crypto_secretstream_xchacha20poly1305_TAG_MESSAGE
_LAST: Final = sodium.crypto_secretstream_xchacha20poly1305_TAG_FINAL


class EncryptedFiles(Files):
    """Decrypts what is encrypted, and encrypts new files if the key asks for it."""

    def __init__(self, files: Files, key: BackupKey) -> None:
        self._files = files
        self._key = key
        self.address = files.address

    def below(self, folder: str) -> list[StoredFile]:
        """Return all files below a folder, with their sizes in the store."""
        return self._files.below(folder)

    def scan(self, folder: str) -> Iterator[StoredFile]:
        """Yield the same one by one."""
        return self._files.scan(folder)

    def parts(self, name: str) -> Iterator[bytes]:
        """Yield a file's plain content. Raises ForgedFileError, at the latest at its end."""
        parts, head = self._files.parts(name), b""
        while len(head) < _HEAD_BYTES and (part := next(parts, None)) is not None:
            head += part
        if not head.startswith(_START):
            yield from chain([head], parts)
            return
        if not self._key.cipher:
            raise StoreError(
                f"{self.address}/{name} is encrypted, and only the backup key {self._key.name} "
                "can read it: name its file with --backup-key"
            )
        try:
            header, rest = head[len(_START) : _HEAD_BYTES], chain([head[_HEAD_BYTES:]], parts)
            yield from _decrypted(header, rest, self._key.cipher)
        except CryptoError as error:
            raise ForgedFileError(f"{self.address}/{name}", self._key.name) from error

    def write(self, name: str, content: Content) -> None:
        """Write a file. A large one is encrypted while it is uploaded, and needs no room."""
        if self._key.encrypts:
            encrypted = _Encrypted(content, self._key.cipher)
            content = b"".join(encrypted) if isinstance(content, bytes) else encrypted
        self._files.write(name, content)

    def delete(self, names: Iterable[str]) -> None:
        """Delete files, if they exist."""
        self._files.delete(names)

    def create(self) -> None:
        """Prepare a new store for its first file."""
        self._files.create()


def encrypted_size(size: int) -> int:
    """Return the size in the store of a file that has `size` bytes before its encryption."""
    return _HEAD_BYTES + size + _ADDED_BYTES * (size // _MESSAGE_BYTES + 1)


@dataclass(frozen=True, slots=True, repr=False)
class _Encrypted:
    """The parts of an encrypted file. An upload that is repeated gets them with a new nonce."""

    content: Content
    cipher: bytes

    @property
    def size(self) -> int:
        return encrypted_size(known_size(self.content))

    def __iter__(self) -> Iterator[bytes]:
        state = sodium.crypto_secretstream_xchacha20poly1305_state()
        yield _START + sodium.crypto_secretstream_xchacha20poly1305_init_push(state, self.cipher)
        for block in blocks_of(parts_of(self.content), _MESSAGE_BYTES):
            tag = _MORE if len(block) == _MESSAGE_BYTES else _LAST
            yield sodium.crypto_secretstream_xchacha20poly1305_push(state, block, tag=tag)


def _decrypted(header: bytes, parts: Iterable[bytes], cipher: bytes) -> Iterator[bytes]:
    state, size = sodium.crypto_secretstream_xchacha20poly1305_state(), _MESSAGE_BYTES
    sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, header, cipher)
    for block in blocks_of(parts, size + _ADDED_BYTES):
        plain, tag = sodium.crypto_secretstream_xchacha20poly1305_pull(state, block)
        if tag != (_MORE if len(plain) == size else _LAST):
            raise CryptoError("the stream has no end")
        yield plain


def blocks_of(parts: Iterable[bytes], size: int) -> Iterator[bytes]:
    """Yield blocks of one size, and last a shorter one, which may be empty."""
    rest = b""
    for part in parts:
        rest += part
        whole = len(rest) - len(rest) % size
        yield from (rest[begin : begin + size] for begin in range(0, whole, size))
        rest = rest[whole:]
    yield rest
