"""Key files and keystores open in all common encodings, or fail with a clear error."""

import json
from pathlib import Path
from typing import Any

import pytest
from eth_keyfile.keyfile import create_keyfile_json

from quorumbook.cluster.services.settlement.signers.key_signers import private_key
from quorumbook.cluster.services.settlement.signers.signers import SignerError

KEY = bytes(range(32))
OPENS_WITH = "Blåbærgrød 7"
STORE = create_keyfile_json(KEY, OPENS_WITH.encode(), iterations=2)


def write(file: Path, content: bytes | str | Any) -> Path:
    """Write a file that only its owner may read."""
    if not isinstance(content, bytes | str):
        content = json.dumps(content)
    file.touch(0o600)
    file.write_bytes(content.encode() if isinstance(content, str) else content)
    return file


def open_store(folder: Path, store: Any, password: bytes | str = OPENS_WITH) -> bytes:
    """Return the key in a keystore."""
    file = write(folder / "store", store)
    return private_key(f"keystore:{file}?password={write(folder / 'password', password)}")


@pytest.mark.parametrize(
    ("store", "password"),
    [
        (STORE, OPENS_WITH + "\r\n"),
        (STORE, OPENS_WITH.encode("utf-8-sig")),
        (STORE, OPENS_WITH.encode("utf-16")),
        (json.dumps(STORE).encode("utf-8-sig"), OPENS_WITH),
        (json.dumps(STORE).encode("utf-16"), OPENS_WITH),
        ({name.upper(): value for name, value in STORE.items()}, OPENS_WITH),
    ],
)
def test_keystore_opens_with_any_bom_line_ending_or_encoding(
    tmp_path: Path, store: Any, password: Any
) -> None:
    assert open_store(tmp_path, store, password) == KEY


@pytest.mark.parametrize(
    ("store", "reason"),
    [
        ("", "it is empty"),
        ("[]", "must be one JSON object"),
        ("7", "must be one JSON object"),
        ("{", "not JSON"),
        ({}, "version null"),
        ({**STORE, "version": 1}, "version 1, and only version 3"),
        ({**STORE, "version": [3]}, "version"),
        ({"version": 3}, "a field is missing"),
        ({"version": 3, "crypto": []}, "a field is missing"),
        ({**STORE, "crypto": {**STORE["crypto"], "ciphertext": "zz"}}, "a field is missing"),
        ({**STORE, "crypto": {**STORE["crypto"], "kdf": "argon2"}}, "a field is missing"),
        (b"\xff\x00\x01", "is not text"),
    ],
)
def test_unreadable_keystore_error_names_the_file_and_the_reason(
    tmp_path: Path, store: Any, reason: str
) -> None:
    with pytest.raises(SignerError, match=f"store.*{reason}"):
        open_store(tmp_path, store)


@pytest.mark.parametrize("password", ["", "another", OPENS_WITH + " "])
def test_wrong_or_empty_keystore_password_is_reported(tmp_path: Path, password: str) -> None:
    with pytest.raises(SignerError, match="password is not its password"):
        open_store(tmp_path, STORE, password)


def test_keystore_without_a_password_file_is_refused(tmp_path: Path) -> None:
    with pytest.raises(SignerError, match=r"needs a file with its password"):
        private_key(f"keystore:{write(tmp_path / 'store', STORE)}")


@pytest.mark.parametrize(
    "content", [KEY.hex(), f"0x{KEY.hex().upper()}\r\n", KEY.hex().encode("utf-16")]
)
def test_hex_key_is_read_with_any_prefix_case_or_encoding(
    tmp_path: Path, content: bytes | str
) -> None:
    assert private_key(f"file:{write(tmp_path / 'key', content)}") == KEY


@pytest.mark.parametrize(
    ("content", "reason"),
    [("", "empty"), ("00" * 32, "no key can have"), ("ff" * 32, "no key can have"), ("7", "64")],
)
def test_malformed_or_out_of_range_key_is_refused(
    tmp_path: Path, content: str, reason: str
) -> None:
    with pytest.raises(SignerError, match=f"is not a key: .*{reason}"):
        private_key(f"file:{write(tmp_path / 'key', content)}")
