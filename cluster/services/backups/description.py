"""Keeps the public file of an exchange on one machine in its backups, with the files that it names.

A markets file is left out, because its sources may have keys. A launch keeps its settings in the
bucket with the operators' signatures instead.
"""

import re
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.services.backups.store import Store

FILE: Final = "exchange.toml"
_NAME: Final = re.compile(rf"{re.escape(FILE)}|files/\w[^/]*")


def keep_description(root: Path, store: Store) -> None:
    """Add those of a cluster's folder to a store, unless it has them. Raises StoreError."""
    files = {
        str(file.relative_to(root)): file.read_bytes()
        for file in (root / FILE, *sorted(root.glob("files/[a-z]*")))
    }
    store.add_description(msgspec.json.encode(files))


def newest_description(store: Store) -> dict[str, bytes]:
    """Return these files by their paths; none if the store has none. Raises StoreError."""
    files = msgspec.json.decode(store.newest_description() or b"{}", type=dict[str, bytes])
    return {name: content for name, content in files.items() if _NAME.fullmatch(name)}
