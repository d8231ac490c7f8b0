"""What people write about events and markets, beyond the names in the log."""

import asyncio
import re
import unicodedata
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Final, NamedTuple

import structlog

from quorumbook.client import ClientError
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.catalogue.change_log import read_changes
from quorumbook.cluster.runtime.catalogue.external_ids import external_id_in
from quorumbook.cluster.runtime.catalogue.notes import NOTE_PREFIX, note_texts
from quorumbook.cluster.runtime.catalogue.price_ranges import range_in
from quorumbook.cluster.runtime.catalogue.questions import is_question
from quorumbook.cluster.runtime.catalogue.store import WAIT_SECONDS as STORE_SECONDS
from quorumbook.cluster.runtime.catalogue.store import Store, too_slow
from quorumbook.cluster.runtime.catalogue.tables import (
    HIDDEN,
    LOST,
    CatalogueError,
    Entry,
    Key,
    Kind,
    Subjects,
    entries_of,
    last_periods,
    periods_between,
    read_entries,
    write_entry,
)
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.catalogue.waiting_rules import RULES_PREFIX
from quorumbook.cluster.services.web.exchange.side_names import (
    checked_line,
    checked_names,
    contradicts,
    is_up_or_down,
)
from quorumbook.cluster.services.web.transport.fairness.shared_work import Readings
from quorumbook.cluster.services.web.views.about import (
    MS,
    About,
    Evidence,
    SeriesPeriod,
    TextChange,
)
from quorumbook.cluster.services.web.views.endings import endings_in
from quorumbook.config.json_text import decode_json

__all__ = ["LOST", "Catalogue", "CatalogueError", "Kind", "Subjects", "slug_of"]

NEWS_SECONDS: Final = 1.0
"""How often the entries that have just changed are read."""
FRESH_SECONDS: Final = 600.0
"""How often all entries are read, for what was written with the database's triggers turned off."""
WAIT_SECONDS: Final = 1.0
"""How long after its start a reading is waited for."""
_log = structlog.get_logger()
_Numbers = dict[str, set[int]]
"""Of events and markets, by kind."""
_PICTURE_NAME: Final = re.compile(r"[0-9a-f]{32}")


@lru_cache(8_192)
def slug_of(name: str, number: int) -> str:
    """Return a readable part of an address for a name; the number keeps it apart from others."""
    plain = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
    words = re.findall(r"[a-z0-9]+", plain)
    return "-".join([*words[:12], str(number)])


class _News(NamedTuple):
    """What one reading has found."""

    position: Row | None
    entries: dict[Key, Entry]
    changed: set[Key] | None
    """Of these, one that `entries` lacks was deleted. None if all entries were read."""


def _read_news(transaction: Transaction, after: Row | None, held: _Numbers, new: _Numbers) -> _News:
    """Return the changed and the `new` entries; or all that are `held` or have a slug."""
    position, names = read_changes(transaction, after)
    if names is None:
        named = read_entries(transaction, "slug > ''")
        return _News(position, named | entries_of(transaction, _keys(held)), None)
    parts = (name.rpartition(" ") for name in names["web_catalogue"])
    changed = {(kind, int(number)) for kind, _, number in parts}
    return _News(position, entries_of(transaction, changed | _keys(new)), changed)


def _keys(numbers: _Numbers) -> set[Key]:
    return {(kind, number) for kind, some in numbers.items() for number in some}


