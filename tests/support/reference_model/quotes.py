"""The naive rule of quotes: try all legs on a copy of the venue, and only then for good."""

from copy import deepcopy

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, TimeInForce
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.reference_model.book import NaiveOrder
from tests.support.reference_model.orders import NaiveOrders, paid_before
from tests.support.reference_model.records import (
    NaiveAccount,
    NaiveMarket,
    Outcome,
    RejectedError,
    require,
)

MOST_LEGS = 8


class NaiveQuotes(NaiveOrders):
    """Several orders that only rest, all or none."""

    leg = 0
    entered: tuple[NaiveOrder, ...] = ()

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
        """Let the old orders go and enter the legs; return the first one's id."""
        account = self.accounts[command.account]
        names = set(account.orders)
        leaving = self._leaving(command, account)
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
        self.entered = ()
        return first

    def _meet_own_in_call(self, taker: NaiveOrder, market: NaiveMarket) -> CloseReason | None:
        """Let a leg in: whom it meets was looked at before any leg entered."""
        return None if taker in self.entered else super()._meet_own_in_call(taker, market)

    def _leaving(self, command: o.Quote, account: NaiveAccount) -> list[NaiveOrder]:
        """Return the orders that leave, which must be there, and each named once."""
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

    def _require_own(self, order: NaiveOrder) -> None:
        """Reject when an order is not the speaker's to take out."""

    def _enter_leg(
        self,
        leg: o.Leg,
        account: NaiveAccount,
        names: set[int],
        old: NaiveOrder | None,
        accept_by_ns: int,
    ) -> None:
        """Enter one order where those before it rest already; a name that leaves is not free."""
        place = c.PlaceWithTerms(
            account.number,
            leg.market,
            leg.intent,
            leg.price,
            leg.lots,
            leg.client_order_id,
            TimeInForce.POST_ONLY,
            flags=leg.flags,
            expiry_ns=old.expiry_ns if old else 0,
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

    def _require_no_own_crossing(self, order: NaiveOrder, market: NaiveMarket) -> None:
        """Reject a leg that would meet its account's own in a call, if anybody could tell."""
        own = [one for one in self._own_others(order, market) if one not in self.entered]
        countable = len(own) <= self.limits[Limit.FILLS_PER_ORDER]
        crosses = any(order.crosses(one.yes_price) for one in own)
        require(countable and not crosses, Code.WOULD_CROSS)
