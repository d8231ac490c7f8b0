"""The market maker of moderators' questions. It runs inside the granter, which funds it.

So it needs no markets file, and the maker of such a file needs no database.
"""

import time
from functools import partial
from pathlib import Path
from typing import Final, override

from blake3 import blake3

from quorumbook.client import Client
from quorumbook.client.history.database import Transaction
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    REQUESTS,
    requests_about,
    requests_after,
)
from quorumbook.cluster.runtime.catalogue.questions import is_question, subject_of
from quorumbook.cluster.runtime.catalogue.reward_terms import exclude
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.service.source import Source
from quorumbook.cluster.runtime.venue.deposits import credit, open_account
from quorumbook.cluster.runtime.venue.play_money import play_currency
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.funding import cash_for_rows
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.cluster.services.markets.maker.running import Exchange, make_markets
from quorumbook.cluster.services.play.moderation.asking import plan_of
from quorumbook.cluster.services.play.moderation.sole_work import SoleWork
from quorumbook.node.domain.limits import Limit
from quorumbook.node.wallet.registration import NO_VAULT

_SETTINGS: Final = MarketsFile(Path(), maker={"steps": 20, "withdraw": "1s"})
"""With these steps, a usual bet fills whole also on a long shot. Questions may last minutes."""


class QuestionMaker:
    """Starts with the first question."""

    def __init__(self, exchange: Source, client: Client, store: Store) -> None:
        """Fund with `client`. The wallet is derived from the granter's key, so it needs no file."""
        self._exchange = Exchange(exchange.nodes, exchange.authorities, (0, NO_VAULT))
        context = "quorumbook market maker of questions"
        self._wallet = Wallet(blake3(bytes(exchange.key), derive_key_context=context).digest())
        self._client = client
        self._store = store
        self._work = SoleWork("questions", store, _has_questions)
        self._metrics: MakerMetrics | None = None

    def trouble(self) -> str:
        """Return why questions lack quotes; "" if they have them."""
        reason = self._metrics.trouble() if self._metrics else self._work.failure
        return reason and f"the market maker of questions: {reason}"

    async def run(self) -> None:
        """Quote until cancelled."""
        await self._work.run(self._quote)

    async def _quote(self) -> None:
        client, address, status = self._client, self._wallet.address, MakerStatus()
        if not await play_currency(client):
            raise DeploymentError("this exchange has no play money")
        await self._store.write(partial(exclude, address=address, now_ns=time.time_ns()))
        if await client.queries.account_at(address) is None:
            await open_account(client, address)
        questions = _Questions(client, self._store, address)
        self._metrics = MakerMetrics(status)
        try:
            await make_markets(self._exchange, self._wallet, _SETTINGS, status, directory=questions)
        finally:
            self._metrics = None


def _has_questions(transaction: Transaction) -> bool:
    return transaction.has_table(REQUESTS) and bool(requests_after(transaction, "ask", 0, 1))


class _Questions(Directory):
    """Finds the terms of new markets in their requests, and tops up the maker's cash for them."""

    def __init__(self, operator: Client, store: Store, address: bytes) -> None:
        super().__init__(_SETTINGS)
        self._operator = operator
        self._store = store
        self._address = address
        self._new: list[tuple[MarketRecord, EventRecord]] = []

    @override
    async def refresh(self, queries: Queries) -> None:
        await super().refresh(queries)
        for market, event in self._new:
            asking = partial(requests_about, subject=subject_of(event), action="ask")
            for plan in map(plan_of, await self._store.read(asking)):
                for one in plan.markets:
                    if (plan.name, one.name) == (event.name, market.name):
                        listed = Listed(market.number, event.number, one, plan, market, event)
                        self.listed[market.number] = listed
        if self._new:
            await self._fund()
            self._new.clear()

    @override
    async def _find(self, queries: Queries, market: MarketRecord, record: EventRecord) -> None:
        """Leave it to `refresh`, which also funds the market."""
        if market.state not in RESOLVED and is_question(record.name):
            self._new.append((market, record))

    async def _fund(self) -> None:
        queries = self._operator.queries
        needed = cash_for_rows([(one.event, one.plan) for one in self.listed.values()])
        account = await queries.account_at(self._address)
        if account and (missing := needed - account.cash_free - account.cash_locked) > 0:
            most = (await queries.status()).limits[Limit.DEPOSIT_AMOUNT]
            await credit(self._operator, account.number, min(missing, most))
