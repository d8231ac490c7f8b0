"""Model of the market lifecycle: opening, halting, closing, timers and pauses."""

from collections.abc import Callable, Iterable
from functools import partial

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import CloseReason, MarketState, OrderFlag, PauseLevel, PauseScope
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.reference_model.book import ModelOrder
from tests.support.reference_model.ledger import ModelLedger
from tests.support.reference_model.records import (
    ModelAccount,
    ModelEvent,
    ModelMarket,
    ModelResolution,
    Outcome,
    RejectedError,
    require,
)

BEFORE_OPEN = (MarketState.CREATED, MarketState.HALTED)
NOT_OPEN = (*BEFORE_OPEN, MarketState.AUCTION)
BEFORE_CLOSED = (*NOT_OPEN, MarketState.OPEN)
UNDER_WAY = (MarketState.OPEN, MarketState.HALTED, MarketState.AUCTION, MarketState.UNCROSSING)
STOPS = {
    PauseLevel.POST_ONLY: Code.PAUSED_POST_ONLY,
    PauseLevel.CANCEL_ONLY: Code.PAUSED_CANCEL_ONLY,
    PauseLevel.HALTED: Code.PAUSED_HALTED,
}

Due = tuple[int, int, int, Callable[[], None]]
"""When, its rank, of what number, and what happens."""


