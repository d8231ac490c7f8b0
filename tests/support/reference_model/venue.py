"""The reference model: the rules of the exchange, written with plain lists and dicts.

The engine must agree with it on every command. It has no sessions, pages or events. It finishes at
the end of a log entry what the engine does in background jobs.
"""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    CloseReason,
    EventKind,
    MarketState,
    PauseLevel,
    ResolutionStage,
    Role,
)
from quorumbook.node.domain.units import MAX_SUPPLY
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.reference_model.archive import MINUTE_NS, ModelArchive
from tests.support.reference_model.auctions import ModelAuctions
from tests.support.reference_model.book import WHOLE, ModelSchedule
from tests.support.reference_model.owners import ModelOwners
from tests.support.reference_model.records import (
    SETTLED,
    Fact,
    ModelAccount,
    ModelEvent,
    ModelMarket,
    ModelPosition,
    Outcome,
    RejectedError,
    require,
)


class ModelVenue(ModelAuctions, ModelOwners, ModelArchive):
    """The rules: commands, checks and matching over the model ledger."""

    # ----------------------------------------------------------------------------------------------

    def apply(self, command: c.Command, role: int = Role.OPERATOR, own_account: int = 0) -> Outcome:
        """Execute one command for a key of this role. Its facts and fills replace the last."""
        self.facts, self.fills = [], []
        try:
            self._permit(command, role, own_account)
            outcome: Outcome = getattr(self, "_" + type(command).__name__.lower())(command)
        except RejectedError as rejection:
            return Outcome(self._code_if_archived(command, rejection.code))
        if outcome.code == Code.UNKNOWN_MARKET:  # A quote returns its rejection, with the leg.
            return outcome._replace(code=self._code_if_archived(command, outcome.code))
        return outcome

    def begin_group(self, now_ns: int) -> list[Fact]:
        """Let time pass; return the facts of what expires, earliest and oldest first."""
        self._note_outage(now_ns)
        self.now_ns = now_ns
        self.facts, self.fills = [], []
        expired = [order for order in self.orders.values() if 0 < order.expiry_ns <= now_ns]
        for order in sorted(expired, key=lambda order: (order.expiry_ns, order.order_id)):
            self._close(order, CloseReason.EXPIRED)
        self._let_time_act()
        return self.facts

    def end_group(self) -> None:
        """Do the work of the engine's background jobs.

        Cancel the orders of closed markets and those that a pause or game start cancels. Pay the
        positions of resolved markets.
        """
        self.facts, self.fills = [], []
        self._work_off()
        self._sweep_grids()
        self._sweep_groups()
        for order in list(self.orders.values()):
            if order.pending_cancel is not None:
                self._close(order, order.pending_cancel)
        for market in self.markets.values():
            if market.state == MarketState.CLOSED:
                for order in [
                    order for order in self.orders.values() if order.market == market.number
                ]:
                    self._close(order, CloseReason.MARKET_CLOSED)
            elif market.sweeping and market.state == MarketState.HALTED:
                self._close_halted(market.number)
            elif market.sweeping:
                for account in self.accounts.values():
                    self._pay(account, market)
                if self.next_rules >= 3:
                    self._note_paid(market)
            market.sweeping = False
        if self.rules < 3 <= self.next_rules and self.markets:
            self.searches_at_ns = self.now_ns + MINUTE_NS
        self.rules = self.next_rules

    def _accountopen(self, command: c.AccountOpen) -> Outcome:
        addresses = [account.address for account in self.accounts.values()]
        require(command.address not in addresses, Code.ACCOUNT_EXISTS)
        require(len(self.accounts) < self.limits[Limit.ACCOUNTS], Code.TOO_MANY_ACCOUNTS)
        require(command.mode in (AccountMode.NET, AccountMode.HOLD), Code.MODE_INVALID)
        number = len(self.accounts) + 1
        self.accounts[number] = ModelAccount(number, command.mode, command.address)
        return Outcome(Code.OK, number)

    def _deposit(self, command: c.Deposit) -> Outcome:
        account = self._account(command.account)
        in_range = 1 <= command.amount <= self.limits[Limit.DEPOSIT_AMOUNT]
        require(in_range, Code.AMOUNT_OUT_OF_RANGE)
        require(command.cursor > self.deposit_cursor, Code.DEPOSIT_ALREADY_CREDITED)
        require(command.cursor == self.deposit_cursor + 1, Code.DEPOSIT_GAP)
        require(self.deposits + command.amount <= MAX_SUPPLY, Code.SUPPLY_EXCEEDED)
        self.deposit_cursor += 1
        self.deposits += command.amount
        account.cash_free += command.amount
        self._fact(account.number, "deposited", lots=command.amount, detail=command.cursor)
        return Outcome(Code.OK, command.cursor)

    def _eventcreate(self, command: c.EventCreate) -> Outcome:
        require(len(self.events) < self.limits[Limit.EVENTS], Code.TOO_MANY_EVENTS)
        require(command.name[:1] not in (b"", b"\0"), Code.NAME_INVALID)
        number = len(self.all_events) + 1
        self.events[number] = self.all_events[number] = ModelEvent(
            number, kind_of(command.exclusive)
        )
        return Outcome(Code.OK, number)

    def _marketcreate(self, command: c.MarketCreate) -> Outcome:
        require(command.event in self.all_events, Code.UNKNOWN_EVENT)
        event = self.all_events[command.event]
        has_room = len(self.events) < self.limits[Limit.EVENTS] or event.number in self.events
        require(has_room or bool(event.exclusive), Code.TOO_MANY_EVENTS)
        require(len(self.markets) < self.limits[Limit.MARKETS], Code.TOO_MANY_MARKETS)
        require(len(event.markets) < self.limits[Limit.MARKETS_PER_EVENT], Code.EVENT_FULL)
        may_wait = event.exclusive == EventKind.AUGMENTED and bool(event.markets)
        started = any(market.state != MarketState.CREATED for market in event.markets)
        require(not (event.exclusive and (started or event.has_archived)), Code.EVENT_STARTED)
        is_named = command.name[:1] not in (b"", b"\0")
        require(is_named or may_wait, Code.NAME_INVALID)
        require(command.tick in [n for n in range(1, 5_001) if 5_000 % n == 0], Code.TICK_INVALID)
        for bps in (command.taker_fee_bps, command.maker_fee_bps):
            require(0 <= bps <= self.limits[Limit.FEE_BPS], Code.FEE_OUT_OF_RANGE)
        schedule = ModelSchedule(command.taker_fee_bps, command.maker_fee_bps)
        self._enter(schedule)
        number = len(self.all_markets) + 1
        self.markets[number] = ModelMarket(number, event, command.tick, schedule)
        self.markets[number].is_named = is_named
        event.markets.append(self.markets[number])
        self.events[event.number], self.all_markets[number] = event, self.markets[number]
        return Outcome(Code.OK, number)

    def _eventcreateonce(self, command: life.EventCreateOnce) -> Outcome:
        require(command.key > 0, Code.CREATION_KEY_INVALID)
        for event in self.all_events.values():
            if event.key == command.key:
                return Outcome(Code.OK, event.number, 1)
        outcome = self._eventcreate(command)
        self.events[len(self.all_events)].key = command.key
        return outcome

    def _marketcreateonce(self, command: life.MarketCreateOnce) -> Outcome:
        require(command.key > 0, Code.CREATION_KEY_INVALID)
        for market in self.all_markets.values():
            if market.key == command.key:
                return Outcome(Code.OK, market.number, 1)
        outcome = self._marketcreate(command)
        self.markets[len(self.all_markets)].key = command.key
        return outcome

    def _marketresolve(self, command: c.MarketResolve) -> Outcome:
        market = self._market(command.market)
        require(market.state == MarketState.CLOSED, Code.MARKET_STATE_INVALID)
        self._require_final(market, command.price)
        wins = self._names_winner(market, command.price)
        for other in market.event.markets if wins else [market]:
            self._require_nothing_pending(other)
        self._make_final(market, command.price)
        return Outcome(Code.OK)

    def _marketvoid(self, command: c.MarketVoid) -> Outcome:
        market = self._market(command.market)
        require(market.state == MarketState.CLOSED, Code.MARKET_STATE_INVALID)
        price = WHOLE // 2
        if market.event.exclusive:
            settled = [one.price for one in market.event.markets if one.state in SETTLED]
            price = (WHOLE - sum(settled)) // (len(market.event.markets) - len(settled))
        self._require_settlement(market, price)
        known = self.resolutions.get(market.number)
        window_over = known is not None and known.final_at_ns <= self.now_ns
        if not (window_over and known is not None and known.stage == ResolutionStage.DISPUTED):
            self._require_nothing_pending(market)
        self.resolutions.pop(market.number, None)
        market.state, market.price, market.sweeping = MarketState.VOIDED, price, True
        return Outcome(Code.OK)

    def _configure(self, command: c.Configure) -> Outcome:
        require(0 <= command.limit < len(self.limits), Code.UNKNOWN_LIMIT)
        bounds = LIMIT_RANGES[command.limit]
        require(bounds.least <= command.value <= bounds.most, Code.LIMIT_OUT_OF_RANGE)
        self.limits[command.limit] = command.value
        return Outcome(Code.OK, command.limit)

    def _split(self, command: c.Split) -> Outcome:
        account = self._account(command.account)
        require(account.mode == AccountMode.HOLD, Code.SPLIT_IN_NET_MODE)
        market = self._market(command.market)
        takes = market.state in (MarketState.OPEN, MarketState.AUCTION)
        require(takes, Code.MARKET_NOT_OPEN)
        self._require_level(account, market, PauseLevel.POST_ONLY)
        require(1 <= command.lots <= self.limits[Limit.LOTS_PER_ORDER], Code.SIZE_OUT_OF_RANGE)
        self._require_position(account, market)
        require(account.cash_free >= WHOLE * command.lots, Code.INSUFFICIENT_FUNDS)
        self._change_sets(account, market, command.lots)
        self._fact(account.number, "sets", lots=command.lots, detail=market.number)
        return Outcome(Code.OK)

    def _merge(self, command: c.Merge) -> Outcome:
        account, market = self._account(command.account), self._market(command.market)
        self._check_merge(market)
        require(market.state not in SETTLED, Code.MARKET_STATE_INVALID)
        self._require_level(account, market, PauseLevel.CANCEL_ONLY)
        require(1 <= command.lots <= self.limits[Limit.LOTS_PER_ORDER], Code.SIZE_OUT_OF_RANGE)
        position = account.positions.get(market.number, ModelPosition())
        pairs = min(position.yes_free, position.no_free)
        require(pairs >= command.lots, Code.INSUFFICIENT_SHARES)
        self._change_sets(account, market, -command.lots)
        self._fact(account.number, "sets", lots=-command.lots, detail=market.number)
        return Outcome(Code.OK)

    def _check_merge(self, market: ModelMarket) -> None:
        """Reject if the sender may not merge shares of this market."""

    def _redeem(self, command: c.Redeem) -> Outcome:
        account, market = self._account(command.account), self._market(command.market)
        require(market.state in SETTLED, Code.MARKET_NOT_RESOLVED)
        self._require_level(account, market, PauseLevel.CANCEL_ONLY)
        position = account.positions.get(market.number, ModelPosition())
        require(position.yes + position.no > 0, Code.NOTHING_TO_REDEEM)
        return Outcome(Code.OK, self._pay(account, market))


def kind_of(exclusive: int) -> EventKind:
    """Return the event kind of an EVENT_CREATE field. An unknown number means exclusive."""
    known = exclusive in list(EventKind)
    return EventKind(exclusive) if known else EventKind.EXCLUSIVE
