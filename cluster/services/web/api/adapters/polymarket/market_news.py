"""The events `new_market` and `market_resolved` of the market channel."""

import asyncio
from contextlib import suppress
from typing import Any, Final, Protocol

from msgspec.json import encode

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
    token_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import (
    SETTLED,
    KnownMarket,
    known_market,
    outcome_name,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.token_topic import now_text
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

CHECK_SECONDS: Final = 0.5


class Reader(Protocol):
    """A connection."""

    def send(self, message: bytes) -> None:
        """Send a message."""

    def follows(self, market: int) -> bool:
        """Return whether the client follows a token of a market."""


class MarketNews:
    """Announces new markets to all readers, and results to those who follow the market.

    It compares lists instead of following changes, so it misses nothing while the cluster is gone.
    """

    def __init__(self, services: Services) -> None:
        """Begin without readers."""
        self._services = services
        self._readers: set[Reader] = set()
        self._task: asyncio.Task[None] | None = None

    async def add(self, reader: Reader) -> None:
        """Send what happens from now on. Raises ClientError."""
        await self._services.markets.fresh()
        self._readers.add(reader)
        if self._task is None:
            self._task = shared_task(self._run(self._settled({})))

    def remove(self, reader: Reader) -> None:
        """Send nothing more."""
        self._readers.discard(reader)
        if not self._readers and self._task is not None:
            self._task.cancel()
            self._task = None

    def _settled(self, announced: dict[int, bool]) -> dict[int, bool]:
        """Return for each market whether it has its result. One from the archive is no news."""
        lists = self._services.markets.lists
        return {
            number: one.state in SETTLED
            for number, one in lists.markets.items()
            if number in announced or number not in lists.archived
        }

    async def _run(self, announced: dict[int, bool]) -> None:
        compared = None
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            with suppress(ClientError, Problem):  # The next round tries again.
                await self._services.fresh()
                if (changes := self._services.markets.lists.changes) != compared:
                    await self._compare(announced)
                    compared = changes

    async def _compare(self, announced: dict[int, bool]) -> None:
        settled = self._settled(announced)
        for number in announced.keys() - settled.keys():
            del announced[number]
        for number, is_settled in settled.items():
            if announced.get(number) is not is_settled:
                known = await known_market(self._services, number)
                self._announce(known, is_new=number not in announced)
                announced[number] = known.record.state in SETTLED

    def _announce(self, known: KnownMarket, *, is_new: bool) -> None:
        if is_new:
            message = encode(self._new_market(known))
            for reader in self._readers:
                reader.send(message)
        if known.record.state in SETTLED:
            message = encode(self._market_resolved(known))
            for reader in self._readers:
                if reader.follows(known.record.number):
                    reader.send(message)

    def _new_market(self, known: KnownMarket) -> dict[str, Any]:
        fields = self._describe(known)
        return {
            "event_type": "new_market",
            **fields,
            "condition_id": fields["market"],
            "clob_token_ids": fields["assets_ids"],
            "active": known.record.state != MarketState.CREATED,
            "order_price_min_tick_size": known.tick_text,
            "group_item_title": fields["question"],
        }

    def _market_resolved(self, known: KnownMarket) -> dict[str, Any]:
        """Return the message for a result. One between 0 and 1 has no winner."""
        fields = self._describe(known)
        winner = {PRICE_SCALE: 0, 0: 1}.get(known.record.price)
        return {
            "event_type": "market_resolved",
            **fields,
            "winning_asset_id": "" if winner is None else fields["assets_ids"][winner],
            "winning_outcome": "" if winner is None else fields["outcomes"][winner],
        }

    def _describe(self, known: KnownMarket) -> dict[str, Any]:
        services, record = self._services, known.record
        about = services.catalogue.about(Kind.MARKET, record.number, record.name)
        event = services.markets.events.get(record.event)
        parent = services.catalogue.about(Kind.EVENT, record.event, event.name if event else "")
        tokens = [Token(record.number, is_yes=True), Token(record.number, is_yes=False)]
        return {
            "id": str(record.number),
            "question": about.title,
            "market": condition_text(record.number),
            "slug": about.slug,
            "description": about.rules or about.description,
            "assets_ids": [token_text(services.key, one) for one in tokens],
            "outcomes": [outcome_name(services, one) for one in tokens],
            "event_message": {
                "id": str(record.event),
                "ticker": parent.slug,
                "slug": parent.slug,
                "title": parent.title,
                "description": parent.rules or parent.description,
            },
            "tags": [one for one in [about.category or parent.category] if one],
            "timestamp": now_text(),
        }
