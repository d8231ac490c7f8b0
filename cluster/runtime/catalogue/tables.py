"""The catalogue's tables, for web processes, the command line and a markets file's programs."""

import re
from collections.abc import Collection, Iterator, Mapping
from enum import Enum
from functools import lru_cache
from typing import Final, NamedTuple

import msgspec
from blake3 import blake3

from quorumbook.client.history.database import Transaction
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.parsing.titles import check_title
from quorumbook.config import clocks
from quorumbook.config.json_text import decode_json, encode_json
from quorumbook.node.domain.terms import MarketState

LOST: Final = "lost"
"""The subject of an entry, or the owner of an API key, that a restore has lost."""
HIDDEN: Final = "Hidden by a moderator."
"""Stands for an earlier text."""
PICTURE_BYTES_MAX: Final = 2 << 20
SLUG: Final = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+)*")
_BINDING: Final = ("title", "description", "rules", "source", "source_url")
"""Traders rely on these texts, so they see a change."""
_EDITED: Final = ("title", "slug", "category", *_BINDING[1:], "picture")
_FIELDS: Final = (
    *_EDITED,
    *("series", "period_start", "period_end", "price_to_beat", "evidence", "changes"),
    *("game_start", "resolver_rule"),
)
"""`evidence` is JSON with the price and text of each hash, `changes` with each original text, and
`resolver_rule` with the columns of a markets file that decide the result."""
_NUMBERS_AT_ONCE: Final = 500
_SIGNS: Final = {
    b"\x89PNG\r\n\x1a\n": "image/png",
    b"\xff\xd8\xff": "image/jpeg",
    b"GIF8": "image/gif",
}
"""No SVG: a browser would run the scripts in it."""
Entry = dict[str, str]
Key = tuple[str, int]
"""The kind and the number of an entry."""


class Kind(Enum):
    """What an entry is about."""

    EVENT = "event"
    MARKET = "market"


class CatalogueError(ValueError):
    """An entry cannot be like that; the message says why."""


class FinalScore(msgspec.Struct, frozen=True):
    """How a match has ended. The teams are in the order of its event's title."""

    home: str
    away: str
    home_score: int
    away_score: int


class KeptText(msgspec.Struct, omit_defaults=True):
    """A text that the column `evidence` keeps under its hash."""

    price: int
    text: str
    score: FinalScore | None = None
    """It is not in the text: resolvers must agree on that, and a score may be corrected."""


class Subjects(NamedTuple):
    """Identifies events and markets: after a restore, their numbers may be given to others."""

    cluster: bytes
    events: Mapping[int, EventRecord]
    markets: Mapping[int, MarketRecord]

    def of(self, kind: Kind, number: int) -> str:
        """Return a digest of the cluster and the names; "" if there is no such thing."""
        if kind is Kind.EVENT:
            event = self.events.get(number)
            return subject_of(self.cluster, event.name) if event else ""
        market = self.markets.get(number)
        if market is None or market.event not in self.events:
            return ""
        return subject_of(self.cluster, self.events[market.event].name, market.name)

    def owns(self, kind: Kind, number: int, subject: str) -> bool:
        """Return whether an entry's subject is this one. A placeholder keeps it once named."""
        if subject == self.of(kind, number):
            return True
        market = self.markets.get(number) if kind is Kind.MARKET else None
        event = self.events.get(market.event) if market else None
        return event is not None and subject == subject_of(self.cluster, event.name, "")

    def name(self, kind: Kind, number: int) -> str:
        """Return the name in the log."""
        return (self.events if kind is Kind.EVENT else self.markets)[number].name

    def has_opened(self, kind: Kind, number: int) -> bool:
        """Return whether trading has begun."""
        if kind is Kind.EVENT:
            return bool(self.events[number].started)
        return self.markets[number].state != MarketState.CREATED


@lru_cache(maxsize=1 << 16)
def subject_of(cluster: bytes, *names: str) -> str:
    """Return the subject of an event by its name, or of a market by its event's and its own."""
    return blake3(cluster + "\0".join(names).encode()).hexdigest(length=16)


