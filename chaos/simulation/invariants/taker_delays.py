"""The invariants of taker delays, checked from the events alone."""

from collections import Counter
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import FOK, IOC, TAKER, CloseReason, Intent
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_OF_THE_VENUE: Final = frozenset(
    {
        *(CloseReason.MARKET_CLOSED, CloseReason.MARKET_PAUSED, CloseReason.MARKET_STOPPED),
        *(CloseReason.ACCOUNT_STOPPED, CloseReason.KEY_STOPPED, CloseReason.REDUCE_ONLY),
        *(CloseReason.PAUSED, CloseReason.GAME_STARTED),
    }
)


class TakersWait(Invariant):
    """No order takes before its delay is over. Each wait ends once, and only the venue cuts it."""

    name = "takers wait"

    def __init__(self, cluster: Cluster) -> None:
        """Start without delays."""
        super().__init__(cluster)
        self._delays_ns: dict[int, int] = {}
        self._until_ns: dict[int, int] = {}

    @on_event(layout.TAKER_DELAY_CHANGED)
    def changed(self, event: LogEvent) -> None:
        """Store a market's delay."""
        self._delays_ns[event.stream] = event.i64(layout.TAKER_DELAY_CHANGED_DELAY)

    @on_event(layout.ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Store until when an order has to wait."""
        delay_ns = self._delays_ns[event.i32(layout.ORDER_MARKET)]
        self._until_ns[event.i64(layout.ORDER_ID)] = event.i64(layout.EVENT_STAMP) + delay_ns

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Check that a taker has waited, or did not have to."""
        order = event.i64(layout.ORDER_ID)
        if order in self._until_ns:
            is_due = self._until_ns[order] <= event.i64(layout.EVENT_STAMP)
            self.require(is_due, f"order {order} fills before its delay is over")
        elif event.i32(layout.FILLED_LIQUIDITY) == TAKER:
            delay_ns = self._delays_ns.get(event.i32(layout.ORDER_MARKET))
            self.require(not delay_ns, f"order {order} takes without a wait")

    @on_event(layout.DELAY_ENDED)
    def delay_ended(self, event: LogEvent) -> None:
        """Check that the order was waiting, and why a wait ends early."""
        order, reason = event.i64(layout.ORDER_ID), event.i32(layout.DELAY_ENDED_REASON)
        self.require(order in self._until_ns, f"order {order} ends a wait that it is not in")
        is_due = self._until_ns.pop(order, 0) <= event.i64(layout.EVENT_STAMP)
        self.require(is_due or reason in _OF_THE_VENUE, f"order {order} is withdrawn: {reason}")


class TakersKeepTheirMakers(Invariant):
    """Since rules 6, a waiting order gets no more from an owner than that owner offered on arrival.

    A fill-or-kill order trades with one owner.
    """

    name = "takers keep their makers"
    since_rules = 6

    def __init__(self, cluster: Cluster) -> None:
        """Start with empty books."""
        super().__init__(cluster)
        self._rules = cluster.setting.genesis.rules_version
        self._rules_changed_at = 0
        self._owners: dict[int, int] = {}
        self._offers: dict[int, _Offer] = {}
        self._allowed: dict[int, Counter[int]] = {}
        """For each waiting order, the lots that it may still get from each owner."""
        self._taken: Counter[int] = Counter()
        self._time_in_force: dict[int, int] = {}

    @on_event(layout.RULES_CHANGED)
    def rules_changed(self, event: LogEvent) -> None:
        """Store the rules, which apply from the next log entry on."""
        self._rules = event.i32(layout.RULES_CHANGED_VERSION)
        self._rules_changed_at = event.i64(layout.EVENT_LOG_INDEX)

    @on_event(layout.SUBACCOUNT_OPENED)
    def subaccount_opened(self, event: LogEvent) -> None:
        """Store whose an account is."""
        account = event.i32(layout.SUBACCOUNT_OPENED_ACCOUNT)
        self._owners[account] = event.i32(layout.SUBACCOUNT_OPENED_OWNER)

    @on_event(layout.ORDER_RESTED)
    def rested(self, event: LogEvent) -> None:
        """Store an offer."""
        self._offers[event.i64(layout.ORDER_ID)] = _Offer(
            self._owners.get(event.stream, event.stream),
            event.i32(layout.ORDER_MARKET),
            _bid_price(event.i32(layout.RESTED_INTENT), event.i32(layout.RESTED_PRICE)),
            event.i64(layout.RESTED_LEAVES),
        )

    @on_event(layout.ORDER_CLOSED)
    def closed(self, event: LogEvent) -> None:
        """Forget an offer."""
        self._offers.pop(event.i64(layout.ORDER_ID), None)

    @on_event(layout.ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Add up what each owner offers within the order's limit."""
        if self._rules < self.since_rules or self._rules_changed_at == event.i64(
            layout.EVENT_LOG_INDEX
        ):
            return
        order, market = event.i64(layout.ORDER_ID), event.i32(layout.ORDER_MARKET)
        time_in_force, intent = divmod(event.i32(layout.DELAYED_INTENT), 1 << 16)
        is_yes, price = _bid_price(intent, event.i32(layout.DELAYED_PRICE))
        allowed = self._allowed[order] = Counter[int]()
        for one in self._offers.values():
            if one.market == market and one.bid[0] != is_yes and one.bid[1] + price >= PRICE_SCALE:
                allowed[one.owner] += one.lots
        self._time_in_force[order] = time_in_force

    @on_event(layout.FILL)
    def filled(self, event: LogEvent) -> None:
        """Check the maker of a fill whose taker has waited."""
        order, lots = event.i64(layout.FILL_TAKER_ORDER_ID), event.i64(layout.FILL_LOTS)
        offer = self._offers[event.i64(layout.FILL_MAKER_ORDER_ID)]
        offer.lots -= lots
        self._taken[order] += lots
        if (allowed := self._allowed.get(order)) is None:
            return
        self.require(allowed[offer.owner] > 0, f"order {order} trades with a new owner")
        if self._time_in_force[order] == FOK:
            self._allowed[order] = Counter({offer.owner: 1})
        elif self._time_in_force[order] != IOC:  # That may be limited by money, and not by lots.
            allowed[offer.owner] -= lots
            self.require(allowed[offer.owner] >= 0, f"order {order} gets more than was offered")

    @on_event(layout.DELAY_ENDED)
    def delay_ended(self, event: LogEvent) -> None:
        """Check that it has no other fills. Its remainder may trade with anybody in an auction."""
        order, lots = event.i64(layout.ORDER_ID), event.i64(layout.DELAY_ENDED_FILLED)
        self.require(self._taken.pop(order, 0) == lots, f"order {order} reports other fills")
        self._allowed.pop(order, None)


@dataclass(slots=True)
class _Offer:
    owner: int
    market: int
    bid: tuple[bool, int]
    lots: int
    """At most so many: reductions are not counted."""


def _bid_price(intent: int, price: int) -> tuple[bool, int]:
    """Return an order as a bid: whether it is for YES, and at which price."""
    buys = intent in {Intent.BUY_YES, Intent.BUY_NO}
    return intent in {Intent.BUY_YES, Intent.SELL_NO}, price if buys else PRICE_SCALE - price
