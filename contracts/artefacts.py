"""What is deployed, committed: interface, bytecode and storage layout.

The vaults of all versions, and the USDC of development chains, which anybody may mint.

The bytecode has no metadata, so it depends on the sources and the compiler and nothing else.
"""

import json
from pathlib import Path
from typing import Any, Final

from quorumbook.contracts import explorer_input
from quorumbook.contracts.toolchain import FOLDER, ToolchainError, forge_or_explain, install

DEFAULT_VERSION: Final = 3
"""Of new vaults. A development cluster with older trading rules gets the vault of its rules."""
SOURCES: Final = ("src", "test/DevelopmentUsdc.sol")
CONTRACTS: Final = (
    "Vault",
    "VaultV3Revision3",
    "VaultV3Revision3Extension",
    "MockUsdc",
)
"""The artefacts that the sources give.

`VaultV2` and its extension are version 2. `VaultV3` and its extension are revision 1 of version 3,
and `VaultV3Revision2` and its extension are revision 2. Vaults with that code are deployed, so
these files never change. Commit 4a616d81 has the sources of revision 1, and 6a824b67 the others.
"""
_SOURCE_NAMES: Final = {
    "MockUsdc": "DevelopmentUsdc",
    "VaultV3Revision3": "VaultV3",
    "VaultV3Revision3Extension": "VaultV3Extension",
}
EXTENSIONS: Final = {
    "VaultV2": "VaultV2Extension",
    "VaultV3": "VaultV3Extension",
    "VaultV3Revision2": "VaultV3Revision2Extension",
    "VaultV3Revision3": "VaultV3Revision3Extension",
}
"""A contract that runs another one's code on its own storage has that one's functions, too."""
ARTEFACTS: Final = FOLDER / "artifacts"
RUNTIME_SIZE_MAX: Final = 24_576
"""EIP-170."""
INIT_CODE_SIZE_MAX: Final = 49_152
"""EIP-3860."""


def compiled(name: str) -> str:
    """Return a contract's artefact as the compiler's last output has it."""
    output = _output(name)
    artefact = {
        "contract": _SOURCE_NAMES.get(name, name),
        "abi": _interface(name),
        "bytecode": output["bytecode"]["object"],
        "runtime": output["deployedBytecode"]["object"],
        "immutables": _immutables(output["deployedBytecode"]),
        "storage": [_slot(entry, output["storageLayout"]) for entry in _entries(output)],
    }
    return json.dumps(artefact, indent=1, sort_keys=True) + "\n"


def _output(name: str) -> dict[str, Any]:
    source = _SOURCE_NAMES.get(name, name)
    output: dict[str, Any] = json.loads(
        (FOLDER / "out" / f"{source}.sol" / f"{source}.json").read_text()
    )
    return output


def _interface(name: str) -> list[dict[str, Any]]:
    """Return what can be called at a contract's address, and what it may emit and answer."""
    own: list[dict[str, Any]] = _output(name)["abi"]
    if name not in EXTENSIONS:
        return own
    rest = _output(EXTENSIONS[name])["abi"]
    taken = [_signature(one) for one in own]
    return own + [
        one for one in rest if _signature(one) not in taken and one["type"] != "constructor"
    ]


def _signature(entry: dict[str, Any]) -> tuple[object, ...]:
    types = [argument["internalType"] for argument in entry.get("inputs", ())]
    return entry["type"], entry.get("name"), types


def _immutables(code: dict[str, Any]) -> list[int]:
    """Return where the runtime code has 32 zeros that the constructor fills."""
    return sorted(
        place["start"] for places in code["immutableReferences"].values() for place in places
    )


def _entries(output: dict[str, Any]) -> list[dict[str, Any]]:
    return list(output["storageLayout"]["storage"])


def _slot(entry: dict[str, Any], layout: dict[str, Any]) -> dict[str, Any]:
    # The compiler's names of types hold numbers of the syntax tree, which change with any edit.
    kind = layout["types"][entry["type"]]
    return {
        "name": entry["label"],
        "slot": int(entry["slot"]),
        "offset": entry["offset"],
        "bytes": int(kind["numberOfBytes"]),
        "type": kind["label"],
    }


def committed(name: str) -> Path:
    """Return where a contract's artefact is kept."""
    return ARTEFACTS / f"{name}.json"


def build() -> None:
    """Compile, and write the artefacts."""
    install()
    forge_or_explain(["build", *SOURCES])
    ARTEFACTS.mkdir(exist_ok=True)
    for name in CONTRACTS:
        committed(name).write_text(compiled(name))
    explorer_input.INPUT.write_text(explorer_input.from_sources())


def check() -> list[str]:
    """Compile from nothing, and return what differs from what is committed."""
    install()
    forge_or_explain(["build", *SOURCES, "--force"])
    differing = [
        f"{name}: the sources do not give {committed(name).relative_to(FOLDER.parent)}"
        for name in CONTRACTS
        if not committed(name).exists() or committed(name).read_text() != compiled(name)
    ]
    for name in CONTRACTS:
        artefact = json.loads(compiled(name))
        for part, most in (("runtime", RUNTIME_SIZE_MAX), ("bytecode", INIT_CODE_SIZE_MAX)):
            size = len(artefact[part]) // 2 - 1
            if size > most:
                raise ToolchainError(f"the {part} of {name} has {size} bytes, more than {most}")
    return differing