def read_entries(
    transaction: Transaction, condition: str, values: Collection[object] = ()
) -> dict[Key, Entry]:
    """Return the entries that meet a condition, each with `subject` and `changed_at`."""
    names = (*_FIELDS, "subject", "changed_at")
    query = f"SELECT kind, number, {', '.join(names)} FROM web_catalogue WHERE {condition}"  # noqa: S608 - names from the program
    return {
        (row[0], row[1]): dict(zip(names, map(str, row[2:]), strict=True))
        for row in transaction.rows(query, tuple(values))
    }


def entries_of(transaction: Transaction, keys: Collection[Key]) -> dict[Key, Entry]:
    """Return the entries with these kinds and numbers, whomever they are about."""
    found: dict[Key, Entry] = {}
    for condition, values in _conditions(keys):
        found |= read_entries(transaction, condition, values)
    return found


def entry_titles(transaction: Transaction, keys: Collection[Key]) -> dict[Key, str]:
    """Return only the titles of these entries, which is much less to read."""
    query = "SELECT kind, number, title FROM web_catalogue WHERE "
    return {
        (kind, number): title
        for condition, values in _conditions(keys)
        for kind, number, title in transaction.rows(query + condition, values)
    }


def _conditions(keys: Collection[Key]) -> Iterator[tuple[str, tuple[object, ...]]]:
    for kind in Kind:
        numbers = [number for its_kind, number in keys if its_kind == kind.value]
        for start in range(0, len(numbers), _NUMBERS_AT_ONCE):
            some = numbers[start : start + _NUMBERS_AT_ONCE]
            yield f"kind = ? AND number IN ({', '.join('?' * len(some))})", (kind.value, *some)


def periods_between(transaction: Transaction, lowest: int, before: int) -> set[int]:
    """Return which of the events from `lowest` to below `before` are periods of a series."""
    rows = transaction.rows(
        "SELECT number FROM web_catalogue WHERE kind = 'event' AND number >= ? AND number < ? "
        "AND series <> '' AND subject <> ?",
        (lowest, before, LOST),
    )
    return {row[0] for row in rows}


def last_periods(transaction: Transaction, series: str, before: int, count: int) -> list[int]:
    """Return the events of a series with numbers below `before`, the newest first."""
    rows = transaction.rows(
        "SELECT number FROM web_catalogue WHERE series = ? AND number < ? AND kind = 'event' "
        "ORDER BY number DESC LIMIT ?",
        (series, before, count),
    )
    return [row[0] for row in rows]


def own_entry(
    transaction: Transaction, kind: Kind, number: int, subjects: Subjects | None
) -> Entry:
    """Return an entry; an empty one if there is none, or if it is about an earlier holder."""
    entry = entries_of(transaction, [(kind.value, number)]).get((kind.value, number), {})
    return entry if entry and _is_current(entry, kind, number, subjects) else {}


def _is_current(entry: Entry, kind: Kind, number: int, subjects: Subjects | None) -> bool:
    if subjects is None:
        return entry["subject"] != LOST
    return subjects.owns(kind, number, entry["subject"])


def write_entry(
    transaction: Transaction,
    kind: Kind,
    number: int,
    changes: Mapping[str, str],
    subjects: Subjects | None,
    *,
    is_original: bool = False,
) -> Entry:
    """Change fields of an entry and return its texts; the others stay. Raises CatalogueError.

    `subjects` is None while the cluster is stopped. Otherwise adopt the entries first. Texts that
    come late but belong to the creation are `is_original`: they do not count as changed.
    """
    transaction.lock("web_catalogue")
    _check(changes)
    if slug := changes.get("slug", ""):
        holders = read_entries(transaction, "kind = ? AND slug = ?", (kind.value, slug))
        for (_, other), one in holders.items():
            if other != number and _is_current(one, kind, other, subjects):
                raise CatalogueError(f"another {kind.value} has the slug {slug!r}")
    before = own_entry(transaction, kind, number, subjects)
    entry = {name: changes.get(name, before.get(name, "")) for name in _FIELDS}
    entry["title"] = " ".join(entry["title"].split())
    if not is_original and (subjects is None or subjects.has_opened(kind, number)):
        name = "" if subjects is None else subjects.name(kind, number)
        entry["changes"] = _changes(before, entry, name)
    row: dict[str, object] = {"kind": kind.value, "number": number, **entry}
    row["subject"] = before.get("subject", "") if subjects is None else subjects.of(kind, number)
    row["changed_at"] = clocks.time_ns()
    # An entry without a subject is adopted by the age of its oldest text.
    kept = {"changed_at": "web_catalogue.changed_at"} if before and not row["subject"] else {}
    transaction.upsert(
        "web_catalogue", list(row), [list(row.values())], key=("kind", "number"), changes=kept
    )
    return {name: entry[name] for name in _EDITED}


