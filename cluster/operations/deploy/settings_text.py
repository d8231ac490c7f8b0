"""The text of the settings that `up` and `create` write for web processes and settlers."""

from collections.abc import Mapping

import tomlkit

from quorumbook.config.settler import BACKUP_WAIT_MINUTES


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
    document = {**values, "chain": chain} if chain else values
    return f"{head}\n{tomlkit.dumps(document)}"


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
