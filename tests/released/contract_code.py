"""Describes the vaults: people have money in deployed copies, so none of this may change."""

import json
from hashlib import sha256
from pathlib import Path
from typing import Any


def contracts(sources: Path) -> dict[str, Any]:
    """Return the bytecode of each vault, and hashes of its interface and its storage layout."""
    found = {}
    for file in sorted((sources / "contracts" / "artifacts").glob("Vault*.json")):
        artefact = json.loads(file.read_text())
        found[file.stem] = {
            "bytecode": artefact["bytecode"],
            **{
                part: sha256(json.dumps(artefact[part], sort_keys=True).encode()).hexdigest()
                for part in ("abi", "runtime", "storage")
            },
        }
    return found