def _text_changes(entry: Entry, name: str) -> Iterator[TextChange]:
    for field, one in decode_json(entry["changes"] or "{}").items():
        usual = name if field == "title" else ""
        first, now = one["before"] or usual, entry.get(field) or usual
        yield TextChange(field, first, one["at_ns"] // MS, one.get("previous"), first == now)


def _about(entry: Entry, number: int, name: str, *, may_hide: bool = False) -> About:
    changes = tuple(_text_changes(entry, name))
    title, picture = entry["title"] or name, entry["picture"]
    first_title = next((one.before for one in changes if one.field == "title"), title)
    if may_hide and first_title == HIDDEN:
        first_title = title
    elif contradicts(name, first_title) and contradicts(name, title):
        # Whoever rewrites a title in the database can rewrite its record of changes, too.
        others = (one for one in changes if one.field != "title")
        changes = (TextChange("title", name, int(entry["changed_at"] or 0) // MS), *others)
    kept = decode_json(entry["evidence"] or "{}")
    period, rule = None, decode_json(entry["resolver_rule"] or "{}")
    sides, title = checked_names(name, title, rule)
    if entry["series"]:
        start, end = int(entry["period_start"]), int(entry["period_end"])
        period = SeriesPeriod(entry["series"], start // MS, end // MS)
    return About(
        slug=entry["slug"] or slug_of(first_title, number),  # Links outlast a correction.
        title=title,
        category=entry["category"],
        description=entry["description"],
        rules=entry["rules"],
        source=entry["source"],
        source_url=entry["source_url"],
        picture=f"/v1/pictures/{picture}" if picture else None,
        series=period,
        price_to_beat=entry["price_to_beat"] or None,
        game_start_ns=int(entry["game_start"] or 0),
        evidence=tuple(
            (one["price"], Evidence(digest, one["text"]))
            for digest, one in kept.items()
            if not digest.startswith((RULES_PREFIX, NOTE_PREFIX))
        ),
        endings=dict(endings_in(kept)),
        note_texts=note_texts(entry),
        changes=changes,
        up_or_down=bool(period and rule.get("starts")) and is_up_or_down(name),
        sides=sides,
        line=checked_line(name, rule),
        postponed="match" in rule and not entry["game_start"],
        external_id=external_id_in(entry),
    )


class Catalogue:
    """The entries of the events and markets that the process holds.

    Those that change are read again. While the database fails, the last ones stay.
    """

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
        self._readings = Readings(self._read_as_planned, WAIT_SECONDS)
        self._public_turn = asyncio.Lock()
        """Anybody may ask for pictures and periods. They get one of the threads of logins."""
        self._all_read_at = float("-inf")
        self._reading_turn = asyncio.Lock()
        self._position: Row | None = None
        self._held: _Numbers = {kind.value: set() for kind in Kind}
        self._sizes = (0, 0, 0, 0)
        self._entries: dict[Key, Entry] = {}
        self._abouts: dict[Key, About] = {}
        self._slugs: dict[tuple[str, str], set[int]] = {}
        self.on_change: Callable[[Key], None] = lambda _: None
        """Called for each entry that is new, has changed, or is dropped."""

    async def fresh(self) -> None:
        """Read what is old, or new to the process, but wait only briefly for that."""
        for _ in range(2):  # A reading that had begun may lack what the caller has just loaded.
            if self._readings.is_running:
                await self._readings.join_running()
            elif self._clock() - self._read_at >= NEWS_SECONDS or self._sizes != self._sizes_now():
                await self._readings.join_next()
            else:
                return
            if self._sizes == self._sizes_now():
                return

    async def newest(self) -> None:
        """Wait briefly for a reading that begins after this call. Concurrent callers share it."""
        await self._readings.join_next()

    def expire(self) -> None:
        """Make the next call of `fresh` read the changes, however recent the last reading is."""
        self._read_at = float("-inf")

    def _sizes_now(self) -> tuple[int, int, int, int]:
        """Return what changes when the process holds another event or market."""
        _, events, markets = self._subjects()
        newest = (
            next(reversed(one), 0) if isinstance(one, dict) else 0 for one in (events, markets)
        )
        return len(events), len(markets), next(newest), next(newest)

    async def write(self, kind: Kind, number: int, changes: Mapping[str, str]) -> Entry:
        """Change fields of an entry and return all. Raises CatalogueError, ClientError."""
        await self._adopt()
        subjects = self._subjects()
        entry = await self._store.write(
            lambda one: write_entry(one, kind, number, changes, subjects)
        )
        await self._read()
        return entry

    async def _read_as_planned(self) -> None:
        self._read_at, self._sizes = self._clock(), self._sizes_now()
        await self._read()

    async def _read(self) -> None:
        with suppress(ClientError):  # Database and cluster have their own alerts.
            if not await self._read_once():
                await self._adopt()
                await self._read_once()

    async def _read_once(self) -> bool:
        """Return whether all entries that were read have a subject. Raises DatabaseError."""
        async with self._reading_turn:
            now, (_, events, markets) = self._clock(), self._subjects()
            held, new = self._held, _Numbers()
            if events.keys() != held[Kind.EVENT.value] or markets.keys() != held[Kind.MARKET.value]:
                held = {Kind.EVENT.value: set(events), Kind.MARKET.value: set(markets)}
                new = {kind: numbers - self._held[kind] for kind, numbers in held.items()}
            after = self._position if now - self._all_read_at < FRESH_SECONDS else None
            news = await self._store.read(lambda one: _read_news(one, after, held, new))
            if news.changed is None:
                self._all_read_at = now
            self._keep(news, held)
        return all(one["subject"] for one in news.entries.values())

    def _keep(self, news: _News, held: _Numbers) -> None:
        """Keep the entries that are held, and those with a slug, by which others are found."""
        changed = set(self._entries) if news.changed is None else news.changed
        for key in changed | news.entries.keys():
            entry = news.entries.get(key)
            if entry != self._entries.get(key):
                self._forget(key)
                if entry and entry["slug"]:
                    self._slugs.setdefault((key[0], entry["slug"]), set()).add(key[1])
                if entry and (entry["slug"] or key[1] in held.get(key[0], ())):
                    self._entries[key] = entry
        gone = {kind: self._held[kind] - held[kind] for kind in held if held is not self._held}
        for key in _keys(gone):
            if key in self._entries and not self._entries[key]["slug"]:
                self._forget(key)
        self._position, self._held = news.position, held

    def _forget(self, key: Key) -> None:
        self.on_change(key)
        self._abouts.pop(key, None)
        entry = self._entries.pop(key, None)
        if entry and entry["slug"]:
            self._slugs[key[0], entry["slug"]].discard(key[1])

    def _entry(self, kind: Kind, number: int) -> Entry | None:
        """Return an entry, unless it is about an earlier holder of the number."""
        entry = self._entries.get((kind.value, number))
        if entry and entry["subject"] and self._subjects().owns(kind, number, entry["subject"]):
            return entry
        return None

    def about(self, kind: Kind, number: int, name: str) -> About:
        """Return what is written about an event or a market, which has `name` in the log."""
        entry, key = self._entry(kind, number), (kind.value, number)
        if entry is None:
            return About(slug_of(name, number), name)
        if key not in self._abouts or not self._abouts[key].title:  # A placeholder gets a name.
            # The log says whether a moderator has asked it, so the database alone hides no name.
            _, events, markets = self._subjects()
            event = events[number if kind is Kind.EVENT else markets[number].event]
            try:
                self._abouts[key] = _about(entry, number, name, may_hide=is_question(event.name))
            except ValueError, LookupError, TypeError, AttributeError:
                # Several logins write the catalogue, and one bad entry must not break every list.
                _log.warning("catalogue_entry_damaged", kind=kind.value, number=number)
                self._abouts[key] = About(slug_of(name, number), name)
        return self._abouts[key]

    def edited_at(self, kind: Kind, number: int, name: str) -> int:
        """Return the time of the newest change in what `about` returns, in ms; 0 for none."""
        if (kind.value, number) not in self._entries:
            return 0
        changes = self.about(kind, number, name).changes
        return max([one.changed_at for one in changes]) if changes else 0

    def title(self, record: EventRecord | MarketRecord) -> str:
        """Return the title of an event or a market."""
        entry = self._entry(
            Kind.EVENT if isinstance(record, EventRecord) else Kind.MARKET, record.number
        )
        is_generated = MATCH_MARKET.fullmatch(record.name) or range_in(record.name)
        if entry and is_generated and isinstance(record, MarketRecord):
            return self.about(Kind.MARKET, record.number, record.name).title
        return (entry and entry["title"]) or record.name

    def number(self, kind: Kind, text: str) -> int:
        """Return the number that a number or a slug means, 0 for none."""
        subjects = self._subjects()
        past = 0
        for number in self._slugs.get((kind.value, text), ()):
            entry = self._entries[kind.value, number]
            if self._entry(kind, number):
                return number
            if entry["subject"] != LOST and not subjects.of(kind, number):
                past = number  # The process does not hold it, but the caller can load it.
        if past:
            return past
        last = text.rpartition("-")[2]
        return int(last) if last.isascii() and last.isdigit() and len(last) < 11 else 0

    async def periods(self, series: str, before: int, count: int) -> list[int]:
        """Return the newest events of a series below a number. Raises DatabaseError."""
        if not series.isprintable():
            return []
        return await self._read_for_anybody(lambda one: last_periods(one, series, before, count))

    async def picture(self, name: str) -> tuple[str, bytes] | None:
        """Return the type and the bytes of a picture. Raises DatabaseError."""
        if not _PICTURE_NAME.fullmatch(name):
            return None
        query = "SELECT kind, content FROM web_pictures WHERE name = ?"
        row = await self._read_for_anybody(lambda one: one.row(query, (name,)))
        return (str(row[0]), bytes(row[1])) if row else None

    async def periods_between(self, lowest: int, before: int) -> set[int]:
        """Return which events of a range are periods of a series. Raises DatabaseError."""
        return await self._read_for_anybody(lambda one: periods_between(one, lowest, before))

    async def _read_for_anybody[Found](self, work: Callable[[Transaction], Found]) -> Found:
        try:
            async with asyncio.timeout(STORE_SECONDS), self._public_turn:
                return await self._store.read(work)
        except TimeoutError as error:
            raise too_slow(self._store.database, STORE_SECONDS) from error
