"""What an account's shares have cost: the history's figures, plus the fills that it lacks.

A cost that belongs to another number of shares, or to a history that is behind, is never shown.
"""

from collections.abc import Iterable, Sequence

from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import (
    Converted,
    OrderAmended,
    OrderClosed,
    OrderFilled,
    OrderReduced,
    OrderRested,
    OutcomesMerged,
    Redeemed,
    SetsChanged,
)
from quorumbook.client.event_types.vault_events import SharesMoved
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.records import PositionRecord
from quorumbook.cluster.runtime.venue.position_cost import Position
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.history_lag import HistoryLag
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, SELL_YES

_UNLOCKING = OrderClosed | OrderReduced | OrderAmended | OrderRested
"""These may free shares that were locked in a sale, so that they merge."""
_OF_ONE_MARKET = _UNLOCKING | OrderFilled | SetsChanged | SharesMoved | Redeemed


class _Cost(Position):
    """A position's cost that events keep current."""

    __slots__ = ("is_known", "paired_index", "recorded_index")

    def __init__(self, recorded_index: int = 0) -> None:
        super().__init__()
        self.recorded_index = recorded_index
        """The history has counted the events up to this log index."""
        self.paired_index = 0
        """The log entry after which the exchange may have merged YES and NO without an event."""
        self.is_known = True

    def take(self, event: Event) -> None:
        log_index = event.header.log_index
        if log_index <= self.recorded_index:
            return
        if isinstance(event, _UNLOCKING):
            self.paired_index = self.paired_index or (log_index if self.yes and self.no else 0)
            return
        if not isinstance(event, OrderFilled) or self.paired_index not in {0, log_index}:
            self.is_known = False
            return
        paid = event.price * event.lots + event.fee
        if event.intent == BUY_YES:
            self.add(event.lots, 0, paid, 0)
        elif event.intent == BUY_NO:
            self.add(0, event.lots, 0, paid)
        else:
            (self.remove_yes if event.intent == SELL_YES else self.remove_no)(event.lots)
        self.is_known &= min(self.yes, self.no) >= 0
        self.paired_index = log_index if self.yes and self.no else 0

    def of(self, held: PositionRecord) -> int | None:
        """Return the cost if it is that of these shares. Missing pairs have been merged."""
        merged = self.yes - held.yes_free - held.yes_locked
        if not self.is_known or merged < 0 or merged != self.no - held.no_free - held.no_locked:
            return None
        self.paired_index = 0
        self.remove_yes(merged)
        self.remove_no(merged)
        return self.yes_cost + self.no_cost


class PositionCosts:
    """The costs of one account. It reads the history only for those that events do not tell."""

    def __init__(self, past: Past, lag: HistoryLag, account: int, feed: AccountFeed | None) -> None:
        """Begin at the newest event of the account's feed, if there is one."""
        self._past = past
        self._lag = lag
        self._account = account
        self._feed = feed
        self._costs: dict[int, _Cost] = {}
        self.sequence = feed.sequence if feed else 0
        """Of the last event that was counted."""

    def take(self, events: Iterable[Event]) -> None:
        """Count the next events. Those that were counted before are skipped."""
        for event in events:
            if event.header.stream_sequence > self.sequence:
                self.sequence = event.header.stream_sequence
                if isinstance(event, OrderFilled) and is_parlay(event.market):
                    continue
                if isinstance(event, OrderFilled) and event.market not in self._costs:
                    self._costs[event.market] = _Cost()
                _count(event, self._costs)

    async def of(self, held: Sequence[PositionRecord]) -> dict[int, int | None]:
        """Return the cost of each position in micro-USDC, by market; None if it is not known."""
        found = {one.market: self._known(one) for one in held}
        if unknown := [one for one in held if found[one.market] is None]:
            await self._load([one.market for one in unknown])
            found |= {one.market: self._known(one) for one in unknown}
        return found

    def forget(self, market: int) -> None:
        """Drop the cost of a position that has no shares left."""
        self._costs.pop(market, None)

    def _known(self, held: PositionRecord) -> int | None:
        cost = self._costs.get(held.market)
        return None if cost is None else cost.of(held)

    async def _load(self, markets: Sequence[int]) -> None:
        recorded = await self._past.recorded_costs(self._account, markets)
        log_index, rows = recorded or (0, [])
        costs = {market: _Cost(log_index) for market in markets}
        for row in rows:
            costs[row.market].add(row.yes, row.no, row.yes_cost, row.no_cost)
        for event in self._feed.events if self._feed else ():
            if event.header.stream_sequence <= self.sequence:
                _count(event, costs)
        has_all_events = self._feed is not None and self._feed.kept_after_index <= log_index
        is_current = recorded is not None and (has_all_events or self._lag.due_index <= log_index)
        for cost in costs.values():
            cost.is_known &= is_current
        self._costs |= costs


def _count(event: Event, costs: dict[int, _Cost]) -> None:
    if isinstance(event, Converted | OutcomesMerged):  # They do not name their markets.
        for cost in costs.values():
            cost.take(event)
    elif isinstance(event, _OF_ONE_MARKET) and event.market in costs:
        costs[event.market].take(event)
