"""Cancels the orders that a WebSocket has placed when it ends, or when its client falls silent.

Other orders of the account stay. Otherwise an old connection that times out would cancel the orders
of the one that has replaced it. The list is in this process's memory, and is lost if it dies.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace
from typing import Final, Protocol

import msgspec
import structlog

from quorumbook.client import ClientError, RejectedError, Reply
from quorumbook.client.commands.batch import run_all
from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.api.trading.acting import act, cancel_many
from quorumbook.cluster.services.web.exchange.venue.turns import Turn
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem
from quorumbook.cluster.services.web.views.order_views import Force, OrderRequest, Placed
from quorumbook.cluster.services.web.views.quote_views import Quoted
from quorumbook.node.domain.codes import Code

PINGS: Final = 4
"""In one timeout. The pings are counted, not the time: a pause of this process ends nobody."""
LISTED_MIN: Final = 1_000
"""Closed orders are taken off the list when it has this many, or has doubled."""
_AGAIN_SECONDS: Final = 0.5
_REPEATS_A_SECOND: Final = 200
"""Each repeated cancel is an entry of the log, and a halt can last for hours."""
_NOT_NOW: Final = frozenset({Code.PAUSED_HALTED, Code.MARKET_UNCROSSING, Code.ORDER_WAITING})
_decode: Final = msgspec.json.Decoder(Placed).decode
_decode_quote: Final = msgspec.json.Decoder(Quoted).decode
_log = structlog.get_logger()


class Peer(Protocol):
    """A connection."""

    was_heard: bool

    def send_soon(self, message: bytes) -> None:
        """Send a message."""

    def ping(self) -> None:
        """Ask for a sign of life."""

    def close_as_silent(self) -> None:
        """Close, because the client has answered no ping."""


class CancelOnDisconnect:
    """The orders of one connection that may be open."""

    def __init__(self, call: Call, peer: Peer, earlier: set[Turn]) -> None:
        """Act for the caller of `call`. The `earlier` requests have not asked for this."""
        self._account = call.account
        self._call = replace(call, turn=None, unsent=None)
        self._peer = peer
        self._earlier = earlier
        self._order_ids: set[int] = set()
        self._unknown: set[int] = set()
        """Client order IDs of the orders that were sent, and got no reply."""
        self._listed_max = LISTED_MIN
        self._pruning: asyncio.Task[None] | None = None
        self._timer: asyncio.TimerHandle | None = None

    def watch(self, timeout_ms: int) -> None:
        """Close the connection once the client is silent for so long."""
        self.stop_watching()
        self._ping(timeout_ms / 1_000 / PINGS, 0)

    def stop_watching(self) -> None:
        """Send no more pings."""
        if self._timer is not None:
            self._timer.cancel()

    def note_placed(self, turn: Turn, order: OrderRequest, answer: bytes) -> None:
        """Take an order that was accepted, now or for an earlier request with the same key."""
        if turn in self._earlier or order.time_in_force in (Force.IOC, Force.FOK):
            return
        self._add(_decode(answer))

    def note_quoted(self, turn: Turn, answer: bytes) -> None:
        """Take the orders of a quote that was accepted."""
        if turn not in self._earlier:
            for one in _decode_quote(answer).orders:
                self._add(one)

    def _add(self, order: Placed) -> None:
        self._order_ids.add(int(order.order_id))
        if len(self._order_ids) > self._listed_max and self._pruning is None:
            self._pruning = asyncio.create_task(self._prune())

    def note_failure(self, turn: Turn, problem: Problem) -> None:
        """Take a request that did not succeed, or of which that is not known."""
        if problem.status == UNKNOWN and turn not in self._earlier:
            sent = turn.quoted if isinstance(turn.sent, str) else [turn.sent]
            self._unknown.update(one.client_order_id for one in sent if one.client_order_id)

    async def cancel_answered(self) -> None:
        """Cancel the orders so far, once. They must not stay for another order's taker delay."""
        numbers = list(self._order_ids)
        with suppress(ClientError):
            await self._call.services.owners.current()
            replies = await cancel_many(self._call, numbers)
            self._order_ids -= set(numbers) - _unanswered(numbers, replies)

    async def cancel_orders(self) -> None:
        """Return when the exchange has taken each cancel, however long it is gone or halted."""
        self.stop_watching()
        if self._pruning is not None:
            self._pruning.cancel()
        has_warned = False
        while self._order_ids or self._unknown:
            with suppress(ClientError):
                # A restored cluster gives the numbers of lost accounts and orders to new ones.
                await self._call.services.owners.current()
                await self._cancel()
            if self._order_ids or self._unknown:
                if not has_warned:
                    _log.warning("cancel_on_disconnect_delayed", account=self._account)
                has_warned = True
                await asyncio.sleep(max(_AGAIN_SECONDS, len(self._order_ids) / _REPEATS_A_SECOND))

    async def _cancel(self) -> None:
        account, numbers, names = self._account, list(self._order_ids), list(self._unknown)
        self._order_ids = _unanswered(numbers, await cancel_many(self._call, numbers))
        if names:
            replies = await act(
                self._call,
                lambda orders: run_all(
                    orders.cancel(0, client_order_id=one, account=account) for one in names
                ),
                "cancel",
                len(names),
                is_cancel=True,
            )
            self._unknown = _unanswered(names, replies)

    async def _prune(self) -> None:
        listed, queries = set(self._order_ids), self._call.services.exchange.client.queries
        with suppress(ClientError):
            found = await queries.open_orders(self._account, linearizable=True)
            self._order_ids -= listed - {one.order_id for one in found}
        self._listed_max = max(LISTED_MIN, 2 * len(self._order_ids))
        self._pruning = None

    def _ping(self, seconds: float, unanswered: int) -> None:
        if self._peer.was_heard:
            self._peer.was_heard, unanswered = False, 0
        if unanswered >= PINGS:
            self._peer.close_as_silent()
            return
        self._peer.ping()
        loop = asyncio.get_running_loop()
        self._timer = loop.call_later(seconds, self._ping, seconds, unanswered + 1)


def _unanswered(numbers: list[int], replies: list[Reply | ClientError]) -> set[int]:
    """Return the orders whose cancel must be sent again."""
    return {number for number, reply in zip(numbers, replies, strict=True) if _may_be_open(reply)}


def _may_be_open(reply: Reply | ClientError) -> bool:
    if isinstance(reply, RejectedError):
        return reply.code in _NOT_NOW or bool(reply.wait_ns)
    return isinstance(reply, ClientError)
