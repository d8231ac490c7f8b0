"""What people write about events and markets, beyond the names in the log."""

import asyncio
import re
import time
import unicodedata
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from enum import Enum
from functools import lru_cache
from typing import Final, NamedTuple

from blake3 import blake3

from quorumbook.client import ClientError
from quorumbook.client.history.database import Transaction
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.web.store import WAIT_SECONDS as STORE_SECONDS
from quorumbook.cluster.web.store import Store, too_slow
from quorumbook.cluster.web.views.market_views import About

FRESH_SECONDS: Final = 5.0
WAIT_SECONDS: Final = 1.0
"""How long after its start a reading is waited for."""
LOST: Final = "lost"
"""The subject of an entry, or the owner of an API key, that a restore has lost."""
PICTURE_BYTES_MAX: Final = 2 << 20
SLUG: Final = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+)*")
_PICTURE_NAME: Final = re.compile(r"[0-9a-f]{32}")
_FIELDS: Final = ("slug", "category", "description", "rules", "source", "source_url", "picture")
_SIGNS: Final = {
    b"\x89PNG\r\n\x1a\n": "image/png",
    b"\xff\xd8\xff": "image/jpeg",
    b"GIF8": "image/gif",
}
"""No SVG: a browser would run the scripts in it."""


class Kind(Enum):
    """What an entry is about."""

    EVENT = "event"
    MARKET = "market"


class CatalogueError(ValueError):
    """An entry cannot be like that; the message says why."""


class Subjects(NamedTuple):
    """Identifies events and markets: after a restore, their numbers may be given to others."""

    cluster: bytes
    events: Mapping[int, EventRecord]
    markets: Mapping[int, MarketRecord]

    def of(self, kind: Kind, number: int) -> str:
        """Return a digest of the cluster and the names; "" if there is no such thing."""
        if kind is Kind.EVENT:
            event = self.events.get(number)
            return _digest(self.cluster, event.name) if event else ""
        market = self.markets.get(number)
        if market is None or market.event not in self.events:
            return ""
        return _digest(self.cluster, self.events[market.event].name, market.name)


@lru_cache(maxsize=1 << 16)
def _digest(cluster: bytes, *names: str) -> str:
    return blake3(cluster + "\0".join(names).encode()).hexdigest(length=16)


def slug_of(name: str, number: int) -> str:
    """Return a readable part of an address for a name; the number keeps it apart from others."""
    plain = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
    words = re.findall(r"[a-z0-9]+", plain)
    return "-".join([*words[:12], str(number)])


def read_entries(transaction: Transaction) -> dict[tuple[str, int], dict[str, str]]:
    """Return all entries by kind and number, each with its `subject`."""
    names = (*_FIELDS, "subject")
    rows = transaction.rows(f"SELECT kind, number, {', '.join(names)} FROM web_catalogue")  # noqa: S608 - names from the program
    return {(row[0], row[1]): dict(zip(names, row[2:], strict=True)) for row in rows}


def write_entry(
    transaction: Transaction,
    kind: Kind,
    number: int,
    changes: Mapping[str, str],
    subjects: Subjects | None,
) -> dict[str, str]:
    """Change fields of an entry and return all; the others stay. Raises CatalogueError.

    `subjects` is None while the cluster is stopped. Otherwise adopt the entries first.
    """
    transaction.lock("web_catalogue")
    entries = {
        other: entry
        for (its_kind, other), entry in read_entries(transaction).items()
        if its_kind == kind.value
        and entry["subject"] != LOST
        and (subjects is None or entry["subject"] == subjects.of(kind, other))
    }
    _check(changes)
    slug = changes.get("slug", "")
    if slug and any(one["slug"] == slug for other, one in entries.items() if other != number):
        raise CatalogueError(f"another {kind.value} has the slug {slug!r}")
    before = entries.get(number, {})
    entry = {name: changes.get(name, before.get(name, "")) for name in _FIELDS}
    row: dict[str, object] = {"kind": kind.value, "number": number, **entry}
    row["subject"] = before.get("subject", "") if subjects is None else subjects.of(kind, number)
    row["changed_at"] = time.time_ns()
    # An entry without a subject is adopted by the age of its oldest text.
    kept = {"changed_at": "web_catalogue.changed_at"} if before and not row["subject"] else {}
    transaction.upsert(
        "web_catalogue", list(row), [list(row.values())], key=("kind", "number"), changes=kept
    )
    return entry


def _check(changes: Mapping[str, str]) -> None:
    slug = changes.get("slug", "")
    if slug and (not SLUG.fullmatch(slug) or slug.rpartition("-")[2].isdigit()):
        raise CatalogueError(
            f"{slug!r} is not a slug: small letters, digits and single hyphens, and no number at "
            "the end"
        )
    if any("\0" in text for text in changes.values()):
        raise CatalogueError("a text has a character with the number 0: remove it")
    url = changes.get("source_url", "")
    if url and not url.startswith(("https://", "http://")):
        raise CatalogueError("the address of a source begins with https:// or http://")


