"""Model of parlays. Each is a market in `markets`, whose orders are placed like any others."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from functools import partial
from math import floor, prod

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    CloseReason,
    EventKind,
    Intent,
    MarketState,
    ParlayState,
    PauseLevel,
    Role,
    Scope,
    Side,
    TimeInForce,
)
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands import parlays as bets
from tests.support.reference_model.book import WHOLE, ModelOrder, ModelSchedule
from tests.support.reference_model.heartbeats import ModelHeartbeats
from tests.support.reference_model.lifecycle import Due
from tests.support.reference_model.records import (
    SETTLED,
    ModelAccount,
    ModelEvent,
    ModelMarket,
    Outcome,
    RejectedError,
    require,
)
from tests.support.reference_model.trading_limits import NOTHING

RUNNING = (ParlayState.BID, ParlayState.OPEN)


@dataclass
class ModelParlay:
    """A bid, and what has become of it."""

    bid: bets.ParlayPlace
    market: ModelMarket
    house: int
    state: ParlayState = ParlayState.BID
    values: dict[int, Fraction] = field(default_factory=dict)
    """What the legs with a result count, by outcome."""
    order_id: int = 0
    offer_ends_ns: int = 0

    @property
    def open_outcomes(self) -> list[int]:
        """The outcomes that it still waits for."""
        waiting = [outcome for outcome, _ in self.bid.legs if outcome not in self.values]
        return waiting if self.state in RUNNING else []


class ModelParlays(ModelHeartbeats):
    """Bids, sales, the answers of the house, and the results of legs."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start without a house."""
        super().__init__(limits, shard, operator_key)
        self.parlays: dict[int, ModelParlay] = {}
        self.house, self.most_open, self.house_fees = 0, 0, ModelSchedule(0, 0)
        self.started: set[int] = set()
        self.trading: ModelParlay | None = None
        """The parlay whose order is being placed."""

    def _permit(self, command: c.Command, role: int, own_account: int) -> None:
        """Permit each command like an older one that adds risk, or that does not."""
        if isinstance(command, bets.ParlayPlace | bets.ParlayCashOut | bets.ParlayAccept):
            barred = Role.BROKER if isinstance(command, bets.ParlayAccept) else Role.TRADER
            self.waits = 0
            require(role != barred, Code.NOT_PERMITTED)
            command = o.OrderGroupReset(command.account, 1)
        elif isinstance(command, bets.ParlayDecline):
            command = a.DeadlineSet(command.account, 0)
        super()._permit(command, role, own_account)

    def _houseset(self, command: bets.HouseSet) -> Outcome:
        require(0 <= command.schedule <= len(self.schedules), Code.UNKNOWN_SCHEDULE)
        most = self.limits[Limit.POSITIONS_PER_ACCOUNT]
        require(0 <= command.most_open <= most, Code.LIMIT_OUT_OF_RANGE)
        named = self._at_address(command.address)
        if named.owner:
            self.house = named.number
        elif self.house not in self._subaccounts_of(named.number):
            self.house = self._subaccountopen(
                a.SubaccountOpen(named.number, AccountMode.NET)
            ).result
        self.house_fees = [ModelSchedule(0, 0), *self.schedules][command.schedule]
        self._enter(self.house_fees)
        self.most_open = command.most_open
        return Outcome(Code.OK, self.house)

    def _parlayplace(self, bid: bets.ParlayPlace) -> Outcome:
        account = self._account(bid.account)
        require(self.most_open > 0, Code.NOT_PERMITTED)
        require(
            self.accounts[self.house].owner not in (account.owner, bid.account), Code.NOT_PERMITTED
        )
        running = sum(one.state in RUNNING for one in self.parlays.values())
        require(running < self.most_open, Code.TOO_MANY_MARKETS)
        self._check_new_legs(bid)
        number, event = bets.FIRST + len(self.parlays), ModelEvent(0, EventKind.INDEPENDENT)
        self.markets[number] = ModelMarket(number, event, 1, self.house_fees, MarketState.OPEN)
        parlay = ModelParlay(bid, self.markets[number], self.house)
        try:
            self._offer(parlay, Intent.BUY_YES, bid)
        except RejectedError:
            del self.markets[number]
            raise
        self.parlays[number] = parlay
        return Outcome(Code.OK, number)

    def _check_new_legs(self, bid: bets.ParlayPlace) -> None:
        require(len(bid.legs) >= 2, Code.LEGS_INVALID)
        pools = set()
        for place, (outcome, price) in enumerate(bid.legs, 1):
            self.waits = place  # The result of a rejection.
            require(abs(outcome) in self.all_markets, Code.UNKNOWN_MARKET)
            require(abs(outcome) in self.markets, Code.MARKET_NOT_OPEN)
            require(0 < price < WHOLE, Code.PRICE_OUT_OF_RANGE)
            event = self.markets[abs(outcome)].event
            pools.add(-event.number if event.exclusive else abs(outcome))
            require(len(pools) == place, Code.LEGS_INVALID)
        self.waits = 0

    def _parlaycashout(self, sale: bets.ParlayCashOut) -> Outcome:
        require(sale.parlay in self.markets.keys() & self.parlays, Code.UNKNOWN_MARKET)
        parlay = self.parlays[sale.parlay]
        require(parlay.bid.account == sale.account, Code.UNKNOWN_MARKET)
        require(parlay.state == ParlayState.OPEN, Code.MARKET_NOT_OPEN)
        self._offer(parlay, Intent.SELL_YES, sale)
        return Outcome(Code.OK, parlay.order_id)

    def _offer(
        self, parlay: ModelParlay, intent: Intent, sent: bets.ParlayPlace | bets.ParlayCashOut
    ) -> None:
        ends_ns = self.now_ns + 5 * 10**9
        terms = (sent.account, parlay.market.number, intent, sent.price, parlay.bid.lots)
        order = c.PlaceWithTerms(
            *terms, sent.client_order_id, TimeInForce.GTD, ends_ns, sent.accept_by_ns
        )
        parlay.order_id, parlay.offer_ends_ns = self._place_in(parlay, order).result, ends_ns

    def _place_in(self, parlay: ModelParlay, order: c.Place) -> Outcome:
        require(not self._is_stopped(order.account), Code.ACCOUNT_STOPPED)
        self.trading = parlay
        try:
            return self._place(order)
        finally:
            self.trading = None

    def _check_means(self, order: ModelOrder, account: ModelAccount) -> None:
        super()._check_means(order, account)
        if self.trading is None:
            return
        legs = self.trading.bid.legs
        for place, (outcome, _) in enumerate(legs, 1):
            self.waits = place
            if outcome not in self.trading.values:
                self._check_open_leg(
                    order, account, outcome if order.side == Side.BID else -outcome
                )
        self.waits = 0
        if order.intent == Intent.BUY_YES:
            least = floor(WHOLE * prod(Fraction(price, WHOLE) for _, price in legs))
            require(order.price >= least, Code.PRICE_OUT_OF_RANGE)
            require(order.price * order.lots >= 10**6, Code.VALUE_BELOW_MINIMUM)

    def _check_open_leg(self, order: ModelOrder, account: ModelAccount, outcome: int) -> None:
        market = self.markets[abs(outcome)]
        is_open = market.state == MarketState.OPEN and market.number not in self.started
        require(is_open, Code.MARKET_NOT_OPEN)
        require((Scope.MARKET, market.number) not in self.stops, Code.MARKET_STOPPED)
        self._require_level(account, market, PauseLevel.NONE)
        if order.buys:
            bounds = self.bounds.get((Scope.MARKET, market.number), NOTHING)
            require(not 0 < bounds.order_lots < order.lots, Code.ORDER_TOO_LARGE)
            require(not 0 < bounds.order_value < order.worth(order.lots), Code.ORDER_TOO_LARGE)
            held = self._net_of(account, market, Side.BID if outcome > 0 else Side.ASK)
            self._check_with_parlays(account.number, outcome, held + order.lots)

    def _check_risk(self, order: ModelOrder, old: ModelOrder | None) -> None:
        super()._check_risk(order, old)
        outcome = order.market if order.side == Side.BID else -order.market
        self._check_with_parlays(order.account, outcome, self._net_lots(order, old) + order.leaves)

    def _check_with_parlays(self, account: int, outcome: int, lots: int) -> None:
        for one in self.parlays.values():
            is_sold = one.house == account and one.state == ParlayState.OPEN
            lots += one.bid.lots * (one.bid.account == account and outcome in one.open_outcomes)
            lots += one.bid.lots * (is_sold and -outcome in one.open_outcomes)
        of_market = self.bounds.get((Scope.MARKET, abs(outcome)), NOTHING)
        for bounds in (self._binding(account), of_market):
            require(not 0 < bounds.position_lots < lots, Code.POSITION_LIMIT_EXCEEDED)

    def _answered(self, answer: bets.ParlayAccept | bets.ParlayDecline) -> ModelParlay:
        require(answer.parlay in self.markets.keys() & self.parlays, Code.UNKNOWN_ORDER)
        parlay = self.parlays[answer.parlay]
        require(parlay.house == answer.account, Code.NOT_PERMITTED)
        require(answer.order_id == parlay.order_id != 0, Code.UNKNOWN_ORDER)
        return parlay

    def _parlayaccept(self, answer: bets.ParlayAccept) -> Outcome:
        parlay = self._answered(answer)
        require(parlay.order_id in self.orders, Code.UNKNOWN_ORDER)
        offer = self.orders[parlay.order_id]
        intent = Intent.BUY_NO if offer.buys else Intent.SELL_NO
        terms = (parlay.house, answer.parlay, intent, WHOLE - offer.price, offer.lots)
        outcome = self._place_in(parlay, c.Place(*terms, answer.client_order_id, TimeInForce.FOK))
        parlay.state, parlay.order_id, parlay.offer_ends_ns = ParlayState.OPEN, 0, 0
        if not offer.buys:
            self._end_parlay(parlay, ParlayState.CASHED_OUT, MarketState.VOIDED)
        return outcome

    def _parlaydecline(self, answer: bets.ParlayDecline) -> Outcome:
        self._end_offer(self._answered(answer), CloseReason.EXPIRED)
        return Outcome(Code.OK)

    def _end_offer(self, parlay: ModelParlay, reason: CloseReason) -> None:
        if parlay.order_id in self.orders:
            self._close(self.orders[parlay.order_id], reason)
        parlay.order_id = parlay.offer_ends_ns = 0
        if parlay.state == ParlayState.BID:
            self._end_parlay(parlay, ParlayState.UNSOLD, MarketState.VOIDED)

    def _end_parlay(self, parlay: ModelParlay, state: ParlayState, settled: MarketState) -> None:
        parlay.state, parlay.market.state, parlay.market.sweeping = state, settled, True

    def _close(self, order: ModelOrder, reason: CloseReason) -> None:
        """Leave an offer to its expiry when the whole venue is stopped."""
        if order.market not in self.parlays or reason != CloseReason.MARKET_STOPPED:
            super()._close(order, reason)

    def _start_game(self, market: ModelMarket) -> None:
        self.started.add(market.number)
        super()._start_game(market)

    def _due(self) -> list[Due]:
        ends = [
            (one.offer_ends_ns, 16, number, partial(self._end_offer, one, CloseReason.EXPIRED))
            for number, one in self.parlays.items()
        ]
        return [*super()._due(), *ends]

    def _archive(self, number: int) -> None:
        if number in self.parlays:
            del self.archives_at_ns[number], self.markets[number]
        else:
            super()._archive(number)

    def end_group(self) -> None:
        """Give parlays the results of their legs, and then pay all markets."""
        self.facts = []
        for parlay in self.parlays.values():
            for outcome in parlay.open_outcomes:
                if self.markets[abs(outcome)].state in SETTLED:
                    self._take_result(parlay, outcome)
        facts = self.facts
        super().end_group()
        self.facts = facts + self.facts

    def _take_result(self, parlay: ModelParlay, outcome: int) -> None:
        yes = Fraction(self.markets[abs(outcome)].price, WHOLE)
        value = yes if outcome > 0 else 1 - yes
        paid = Fraction(dict(parlay.bid.legs)[outcome], WHOLE)
        parlay.values[outcome] = value if value in (0, 1) else paid
        self._end_offer(parlay, CloseReason.MARKET_CLOSED)
        if parlay.state == ParlayState.OPEN and (value == 0 or not parlay.open_outcomes):
            parlay.market.price = floor(WHOLE * prod(parlay.values.values()))
            state = ParlayState.WON if value else ParlayState.LOST
            self._end_parlay(parlay, state, MarketState.RESOLVED)
