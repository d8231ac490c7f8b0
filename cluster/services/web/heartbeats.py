"""Cancels the orders of an API key whose heartbeats stop.

Since rules 7, a heartbeat is one command that moves the key's deadline in the exchange.

Under older rules it is stored in the database, and any web process cancels the orders of a key that
is overdue. That needs a web process and the database. So the orders also get a near expiry, which
heartbeats renew: the exchange then ends them by itself.
"""

import asyncio
from contextlib import suppress
from functools import partial
from typing import Final

import structlog

from quorumbook.client import (
    ClientError,
    NotConnectedError,
    OutcomeUnknownError,
    RejectedError,
    Reply,
)
from quorumbook.client.commands.batch import run_all
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue import heartbeats as table
from quorumbook.cluster.runtime.catalogue.heartbeats import Heartbeat
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.web.fairness.command_queue import PART_SIZE, CommandQueue
from quorumbook.cluster.services.web.fairness.metering import Meter
from quorumbook.cluster.services.web.fairness.shares import Shares
from quorumbook.cluster.services.web.http.callers import Weight
from quorumbook.cluster.services.web.login.tables import slot_of
from quorumbook.cluster.services.web.venue.exchange import Exchange
from quorumbook.cluster.services.web.views.order_tags import (
    NEVER,
    is_of_key,
    is_renewable,
    renewable_expiry,
    tag_of,
)
from quorumbook.node.domain import since
from quorumbook.node.domain.codes import Code

