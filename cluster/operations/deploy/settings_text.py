"""The text of the settings that `up` and `create` write for web processes and settlers."""

import re
from collections.abc import Mapping

import orjson

from quorumbook.config.settler import BACKUP_WAIT_MINUTES


def toml_lines(table: Mapping[str, object]) -> list[str]:
    """Return a line for each setting. JSON writes texts, numbers and lists as TOML does."""
    return [f"{name} = {orjson.dumps(value).decode()}" for name, value in table.items()]


def toml_document(document: Mapping[str, object]) -> str:
    """Return a whole file. Tables within tables are written inline."""
    tables = {name: one for name, one in document.items() if isinstance(one, dict)}
    lines = _pairs({name: one for name, one in document.items() if name not in tables})
    for name, table in tables.items():
        lines += ["", f"[{_key(name)}]", *_pairs(table)]
    return "\n".join([*lines, ""])


def _pairs(table: Mapping[str, object]) -> list[str]:
    return [f"{_key(name)} = {_value(value)}" for name, value in table.items()]


def _key(name: str) -> str:
    return name if re.fullmatch(r"[A-Za-z0-9_-]+", name) else _value(name)


def _value(value: object) -> str:
    if isinstance(value, dict):
        return "{" + ", ".join(_pairs(value)) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_value, value)) + "]"
    if isinstance(value, float):
        return repr(value)  # JSON has no infinity.
    return orjson.dumps(value).decode().replace("\x7f", "\\u007f")


def dotted(table: Mapping[str, object], prefix: str = "") -> dict[str, object]:
    """Return the values of a document by names such as `access.terms`."""
    found: dict[str, object] = {}
    for name, value in table.items():
        found |= (
            dotted(value, f"{prefix}{name}.") if isinstance(value, dict) else {prefix + name: value}
        )
    return found


def settings_text(
    command: str, page: str, values: Mapping[str, object], chain: Mapping[str, object]
) -> str:
    """Return TOML with `values`, and with the table [chain] unless that is empty."""
    head = f"# Written by `quorumbook {command}`; docs/exchange/{page} says what can be here."
    table = ["[chain]", *toml_lines(chain)] if chain else []
    return "\n".join([head, *toml_lines(values), *table, ""])


def settler_values(number: int, signer: str, metrics_port: int) -> dict[str, object]:
    """Return what the settings of every new settler have outside [chain]."""
    return {
        "node": f"../node-{number}/node.toml",
        "key": "settler.key",
        "signer": signer,
        "sender": "file:gas.key",
        "ledger": "ledger",
        "http_port": metrics_port,
        "backup_wait_minutes": BACKUP_WAIT_MINUTES,
    }
