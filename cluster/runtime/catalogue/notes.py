"""The texts of notes and of disputes. They are kept by their hash, in the event's entry.

Whoever reads one checks it against the hash in the log. So a note is visible only once its
markets are halted, and no row of the database can change it. The price of a late team waits here
too, for the person who confirms it. Labels, such as an external ID, are kept in the same column:
every release and every role that lists markets can write it, and pass on what it does not know.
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
_PRICE_PREFIX: Final = f"{NOTE_PREFIX}price:"
"""The web process would show any other key as evidence."""
_LABEL_PREFIX: Final = f"{NOTE_PREFIX}label:"


def keep_text(
    transaction: Transaction, event: int, subjects: Subjects, digest: bytes, text: str
) -> None:
    """Keep the text with this hash, in place of any other that claims to have it."""
    _keep(transaction, Kind.EVENT, event, subjects, NOTE_PREFIX + digest.hex(), KeptText(0, text))


def keep_price(
    transaction: Transaction, event: int, subjects: Subjects, command: bytes, price: int
) -> None:
    """Keep the price that goes with the body of a command, in place of an earlier one."""
    _keep(transaction, Kind.EVENT, event, subjects, _price_name(command), KeptText(price, ""))


def keep_label(
    transaction: Transaction, kind: Kind, number: int, subjects: Subjects, label: str, text: str
) -> None:
    """Keep a short text about an event or a market, in place of an earlier one."""
    _keep(transaction, kind, number, subjects, _LABEL_PREFIX + label, KeptText(0, text))


def kept_label(entry: Mapping[str, str], label: str) -> str:
    """Return the text that an entry has under a label, or ""."""
    found = _kept(entry).get(_LABEL_PREFIX + label)
    return found.text if found else ""


def kept_price(entry: Mapping[str, str], command: bytes) -> int:
    """Return the price that an event's entry has for the body of a command, or 0."""
    found = _kept(entry).get(_price_name(command))
    return found.price if found else 0


def _price_name(command: bytes) -> str:
    return _PRICE_PREFIX + rules_hash(command.hex()).hex()


def _keep(
    transaction: Transaction,
    kind: Kind,
    number: int,
    subjects: Subjects,
    name: str,
    wanted: KeptText,
) -> None:
    transaction.lock("web_catalogue")
    kept = _kept(own_entry(transaction, kind, number, subjects))
    if kept.get(name) != wanted:
        changes = {"evidence": msgspec.json.encode(kept | {name: wanted}).decode()}
        write_entry(transaction, kind, number, changes, subjects, is_original=True)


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
