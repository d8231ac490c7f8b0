"""What a web process knows of the house, and whose orders wait for it."""

import asyncio
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from math import isinf
from typing import Final

import structlog

from quorumbook.client import ClientError
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.parlay_records import HouseRecord
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer, OfferedLeg, read_offer
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.node.domain.terms import MarketState

_log = structlog.get_logger()
_OFFER_SECONDS: Final = 0.25
"""The maker writes twice a second."""
_RECORD_SECONDS: Final = 10.0


def already_pending() -> Problem:
    """Return the refusal of an owner's second bid or sale."""
    message = "another parlay of yours waits for the house: try again when it has its answer"
    return refused("parlay_pending", message, http_status=409, wait_ms=1_000)


class House:
    """The house's offer. All requests of a moment share one reading."""

    def __init__(
        self, store: Store, queries: Queries, markets: Markets, clock: Callable[[], float]
    ) -> None:
        """Read nothing until it is needed."""
        self._store = store
        self._queries = queries
        self._markets = markets
        self._clock = clock
        self._reading: asyncio.Task[Offer] | None = None
        self._offer_at = self._record_at = float("-inf")
        self._record: HouseRecord | None = None
        self._pending: set[Hashable] = set()

    async def is_active(self) -> bool:
        """Return whether parlays are switched on, or some are still open. Raises ClientError."""
        found = await self._current_record()
        return found is not None and bool(found.most_open or found.open)

    async def offer(self) -> Offer:
        """Return the offer. Raises ClientError, DatabaseError."""
        is_old = self._clock() - self._offer_at > _OFFER_SECONDS
        if self._reading is None or (is_old and self._reading.done()):
            self._offer_at, self._reading = self._clock(), shared_task(self._read())
            # If all callers have left, asyncio would log the error as never retrieved.
            self._reading.add_done_callback(lambda one: one.cancelled() or one.exception())
        return await asyncio.shield(self._reading)

    @contextmanager
    def only_order_of(self, owner: Hashable) -> Iterator[None]:
        """Run a block unless the owner is in another one. Raises Problem."""
        if owner in self._pending:
            raise already_pending()
        self._pending.add(owner)
        try:
            yield
        finally:
            self._pending.remove(owner)

    async def _read(self) -> Offer:
        terms, legs = await self._store.read(read_offer)
        await self._markets.fresh()
        if terms and self._has_fee(await self._current_record()):
            terms = terms._replace(places=0)  # Older parlays can still be cashed out.
        return Offer(terms, {market: one for market, one in legs.items() if self._is_real(one)})

    async def _current_record(self) -> HouseRecord | None:
        """While the nodes do not answer, the last reading stays."""
        if self._clock() - self._record_at > _RECORD_SECONDS:
            try:
                self._record = await self._queries.house(linearizable=False)
            except ClientError:
                if isinf(self._record_at):
                    raise
            self._record_at = self._clock()
            if self._has_fee(self._record):
                _log.warning("parlays_off", reason="the house's fee schedule charges bettors")
        return self._record

    def _has_fee(self, record: HouseRecord | None) -> bool:
        """Return whether a bet would cost more than the stake that its bettor has accepted."""
        schedule = self._markets.schedules.get(record.schedule) if record else None
        return schedule is not None and schedule.maker_bps > 0

    def _is_real(self, leg: OfferedLeg) -> bool:
        """Return whether the leg's market trades, under the name that two nodes have confirmed."""
        record = self._markets.markets.get(leg.market)
        is_open = self._markets.state(leg.market) == MarketState.OPEN
        # A withdrawn leg stays, so that a refusal can say that its match has started.
        return (
            record is not None
            and record.name == leg.market_name
            and (is_open or not leg.expires_ns)
        )
