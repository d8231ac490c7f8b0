"""The vault's functions, events and errors as bytes, from the artefact that is committed."""

import json
from functools import cache
from itertools import chain
from typing import Any, Final

from eth_abi.abi import decode, encode

from quorumbook.contracts import artefacts, reverts
from quorumbook.node.wallet.keccak import keccak

SELECTOR_SIZE: Final = 4
_ARTEFACTS: Final = {1: ("VaultV2", "Vault"), 2: ("VaultV2",), 3: ("VaultV3Revision3",)}
"""By version. A revision keeps the whole interface of those before it."""


class Interface:
    """One contract's interface."""

    def __init__(self, *contracts: str) -> None:
        """Read the artefacts of some contracts. Of two with the same name, the last one counts."""
        abis = [json.loads(artefacts.committed(name).read_text())["abi"] for name in contracts]
        self._functions: dict[str, dict[str, Any]] = {}
        self._events: dict[str, tuple[bytes, list[str]]] = {}
        for entry in chain.from_iterable(abis):
            if entry["type"] not in {"function", "event"}:
                continue
            types = [_type(one) for one in entry["inputs"]]
            digest = keccak(f"{entry['name']}({','.join(types)})".encode())
            if entry["type"] == "function":
                self._functions[entry["name"]] = {
                    "selector": digest[:SELECTOR_SIZE],
                    "inputs": types,
                    "outputs": [_type(one) for one in entry["outputs"]],
                }
            else:
                rest = [_type(one) for one in entry["inputs"] if not one["indexed"]]
                self._events[entry["name"]] = (digest, rest)

    def call(self, function: str, *arguments: object) -> bytes:
        """Return the calldata of a call."""
        found = self._functions[function]
        selector: bytes = found["selector"]
        return selector + encode(found["inputs"], arguments)

    def selector(self, function: str) -> bytes:
        """Return the four bytes that a call of a function begins with."""
        selector: bytes = self._functions[function]["selector"]
        return selector

    def result(self, function: str, output: bytes) -> tuple[Any, ...]:
        """Return what a function returned."""
        return decode(self._functions[function]["outputs"], output)

    def topic(self, event: str) -> bytes:
        """Return the first topic of an event's logs."""
        return self._events[event][0]

    def data(self, event: str, content: bytes) -> tuple[Any, ...]:
        """Return the fields of an event that are not indexed."""
        return decode(self._events[event][1], content)

    def error(self, data: bytes) -> str:
        """Return the name of the error in a revert's data, or what another contract says there."""
        return reverts.reason(data)


@cache
def vault_interface(version: int = 1) -> Interface:
    """Return the interface of a version of the vault.

    Settlers use that of version 1 for both, so it also has the names that only version 2 has.
    """
    return Interface(*_ARTEFACTS[version])


def _type(entry: dict[str, Any]) -> str:
    kind: str = entry["type"]
    if kind.startswith("tuple"):
        parts = ",".join(_type(one) for one in entry["components"])
        return f"({parts}){kind.removeprefix('tuple')}"
    return kind
