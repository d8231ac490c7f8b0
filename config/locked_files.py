"""Secrets that a passphrase protects, with libsodium's Argon2id and secret box.

A locked key is one line: a mark, its public key, and the locked seed. So commands that need only
the public key ask for nothing.
"""

import base64
import getpass
import os
import secrets
import threading
import unicodedata
from typing import Final

from nacl.exceptions import CryptoError
from nacl.pwhash import argon2id
from nacl.secret import SecretBox
from nacl.signing import SigningKey

from quorumbook.config.terminal import whole_paste

VARIABLE: Final = "QUORUMBOOK_PASSPHRASE"
LEAST_LENGTH: Final = 12
_MARK: Final = b"quorumbook-locked-1"
_KEY_MARK: Final = "quorumbook-key"
_PASSES: Final = 3
_MEMORY: Final = 64 << 20
"""With `_PASSES`, the second choice of RFC 9106. Other values need another mark."""

_opened: Final[dict[str, SigningKey]] = {}
_asking: Final = threading.Lock()


class PassphraseError(Exception):
    """A passphrase is missing or wrong, or what it protects is damaged."""


def ask_passphrase(what: str, *, is_new: bool = False, variable: str = VARIABLE) -> str:
    """Return the passphrase from the environment, or else from the terminal."""
    passphrase = os.environ.get(variable, "")
    is_typed = not passphrase
    if is_typed:
        passphrase = _typed(f"{'New passphrase' if is_new else 'Passphrase'} for {what}", variable)
    if is_new and len(_encoded(passphrase).decode(errors="replace")) < LEAST_LENGTH:
        raise PassphraseError(f"a passphrase needs at least {LEAST_LENGTH} characters")
    if is_new and is_typed and _typed("The same again", variable) != passphrase:
        raise PassphraseError("the two passphrases differ")
    return passphrase


def lock(content: bytes, passphrase: str) -> bytes:
    """Return `content` encrypted, as one line of text."""
    salt = secrets.token_bytes(argon2id.SALTBYTES)
    return b"%s %s\n" % (_MARK, base64.b64encode(salt + _box(passphrase, salt).encrypt(content)))


def unlock(content: bytes, passphrase: str, origin: object) -> bytes:
    """Return what `lock` has encrypted. `origin` names it in errors."""
    _, mark, body = content.partition(_MARK)
    if not mark:
        raise PassphraseError(f"{origin} was not locked by this version of Quorumbook")
    try:
        raw = base64.b64decode(body)
        return _box(passphrase, raw[: argon2id.SALTBYTES]).decrypt(raw[argon2id.SALTBYTES :])
    except ValueError, CryptoError:
        raise PassphraseError(f"the passphrase is wrong, or {origin} is damaged") from None


def lock_key(key: SigningKey, passphrase: str) -> bytes:
    """Return the content of a locked key's file."""
    return f"{_KEY_MARK} {bytes(key.verify_key).hex()} ".encode() + lock(bytes(key), passphrase)


def locked_public_key(text: str) -> bytes | None:
    """Return the public key that a locked key's file names; None for any other file."""
    words = text.split()
    return bytes.fromhex(words[1]) if len(words) > 2 and words[0] == _KEY_MARK else None


def unlock_key(text: str, origin: object) -> SigningKey:
    """Return a locked key. A process asks only once for each."""
    text = text.strip()
    with _asking:
        if text not in _opened:
            key = SigningKey(unlock(text.encode(), ask_passphrase(str(origin)), origin))
            if bytes(key.verify_key) != locked_public_key(text):
                raise PassphraseError(f"{origin} was changed: it names another public key")
            _opened[text] = key
        return _opened[text]


def _typed(prompt: str, variable: str) -> str:
    try:
        # Without a terminal, getpass would read the input that is meant for the command.
        terminal = os.open("/dev/tty" if os.name == "posix" else "CON", os.O_RDONLY)
        try:
            with whole_paste(terminal):
                return getpass.getpass(f"{prompt}: ")
        finally:
            os.close(terminal)
    except OSError, EOFError:
        raise PassphraseError(f"{prompt}: type it in a terminal, or set {variable}") from None


def _encoded(passphrase: str) -> bytes:
    # Keyboards encode accents in different ways, and copying adds spaces at the ends.
    return unicodedata.normalize("NFKC", passphrase).strip().encode(errors="surrogateescape")


def _box(passphrase: str, salt: bytes) -> SecretBox:
    return SecretBox(argon2id.kdf(SecretBox.KEY_SIZE, _encoded(passphrase), salt, _PASSES, _MEMORY))
