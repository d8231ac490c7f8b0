"""Remembers which markets file the programs of a cluster on this machine have read."""

from pathlib import Path
from typing import Final

from blake3 import blake3

from quorumbook.config.json_text import decode_json, encode_json

CREATOR: Final = "creator"
"""The name of the key with which markets are imported and scheduled."""
RECORD: Final = "markets.json"


def remembered_file(root: Path) -> Path | None:
    """Return the markets file with which a cluster was last started."""
    try:
        return Path(decode_json((root / RECORD).read_bytes())["file"])
    except FileNotFoundError:
        return None


def record_of(path: Path, copy: Path | None = None) -> bytes:
    """Return the record for a file as it, or its copy, is now; nothing if it cannot be read."""
    try:
        digest = blake3((copy or path).read_bytes()).hexdigest()
        return encode_json({"file": str(path), "hash": digest})
    except OSError:
        return b""


def is_remembered(root: Path, record: bytes) -> bool:
    """Return whether a cluster's programs were last started with that record."""
    return (root / RECORD).exists() and (root / RECORD).read_bytes() == record
