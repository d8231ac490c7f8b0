"""The catalogue for programs other than the web process. None has to have run before."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Final, override

from quorumbook.client.history.database import (
    POSTGRESQL,
    Database,
    Transaction,
    WaitLimits,
    open_database,
)
from quorumbook.cluster.runtime.catalogue.migrations import FIRST, MIGRATIONS, migrate
from quorumbook.cluster.runtime.catalogue.store import LIMITS
from quorumbook.cluster.runtime.catalogue.tables import (
    Entry,
    Key,
    Kind,
    Subjects,
    entries_of,
    entry_titles,
    own_entry,
    write_entry,
    write_picture,
)
from quorumbook.cluster.runtime.parsing.titles import log_name, name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.cluster.services.markets.safeguards import rule_columns
from quorumbook.cluster.services.markets.secret_addresses import comparable, public, without_keys
from quorumbook.cluster.services.markets.source import repair_text, source_in_use
from quorumbook.config.json_text import decode_json, encode_json

_AT_ONCE: Final = WaitLimits(connect=2.0, lock=2.0, statement=5.0)


class CatalogueAccess:
    """Opens the database when it is first needed. Its methods block and raise DatabaseError."""

    def __init__(self, address: str) -> None:
        """Use the database at `address`."""
        self._address = address
        self._database: Database | None = None

    def prepare(self) -> Database:
        """Return the database, with its tables."""
        if self._database is None:
            database = open_database(self._address, limits=LIMITS)
            try:
                migrate(database, until=FIRST)
            except BaseException:
                database.close()
                raise
            self._database = database
        return self._database

    @contextmanager
    def writing(self) -> Iterator[Transaction]:
        """Yield a transaction beside which nobody else changes the catalogue."""
        with self.prepare().transaction() as transaction:
            transaction.lock("web_catalogue")
            yield transaction

    def entries(self, subjects: Subjects) -> dict[Key, Entry]:
        """Return the entries about some events and markets. This creates and changes nothing."""
        keys = [(Kind.EVENT.value, number) for number in subjects.events]
        keys += [(Kind.MARKET.value, number) for number in subjects.markets]
        return {
            (kind, number): entry
            for (kind, number), entry in self._read(entries_of, keys).items()
            if not entry["subject"] or subjects.owns(Kind(kind), number, entry["subject"])
        }

    def titles(self, keys: list[Key]) -> dict[Key, str]:
        """Return titles to search in. After a restore, one may be that of a lost market."""
        return self._read(entry_titles, keys)

    def _read[T](
        self, read: Callable[[Transaction, list[Key]], dict[Key, T]], keys: list[Key]
    ) -> dict[Key, T]:
        if not self._address.startswith(POSTGRESQL) and not Path(self._address).exists():
            return {}
        with closing(open_database(self._address, create=False, limits=_AT_ONCE)) as database:
            if database.version(FIRST) < len(MIGRATIONS[FIRST]):
                return {}
            with database.transaction(read_only=True) as transaction:
                return read(transaction, keys)

    def close(self) -> None:
        """Close the connections."""
        if self._database is not None:
            self._database.close()


class OpenCatalogue(CatalogueAccess):
    """The catalogue in a database that a service keeps open, and has migrated."""

    def __init__(self, database: Database) -> None:
        """Use `database`, which its owner closes."""
        super().__init__("")
        self._database = database

    @override
    def _read[T](
        self, read: Callable[[Transaction, list[Key]], dict[Key, T]], keys: list[Key]
    ) -> dict[Key, T]:
        with self.prepare().transaction(read_only=True) as transaction:
            return read(transaction, keys)


def planned_entry(event: EventPlan, market: MarketPlan | None) -> Entry:
    """Return what a file says about an event or one of its markets, without the picture."""
    plan = market or event
    entry = {**asdict(plan.texts), "title": plan.title}
    del entry["picture"]
    if period := event.period:
        entry |= {"series": period.series, "period_start": str(period.start_ns)}
        entry["period_end"] = str(period.end_ns)
    if market and market.starts_ns and not market.rule:
        entry["game_start"] = str(market.starts_ns)
    if market and market.rule and market.rule.above is not None and not market.rule.range:
        entry["price_to_beat"] = f"{market.rule.above:f}"
    if market and market.rule:
        entry["resolver_rule"] = encode_json(rule_columns(market.rule)).decode()
    if market and (match := market.match):
        rule = {"source": market.texts.source, "match": match.rule, "sides": match.sides}
        entry["resolver_rule"] = encode_json(rule | {"teams": match.names}).decode()
    return entry


def is_corrected(shown: str, planned: str, name: str) -> bool:
    """Return whether the file has a new title, and the catalogue still the first."""
    first = name_key(name)
    return name_key(log_name(plain_name(shown))) == first != name_key(log_name(plain_name(planned)))


def add_texts(
    transaction: Transaction,
    key: Key,
    subjects: Subjects,
    planned: Mapping[str, str],
    picture: bytes | None,
    *,
    is_original: bool,
) -> None:
    """Write the texts of a file, once: what an operator has written or corrected stays."""
    kind, number = Kind(key[0]), key[1]
    known = own_entry(transaction, kind, number, subjects)
    missing = {name: text for name, text in planned.items() if text and not known.get(name)}
    changes = {} if known.get("title") else missing
    if "resolver_rule" in missing:  # Also of a market that was created by hand.
        changes["resolver_rule"] = missing["resolver_rule"]
    if is_corrected(known.get("title", ""), planned["title"], subjects.name(kind, number)):
        write_entry(transaction, kind, number, {"title": planned["title"]}, subjects)
    if picture is not None and not known.get("picture"):
        changes["picture"] = write_picture(transaction, picture)
    if changes:
        write_entry(transaction, kind, number, changes, subjects, is_original=is_original)
    if hidden := _without_secrets(known):  # As a change, traders would be shown the first text.
        write_entry(transaction, kind, number, hidden, subjects, is_original=True)


def _without_secrets(known: Entry) -> Entry:
    """Return new texts for those in which an earlier version has published a secret."""
    link, rule = known.get("source_url", ""), decode_json(known.get("resolver_rule") or "{}")
    texts = {
        "source": without_keys(known.get("source", "")),
        "source_url": link if without_keys(link) == link else "",
    }
    if rule:
        if link and public(link) != link and f" of {link}" in rule["source"]:
            texts["source_url"] = ""
        rule["source"] = comparable(rule["source"])
        texts["resolver_rule"] = encode_json(rule).decode()
    return {name: text for name, text in texts.items() if text != known.get(name, "")}


def show_repair(
    transaction: Transaction, number: int, subjects: Subjects, market: MarketPlan
) -> None:
    """Name a repaired source in the catalogue. Once trading has begun, that shows as a change."""
    if market.rule is None or not (repair := repair_text(market.rule.source)):
        return
    known = own_entry(transaction, Kind.MARKET, number, subjects)
    if hidden := _without_secrets(known):
        write_entry(transaction, Kind.MARKET, number, hidden, subjects, is_original=True)
    source = f"{market.texts.source}, repaired: resolvers read {repair}"
    if known.get("source") != source:
        changes = {"source": source, "source_url": source_in_use(market.rule.source).link}
        write_entry(transaction, Kind.MARKET, number, changes, subjects)
