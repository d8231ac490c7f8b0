"""What a block explorer needs to verify a vault and its extension.

Installed programs have neither the Solidity sources nor their libraries, so the compiler's input
is committed beside the artefacts.
"""

import json
import posixpath
import re
import tomllib
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.contracts.toolchain import FOLDER

INPUT: Final = FOLDER / "artifacts" / "explorer-input-VaultV3Revision3.json"
"""In Solidity's standard JSON format."""
COMPILER: Final = "v0.8.37+commit.f401782d"
VAULT: Final = "src/v3/VaultV3.sol:VaultV3"
EXTENSION: Final = "src/v3/VaultV3Extension.sol:VaultV3Extension"
_IMPORT: Final = re.compile(r'^import\s[^;]*?"([^"]+)";', re.MULTILINE)


class Verified(NamedTuple):
    """One contract, as an explorer's form asks for it."""

    address: str
    contract: str
    constructor_arguments: str
    """ABI-encoded, in hex without 0x."""


def from_sources() -> str:
    """Return what INPUT must have. This needs the installed toolchain."""
    settings = tomllib.loads((FOLDER / "foundry.toml").read_text())["profile"]["default"]
    sources: dict[str, dict[str, str]] = {}
    wanted = [VAULT.partition(":")[0]]
    while wanted:
        if (name := wanted.pop()) not in sources:
            sources[name] = {"content": (FOLDER / name).read_text()}
            imported = _IMPORT.findall(sources[name]["content"])
            wanted += [_resolved(one, name, settings["remappings"]) for one in imported]
    compiling = {
        "remappings": settings["remappings"],
        "evmVersion": settings["evm_version"],
        "optimizer": {"enabled": settings["optimizer"], "runs": settings["optimizer_runs"]},
        "metadata": {
            "bytecodeHash": settings["bytecode_hash"],
            "appendCBOR": settings["cbor_metadata"],
        },
        "outputSelection": {
            file: {name: ["abi", "evm.bytecode.object", "evm.deployedBytecode.object"]}
            for file, name in (one.split(":") for one in (VAULT, EXTENSION))
        },
    }
    whole = {"language": "Solidity", "sources": sources, "settings": compiling}
    return json.dumps(whole, indent=1, sort_keys=True) + "\n"


def _resolved(imported: str, importer: str, remappings: Sequence[str]) -> str:
    for prefix, target in (one.split("=") for one in remappings):
        if imported.startswith(prefix):
            return target + imported.removeprefix(prefix)
    return posixpath.normpath(posixpath.join(posixpath.dirname(importer), imported))


def write_folder(folder: Path, chain_id: int, contracts: Sequence[Verified]) -> None:
    """Write `input.json`, and `contracts.json` with the rest of each form. Raises OSError."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "input.json").write_bytes(INPUT.read_bytes())
    common = {"chain_id": chain_id, "compiler": COMPILER, "license": "Apache-2.0"}
    forms = [one._asdict() | common for one in contracts]
    (folder / "contracts.json").write_text(json.dumps(forms, indent=2) + "\n")
