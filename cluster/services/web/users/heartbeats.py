"""Cancels the orders of an API key whose heartbeats stop.

A heartbeat is one command that moves the key's deadline in the exchange. The exchange then cancels
the orders by itself, also if every web process has failed.
"""

import asyncio
from typing import Final

from quorumbook.client import (
    NotConnectedError,
    OutcomeUnknownError,
    RejectedError,
    Reply,
)
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.transport.fairness.command_queue import CommandQueue
from quorumbook.cluster.services.web.transport.fairness.shares import Shares
from quorumbook.cluster.services.web.users.login.tables import slot_of
from quorumbook.cluster.services.web.views.order_tags import tag_of
from quorumbook.node.domain.codes import Code

_SAME_MS: Final = 500
"""A heartbeat that follows another one this soon costs no work."""
PROMISED_MS: Final = 10_000
TIMEOUT_MS: Final = PROMISED_MS + _SAME_MS
DEADLINE_MS: Final = 12_000
"""The end of the promised 10 to 12 seconds, which leaves the most time for a failover."""
_CLOCKS_MS: Final = 2_000
"""How far the leader's clock may be from ours."""
EXPIRY_SECONDS: Final = 20
"""How long the orders of a key last that has sent no heartbeat yet."""
_CHECK_SECONDS: Final = 1.0
WITHOUT_APPROVAL: Final = frozenset({Code.APPROVAL_MISSING, Code.APPROVAL_ENDED})


class Heartbeats:
    """Passes heartbeats on to the exchange."""

    def __init__(self, exchange: Exchange, shares: Shares, commands: CommandQueue) -> None:
        """Know of no heartbeat yet."""
        self._exchange = exchange
        self._shares = shares
        self._commands = commands
        self._taken: dict[str, tuple[int, asyncio.Task[bool]]] = {}
        """When this process last began the work of a key's heartbeat. Quick repeats share it."""
        self._runs_until: dict[str, int] = {}
        """Up to when the exchange certainly has a deadline for a key."""

    async def take(self, key: str, account: int) -> bool:
        """Keep a key's orders open for the next timeout. Raises ClientError.

        Returns True if the exchange had no deadline for the key, because it is new or has passed.
        """
        now, (began, work) = now_ms(), self._taken.get(key, (0, None))
        if work is not None and not work.done() and now - began >= _SAME_MS:
            await asyncio.wait([work])  # One at a time, but that one is too old to count for this.
            began, work = self._taken.get(key, (0, None))
        if work is None or (work.done() and abs(now - began) >= _SAME_MS):
            work = asyncio.create_task(self._keep(key, account))
            self._taken[key] = now_ms(), work
        return await asyncio.shield(work)

    async def require_deadline(self, key: str, account: int) -> None:
        """Make sure that a key's new orders end if no heartbeat comes. Raises ClientError.

        It does not count as a heartbeat, and sends nothing while a deadline is known to run.
        """
        if now_ms() < self._runs_until.get(key, 0):
            return
        try:
            await self.set_deadline(key, account, EXPIRY_SECONDS * 1_000, unless_running=True)
        except RejectedError as error:
            if error.code not in WITHOUT_APPROVAL:  # Each order gets that rejection itself.
                raise
        except OutcomeUnknownError as error:
            raise NotConnectedError("the deadline got no reply: no order was sent") from error

    async def run(self) -> None:
        """Forget the keys that have fallen silent, until cancelled."""
        while True:
            await asyncio.sleep(_CHECK_SECONDS)
            oldest = now_ms() - TIMEOUT_MS
            self._taken = {
                key: (began, work)
                for key, (began, work) in self._taken.items()
                if began >= oldest or not work.done()
            }
            self._runs_until = {key: at for key, at in self._runs_until.items() if at >= oldest}

    async def _keep(self, key: str, account: int) -> bool:
        # Under its own name, it does not wait behind the owner's orders.
        name = Heartbeats, self._shares.of_account(account)
        await self._commands.enter(name, 1, is_cancel=True)
        try:
            reply = await self.set_deadline(key, account, DEADLINE_MS)
        finally:
            self._commands.leave(name, 1)
        return not reply.filled

    async def set_deadline(
        self, key: str, account: int, timeout_ms: int, *, unless_running: bool = False
    ) -> Reply:
        """Let a key's orders end after a time. Raises ClientError."""
        sent_at, orders = now_ms(), self._exchange.orders_in(slot_of(key))
        reply = await self._exchange.trade(
            lambda: orders.heartbeat(
                timeout_ms * 10**6, tag=tag_of(key), account=account, unless_running=unless_running
            )
        )
        # A heartbeat at another process can shorten a longer deadline.
        self._runs_until[key] = min(reply.result // 10**6, sent_at + DEADLINE_MS) - _CLOCKS_MS
        return reply
