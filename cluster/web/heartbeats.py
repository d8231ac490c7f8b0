"""Cancels the orders of an API key whose heartbeats stop.

Each heartbeat is stored in the database, and any web process cancels the orders of a key that is
overdue. That needs a web process and the database. So the orders also get a near expiry, which
heartbeats renew: the exchange then ends them by itself.
"""

import asyncio
from contextlib import suppress
from functools import partial
from typing import Final

import structlog

from quorumbook.client import ClientError, RejectedError, Reply
from quorumbook.client.commands.batch import run_all
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.catalogue import heartbeats as table
from quorumbook.cluster.catalogue.heartbeats import Heartbeat
from quorumbook.cluster.catalogue.store import Store, now_ms
from quorumbook.cluster.venue.live_orders import live_orders
from quorumbook.cluster.web.fairness.command_queue import CommandQueue
from quorumbook.cluster.web.fairness.metering import Meter
from quorumbook.cluster.web.fairness.shares import Shares
from quorumbook.cluster.web.http.callers import Weight
from quorumbook.cluster.web.login.tables import slot_of
from quorumbook.cluster.web.venue.exchange import Exchange
from quorumbook.cluster.web.views.order_tags import NEVER, is_of_key, is_renewable, renewable_expiry
from quorumbook.node.domain.codes import Code

FIRST_RULES: Final = 2
_SAME_MS: Final = 500
"""A heartbeat that follows another one this soon costs no work."""
PROMISED_MS: Final = 10_000
TIMEOUT_MS: Final = PROMISED_MS + _SAME_MS
EXPIRY_SECONDS: Final = 20
"""From a heartbeat to the expiry of the key's orders."""
_RENEW_SECONDS: Final = 7
"""An expiry is renewed when it moves by this much. What is left then outlasts the timeout."""
_CHECK_SECONDS: Final = 1.0
_AGAIN_MS: Final = 5_000
_WRITE_SECONDS: Final = 1.0
_log = structlog.get_logger()


