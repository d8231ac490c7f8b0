"""The titles of recorded markets, from the database alone, so that a report needs no node."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.source import read_source
from quorumbook.cluster.runtime.catalogue.external_ids import external_id_in
from quorumbook.cluster.runtime.catalogue.tables import Entry, Kind, entries_of, subject_of
from quorumbook.cluster.services.web.exchange.side_names import checked_names
from quorumbook.config.json_text import decode_json


@dataclass(frozen=True)
class Title:
    """The title of a market, and that of its event."""

    event: str
    market: str
    sides: tuple[str, ...] = ()
    """What YES and NO stand for, such as two teams; empty if they have no names."""
    external_id: str | None = None
    """Of the market. Like the titles, it is the catalogue's, and not checked against the log."""
    event_external_id: str | None = None

    @property
    def whole(self) -> str:
        """Both in one text, without repeating what they share."""
        return self.market if self.event in self.market else f"{self.event}: {self.market}"


def read_titles(transaction: Transaction, markets: Sequence[int]) -> dict[int, Title]:
    """Return the titles of those markets that are recorded. A match is named by its teams.

    A market without a title, or a login that may not read the catalogue, gets the log's names.
    """
    rows = [
        row
        for places, some in in_lists(markets)
        for row in transaction.rows(
            "SELECT market, name, event, (SELECT name FROM history_events e "  # noqa: S608 - only placeholders
            f"WHERE e.event = m.event) FROM history_markets m WHERE market IN ({places})",
            some,
        )
    ]
    keys = {(Kind.MARKET.value, row[0]) for row in rows}
    keys |= {(Kind.EVENT.value, row[2]) for row in rows}
    entries = entries_of(transaction, keys) if transaction.may_read("web_catalogue") else {}
    cluster = read_source(transaction).cluster_id
    titles = {}
    for market, name, event, event_name in rows:
        names = event_name or "", name
        of_event = _own(entries.get((Kind.EVENT.value, event)), cluster, names[:1])
        of_market = _own(entries.get((Kind.MARKET.value, market)), cluster, names)
        (_, event_title), (sides, title) = _names(of_event, names[0]), _names(of_market, name)
        ids = external_id_in(of_market) or None, external_id_in(of_event) or None
        titles[market] = Title(event_title, title, sides, *ids)
    return titles


def _own(entry: Entry | None, cluster: bytes, names: Sequence[str]) -> Entry:
    """Return an entry; an empty one if it is about an earlier holder of its number."""
    return entry if entry and entry["subject"] == subject_of(cluster, *names) else {}


def _names(entry: Entry, name: str) -> tuple[tuple[str, ...], str]:
    """Return an entry's sides and title."""
    if not entry:
        return (), name
    return checked_names(name, entry["title"] or name, decode_json(entry["resolver_rule"] or "{}"))
