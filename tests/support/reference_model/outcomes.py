"""Model of exclusive events: conversions, placeholders and winners."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import EventKind, MarketState, PauseLevel, ResolutionStage
from tests.support.commands import lifecycle as life
from tests.support.reference_model.book import WHOLE
from tests.support.reference_model.lifecycle import UNDER_WAY, ModelLifecycle
from tests.support.reference_model.records import (
    SETTLED,
    ModelAccount,
    ModelEvent,
    ModelMarket,
    ModelPosition,
    Outcome,
    require,
)


class ModelOutcomes(ModelLifecycle):
    """Commands that act on several outcomes of an exclusive event."""

    def _convert(self, command: life.Convert) -> Outcome:
        account, event = self._pool(
            command.account, command.event, PauseLevel.POST_ONLY, MarketState.HALTED
        )
        named = [number for number in range(1_024) if number in command.ordinals]
        fits = len(named) > 0 and max(named) < len(event.markets)
        require(fits, Code.OUTCOMES_INVALID)
        remaining = remaining_of(event)
        require(all(event.markets[number] in remaining for number in named), Code.OUTCOMES_INVALID)
        require(1 <= command.lots <= self.limits[Limit.LOTS_PER_ORDER], Code.SIZE_OUT_OF_RANGE)
        gives = [event.markets[number] for number in named]
        gets = [market for market in remaining if market not in gives]
        for market in remaining:
            self._check_gain(account, market, command.lots)
        fee = self.limits[Limit.CONVERSION_FEE_BPS] * command.lots
        self._check_cost(fee)
        self._require_room(account, gets)
        for market in gives:
            held = account.positions.get(market.number, ModelPosition())
            require(held.no_free >= command.lots, Code.INSUFFICIENT_SHARES)
        cash = (len(gives) - 1) * WHOLE * command.lots
        require(account.cash_free + cash >= fee, Code.INSUFFICIENT_FUNDS)
        for market in gives:
            account.positions[market.number].no_free -= command.lots
        for market in gets:
            account.positions.setdefault(market.number, ModelPosition()).yes_free += command.lots
            self._net(account, market)
        cash -= fee
        account.cash_free += cash
        self._fact(account.number, "converted", lots=command.lots, fee=cash, detail=command.event)
        self._spend(fee)
        self._keep_fees(0, fee)
        return Outcome(Code.OK, cash)

    def _mergeoutcomes(self, command: life.MergeOutcomes) -> Outcome:
        account, event = self._pool(command.account, command.event, PauseLevel.CANCEL_ONLY)
        require(1 <= command.lots <= self.limits[Limit.LOTS_PER_ORDER], Code.SIZE_OUT_OF_RANGE)
        for market in remaining_of(event):
            held = account.positions.get(market.number, ModelPosition())
            require(held.yes_free >= command.lots, Code.INSUFFICIENT_SHARES)
            self._check_loss(account, market, command.lots)
        for market in remaining_of(event):
            account.positions[market.number].yes_free -= command.lots
        account.cash_free += WHOLE * command.lots
        self._fact(account.number, "outcomes", lots=command.lots, detail=command.event)
        return Outcome(Code.OK)

    def _check_cost(self, amount: int) -> None:
        """Reject if the sender may not spend this amount."""

    def _spend(self, amount: int) -> None:
        """Record an amount that the sender spent without an order."""

    def _keep_fees(self, fill_id: int, amount: int) -> None:
        raise NotImplementedError

    def _check_gain(self, account: ModelAccount, market: ModelMarket, lots: int) -> None:
        """Reject if the account may not increase its position by `lots`."""

    def _check_loss(self, account: ModelAccount, market: ModelMarket, lots: int) -> None:
        """Reject if the account may not decrease its position by `lots`."""

    def _pool(
        self,
        number: int,
        event_number: int,
        most: PauseLevel,
        stopping: MarketState | None = None,
    ) -> tuple[ModelAccount, ModelEvent]:
        """Return an account and an exclusive event that is not paused, and not decided."""
        require(number in self.accounts, Code.UNKNOWN_ACCOUNT)
        require(event_number in self.events, Code.UNKNOWN_EVENT)
        account, event = self.accounts[number], self.events[event_number]
        self._require_level_of_event(account, event, most)
        undecided = [market for market in event.markets if market.number not in self.resolutions]
        stopped = any(market.state == stopping for market in undecided)
        require(not stopped, Code.MARKET_NOT_OPEN)
        require(bool(event.exclusive) and len(event.markets) > 1, Code.EVENT_NOT_EXCLUSIVE)
        settled = any(market.state in SETTLED for market in event.markets)
        has_only_losers = not any(market.price for market in event.markets)
        goes_on = self.rules >= 9 and has_only_losers and len(remaining_of(event)) > 1
        require(not settled or goes_on, Code.EVENT_SETTLED)
        return account, event

    def _require_room(self, account: ModelAccount, gets: list[ModelMarket]) -> None:
        held = account.markets_held()
        new = [market for market in gets if market.number not in held]
        room = len(held) + len(new) <= self.limits[Limit.POSITIONS_PER_ACCOUNT]
        require(not new or room, Code.TOO_MANY_POSITIONS)

    # ----------------------------------------------------------------------------------------------

    def _outcomename(self, command: life.OutcomeName) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        require(command.name[:1] not in (b"", b"\0"), Code.NAME_INVALID)
        market = self.markets[command.market]
        require(market.state == MarketState.CREATED, Code.MARKET_STATE_INVALID)
        require(not market.is_named, Code.OUTCOME_NAMED)
        require(not self._has_result(market), Code.RESOLUTION_PENDING)
        market.is_named = True
        return Outcome(Code.OK)

    def _eventresolve(self, command: life.EventResolve) -> Outcome:
        require(command.event in self.events, Code.UNKNOWN_EVENT)
        event = self.events[command.event]
        self._require_winner(event, command.winner)
        for market in event.markets:
            self._require_nothing_pending(market)
        self._settle_event(event, command.winner)
        return Outcome(Code.OK)

    def _require_winner(self, event: ModelEvent, winner: int) -> None:
        """Reject unless the event can be settled with this winner now."""
        states = [market.state for market in event.markets]
        require(not any(state in UNDER_WAY for state in states), Code.MARKET_STATE_INVALID)
        prices = sum(market.price for market in event.markets if market.state in SETTLED)
        require(not (event.exclusive and prices), Code.RESOLUTION_SUM_INVALID)
        left = [market for market in event.markets if market.state not in SETTLED]
        require(not any(market.sweeping for market in left), Code.MARKET_SWEEPING)
        require(event.exclusive != EventKind.INDEPENDENT, Code.EVENT_NOT_EXCLUSIVE)
        winners = [market for market in left if market.number == winner]
        require(len(winners) == 1, Code.WINNER_INVALID)
        require(winners[0].is_named, Code.OUTCOME_UNNAMED)
        self._require_uncontested(event, winner)

    def _require_uncontested(self, event: ModelEvent, winner: int) -> None:
        for market in event.markets:
            resolution = self.resolutions.get(market.number)
            if resolution and market.number != winner:
                lost = resolution.stage == ResolutionStage.PROPOSED and resolution.price == 0
                require(
                    lost or resolution.stage == ResolutionStage.ATTESTING, Code.RESOLUTION_PENDING
                )

    def _require_no_rival(self, market: ModelMarket, price: int) -> None:
        """Reject a price that determines the value of other outcomes that still trade."""
        others = [other.state for other in market.event.markets if other is not market]
        trades = bool(market.event.exclusive) and any(state in UNDER_WAY for state in others)
        one_left = len([state for state in others if state not in SETTLED]) == 1
        require(not trades or not (price or one_left), Code.MARKET_STATE_INVALID)

    def _settle_event(self, event: ModelEvent, winner: int) -> None:
        for market in event.markets:
            if market.state not in SETTLED:
                market.opens_at_ns = market.closes_at_ns = market.starts_at_ns = 0
                market.state, market.sweeping = MarketState.RESOLVED, True
                market.price = WHOLE if market.number == winner else 0
                self.resolutions.pop(market.number, None)

    def _require_nothing_pending(self, market: ModelMarket) -> None:
        """Reject a direct resolution if a proposal exists or is required."""
        known = self.resolutions.get(market.number)
        waits = known is not None and known.stage != ResolutionStage.ATTESTING
        needs = self._window(market) > 0
        require(not waits and not needs, Code.RESOLUTION_PENDING)

    def _window(self, market: ModelMarket) -> int:
        longest = max(one.terms[0] for one in pool_of(market))
        return longest if longest >= 0 else self.limits[Limit.CHALLENGE_SECONDS]

    def _quorum(self, market: ModelMarket) -> int:
        return max(one.terms[1] for one in pool_of(market)) or self.limits[Limit.RESOLVER_QUORUM]

    def _marketterms(self, command: life.MarketTerms) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        market = self.markets[command.market]
        require(market.state == MarketState.CREATED, Code.MARKET_STATE_INVALID)
        window, quorum = command.challenge_seconds, command.quorum
        require(-1 <= window <= 30 * 86_400 and 0 <= quorum <= 16, Code.TERMS_INVALID)
        has_started = any(one.state != MarketState.CREATED for one in pool_of(market))
        if has_started and (window, quorum, command.rules_hash) != market.terms:
            require(window in (-1, self._window(market)), Code.EVENT_STARTED)
            require(quorum in (0, self._quorum(market)), Code.EVENT_STARTED)
            window, quorum = max(window, market.terms[0]), max(quorum, market.terms[1])
        market.terms = (window, quorum, command.rules_hash)
        return Outcome(Code.OK)


def remaining_of(event: ModelEvent) -> list[ModelMarket]:
    """Return the outcomes that have no final price."""
    return [market for market in event.markets if market.state not in SETTLED]


def pool_of(market: ModelMarket) -> list[ModelMarket]:
    """Return a market, or all outcomes of its exclusive event."""
    return market.event.markets if market.event.exclusive else [market]
