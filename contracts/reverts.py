"""What a revert says: the error's name, or the text that a contract gave."""

import json
from functools import cache
from typing import Any, Final

from eth_abi.abi import decode
from eth_abi.exceptions import DecodingError
from eth_utils.crypto import keccak

from quorumbook.contracts import artefacts

_SELECTOR_SIZE: Final = 4
_TEXT: Final = keccak(text="Error(string)")[:_SELECTOR_SIZE]
_PANIC: Final = keccak(text="Panic(uint256)")[:_SELECTOR_SIZE]
_PANICS: Final = {
    0x01: "an assertion failed",
    0x11: "a number overflowed",
    0x12: "division by zero",
    0x21: "a number is no value of its enum",
    0x22: "a stored byte array is damaged",
    0x31: "an empty array has nothing to remove",
    0x32: "an index is outside its array",
    0x41: "too much memory",
    0x51: "a function that was never set was called",
}
"""By the numbers that Solidity gives them."""
_CHARACTERS_MAX: Final = 200
"""Shown of a text or of unknown data: whoever wrote the contract chose its length."""


def reason_told(data: object, message: str) -> str:
    """Return what a node tells of a revert: what the contract said if it passes that on."""
    if isinstance(data, dict):  # as some development chains wrap it
        data = data.get("data")
    if isinstance(data, str) and data.startswith("0x"):
        return reason(bytes.fromhex(data[2:]))
    return _short(message)


def reason(data: bytes) -> str:
    """Return what a revert's data says.

    An error of the vault's has its name alone. What another contract wrote is in quotes, and may
    hold any characters.
    """
    selector, content = data[:_SELECTOR_SIZE], data[_SELECTOR_SIZE:]
    if not data:
        return "no reason given"
    try:
        if selector == _TEXT:
            (text,) = decode(["bytes"], content)  # in UTF-8 if its author was careful
            return f'"{_short(text.decode(errors="replace"))}"'
        if selector == _PANIC:
            (number,) = decode(["uint256"], content)
            return f"Panic 0x{number:02x}: {_PANICS.get(number, 'unknown')}"
        name, types = _errors()[selector]
        if not types:
            return name
        said = ", ".join(_shown(one) for one in decode(types, content))
    except KeyError, DecodingError:
        return f"an unknown error: {_short('0x' + data.hex())}"
    return f"{name}({said})"


def _shown(value: object) -> str:
    return "0x" + value.hex() if isinstance(value, bytes) else str(value)


def _short(text: str) -> str:
    return text if len(text) <= _CHARACTERS_MAX else text[:_CHARACTERS_MAX] + "..."


@cache
def _errors() -> dict[bytes, tuple[str, list[str]]]:
    """Return the errors that the vault and its libraries have, and those of tokens, by selector."""
    found: dict[bytes, tuple[str, list[str]]] = {}
    for contract in ("MockUsdc", "Vault", "VaultV2", "VaultV3"):
        abi: list[dict[str, Any]] = json.loads(artefacts.committed(contract).read_text())["abi"]
        for entry in abi:
            if entry["type"] == "error":
                types = [one["type"] for one in entry["inputs"]]
                selector = keccak(text=f"{entry['name']}({','.join(types)})")[:_SELECTOR_SIZE]
                # What the vault says of itself is known by name, and by its name alone.
                found[selector] = (entry["name"], types if contract == "MockUsdc" else [])
    return found