class ModelLifecycle(ModelLedger):
    """Market state changes caused by operators and timers."""

    def __init__(self, limits: Iterable[int], shard: int = 0) -> None:
        """Start with nothing but limits."""
        super().__init__(list(limits), shard)
        self.pauses: dict[tuple[int, int], int] = {}
        self.resolutions: dict[int, ModelResolution] = {}
        self.resolvers: list[bytes] = []
        self.begun: list[Callable[[], None]] = []
        """What is to be worked off, in order."""

    def _marketopen(self, command: c.MarketOpen) -> Outcome:
        market = self._in_state(command.market, NOT_OPEN)
        require(not self._is_barred(market), Code.MARKET_STATE_INVALID)
        require(market.is_named, Code.OUTCOME_UNNAMED)
        self._open(market)
        market.opens_at_ns = market.waits_since_ns = 0
        return Outcome(Code.OK)

    def _has_winner(self, event: ModelEvent) -> bool:
        """Return whether, since rules 10, an outcome is proposed to get anything."""
        known = [self.resolutions.get(market.number) for market in event.markets]
        return self.rules >= 10 and bool(event.exclusive) and any(r and r.price for r in known)

    def _has_result(self, market: ModelMarket) -> bool:
        return market.number in self.resolutions or self._has_winner(market.event)

    def _is_barred(self, market: ModelMarket) -> bool:
        return market.event.is_decided or self._has_result(market)

    def _stop_for_result(self, market: ModelMarket) -> None:
        """Close a market, or since rules 10, halt it and cancel its orders."""
        if market.state not in (MarketState.CREATED, *UNDER_WAY):
            return
        if self.rules < 10:
            self._close_market(market)
        elif market.is_named:
            self._move(market, MarketState.HALTED)
            market.sweeping = True
            market.opens_at_ns = market.waits_since_ns = 0

    def _close_halted(self, number: int) -> None:
        for order in list(self.orders.values()):
            if order.market == number:
                self._close(order, CloseReason.MARKET_PAUSED)

    def _open(self, market: ModelMarket) -> None:
        """Open a market. A market in an auction is uncrossed first."""
        if market.state == MarketState.AUCTION:
            self._require_trading(market)
            self._move(market, MarketState.UNCROSSING)
            # Finish pending cancels first, so that they do not affect the price.
            self.begun.append(lambda: self.begun.append(lambda: self._uncross(market)))
        else:
            self._move(market, MarketState.OPEN)

    def _uncross(self, market: ModelMarket) -> None:
        raise NotImplementedError

    def _require_trading(self, market: ModelMarket) -> None:
        """Reject when a pause keeps all orders of a market from trading."""
        scopes = [(PauseScope.VENUE, 0), (PauseScope.EVENT, market.event.number)]
        scopes.append((PauseScope.MARKET, market.number))
        level = max(self.pauses.get((int(scope), subject), 0) for scope, subject in scopes)
        if level:
            raise RejectedError(STOPS[PauseLevel(level)])

    def _auctioncall(self, command: life.AuctionCall) -> Outcome:
        market = self._in_state(command.market, BEFORE_OPEN)
        require(not self._is_barred(market), Code.MARKET_STATE_INVALID)
        require(market.is_named, Code.OUTCOME_UNNAMED)
        if command.begins_at_ns == 0:
            self._call(market)
            return Outcome(Code.OK)
        in_time = command.begins_at_ns < 0 or command.begins_at_ns > self.now_ns
        require(in_time, Code.TIMES_INVALID)
        market.calls_at_ns = max(0, command.begins_at_ns)
        return Outcome(Code.OK)

    def _markethalt(self, command: c.MarketHalt) -> Outcome:
        market = self.markets.get(command.market)
        pauses = market is not None and market.reopens_ns > 0
        before = (MarketState.OPEN, *([MarketState.HALTED] if pauses else []))
        self._move(self._in_state(command.market, before), MarketState.HALTED)
        self._doom(PauseScope.MARKET, command.market)
        return Outcome(Code.OK)

    def _marketclose(self, command: c.MarketClose) -> Outcome:
        self._close_market(self._in_state(command.market, BEFORE_CLOSED))
        resting = [order for order in self.orders.values() if order.market == command.market]
        return Outcome(Code.OK, 0, len(resting))

    def _move(self, market: ModelMarket, state: MarketState) -> None:
        market.state, market.reopens_ns, market.calls_at_ns = state, 0, 0
        market.prices = []

    def _close_market(self, market: ModelMarket) -> None:
        self._move(market, MarketState.CLOSED)
        market.sweeping = True
        market.opens_at_ns = market.closes_at_ns = market.starts_at_ns = 0

    def _markettimes(self, command: life.MarketTimes) -> Outcome:
        opens_at, closes_at = command.opens_at_ns, command.closes_at_ns
        starts_at = command.starts_at_ns
        market = self._in_state(command.market, NOT_OPEN if opens_at else BEFORE_CLOSED)
        waits = opens_at == market.waits_since_ns
        for time in (0 if waits else opens_at, closes_at, starts_at):
            require(time == 0 or time > self.now_ns, Code.TIMES_INVALID)
        require(not closes_at or closes_at > max(opens_at, starts_at), Code.TIMES_INVALID)
        opens = market.waits_since_ns or market.opens_at_ns
        if (opens_at, closes_at, starts_at) == (opens, market.closes_at_ns, market.starts_at_ns):
            return Outcome(Code.OK)
        market.opens_at_ns, market.closes_at_ns = opens_at, closes_at
        market.waits_since_ns = opens_at if waits else 0
        market.starts_at_ns = starts_at
        return Outcome(Code.OK)

    def _let_time_act(self) -> None:
        """Run the due timers, earliest first, and finish the jobs that they start."""
        while come := [one for one in self._due() if 0 < one[0] <= self.now_ns]:
            min(come, key=lambda one: one[:3])[3]()
        self._work_off()

    def _work_off(self) -> None:
        for work in self.begun:
            work()
        self.begun = []

    def _due(self) -> list[Due]:
        """Return all timers with their times. At equal times, the lower rank runs first."""
        due: list[Due] = []
        for number, market in self.markets.items():
            due += [
                (market.reopens_ns, 5, number, partial(self._move, market, MarketState.OPEN)),
                (market.calls_at_ns, 6, number, partial(self._call_on_time, market)),
                (market.opens_at_ns, 10, number, partial(self._open_on_time, market)),
                (market.closes_at_ns, 11, number, partial(self._close_on_time, market)),
                (market.starts_at_ns, 13, number, partial(self._start_game, market)),
            ]
        return due

    def _close_on_time(self, market: ModelMarket) -> None:
        """Close a market and its orders. Like every timer, this runs before the commands."""
        self._close_market(market)
        self.begun.append(partial(self._close_resting, market.number))

    def _close_resting(self, number: int) -> None:
        for order in list(self.orders.values()):
            if order.market == number:
                self._close(order, order.pending_cancel or CloseReason.MARKET_CLOSED)

    def _call_on_time(self, market: ModelMarket) -> None:
        market.calls_at_ns = 0
        if market.state in BEFORE_OPEN and market.is_named and not self._is_barred(market):
            self._call(market)

    def _call(self, market: ModelMarket) -> None:
        """Start an auction. Orders in order groups do not take part."""
        self._move(market, MarketState.AUCTION)
        self.begun.append(partial(self._close_grouped, market.number))

    def _close_grouped(self, number: int) -> None:
        for order in sorted(self.orders.values(), key=lambda one: -one.order_id):
            if order.market == number and order.group:
                self._close(order, CloseReason.ORDER_GROUP)

    def _start_game(self, market: ModelMarket) -> None:
        market.starts_at_ns = 0
        for order in self.orders.values():
            if order.market == market.number:
                order.pending_cancel = CloseReason.GAME_STARTED
        self.begun.append(partial(self._close_started, market.number))

    def _close_started(self, number: int) -> None:
        for order in list(self.orders.values()):
            if order.market == number and order.pending_cancel == CloseReason.GAME_STARTED:
                self._close(order, order.pending_cancel)

    def _open_on_time(self, market: ModelMarket) -> None:
        due, market.opens_at_ns = market.opens_at_ns, 0
        if market.state in NOT_OPEN and market.is_named and not self._is_barred(market):
            try:
                self._open(market)
            except RejectedError:  # The auction continues while trading is blocked.
                market.opens_at_ns = self.now_ns + 10**9
                market.waits_since_ns = market.waits_since_ns or due
                return
        market.waits_since_ns = 0

    # ----------------------------------------------------------------------------------------------

    def _pause(self, command: life.Pause) -> Outcome:
        scope, subject = command.scope, command.subject
        if scope == PauseScope.ACCOUNT:
            require(subject in self.accounts, Code.UNKNOWN_ACCOUNT)
        elif scope == PauseScope.EVENT:
            require(subject in self.events, Code.UNKNOWN_EVENT)
        elif scope == PauseScope.MARKET:
            require(subject in self.markets, Code.UNKNOWN_MARKET)
        else:
            require(scope == PauseScope.VENUE and subject == 0, Code.PAUSE_SCOPE_INVALID)
        require(command.level in list(PauseLevel), Code.PAUSE_SCOPE_INVALID)
        if command.level > self.pauses.get((scope, subject), 0):
            self._doom(scope, subject)
        self.pauses[scope, subject] = command.level
        return Outcome(Code.OK)

    def _doom(self, scope: int, subject: int) -> None:
        """Mark the cancel-on-pause orders in a scope as pending cancel."""
        for order in self.orders.values():
            covers = self._scopes_of(order.account, self.markets[order.market])
            if order.flags & OrderFlag.CANCEL_ON_PAUSE and (scope, subject) in covers:
                order.pending_cancel = order.pending_cancel or CloseReason.PAUSED

    def _scopes_of(self, account: int, market: ModelMarket | None) -> list[tuple[int, int]]:
        """Return the scopes that cover an account, in a market or everywhere."""
        owner = self.accounts[account].owner
        everywhere = [(PauseScope.VENUE, 0), (PauseScope.ACCOUNT, account)]
        everywhere += [(PauseScope.ACCOUNT, owner)] if owner else []
        if market is None:
            return [(int(scope), subject) for scope, subject in everywhere]
        here = [(PauseScope.EVENT, market.event.number), (PauseScope.MARKET, market.number)]
        return [(int(scope), subject) for scope, subject in everywhere + here]

    def _require_level(
        self, account: ModelAccount, market: ModelMarket | None, most: PauseLevel
    ) -> None:
        """Reject unless every pause that covers an account in a market is at most `most`."""
        scopes = self._scopes_of(account.number, market)
        level = PauseLevel(max(self.pauses.get(scope, 0) for scope in scopes))
        if level > most:
            raise RejectedError(STOPS[level])

    def _require_level_of_event(
        self, account: ModelAccount, event: ModelEvent, most: PauseLevel
    ) -> None:
        """Like `_require_level`, for an event. A pause of any of its markets counts."""
        scopes = [(PauseScope.EVENT, event.number), *self._scopes_of(account.number, None)]
        scopes += [(PauseScope.MARKET, market.number) for market in event.markets]
        level = PauseLevel(max(self.pauses.get((int(one), other), 0) for one, other in scopes))
        if level > most:
            raise RejectedError(STOPS[level])

    def _require_level_of(self, order: ModelOrder) -> None:
        """Reject when an order cannot even be cancelled."""
        account, market = self.accounts[order.account], self.markets[order.market]
        self._require_level(account, market, PauseLevel.CANCEL_ONLY)

    def _in_state(self, number: int, states: Iterable[MarketState]) -> ModelMarket:
        """Return a market that must be in one of these states."""
        require(number in self.markets, Code.UNKNOWN_MARKET)
        require(self.markets[number].state in states, Code.MARKET_STATE_INVALID)
        return self.markets[number]
