"""Places orders in markets with a taker delay, and finds out what they did."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator
from typing import Final, NamedTuple

from quorumbook.client.commands.batch import run_all
from quorumbook.client.commands.command_sender import CommandSender, Write
from quorumbook.client.errors import ClientError, OutcomeUnknownError, RejectedError
from quorumbook.client.record_types.records import DelayResultRecord
from quorumbook.client.replies import Reply
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import FOK, IOC, MAY_WAIT, POST_ONLY, CloseReason

_FIRST_PAUSE: Final = 0.005
_LONGEST_PAUSE: Final = 0.25
"""Seconds between two queries for a result."""
_CANCELLED: Final[dict[int, Code]] = {
    CloseReason.MARKET_CLOSED: Code.MARKET_NOT_OPEN,
    CloseReason.MARKET_PAUSED: Code.MARKET_NOT_OPEN,
    CloseReason.MARKET_STOPPED: Code.MARKET_STOPPED,
    CloseReason.ACCOUNT_STOPPED: Code.ACCOUNT_STOPPED,
    CloseReason.KEY_STOPPED: Code.KEY_STOPPED,
    CloseReason.PAUSED: Code.PAUSED_CANCEL_ONLY,
    CloseReason.REDUCE_ONLY: Code.REDUCE_ONLY,
    CloseReason.OFF_GRID: Code.PRICE_OFF_TICK,
    CloseReason.EXPIRED: Code.ACCEPT_BY_PASSED,
    CloseReason.GAME_STARTED: Code.ACCEPT_BY_PASSED,
}
"""The rejection for an order that the exchange has ended. A plain reply would say that it rests."""


class OrderTerms(NamedTuple):
    """The arguments of `CommandFrames.place_with_terms`."""

    account: int
    market: int
    client_order_id: int
    price: int
    intent: int
    time_in_force: int
    lots: int
    expiry_ns: int
    accept_by_ns: int
    self_trade: int
    flags: int
    spend: int
    group: int

    def write(self, *, may_wait: bool) -> Write:
        """Return what writes the order, in the shorter form if that says it all."""
        order = self
        if may_wait and self.time_in_force != POST_ONLY:
            order = self._replace(flags=self.flags | MAY_WAIT)
        if any(order[7:]):
            return lambda frames: frames.place_with_terms(*order)
        return lambda frames: frames.place(*order[:7])


def writes_of(
    orders: Iterable[OrderTerms | ClientError], *, may_wait: bool
) -> Iterator[Write | ClientError]:
    """Yield what writes each order of a batch, or its error."""
    return (one.write(may_wait=may_wait) if isinstance(one, OrderTerms) else one for one in orders)


class DelayedOrders:
    """What one client knows about taker delays.

    Older rules reject the flag MAY_WAIT. So orders get it only after the exchange has asked for it.
    """

    def __init__(
        self, ask: Callable[[int, int], Awaitable[DelayResultRecord | None]], seconds: float
    ) -> None:
        """Get results with `ask(order_id, account)`, for up to `seconds` after the delay."""
        self._ask = ask
        self._seconds = seconds
        self.may_wait = False
        """Whether orders are sent with the flag."""

    async def place(self, sender: CommandSender, order: OrderTerms, *, wait: bool) -> Reply:
        """Place an order, and if `wait` is set, wait for the end of its delay."""
        had_flag = self.may_wait
        try:
            reply = await sender.execute(order.write(may_wait=had_flag))
        except RejectedError as error:
            if not self.needs_other_flag(error, had_flag=had_flag):
                raise
            reply = await sender.execute(order.write(may_wait=not had_flag))
        return await self._final_reply(reply, order) if wait and reply.is_waiting else reply

    async def place_many(
        self, sender: CommandSender, orders: list[OrderTerms | ClientError], *, wait: bool
    ) -> list[Reply | ClientError]:
        """Place orders, and if `wait` is set, wait for all their delays at the same time."""
        had_flag = self.may_wait
        outcomes = await sender.execute_many(writes_of(orders, may_wait=had_flag))
        again = [
            at for at, one in enumerate(outcomes) if self.needs_other_flag(one, had_flag=had_flag)
        ]
        if again:
            writes = writes_of((orders[at] for at in again), may_wait=not had_flag)
            for at, outcome in zip(again, await sender.execute_many(writes), strict=True):
                outcomes[at] = outcome
        if not wait:
            return outcomes
        waiting = {
            at: self._final_reply(reply, order)
            for at, (reply, order) in enumerate(zip(outcomes, orders, strict=True))
            if isinstance(reply, Reply) and reply.is_waiting and isinstance(order, OrderTerms)
        }
        for at, outcome in zip(waiting, await run_all(waiting.values()), strict=True):
            outcomes[at] = outcome
        return outcomes

    def needs_other_flag(self, outcome: Reply | ClientError, *, had_flag: bool) -> bool:
        """Return whether an order must be sent again with the flag changed, and remember that."""
        if not isinstance(outcome, RejectedError):
            return False
        # A restore can take the exchange back to older rules.
        is_wrong = outcome.code == Code.FLAGS_INVALID if had_flag else outcome.delay_ns > 0
        if is_wrong:
            self.may_wait = not had_flag
        return is_wrong

    async def result_of(self, reply: Reply, account: int, first_pause: float) -> DelayResultRecord:
        """Return what a waiting order did. Raises only OutcomeUnknownError: the order exists."""
        pause = _FIRST_PAUSE
        try:
            # After a failover, the delay begins again.
            async with asyncio.timeout(2 * reply.delay_ns / 1e9 + self._seconds):
                await asyncio.sleep(first_pause)
                while (result := await self._ask(reply.result, account)) is None:
                    await asyncio.sleep(pause)
                    pause = min(2 * pause, _LONGEST_PAUSE)
        except (TimeoutError, ClientError) as error:
            why = str(error) or f"no result within {self._seconds} s after the taker delay"
            reason = f"order {reply.result} was accepted, and may have traded: {why}"
            raise OutcomeUnknownError(reply.sequence, reason) from error
        return result

    async def _final_reply(self, reply: Reply, order: OrderTerms) -> Reply:
        """Wait for an order, and return the reply that it would have got without a delay."""
        result = await self.result_of(reply, order.account, reply.delay_ns / 1e9)
        # An order that could rest is closed if only owners that it has not met have offers for it.
        is_killed = order.time_in_force != IOC and result.reason == CloseReason.IMMEDIATE
        code = _CANCELLED.get(result.reason)
        if code is None and (is_killed or order.time_in_force == FOK):
            code = Code.CANNOT_FILL
        if code is not None and result.filled == 0:
            raise RejectedError(code, reply.sequence, result.log_index, 0, reply.delay_ns)
        return reply._replace(log_index=result.log_index, filled=result.filled)