class Heartbeats:
    """Takes heartbeats, and watches those that any web process has taken."""

    def __init__(
        self, store: Store, exchange: Exchange, shares: Shares, commands: CommandQueue
    ) -> None:
        """Know of no heartbeat yet."""
        self._store = store
        self._exchange = exchange
        self._shares = shares
        self._commands = commands
        self._sent_at: dict[str, int] = {}
        """Of the keys that have used this process, and are not overdue."""
        self._trading: set[str] = set()
        """Keys that have placed an order since the last check."""
        self._taken: dict[str, int] = {}
        """When this process last did the work of a key's heartbeat."""

    def expiry_for(self, key: str) -> int:
        """Return the expiry of a key's new order that has no expiration. It waits for nothing."""
        self._trading.add(key)
        sent_at = self._sent_at.get(key, 0)
        if now_ms() - sent_at > TIMEOUT_MS:
            return renewable_expiry(key, NEVER)
        return expiry_after(key, sent_at)

    async def take(self, key: str, account: int) -> None:
        """Keep a key's orders open for the next timeout. Raises ClientError."""
        now = now_ms()
        if 0 <= now - self._taken.get(key, 0) < _SAME_MS:
            return
        self._sent_at[key] = now
        beat = Heartbeat(key, account, now, now + TIMEOUT_MS)
        await asyncio.gather(self._write(beat), self._renew(beat))
        self._taken[key] = now

    async def run(self) -> None:
        """Cancel the orders of overdue keys, until cancelled."""
        working_since = now_ms()
        while True:
            await asyncio.sleep(_CHECK_SECONDS)
            try:
                await self._learn()
                due = await self._store.read(partial(table.due_heartbeats, now_ms()))
                # After an outage the rows are old, although their programs may be alive.
                if due and now_ms() - working_since > TIMEOUT_MS:
                    await self._end(due)
            except DatabaseError:  # The check of the database reports it.
                working_since = now_ms()

    async def _write(self, beat: Heartbeat) -> None:
        with suppress(DatabaseError, TimeoutError):  # The expiries do without the database.
            async with asyncio.timeout(_WRITE_SECONDS):
                await self._store.write(partial(table.write_heartbeat, beat))

    async def _renew(self, beat: Heartbeat) -> None:
        key, account, exchange = beat.api_key, beat.account, self._exchange
        expiry_ns = expiry_after(key, beat.sent_at)
        amend = partial(
            exchange.orders_in(slot_of(key)).amend, account=account, expiry_ns=expiry_ns
        )
        due = [
            one
            for one in await exchange.client.queries.open_orders(account)
            if is_renewable(key, one.expiry_ns)
            and abs(expiry_ns - one.expiry_ns) >= _RENEW_SECONDS * 10**9
        ]
        replies = await self._commands.send_in_parts(
            self._shares.of_account(account),
            due,
            lambda some: run_all(
                exchange.trade(partial(amend, one.market, order_id=one.order_id)) for one in some
            ),
        )
        for reply in replies:
            # An order that may not be changed, as in a halt, expires. The others must stay.
            if isinstance(reply, ClientError) and not isinstance(reply, RejectedError):
                raise reply

    async def _learn(self) -> None:
        """Learn of the heartbeats that other processes took from the keys that trade here."""
        oldest = now_ms() - TIMEOUT_MS
        self._sent_at = {key: at for key, at in self._sent_at.items() if at >= oldest}
        self._taken = {key: at for key, at in self._taken.items() if at >= oldest}
        keys, self._trading = list(self._trading | self._sent_at.keys()), set()
        if keys:
            for key, at in (await self._store.read(partial(table.last_heartbeats, keys))).items():
                self._sent_at[key] = max(at, self._sent_at.get(key, 0))

    async def _end(self, due: list[Heartbeat]) -> None:
        """Cancel. A row stays until that has worked, so a process that dies here loses nothing."""
        own = await self._store.write(partial(table.postpone, due, now_ms() + _AGAIN_MS))
        results = await asyncio.gather(*map(self._cancel_for_owner, own))
        done = [one for one, is_done in zip(own, results, strict=True) if is_done]
        if done:
            await self._store.write(partial(table.remove_heartbeats, done))

    async def _cancel_for_owner(self, beat: Heartbeat) -> bool:
        """Give the work the priority of a cancel, and charge it to the key's owner."""
        meter = Meter(self._shares.of_account(beat.account))
        meter.weight = Weight.CANCEL
        return await meter.run(self._cancel(beat))

    async def _cancel(self, beat: Heartbeat) -> bool:
        """Cancel the orders of a key, and return whether none is left."""
        key, exchange = beat.api_key, self._exchange
        orders = exchange.orders_in(slot_of(key))
        try:
            found, _ = await live_orders(exchange.client.queries, beat.account)
            if self._sent_at.get(key, 0) > beat.sent_at:
                return False  # A later heartbeat came, which the database has not taken.
            ids = [one.order_id for one in found if is_of_key(key, one.expiry_ns)]
            replies = await self._commands.send_in_parts(
                self._shares.of_account(beat.account),
                ids,
                lambda some: exchange.trade(
                    partial(orders.cancel_many, some, account=beat.account)
                ),
                is_cancel=True,
            )
        except ClientError as error:
            _log.warning("heartbeat_cancel_delayed", account=beat.account, reason=str(error))
            return False
        left = sum(not _is_closed(one) for one in replies)
        if ids:
            _log.info("heartbeat_missed", account=beat.account, orders=len(ids), left=left)
        return not left


def expiry_after(key: str, sent_at: int) -> int:
    """Return when a key's orders expire if its last sign of life was at a time in ms."""
    return renewable_expiry(key, sent_at // 1_000 + EXPIRY_SECONDS)


def _is_closed(reply: Reply | ClientError) -> bool:
    if isinstance(reply, RejectedError):
        return reply.code is Code.UNKNOWN_ORDER
    return not isinstance(reply, ClientError)
