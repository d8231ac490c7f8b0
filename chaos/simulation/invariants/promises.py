"""An invariant of what single orders promise, from commands, replies and events alone."""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.checkers.log_record import records_of, replies_of
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import commands
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import winner_places
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, NET, REDUCE_ONLY, SELL_NO
from quorumbook.node.protocol.fields import field_i32, field_i64

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class Promise(NamedTuple):
    """The limits of an order that cannot rest; 0 means none."""

    spend: int
    reduce_only: int


class PromisesAreKept(Invariant):
    """No order for an amount of money costs more; no reduce-only buy opens a position.

    Costs are fees included. In a NET account a reduce-only buy never takes the account past zero,
    YES less NO; in a HOLD account, where a buy adds, it fills nothing.
    """

    name = "orders do as they say"

    def __init__(self, cluster: Cluster) -> None:
        """Start without promises and positions."""
        super().__init__(cluster)
        self._promised: dict[int, Promise] = {}
        """What the orders of this entry have promised."""
        self._spent: dict[int, int] = {}
        self._net_accounts: set[int] = set()
        self._held: dict[tuple[int, int], int] = {}
        """YES less NO of an account in a market: pairs that come or go change nothing."""
        self._outcomes: dict[int, list[int]] = {}
        """The markets of each event."""
        self._left_out: list[int] = []

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Follow the entry: what its orders promise, then its events."""
        del host
        if not first:
            return
        self._promised = _promises(applied)
        self._spent = {}

    @on_event(layout.ACCOUNT_OPENED)
    def opened(self, event: LogEvent) -> None:
        """Store an account whose pairs merge automatically."""
        if event.i32(layout.ACCOUNT_OPENED_MODE) == NET:
            self._net_accounts.add(event.i32(layout.ACCOUNT_OPENED_ACCOUNT))

    @on_event(layout.MARKET_CREATED)
    def created(self, event: LogEvent) -> None:
        """Note one more outcome of an event."""
        outcomes = self._outcomes.setdefault(event.i32(layout.MARKET_CREATED_EVENT), [])
        outcomes.append(event.stream)

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Count a fill, and compare it with the order's limits."""
        account, market = event.stream, event.i32(layout.ORDER_MARKET)
        order, intent = event.i64(layout.ORDER_ID), event.i32(layout.FILLED_INTENT) & 0xFFFF
        lots = event.i64(layout.FILLED_LOTS)
        held = self._change(account, market, lots if intent in {BUY_YES, SELL_NO} else -lots)
        promise = self._promised.get(order)
        if promise is None:
            return
        if promise.spend != 0:
            cost = event.i32(layout.FILLED_PRICE) * lots + event.i64(layout.FILLED_FEE)
            spent = self._spent[order] = self._spent.get(order, 0) + cost
            self.require(
                spent <= promise.spend,
                f"order {order} spends {spent} of {promise.spend} micro-USDC",
            )
        if promise.reduce_only and intent in {BUY_YES, BUY_NO}:
            reduced = held <= 0 if intent == BUY_YES else held >= 0
            self.require(
                reduced and account in self._net_accounts,
                f"reduce-only order {order} buys {lots} lots, and account {account} then holds "
                f"{held} YES more than NO in market {market}",
            )

    @on_event(layout.REDEEMED)
    def redeemed(self, event: LogEvent) -> None:
        """Count a payout of all free shares."""
        gone = event.i64(layout.REDEEMED_NO) - event.i64(layout.REDEEMED_YES)
        self._change(event.stream, event.i32(layout.REDEEMED_MARKET), gone)

    @on_event(layout.OUTCOMES_LEFT_OUT)
    def left_out(self, event: LogEvent) -> None:
        """Store which outcomes the next conversion or merge does not change."""
        start = layout.OUTCOMES_LEFT_OUT_OUTCOMES
        self._left_out = winner_places(event.frame[start : layout.OUTCOMES_LEFT_OUT_SIZE])

    def _remaining(self, event: int) -> list[int]:
        left_out, self._left_out = self._left_out, []
        outcomes = enumerate(self._outcomes[event])
        return [market for place, market in outcomes if place not in left_out]

    @on_event(layout.CONVERTED)
    def converted(self, event: LogEvent) -> None:
        """Count a conversion: NO of the given outcomes is removed, YES of all others is added."""
        lots = event.i64(layout.CONVERTED_LOTS)
        for market in self._remaining(event.i32(layout.CONVERTED_EVENT)):
            self._change(event.stream, market, lots)

    @on_event(layout.OUTCOMES_MERGED)
    def merged(self, event: LogEvent) -> None:
        """Count a merge of outcomes: YES of each is removed."""
        lots = event.i64(layout.OUTCOMES_MERGED_LOTS)
        for market in self._remaining(event.i32(layout.OUTCOMES_MERGED_EVENT)):
            self._change(event.stream, market, -lots)

    def _change(self, account: int, market: int, lots: int) -> int:
        held = self._held.get((account, market), 0) + lots
        self._held[account, market] = held
        return held


def _promises(applied: Applied) -> dict[int, Promise]:
    """Return by order id what the orders of an entry promise that were let in."""
    promises = {}
    for record in records_of(applied.entry):
        frame = record.frame
        if int.from_bytes(frame[4:6], "little") == commands.PLACE_WITH_TERMS and (
            len(frame) == commands.TERMS_SIZE
        ):
            flags = field_i32(frame, commands.TERMS_FLAGS)
            promise = Promise(field_i64(frame, commands.TERMS_SPEND), flags & REDUCE_ONLY)
            promises[record.session, record.sequence] = promise
    return {
        reply.result: promises[reply.session, reply.sequence]
        for reply in replies_of(applied.replies)
        if reply.code == Code.OK and (reply.session, reply.sequence) in promises
    }
