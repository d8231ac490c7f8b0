"""Secrets in an operator's folder that are encrypted for that operator's key.

So the key's passphrase protects them too, and a command asks for it only once. A sealed file is one
line: a mark, the public key, and libsodium's sealed box.
"""

import base64
from contextlib import suppress
from pathlib import Path
from typing import Final

from nacl.exceptions import CryptoError
from nacl.public import SealedBox
from nacl.signing import SigningKey, VerifyKey

from quorumbook.config.locked_files import PassphraseError, locked_public_key, unlock_key
from quorumbook.config.text_files import TextFileError, read_text

MARK: Final = "quorumbook-sealed-1 "


class SealedFileError(OSError):
    """A sealed file cannot be opened."""


def seal(content: bytes, key: VerifyKey) -> bytes:
    """Return the content of a sealed file."""
    box = SealedBox(key.to_curve25519_public_key()).encrypt(content)
    return f"{MARK}{bytes(key).hex()} {base64.b64encode(box).decode()}\n".encode()


def is_sealed(file: Path) -> bool:
    """Return whether a file exists and is sealed."""
    return file.is_file() and file.read_bytes().startswith(MARK.encode())


def read_unsealed(file: Path) -> bytes:
    """Return the plain content of a file, whether or not it is sealed. Raises OSError."""
    content = file.read_bytes()
    if not content.startswith(MARK.encode()):
        return content
    try:
        _, public, box = content.decode().split()
        key = _key_for(file, bytes.fromhex(public))
        return SealedBox(key.to_curve25519_private_key()).decrypt(base64.b64decode(box))
    except PassphraseError as error:
        raise SealedFileError(str(error)) from None
    except ValueError, CryptoError:
        raise SealedFileError(f"{file} is damaged: take it from your safe") from None


def _key_for(file: Path, public: bytes) -> SigningKey:
    """Find a key in the operator's folder, which has the file at most one folder down."""
    for folder in file.absolute().parents[:2]:
        for candidate in (folder / "operator.key", *folder.glob("keys/*.key")):
            with suppress(OSError, ValueError, TextFileError):
                text = read_text(candidate)
                if locked_public_key(text) == public:
                    return unlock_key(text, candidate)
                key = SigningKey(bytes.fromhex(text.strip().lower().removeprefix("0x")))
                if bytes(key.verify_key) == public:
                    return key
    raise SealedFileError(
        f"{file} is encrypted for the operator's key {public.hex()}, which is not in its folder. "
        "`quorumbook safe open` gives you a plain copy"
    )