def write_picture(transaction: Transaction, content: bytes) -> str:
    """Keep a picture and return its name. Raises CatalogueError."""
    if len(content) > PICTURE_BYTES_MAX:
        raise CatalogueError(f"a picture has up to {PICTURE_BYTES_MAX >> 20} MiB")
    kind = next((kind for sign, kind in _SIGNS.items() if content.startswith(sign)), None)
    if content[:4] == b"RIFF" and content[8:12] == b"WEBP":
        kind = "image/webp"
    if kind is None:
        raise CatalogueError("a picture is a PNG, JPEG, GIF or WebP file")
    name = blake3(content).hexdigest(length=16)
    if transaction.row("SELECT 1 FROM web_pictures WHERE name = ?", (name,)) is None:
        transaction.execute("INSERT INTO web_pictures VALUES (?, ?, ?)", (name, kind, content))
    return name


class Catalogue:
    """All entries, read again every few seconds. While the database fails, the last ones stay."""

    def __init__(
        self,
        store: Store,
        clock: Callable[[], float],
        subjects: Callable[[], Subjects],
        adopt: Callable[[], Awaitable[None]],
    ) -> None:
        """Read from the store; `adopt` gives entries their subject."""
        self._store = store
        self._clock = clock
        self._subjects = subjects
        self._adopt = adopt
        self._read_at = float("-inf")
        self._reading: asyncio.Task[None] | None = None
        self._awaited_until = 0.0
        self._picture_turn = asyncio.Lock()
        """Anybody may ask for pictures. They get one of the threads that logins need, too."""
        self._entries: dict[tuple[str, int], dict[str, str]] = {}
        self._slugs: dict[tuple[str, str], list[int]] = {}

    async def fresh(self) -> None:
        """Read the entries again if they are old, but wait only briefly for that."""
        now = self._clock()
        if now - self._read_at >= FRESH_SECONDS and (not self._reading or self._reading.done()):
            self._read_at, self._awaited_until = now, now + WAIT_SECONDS
            self._reading = asyncio.create_task(self._read())
        if self._reading and not self._reading.done() and now < self._awaited_until:
            await asyncio.wait([self._reading], timeout=self._awaited_until - now)

    async def write(self, kind: Kind, number: int, changes: Mapping[str, str]) -> dict[str, str]:
        """Change fields of an entry and return all. Raises CatalogueError, ClientError."""
        await self._adopt()
        subjects = self._subjects()
        entry = await self._store.write(
            lambda one: write_entry(one, kind, number, changes, subjects)
        )
        await self._read()
        return entry

    async def _read(self) -> None:
        with suppress(ClientError):  # Database and cluster have their own alerts.
            self._keep(await self._store.read(read_entries))
            if not all(one["subject"] for one in self._entries.values()):
                await self._adopt()
                self._keep(await self._store.read(read_entries))

    def _keep(self, entries: dict[tuple[str, int], dict[str, str]]) -> None:
        self._entries, self._slugs = entries, {}
        for (kind, number), entry in entries.items():
            if entry["slug"]:
                self._slugs.setdefault((kind, entry["slug"]), []).append(number)

    def _entry(self, kind: Kind, number: int) -> dict[str, str] | None:
        """Return an entry, unless it is about an earlier holder of the number."""
        entry = self._entries.get((kind.value, number))
        if entry and entry["subject"] and entry["subject"] == self._subjects().of(kind, number):
            return entry
        return None

    def about(self, kind: Kind, number: int, name: str) -> About:
        """Return what is written about an event or a market."""
        entry = self._entry(kind, number)
        if entry is None:
            return About(slug_of(name, number))
        picture = entry["picture"]
        return About(
            slug=entry["slug"] or slug_of(name, number),
            category=entry["category"],
            description=entry["description"],
            rules=entry["rules"],
            source=entry["source"],
            source_url=entry["source_url"],
            picture=f"/v1/pictures/{picture}" if picture else None,
        )

    def number(self, kind: Kind, text: str) -> int:
        """Return the number that a number or a slug means, 0 for none."""
        for number in self._slugs.get((kind.value, text), ()):
            if self._entry(kind, number):
                return number
        last = text.rpartition("-")[2]
        return int(last) if last.isascii() and last.isdigit() and len(last) < 11 else 0

    async def picture(self, name: str) -> tuple[str, bytes] | None:
        """Return the type and the bytes of a picture. Raises DatabaseError."""
        if not _PICTURE_NAME.fullmatch(name):
            return None
        query = "SELECT kind, content FROM web_pictures WHERE name = ?"
        try:
            async with asyncio.timeout(STORE_SECONDS), self._picture_turn:
                row = await self._store.read(lambda one: one.row(query, (name,)))
        except TimeoutError as error:
            raise too_slow(self._store.database, STORE_SECONDS) from error
        return (str(row[0]), bytes(row[1])) if row else None
