"""Model of quotes: try all legs on a copy of the venue, then apply them."""

from copy import deepcopy

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, OrderFlag, TimeInForce
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.reference_model.book import ModelOrder
from tests.support.reference_model.orders import ModelOrders, paid_before
from tests.support.reference_model.records import (
    ModelAccount,
    ModelMarket,
    Outcome,
    RejectedError,
    require,
)

MOST_LEGS = 8


class ModelQuotes(ModelOrders):
    """Places several post-only orders atomically."""

    leg = 0
    entered: tuple[ModelOrder, ...] = ()
    replaced: tuple[ModelOrder, ...] = ()

    def _quote(self, command: o.Quote) -> Outcome:
        self._account(command.account)
        require(1 <= command.count <= MOST_LEGS, Code.LEGS_INVALID)
        trial = deepcopy(self)
        try:
            trial._enter_legs(command)
        except RejectedError as rejection:
            return Outcome(rejection.code, trial.leg)
        return Outcome(Code.OK, self._enter_legs(command))

    def _enter_legs(self, command: o.Quote) -> int:
        """Cancel the old orders and place the legs. Return the first leg's id."""
        account = self.accounts[command.account]
        names = set(account.orders)
        leaving = self._leaving(command, account)
        self.replaced = tuple(leaving)
        kept = {old.client_order_id: old for old in leaving}
        for old in leaving:
            self._unlock(old)
            self._forget(old)
            reason = CloseReason.REPLACED
            self._fact(old.account, "closed", old.order_id, leaves=old.leaves, detail=reason)
        first, self.entered = self.first_id + self.orders_made + 1, ()
        for number, leg in enumerate(command.legs, 1):
            self.leg = number
            known = kept.get(leg.old_client_order_id)
            self._enter_leg(leg, account, names, known, command.accept_by_ns)
        for old in leaving:
            self._net(account, self.markets[old.market])
        self.entered = self.replaced = ()
        return first

    def _meet_own_in_call(self, taker: ModelOrder, market: ModelMarket) -> CloseReason | None:
        """Accept a leg. Self-trades were checked before any leg was placed."""
        return None if taker in self.entered else super()._meet_own_in_call(taker, market)

    def _leaving(self, command: o.Quote, account: ModelAccount) -> list[ModelOrder]:
        """Return the orders to cancel. Each must exist and be named once."""
        names: list[int] = []
        for number, leg in enumerate(command.legs, 1):
            name = leg.old_client_order_id
            if name:
                self.leg = number
                require(name in account.orders and name not in names, Code.UNKNOWN_ORDER)
                self._require_own(account.orders[name])
                self._require_level_of(account.orders[name])
                names.append(name)
        return [account.orders[name] for name in names]

    def _require_own(self, order: ModelOrder) -> None:
        """Reject if the sender may not cancel the order."""

    def _enter_leg(
        self,
        leg: o.Leg,
        account: ModelAccount,
        names: set[int],
        old: ModelOrder | None,
        accept_by_ns: int,
    ) -> None:
        """Place one leg after the earlier ones. Ids of replaced orders cannot be reused."""
        flags, expiry_ns = leg.flags, old.expiry_ns if old else 0
        if self.rules >= 6 and flags & OrderFlag.EXPIRES_WITH_QUOTE:
            flags, expiry_ns = flags - OrderFlag.EXPIRES_WITH_QUOTE, accept_by_ns
        place = c.PlaceWithTerms(
            account.number,
            leg.market,
            leg.intent,
            leg.price,
            leg.lots,
            leg.client_order_id,
            TimeInForce.POST_ONLY,
            flags=flags,
            expiry_ns=expiry_ns,
            group=leg.group or (old.group if old else 0),
            accept_by_ns=accept_by_ns,
        )
        market = self._market(leg.market)
        order = self._order_of(place)
        alike = old and (old.market, old.intent) == (leg.market, leg.intent)
        if old and alike and leg.lots <= old.leaves:
            order.rate_sum = paid_before(old, old)
        self._check_terms(order, market)
        self._check_conditions(place)
        self._check_bounds(order, market)
        taken = order.client_order_id >= 1 and order.client_order_id in names
        require(not taken, Code.CLIENT_ORDER_ID_IN_USE)
        self._check_account(order, account, market)
        crossed = [other for other in self.entered if other.market == order.market]
        crossed = [other for other in crossed if other.side != order.side]
        crosses = any(order.crosses(other.yes_price) for other in crossed)
        require(not crosses, Code.WOULD_CROSS)
        self._check_crossing(order, market)
        self._require_no_own_crossing(order, market)
        self._check_means(order, account)
        self.orders_made += 1
        self.entered += (order,)
        self.orders[order.order_id] = order
        account.orders[order.client_order_id] = order
        self._lock(account, order, order.leaves)
        self._match(order, market)

    def _require_no_own_crossing(self, order: ModelOrder, market: ModelMarket) -> None:
        """Reject a leg that crosses an own order in an auction, or if the search hits its limit."""
        own = [one for one in self._own_others(order, market) if one not in self.entered]
        # The engine searches before it cancels, so it also counts the orders that are replaced.
        old = sum(one.market == order.market and one.side != order.side for one in self.replaced)
        countable = len(own) + old <= self.limits[Limit.FILLS_PER_ORDER]
        crosses = any(order.crosses(one.yes_price) for one in own)
        require(countable and not crosses, Code.WOULD_CROSS)
