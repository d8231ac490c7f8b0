"""The text of the settings that `up` and `create` write for web processes and settlers."""

from collections.abc import Mapping

import orjson

from quorumbook.config.settler import BACKUP_WAIT_MINUTES


def toml_lines(table: Mapping[str, object]) -> list[str]:
    """Return a line for each setting. JSON writes texts, numbers and lists as TOML does."""
    return [f"{name} = {orjson.dumps(value).decode()}" for name, value in table.items()]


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