def _changes(before: Entry, after: Entry, name: str) -> str:
    """Return the record of the texts that were edited since trading began.

    A text that was changed back stays in the record, because somebody may have traded meanwhile.
    """
    changes = decode_json(before.get("changes") or "{}")
    # Orders name the last edit that they have seen, so its time must rise even if the clock falls.
    now_ns = max([clocks.time_ns(), *(one["at_ns"] + 10**6 for one in changes.values())])
    for field in _BINDING:
        usual = name if field == "title" else ""
        old, new = before.get(field) or usual, after[field] or usual
        if old != new:
            earlier = changes.pop(field, None)
            texts = {"before": earlier["before"], "previous": old} if earlier else {"before": old}
            changes[field] = {**texts, "at_ns": now_ns}
    return encode_json(changes).decode() if changes else ""


def hide_earlier_texts(
    transaction: Transaction, kind: Kind, number: int, subjects: Subjects
) -> None:
    """Delete what an entry's changed texts said at first. They still count as changed."""
    transaction.lock("web_catalogue")
    if written := own_entry(transaction, kind, number, subjects).get("changes"):
        hidden = {
            field: {"before": HIDDEN, "at_ns": one["at_ns"]}
            for field, one in decode_json(written).items()
        }
        changes = {"changes": encode_json(hidden).decode()}
        write_entry(transaction, kind, number, changes, subjects, is_original=True)


def write_evidence(
    transaction: Transaction,
    market: int,
    subjects: Subjects,
    digest: bytes,
    text: str,
    price: int,
    score: FinalScore | None = None,
) -> None:
    """Keep the text behind the hash of a proposal or an attestation."""
    transaction.lock("web_catalogue")
    written = own_entry(transaction, Kind.MARKET, market, subjects).get("evidence", "")
    try:
        known = msgspec.json.decode(written, type=dict[str, KeptText])
    except msgspec.DecodeError, RecursionError:  # It has none, or a thief has written it.
        known = {}
    kept = known.get(digest.hex())
    wanted = KeptText(price, text, score or (kept.score if kept else None))
    if kept != wanted:
        known[digest.hex()] = wanted
        changes = {"evidence": msgspec.json.encode(known).decode()}
        write_entry(transaction, Kind.MARKET, market, changes, subjects, is_original=True)


def _check(changes: Mapping[str, str]) -> None:
    slug = changes.get("slug", "")
    if slug and (not SLUG.fullmatch(slug) or slug.rpartition("-")[2].isdigit()):
        raise CatalogueError(
            f"{slug!r} is not a slug: small letters, digits and single hyphens, and no number at "
            "the end"
        )
    if any("\0" in text for text in changes.values()):
        raise CatalogueError("a text has a character with the number 0: remove it")
    try:
        check_title(changes.get("title", ""))
    except ValueError as error:
        raise CatalogueError(str(error)) from error
    url = changes.get("source_url", "")
    if url and not url.startswith(("https://", "http://")):
        raise CatalogueError("the address of a source begins with https:// or http://")


def picture_type(content: bytes) -> str:
    """Return the media type of a picture. Raises CatalogueError if pages cannot show it."""
    if len(content) > PICTURE_BYTES_MAX:
        raise CatalogueError(f"a picture has up to {PICTURE_BYTES_MAX >> 20} MiB")
    if content[:4] == b"RIFF" and content[8:12] == b"WEBP":
        return "image/webp"
    kind = next((kind for sign, kind in _SIGNS.items() if content.startswith(sign)), None)
    if kind is None:
        raise CatalogueError("a picture is a PNG, JPEG, GIF or WebP file")
    return kind


def write_picture(transaction: Transaction, content: bytes) -> str:
    """Keep a picture and return its name. Raises CatalogueError."""
    kind, name = picture_type(content), blake3(content).hexdigest(length=16)
    transaction.lock("web_catalogue")
    if transaction.row("SELECT 1 FROM web_pictures WHERE name = ?", (name,)) is None:
        transaction.execute("INSERT INTO web_pictures VALUES (?, ?, ?)", (name, kind, content))
    return name
