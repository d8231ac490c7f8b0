"""Titles at the command line. The log has a short name, and the catalogue has the title."""

from collections.abc import Iterable, Mapping
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.client import Client, ClientError
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.runtime.catalogue.waiting_rules import waiting_rules, with_waiting_rules
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.titles import log_name
from quorumbook.cluster.runtime.venue.clients import cluster_id_of
from quorumbook.config import ConfigError

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.catalogue.tables import Entry, Key, Subjects
    from quorumbook.cluster.services.markets.texts import CatalogueAccess

_SINGLY_MAX: Final = 100
"""More events than this are read as one list."""
_CATALOGUE_FAILURES: Final = (ClientError, ConfigError, DeploymentError, OSError)


class Titles(NamedTuple):
    """The titles that the catalogue has, by number."""

    events: Mapping[int, str]
    markets: Mapping[int, str]

    def of(self, record: EventRecord | MarketRecord) -> str:
        """Return the title of an event or a market, or else its name."""
        known = self.events if isinstance(record, EventRecord) else self.markets
        return known.get(record.number, record.name)


def catalogue_of(data: Path, *, writes: bool = True) -> closing[CatalogueAccess]:
    """Return the catalogue of the cluster in `data`. Most commands start faster without it."""
    from quorumbook.cluster.services.markets.texts import CatalogueAccess
    from quorumbook.cluster.services.web.users.installation import catalogue_address

    return closing(CatalogueAccess(catalogue_address(data, writes=writes)))


def read_texts(
    data: Path, events: Iterable[EventRecord], markets: Iterable[MarketRecord]
) -> dict[Key, Entry]:
    """Return the catalogue's entries of events and their markets; none while the database fails."""
    from quorumbook.cluster.runtime.catalogue.tables import Subjects

    cluster_id = cluster_id_of(data)
    subjects = Subjects(
        cluster_id, {one.number: one for one in events}, {one.number: one for one in markets}
    )
    try:
        with catalogue_of(data, writes=False) as catalogue:
            return catalogue.entries(subjects)
    except _CATALOGUE_FAILURES as error:
        print_lines(f"warning: titles are missing: {error}", err=True)
        return {}


def read_titles(
    data: Path, events: Iterable[EventRecord], markets: Iterable[MarketRecord]
) -> Titles:
    """Return the titles of events and of markets in them; none while the database fails."""
    entries = read_texts(data, events, markets)
    found: dict[str, dict[int, str]] = {"event": {}, "market": {}}
    for (kind, number), entry in entries.items():
        if entry["title"]:
            found[kind][number] = entry["title"]
    return Titles(found["event"], found["market"])


async def titles_of(data: Path, client: Client, markets: list[MarketRecord]) -> Titles:
    """Return the titles of markets and of their events."""
    numbers = {one.event for one in markets}
    if len(numbers) <= _SINGLY_MAX:
        events = [one for one in await each(client.queries.event, numbers) if one]
    else:
        events = await client.queries.events(archived=False)
        if not numbers <= {one.number for one in events}:
            events = await client.queries.events()
        events = [one for one in events if one.number in numbers]
    return read_titles(data, events, markets)


async def titles_of_all(data: Path, client: Client, *, archived: bool = True) -> Titles:
    """Return the titles of all markets, or of those that are not archived."""
    return await titles_of(data, client, await client.queries.markets(archived=archived))


def first_texts(data: Path, title: str, rules: str = "") -> dict[str, str]:
    """Return what the log cannot hold of a new event or market, once the catalogue can keep it."""
    texts = {"title": title if log_name(title) != title else "", "rules": rules}
    if not any(texts.values()):
        return {}
    with failures_explained(ClientError):
        open_deployment(data)
        with catalogue_of(data) as catalogue:
            catalogue.prepare()
    return texts


async def keep_texts(
    data: Path,
    client: Client,
    texts: Mapping[str, str],
    *,
    event: int = 0,
    market: int = 0,
    name: str = "",
) -> None:
    """Write the first texts of a new event or market, if there are any.

    `name` is the one that a placeholder will have in the log.
    """
    if not texts:
        return
    from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry

    subjects = await _subjects_of(client, event=event, market=market, name=name)
    kind = Kind.MARKET if market else Kind.EVENT
    with catalogue_of(data) as catalogue, catalogue.writing() as transaction:
        write_entry(transaction, kind, market or event, texts, subjects, is_original=True)


async def keep_rules(data: Path, client: Client, market: int, text: str) -> None:
    """Publish a market's rules if the log has their hash. Otherwise keep them for their vote."""
    from quorumbook.cluster.runtime.catalogue.tables import Kind, own_entry, write_entry

    terms = await client.queries.market_terms(market)
    if terms is not None and terms.rules_hash == rules_hash(text):
        await keep_texts(data, client, {"rules": text}, market=market)
        return
    subjects = await _subjects_of(client, market=market)
    with catalogue_of(data) as catalogue, catalogue.writing() as transaction:
        transaction.lock("web_catalogue")  # The column also has other people's texts.
        changes = with_waiting_rules(own_entry(transaction, Kind.MARKET, market, subjects), text)
        write_entry(transaction, Kind.MARKET, market, changes, subjects, is_original=True)


async def publish_voted_rules(data: Path, client: Client, market: int, digest: bytes) -> bool:
    """Publish the rules that have waited for a vote. Return whether traders can read them now."""
    found = await client.queries.market(market)
    event = await client.queries.event(found.event) if found else None
    assert found is not None
    assert event is not None
    entries = read_texts(data, [event], [found])
    entry = entries.get(("market", market), {})
    if text := waiting_rules(entry, digest):
        try:
            await keep_texts(data, client, {"rules": text}, market=market)
        except _CATALOGUE_FAILURES as error:
            print_lines(f"warning: the catalogue cannot be written: {error}", err=True)
            return False
        return True
    published = entry.get("rules") or entries.get(("event", event.number), {}).get("rules", "")
    return not any(digest) or rules_hash(published) == digest


async def _subjects_of(
    client: Client, *, event: int = 0, market: int = 0, name: str = ""
) -> Subjects:
    from quorumbook.cluster.runtime.catalogue.tables import Subjects

    found = await client.queries.market(market) if market else None
    if found and name:
        found = found._replace(name=name)
    parent = await client.queries.event(found.event if found else event)
    assert parent is not None
    return Subjects(client.cluster_id, {parent.number: parent}, {market: found} if found else {})
