"""Reads key files, for the SDK, the command line and every service.

A key file has 64 hexadecimal digits, with or without `0x`, in any encoding of `text_files`. Only
its owner should be able to read it. No error or warning contains anything from a file.
"""

import logging
import os
from functools import cache
from pathlib import Path
from typing import Final, Literal

from quorumbook.config.locked_files import PassphraseError, locked_public_key, unlock_key
from quorumbook.config.sealed_files import MARK, read_unsealed
from quorumbook.config.text_files import TextFileError, printable, read_text

KEY_SIZE: Final = 32
_FOR_OTHERS: Final = 0o077

IfExposed = Literal["refuse", "warn"]
"""What to do with a file that other users can access. Programs warn if a release accepted it."""


class KeyReadError(ValueError):
    """A key file cannot be used. The message names the file and the reason."""


def read_key(file: Path, if_exposed: IfExposed, *, may_be_locked: bool = False) -> bytes:
    """Return the 32 bytes of a key. Raises KeyReadError, or OSError if it cannot be opened.

    With `may_be_locked`, the file may be protected by a passphrase, which is then asked for.
    """
    text = read_secret(file, if_exposed)
    try:
        if may_be_locked and locked_public_key(text):
            return bytes(unlock_key(text, file))
    except PassphraseError as error:
        raise KeyReadError(str(error)) from None
    except ValueError:
        pass  # The public key in the file is damaged.
    key = parse_key(text)
    if key is None:
        reason = "it must hold 64 hexadecimal digits" if text.strip() else "it is empty"
        raise KeyReadError(f"{file} is not a key: {reason}")
    return key


def parse_key(text: str) -> bytes | None:
    """Return the 32 bytes that a text spells, or None if it is anything else."""
    try:
        key = bytes.fromhex(text.strip().lower().removeprefix("0x"))
    except ValueError:
        return None
    return key if len(key) == KEY_SIZE else None


def read_secret(file: Path, if_exposed: IfExposed) -> str:
    """Return the text of a file with a secret, such as a keystore. Raises as `read_key`."""
    try:
        mode = file.stat().st_mode & 0o777
        text = read_text(file)
    except FileNotFoundError as error:
        raise KeyReadError(f"there is no key file {file}") from error
    except TextFileError:
        raise KeyReadError(f"{file} is not a key: it is not text. Save it as UTF-8") from None
    # Windows has no user ids, and reports the mode 666 whatever a file's access list allows.
    if mode & _FOR_OTHERS and hasattr(os, "geteuid"):
        message = f"others may read {file} (mode {mode:o}): chmod 600 it, and consider a new key"
        if if_exposed == "refuse":
            raise KeyReadError(message)
        _warn_once(message)
    return read_unsealed(file).decode() if text.startswith(MARK) else text


@cache
def _warn_once(message: str) -> None:
    logging.getLogger(__name__).warning("warning: %s", printable(message))
