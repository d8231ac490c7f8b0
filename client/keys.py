"""Private keys from files."""

from pathlib import Path

from nacl.signing import SigningKey

from quorumbook.client.errors import KeyFileError
from quorumbook.config.locked_files import PassphraseError, locked_public_key, unlock_key
from quorumbook.config.text_files import read_text

_OTHERS = 0o077


def load_key(path: Path | str) -> SigningKey:
    """Return the Ed25519 key whose seed is in the file `path`, as 64 hexadecimal digits.

    A key with a passphrase takes it from `QUORUMBOOK_PASSPHRASE`, or asks in the terminal.
    Raises KeyFileError if the file is missing, holds something else, or can be read by others than
    its owner.
    """
    return SigningKey(read_seed(Path(path)))


def read_seed(file: Path) -> bytes:
    """Return the 32 bytes in a file of 64 hexadecimal digits. Raises KeyFileError."""
    try:
        mode = file.stat().st_mode
        text = read_text(file).strip()
        if locked_public_key(text):
            seed = bytes(unlock_key(text, file))
        else:
            seed = bytes.fromhex(text.removeprefix("0x"))
    except PassphraseError as error:
        raise KeyFileError(str(error)) from None
    except FileNotFoundError as error:
        raise KeyFileError(f"there is no key file {file}") from error
    except (OSError, ValueError) as error:
        raise KeyFileError(f"{file} is not a readable key file: {error}") from error
    if mode & _OTHERS:
        raise KeyFileError(f"{file} can be read by others (mode {mode & 0o777:o}); chmod 600 it")
    if len(seed) != 32:
        raise KeyFileError(f"{file} holds {len(seed)} bytes, not a seed of 32")
    return seed