FIRST_RULES: Final = since.EXPIRY_KEEPS_PRIORITY
DEADLINE_RULES: Final = since.HEARTBEATS
_SAME_MS: Final = 500
"""A heartbeat that follows another one this soon costs no work."""
PROMISED_MS: Final = 10_000
TIMEOUT_MS: Final = PROMISED_MS + _SAME_MS
_DEADLINE_MS: Final = 12_000
"""The end of the promised 10 to 12 seconds, which leaves the most time for a failover."""
_CLOCKS_MS: Final = 2_000
"""How far the leader's clock may be from ours."""
EXPIRY_SECONDS: Final = 20
"""From a heartbeat to the expiry of the key's orders."""
_RENEW_SECONDS: Final = 7
"""An expiry is renewed when it moves by this much. What is left then outlasts the timeout."""
_CHECK_SECONDS: Final = 1.0
_AGAIN_MS: Final = 5_000
_WRITE_SECONDS: Final = 1.0
_PACING_SECONDS: Final = 4.0
"""For renewals that exceed the owner's rate. py-clob-client waits 5 seconds for an answer."""
_PAUSE_SECONDS: Final = 0.2
_SWITCH_MS: Final = 30_000
"""For so long after it has learnt of rules 7, a process still looks for orders with an expiry."""
WITHOUT_APPROVAL: Final = frozenset({Code.APPROVAL_MISSING, Code.APPROVAL_ENDED})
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
        self._taken: dict[str, tuple[int, asyncio.Task[bool]]] = {}
        """When this process last began the work of a key's heartbeat. Quick repeats share it."""
        self._runs_until: dict[str, int] = {}
        """Up to when the exchange certainly has a deadline for a key."""
        self._deadlines_since = 0

    def has_deadlines(self, rules: int) -> bool:
        """Return whether the exchange keeps deadlines. `rules` are known to be in force."""
        if not self._deadlines_since and rules >= DEADLINE_RULES:
            self._deadlines_since = now_ms()
        return self._deadlines_since > 0

    def expiry_for(self, key: str, rules: int = 0) -> int:
        """Return the expiry of a key's new order that has no expiration. It waits for nothing."""
        self._trading.add(key)
        sent_at = self._sent_at.get(key, 0)
        if now_ms() - sent_at > TIMEOUT_MS or self.has_deadlines(rules):
            return renewable_expiry(key, NEVER)
        return expiry_after(key, sent_at)

    async def take(self, key: str, account: int) -> bool:
        """Keep a key's orders open for the next timeout. Raises ClientError.

        Returns True if the exchange had no deadline for the key, because it is new or has passed.
        """
        now, (began, work) = now_ms(), self._taken.get(key, (0, None))
        if work is not None and not work.done() and now - began >= _SAME_MS:
            await asyncio.wait([work])  # One at a time, but that one is too old to count for this.
            began, work = self._taken.get(key, (0, None))
        if work is None or (work.done() and abs(now - began) >= _SAME_MS):
            now = self._sent_at[key] = now_ms()
            work = asyncio.create_task(self._keep(Heartbeat(key, account, now, now + TIMEOUT_MS)))
            self._taken[key] = now, work
        return await asyncio.shield(work)

    async def require_deadline(self, key: str, account: int) -> None:
        """Make sure that a key's new orders end if no heartbeat comes. Raises ClientError.

        It does not count as a heartbeat, and sends nothing while a deadline is known to run.
        """
        if now_ms() < self._runs_until.get(key, 0):
            return
        try:
            await self._set_deadline(key, account, EXPIRY_SECONDS * 1_000, unless_running=True)
        except RejectedError as error:
            if error.code not in WITHOUT_APPROVAL:  # Each order gets that rejection itself.
                raise
        except OutcomeUnknownError as error:
            raise NotConnectedError("the deadline got no reply: no order was sent") from error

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
            except ClientError:  # The checks of the database and of the cluster report it.
                working_since = now_ms()

    async def _write(self, beat: Heartbeat) -> None:
        with suppress(DatabaseError, TimeoutError):  # The exchange does without the database.
            async with asyncio.timeout(_WRITE_SECONDS):
                await self._store.write(partial(table.write_heartbeat, beat))

    async def _keep(self, beat: Heartbeat) -> bool:
        key = beat.api_key
        if not self._deadlines_since:
            await self._write(beat)  # First, because the nodes may take long to answer.
        if not await self._asks_for_deadlines():
            await self._renew(beat, expiry_after(key, beat.sent_at))
            return False
        # Under its own name, it does not wait behind the owner's orders.
        name = Heartbeats, self._shares.of_account(beat.account)
        await self._commands.enter(name, 1, is_cancel=True)
        try:
            reply = await self._set_deadline(key, beat.account, _DEADLINE_MS)
        finally:
            self._commands.leave(name, 1)
        if now_ms() - self._deadlines_since < _SWITCH_MS:
            await self._renew(beat, renewable_expiry(key, NEVER))
        return not reply.filled

    async def _asks_for_deadlines(self) -> bool:
        return await self._exchange.has_rules(DEADLINE_RULES) and self.has_deadlines(DEADLINE_RULES)

    async def _set_deadline(
        self, key: str, account: int, timeout_ms: int, *, unless_running: bool = False
    ) -> Reply:
        sent_at, orders = now_ms(), self._exchange.orders_in(slot_of(key))
        reply = await self._exchange.trade(
            lambda: orders.heartbeat(
                timeout_ms * 10**6, tag=tag_of(key), account=account, unless_running=unless_running
            )
        )
        # A heartbeat at another process can shorten a longer deadline.
        self._runs_until[key] = min(reply.result // 10**6, sent_at + _DEADLINE_MS) - _CLOCKS_MS
        return reply

    async def _renew(self, beat: Heartbeat, expiry_ns: int) -> None:
        """Give the key's orders a new expiry, the most urgent first. Raises the first failure."""
        key, account, exchange = beat.api_key, beat.account, self._exchange
        amend = partial(
            exchange.orders_in(slot_of(key)).amend, account=account, expiry_ns=expiry_ns
        )
        due = [
            one
            for one in await exchange.client.queries.open_orders(account)
            if is_renewable(key, one.expiry_ns)
            and abs(expiry_ns - one.expiry_ns) >= _RENEW_SECONDS * 10**9
        ]
        due.sort(key=lambda one: one.expiry_ns)
        failures: list[ClientError] = []
        while part := due[:PART_SIZE]:
            replies = await self._commands.send_in_parts(
                self._shares.of_account(account),
                part,
                lambda some: run_all(
                    exchange.trade(partial(amend, one.market, order_id=one.order_id))
                    for one in some
                ),
            )
            has_time, again = now_ms() - beat.sent_at < _PACING_SECONDS * 1_000, []
            for one, reply in zip(part, replies, strict=True):
                if has_time and isinstance(reply, RejectedError) and reply.wait_ns:
                    again.append(one)
                elif isinstance(reply, ClientError) and not _is_closed(reply):
                    failures.append(reply)  # The others are still renewed, as in a market's halt.
            due[:PART_SIZE] = again
            await asyncio.sleep(_PAUSE_SECONDS if again else 0)
        if failures:
            raise failures[0]

    async def _learn(self) -> None:
        """Learn of the heartbeats that other processes took from the keys that trade here."""
        oldest = now_ms() - TIMEOUT_MS
        self._sent_at = {key: at for key, at in self._sent_at.items() if at >= oldest}
        self._taken = {
            key: one for key, one in self._taken.items() if one[0] >= oldest or not one[1].done()
        }
        self._runs_until = {key: at for key, at in self._runs_until.items() if at >= oldest}
        keys, self._trading = list(self._trading | self._sent_at.keys()), set()
        if keys and not self._deadlines_since:
            for key, at in (await self._store.read(partial(table.last_heartbeats, keys))).items():
                self._sent_at[key] = max(at, self._sent_at.get(key, 0))

    async def _end(self, due: list[Heartbeat]) -> None:
        """Cancel. A row stays until that has worked, so a process that dies here loses nothing."""
        if await self._asks_for_deadlines():  # These rows are from before the switch.
            await self._store.write(partial(table.remove_heartbeats, due))
            return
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
