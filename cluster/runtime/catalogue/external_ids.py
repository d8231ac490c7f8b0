"""The IDs that an operator's own systems give to events and markets.

An ID is the key with which the nodes create an event or a market only once. So the log says what
an ID means, and nobody can change that. The log has only a hash, and the catalogue keeps the text.
A thief on a web server can write that text, so check it before anything depends on it.
"""

import re
from collections.abc import Mapping
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.market_rules import key_number
from quorumbook.client.pipelining import each, together
from quorumbook.client.queries import Queries
from quorumbook.cluster.runtime.catalogue.notes import keep_label, kept_label
from quorumbook.cluster.runtime.catalogue.tables import Key, Kind, Subjects

PATTERN: Final = "[A-Za-z0-9][A-Za-z0-9._:@-]{0,127}"
"""Such an ID needs no escaping in a URL."""
_EXTERNAL_ID: Final = re.compile(PATTERN)
_LABEL: Final = "external_id"


def checked_id(text: str) -> str:
    """Return a text that can be an ID. Raises ValueError."""
    if not _EXTERNAL_ID.fullmatch(text):
        raise ValueError(
            "an external ID has up to 128 letters, digits and the signs . _ : @ -, and begins "
            "with a letter or a digit"
        )
    return text


def key_of(kind: Kind, external_id: str) -> str:
    """Return the key for the nodes. No key that is made from a title begins with a line break."""
    return f"\n{kind.value}\n{external_id}"


def is_market_key(stored: int, external_id: str) -> bool:
    """Return whether the key in a market's terms is that of an ID, of staff or of operators."""
    return abs(stored) == key_number(key_of(Kind.MARKET, external_id))


async def numbers_with_id(queries: Queries, kind: Kind, external_id: str) -> list[int]:
    """Return what has an ID by the log. Operators come first, and then staff."""
    ask = queries.event_by_key if kind is Kind.EVENT else queries.market_by_key
    key = key_of(kind, external_id)
    found = await together(ask(key, of_staff=False), ask(key, of_staff=True))
    return [one.number for one in found if one]


def keep_external_id(
    transaction: Transaction, kind: Kind, number: int, subjects: Subjects, external_id: str
) -> None:
    """Write the text of an ID that the log has, in place of any other."""
    keep_label(transaction, kind, number, subjects, _LABEL, external_id)


def external_id_in(entry: Mapping[str, str]) -> str:
    """Return the ID that an entry claims, or ""."""
    text = kept_label(entry, _LABEL)
    return text if _EXTERNAL_ID.fullmatch(text) else ""


async def confirmed_ids(queries: Queries, claimed: Mapping[Key, str]) -> dict[Key, str]:
    """Return those of the IDs that the log confirms. Raises ClientError."""
    holders = await each(
        lambda key: numbers_with_id(queries, Kind(key[0]), claimed[key]), list(claimed)
    )
    return {
        key: claimed[key]
        for key, numbers in zip(claimed, holders, strict=True)
        if key[1] in numbers
    }
