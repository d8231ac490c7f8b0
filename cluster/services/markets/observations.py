"""Writes into the catalogue what resolvers have read, so that traders can see it."""

from typing import Final

from quorumbook.cluster.runtime.catalogue.tables import (
    FinalScore,
    Kind,
    Subjects,
    own_entry,
    write_entry,
    write_evidence,
)
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.cluster.services.markets.texts import CatalogueAccess, show_repair


class Observations:
    """Its methods block, may be repeated, and raise DatabaseError."""

    def __init__(self, address: str) -> None:
        """Use the database at `address`. It is opened when it is first needed."""
        self._catalogue: Final = CatalogueAccess(address)

    def price_to_beat(self, cluster_id: bytes, listed: Listed, value: str) -> None:
        """Keep the value at the start of a period. The first one that is written stays."""
        subjects = _subjects(cluster_id, listed)
        with self._catalogue.writing() as transaction:
            if not own_entry(transaction, Kind.MARKET, listed.number, subjects).get(
                "price_to_beat"
            ):
                changes = {"price_to_beat": value}
                write_entry(
                    transaction, Kind.MARKET, listed.number, changes, subjects, is_original=True
                )

    def evidence(
        self,
        cluster_id: bytes,
        listed: Listed,
        text: str,
        price: int,
        score: FinalScore | None = None,
    ) -> None:
        """Keep the text whose hash is attested, and the price of YES that it speaks for."""
        subjects = _subjects(cluster_id, listed)
        with self._catalogue.writing() as transaction:
            digest = evidence_hash(text)
            write_evidence(transaction, listed.number, subjects, digest, text, price, score)

    def repair(self, cluster_id: bytes, listed: Listed) -> None:
        """Say that a market's source is repaired, and how."""
        with self._catalogue.writing() as transaction:
            show_repair(transaction, listed.number, _subjects(cluster_id, listed), listed.plan)

    def close(self) -> None:
        """Close the connections."""
        self._catalogue.close()


def _subjects(cluster_id: bytes, listed: Listed) -> Subjects:
    event, market = listed.event_record, listed.record
    return Subjects(cluster_id, {event.number: event}, {market.number: market})
