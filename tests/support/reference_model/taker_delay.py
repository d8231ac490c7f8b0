"""Model of the taker delay. A waiting order is among the open orders, but in no book."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    CloseReason,
    MarketState,
    OrderFlag,
    Role,
    Scope,
    SelfTrade,
    TimeInForce,
)
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.allocations import ModelAllocations, ModelArrival
from tests.support.reference_model.book import ModelOrder
from tests.support.reference_model.records import (
    ModelAccount,
    ModelMarket,
    Outcome,
    RejectedError,
    require,
)

OPERATOR = 1
"""The number of its key."""


@dataclass
class Wait:
    """Until when an order waits, and what has happened to it meanwhile."""

    until_ns: int
    expires_ns: int
    arrival: ModelArrival | None
    """Since rules 6."""
    cancelled: CloseReason | None = None
    """Why it does not trade."""
    ended: list[CloseReason] = field(default_factory=list)
    """What would have closed it, if it had rested."""


class ModelTakerDelay(ModelAllocations):
    """Lets orders wait before they take."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start without a waiting order."""
        super().__init__(limits, shard, operator_key)
        self.waiting: dict[ModelOrder, Wait] = {}
        self.delay_in_reply = 0
        self.ended_by: dict[int, list[CloseReason]] = {}
        """For a remainder that did not rest, all reasons. The engine may give any of them."""

    def apply(
        self, command: c.Command, role: int = Role.OPERATOR, own_account: int = 0, key: int = 1
    ) -> Outcome:
        """Execute one command. A reply that the delay has caused says how long that is."""
        self.delay_in_reply = 0
        outcome = super().apply(command, role, own_account, key)
        self._cancel_restricted()
        return outcome._replace(filled=-self.delay_in_reply) if self.delay_in_reply else outcome

    def _takerdelayset(self, command: r.TakerDelaySet) -> Outcome:
        market = self._market(command.market)
        require(market.is_before_close, Code.MARKET_STATE_INVALID)
        require(0 <= command.delay_ns <= 10 * SECOND_NS, Code.DELAY_OUT_OF_RANGE)
        market.taker_delay_ns = command.delay_ns
        return Outcome(Code.OK)

    # An order arrives.

    def _delay_of(self, order: ModelOrder) -> int:
        market = self.markets[order.market]
        return market.taker_delay_ns if market.met_by(order) else 0

    def _require_no_delay(self, delay_ns: int, code: Code) -> None:
        self.delay_in_reply = delay_ns
        require(not delay_ns, code)

    def _check_means(self, order: ModelOrder, account: ModelAccount) -> None:
        super()._check_means(order, account)
        delay_ns = self._delay_of(order)
        if not delay_ns or not order.flags & OrderFlag.MAY_WAIT:
            self._require_no_delay(delay_ns, Code.WOULD_CROSS)
            return
        require(not 0 < order.expiry_ns <= self.now_ns + delay_ns, Code.EXPIRY_INVALID)
        require(not order.group and not (order.buys and order.reduces), Code.ORDER_CANNOT_WAIT)
        if order.self_trade or self._is_limited():
            anywhere = replace(order, price=9_999 if order.buys else 1)
            opposite = self.markets[order.market].book.makers_for(anywhere)
            own = [one for one in opposite if self._have_one_owner(one, order)]
            require(len(own) <= self.limits[Limit.FILLS_PER_ORDER], Code.ORDER_CANNOT_WAIT)
            for one in own:
                is_kept = self._stops_at(one, order) or not self._is_own(one, order)
                require(not (is_kept and order.crosses(one.yes_price)), Code.ORDER_CANNOT_WAIT)
        if self.rules >= 6 and order.time_in_force == TimeInForce.FOK:
            require(bool(self._allocate(order).parts), Code.CANNOT_FILL)

    def _check_change(self, old: ModelOrder, new: ModelOrder) -> None:
        super()._check_change(old, new)
        self._require_no_delay(self._delay_of(new), Code.WOULD_CROSS)

    def _match(self, taker: ModelOrder, market: ModelMarket) -> None:
        self.delay_in_reply = self._delay_of(taker)
        if not self.delay_in_reply:
            super()._match(taker, market)
            return
        until_ns = self.now_ns + self.delay_in_reply
        expires_ns = until_ns + 30 * SECOND_NS
        earlier = [wait for one, wait in self.waiting.items() if one.market == taker.market]
        if self.rules >= 6 and earlier and not earlier[-1].cancelled:
            until_ns = max(until_ns, earlier[-1].until_ns)
        self.waiting[taker] = Wait(
            until_ns, expires_ns, self._allocate(taker) if self.rules >= 6 else None
        )
        self._fact(
            taker.account, "delayed", taker.order_id, taker.price, taker.lots, detail=until_ns
        )

    # While it waits.

    def _resume(self, command: a.Resume) -> None:
        super()._resume(command)
        for order, wait in self.waiting.items():
            if wait.arrival and not wait.cancelled:
                again_ns = self.now_ns + 2 * SECOND_NS + self.markets[order.market].taker_delay_ns
                wait.until_ns = max(wait.until_ns, again_ns)
                wait.cancelled = CloseReason.EXPIRED if wait.until_ns > wait.expires_ns else None

    def _find(self, command: c.Cancel | c.Reduce | o.Amend) -> ModelOrder:
        for order in self.waiting:
            by_client = not command.order_id and order.client_order_id == command.client_order_id
            if order.account == command.account and (
                by_client or order.order_id == command.order_id
            ):
                self._require_own(order)
        return super()._find(command)

    def _require_own(self, order: ModelOrder) -> None:
        if order in self.waiting:
            wait = self.waiting[order]
            left_ns = 1 if wait.cancelled else max(1, wait.until_ns - self.now_ns)
            self._require_no_delay(left_ns, Code.MARKET_UNCROSSING)
        super()._require_own(order)

    def _quote(self, command: o.Quote) -> Outcome:
        outcome = super()._quote(command)
        if outcome.code == Code.MARKET_UNCROSSING:  # It was tried on a copy of the model.
            with suppress(RejectedError):
                self._leaving(command, self.accounts[command.account])
        return outcome

    def _marketclose(self, command: c.MarketClose) -> Outcome:
        outcome = super()._marketclose(command)
        waiting = sum(one.market == command.market for one in self.waiting)
        return outcome._replace(filled=outcome.filled - waiting)

    def _close(self, order: ModelOrder, reason: CloseReason) -> None:
        wait = self.waiting.get(order)
        if wait is None:
            super()._close(order, reason)
        elif self.markets[order.market].state == MarketState.CLOSED:
            del self.waiting[order]
            super()._close(order, wait.cancelled or CloseReason.MARKET_CLOSED)
        elif reason in (CloseReason.GAME_STARTED, CloseReason.REDUCE_ONLY):
            wait.cancelled = wait.cancelled or reason
        else:
            wait.ended.append(reason)

    def _cancel_restricted(self) -> None:
        for order, wait in self.waiting.items():
            wait.cancelled = wait.cancelled or self._restriction_of(order)

    def _restriction_of(self, order: ModelOrder) -> CloseReason | None:
        market = self.markets[order.market]
        venue, *others = self._scopes_of(order.account, market)
        stoppers = [
            self.stops.get((Scope.KEY, key)) for key in (order.key, self._granter_of(order.key))
        ]
        holds = {
            CloseReason.MARKET_CLOSED: market.state == MarketState.CLOSED,
            CloseReason.MARKET_PAUSED: market.state != MarketState.OPEN,
            CloseReason.MARKET_STOPPED: {(Scope.VENUE, 0), (Scope.MARKET, order.market)}
            & {*self.stops},
            CloseReason.ACCOUNT_STOPPED: self._is_stopped(order.account, by_operator=True),
            CloseReason.KEY_STOPPED: OPERATOR in stoppers,
            CloseReason.PAUSED: any(
                map(self.pauses.get, others if self.resumed_ns else [venue, *others])
            ),
        }
        return next((reason for reason, is_so in holds.items() if is_so), None)

    # The wait ends.

    def end_group(self) -> None:
        """Finish the background jobs, end the waits that are over, and finish their jobs too."""
        super().end_group()
        if not self.waiting:
            return
        self.sender_key = OPERATOR
        while order := self._next_due():
            self._end_wait(order, self.waiting.pop(order))
            self._cancel_restricted()
        facts, fills = self.facts, self.fills
        super().end_group()
        self.facts, self.fills = facts + self.facts, fills + self.fills

    def _next_due(self) -> ModelOrder | None:
        times = {one: 0 if wait.cancelled else wait.until_ns for one, wait in self.waiting.items()}
        due = [one for one in times if times[one] <= (0 if self.resumed_ns else self.now_ns)]
        return min(due, key=times.__getitem__, default=None)

    def _end_wait(self, order: ModelOrder, wait: Wait) -> None:
        market = self.markets[order.market]
        is_overdue = self.now_ns > wait.expires_ns
        if wait.cancelled or is_overdue:
            self._close(order, wait.cancelled or CloseReason.EXPIRED)
            return
        order.self_trade = SelfTrade.CANCEL_RESTING
        self._cancel_own_makers(order, market)
        if wait.arrival:
            self._trade_allocations(order, wait.arrival)
        else:
            self._trade_with_whole_book(order, market)
        if order.order_id not in self.orders:
            self._report_cancel(order, wait)
            return
        is_off_grid = not market.has_price(order.price) or self._has_too_many_tiny(order)
        ended = wait.ended + [CloseReason.OFF_GRID] * is_off_grid
        if ended:
            self.facts.pop()  # It has not rested.
            self.ended_by[order.order_id] = ended
            self._close(order, ended[0])
        else:
            self.orders_made += 1
            order.place = self.first_id + self.orders_made

    def _report_cancel(self, order: ModelOrder, wait: Wait) -> None:
        """Since rules 7, a remainder that could not rest anyway names a cancel during its wait."""
        last = self.facts[-1]
        is_plain = last.detail in (CloseReason.IMMEDIATE, CloseReason.SPENT)
        if self.rules >= 7 and wait.ended and last.kind == "closed" and is_plain:
            self.ended_by[order.order_id] = wait.ended
            self.facts[-1] = last._replace(detail=wait.ended[0])

    def _trade_with_whole_book(self, order: ModelOrder, market: ModelMarket) -> None:
        try:
            self._check_crossing(order, market)
            needs_fees = order.has_spend and order.time_in_force == TimeInForce.FOK
            require(not needs_fees or order.schedule == market.schedule, Code.CANNOT_FILL)
        except RejectedError:
            self._close(order, CloseReason.IMMEDIATE)
        else:
            super()._match(order, market)

    def _cancel_own_makers(self, order: ModelOrder, market: ModelMarket) -> None:
        others: list[ModelOrder] = []
        for maker in list(market.book.makers_for(order)):
            is_enough = sum(one.leaves for one in others if not one.group) >= order.leaves
            if is_enough or len(others) == self.limits[Limit.FILLS_PER_ORDER]:
                return
            if maker.is_over or self._have_one_owner(maker, order):
                self._close(
                    maker, CloseReason.ORDER_GROUP if maker.is_over else CloseReason.SELF_TRADE
                )
            else:
                others.append(maker)
