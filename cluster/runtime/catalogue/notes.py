"""The texts of notes and of disputes. They are kept by their hash, in the event's entry.

Whoever reads one checks it against the hash in the log. So a note is visible only once its
markets are halted, and no row of the database can change it.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Final

import msgspec

from quorumbook.client.history.database import Transaction
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.catalogue.tables import (
    KeptText,
    Kind,
    Subjects,
    own_entry,
    write_entry,
)

NOTE_PREFIX: Final = "note:"
"""Tells their keys from those of evidence."""


def keep_text(
    transaction: Transaction, event: int, subjects: Subjects, digest: bytes, text: str
) -> None:
    """Keep the text with this hash, in place of any other that claims to have it."""
    transaction.lock("web_catalogue")
    kept = _kept(own_entry(transaction, Kind.EVENT, event, subjects))
    name, wanted = NOTE_PREFIX + digest.hex(), KeptText(0, text)
    if kept.get(name) != wanted:
        changes = {"evidence": msgspec.json.encode(kept | {name: wanted}).decode()}
        write_entry(transaction, Kind.EVENT, event, changes, subjects, is_original=True)


def kept_text(entry: Mapping[str, str], digest: bytes, hash_of: Callable[[str], bytes]) -> str:
    """Return the text in an event's entry that has this hash; "" if there is none."""
    found = _kept(entry).get(NOTE_PREFIX + digest.hex())
    return found.text if found and hash_of(found.text) == digest else ""


def kept_texts(entry: Mapping[str, str], hash_of: Callable[[str], bytes]) -> list[str]:
    """Return the texts in an event's entry that are kept by this kind of hash."""
    kept = _kept(entry).items()
    return [found.text for name, found in kept if name == NOTE_PREFIX + hash_of(found.text).hex()]


def note_texts(entry: Mapping[str, str]) -> dict[bytes, str]:
    """Return the texts in an event's entry by their true hash. Show only those that the log has."""
    kept = _kept(entry).items()
    return {
        rules_hash(found.text): found.text for name, found in kept if name.startswith(NOTE_PREFIX)
    }


def _kept(entry: Mapping[str, str]) -> dict[str, KeptText]:
    with suppress(msgspec.MsgspecError, RecursionError):  # It has none, or a thief has written it.
        return msgspec.json.decode(entry.get("evidence", ""), type=dict[str, KeptText])
    return {}
