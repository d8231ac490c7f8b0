"""What a member of staff or an operator works with: a session with the nodes, and the catalogue."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.history.database import Transaction
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.catalogue.tables import Entry, Key, Subjects
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import is_staff, protection_of
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain import since
from quorumbook.node.domain.role_table import READ_EVERYTHING

CATALOGUE_FAILURES: Final = (ClientError, DeploymentError, OSError)


class RefusedError(DeploymentError):
    """A request does not fit its event, and nothing was sent. The message says why."""


class Office:
    """One person's access. Whatever uses it may also raise ClientError."""

    def __init__(
        self,
        client: Client,
        catalogue: CatalogueAccess | None,
        cluster_id: bytes,
        warn: Callable[[str], None],
    ) -> None:
        """Work with `client`, which must be open for anything but a review.

        `catalogue` is None on a machine that does not know the database. A dispute or a correction
        must not wait for a database, so `warn` gets what is missing while that fails.
        """
        self.client: Final = client
        self.queries: Final = client.queries
        self.cluster_id: Final = cluster_id
        self.warn: Final = warn
        self._catalogue = catalogue

    def with_warnings(self, warn: Callable[[str], None]) -> Office:
        """Return the same access for one piece of work, whose warnings go to `warn`."""
        return Office(self.client, self._catalogue, self.cluster_id, warn)

    @property
    def is_staff(self) -> bool:
        """Whether the key is that of a member of staff, and not an operator's."""
        return is_staff(self.client)

    @property
    def reads_limits(self) -> bool:
        """Whether the key may ask for the limits of staff, and for the maker's cash."""
        return self.is_staff or self.client.session.role in READ_EVERYTHING

    @property
    def catalogue(self) -> CatalogueAccess:
        """The catalogue. Raises DeploymentError if this machine does not know it."""
        if self._catalogue is None:
            raise DeploymentError(
                "this machine does not know the database of the web processes: name it in "
                "QUORUMBOOK_HISTORY"
            )
        return self._catalogue

    async def needs_second_person(self) -> bool:
        """Return whether this person's results wait for somebody else."""
        return self.is_staff or bool((await protection_of(self.client)).operators)

    async def has_steps(self) -> bool:
        """Return whether rules 10 apply, and not rules 9. Raises RefusedError under older ones."""
        rules = (await self.queries.status(linearizable=True)).rules_version
        if rules < OLDEST_RULES:
            raise RefusedError(f"this needs rules {OLDEST_RULES}: run `quorumbook upgrade`")
        return rules >= since.SIGNED_RESULTS_HALT

    async def votes(self) -> list[VoteRecord]:
        """Return the votes that wait. Staff see those about their events, and a stopper none."""
        if self.is_staff:
            return await self.queries.staff_votes()
        return await self.queries.votes() if self.client.session.role in READ_EVERYTHING else []

    def subjects(self, events: Iterable[EventRecord], markets: Iterable[MarketRecord]) -> Subjects:
        """Return what identifies these events and markets in the catalogue."""
        by_number = {event.number: event for event in events}
        return Subjects(self.cluster_id, by_number, {market.number: market for market in markets})

    async def entries(self, subjects: Subjects) -> dict[Key, Entry]:
        """Return the catalogue's entries, which are not checked yet; none while it fails."""
        try:
            return await asyncio.to_thread(self.catalogue.entries, subjects)
        except CATALOGUE_FAILURES as error:
            self.warn(f"titles are missing: {error}")
            return {}

    async def write(self, work: Callable[[Transaction], None]) -> None:
        """Change the catalogue in one transaction. Raises one of CATALOGUE_FAILURES."""

        def write() -> None:
            with self.catalogue.writing() as transaction:
                work(transaction)

        await asyncio.to_thread(write)


async def ask_each[T](ask: Callable[[int], Awaitable[T | None]], numbers: Sequence[int]) -> list[T]:
    """Return the answers to one query about many numbers, of which several are sent at once."""
    return [answer for answer in await each(ask, numbers) if answer is not None]
