"""Exact names of events and markets, for the APIs of other exchanges."""

from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.services.web.exchange.catalogue import Catalogue, Kind, slug_of


def is_named(
    catalogue: Catalogue, kind: Kind, record: EventRecord | MarketRecord, name: str
) -> bool:
    """Return whether a name is the number of a record, its slug, or the slug that it had first.

    The catalogue finds a record by the number at the end of any text. For a program that was
    written for another exchange, `fed-rate-cut-2` must not mean market 2.
    """
    slug = catalogue.about(kind, record.number, record.name).slug
    return name in {str(record.number), slug, slug_of(record.name, record.number)}
