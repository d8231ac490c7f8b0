"""Rules that wait for a vote. They are kept by their hash, beside the texts of evidence.

Traders read them only once the log has that hash, because the vote may never be completed.
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import Final

import msgspec

from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.catalogue.tables import KeptText

RULES_PREFIX: Final = "rules:"
"""Tells their keys from those of evidence."""


def with_waiting_rules(entry: Mapping[str, str], text: str) -> dict[str, str]:
    """Return the change that keeps a text in a market's entry."""
    kept = _kept(entry) | {RULES_PREFIX + rules_hash(text).hex(): KeptText(0, text)}
    return {"evidence": msgspec.json.encode(kept).decode()}


def waiting_rules(entry: Mapping[str, str], digest: bytes) -> str:
    """Return the text in a market's entry that has this hash; "" if there is none."""
    found = _kept(entry).get(RULES_PREFIX + digest.hex())
    return found.text if found and rules_hash(found.text) == digest else ""


def _kept(entry: Mapping[str, str]) -> dict[str, KeptText]:
    with suppress(msgspec.MsgspecError, RecursionError):  # It has none, or a thief has written it.
        return msgspec.json.decode(entry.get("evidence", ""), type=dict[str, KeptText])
    return {}
